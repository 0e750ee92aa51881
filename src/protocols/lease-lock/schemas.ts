// The calls, timers, requests, events and durable state of the lock service, the storage server and their clients.

import { bool, empty, nullable, type ProtocolSchema, peer, record, textOf, uint, variantOf } from '../../protocol.ts'
import { schema as raft } from '../raft/schemas.ts'
import { lockState } from './lock-service.ts'

/** One character is one slide. */
export const slidesMax = 200
const slides = textOf(4 * slidesMax)

export const schema = {
  messages: {
    /** Between lock servers. */
    raft: { message: variantOf(raft.messages) },
  },
  calls: {
    /** Returns the new lease's fencing token, or null if another client holds the lock. */
    acquire: { request: {}, response: record({ token: nullable(uint) }) },
    release: { request: { token: uint }, response: empty },
    /** A read without a lease uses token 0. */
    read: { request: { token: uint }, response: slides },
    /** Returns whether the write was accepted. */
    write: { request: { token: uint, slides }, response: bool },
  },
  timers: {
    raft: { timer: variantOf(raft.timers) },
    leaseEnds: { token: uint },
    tryAgain: {},
    /** The new slides are ready. */
    save: {},
    /** The write leaves the client. */
    send: {},
  },
  requests: {
    /** Completes once the slides have been appended to the deck. */
    append: { request: { slides: textOf(40) }, response: empty },
    get: { request: {}, response: slides },
  },
  events: {
    /** A lock server records a new lease. */
    granted: { peer, token: uint },
    freed: { token: uint },
    /** A lock server becomes the Raft leader. */
    leads: {},
    saved: { peer, token: uint, count: uint },
    refusedToken: { peer, token: uint },
    works: { count: uint },
    saves: { token: uint },
  },
  durable: variantOf({
    /** `highestToken` is the highest fencing token that the storage server has seen. */
    server: { lock: lockState, slides, highestToken: uint },
    replica: { raft: raft.durable },
    client: {},
  }),
} as const satisfies ProtocolSchema

export type LeaseLock = typeof schema
