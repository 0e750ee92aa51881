// A sharded photo store. Any server can compute a key's owners from the key and the membership, and keys migrate when a
// server joins.

import { compareMembers } from '../../algorithms.ts'
import { type CallContext, type Durable, defineProtocol, type PeerId, type RequestId } from '../../protocol.ts'
import { type ShardingDecisions, shardingDecisions } from './decision-functions.ts'
import { options, type ShardingOptions } from './options.ts'
import { namesBetween, type Partitioner, partitionerOf } from './partitioning.ts'
import { keysMax, type Sharding, schema } from './schemas.ts'
import {
  newOperation,
  nextRound,
  type Operation,
  recordResult,
  respondTo,
  type Step,
  type StepResult,
} from './table-operations.ts'
import { copyKeyOf, isCopy, isPhotoRow, userOf } from './tables.ts'

export interface ShardingNode {
  saved: Durable<Sharding>
  members: readonly PeerId[]
  /** For each key, the owners that have not acknowledged it yet. */
  readonly missingCopies: Map<string, ReadonlySet<PeerId>>
  /** For each key, the writes that are waiting for those acknowledgments. */
  readonly uploads: Map<string, readonly RequestId[]>
  readonly browsing: Map<RequestId, RangeQuery>
  /** The requests that take several rounds of reads, writes and scans. */
  readonly operations: Map<RequestId, Operation>
  /** The latest member count for which we know that migration has finished. */
  settledCount: number
  /** An LRU cache of versions from other shards, with the most recently used last. */
  readonly cache: Map<string, number>
}

interface RangeQuery {
  /**
   * During a migration, we scan all servers and then the owners. A key that the first round missed has reached its
   * owner by then.
   */
  isLastRound: boolean
  isMoving: boolean
  askedCount: number
  /** The number of outstanding replies. */
  left: number
  keys: readonly string[]
  readonly joined: Map<string, number>
}

/** The client request that each call is serving. */
interface Operations {
  readonly get: {
    readonly requestId: RequestId
    readonly others: readonly PeerId[]
    readonly isSilent: boolean
  }
  readonly listPart: RequestId
}
/** One server's answer to a scan. */
interface Part {
  readonly keys: readonly string[]
  readonly joined: ReadonlyMap<string, number>
  readonly isMoving: boolean
}
type Search = { readonly key: string; readonly memberCount: number }
type Range = { readonly first: string; readonly last: string; readonly isJoin: boolean; readonly memberCount: number }

type ShardingContext = CallContext<
  Sharding,
  ShardingOptions & { readonly ownersOf: Partitioner },
  ShardingDecisions,
  Operations
>

export const sharding = defineProtocol({
  name: 'sharding',
  schema,
  options,
  decisions: shardingDecisions,
  internalOptions: options => ({ ownersOf: partitionerOf(options) }),
  callTimeoutMs: options => options.timeoutMs,

  start(ctx: ShardingContext, saved = { keys: new Map() }): ShardingNode {
    const members = membersOf(ctx.self, ctx.peers)
    const requests = { uploads: new Map(), browsing: new Map(), operations: new Map() }
    const settledCount = ctx.initialMembers.length
    const node = { saved, members, missingCopies: new Map(), ...requests, settledCount, cache: new Map() }
    copyToOwners(node, [...saved.keys.keys()], [], ctx)
    return node
  },

  onPeers(node, peers, ctx) {
    const before = node.members
    node.members = membersOf(ctx.self, peers)
    copyToOwners(node, [...node.saved.keys.keys()], before, ctx)
  },

  onRequest: {
    upload(node, request, requestId, ctx) {
      if (ctx.options.layout === 'denormalized') begin(node, { ...request, type: 'upload' }, requestId, ctx)
      else write(node, request.key, request.version, requestId, ctx)
    },
    read: (node, { key }, requestId, ctx) => read(node, key, requestId, ctx),
    rangeQuery: (node, { first, last }, requestId, ctx) => scan(node, { first, last, isJoin: false }, requestId, ctx),
    join: (node, { first, last }, requestId, ctx) => begin(node, { type: 'join', first, last }, requestId, ctx),
  },

  onCall: {
    store(node, { keys, memberCount }, caller, ctx) {
      const added = isCurrent(memberCount, node, ctx) ? keep(node, keys, ctx) : null
      if (ctx.decisions.isAcknowledged(added)) ctx.reply(caller, undefined)
      if (added !== null) copyToOwners(node, added, [], ctx) // We are now responsible for the other owners' copies.
    },

    get(node, { key, memberCount }, caller, ctx) {
      const version = versionOf(node, key)
      if (version > 0 || isCurrent(memberCount, node, ctx)) ctx.reply(caller, version)
    },

    listPart(node, range, caller, ctx) {
      if (isCurrent(range.memberCount, node, ctx)) ctx.reply(caller, partOf(node, range, ctx))
    },
  },

  onReply: {
    store(node, response, { peer, request: { keys, memberCount } }, ctx) {
      const isNeeded = (key: string) =>
        node.missingCopies.get(key)?.has(peer) === true && ctx.options.ownersOf(key, node.members).includes(peer)
      const isConfirmed = (key: string) =>
        response !== null &&
        isCurrent(memberCount, node, ctx) &&
        ctx.decisions.isVersionConfirmed(keys.get(key)!, versionOf(node, key))
      const sent = [...keys.keys()]
      const unconfirmed = sent.filter(key => ctx.decisions.isSentAgain(isConfirmed(key), isNeeded(key)))
      if (unconfirmed.length > 0) sendKeys(node, peer, unconfirmed, ctx)
      const arrived = sent.filter(key => !unconfirmed.includes(key))
      for (const key of arrived) {
        const missing = new Set(node.missingCopies.get(key))
        missing.delete(peer)
        node.missingCopies.set(key, missing)
      }
      finishCopies(node, arrived, ctx)
    },

    get(node, version, { peer, request, operation }, ctx) {
      const { key } = request
      if (ctx.decisions.isCacheable(version)) cache(node, key, version ?? 0, ctx)
      const localVersion = versionOf(node, key)
      if (!version && ctx.decisions.hasArrivedHere(localVersion))
        return finish(node, operation.requestId, { type: 'found', key, server: ctx.self, version: localVersion }, ctx)
      if (!version)
        return askNext(node, request, { ...operation, isSilent: operation.isSilent || version === null }, ctx)
      if (!ctx.options.ownersOf(key, node.members).includes(peer))
        ctx.emit({ type: 'foundElsewhere', key, server: peer })
      finish(node, operation.requestId, { type: 'found', key, server: peer, version }, ctx)
    },

    listPart(node, part, { request, operation: requestId }, ctx) {
      const browsing = node.browsing.get(requestId)
      if (browsing === undefined) return
      if (part === null || !isCurrent(request.memberCount, node, ctx)) {
        node.browsing.delete(requestId)
        return finish(node, requestId, noAnswer, ctx)
      }
      addPart(browsing, part)
      browsing.left--
      if (browsing.left === 0) finishRound(node, request, requestId, ctx)
    },
  },
})

function write(node: ShardingNode, key: string, version: number, requestId: RequestId, ctx: ShardingContext): void {
  if (keep(node, new Map([[key, version]]), ctx) === null)
    return finish(node, requestId, { type: 'failed', reason: 'there is no room' }, ctx)
  node.uploads.set(key, [...(node.uploads.get(key) ?? []), requestId])
  copyToOwners(node, [key], [], ctx)
}

function read(node: ShardingNode, key: string, requestId: RequestId, ctx: ShardingContext): void {
  const cached = node.cache.get(key)
  if (cached !== undefined) cache(node, key, cached, ctx)
  const version = cached ?? versionOf(node, key)
  if (cached !== undefined || version > 0)
    return finish(node, requestId, { type: 'found', key, server: ctx.self, version }, ctx)
  const owners = ctx.random.shuffle(ctx.options.ownersOf(key, node.members).filter(owner => owner !== ctx.self))
  const others = node.members.filter(peer => peer !== ctx.self && !owners.includes(peer))
  askNext(
    node,
    { key, memberCount: node.members.length },
    { requestId, others: ctx.decisions.serversToAsk(owners, others), isSilent: false },
    ctx,
  )
}

function scan(node: ShardingNode, range: Omit<Range, 'memberCount'>, requestId: RequestId, ctx: ShardingContext): void {
  const memberCount = node.members.length
  const isLastRound = node.settledCount === memberCount
  node.browsing.set(requestId, { isLastRound, isMoving: false, askedCount: 0, left: 0, keys: [], joined: new Map() })
  requestNames(node, { ...range, memberCount }, requestId, ctx)
}

const noAnswer: StepResult = { type: 'failed', reason: 'a server does not answer' }

/** Passes the result of a write, read or scan to the operation that it is part of, or else to the client. */
function finish(node: ShardingNode, requestId: RequestId, result: StepResult, ctx: ShardingContext): void {
  const operation = node.operations.get(requestId)
  if (operation !== undefined) {
    recordResult(operation, result)
    if (operation.left === 0) startRound(node, operation, requestId, ctx)
  } else if (result.type === 'failed') ctx.refuse(requestId, result.reason)
  else if (result.type === 'written') ctx.respond(requestId as RequestId<'upload'>, undefined)
  else if (result.type === 'found')
    ctx.respond(requestId as RequestId<'read'>, { server: result.server, version: result.version })
  else ctx.respond(requestId as RequestId<'rangeQuery'>, { keys: result.keys, askedCount: result.askedCount })
}

function begin(node: ShardingNode, request: Operation['request'], requestId: RequestId, ctx: ShardingContext): void {
  const operation = newOperation(request)
  node.operations.set(requestId, operation)
  startRound(node, operation, requestId, ctx)
}

function startRound(node: ShardingNode, operation: Operation, requestId: RequestId, ctx: ShardingContext): void {
  const steps = nextRound(operation, ctx.decisions)
  for (const step of steps) startStep(node, step, requestId, ctx)
  if (steps.length > 0) return
  node.operations.delete(requestId)
  respondTo(operation, requestId, ctx)
}

function startStep(node: ShardingNode, step: Step, requestId: RequestId, ctx: ShardingContext): void {
  if (step.type === 'write') write(node, step.key, step.version, requestId, ctx)
  else if (step.type === 'read') read(node, step.key, requestId, ctx)
  else scan(node, step.range, requestId, ctx)
}

const isCurrent = (memberCount: number, node: ShardingNode, ctx: ShardingContext) =>
  ctx.decisions.isSameVersion(memberCount, node.members.length)

/** Stores newer versions and returns their keys, or null if there is no room. */
function keep(node: ShardingNode, keys: ReadonlyMap<string, number>, ctx: ShardingContext): string[] | null {
  const added = [...keys].filter(([key, version]) => ctx.decisions.isReplaced(versionOf(node, key), version))
  const all = new Map([...node.saved.keys, ...added])
  if (all.size > ctx.options.capacity) return null
  for (const [key, version] of keys)
    if (all.get(key)! > version) ctx.emit({ type: 'keepsNewer', key, version: all.get(key)! })
  if (added.length > 0) save(node, all, ctx)
  return added.map(([key]) => key)
}

/** Sends each key to the owners that it has gained. `finishCopies` later deletes the keys that we no longer own. */
function copyToOwners(
  node: ShardingNode,
  keys: readonly string[],
  before: readonly PeerId[],
  ctx: ShardingContext,
): void {
  const keysByOwner = new Map<PeerId, string[]>()
  for (const key of keys) {
    const previous = before.length === 0 ? [] : ctx.options.ownersOf(key, before)
    const added = ctx.options
      .ownersOf(key, node.members)
      .filter(owner => owner !== ctx.self && !previous.includes(owner))
    node.missingCopies.set(key, new Set([...(node.missingCopies.get(key) ?? []), ...added]))
    for (const owner of added) keysByOwner.set(owner, [...(keysByOwner.get(owner) ?? []), key])
  }
  for (const [owner, keys] of keysByOwner) {
    sendKeys(node, owner, keys, ctx)
    ctx.emit({ type: 'moves', count: keys.length, to: owner })
  }
  finishCopies(node, keys, ctx)
}

function finishCopies(node: ShardingNode, keys: readonly string[], ctx: ShardingContext): void {
  const deleted: string[] = []
  const written: RequestId[] = []
  for (const key of keys) {
    const missingCount = node.missingCopies.get(key)?.size ?? 0
    const isOwner = ctx.options.ownersOf(key, node.members).includes(ctx.self)
    if (ctx.decisions.isDeleted(isOwner, missingCount)) deleted.push(key)
    if (missingCount === 0) node.missingCopies.delete(key)
    if (!ctx.decisions.isUploaded(missingCount)) continue
    written.push(...(node.uploads.get(key) ?? []))
    node.uploads.delete(key)
  }
  if (deleted.length > 0) save(node, new Map([...node.saved.keys].filter(([key]) => !deleted.includes(key))), ctx)
  for (const requestId of written) finish(node, requestId, { type: 'written' }, ctx)
}

function askNext(
  node: ShardingNode,
  search: Search,
  { requestId, others, isSilent }: Operations['get'],
  ctx: ShardingContext,
): void {
  const [next, ...rest] = others
  if (next !== undefined) ctx.call(next, { ...search, type: 'get' }, { requestId, others: rest, isSilent })
  else if (ctx.decisions.isKnownToBeAbsent(isSilent, isCurrent(search.memberCount, node, ctx)))
    finish(node, requestId, { type: 'found', key: search.key, server: null, version: 0 }, ctx)
  else finish(node, requestId, noAnswer, ctx)
}

function cache({ cache }: ShardingNode, key: string, version: number, ctx: ShardingContext): void {
  cache.delete(key)
  cache.set(key, version)
  if (cache.size > ctx.options.cachedMax) cache.delete(cache.keys().next().value!)
}

function requestNames(node: ShardingNode, range: Range, requestId: RequestId, ctx: ShardingContext): void {
  const browsing = node.browsing.get(requestId)!
  const servers = browsing.isLastRound ? serversWith(range.first, range.last, node.members, ctx) : node.members
  const asked = servers.filter(peer => peer !== ctx.self)
  addPart(browsing, partOf(node, range, ctx))
  browsing.left = asked.length
  browsing.askedCount = Math.max(browsing.askedCount, asked.length)
  for (const peer of asked) ctx.call(peer, { ...range, type: 'listPart' }, requestId)
  if (asked.length === 0) finishRound(node, range, requestId, ctx)
}

function finishRound(node: ShardingNode, range: Range, requestId: RequestId, ctx: ShardingContext): void {
  const browsing = node.browsing.get(requestId)!
  if (browsing.isLastRound) {
    node.browsing.delete(requestId)
    const { keys, joined, askedCount } = browsing
    return finish(node, requestId, { type: 'scanned', keys, joined, askedCount }, ctx)
  }
  if (!browsing.isMoving) node.settledCount = range.memberCount
  browsing.isLastRound = true
  requestNames(node, range, requestId, ctx)
}

/** Only a compound key or range partitioning can narrow a range query down to some of the servers. */
function serversWith(first: string, last: string, members: readonly PeerId[], ctx: ShardingContext): readonly PeerId[] {
  if (ctx.options.layout === 'compound' && ctx.decisions.isWithinPartition(first, last))
    return ctx.options.ownersOf(first, members).slice(0, 1)
  if (ctx.options.partitioning !== 'alphabet') return members
  const [from, to] = [first, last].map(name => members.indexOf(ctx.options.ownersOf(name, members)[0]!))
  return members.slice(from, to! + 1)
}

const versionOf = (node: ShardingNode, key: string): number => node.saved.keys.get(key) ?? 0

function save(node: ShardingNode, keys: ReadonlyMap<string, number>, ctx: ShardingContext): void {
  node.saved = { keys }
  ctx.save(node.saved)
}

function sendKeys(node: ShardingNode, to: PeerId, names: readonly string[], ctx: ShardingContext): void {
  const keys = new Map([...node.saved.keys].filter(([key]) => names.includes(key)))
  ctx.call(to, { type: 'store', keys, memberCount: node.members.length })
}

const membersOf = (self: PeerId, peers: Iterable<PeerId>): readonly PeerId[] => [self, ...peers].sort(compareMembers)

function partOf(node: ShardingNode, { first, last, isJoin }: Range, ctx: ShardingContext): Part {
  const inRange = namesBetween(node.saved.keys.keys(), first, last)
  const keys = ctx.options.layout === 'denormalized' ? inRange.filter(key => !isCopy(key)) : inRange
  const joined = new Map<string, number>()
  for (const key of isJoin ? keys.filter(isPhotoRow) : []) {
    // The photo has its own copy of the profile, or the profile is on this shard.
    const version = versionOf(node, copyKeyOf(key)) || versionOf(node, userOf(key))
    if (version > 0) joined.set(key, version)
  }
  return { keys, joined, isMoving: node.missingCopies.size > 0 }
}

function addPart(browsing: RangeQuery, { keys, joined, isMoving }: Part): void {
  browsing.keys = [...new Set([...browsing.keys, ...keys])].sort().slice(0, keysMax)
  for (const [key, version] of joined) browsing.joined.set(key, Math.max(version, browsing.joined.get(key) ?? 0))
  browsing.isMoving ||= isMoving
}
