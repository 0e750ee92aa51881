// Three algorithms for distributed mutual exclusion: a central coordinator, permission from every other node (Ricart &
// Agrawala, 1981), and a token ring (Le Lann, 1977).

import { compareMembers, nextInRing } from '../../algorithms.ts'
import {
  bool,
  type Context,
  type Durable,
  defineProtocol,
  empty,
  enumOf,
  type Infer,
  intBetween,
  nullable,
  type PeerId,
  type ProtocolSchema,
  peer,
  peerId,
  protocolOptions,
  type RequestId,
  record,
  uint,
} from '../../protocol.ts'

/** A request for the critical section, with its Lamport timestamp. */
const timedRequest = record({ peer, timestamp: uint })
export type TimedRequest = Infer<typeof timedRequest>

const schema = {
  messages: {
    request: { timestamp: uint },
    /** Permission for the request with this timestamp: Ricart-Agrawala's REPLY, or the coordinator's GRANT. */
    grant: { timestamp: uint },
    /** Returns the lock to the coordinator. */
    release: { timestamp: uint },
    /** `number` increases with each pass, so that a duplicate cannot become a second token. */
    token: { number: uint },
  },
  timers: {
    leave: {},
    passToken: {},
    /** Retransmits any message that may have been lost. */
    retry: {},
  },
  requests: {
    /** Completes when the node enters the critical section. The node leaves after `insideMs`. */
    enter: { request: {}, response: empty },
  },
  events: {
    entered: {},
    left: {},
    letsWait: { peer },
  },
  /** `holder` is the request that currently holds the coordinator's lock. */
  durable: record({ clock: uint, holder: nullable(timedRequest), tokenNumber: uint, hasToken: bool }),
} as const satisfies ProtocolSchema

export type MutualExclusion = typeof schema

export interface MutualExclusionNode {
  saved: Durable<MutualExclusion>
  /** Set from the time we request the critical section until we leave it. */
  ownRequest: {
    readonly timestamp: number
    readonly requestId: RequestId<'enter'>
    readonly grantedBy: Set<PeerId>
    isInside: boolean
  } | null
  /** The requests that we have deferred, in order of arrival. */
  readonly waiting: Map<PeerId, number>
}

type MutualExclusionContext = Context<MutualExclusion, MutualExclusionOptions, MutualExclusionDecisions>

/** The central coordinator, and the token's first holder. */
export const coordinator = peerId('n1')

const options = protocolOptions({
  algorithm: [enumOf('ricartAgrawala', 'centralCoordinator', 'tokenRing'), 'ricartAgrawala'],
  /** How long a node stays in the critical section. */
  insideMs: [intBetween(1, 60_000), 1_000],
  /** How long an idle node holds the token before passing it on. */
  tokenPauseMs: [intBetween(1, 60_000), 200],
  retryMs: [intBetween(1, 60_000), 5_000],
})
export type MutualExclusionOptions = typeof options.defaultOptions

export const mutualExclusionDecisions = {
  /** Ties are broken by node ID, so all nodes agree on one total order. */
  isEarlier: (one: TimedRequest, other: TimedRequest): boolean =>
    one.timestamp < other.timestamp || (one.timestamp === other.timestamp && compareMembers(one.peer, other.peer) < 0),

  /** Lamport's rule: our next request must be ordered after every request that we have seen. */
  clockAfter: (clock: number, heard: number): number => Math.max(clock, heard),

  /** We need every reply. A majority is not enough, because an idle node replies to all requests. */
  isGranted: (grants: number, asked: number): boolean => grants === asked,

  /** The coordinator grants the lock to one node at a time. */
  canGrant: (holder: TimedRequest | null): boolean => holder === null,

  /** First come, first served, so that no request starves. */
  nextInLine: (waiting: readonly PeerId[]): PeerId | undefined => waiting[0],

  /** A retransmitted token may arrive twice. */
  isNewToken: (number: number, latest: number): boolean => number > latest,
}
export type MutualExclusionDecisions = typeof mutualExclusionDecisions

export const mutualExclusion = defineProtocol({
  name: 'mutual-exclusion',
  schema,
  options,
  decisions: mutualExclusionDecisions,

  start(
    ctx,
    saved = { clock: 0, holder: null, tokenNumber: 0, hasToken: ctx.self === coordinator },
  ): MutualExclusionNode {
    const node: MutualExclusionNode = { saved, ownRequest: null, waiting: new Map() }
    if (saved.holder?.peer === ctx.self) save(node, { holder: null }, ctx) // The crash ended our own turn.
    if (ctx.options.algorithm === 'tokenRing' && saved.hasToken)
      ctx.setTimer({ type: 'passToken' }, ctx.options.tokenPauseMs)
    ctx.setTimer({ type: 'retry' }, ctx.options.retryMs)
    return node
  },

  onMessage: {
    request(node, { timestamp }, from, ctx) {
      const request = { peer: from, timestamp }
      if (ctx.options.algorithm === 'centralCoordinator') return grantOrDefer(node, request, ctx)
      const clock = ctx.decisions.clockAfter(node.saved.clock, timestamp)
      if (clock !== node.saved.clock) save(node, { clock }, ctx)
      const { ownRequest } = node
      const isOwnEarlier =
        ownRequest !== null && ctx.decisions.isEarlier({ peer: ctx.self, timestamp: ownRequest.timestamp }, request)
      if (isOwnEarlier) defer(node, request, ctx)
      else ctx.send(from, { type: 'grant', timestamp })
    },

    grant(node, { timestamp }, from, ctx) {
      if (node.ownRequest?.timestamp === timestamp) {
        node.ownRequest.grantedBy.add(from)
        enterIfGranted(node, ctx)
      } else if (ctx.options.algorithm === 'centralCoordinator') {
        ctx.send(from, { type: 'release', timestamp }) // We have already left, so our RELEASE was lost.
      }
    },

    release: (node, { timestamp }, from, ctx) => releaseLock(node, { peer: from, timestamp }, ctx),

    token(node, { number }, _from, ctx) {
      if (!ctx.decisions.isNewToken(number, node.saved.tokenNumber)) return
      save(node, { tokenNumber: number, hasToken: true }, ctx)
      ctx.setTimer({ type: 'passToken' }, ctx.options.tokenPauseMs)
      enterIfGranted(node, ctx)
    },
  },

  onTimer: {
    leave(node, _timer, ctx) {
      if (node.ownRequest === null) return
      const { timestamp } = node.ownRequest
      node.ownRequest = null
      ctx.emit({ type: 'left' })
      if (ctx.options.algorithm === 'tokenRing') return passToken(node, ctx)
      if (ctx.options.algorithm === 'ricartAgrawala') {
        for (const [peer, timestamp] of node.waiting) ctx.send(peer, { type: 'grant', timestamp })
        node.waiting.clear()
      } else if (ctx.self === coordinator) {
        releaseLock(node, { peer: ctx.self, timestamp }, ctx)
      } else {
        ctx.send(coordinator, { type: 'release', timestamp })
      }
    },

    passToken(node, _timer, ctx) {
      if (node.saved.hasToken && node.ownRequest === null) passToken(node, ctx)
    },

    retry(node, _timer, ctx) {
      const { holder, hasToken, tokenNumber } = node.saved
      ctx.setTimer({ type: 'retry' }, ctx.options.retryMs)
      if (node.ownRequest?.isInside === false) sendRequests(node, ctx)
      if (holder !== null && holder.peer !== ctx.self && node.waiting.size > 0)
        ctx.send(holder.peer, { type: 'grant', timestamp: holder.timestamp })
      if (!hasToken && tokenNumber > 0) sendToken(node, ctx)
    },
  },

  onRequest: {
    enter(node, _request, requestId, ctx) {
      if (node.ownRequest !== null) return ctx.refuse(requestId, 'this node has asked already')
      const timestamp = node.saved.clock + 1
      save(node, { clock: timestamp }, ctx)
      node.ownRequest = { timestamp, requestId, grantedBy: new Set(), isInside: false }
      sendRequests(node, ctx)
      enterIfGranted(node, ctx)
    },
  },

  /** A node that leaves the cluster no longer needs to reply and loses the lock if it held it. */
  onPeers(node, peers, ctx) {
    for (const peer of node.waiting.keys()) if (peer !== ctx.self && !peers.includes(peer)) node.waiting.delete(peer)
    const { holder } = node.saved
    if (holder !== null && holder.peer !== ctx.self && !peers.includes(holder.peer)) releaseLock(node, holder, ctx)
    enterIfGranted(node, ctx)
  },
})

function save(node: MutualExclusionNode, changes: Partial<Durable<MutualExclusion>>, ctx: MutualExclusionContext) {
  node.saved = { ...node.saved, ...changes }
  ctx.save(node.saved)
}

/** The nodes whose permission we need. */
function askedBy(ctx: MutualExclusionContext): readonly PeerId[] {
  return ctx.options.algorithm === 'ricartAgrawala' ? [...ctx.peers] : [coordinator]
}

function sendRequests(node: MutualExclusionNode, ctx: MutualExclusionContext): void {
  if (ctx.options.algorithm === 'tokenRing') return // The token arrives without a request.
  const { timestamp, grantedBy } = node.ownRequest!
  ctx.setTimer({ type: 'retry' }, ctx.options.retryMs)
  for (const peer of askedBy(ctx))
    if (peer === ctx.self) grantOrDefer(node, { peer, timestamp }, ctx)
    else if (!grantedBy.has(peer)) ctx.send(peer, { type: 'request', timestamp })
}

function enterIfGranted(node: MutualExclusionNode, ctx: MutualExclusionContext): void {
  const { ownRequest } = node
  if (ownRequest === null || ownRequest.isInside) return
  const asked = askedBy(ctx)
  const grants = asked.filter(peer => ownRequest.grantedBy.has(peer)).length
  if (!(ctx.options.algorithm === 'tokenRing' ? node.saved.hasToken : ctx.decisions.isGranted(grants, asked.length)))
    return
  ownRequest.isInside = true
  ctx.setTimer({ type: 'leave' }, ctx.options.insideMs)
  ctx.emit({ type: 'entered' })
  ctx.respond(ownRequest.requestId, undefined)
}

/** Defers a request. A delayed old request must not replace a newer one. */
function defer(node: MutualExclusionNode, { peer, timestamp }: TimedRequest, ctx: MutualExclusionContext): void {
  if (timestamp <= (node.waiting.get(peer) ?? -1)) return
  node.waiting.set(peer, timestamp)
  ctx.emit({ type: 'letsWait', peer })
}

function grantOrDefer(node: MutualExclusionNode, request: TimedRequest, ctx: MutualExclusionContext): void {
  const { holder } = node.saved
  if (ctx.self !== coordinator) return
  if (holder?.peer === request.peer) {
    if (request.timestamp < holder.timestamp) return // This request is stale.
    if (request.timestamp === holder.timestamp) return grantLock(node, request, ctx) // Our GRANT was lost.
    releaseLock(node, holder, ctx) // A new request implies that the holder has left.
  }
  if (ctx.decisions.canGrant(node.saved.holder)) grantLock(node, request, ctx)
  else defer(node, request, ctx)
}

function grantLock(node: MutualExclusionNode, request: TimedRequest, ctx: MutualExclusionContext): void {
  const { peer, timestamp } = request
  save(node, { holder: request }, ctx)
  if (peer !== ctx.self) return ctx.send(peer, { type: 'grant', timestamp })
  node.ownRequest?.grantedBy.add(peer)
  enterIfGranted(node, ctx)
}

function releaseLock(node: MutualExclusionNode, { peer, timestamp }: TimedRequest, ctx: MutualExclusionContext): void {
  const { holder } = node.saved
  if (holder?.peer !== peer || holder.timestamp !== timestamp) return // The lock was already released.
  save(node, { holder: null }, ctx)
  const next = ctx.decisions.nextInLine([...node.waiting.keys()])
  if (next === undefined) return
  const request = { peer: next, timestamp: node.waiting.get(next)! }
  node.waiting.delete(next)
  grantLock(node, request, ctx)
}

function passToken(node: MutualExclusionNode, ctx: MutualExclusionContext): void {
  if (ctx.peers.length === 0) return ctx.setTimer({ type: 'passToken' }, ctx.options.tokenPauseMs)
  save(node, { tokenNumber: node.saved.tokenNumber + 1, hasToken: false }, ctx)
  sendToken(node, ctx)
}

function sendToken(node: MutualExclusionNode, ctx: MutualExclusionContext): void {
  const next = nextInRing(ctx.self, ctx.peers)
  ctx.setTimer({ type: 'retry' }, ctx.options.retryMs)
  if (next !== null) ctx.send(next, { type: 'token', number: node.saved.tokenNumber })
}
