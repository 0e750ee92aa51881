// A broker stores records in several partitions, which the consumers in a group divide among themselves (Kreps,
// Narkhede & Rao, "Kafka", 2011).

import { compareMembers } from '../../algorithms.ts'
import { assignRoles, deepEqual, defineProtocol, handlersByRole, type PeerId, peerId } from '../../protocol.ts'
import { type Assignment, assignors } from './assignors.ts'
import { type Controller, controllerHandlers, replicatedRoles } from './controller.ts'
import { partitionedLogDecisions } from './decision-functions.ts'
import { options, type PartitionedLogContext, type PartitionedLogOptions } from './options.ts'
import { partitionOf } from './partitioner.ts'
import { type Replica, replicaHandlers } from './replica.ts'
import {
  type LogRecord,
  type PartitionedLog,
  type PartitionLog,
  recordsMax,
  recordsPerPollMax,
  type SavedByRole,
  schema,
} from './schemas.ts'

export interface Broker {
  readonly role: 'broker'
  saved: SavedByRole<'broker'>
  /** The time of each consumer's last poll. */
  readonly consumers: Map<PeerId, number>
  assignment: Assignment<PeerId>
}

interface ReadPartition {
  /** The offset of `notes[0]`, which is the next record to process. */
  offset: number
  records: readonly LogRecord[]
  committedOffset: number
}

export interface Consumer {
  readonly role: 'consumer'
  generation: number
  readonly partitions: Map<number, ReadPartition>
  /** The record being processed. */
  current: { readonly partition: number; readonly offset: number } | null
}

export type PartitionedLogNode = Broker | Consumer | Controller | Replica

export const broker = peerId('n1')
export const roles = assignRoles({ broker: 1, consumer: 'rest' })

const rolesOf = ({ brokers }: PartitionedLogOptions) => (brokers === 'single' ? roles : replicatedRoles)

export const partitionedLog = defineProtocol({
  name: 'partitioned-log',
  schema,
  options,
  decisions: partitionedLogDecisions,
  callTimeoutMs: options => options.timeoutMs,
  ...handlersByRole<PartitionedLog, PartitionedLogNode, PartitionedLogContext>(schema, rolesOf, {
    controller: controllerHandlers,
    replica: replicaHandlers,

    broker: {
      start(ctx, durable) {
        ctx.setTimer({ type: 'checkConsumers' }, ctx.options.sessionMs)
        const partitions = Array.from({ length: ctx.options.partitionCount }, () => ({
          entries: [],
          committedOffset: 0,
        }))
        return {
          role: 'broker',
          saved: durable ?? { type: 'broker', generation: 0, partitions, addressBook: new Map() },
          consumers: new Map(),
          assignment: new Map(),
        }
      },

      onRequest: {
        post(node, { type: _, ...record }, requestId, ctx) {
          const { partitions } = node.saved
          const recordCount = partitions.reduce((sum, { entries }) => sum + entries.length, 0)
          const partition =
            ctx.options.partitionedBy === 'turn'
              ? recordCount % ctx.options.partitionCount
              : partitionOf(record.name, ctx.options.partitionCount)
          const { entries } = partitions[partition]!
          if (entries.length === recordsMax) return ctx.refuse(requestId, 'the partition is full')
          savePartition(node, partition, { entries: [...entries, { ...record, number: recordCount, done: null }] }, ctx)
          ctx.respond(requestId, { partition, offset: entries.length })
        },
      },

      onCall: {
        poll(node, { generation, places }, caller, ctx) {
          node.consumers.set(caller.peer, ctx.nowMs)
          const hasPlaces = ctx.decisions.isReader(generation, node.saved.generation)
          const partitions = (node.assignment.get(caller.peer) ?? []).map(({ partition }) => {
            const log = node.saved.partitions[partition]!
            const known = hasPlaces ? places.find(place => place.partition === partition) : undefined
            const offset = known?.offset ?? ctx.decisions.firstOffset(log)
            const records = log.entries.slice(offset, offset + recordsPerPollMax)
            return { partition, offset, records: records.map(({ number: _, done: __, ...record }) => record) }
          })
          ctx.reply(caller, { generation: node.saved.generation, partitions })
        },

        write(node, { generation, partition, offset }, caller, ctx) {
          const log = node.saved.partitions[partition]
          const entry = log?.entries[offset]
          if (log === undefined || entry === undefined) return
          const done = { consumer: caller.peer, generation }
          const isAccepted = {
            atMostOnce: ctx.decisions.isReader(generation, node.saved.generation), // A newer consumer may have moved on.
            atLeastOnce: true,
            exactlyOnce: ctx.decisions.isNext(offset, log.committedOffset),
          }[ctx.options.delivery]
          if (isAccepted && !deepEqual(entry.done, done)) {
            const { name, address, number } = entry
            const addressBook = new Map(node.saved.addressBook).set(name, { address, number })
            node.saved = { ...node.saved, addressBook }
            const committedOffset = ctx.options.delivery === 'exactlyOnce' ? offset + 1 : log.committedOffset
            savePartition(
              node,
              partition,
              { entries: log.entries.with(offset, { ...entry, done }), committedOffset },
              ctx,
            )
            ctx.emit({ type: 'wrote', name, address, consumer: caller.peer, partition, offset })
          }
          ctx.reply(caller, isAccepted)
        },

        commit(node, { generation, partition, offset }, caller, ctx) {
          const isReader = ctx.decisions.isReader(generation, node.saved.generation)
          const log = node.saved.partitions[partition]
          const isNew = log !== undefined && ctx.decisions.isProgress(offset, log.committedOffset)
          if (isReader && isNew && offset <= log.entries.length)
            savePartition(node, partition, { committedOffset: offset }, ctx)
          ctx.reply(caller, isReader)
        },
      },

      onTimer: {
        checkConsumers(node, _timer, ctx) {
          ctx.setTimer({ type: 'checkConsumers' }, ctx.options.sessionMs)
          for (const [consumer, latestMs] of node.consumers)
            if (ctx.decisions.isSilent(ctx.nowMs - latestMs, ctx.options.sessionMs)) node.consumers.delete(consumer)
          const isSame =
            node.consumers.size === node.assignment.size &&
            [...node.consumers.keys()].every(consumer => node.assignment.has(consumer))
          if (!isSame) rebalance(node, ctx)
        },
      },
    },

    consumer: {
      start(ctx) {
        ctx.setTimer({ type: 'poll' }, ctx.random.between(1, ctx.options.pollMs))
        if (ctx.options.readBy === 'group' && ctx.options.delivery === 'atLeastOnce')
          ctx.setTimer({ type: 'commit' }, ctx.options.commitMs)
        return { role: 'consumer', generation: 0, partitions: new Map(), current: null }
      },

      onTimer: {
        poll(node, _timer, ctx) {
          ctx.setTimer({ type: 'poll' }, ctx.options.pollMs)
          const places = Array.from(node.partitions, ([partition, { offset }]) => ({ partition, offset }))
          ctx.call(broker, { type: 'poll', generation: node.generation, places })
        },

        commit(node, _timer, ctx) {
          ctx.setTimer({ type: 'commit' }, ctx.options.commitMs)
          for (const [partition, read] of node.partitions) {
            const offset = ctx.decisions.offsetToCommit(read)
            if (offset > read.committedOffset) commit(node, { partition, offset }, ctx)
          }
        },

        done(node, _timer, ctx) {
          ctx.emit({ type: 'processed', ...node.current! })
          if (ctx.options.readBy === 'everybody') return finishRecord(node, node.current!, ctx)
          ctx.call(broker, { type: 'write', generation: node.generation, ...node.current! })
        },
      },

      onReply: {
        poll(node, response, _call, ctx) {
          if (response === null) return
          if (response.generation !== node.generation) node.partitions.clear()
          node.generation = response.generation
          for (const { partition, offset, records } of response.partitions) {
            const read = node.partitions.get(partition)
            if (read === undefined) node.partitions.set(partition, { offset, records, committedOffset: offset })
            else if (read.offset === offset) read.records = records // Otherwise the reply is stale.
          }
          beginNext(node, ctx)
        },

        write(node, isWritten, { request: { generation, partition, offset } }, ctx) {
          if (isWritten === null) return ctx.call(broker, { type: 'write', generation, partition, offset })
          finishRecord(node, generation === node.generation ? { partition, offset } : null, ctx)
        },

        commit(node, isReader, { request: { partition, offset } }, ctx) {
          const read = node.partitions.get(partition)
          if (isReader && read !== undefined) read.committedOffset = Math.max(read.committedOffset, offset)
          const { current } = node
          if (
            ctx.options.delivery !== 'atMostOnce' ||
            current?.partition !== partition ||
            current.offset !== offset - 1
          )
            return
          if (isReader && read?.offset === current.offset) return work(read.records[0]!, ctx)
          node.current = null // The commit may have succeeded, so we must not process the record.
          if (read?.offset === current.offset) node.partitions.delete(partition)
        },
      },
    },
  }),
})

function savePartition(
  node: Broker,
  partition: number,
  change: Partial<PartitionLog>,
  ctx: PartitionedLogContext,
): void {
  const { partitions } = node.saved
  node.saved = { ...node.saved, partitions: partitions.with(partition, { ...partitions[partition]!, ...change }) }
  ctx.save(node.saved)
}

function rebalance(node: Broker, ctx: PartitionedLogContext): void {
  const consumers = [...node.consumers.keys()].sort(compareMembers)
  if (ctx.options.readBy === 'everybody') {
    const all = node.saved.partitions.map((_, partition) => ({ topic: 'records', partition }))
    node.assignment = new Map(consumers.map(consumer => [consumer, all]))
    return
  }
  const group = {
    partitionCounts: new Map([['records', ctx.options.partitionCount]]),
    subscriptions: new Map(consumers.map(consumer => [consumer, ['records']])),
  }
  node.assignment = assignors[ctx.options.assignor](group, node.assignment)
  node.saved = { ...node.saved, generation: node.saved.generation + 1 }
  ctx.save(node.saved)
  ctx.emit({ type: 'rebalanced', generation: node.saved.generation, consumerCount: consumers.length })
}

/** `place` is null if the group has rebalanced in the meantime. */
function finishRecord(node: Consumer, place: Consumer['current'], ctx: PartitionedLogContext): void {
  const read = place === null ? undefined : node.partitions.get(place.partition)
  if (read !== undefined && read.offset === place?.offset) {
    read.offset++
    read.records = read.records.slice(1)
  }
  node.current = null
  beginNext(node, ctx)
}

/** Processes one record at a time, from the partition with the lowest offset. */
function beginNext(node: Consumer, ctx: PartitionedLogContext): void {
  if (node.current !== null) return
  const [next] = [...node.partitions]
    .filter(([, { records }]) => records.length > 0)
    .sort(([, left], [, right]) => left.offset - right.offset)
  if (next === undefined) return
  const [partition, { offset, records }] = next
  node.current = { partition, offset }
  if (ctx.options.readBy === 'group' && ctx.options.delivery === 'atMostOnce')
    commit(node, { partition, offset: offset + 1 }, ctx)
  else work(records[0]!, ctx)
}

function work({ effort }: LogRecord, ctx: PartitionedLogContext): void {
  ctx.setTimer({ type: 'done' }, effort * ctx.options.workMs)
}

function commit(
  { generation }: Consumer,
  place: { readonly partition: number; readonly offset: number },
  ctx: PartitionedLogContext,
): void {
  ctx.call(broker, { type: 'commit', generation, ...place })
}
