// Test page that joins a Raft cluster in a room and reports its state to a test.

import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { propertiesUndecidedAfterGap } from '../../../../src/lab/live-property-verdicts.ts'
import type { JoinOptions } from '../../../../src/network/app/join/join-room.ts'
import raftLab from '../../../../src/protocols/raft/lab.ts'
import { keyValueWorkload, lightWorkload } from '../../../../src/protocols/raft/workload.ts'
import type { RoomCluster } from '../../../../src/services/cluster/cluster.ts'
import type { Recording } from '../../../../src/services/cluster/recording/recording.ts'
import { joinRoom, type RoomWithServices } from '../../../../src/services/join-room.ts'
import { recordedRunOf, violatedPropertiesOf } from '../../../unit/services/cluster/recorded-run.ts'

export interface ClusterVerdict {
  readonly divergence: string | null
  /** Includes the properties in `undecided`. */
  readonly violated: readonly string[]
  /** Properties that failed only after a gap in the recording. */
  readonly undecided: readonly string[]
  readonly lost: number
  readonly clients: number
}

declare global {
  interface Window {
    cluster: RoomCluster
    /** Joins the room, and returns this page's ID. */
    take(options: JoinOptions): Promise<PeerId>
    /** The first participant creates a cluster of five nodes, and the others join it. Without participants, it joins. */
    openCluster(participants: readonly PeerId[]): Promise<void>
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

/** With the simulator's timeouts, tabs on a busy machine would do little but hold elections and retry. */
const options = raftLab.onRealPeers?.options ?? {}

let room: RoomWithServices
let recording: Recording<any, any>

window.take = async options => {
  room = await joinRoom(options)
  return room.self
}

window.openCluster = async participants => {
  const protocol = raftLab.protocol(options)
  const permissions = { mayInject: () => true }
  window.cluster =
    room.self === participants[0]
      ? await room.createCluster(protocol, { permissions, nodes: 5, participants, readyTimeoutMs: 30_000 })
      : await room.joinCluster(protocol, { permissions })
  window.cluster.on('warning', ({ subject, message }) => window.clusterWarnings.push(`${subject}: ${message}`))
  recording = window.cluster.record()
}

window.homes = () =>
  Object.fromEntries(window.cluster.nodes.filter(node => node.isReachable).map(({ id, peer }) => [id, peer]))

/** Of the latest term that this page knows. */
window.leader = () => {
  const leaders = recording.livenessCore.flatMap(node => {
    const state = recording.node(node) as { term: number; role: { type: string } } | undefined
    return state?.role.type === 'leader' ? [{ node, home: window.homes()[node], term: state.term }] : []
  })
  return leaders.sort((left, right) => right.term - left.term)[0] ?? null
}

window.startClients = count =>
  window.cluster.startLoad({ ...keyValueWorkload(count), attemptTimeoutMs: lightWorkload.attemptTimeoutMs })

window.answered = () =>
  recording.events.filter(one => one.type === 'completed' && one.outcome.type === 'answered').length

window.judge = () => {
  const run = recordedRunOf(recording, raftLab, { options })
  const { history, divergence } = run
  const { operations } = history
  return {
    divergence: divergence && JSON.stringify(divergence),
    violated: violatedPropertiesOf(run),
    undecided: propertiesUndecidedAfterGap(run.propertyVerdicts.reportsAt(history.length)),
    lost: history.events.filter(({ type }) => type === 'lost').length,
    clients: new Set(operations.map(({ client }) => client)).size,
  }
}
