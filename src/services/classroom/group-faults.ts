// Turns one of the instructor's commands into the faults for a group. Groups have different leaders and sizes, so the
// same command affects different nodes in each.

import { majority } from '../../algorithms/quorum.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Fault } from '../../engine/faults/fault.ts'
import type { ClusterNode } from '../cluster/cluster.ts'
import type { RunSummary } from './run-summary.ts'

export type GroupFault = 'crashLeader' | 'crashNode' | 'restart' | 'partition' | 'heal'

/** The groups in which a command had nothing to act on. */
export interface SkippedGroups {
  readonly command: GroupFault
  readonly runIds: readonly string[]
}

/** `nodes` comes from the run's manifest. The summary comes from a student, so it only selects among those nodes. */
export function faultsFor(
  command: GroupFault,
  nodes: readonly Pick<ClusterNode, 'id' | 'isReachable' | 'isBot'>[],
  summary: Pick<RunSummary, 'nodes' | 'leaders'> | null,
): readonly Fault[] {
  const reachable = nodes.filter(node => node.isReachable).map(node => node.id)
  const statusOf = (id: PeerId) => summary?.nodes.find(node => node.id === id)?.status
  const running = reachable.filter(id => statusOf(id) !== 'down')
  const leaders = running.filter(id => summary?.leaders.includes(id))
  switch (command) {
    case 'crashLeader':
      return leaders.map(node => ({ type: 'crash', node, disk: 'synced' }))
    case 'crashNode': {
      const node = running.findLast(id => !leaders.includes(id)) ?? running[0]
      return node === undefined ? [] : [{ type: 'crash', node, disk: 'synced' }]
    }
    case 'restart': {
      // The summary may not show a recent crash yet. Restarting a node that is running only clutters the timeline.
      const down = reachable.filter(id => !running.includes(id))
      return (down.length > 0 ? down : reachable).map(node => ({ type: 'restart', node }))
    }
    case 'partition': {
      const awake = nodes.filter(({ id }) => running.includes(id) && statusOf(id) !== 'paused')
      const minority = minorityOf(awake, leaders, nodes.length)
      const others = nodes.map(node => node.id).filter(id => !minority.includes(id))
      return minority.length === 0 ? [] : [{ type: 'partition', groups: [minority, others] }]
    }
    case 'heal':
      return [{ type: 'heal' }]
  }
}

/**
 * The leader goes to the minority side, which forces the majority to replace it. So do up to half of the students, so
 * that both sides have somebody to send requests. The other side keeps enough nodes that are awake to elect a leader.
 */
function minorityOf(
  awake: readonly Pick<ClusterNode, 'id' | 'isBot'>[],
  leaders: readonly PeerId[],
  nodeCount: number,
): readonly PeerId[] {
  const idsOf = (isBot: boolean) => awake.filter(node => node.isBot === isBot).map(node => node.id)
  const students = [...new Set([...leaders.filter(id => idsOf(false).includes(id)), ...idsOf(false)])]
  const firstStudents = students.slice(0, Math.max(1, students.length / 2))
  const ids = [...new Set([...leaders, ...firstStudents, ...idsOf(true), ...students])]
  return ids.slice(0, Math.max(1, awake.length - majority(nodeCount)))
}
