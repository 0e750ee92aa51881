// The calls, timers, requests, events and durable state of the partitioned log.

import {
  bool,
  type Durable,
  type Infer,
  intBetween,
  list,
  mapOf,
  nullable,
  type ProtocolSchema,
  peer,
  record,
  textOf,
  uint,
  variantOf,
} from '../../protocol.ts'

export const partitionsMax = 12
/** The most records that one partition can hold. */
export const recordsMax = 100
export const recordsPerPollMax = 5

const text = textOf(40)
/** A record's key is `name` and its value is `address`. `effort` multiplies its processing time. */
const recordFields = { name: text, address: text, effort: intBetween(1, 10) } as const
const partition = intBetween(0, partitionsMax - 1)
const offset = intBetween(0, recordsMax)
/** A position in a partition. */
const place = { partition, offset } as const

const fetchedRecord = record(recordFields)
export type LogRecord = Infer<typeof fetchedRecord>

/** `number` orders records across all partitions. `done` names the last consumer to process it, and its generation. */
const logEntry = record({ ...recordFields, number: uint, done: nullable(record({ consumer: peer, generation: uint })) })
export type LogEntry = Infer<typeof logEntry>

const partitionLog = record({ entries: list(logEntry, recordsMax), committedOffset: offset })
export type PartitionLog = Infer<typeof partitionLog>

/** A record in a replicated partition, with the epoch of the leader that appended it. */
const replicaEntry = record({ name: text, epoch: uint })
export type ReplicaEntry = Infer<typeof replicaEntry>

/** The controller increments `epoch` with each election, and `version` with each change. */
const partitionState = record({ version: uint, epoch: uint, leader: peer, inSync: list(peer) })
export type PartitionState = Infer<typeof partitionState>

/** A leader's request to replace the ISR of this version. */
const proposal = nullable(record({ version: uint, inSync: list(peer) }))

export const schema = {
  messages: {},
  calls: {
    /**
     * Fetches records and doubles as the consumer's heartbeat. The reply lists its partitions with their next records.
     */
    poll: {
      request: { generation: uint, places: list(record(place), partitionsMax) },
      response: record({
        generation: uint,
        partitions: list(record({ ...place, records: list(fetchedRecord, recordsPerPollMax) }), partitionsMax),
      }),
    },
    /** Writes a record's result to the address table. */
    write: { request: { generation: uint, ...place }, response: bool },
    /** Commits every record before this offset. The reply is false if the group has rebalanced since. */
    commit: { request: { generation: uint, ...place }, response: bool },
    /** From a replica to the controller. */
    heartbeat: { request: { proposal }, response: partitionState },
    /**
     * A follower sends its epoch, its log end offset and its last entry's epoch. If the logs have diverged,
     * `divergence` gives the leader's latest epoch up to `lastEpoch`, and the offset at which that epoch ends.
     */
    fetch: {
      request: { epoch: uint, offset, lastEpoch: uint },
      response: record({
        divergence: nullable(record({ epoch: uint, offset })),
        entries: list(replicaEntry, recordsPerPollMax),
        highWatermark: offset,
      }),
    },
  },
  timers: {
    poll: {},
    commit: {},
    /** The consumer has finished processing a record. */
    done: {},
    /** The broker rebalances if consumers have joined or timed out. */
    checkConsumers: {},
    /** The controller checks whether the leader has timed out. */
    checkLeader: {},
  },
  requests: {
    post: { request: recordFields, response: record(place) },
    /** Produces a record at the leader. With acks=0, the producer gets no offset. */
    append: { request: { name: text }, response: record({ offset: nullable(offset) }) },
    /** Reads the records below the leader's high watermark. */
    read: { request: {}, response: list(text, recordsMax) },
  },
  events: {
    /** A consumer has processed a record, but has not written the result yet. */
    processed: place,
    wrote: { name: text, address: text, consumer: peer, ...place },
    /** The broker has reassigned the partitions. */
    rebalanced: { generation: uint, consumerCount: uint },
    acknowledged: { name: text },
    /** Too few replicas are in sync. */
    rejected: { name: text },
    /** With acks=0, a record was sent to a replica that is not the leader. */
    discarded: { name: text },
    becameLeader: { epoch: uint },
    leftInSync: { peer },
    joinedInSync: { peer },
    /** `number` is the first deleted record, counting from 1. */
    truncated: { number: uint },
  },
  durable: variantOf({
    broker: {
      generation: uint,
      partitions: list(partitionLog, partitionsMax),
      /** The consumers' output: each person's address, and the number of the record that set it. */
      addressBook: mapOf(text, record({ address: text, number: uint })),
    },
    controller: { state: partitionState },
    /** The proposal is saved because the controller may still accept it after the leader has restarted. */
    replica: { state: partitionState, proposal, entries: list(replicaEntry, recordsMax), highWatermark: offset },
  }),
} as const satisfies ProtocolSchema

export type PartitionedLog = typeof schema
export type SavedByRole<Role> = Extract<Durable<PartitionedLog>, { readonly type: Role }>
