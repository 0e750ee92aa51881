// The messages, requests, events and durable state of leader-follower replication.

import {
  bool,
  type Infer,
  intBetween,
  list,
  nullable,
  type ProtocolSchema,
  peer,
  record,
  textOf,
  uint,
} from '../../protocol.ts'

export const entriesMax = 200
const author = textOf(40)
const position = intBetween(0, entriesMax)

const entry = record({ author, isImportant: bool })
export type LogEntry = Infer<typeof entry>

/** One leader's time in office. If two epochs have the same number, the higher node ID wins. */
const epoch = record({ number: uint, leader: peer })
export type Epoch = Infer<typeof epoch>

export const chainLengthMax = 64

/** One configuration of a chain. The master numbers them consecutively. */
const chain = record({
  number: uint,
  /** From the head to the tail. */
  servers: list(peer, chainLengthMax),
  /** The last server, while the master is waiting for it to catch up. */
  joining: nullable(peer),
})
export type Chain = Infer<typeof chain>

export const schema = {
  messages: {
    /** The log from `start` on, and the leader's committed position. */
    copy: { epoch, start: position, entries: list(entry, entriesMax), confirmedCount: position },
    /** The follower has `count` entries on disk. */
    copied: { epoch, count: position },
    /** Passes the log from `start` on to the successor. `number` is the sender's configuration. */
    forward: { number: uint, start: position, entries: list(entry, entriesMax) },
    /** Tells the predecessor that the tail has `count` entries. */
    reachedTail: { number: uint, count: position },
    /** The master's current configuration, which doubles as its heartbeat. */
    configure: { chain },
    alive: { number: uint, hasCaughtUp: bool },
  },
  calls: {
    getProgress: { request: {}, response: record({ epoch, count: position }) },
  },
  timers: {
    sendCopies: {},
    leaderTimeout: {},
    /** Ends pending reads, since the position that they wait for may have been lost in a failover. */
    readTimeout: {},
    /** The master checks on the servers, and each server resends what the tail has not acknowledged. */
    maintainChain: {},
  },
  requests: {
    /** Appends a write, and returns its log position once it has committed. */
    write: { request: { author, isImportant: bool }, response: position },
    /** Returns the authors in the committed log, once it has at least `atLeast` entries. */
    read: { request: { reader: author, atLeast: position }, response: list(author, entriesMax) },
    /** Makes this node the leader without consulting the others. */
    promote: { request: {}, response: uint },
  },
  events: {
    leads: { epoch: uint, count: uint },
    /** The follower has dropped out of the in-sync set. */
    leavesBehind: { peer },
    stepsDown: { leader: peer, lost: uint },
    removesServer: { peer },
    addsServer: { peer },
    becomesHead: {},
    becomesTail: {},
    /** The server has a new successor, and sends it the writes that it may lack. */
    resends: { peer, count: uint },
  },
  durable: record({
    epoch,
    log: list(entry, entriesMax),
    /** The length of the committed log. It is durable, so that reads do not go backward after a restart. */
    confirmedCount: position,
    /** The latest configuration that this node knows, or null in the leader topology. */
    chain: nullable(chain),
  }),
} as const satisfies ProtocolSchema

export type LeaderFollower = typeof schema
