// Heals a partition at the user's request. If the scenario is about to heal it anyway, the run simply plays on.

import type { LabSession } from '../../../lab/interactive/session.ts'
import { momentsOf } from '../../../lab/player-moments.ts'
import { connectedGroupsOf } from '../network/state/active-partitions.ts'

/** Calls `play` afterward to show the effect. */
export function reconnectNetwork(session: LabSession, play: () => void): void {
  const { run, history, members, position } = session
  const next = momentsOf(run).find(moment => moment.position > position)
  const isRepairedNext =
    next !== undefined && connectedGroupsOf(history.networkConditionsAt(next.position), members).length === 0
  if (isRepairedNext || session.perform({ type: 'fault', fault: { type: 'heal' } })) play()
}
