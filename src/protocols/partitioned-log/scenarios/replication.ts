// Scenarios for a replicated partition: each acknowledgment level, lagging followers and unclean elections.

import {
  networkLatency,
  type PeerId,
  peerId,
  type Scenario,
  type ScriptLine,
  type Workload,
} from '../../../protocol.ts'
import { controller, replicatedRoles } from '../controller.ts'
import type { PartitionedLogOptions } from '../options.ts'
import type { PartitionedLog } from '../schemas.ts'

type Line = ScriptLine<PartitionedLog>
type ReplicationScenario = Scenario<PartitionedLog, PartitionedLogOptions>

const [n2, n3, n4] = [peerId('n2'), peerId('n3'), peerId('n4')]

const append = (atMs: number, name: string, node = n2): Line => ({
  atMs,
  node,
  request: { type: 'append', name },
})
const crash = (node: PeerId) => ({ type: 'crash', node, disk: 'synced' }) as const
const fault = (atMs: number, type: 'pause' | 'resume' | 'restart', node: PeerId): Line => ({
  atMs,
  fault: { type, node },
})

const threeReplicas = { nodeCount: 4, network: networkLatency(20, 20), durationMs: 12_000 } as const
const replicated = { brokers: 'replicated', pollMs: 500 } as const
const confirmsMia = { emits: 'acknowledged', fields: { name: 'Mia' } } as const

/** The leader crashes just after it acknowledges Mia's record. */
const leaderCrashes = {
  ...threeReplicas,
  script: [append(1_100, 'Ana'), append(2_100, 'Mia'), append(6_100, 'Ben', n3), fault(8_000, 'restart', n2)],
  triggeredFaults: [{ when: confirmsMia, afterMs: 100, fault: crash }],
} satisfies Partial<ReplicationScenario>

const n4FallsBehind = [append(1_100, 'Ana'), fault(1_900, 'pause', n4), append(2_100, 'Mia')]

/** A client tries the next replica whenever a request fails. */
const senders: Workload<PartitionedLog, { readonly client: string; count: number; leaderIndex: number }> = {
  clientCount: 3,
  thinkTimeMs: [20, 300],
  attemptTimeoutMs: 400,
  initialMemory: client => ({ client, count: 0, leaderIndex: 0 }),
  nextOperation(memory, random, { nowMs, endMs }) {
    if (memory.count === 30 || nowMs > endMs - 2_500) return null
    return random.chance(0.3) ? { f: 'read', value: null } : { f: 'append', value: `${memory.client}.${memory.count}` }
  },
  requestFor: (_memory, { f, value }) => (f === 'read' ? { type: 'read' } : { type: 'append', name: value as string }),
  chooseNode({ leaderIndex }, members) {
    const replicas = replicatedRoles.in('replica', members)
    return replicas[leaderIndex % replicas.length] ?? controller
  },
  completeOrRetry(memory, { f }, outcome) {
    if (outcome.type !== 'answered') memory.leaderIndex++
    if (outcome.type !== 'refused' && f === 'append') memory.count++
    return outcome
  },
}

export const replicationScenarios: readonly ReplicationScenario[] = [
  {
    name: 'leader-confirms',
    title: 'Lost write (acks=1)',
    description:
      'One partition has three replicas, and n1 is the controller. Ana, Mia and Ben each produce a record. The leader, n2, acknowledges without waiting for its followers and will crash.',
    ...leaderCrashes,
    options: { ...replicated, acks: 'leader' },
    breaks: ['durability'],
    keyMoments: [
      {
        name: 'confirmed-at-once',
        title: 'Acknowledged',
        caption:
          'With acks=1, {n2} acknowledges {Mia}’s record as soon as the record is in the leader’s log. Neither follower has fetched it yet.',
        when: confirmsMia,
      },
      {
        name: 'confirmed-and-lost',
        title: 'Record lost',
        caption:
          '{n2} has crashed, and {n3} becomes the leader for a new epoch. The new leader never received {Mia}’s record, so an acknowledged write is lost. With acks=all, an acknowledged record survives as long as an in-sync replica takes over.',
        when: { emits: 'becameLeader' },
        violatedProperty: 'durability',
        isOpening: true,
      },
      {
        name: 'old-leader-truncates',
        title: 'Truncation',
        caption:
          '{n2} restarts as a follower and truncates the only copy of the lost record. Its log was as long as {n3}’s, so only the leader epochs revealed that they had diverged.',
        when: { emits: 'truncated' },
      },
    ],
  },
  {
    name: 'all-confirm',
    title: 'Durable write (acks=all)',
    description:
      'Ana, Mia and Ben each produce a record. The leader, n2, acknowledges a record only when every in-sync replica (the ISR) has it. The leader will crash after acknowledging Mia’s.',
    ...leaderCrashes,
    options: replicated,
    keyMoments: [
      {
        name: 'sender-waits',
        title: 'High watermark',
        caption:
          'The thick line is the high watermark, the prefix that every in-sync replica is known to have. {Mia}’s record is beyond that line, so it cannot be acknowledged or read yet.',
        when: { receives: 'append', fields: { name: 'Mia' } },
      },
      {
        name: 'all-have-it',
        title: 'Acknowledged',
        caption:
          'Both followers have fetched the record, so {n2} advances the high watermark and acknowledges {Mia}’s write.',
        when: confirmsMia,
      },
      {
        name: 'confirmed-and-kept',
        title: 'Failover',
        caption:
          '{n2} has crashed, and {n3} leads in a new epoch. The new leader was an in-sync replica, so it has every acknowledged record, including {Mia}’s.',
        // Ben's offset shows that Mia's record precedes his in the log.
        when: { node: n3, emits: 'acknowledged', fields: { name: 'Ben' } },
        isOpening: true,
      },
    ],
  },
  {
    name: 'nobody-confirms',
    title: 'Fire and forget (acks=0)',
    description:
      'Ana and Mia produce records without waiting for a reply. The leader, n2, will crash and come back as a follower between their two writes.',
    ...threeReplicas,
    options: { ...replicated, acks: 'none' },
    script: [
      append(1_100, 'Ana'),
      { atMs: 2_300, fault: crash(n2) },
      fault(5_000, 'restart', n2),
      append(8_100, 'Mia'),
    ],
    breaks: ['durability'],
    keyMoments: [
      {
        name: 'sent-to-a-follower',
        title: 'Silent loss',
        caption:
          '{Mia} sends her record to {n2}, which is no longer the leader and discards it. With acks=0 there is no reply, so she never finds out.',
        when: { emits: 'discarded' },
        isOpening: true,
      },
    ],
  },
  {
    name: 'followers-lag',
    title: 'Shrinking ISR',
    description:
      'Ana, Mia and Ben produce records with acks=all, which here requires at least two in-sync replicas. Both followers will stall, one after the other.',
    ...threeReplicas,
    options: replicated,
    script: [...n4FallsBehind, fault(4_900, 'pause', n3), append(8_100, 'Ben'), fault(9_000, 'resume', n4)],
    keyMoments: [
      {
        name: 'leaves-the-set',
        title: 'ISR shrinks',
        caption:
          '{n4} has lagged for too long and is removed from the ISR. The two remaining replicas have {Mia}’s record, so the leader acknowledges it.',
        when: confirmsMia,
        isAboutAll: true,
        isOpening: true,
      },
      {
        name: 'too-few-in-sync',
        title: 'Write rejected',
        caption:
          '{n3} has left the ISR too, which is now below the minimum of two. {n2} rejects {Ben}’s record rather than acknowledge a single copy.',
        when: { emits: 'rejected' },
      },
      {
        name: 'returns-to-the-set',
        title: 'ISR grows',
        caption:
          '{n4} resumes and fetches what it missed. Once it has caught up, it rejoins the ISR and is eligible to become the leader again.',
        when: { emits: 'joinedInSync' },
      },
    ],
  },
  {
    name: 'laggard-returns',
    title: 'Rejoining after a failover',
    description:
      'Follower n4 will miss Mia’s record, and the leader will crash just after acknowledging it. Then n4 will try to rejoin the ISR under the new leader.',
    ...threeReplicas,
    options: replicated,
    script: [...n4FallsBehind, fault(7_200, 'resume', n4), fault(9_200, 'resume', n4)],
    triggeredFaults: [
      { when: confirmsMia, afterMs: 100, fault: crash },
      { when: { node: n3, receives: 'fetch' }, afterMs: 1, fault: () => ({ type: 'pause', node: n4 }) },
    ],
    keyMoments: [
      {
        name: 'watermark-is-behind',
        title: 'Stale watermark',
        caption:
          '{n4} has reached {n3}’s high watermark, but that does not cover {Mia}’s acknowledged record yet. To rejoin the ISR, {n4} must also reach the start of the current epoch.',
        when: { node: n3, receives: 'fetch' },
        isOpening: true,
      },
    ],
  },
  {
    name: 'unclean-election',
    title: 'Unclean leader election',
    description:
      'Follower n4 will miss Mia’s record and leave the ISR, and then both in-sync replicas will crash. The controller is allowed to elect any replica.',
    ...threeReplicas,
    options: { ...replicated, election: 'unclean' },
    script: [
      ...n4FallsBehind,
      { atMs: 5_200, fault: crash(n2) },
      { atMs: 5_200, fault: crash(n3) },
      fault(5_500, 'resume', n4),
    ],
    breaks: ['durability', 'high-watermark'],
    keyMoments: [
      {
        name: 'laggard-leads',
        title: 'Record lost',
        caption:
          '{n4} becomes the leader without {Mia}’s acknowledged record. An unclean election trades durability for availability. A clean election would wait for {n2} or {n3}.',
        when: { emits: 'becameLeader' },
        violatedProperty: 'durability',
        isOpening: true,
      },
    ],
  },
  {
    name: 'busy-replicas',
    title: 'Random workload (replicas)',
    description: 'Three clients produce and read records on a partition with three replicas.',
    nodeCount: 4,
    durationMs: 6_000,
    saveMs: [0, 5],
    options: { brokers: 'replicated', pollMs: 60, replicaTimeoutMs: 200, timeoutMs: 150 },
    workload: senders,
  },
]
