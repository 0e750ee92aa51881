// These properties check that snapshots and rollbacks neither lose nor duplicate coins.

import {
  type ClusterView,
  emitted,
  isFullyConnected,
  msg,
  type PeerId,
  propertiesFor,
  received,
} from '../../protocol.ts'
import { channelOf, epochOf, type SnapshotNode, type SnapshotOptions, snapshotDecisions } from './node-state.ts'
import type { Snapshot } from './schemas.ts'

const { safety, safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<
  Snapshot,
  SnapshotNode,
  SnapshotOptions
>()

export const properties = [
  safetyAfterStep({
    id: 'consistent-state',
    title: 'Consistent global state',
    description: 'Every snapshot records each coin exactly once, either at a node or in a channel.',
    check({ coins }, { node, effects }, cluster) {
      const sum = emitted(effects, 'summedUp')[0]?.coins ?? recordedCoins(node, cluster)
      const all = coins * cluster.members.length
      return sum === null || sum === all || msg('the snapshot recorded {sum} coins instead of {all}', { sum, all })
    },
  }),

  safetyAfterStep({
    id: 'consistent-cut',
    title: 'Consistent cut',
    description: 'No payment sent after its sender’s cut is received before its receiver’s cut.',
    check(_options, { peer, node, input, effects }) {
      const payment = emitted(effects, 'gotCoins').length > 0 && received(input, 'payment')
      const isEarly = payment && payment.message.round > node.saved.round
      return (
        !isEarly ||
        msg('{peer} received a payment before its cut that {other} had sent after its own', {
          peer,
          other: payment.from,
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'conservation',
    title: 'Conservation of money',
    description: 'The balances and the payments in transit always add up to the initial total.',
    check({ coins }, _step, cluster) {
      const balances = cluster.members.map(peer => cluster.node(peer))
      if (balances.includes(undefined)) return true // A crashed node's balance is on its disk.
      if (new Set(balances.map(node => epochOf(node!))).size > 1) return true // A rollback is in progress.
      const sum = balances.reduce((sum, node) => sum + node!.saved.coins, 0) + coinsInTransit(cluster)
      const all = coins * cluster.members.length
      return sum === all || msg('the total changed from {all} coins to {sum}', { all, sum })
    },
  }),

  safety({
    id: 'recovery-line',
    title: 'Recovery line',
    description: 'A rollback restores the latest set of checkpoints that contains no orphan messages.',
    memory: () => ({
      /** Each node's channels at each of its checkpoints. */
      copies: new Map<PeerId, Channels[]>(),
      /** For each coordinator, how many checkpoints it knows each node to have. */
      told: new Map<PeerId, Map<PeerId, number>>(),
    }),
    // We check even unfinished steps, since a checkpoint can reach the disk just before a crash.
    check({ copies, told }, event, cluster) {
      if (event.type !== 'step') return true
      const { node: peer, input, effects } = event
      const node = cluster.node(peer)!
      const { saved } = node
      for (const { number } of emitted(effects, 'savedCopy'))
        copies.set(peer, [...(copies.get(peer) ?? []).slice(0, number - 1), saved.channels])
      const counts = told.get(peer) ?? new Map<PeerId, number>()
      told.set(peer, counts)
      const response = received(input, 'tellCopies')
      const [found] = emitted(effects, 'foundLine')
      if (response !== undefined && (found !== undefined || response.message.epoch === epochOf(node)))
        counts.set(response.from, response.message.copies.length)
      if (found === undefined) {
        counts.set(peer, saved.copies.length)
        return true
      }
      const { line } = found
      const orphaned = holderOfOrphan(line, copies)
      if (orphaned !== undefined)
        return msg('{orphaned}’s checkpoint included a message whose send was rolled back', { orphaned })
      const early = [...line].find(
        ([other, number]) =>
          number < counts.get(other)! && !holderOfOrphan(new Map(line).set(other, number + 1), copies),
      )
      return early === undefined || msg('{node} rolled back further than necessary', { node: early[0] })
    },
  }),

  liveness({
    id: 'termination',
    title: 'Termination',
    description: 'If all nodes stay up and messages get through in time, every snapshot and rollback completes.',
    check(_options, cluster) {
      if (!isFullyConnected(cluster)) return true
      const waiting = cluster.members.find(peer => {
        const { asking, search } = cluster.node(peer)!
        return asking.length > 0 || search !== null
      })
      return waiting === undefined || msg('a request at {waiting} never completed', { waiting })
    },
  }),

  reachabilityAfterStep({
    id: 'channel-state-recorded',
    title: 'Channel state recorded',
    description: 'A payment is in transit across the cut, and its receiver records it.',
    check: (_options, { effects }) => emitted(effects, 'gotCoins').some(({ isNoted }) => isNoted),
  }),

  reachabilityAfterStep({
    id: 'reordering-rejected',
    title: 'Reordering rejected',
    description: 'A receiver drops a payment that overtook an earlier message and waits for its retransmission.',
    check(_memory, { node, input, effects }) {
      const payment = received(input, 'payment')
      if (payment?.message.epoch !== epochOf(node)) return false
      return payment.message.number > channelOf(node, payment.from).receivedCount + 1 && effects.length === 0
    },
  }),
]

/** The total of this node's current snapshot, or null until every node has recorded its share. */
function recordedCoins(node: SnapshotNode, cluster: ClusterView<SnapshotNode>): number | null {
  let sum = 0
  for (const peer of cluster.members) {
    const other = cluster.node(peer)
    const isSameCount = other?.saved.round === node.saved.round && epochOf(other) === epochOf(node)
    const part = isSameCount ? other.saved.reports.get(peer) : undefined
    if (part === undefined) return null
    sum += part
  }
  return sum
}

type Channels = SnapshotNode['saved']['channels']

/**
 * Finds a node whose checkpoint includes a message that the sender's checkpoint has not sent. Checkpoint 0 is the
 * initial state.
 */
function holderOfOrphan(
  line: ReadonlyMap<PeerId, number>,
  copies: ReadonlyMap<PeerId, Channels[]>,
): PeerId | undefined {
  const channelsOf = (peer: PeerId): Channels => copies.get(peer)?.[line.get(peer)! - 1] ?? new Map()
  return [...line.keys()].find(peer =>
    [...channelsOf(peer)].some(
      ([from, { receivedCount, receivedBeyond }]) =>
        line.has(from) && Math.max(receivedCount, ...receivedBeyond) > (channelsOf(from).get(peer)?.sentCount ?? 0),
    ),
  )
}

/** The coins that have been sent but not yet received. */
const coinsInTransit = (cluster: ClusterView<SnapshotNode>): number =>
  cluster.members.reduce((sum, from) => sum + coinsFrom(from, cluster), 0)

function coinsFrom(from: PeerId, cluster: ClusterView<SnapshotNode>): number {
  let sum = 0
  for (const [to, { unconfirmed }] of cluster.node(from)!.saved.channels) {
    const received = channelOf(cluster.node(to)!, from)
    for (const item of unconfirmed)
      if (item.type === 'payment' && !snapshotDecisions.isKnown(item.number, received)) sum += item.coins
  }
  return sum
}
