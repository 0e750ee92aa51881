// Finds a key in an unstructured overlay by flooding, random walks or a central index. See Lv et al., "Search and
// Replication in Unstructured Peer-to-Peer Networks", 2002.

import {
  type Context,
  defineProtocol,
  empty,
  enumOf,
  intBetween,
  type PeerId,
  type Peers,
  type ProtocolSchema,
  peer,
  protocolOptions,
  type RecordOf,
  type RequestId,
  uint,
} from '../../protocol.ts'
import { key, keyValueRequests, value } from '../shared/distributed-hash-tables/versioned-values.ts'

const hopLimitMax = 100

const schema = {
  messages: {
    /** Adds the sender as a neighbor. */
    connect: {},
    /** A peer that has the key replies directly to the searcher. `hopsLeft` is the TTL. */
    query: { searcher: peer, searchId: uint, key, hopsLeft: intBetween(0, hopLimitMax) },
    found: { searchId: uint, value },
    /** Tells the index server that the sender has this key. */
    announce: { key },
  },
  timers: {
    /** Adds a neighbor if we have too few and announces our keys again. */
    refresh: {},
    /** The index has not produced a result, so fall back on flooding. */
    indexTimeout: { searchId: uint },
    giveUp: { searchId: uint },
  },
  /** A value stays on the peer that received the `put`. */
  requests: keyValueRequests,
  events: { found: { key }, gaveUp: { key } },
  durable: empty,
} as const satisfies ProtocolSchema

export type Search = typeof schema

export interface SearchNode {
  readonly neighbors: Set<PeerId>
  readonly values: Map<string, string>
  /** Maps each key to a peer that has it. Only the index server fills this. */
  readonly index: Map<string, PeerId>
  /** Our pending searches, by ID. */
  readonly searches: Map<number, { readonly key: string; readonly requestId: RequestId<'get'> }>
  nextSearchId: number
  /** How many times we have forwarded each query, oldest first. */
  readonly seenQueries: Map<string, number>
}

const options = protocolOptions({
  method: [enumOf('flooding', 'random-walks', 'central-index'), 'flooding'],
  /** Gnutella uses 7, for networks of many thousands of nodes. */
  hopLimit: [intBetween(1, hopLimitMax), 4],
  /** The paper uses 16 to 64. */
  walkerCount: [intBetween(1, 64), 3],
  /** The minimum number of neighbors. Incoming connections can add more. */
  neighborCount: [intBetween(1, 16), 2],
  refreshMs: [intBetween(1, 3_600_000), 500],
  searchMs: [intBetween(1, 60_000), 1_000],
  /** How long to wait for the index before flooding. */
  indexTimeoutMs: [intBetween(1, 60_000), 250],
})
export type SearchOptions = typeof options.defaultOptions

const searchDecisions = {
  valueFor: (values: ReadonlyMap<string, string>, key: string): string | undefined => values.get(key),

  /** Without a TTL, every query would reach the whole network. */
  nextHopsLeft: (hopsLeft: number): number => hopsLeft - 1,

  /** The overlay has cycles, so the same query can arrive more than once. */
  mayPassOn: (passCount: number, passesMax: number): boolean => passCount < passesMax,

  /** Queries sent to a departed neighbor would be lost. */
  hasLeft: (neighbor: PeerId, peers: Peers): boolean => !peers.includes(neighbor),

  /** Peers that lack the key stay silent, so only a timeout can end a failed search. */
  setDeadline(ctx: Pick<Context<Search>, 'setTimer'>, searchId: number, afterMs: number): void {
    ctx.setTimer({ type: 'giveUp', searchId }, afterMs)
  },

  /** Announce every key each time, because the index server may have restarted or changed. */
  keysToAnnounce: (values: ReadonlyMap<string, string>): readonly string[] => [...values.keys()],
}
export type SearchDecisions = typeof searchDecisions

const valuesMax = 1_000
const seenQueriesMax = 1_000
/** The first ID is random, so that a reply from before a crash cannot match a new search. */
const firstSearchIdMax = 2 ** 40

type Query = RecordOf<Search['messages']['query']>

/** Peers that agree on the membership choose the same server. */
export const indexServer = (members: readonly PeerId[]): PeerId =>
  members.reduce((first, member) => (member < first ? member : first))

type SearchContext = Context<Search, SearchOptions, SearchDecisions>

export const search = defineProtocol({
  name: 'search',
  schema,
  options,
  decisions: searchDecisions,

  start(ctx): SearchNode {
    const node: SearchNode = {
      neighbors: new Set(),
      values: new Map(),
      index: new Map(),
      searches: new Map(),
      nextSearchId: ctx.random.between(0, firstSearchIdMax),
      seenQueries: new Map(),
    }
    refresh(node, {}, ctx)
    return node
  },

  onPeers(node, peers, ctx) {
    for (const neighbor of node.neighbors) if (ctx.decisions.hasLeft(neighbor, peers)) node.neighbors.delete(neighbor)
  },

  onMessage: {
    connect(node, _message, from, ctx) {
      if (ctx.peers.includes(from)) node.neighbors.add(from) // That peer may have left since.
    },

    query(node, query, from, ctx) {
      const value = ctx.decisions.valueFor(node.values, query.key)
      if (value === undefined) passOn(node, query, from, ctx)
      else ctx.send(query.searcher, { type: 'found', searchId: query.searchId, value })
    },

    found(node, { searchId, value }, _from, ctx) {
      const search = node.searches.get(searchId)
      if (search === undefined) return // The search was already answered or has timed out.
      node.searches.delete(searchId)
      ctx.cancelTimer({ type: 'giveUp', searchId })
      ctx.emit({ type: 'found', key: search.key })
      ctx.respond(search.requestId, value)
    },

    announce(node, { key }, from) {
      if (node.index.has(key) || node.index.size < valuesMax) node.index.set(key, from)
    },
  },

  onTimer: {
    refresh,

    indexTimeout(node, { searchId }, ctx) {
      const search = node.searches.get(searchId)
      if (search !== undefined) askNeighbors(node, queryFor(search.key, searchId, ctx), ctx.self, ctx)
    },

    giveUp(node, { searchId }, ctx) {
      const { key, requestId } = node.searches.get(searchId)!
      node.searches.delete(searchId)
      ctx.emit({ type: 'gaveUp', key })
      // The outcome is unknown, because a peer that the query missed may have the key.
      ctx.abandon(requestId, 'nobody who was asked has it')
    },
  },

  onRequest: {
    put(node, { key, value }, requestId, ctx) {
      if (!node.values.has(key) && node.values.size >= valuesMax) return ctx.refuse(requestId, 'no room')
      node.values.set(key, value)
      announce(node, ctx)
      ctx.respond(requestId, undefined)
    },

    get(node, { key }, requestId, ctx) {
      const value = ctx.decisions.valueFor(node.values, key)
      if (value !== undefined) {
        ctx.emit({ type: 'found', key })
        return ctx.respond(requestId, value)
      }
      const searchId = node.nextSearchId++
      node.searches.set(searchId, { key, requestId })
      ctx.decisions.setDeadline(ctx, searchId, ctx.options.searchMs)
      const query = queryFor(key, searchId, ctx)
      if (ctx.options.method === 'central-index') {
        ctx.setTimer({ type: 'indexTimeout', searchId }, ctx.options.indexTimeoutMs)
        const server = indexServer([ctx.self, ...ctx.peers])
        if (server !== ctx.self) return ctx.send(server, { ...query, type: 'query' })
      }
      for (let walker = 0; walker < (ctx.options.method === 'random-walks' ? ctx.options.walkerCount : 1); walker++)
        passOn(node, query, ctx.self, ctx)
    },
  },
})

function refresh(node: SearchNode, _timer: object, ctx: SearchContext): void {
  ctx.setTimer({ type: 'refresh' }, ctx.options.refreshMs)
  if (node.neighbors.size < Math.min(ctx.options.neighborCount, ctx.peers.length)) {
    const peer = ctx.random.pick(ctx.peers)
    node.neighbors.add(peer)
    ctx.send(peer, { type: 'connect' })
  }
  announce(node, ctx)
}

function announce(node: SearchNode, ctx: SearchContext): void {
  const server = indexServer([ctx.self, ...ctx.peers])
  if (ctx.options.method !== 'central-index' || server === ctx.self) return
  for (const key of ctx.decisions.keysToAnnounce(node.values)) ctx.send(server, { type: 'announce', key })
}

function queryFor(key: string, searchId: number, ctx: SearchContext): Query {
  return { searcher: ctx.self, searchId, key, hopsLeft: ctx.options.hopLimit }
}

/** The index server forwards straight to the key's holder. Other peers forward to their neighbors. */
function passOn(node: SearchNode, query: Query, from: PeerId, ctx: SearchContext): void {
  const holder = node.index.get(query.key)
  if (holder === undefined) askNeighbors(node, query, from, ctx)
  else if (query.hopsLeft > 0) ctx.send(holder, { ...query, type: 'query', hopsLeft: 0 })
}

function askNeighbors(node: SearchNode, query: Query, from: PeerId, ctx: SearchContext): void {
  if (query.hopsLeft === 0) return
  const hopsLeft = ctx.decisions.nextHopsLeft(Math.min(query.hopsLeft, ctx.options.hopLimit))
  const message = { ...query, type: 'query', hopsLeft } as const
  const others = [...node.neighbors].filter(neighbor => neighbor !== from && neighbor !== query.searcher)
  const isWalk = ctx.options.method === 'random-walks'
  // Walks may revisit us, but only as often as they have hops in total. Any further visits are network duplicates,
  // which would double at every hop.
  if (!countPass(node, query, isWalk ? ctx.options.walkerCount * ctx.options.hopLimit : 1, ctx) || others.length === 0)
    return
  for (const neighbor of isWalk ? [ctx.random.pick(others)] : others) ctx.send(neighbor, message)
}

/** Returns false if we have already forwarded this query too often. */
function countPass(
  { seenQueries }: SearchNode,
  { searcher, searchId }: Query,
  passesMax: number,
  ctx: SearchContext,
): boolean {
  const name = `${searcher} ${searchId}`
  const passCount = seenQueries.get(name) ?? 0
  if (!ctx.decisions.mayPassOn(passCount, passesMax)) return false
  seenQueries.set(name, passCount + 1)
  if (seenQueries.size > seenQueriesMax) seenQueries.delete(seenQueries.keys().next().value!)
  return true
}
