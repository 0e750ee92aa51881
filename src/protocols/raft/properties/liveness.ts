// Liveness properties: what must eventually happen once faults stop (thesis §6.2, §9.6).

import { jointQuorumValue, majority } from '../../../algorithms.ts'
import { type ClusterView, completedStep, emitted, msg, type PeerId } from '../../../protocol.ts'
import { membersOf } from '../configuration.ts'
import type { RaftNode } from '../figure-2.ts'
import { lastIndex } from '../log.ts'
import { liveness } from './constructors.ts'

/** The minimum time after the last fault in which the cluster must recover: several elections and heartbeats. */
const recoveryMsMin = 4_000
/** The recovery time as a multiple of the minimum election timeout, and of the maximum one. */
const [recoveryTimeoutsMin, recoveryTimeoutsMax] = [25, 10]
/** The number of quorum checks after which a leader without a quorum must have stepped down. */
const missedQuorumChecksMax = 10
/** A leader without any step for longer than this, and than three heartbeat intervals, was paused. */
const heartbeatGapMsMin = 1_000

export const livenessProperties = [
  liveness({
    id: 'progress',
    title: 'Progress',
    description:
      'Once faults stop and messages take much less than the election timeout, a connected majority elects a leader, commits new entries and applies them.',
    source: 'thesis §6.2, §9.6',
    memory: ({ preVote, checkQuorum, electionTimeoutMs }) => ({
      // Without both, a removed server may disrupt the cluster forever (§6).
      recoveryMs:
        preVote || checkQuorum
          ? Math.max(
              recoveryMsMin,
              recoveryTimeoutsMin * electionTimeoutMs[0],
              recoveryTimeoutsMax * electionTimeoutMs[1],
            )
          : Infinity,
      lastFaultMs: 0,
      commitBefore: 0,
      committed: 0,
      target: null as number | null,
      /** When an entry was last committed, or a leader had none to commit. */
      progressMs: 0,
    }),
    observe(memory, event, cluster) {
      if (event.type === 'fault') {
        memory.lastFaultMs = event.atMs
        memory.commitBefore = memory.committed
        memory.target = null
        return
      }
      const step = completedStep(event, cluster)
      if (step === null) return
      const { node, peer } = step
      const isIdle = node.role.type === 'leader' && node.commitIndex === lastIndex(node.log)
      if (isIdle || node.commitIndex > memory.committed) memory.progressMs = event.atMs
      memory.committed = Math.max(memory.committed, node.commitIndex)
      if (memory.target !== null || node.role.type !== 'leader' || !cluster.livenessCore.includes(peer)) return
      if (node.commitIndex > memory.commitBefore) memory.target = node.commitIndex
    },
    check({ lastFaultMs, recoveryMs, target, progressMs }, cluster) {
      if (cluster.nowMs - lastFaultMs < recoveryMs || !hasCoreQuorum(cluster)) return true
      const leader = latestLeader(cluster)
      if (leader === null)
        return msg('there is no leader among {servers}', { servers: cluster.livenessCore.join(', ') })
      const { configuration, commitIndex, term, role } = leader.node
      const isAtWork = role.type === 'leader' && commitIndex >= role.noOpIndex
      if (!isAtWork)
        return msg('{leader} has not committed an entry since it became leader in term {term}', {
          leader: leader.peer,
          term,
        })
      if (cluster.nowMs - progressMs > recoveryMs)
        return msg('{leader}’s commit index is stuck at {commitIndex}', { leader: leader.peer, commitIndex })
      for (const peer of cluster.livenessCore) {
        const node = cluster.node(peer)!
        if (!membersOf(configuration).has(peer) || node.commitIndex >= (target ?? role.noOpIndex)) continue
        return msg('{peer} is stuck at index {applied}, while the leader {leader} has committed up to {commitIndex}', {
          peer,
          applied: node.commitIndex,
          leader: leader.peer,
          commitIndex,
        })
      }
      return true
    },
  }),

  liveness({
    id: 'check-quorum',
    title: 'Isolated leader steps down',
    description:
      'With the CheckQuorum extension, a running leader that stops hearing from a majority steps down within ten election timeouts.',
    source: 'thesis §6.2',
    memory: ({ checkQuorum, electionTimeoutMs, heartbeatIntervalMs }) => ({
      heartbeatGapMsMax: Math.max(heartbeatGapMsMin, 3 * heartbeatIntervalMs),
      silenceMsMax: checkQuorum ? missedQuorumChecksMax * electionTimeoutMs[1] : Infinity,
      leaderships: new Map<PeerId, LeadershipRecord>(),
    }),
    observe({ leaderships, heartbeatGapMsMax }, event, cluster) {
      const step = completedStep(event, cluster)
      if (step === null) return
      const { peer, node, input, effects } = step
      const { atMs } = event
      const leadership = leaderships.get(peer)
      if (leadership?.term !== node.term || node.role.type !== 'leader') leaderships.delete(peer)
      else {
        if (atMs - leadership.lastActiveMs > heartbeatGapMsMax) resetLeadershipRecord(leadership, atMs)
        leadership.lastActiveMs = atMs
        if (input.type === 'message') leadership.lastReplyMs.set(input.from, atMs)
      }
      if (emitted(effects, 'becameLeader').length > 0)
        leaderships.set(peer, { term: node.term, observedFromMs: atMs, lastActiveMs: atMs, lastReplyMs: new Map() })
    },
    check({ leaderships, silenceMsMax }, cluster) {
      for (const [peer, { observedFromMs, lastActiveMs, lastReplyMs }] of leaderships) {
        const node = cluster.node(peer)
        if (node === undefined || node.role.type !== 'leader') continue
        const heard = jointQuorumValue(node.configuration, voter =>
          voter === peer ? lastActiveMs : (lastReplyMs.get(voter) ?? observedFromMs),
        )
        if (lastActiveMs - heard > silenceMsMax)
          return msg('{peer} is still leader in term {term}, but has not heard from a majority since {heard} ms', {
            peer,
            term: node.term,
            heard,
          })
      }
      return true
    },
  }),
]

interface LeadershipRecord {
  readonly term: number
  /** The time from which replies of the voters are expected. */
  observedFromMs: number
  /** The time of its last step. A paused leader can neither receive replies nor step down. */
  lastActiveMs: number
  readonly lastReplyMs: Map<PeerId, number>
}

/** Restarts the measurement after the leader was paused. */
function resetLeadershipRecord(leadership: LeadershipRecord, atMs: number): void {
  leadership.observedFromMs = atMs
  leadership.lastReplyMs.clear()
}

/** Whether the liveness core contains a quorum of each configuration that one of its servers uses. */
function hasCoreQuorum(cluster: ClusterView<RaftNode>): boolean {
  const core = new Set(cluster.livenessCore)
  if (core.size === 0) return false
  const isQuorum = (voters: readonly PeerId[]): boolean =>
    voters.length === 0 || voters.filter(voter => core.has(voter)).length >= majority(voters.length)
  return cluster.livenessCore.every(peer => {
    const { incoming, outgoing } = cluster.node(peer)!.configuration
    return isQuorum(incoming) && isQuorum(outgoing)
  })
}

function latestLeader(cluster: ClusterView<RaftNode>): { readonly peer: PeerId; readonly node: RaftNode } | null {
  let latest: { readonly peer: PeerId; readonly node: RaftNode } | null = null
  for (const peer of cluster.livenessCore) {
    const node = cluster.node(peer)!
    if (node.role.type === 'leader' && (latest === null || node.term > latest.node.term)) latest = { peer, node }
  }
  return latest
}
