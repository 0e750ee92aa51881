// Test page that joins a Raft cluster in a room and reports its state to a test.

import type { PeerId } from '../../../../src/engine/core/ids.ts'
import type { JoinOptions } from '../../../../src/network/join-room.ts'
import raftLab from '../../../../src/protocols/raft/lab.ts'
import { keyValueWorkload } from '../../../../src/protocols/raft/workload.ts'
import type { RoomCluster } from '../../../../src/services/cluster/cluster.ts'
import { joinRoom } from '../../../../src/services/join-room.ts'
import { brokenPropertiesOf, recordedRunOf } from '../../../unit/services/cluster/recorded-run.ts'

export interface ClusterVerdict {
  readonly divergence: string | null
  readonly broken: readonly string[]
  readonly lost: number
  readonly clients: number
}

declare global {
  interface Window {
    cluster: RoomCluster
    /** Returns the id of this page. */
    take(options: JoinOptions): Promise<PeerId>
    homes(): Record<string, PeerId>
    leader(): { node: PeerId; home: PeerId | undefined; term: number } | null
    startClients(count: number): void
    /** Number of answered client operations, as far as this page knows. */
    answered(): number
    /** Blocks the page for a while. */
    judge(): ClusterVerdict
    clusterWarnings: string[]
  }
}

window.clusterWarnings = []

window.take = async options => {
  const room = await joinRoom(options)
  window.cluster = await room.cluster(raftLab.protocol({}), { nodes: 5 })
  window.cluster.on('warning', ({ subject, reason }) => window.clusterWarnings.push(`${subject}: ${reason}`))
  return room.self
}

window.homes = () => Object.fromEntries(window.cluster.participantsByNode)

/** Of the latest term that this page knows. */
window.leader = () => {
  const { cluster } = window
  const leaders = cluster.livenessCore.flatMap(node => {
    const state = cluster.node(node) as { term: number; role: { type: string } } | undefined
    return state?.role.type === 'leader' ? [{ node, home: cluster.participantsByNode.get(node), term: state.term }] : []
  })
  return leaders.sort((left, right) => right.term - left.term)[0] ?? null
}

window.startClients = count => window.cluster.startLoad(keyValueWorkload(count))

window.answered = () =>
  window.cluster.events.filter(one => one.type === 'completed' && one.outcome.type === 'answered').length

window.judge = () => {
  const run = recordedRunOf(window.cluster, raftLab)
  const { history, divergence } = run
  const { operations } = history
  return {
    divergence: divergence && JSON.stringify(divergence),
    broken: brokenPropertiesOf(run),
    lost: history.events.filter(({ type }) => type === 'lost').length,
    clients: new Set(operations.map(({ client }) => client)).size,
  }
}
