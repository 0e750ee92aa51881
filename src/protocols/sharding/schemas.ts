// The calls, requests, events and durable state of the sharded store. Each key is the name of a photo.

import {
  bool,
  empty,
  intBetween,
  list,
  mapOf,
  nullable,
  type ProtocolSchema,
  peer,
  record,
  textOf,
  uint,
} from '../../protocol.ts'

export const key = textOf(40)
export const keysMax = 200
const keys = list(key, keysMax)

/** The client chooses the version, and the highest one wins. */
const version = intBetween(1, 1_000)
const versions = mapOf(key, version, keysMax)
/** Zero means that the key was not found. */
const foundVersion = intBetween(0, 1_000)

/** Servers never leave, so the member count doubles as a membership version. Calls with another version are ignored. */
const memberCount = uint

export const schema = {
  messages: {},
  calls: {
    /** Acknowledged once the keys are on disk. */
    store: { request: { keys: versions, memberCount }, response: empty },
    /** Returns the server's version of the key. */
    get: { request: { key, memberCount }, response: foundVersion },
    /**
     * Returns the server's keys in this range, and whether it is still handing off any key. For a join, it also returns
     * the profile version of each photo that it can join locally.
     */
    listPart: {
      request: { first: key, last: key, isJoin: bool, memberCount },
      response: record({ keys, joined: versions, isMoving: bool }),
    },
  },
  timers: {},
  requests: {
    /** A write. It is acknowledged once every owner has this version or a newer one. */
    upload: { request: { key, version }, response: empty },
    /** A read. It returns the server that had the key, or null if the key does not exist. */
    read: { request: { key }, response: record({ server: nullable(peer), version: foundVersion }) },
    /** A range query. It returns the matching keys and the number of other servers queried. */
    rangeQuery: { request: { first: key, last: key }, response: record({ keys, askedCount: uint }) },
    /** Returns each photo in the range with the version of its user's profile. */
    join: { request: { first: key, last: key }, response: mapOf(key, foundVersion, keysMax) },
  },
  events: {
    /** The server is sending keys to their owner. */
    moves: { count: uint, to: peer },
    /** A read found a migrating key on its previous owner. */
    foundElsewhere: { key, server: peer },
    /** An older version arrived after this one, and was ignored. */
    keepsNewer: { key, version },
    /** A join has finished. It had to look up `count` profiles that were not stored with their photos. */
    joined: { count: uint },
    /** A write has finished, after also updating `count` denormalized copies. */
    updatedCopies: { key, count: uint },
  },
  durable: record({ keys: versions }),
} as const satisfies ProtocolSchema

export type Sharding = typeof schema
