// The properties of a consumer group: the guarantee of each delivery mode, and the order of processing.

import {
  emitted,
  msg,
  noteRequest,
  type OpenRequests,
  type PeerId,
  propertiesFor,
  received,
  takeSettled,
} from '../../protocol.ts'
import { hasOneBroker, type PartitionedLogOptions } from './options.ts'
import { replicationProperties } from './properties/replication.ts'
import { type Broker, broker, type Consumer, type PartitionedLogNode, roles } from './protocol.ts'
import type { LogRecord, PartitionedLog } from './schemas.ts'

type Place = NonNullable<Consumer['current']>

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<
  PartitionedLog,
  PartitionedLogNode,
  PartitionedLogOptions
>()

export const properties = [
  liveness({
    id: 'eventually-consumed',
    appliesTo: hasOneBroker,
    title: 'Eventual consumption',
    description:
      'If the broker and a consumer stay connected and messages arrive in time, every record is consumed, although at-most-once delivery may skip processing it.',
    check({ delivery, readBy }, cluster) {
      const node = cluster.node(broker)
      const isBrokerUp = node?.role === 'broker' && cluster.livenessCore.includes(broker)
      if (!isBrokerUp || cluster.livenessCore.length === 1) return true
      if (readBy === 'everybody') {
        const slow = roles.in('consumer', cluster.livenessCore).find(peer => {
          const consumer = cluster.node(peer)
          const offsetOf = (partition: number) =>
            (consumer?.role === 'consumer' && consumer.partitions.get(partition)?.offset) || 0
          return node.saved.partitions.some(({ entries }, partition) => offsetOf(partition) < entries.length)
        })
        return slow === undefined || msg('{slow} did not read every record', { slow })
      }
      const forgotten = node.saved.partitions.flatMap(({ entries }) => entries).find(({ done }) => done === null)
      if (forgotten !== undefined && delivery !== 'atMostOnce')
        return msg('{forgotten}’s record was never processed', { forgotten: forgotten.name })
      const [open] = node.saved.partitions.flatMap(({ entries, committedOffset }) => entries.slice(committedOffset))
      return open === undefined || msg('the offset of {name}’s record was never committed', { name: open.name })
    },
  }),

  safetyAfterStep({
    id: 'no-duplicates',
    appliesTo: hasOneBroker,
    title: 'Delivery guarantee',
    description:
      'Exactly-once delivery never writes a result twice, and at-most-once delivery never processes a record twice.',
    memory: ({ delivery, readBy }: PartitionedLogOptions) => ({ delivery, readBy, seen: new Set<string>() }),
    check({ delivery, readBy, seen }, { peer, effects }) {
      if (delivery === 'atLeastOnce' || readBy === 'everybody') return true
      const events = emitted(effects, delivery === 'exactlyOnce' ? 'wrote' : 'processed')
      const places = events.map(({ partition, offset }) => `${partition} ${offset}`)
      if (places.some(place => seen.has(place))) return msg('{peer} processed a record twice', { peer })
      for (const place of places) seen.add(place)
      return true
    },
  }),

  safetyAfterStep({
    id: 'partition-order',
    appliesTo: hasOneBroker,
    title: 'Order per key',
    description: 'An older record never overwrites a newer one with the same key, except when it is redelivered.',
    /** Saved state is immutable, so keeping a reference is cheaper than the copy that `before` would make. */
    memory: () => ({ saved: null as Broker['saved'] | null }),
    check(memory, { node, effects }) {
      const before = memory.saved
      if (node.role === 'broker') memory.saved = node.saved
      const [written] = emitted(effects, 'wrote')
      if (written === undefined || before === null) return true
      const { name, address, consumer, partition, offset } = written
      const { number, done } = before.partitions[partition]!.entries[offset]!
      const current = before.addressBook.get(name)
      if (done !== null || current === undefined || current.number < number) return true
      return msg('{consumer} overwrote {current} with the older value {address}', {
        consumer,
        address,
        current: current.address,
      })
    },
  }),

  safetyAfterStep({
    id: 'consumer-fencing',
    appliesTo: hasOneBroker,
    title: 'Consumer fencing',
    description: 'A committed offset never moves backward, and only a partition’s current consumer can commit it.',
    /** This memory survives broker crashes. `consumers` maps each partition to its consumer in the latest generation. */
    memory: () => ({ offsets: [] as readonly number[], generation: 0, consumers: new Map<number, PeerId>() }),
    check(memory, { peer, node, input, effects }) {
      if (node.role !== 'broker') return true
      for (const { generation } of emitted(effects, 'rebalanced')) {
        if (generation <= memory.generation) return msg('two rebalances used generation {generation}', { generation })
        const owners = [...node.assignment].flatMap(([consumer, owned]) =>
          owned.map(({ partition }) => [partition, consumer] as const),
        )
        memory.generation = generation
        memory.consumers = new Map(owners)
        if (memory.consumers.size < owners.length) return msg('two consumers were assigned the same partition')
      }
      const before = memory.offsets
      memory.offsets = node.saved.partitions.map(({ committedOffset }) => committedOffset)
      if (before.some((offset, partition) => memory.offsets[partition]! < offset))
        return msg('{peer} moved a committed offset backward', { peer })
      const commit = received(input, 'commit')
      if (commit === undefined) return true
      const { partition, generation } = commit.message
      const isReader = generation === memory.generation && memory.consumers.get(partition) === commit.from
      const isChanged = memory.offsets[partition] !== before[partition]
      return (
        isReader ||
        !isChanged ||
        msg('{peer} accepted a commit from {input}, which had lost the partition', { peer, input: commit.from })
      )
    },
  }),

  safetyAfterStep({
    id: 'stable-offsets',
    appliesTo: hasOneBroker,
    title: 'Stable offsets',
    description:
      'A record keeps its offset, and only at-most-once delivery may skip it or commit it before it is processed.',
    memory: ({ delivery, readBy }: PartitionedLogOptions) => ({
      delivery,
      readBy,
      produceRequests: new Map() as OpenRequests<LogRecord>,
      confirmed: [] as (LogRecord & Place)[],
      /** The number of processed records in each partition, per consumer or for the whole group. */
      doneCounts: new Map<string, number>(),
    }),
    check({ delivery, readBy, produceRequests, confirmed, doneCounts }, { peer, node, input, effects }) {
      for (const { partition, offset } of emitted(effects, 'processed')) {
        const key = `${readBy === 'everybody' ? peer : 'group'} ${partition}`
        const doneCount = doneCounts.get(key) ?? 0
        if (offset > doneCount && (delivery !== 'atMostOnce' || readBy === 'everybody'))
          return msg('{peer} skipped a record', { peer })
        doneCounts.set(key, Math.max(doneCount, offset + 1))
      }
      if (node.role !== 'broker') return true
      noteRequest(produceRequests, input, 'post', record => record)
      for (const [record, outcome] of takeSettled(produceRequests, effects))
        if (outcome.type === 'respond') confirmed.push({ ...record, ...(outcome.response as Place) })
      const { partitions } = node.saved
      const lost = confirmed.find(({ name, address, partition, offset }) => {
        const entry = partitions[partition]?.entries[offset]
        return entry?.name !== name || entry.address !== address
      })
      if (lost !== undefined) return msg('{name}’s record was lost', { name: lost.name })
      for (const { entries, committedOffset } of delivery === 'atMostOnce' ? [] : partitions) {
        const early = entries.find(({ done }, offset) => done === null && offset < committedOffset)
        if (early !== undefined)
          return msg('{name}’s record was committed before it was processed', { name: early.name })
      }
      return true
    },
  }),

  reachabilityAfterStep({
    id: 'redelivery',
    appliesTo: hasOneBroker,
    title: 'Redelivery',
    description: 'A record is processed again because its consumer failed before committing it.',
    memory: () => new Set<string>(),
    check(written, { effects }) {
      const places = emitted(effects, 'wrote').map(({ partition, offset }) => `${partition} ${offset}`)
      const isAgain = places.some(place => written.has(place))
      for (const place of places) written.add(place)
      return isAgain
    },
  }),

  ...replicationProperties,
]
