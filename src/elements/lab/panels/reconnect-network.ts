// Joins the partitions of a network, as the reader wants: by the scenario, if that is what happens next, or else by a fault
// of their own.

import type { LabSession } from '../../../lab/interactive/session.ts'
import { momentsOf } from '../../../lab/player-moments.ts'
import { connectedGroupsOf } from '../../network/state/active-partitions.ts'

/** Then `play` shows what follows from it. */
export function reconnectNetwork(session: LabSession, play: () => void): void {
  const { run, history, members, position } = session
  const next = momentsOf(run).find(moment => moment.position > position)
  const isRepairedNext =
    next !== undefined && connectedGroupsOf(history.networkConditionsAt(next.position), members).length === 0
  if (isRepairedNext || session.perform({ type: 'fault', fault: { type: 'heal' } })) play()
}
