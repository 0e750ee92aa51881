// Translates the public fault actions into the engine's faults.

import type { PeerId } from '../../../engine/core/ids.ts'
import { msg } from '../../../engine/core/text.ts'
import type { Fault } from '../../../engine/faults/fault.ts'
import { isIsolated, isolationFaults, reconnectionFaults } from '../../../lab/interactive/inject-faults.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { SettingError } from '../../../services/activities/definition.ts'
import type { faultActions } from '../../../services/activities/public-actions.ts'
import { findNodes } from './node-references.ts'

/** Empty if the action is already in effect, so that pressing its button twice does no harm. */
export function faultsFor(
  name: keyof typeof faultActions,
  { peer, peers, from, to, ms, percent }: Readonly<Record<string, any>>,
  session: LabSession,
): readonly Fault[] {
  const isDown = (node: PeerId) => session.replayedNode(node).status === 'down'
  const isConnected = (node: PeerId) => !isIsolated(session, node)
  const { groups } = session.history.networkConditionsAt(session.position)
  const isCutOff = (node: PeerId) =>
    isIsolated(session, node) || (groups !== null && groups.get(node) !== undefined && isInMinority(node, groups))
  switch (name) {
    case 'crash':
      return findNodes(session, peer, { prefers: node => !isDown(node) })
        .filter(node => !isDown(node))
        .map(node => ({ type: 'crash', node, disk: 'synced' }))
    case 'restart':
      return findNodes(session, peer, { prefers: isDown, includesCrashed: true })
        .filter(isDown)
        .map(node => ({ type: 'restart', node }))
    case 'disconnect':
      return findNodes(session, peer, { prefers: isConnected }).filter(isConnected).flatMap(isolationFaults)
    case 'reconnect':
      return findNodes(session, peer, { prefers: isCutOff })
        .filter(isCutOff)
        .flatMap(node => reconnectionFaults(session, node))
    case 'partition': {
      const side = findNodes(session, peers)
      const others = session.members.filter(node => !side.includes(node))
      if (others.length === 0) throw new SettingError(msg('A partition needs at least one peer on each side.'))
      return [{ type: 'partition', groups: [side, others] }]
    }
    case 'cut':
      return linksBetween(session, from, to).map(link => ({ type: 'cut', ...link }))
    case 'delay':
      return linksBetween(session, from, to).map(link => ({ type: 'delay', lowMs: ms, highMs: ms, ...link }))
    case 'drop':
      return linksBetween(session, from, to).map(link => ({ type: 'loss', perMille: 10 * percent, ...link }))
    case 'heal':
      return [{ type: 'heal' }]
  }
}

const isInMinority = (node: PeerId, groups: ReadonlyMap<PeerId, number>): boolean =>
  2 * [...groups.values()].filter(group => group === groups.get(node)).length <= groups.size

/** Both directions. An empty reference stands for every node. */
function linksBetween(session: LabSession, one: string, other: string) {
  const froms = one === '' ? [null] : findNodes(session, one)
  const tos = other === '' ? [null] : findNodes(session, other, { prefers: node => !froms.some(from => from === node) })
  const pairs = froms
    .flatMap(from => tos.map(to => ({ from, to })))
    .filter(({ from, to }) => from === null || from !== to)
  if (pairs.length === 0) throw new SettingError(msg('A link needs two different peers.'))
  return pairs.flatMap(({ from, to }) =>
    from === to
      ? [{ from, to }]
      : [
          { from, to },
          { from: to, to: from },
        ],
  )
}
