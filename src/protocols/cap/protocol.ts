// A replicated bike rental service that either consults a majority (CP) or replies from local state (AP). It
// illustrates Gilbert and Lynch's proof of the CAP theorem, 2002.

import { majority } from '../../algorithms.ts'
import {
  bool,
  type CallContext,
  type Durable,
  defineProtocol,
  enumOf,
  type Infer,
  intBetween,
  mapOf,
  nullable,
  type PeerId,
  type ProtocolSchema,
  peer,
  protocolOptions,
  type RequestId,
  record,
  textOf,
  uint,
} from '../../protocol.ts'

export const bikesMax = 40
const bike = intBetween(1, bikesMax)
const rider = textOf(40)

/** A rental is only a reservation until it is confirmed. `owner` is the node that coordinates the rental. */
const rental = record({ rider, owner: peer, version: uint, isConfirmed: bool })
export type Rental = Infer<typeof rental>

/** The response to a client: the rider who has the bike. */
const renter = record({ bike, rider })
export type Renter = Infer<typeof renter>

/** The guarantee to keep during a partition. */
const preference = enumOf('consistency', 'availability')

const schema = {
  messages: {},
  calls: {
    /** Replicates a reservation or a confirmed rental. The receiver votes for it by returning the same rental. */
    tell: { request: { bike, rental }, response: record({ rental: nullable(rental) }) },
  },
  timers: {
    /** Asks a reservation's coordinator whether it is still needed. */
    requestFromOwner: { bike },
  },
  requests: {
    /** Returns the bike's rider, or is refused if the node cannot tell who that is. */
    rent: { request: { bike, rider }, response: renter },
  },
  events: {
    rented: { bike, rider },
    turnedAway: { bike, rider },
    /** The bike was rented twice, and one rental has overwritten the other. */
    overruled: { bike, rider, before: rider },
  },
  durable: record({ latestVersion: uint, rentals: mapOf(bike, rental, bikesMax) }),
} as const satisfies ProtocolSchema

export type Cap = typeof schema

/** A request that is waiting for a majority to reserve the bike. */
interface PendingRequest {
  readonly requestId: RequestId<'rent'>
  agreedCount: number
  unansweredCount: number
}

export interface CapNode {
  saved: Durable<Cap>
  readonly waiting: Map<number, PendingRequest>
}

const options = protocolOptions({
  prefers: [preference, 'consistency'],
  timeoutMs: [intBetween(1, 60_000), 150],
})
export type CapOptions = typeof options.defaultOptions

export const capDecisions = {
  /** Any two majorities share a node, and that node reserves a bike for only one rider at a time. */
  isEnough: (agreedCount: number, memberCount: number): boolean => agreedCount >= majority(memberCount),

  /** A confirmed rental beats a reservation. Otherwise only the coordinator that made a reservation can replace it. */
  isReplaced(known: Rental, rental: Rental): boolean {
    if (known.isConfirmed !== rental.isConfirmed) return rental.isConfirmed
    return (rental.isConfirmed || known.owner === rental.owner) && isNewer(rental, known)
  },

  /** A vote for another reservation does not count, even if it is an earlier one from the same coordinator. */
  isSame: (left: Rental, right: Rental): boolean => left.owner === right.owner && left.version === right.version,

  /** Another node's reservation could be left over from a crash or a rejected request, so we keep checking on it. */
  needsOwnerCheck: (rental: Rental, self: PeerId): boolean => !rental.isConfirmed && rental.owner !== self,

  /** A coordinator that does not reply (null) may have rented out the bike on the strength of our vote. */
  mayRelease: (isHeldByOwner: boolean | null): boolean => isHeldByOwner === false,
}
export type CapDecisions = typeof capDecisions

type CapContext = CallContext<Cap, CapOptions, CapDecisions>

export const cap = defineProtocol({
  name: 'cap',
  schema,
  options,
  decisions: capDecisions,
  callTimeoutMs: options => options.timeoutMs,

  start(ctx, saved = { latestVersion: 0, rentals: new Map() }): CapNode {
    // Our own reservations died with their requests. We keep the others, because their coordinators rely on them.
    const kept = [...saved.rentals].filter(([, rental]) => rental.isConfirmed || rental.owner !== ctx.self)
    for (const [bike, rental] of kept) {
      if (!rental.isConfirmed) requestFromOwnerLater(bike, rental, ctx)
      else if (rental.owner === ctx.self) tellAll(bike, rental, ctx)
    }
    return { saved: { ...saved, rentals: new Map(kept) }, waiting: new Map() }
  },

  onRequest: {
    rent(node, { bike, rider }, requestId, ctx) {
      const known = node.saved.rentals.get(bike)
      if (known?.isConfirmed) return ctx.respond(requestId, { bike, rider: known.rider })
      if (known !== undefined) return reject(bike, rider, requestId, ctx)
      const version = node.saved.latestVersion + 1
      const rental = { rider, owner: ctx.self, version, isConfirmed: ctx.options.prefers === 'availability' }
      node.waiting.set(bike, { requestId, agreedCount: 1, unansweredCount: ctx.peers.length })
      keep(node, bike, rental, ctx)
      tellAll(bike, rental, ctx)
      if (!rental.isConfirmed) decide(node, bike, rental, ctx)
    },
  },

  onCall: {
    tell(node, { bike, rental }, caller, ctx) {
      const known = node.saved.rentals.get(bike)
      // A node that sends us our own reservation is asking whether we still need that reservation.
      const isStatusQuery = rental.owner === ctx.self && !rental.isConfirmed
      if (!isStatusQuery && (known === undefined || ctx.decisions.isReplaced(known, rental)))
        keep(node, bike, rental, ctx)
      ctx.reply(caller, { rental: node.saved.rentals.get(bike) ?? null })
    },
  },

  onReply: {
    tell(node, response, { peer, request: { bike, rental } }, ctx) {
      const known = node.saved.rentals.get(bike)
      const isCurrent =
        known !== undefined && ctx.decisions.isSame(known, rental) && known.isConfirmed === rental.isConfirmed
      if (!isCurrent) return
      if (response?.rental?.isConfirmed && ctx.decisions.isReplaced(known, response.rental))
        return keep(node, bike, response.rental, ctx)
      const isAgreed = response?.rental != null && ctx.decisions.isSame(response.rental, rental)
      if (rental.isConfirmed) {
        if (response === null) ctx.call(peer, { type: 'tell', bike, rental })
      } else if (rental.owner === ctx.self) {
        const waiting = node.waiting.get(bike)!
        waiting.unansweredCount--
        if (isAgreed) waiting.agreedCount++
        decide(node, bike, rental, ctx)
      } else if (ctx.decisions.mayRelease(response === null ? null : isAgreed)) forget(node, bike, ctx)
      else requestFromOwnerLater(bike, rental, ctx)
    },
  },

  onTimer: {
    requestFromOwner(node, { bike }, ctx) {
      const rental = node.saved.rentals.get(bike)
      if (rental !== undefined && !rental.isConfirmed) ctx.call(rental.owner, { type: 'tell', bike, rental })
    },
  },
})

/** Commits the rental once a majority has voted for it, or rejects it once a majority is out of reach. */
function decide(node: CapNode, bike: number, rental: Rental, ctx: CapContext): void {
  const { requestId, agreedCount, unansweredCount } = node.waiting.get(bike)!
  const memberCount = ctx.peers.length + 1
  if (ctx.decisions.isEnough(agreedCount, memberCount)) {
    const confirmed = { ...rental, isConfirmed: true }
    keep(node, bike, confirmed, ctx)
    tellAll(bike, confirmed, ctx)
  } else if (!ctx.decisions.isEnough(agreedCount + unansweredCount, memberCount)) {
    node.waiting.delete(bike)
    forget(node, bike, ctx)
    reject(bike, rental.rider, requestId, ctx)
  }
}

function keep(node: CapNode, bike: number, rental: Rental, ctx: CapContext): void {
  const before = node.saved.rentals.get(bike)
  const latestVersion = Math.max(node.saved.latestVersion, rental.version)
  save(node, { latestVersion, rentals: new Map(node.saved.rentals).set(bike, rental) }, ctx)
  const { rider, owner, isConfirmed } = rental
  requestFromOwnerLater(bike, rental, ctx)
  if (!isConfirmed) return
  if (owner === ctx.self) ctx.emit({ type: 'rented', bike, rider })
  if (before?.isConfirmed) ctx.emit({ type: 'overruled', bike, rider, before: before.rider })
  const waiting = node.waiting.get(bike)
  if (waiting !== undefined) ctx.respond(waiting.requestId, { bike, rider })
  node.waiting.delete(bike)
}

function forget(node: CapNode, bike: number, ctx: CapContext): void {
  const rentals = new Map(node.saved.rentals)
  rentals.delete(bike)
  save(node, { ...node.saved, rentals }, ctx)
}

function save(node: CapNode, saved: Durable<Cap>, ctx: CapContext): void {
  node.saved = saved
  ctx.save(saved)
}

function requestFromOwnerLater(bike: number, rental: Rental, ctx: CapContext): void {
  if (ctx.decisions.needsOwnerCheck(rental, ctx.self))
    ctx.setTimer({ type: 'requestFromOwner', bike }, 2 * ctx.options.timeoutMs)
}

function tellAll(bike: number, rental: Rental, ctx: CapContext): void {
  for (const peer of ctx.peers) ctx.call(peer, { type: 'tell', bike, rental })
}

function reject(bike: number, rider: string, requestId: RequestId<'rent'>, ctx: CapContext): void {
  ctx.emit({ type: 'turnedAway', bike, rider })
  ctx.refuse(requestId, 'try later')
}

const isNewer = (rental: Rental, known: Rental): boolean =>
  rental.version === known.version ? rental.owner > known.owner : rental.version > known.version
