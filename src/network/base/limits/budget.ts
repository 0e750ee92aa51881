// The budget of a room: one account per member for its traffic, the work it causes and the memory it occupies. Every
// message is charged where it enters the room, so features need no limiters of their own.

import type { PeerId } from '../../../engine/core/ids.ts'
import { setAsLatest } from './least-recently-used.ts'
import { TokenBucket } from './rate-limiter.ts'
import { TimeSlice } from './time-slice.ts'

export const defaultBudget = {
  /** Collaborative editing needs about 100 messages per second, and a file transfer at full speed about 500. */
  messagesPerSecondMax: 5000,
  messageBurstMax: 20_000,
  /** Applies to what a member sends and, separately, to the replies it gets. */
  bytesPerSecondMax: 134_217_728,
  byteBurstMax: 268_435_456,
  /** Milliseconds of this page's time per second. */
  processingMsPerSecondMax: 500,
  processingBurstMsMax: 3000,
  /** Requests, responses and streams that are incomplete, being handled or unread. */
  retainedBytesMax: 268_435_456,
} as const

export type BudgetLimits = { readonly [name in keyof typeof defaultBudget]: number }

/** No single charge pauses a member for longer than this, so its later messages are never held up for long. */
export const pauseMsMax = 3000
/** Reading in batches lets the replies leave together. Hundreds of separate ones per second would exhaust a relay's rate limit. */
export const pauseMsMin = 50
/** A member that honors its pauses never owes this much traffic. */
const overdraftMsMax = pauseMsMax + 1000
/** A connection is paused at the first debt, so this margin keeps a member's gossip flowing during its large transfers. */
const gossipWorkDebtMsMax = 1000
const accountsMax = 512

export class Budget {
  readonly #limits: BudgetLimits
  readonly #now: () => number
  readonly #accounts = new Map<PeerId, Account>()
  /** The account whose work is running. */
  #current: Account | null = null

  constructor(limits: BudgetLimits, now: () => number) {
    this.#limits = limits
    this.#now = now
  }

  /** An account outlives its member's connection, so reconnecting does not refill it. */
  accountOf(member: PeerId): Account {
    const account = this.#accounts.get(member) ?? new Account(this.#limits, this.#now)
    setAsLatest(this.#accounts, member, account, accountsMax)
    return account
  }

  /** Runs `work` now, and charges the account for its duration and for everything it sends. */
  measure<Result>(account: Account, work: () => Result): Result {
    if (this.#current !== null) return work() // The enclosing call pays for it.
    this.#current = account
    const startMs = this.#now()
    try {
      return work()
    } finally {
      this.#current = null
      account.chargeTime(this.#now() - startMs)
    }
  }

  /** Like `measure`, for work that resumes after an `await`. Hundreds of those can resume in one task, so they take turns. */
  charge<Result>(member: PeerId, work: () => Result): Promise<Result> {
    const account = this.accountOf(member)
    return account.timeSlice.run(() => this.measure(account, work))
  }

  /** Call this for every outgoing message. */
  sent(byteCount: number): void {
    this.#current?.chargeReply(byteCount)
  }
}

/**
 * Traffic is what the member chose to send, so only traffic can get it banned. Work (processing time and replies) also
 * depends on how slow this page is and on what it answers, so it only ever causes pauses.
 */
export class Account {
  readonly timeSlice = new TimeSlice()
  readonly #limits: BudgetLimits
  readonly #now: () => number
  readonly #messages: TokenBucket
  readonly #bytes: TokenBucket
  readonly #time: TokenBucket
  readonly #replies: TokenBucket
  #trafficDebtMs = 0
  #workPaidAtMs = 0
  #retainedBytes = 0

  constructor(limits: BudgetLimits, now: () => number) {
    this.#limits = limits
    this.#now = now
    const bucket = (perSecond: number, capacity: number) => new TokenBucket({ perSecond, capacity, nowMs: now() })
    this.#messages = bucket(limits.messagesPerSecondMax, limits.messageBurstMax)
    this.#bytes = bucket(limits.bytesPerSecondMax, limits.byteBurstMax)
    this.#time = bucket(limits.processingMsPerSecondMax, limits.processingBurstMsMax)
    this.#replies = bucket(limits.bytesPerSecondMax, limits.byteBurstMax)
  }

  /** How long to stop reading the member's connection after its latest message. */
  get pauseMs(): number {
    const debtMs = Math.max(this.#trafficDebtMs, this.#workDebtMs)
    return debtMs > 0 ? Math.max(debtMs, pauseMsMin) : 0
  }

  /**
   * Charges a message from the member's connection. Returns false if the member has kept sending in spite of its pauses.
   * A message that carries the traffic of others is charged at no more than the default rates, even in a room that has
   * lowered them.
   */
  chargeMessage(byteCount: number, isForwarded: boolean): boolean {
    const { messagesPerSecondMax, bytesPerSecondMax } = this.#limits
    const messages = isForwarded ? Math.min(1, messagesPerSecondMax / defaultBudget.messagesPerSecondMax) : 1
    const bytes = byteCount * (isForwarded ? Math.min(1, bytesPerSecondMax / defaultBudget.bytesPerSecondMax) : 1)
    const nowMs = this.#now()
    this.#trafficDebtMs = Math.max(
      this.#messages.overdraw(messages, nowMs),
      this.#bytes.overdraw(Math.min(bytes, (bytesPerSecondMax * pauseMsMax) / 1000), nowMs),
    )
    return this.#trafficDebtMs <= overdraftMsMax
  }

  /**
   * Charges a gossiped broadcast to its author. Returns false if it must be dropped. It never creates a debt, because
   * gossip has no flow control and others decide when it arrives.
   */
  chargeGossip(byteCount: number): boolean {
    if (this.#workDebtMs > gossipWorkDebtMsMax) return false
    const nowMs = this.#now()
    return this.#messages.take(1, nowMs) && this.#bytes.take(byteCount, nowMs)
  }

  chargeTime(ms: number): void {
    this.#chargeWork(this.#time, ms, this.#limits.processingMsPerSecondMax)
  }

  chargeReply(byteCount: number): void {
    this.#chargeWork(this.#replies, byteCount, this.#limits.bytesPerSecondMax)
  }

  /** Reserves memory until `release`. Returns false, and reserves nothing, if the member has too little left. */
  retain(byteCount: number): boolean {
    if (this.#retainedBytes + byteCount > this.#limits.retainedBytesMax) return false
    this.#retainedBytes += byteCount
    return true
  }

  release(byteCount: number): void {
    this.#retainedBytes -= byteCount
  }

  get #workDebtMs(): number {
    return this.#workPaidAtMs === 0 ? 0 : this.#workPaidAtMs - this.#now()
  }

  /** Debt beyond the longest pause is forgiven: the page may have been suspended in the middle of a handler. */
  #chargeWork(bucket: TokenBucket, amount: number, perSecond: number): void {
    const nowMs = this.#now()
    const debtMs = bucket.overdraw(amount, nowMs)
    if (debtMs > pauseMsMax) bucket.refund(((debtMs - pauseMsMax) * perSecond) / 1000)
    if (debtMs > 0) this.#workPaidAtMs = Math.max(this.#workPaidAtMs, nowMs + Math.min(debtMs, pauseMsMax))
  }
}
