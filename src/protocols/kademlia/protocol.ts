// Kademlia is a distributed hash table that finds any key in O(log n) hops. Section numbers refer to Maymounkov &
// Mazières, "Kademlia: A Peer-to-peer Information System Based on the XOR Metric", 2002.

import {
  type AnyProtocol,
  bool,
  type CallContext,
  defineProtocol,
  intBetween,
  type PeerId,
  type Protocol,
  protocolOptions,
  type RecordOf,
  type RequestId,
  unreachable,
} from '../../protocol.ts'
import { idOf } from '../shared/distributed-hash-tables/hashed-id.ts'
import { nextSequence } from '../shared/distributed-hash-tables/versioned-values.ts'
import { type KademliaDecisions, kademliaDecisions } from './decision-functions.ts'
import {
  emptyHandover,
  type Handover,
  handOver,
  leave,
  noteCopy,
  noteHeardFrom,
  noteMembers,
  noteStoreReply,
} from './handover.ts'
import {
  addCandidates,
  type Candidate,
  candidatesOn,
  claim,
  closestCandidates,
  type Lookup,
  type LookupGoal,
  type LookupResponse,
  nextToAsk,
  recordResponse,
} from './lookup.ts'
import {
  closestBucket,
  closestPeers,
  contactsOf,
  isStale,
  type RoutingTable,
  recordSeen,
  recordTimeout,
  sharedPrefixLength,
  staleAfterFailures,
} from './routing-table.ts'
import { bucketSizeMax, type Kademlia, lifetimeMsMax, type SignedVersion, schema, versionOf } from './schemas.ts'
import { signedValues, unsignedValues, withSignedIds } from './signatures.ts'

export interface KademliaNode extends RoutingTable {
  readonly values: Map<string, SignedVersion & { readonly expiresAtMs: number }>
  /** Lookups in progress, by ID. */
  readonly lookups: Map<number, Lookup>
  nextLookupId: number
  /** Only with `knowsAllMembers`. */
  readonly handover?: Handover
  /** Only with `republishRate`: the time up to which republishing has used its allowance. */
  allowanceUsedUntilMs?: number
}

/** The intervals are much shorter than the paper's, so that repairs are quick enough to watch. */
const options = protocolOptions({
  /**
   * The paper's k, which is both the bucket size and the number of replicas. It is 20 in the paper and 8 in BitTorrent.
   */
  bucketSize: [intBetween(1, bucketSizeMax), 8],
  /** The paper's α, the number of queries that a lookup keeps in flight. */
  parallelism: [intBetween(1, 10), 3],
  /** Disjoint lookup paths resist eclipse attacks. Kademlia has 1, and S/Kademlia 4 to 8 (Baumgart & Mies, 2007). */
  pathCount: [intBetween(1, 8), 1],
  /** Signed IDs resist Sybil attacks, and signed values resist forgery. */
  areIdsSigned: [bool, false],
  areValuesSigned: [bool, false],
  timeoutMs: [intBetween(1, 60_000), 250],
  /** The paper uses one hour. */
  refreshMs: [intBetween(1, 3_600_000), 1_000],
  /** The paper uses one hour. */
  republishMs: [intBetween(1, 3_600_000), 1_000],
  /** The paper uses one day. */
  lifetimeMs: [intBetween(1, lifetimeMsMax), 60_000],
})
export type KademliaOptions = typeof options.defaultOptions

/** Options that the lab does not offer. A room's hash table and the DHT challenge set them. */
export interface KademliaInternalOptions {
  /** The node is told who the members are. It fills its routing table from that list, and hands values over when it changes. */
  readonly knowsAllMembers: boolean
  readonly contactsPerBucket: number
  /** Limits periodic republishing, in characters of values. Handover is not limited. */
  readonly republishRate: { readonly perSecond: number; readonly burst: number } | null
  /** The node saves its newest values, up to this many characters, before it confirms a STORE. With 0, it saves nothing. */
  readonly savedCharactersMax: number
  /** The client picks each node that a `get` asks, with a `query` request. The lookup ends at the first copy, as in §2.3. */
  readonly areGetsSteered: boolean
}

export const valuesMax = 1_000

/** Scaling the delay of a postponed republish by the number of stored values keeps retries below twenty per second. */
const republishRetryMsPerValue = 50

/** With only one bootstrap peer, nodes that join together could form a separate network. */
const bootstrapPeerCount = 3

/** The context kept with each call: a lookup ID, or the `put` that is waiting for an acknowledgment. */
interface Operations {
  readonly findNode: number
  readonly findValue: number
  readonly store: RequestId<'put'> | 'handover' | null
}
export type KademliaContext = CallContext<
  Kademlia,
  KademliaOptions & KademliaInternalOptions,
  KademliaDecisions,
  Operations
>
export type PublishedCopy = RecordOf<Kademlia['calls']['store']['request']>

export const kademlia = defineProtocol({
  name: 'kademlia',
  schema,
  options,
  decisions: kademliaDecisions,
  internalOptions: ({ bucketSize }): KademliaInternalOptions => ({
    knowsAllMembers: false,
    contactsPerBucket: bucketSize,
    republishRate: null,
    savedCharactersMax: 0,
    areGetsSteered: false,
  }),
  callTimeoutMs: options => options.timeoutMs,

  start(ctx: KademliaContext, saved = { values: [] }): KademliaNode {
    const node = { ownId: idOf(ctx.self), buckets: new Map(), values: new Map(), lookups: new Map(), nextLookupId: 0 }
    ctx.setTimer({ type: 'refresh' }, ctx.random.between(1, ctx.options.refreshMs))
    if (ctx.options.knowsAllMembers) fillRoutingTable(node, ctx)
    else findNeighbors(node, ctx)
    const started = ctx.options.knowsAllMembers ? { ...node, handover: emptyHandover() } : node
    for (const { key, version, expiresAtMs } of saved.values) {
      const lifetimeMs = Math.min(expiresAtMs - ctx.nowMs, ctx.options.lifetimeMs)
      if (lifetimeMs > 0) holdCopy(started, { key, version, lifetimeMs }, ctx.self, ctx)
    }
    return started
  },

  onPeers(node, _peers, ctx) {
    fillRoutingTable(node, ctx)
    noteMembers(node, ctx)
  },

  onReachability(node, peer, isReachable, ctx) {
    if (isReachable) noteHeardFrom(node, peer, ctx)
    if (isReachable) return recordSeen(node, peer, ctx.options.contactsPerBucket, ctx.decisions)
    const failures = recordTimeout(node, peer, ctx.decisions)
    if (failures > 0 && failures < staleAfterFailures) ping(peer, ctx)
    if (failures !== staleAfterFailures) return
    ctx.emit({ type: 'lostContact', peer })
    // If we know all members, a lookup would find nobody new, and its timeouts would trigger more lookups.
    if (!ctx.options.knowsAllMembers) refreshBucket(node, sharedPrefixLength(idOf(peer), node.ownId), ctx)
  },

  onCall: {
    ping: (_node, _request, caller, ctx) => ctx.reply(caller, undefined),
    store: (node, copy, caller, ctx) => ctx.reply(caller, keepCopy(node, copy, caller.peer, ctx)),
    findNode: (node, { target }, caller, ctx) => ctx.reply(caller, peersToName(node, target, caller.peer, ctx)),

    findValue(node, { key }, caller, ctx) {
      const held = node.values.get(key)
      const copy = held === undefined ? null : versionOf(held)
      ctx.reply(caller, { copy, closestPeers: peersToName(node, idOf(key), caller.peer, ctx) })
    },
  },

  onReply: {
    store(node, isStored, call, ctx) {
      if (call.operation !== 'handover') endPut(call.operation, isStored === true, ctx)
      noteStoreReply(node, isStored, call, ctx)
    },
    findNode: (node, closestPeers, call, ctx) =>
      continueLookup(node, closestPeers && { copy: null, closestPeers }, call, ctx),
    findValue(node, response, call, ctx) {
      const isForged = response?.copy != null && !signatures(ctx).isGenuine(call.request.key, response.copy)
      continueLookup(node, isForged ? null : response, call, ctx)
    },
  },

  onTimer: {
    refresh(node, _timer, ctx) {
      ctx.setTimer({ type: 'refresh' }, ctx.options.refreshMs)
      if (ctx.random.chance(0.5)) findNeighbors(node, ctx)
      else refreshBucket(node, ctx.random.between(0, closestBucket(node)), ctx)
      // Ping each bucket's least recently seen contact, which is the most likely to have left (§2.2).
      for (const { contacts } of node.buckets.values()) {
        const oldest = contacts.find(contact => !isStale(contact))
        if (oldest !== undefined) ping(oldest.peer, ctx)
      }
    },

    republish(node, { key }, ctx) {
      if (!takeRepublishAllowance(node, key, ctx))
        return ctx.setTimer({ type: 'republish', key }, republishRetryMsPerValue * node.values.size)
      planRepublish(key, ctx)
      lookUp(node, idOf(key), { type: 'republish', key }, ctx)
    },

    expire(node, { key }, ctx) {
      node.values.delete(key)
      node.handover?.replicas.delete(key)
      ctx.cancelTimer({ type: 'republish', key })
      ctx.emit({ type: 'expired', key })
    },

    handOver(node, _timer, ctx) {
      for (const peer of node.handover!.silent.keys()) ping(peer, ctx)
      handOver(node, ctx)
    },
  },

  onRequest: {
    put: (node, { key, value }, requestId, ctx) => lookUp(node, idOf(key), { type: 'put', key, value, requestId }, ctx),
    get: (node, { key }, requestId, ctx) => lookUp(node, idOf(key), { type: 'get', key, requestId }, ctx),
    leave: (node, _request, requestId, ctx) => leave(node, requestId, ctx),

    query(node, { key, peer }, requestId, ctx) {
      const lookup = [...node.lookups.values()].find(({ goal }) => goal.type === 'get' && goal.key === key)
      const candidate = lookup?.candidates.find(candidate => candidate.peer === peer && candidate.status === 'new')
      if (lookup === undefined || candidate === undefined)
        return ctx.refuse(requestId, 'no lookup for this key has that node left to ask')
      ask(lookup, candidate, ctx)
      ctx.respond(requestId, undefined)
    },
  },

  wrap(protocol, { knowsAllMembers, areGetsSteered, areIdsSigned }) {
    const steerable = areGetsSteered ? protocol : withoutQueries(protocol)
    const configured = knowsAllMembers ? steerable : withoutMemberInputs(steerable)
    return areIdsSigned ? withSignedIds(configured) : configured
  },
})

/** In the paper, a node learns about others only from messages, so it has none of the inputs that handover uses. */
function withoutMemberInputs({ onPeers: _, ...protocol }: Protocol<Kademlia, KademliaNode>): AnyProtocol {
  const { handOver: _timer, ...timers } = protocol.schema.timers
  const { leave: _request, ...requests } = protocol.schema.requests
  return { ...protocol, schema: { ...protocol.schema, timers, requests } } as unknown as AnyProtocol
}

function withoutQueries(protocol: Protocol<Kademlia, KademliaNode>): AnyProtocol {
  const { query: _request, ...requests } = protocol.schema.requests
  return { ...protocol, schema: { ...protocol.schema, requests } } as unknown as AnyProtocol
}

function fillRoutingTable(table: RoutingTable, ctx: KademliaContext): void {
  table.buckets.clear()
  for (const peer of ctx.peers) recordSeen(table, peer, ctx.options.contactsPerBucket, ctx.decisions)
}

const signatures = (ctx: KademliaContext) => (ctx.options.areValuesSigned ? signedValues : unsignedValues)

const isSteered = (goal: LookupGoal, ctx: KademliaContext) => ctx.options.areGetsSteered && goal.type === 'get'

function findNeighbors(node: KademliaNode, ctx: KademliaContext): void {
  lookUp(node, node.ownId, { type: node.buckets.size === 0 ? 'join' : 'refresh' }, ctx)
}

/** Refreshes a bucket by looking up a random ID in its range (§2.3). */
function refreshBucket(node: KademliaNode, bucket: number, ctx: KademliaContext): void {
  const distanceMin = 0x8000_0000 >>> bucket
  const distance = ctx.random.between(distanceMin, 2 * distanceMin - 1)
  lookUp(node, (node.ownId ^ distance) >>> 0, { type: 'refresh' }, ctx)
}

function ping(peer: PeerId, ctx: KademliaContext): void {
  ctx.call(peer, { type: 'ping' })
}

/** Leaves out the caller, as well as stale contacts, which would only cause timeouts. */
function peersToName(node: KademliaNode, target: number, asker: PeerId, ctx: KademliaContext): readonly PeerId[] {
  const named = contactsOf(node).filter(contact => contact.peer !== asker && !isStale(contact))
  return closestPeers(named, target, ctx.options.bucketSize, ctx.decisions)
}

function lookUp(node: KademliaNode, target: number, goal: LookupGoal, ctx: KademliaContext): void {
  // We may be one of a key's k closest nodes, but a refresh looks only for others.
  const isRefresh = !('key' in goal)
  const held = isRefresh ? undefined : node.values.get(goal.key)
  const lookup: Lookup = {
    id: node.nextLookupId++,
    target,
    goal,
    candidates: [{ peer: ctx.self, id: node.ownId, hops: 0, path: 0, status: isRefresh ? 'silent' : 'answered' }],
    newest: held === undefined ? null : { ...versionOf(held), hops: 0 },
  }
  node.lookups.set(lookup.id, lookup)
  // A refresh also probes stale contacts, in case they have come back.
  const contacts = contactsOf(node).filter(contact => isRefresh || !isStale(contact))
  const knownMax = isSteered(goal, ctx) ? contacts.length : ctx.options.bucketSize * ctx.options.pathCount
  const known = closestPeers(contacts, target, knownMax, ctx.decisions)
  const isLonely = known.length < (isRefresh ? ctx.options.bucketSize : 1) && ctx.peers.length > 0
  const members = isLonely ? Array.from({ length: bootstrapPeerCount }, () => ctx.random.pick(ctx.peers)) : []
  const first = [...known, ...members].map((peer, index) => ({ peer, hops: 1, path: index % ctx.options.pathCount }))
  addCandidates(lookup, first, ctx.decisions)
  askNext(node, lookup, ctx)
}

function continueLookup(
  node: KademliaNode,
  response: LookupResponse | null,
  call: { readonly peer: PeerId; readonly operation: number },
  ctx: KademliaContext,
): void {
  const lookup = node.lookups.get(call.operation)
  if (lookup === undefined) return // The lookup has already finished.
  // The lookup would wait for every named peer that is unreachable or never existed.
  const isKnown = (peer: PeerId) => !ctx.options.knowsAllMembers || ctx.peers.includes(peer)
  const believed = response && { ...response, closestPeers: response.closestPeers.filter(isKnown) }
  recordResponse(lookup, call.peer, believed, ctx.decisions)
  askNext(node, lookup, ctx)
}

function askNext(node: KademliaNode, lookup: Lookup, ctx: KademliaContext): void {
  if (isSteered(lookup.goal, ctx)) {
    if (lookup.newest !== null) endLookup(node, lookup, ctx)
    return
  }
  const { bucketSize, parallelism, pathCount } = ctx.options
  const paths = Array.from({ length: pathCount }, (_, path) => path)
  for (const path of paths)
    for (const candidate of nextToAsk(candidatesOn(lookup, path), bucketSize, parallelism)) ask(lookup, candidate, ctx)
  if (paths.every(path => ctx.decisions.isComplete(closestCandidates(candidatesOn(lookup, path), bucketSize))))
    endLookup(node, lookup, ctx)
}

function ask(lookup: Lookup, candidate: Candidate, ctx: KademliaContext): void {
  const { id: operation, target, goal } = lookup
  claim(lookup, candidate)
  const isValueWanted = goal.type === 'get' || goal.type === 'put'
  const call = isValueWanted ? ({ type: 'findValue', key: goal.key } as const) : ({ type: 'findNode', target } as const)
  ctx.call(candidate.peer, call, operation)
}

function endLookup(node: KademliaNode, lookup: Lookup, ctx: KademliaContext): void {
  const { goal, newest } = lookup
  node.lookups.delete(lookup.id)
  switch (goal.type) {
    case 'refresh':
      return
    case 'join':
      // Refresh every bucket farther away than our nearest neighbor (§2.3).
      for (let bucket = 0; bucket < closestBucket(node); bucket++) refreshBucket(node, bucket, ctx)
      return
    case 'get':
      if (newest !== null) ctx.emit({ type: 'found', key: goal.key, value: newest.value, hops: newest.hops })
      if (newest !== null || ctx.decisions.isConclusive(lookup, ctx.options.bucketSize))
        ctx.respond(goal.requestId, newest?.value ?? null)
      else ctx.abandon(goal.requestId, 'most of the closest nodes have not answered')
      return
    case 'put': {
      const version = { value: goal.value, sequence: nextSequence(newest, ctx.nowMs) }
      return publish(
        node,
        lookup,
        { key: goal.key, version: signatures(ctx).sign(goal.key, version), lifetimeMs: ctx.options.lifetimeMs },
        ctx,
      )
    }
    case 'republish': {
      const held = node.values.get(goal.key)
      if (held === undefined) return // The value has expired.
      const leftMs = ctx.decisions.lifetimeOfCopy(held.expiresAtMs - ctx.nowMs, ctx.options.lifetimeMs)
      // Skip values that are about to expire. Otherwise message delays could keep them alive indefinitely.
      if (leftMs < ctx.options.republishMs) return
      return publish(node, lookup, { key: goal.key, version: versionOf(held), lifetimeMs: leftMs }, ctx)
    }
    default:
      unreachable(goal)
  }
}

function publish(node: KademliaNode, lookup: Lookup, copy: PublishedCopy, ctx: KademliaContext): void {
  const requestId = lookup.goal.type === 'put' ? lookup.goal.requestId : null
  const holders = ctx.decisions.holdersOf(closestCandidates(lookup.candidates, ctx.options.bucketSize))
  const confirming = ctx.decisions.confirmingHolder(holders)
  if (confirming === undefined) endPut(requestId, false, ctx)
  for (const holder of holders) {
    const operation = holder === confirming ? requestId : null
    if (holder.peer === ctx.self) endPut(operation, keepCopy(node, copy, ctx.self, ctx), ctx)
    else ctx.call(holder.peer, { ...copy, type: 'store' }, operation)
  }
}

/** Only one STORE carries the request ID, so the client waits for a single acknowledgment. */
function endPut(requestId: RequestId<'put'> | null, isStored: boolean, ctx: KademliaContext): void {
  if (requestId === null) return
  if (isStored) ctx.respond(requestId, undefined)
  else ctx.abandon(requestId, 'no other node has confirmed its copy')
}

/**
 * Returns whether we now hold this version or a newer one. Receiving the same version again does not extend its
 * lifetime.
 */
function keepCopy(node: KademliaNode, copy: PublishedCopy, from: PeerId, ctx: KademliaContext): boolean {
  const before = node.values.get(copy.key)
  const isHeld = holdCopy(node, copy, from, ctx)
  if (ctx.options.savedCharactersMax > 0 && node.values.get(copy.key) !== before) saveValues(node, ctx)
  return isHeld
}

/** The values that have longest to live get the space. They are saved last, so that a restart keeps their order. */
function saveValues(node: KademliaNode, ctx: KademliaContext): void {
  const values = []
  let charactersLeft = ctx.options.savedCharactersMax
  for (const [key, held] of [...node.values].sort(([, left], [, right]) => right.expiresAtMs - left.expiresAtMs)) {
    if (key.length + held.value.length > charactersLeft) continue
    charactersLeft -= key.length + held.value.length
    values.unshift({ key, version: versionOf(held), expiresAtMs: Math.floor(held.expiresAtMs) })
  }
  ctx.save({ values })
}

/** Like `keepCopy`, but only in memory. */
function holdCopy(node: KademliaNode, copy: PublishedCopy, from: PeerId, ctx: KademliaContext): boolean {
  const { key, version, lifetimeMs } = copy
  const held = node.values.get(key)
  if (!signatures(ctx).isGenuine(key, version) || (held === undefined && node.values.size >= valuesMax)) return false
  planRepublish(key, ctx)
  const isNew = held === undefined || ctx.decisions.isNewer(version, held)
  if (isNew) {
    node.values.set(key, { ...version, expiresAtMs: ctx.nowMs + lifetimeMs })
    ctx.setTimer({ type: 'expire', key }, lifetimeMs)
  }
  if (held === undefined) ctx.emit({ type: 'stored', key })
  noteCopy(node, copy, { from, isNew }, ctx)
  return true
}

/** A token bucket, kept as a single time. Returns false, and takes nothing, if the value has to wait. */
function takeRepublishAllowance(node: KademliaNode, key: string, ctx: KademliaContext): boolean {
  const rate = ctx.options.republishRate
  if (rate === null) return true
  const durationMs = (characters: number) => Math.ceil((1_000 * characters) / rate.perSecond)
  const fromMs = Math.max(node.allowanceUsedUntilMs ?? -Infinity, ctx.nowMs - durationMs(rate.burst))
  const untilMs = fromMs + durationMs(node.values.get(key)!.value.length)
  if (untilMs > ctx.nowMs) return false
  node.allowanceUsedUntilMs = untilMs
  return true
}

/** Each STORE postpones our own republish, so usually only one replica republishes per interval (§2.5). */
function planRepublish(key: string, ctx: KademliaContext): void {
  ctx.setTimer({ type: 'republish', key }, ctx.random.between(ctx.options.republishMs, 2 * ctx.options.republishMs))
}
