// With `knowsAllMembers`, a node learns when the k closest members of a key change, so it copies the value to the new ones
// at once instead of at the next republish (§2.5). It needs no lookup for that, and it retries until each copy is confirmed.

import type { PeerId, RequestId } from '../../protocol.ts'
import { idOf } from '../shared/distributed-hash-tables/hashed-id.ts'
import type { KademliaContext, KademliaNode, PublishedCopy } from './protocol.ts'
import { closestPeers } from './routing-table.ts'
import { versionOf } from './schemas.ts'

export interface Handover {
  readonly replicas: Map<string, Replicas>
  /** The STOREs that have not been answered yet. */
  inFlight: readonly { readonly key: string; readonly peer: PeerId; readonly length: number }[]
  /** Members that let a STORE time out, and when. They get only pings until they answer, so that they cannot hold up the others. */
  readonly silent: Map<PeerId, number>
  /** A silent member has answered after all, so our copies were probably queued on a slow link. Lasts until all are sent. */
  isCongested: boolean
  isLeaving: boolean
  leaveRequest: RequestId<'leave'> | null
}

/** What this node knows about the other copies of a value that it stores. */
interface Replicas {
  /** The k closest members, closest first. */
  closest: readonly PeerId[]
  /** The members that need no copy from us. */
  served: readonly PeerId[]
  /** A closer member that sent us this version, and that we leave the handover to. Deferring only to closer members rules out cycles. */
  deputy: PeerId | null
  /** When to start handing over, or null if there is nothing to do. */
  dueAtMs: number | null
}

/** Members often join in bursts, and a value should go to the ones that are closest afterward. */
const settleMs = 200
/** The closest holder goes first. Each of the others waits this much longer, so that it usually hears from a deputy in time. */
const staggerMs = 1_000
/** Replies pace the handover. Three of the largest values occupy a 1 Mbit/s uplink for a second, well within a timeout. */
const inFlightMax = { count: 16, characters: 132_000, charactersIfCongested: 44_000 } as const
/** A leaving node waits this many timeouts for a silent member, whose pings may be queued behind the copies. */
const silentTimeoutsMax = 4

export const emptyHandover = (): Handover => ({
  replicas: new Map(),
  inFlight: [],
  silent: new Map(),
  isCongested: false,
  isLeaving: false,
  leaveRequest: null,
})

/** Call this after accepting a STORE, or the node's own write. */
export function noteCopy(
  node: KademliaNode,
  { key, version }: PublishedCopy,
  { from, isNew }: { readonly from: PeerId; readonly isNew: boolean },
  ctx: KademliaContext,
): void {
  const { handover } = node
  if (handover === undefined || ctx.decisions.isNewer(node.values.get(key)!, version)) return
  if (isNew) {
    const dueAtMs = handover.replicas.get(key)?.dueAtMs ?? null
    handover.replicas.set(key, { closest: closestMembers(handover, key, ctx), served: [], deputy: null, dueAtMs })
  }
  const replicas = handover.replicas.get(key)!
  const { closest } = replicas
  // A writer that is not among the closest keeps no copy.
  if (from !== ctx.self && closest.includes(from)) {
    replicas.served = including(replicas.served, [from])
    if (closest.indexOf(from) < closest.indexOf(ctx.self)) replicas.deputy = from
  }
  // The lookup for our own write may have missed a newcomer, and a STORE may get lost.
  if (!isNew || (from !== ctx.self && !handover.isLeaving)) return
  replicas.dueAtMs ??= ctx.nowMs + ctx.options.timeoutMs
  handOver(node, ctx)
}

/** A member that refuses a copy is full, so asking again would not help. A null response is a timeout. */
export function noteStoreReply(
  node: KademliaNode,
  response: boolean | null,
  { peer, request, operation }: { readonly peer: PeerId; readonly request: PublishedCopy; readonly operation: unknown },
  ctx: KademliaContext,
): void {
  const { handover } = node
  if (handover === undefined || !ctx.peers.includes(peer)) return
  const [held, replicas] = [node.values.get(request.key), handover.replicas.get(request.key)]
  if (response === null) {
    handover.silent.set(peer, ctx.nowMs)
    // The copy may only be late, so the values that have not been sent at all go first.
    if (replicas?.dueAtMs != null) replicas.dueAtMs = Math.max(replicas.dueAtMs, ctx.nowMs)
  } else if (held && replicas && !ctx.decisions.isNewer(held, request.version))
    replicas.served = including(replicas.served, [peer])
  if (operation === 'handover')
    handover.inFlight = handover.inFlight.filter(store => store.peer !== peer || store.key !== request.key)
  handOver(node, ctx)
}

/** Call this for every call or reply that arrives. */
export function noteHeardFrom(node: KademliaNode, peer: PeerId, ctx: KademliaContext): void {
  if (!node.handover?.silent.delete(peer)) return
  node.handover.isCongested = true
  handOver(node, ctx)
}

/** Schedules the values whose closest members have changed. */
export function noteMembers(node: KademliaNode, ctx: KademliaContext): void {
  const handover = node.handover!
  const isMember = (peer: PeerId) => peer === ctx.self || ctx.peers.includes(peer)
  handover.inFlight = handover.inFlight.filter(({ peer }) => isMember(peer))
  for (const peer of handover.silent.keys()) if (!isMember(peer)) handover.silent.delete(peer)
  for (const [key, replicas] of handover.replicas) {
    const [before, now] = [replicas.closest, closestMembers(handover, key, ctx)]
    replicas.closest = now
    // A member that comes back may have reloaded and lost its copies.
    replicas.served = replicas.served.filter(isMember)
    if (replicas.deputy !== null && !now.includes(replicas.deputy)) replicas.deputy = null
    const hasChanged = before.length !== now.length || now.some(peer => !before.includes(peer))
    // A node that closer members displaced earlier has already passed the value on.
    if (!hasChanged || !(before.includes(ctx.self) || now.includes(ctx.self) || handover.isLeaving)) continue
    const rank = including(before.filter(isMember), [ctx.self]).indexOf(ctx.self)
    replicas.dueAtMs = Math.min(replicas.dueAtMs ?? Infinity, ctx.nowMs + settleMs + rank * staggerMs)
  }
  handOver(node, ctx)
}

/** Finishes this node's handovers and copies each value to the member that takes its place. Then it responds. */
export function leave(node: KademliaNode, requestId: RequestId<'leave'>, ctx: KademliaContext): void {
  const handover = node.handover!
  if (handover.isLeaving) return ctx.refuse(requestId, 'the node is already leaving')
  handover.isLeaving = true
  handover.leaveRequest = requestId
  for (const replicas of handover.replicas.values()) {
    // Sending these values to all of their holders again would multiply the time that leaving takes.
    if (replicas.dueAtMs === null || replicas.deputy !== null)
      replicas.served = including(replicas.served, replicas.closest)
    replicas.deputy = null
  }
  noteMembers(node, ctx)
}

/** Sends as many of the missing copies as may be in flight, and sets the timer for the rest. */
export function handOver(node: KademliaNode, ctx: KademliaContext): void {
  const handover = node.handover!
  const { replicas: all, silent, isLeaving } = handover
  const scheduled = [...all].filter(([, { dueAtMs }]) => dueAtMs !== null)
  let waitMs = silent.size > 0 ? 2 * ctx.options.timeoutMs : Infinity
  for (const [key, replicas] of scheduled.sort(([, left], [, right]) => left.dueAtMs! - right.dueAtMs!)) {
    if (!isLeaving && replicas.dueAtMs! > ctx.nowMs) {
      waitMs = Math.min(waitMs, replicas.dueAtMs! - ctx.nowMs)
      break
    }
    const missing = replicas.closest.filter(peer => peer !== ctx.self && !replicas.served.includes(peer))
    if (missing.length === 0 || replicas.deputy !== null) replicas.dueAtMs = null
    else for (const peer of missing) if (!silent.has(peer) && !sendCopy(node, key, peer, ctx)) return
  }
  if (waitMs < Infinity) ctx.setTimer({ type: 'handOver' }, waitMs)
  if (handover.inFlight.length > 0) return
  if (silent.size === 0) handover.isCongested = false
  const mayAnswer = (sinceMs: number) => ctx.nowMs - sinceMs < silentTimeoutsMax * ctx.options.timeoutMs
  if (handover.leaveRequest === null || [...silent.values()].some(mayAnswer)) return
  ctx.respond(handover.leaveRequest, undefined)
  handover.leaveRequest = null
}

/** Returns false if the copy has to wait for a reply. */
function sendCopy(node: KademliaNode, key: string, peer: PeerId, ctx: KademliaContext): boolean {
  const handover = node.handover!
  const { inFlight } = handover
  if (inFlight.some(store => store.peer === peer && store.key === key)) return true
  const held = node.values.get(key)!
  const { length } = held.value
  const characters = inFlight.reduce((sum, store) => sum + store.length, length)
  const charactersMax = handover.isCongested ? inFlightMax.charactersIfCongested : inFlightMax.characters
  if (inFlight.length >= inFlightMax.count || (inFlight.length > 0 && characters > charactersMax)) return false
  handover.inFlight = [...inFlight, { key, peer, length }]
  const lifetimeMs = Math.max(1, ctx.decisions.lifetimeOfCopy(held.expiresAtMs - ctx.nowMs, ctx.options.lifetimeMs))
  ctx.call(peer, { type: 'store', key, version: versionOf(held), lifetimeMs }, 'handover')
  return true
}

function closestMembers({ isLeaving }: Handover, key: string, ctx: KademliaContext): readonly PeerId[] {
  const members = isLeaving ? [...ctx.peers] : [ctx.self, ...ctx.peers]
  const contacts = members.map(peer => ({ peer, id: idOf(peer) }))
  return closestPeers(contacts, idOf(key), ctx.options.bucketSize, ctx.decisions)
}

const including = (peers: readonly PeerId[], more: readonly PeerId[]): readonly PeerId[] => [
  ...new Set([...peers, ...more]),
]
