// The failure detector of a peer session: when to ping, how long a round trip takes, and how overdue an answer is. It
// counts ticks rather than elapsed time, because a page that was suspended runs its timers before it reads its messages.

export const tickMs = 500
/** A peer with many sessions pings each of them less often. */
export const pingIntervalsMs = { few: 2000, many: 4000, crowd: 8000 } as const
/** How long the other page may be busy before it answers. */
const processingMs = 1500
/** Assumed until a link's first pong. */
const initialRoundTripMs = 3000
/** Each stall that ends by itself lengthens the deadline, and each pong shortens it again. */
const backoff = { stepMs: 1000, maxMs: 4000, decayMs: 200 } as const
/** The estimate is the minimum of this many samples, so that pings that sat out a stall do not distort it. */
const samplesMax = 3
/** The side that is being pinged measures the round trip for itself once in this many intervals. */
const measurementIntervals = 5
const unansweredPingsMax = 64

export class Liveness {
  roundTripMs: number | null = null
  intervalMs: number = pingIntervalsMs.few
  /** Only one side pings an idle link. The other one waits a little longer, so its turn never comes. */
  readonly #yieldMs: number
  #nowMs = 0
  #heardMs = 0
  #awaitedSinceMs: number | null = 0
  #linkChangedMs = 0
  #hasLink = true
  #backoffMs = 0
  #pingSentMs = 0
  #pingReceivedMs = 0
  /** The last two ticks in which messages arrived. */
  #messageMs = Number.NEGATIVE_INFINITY
  #earlierMessageMs = Number.NEGATIVE_INFINITY
  #samplesMs: number[] = []
  /** When each unanswered ping was sent, on the real clock. Pongs arrive in the same order. */
  #unansweredPings: number[] = []

  constructor(pingsFirst: boolean) {
    this.#yieldMs = pingsFirst ? 0 : 2 * tickMs
  }

  tick(): void {
    this.#nowMs += tickMs
  }

  /** How long an acknowledgment may wait for more messages to cover. */
  get ackDelayMs(): number {
    return this.intervalMs / 4
  }

  /** How long we have been waiting for the peer, on any link. */
  get silentMs(): number {
    return this.#nowMs - (this.#awaitedSinceMs ?? this.#nowMs)
  }

  /** How long the current link has been overdue or missing. Null while it works. */
  get stalledMs(): number | null {
    const linkAgeMs = this.#nowMs - this.#linkChangedMs
    if (!this.#hasLink) return linkAgeMs
    const deadlineMs = processingMs + this.ackDelayMs + 2 * this.#linkRoundTripMs + this.#backoffMs
    const overdueMs = Math.min(this.silentMs, linkAgeMs) - deadlineMs
    return overdueMs > 0 ? overdueMs : null
  }

  /** Whether a ping is queued behind other data. */
  get isCongested(): boolean {
    return performance.now() - (this.#unansweredPings[0] ?? Infinity) > this.#linkRoundTripMs + tickMs
  }

  linkChanged(hasLink: boolean): void {
    this.#hasLink = hasLink
    this.#linkChangedMs = this.#nowMs
    this.#samplesMs = []
    this.#unansweredPings = []
    this.expectAnswer()
  }

  expectAnswer(): void {
    this.#awaitedSinceMs ??= this.#nowMs
  }

  heard(isMessage: boolean): void {
    if (this.stalledMs !== null) this.#backoffMs = Math.min(this.#backoffMs + backoff.stepMs, backoff.maxMs)
    this.#awaitedSinceMs = null
    this.#heardMs = this.#nowMs
    if (!isMessage || this.#messageMs === this.#nowMs) return
    this.#earlierMessageMs = this.#messageMs
    this.#messageMs = this.#nowMs
  }

  isPingDue(isSending: boolean): boolean {
    if (this.#unansweredPings.length >= unansweredPingsMax) return false
    const sincePingMs = this.#nowMs - this.#pingSentMs
    const isIdle = this.#nowMs - Math.max(this.#pingSentMs, this.#pingReceivedMs) >= this.intervalMs + this.#yieldMs
    if (isIdle || sincePingMs >= (isSending ? 1 : measurementIntervals) * this.intervalMs) return true
    if (this.#unansweredPings.length > 0) return false
    // A receiver expects no answers, so it would be slow to notice that a steady flow was cut off.
    const wasFlowing = this.#heardMs - this.#earlierMessageMs <= tickMs
    const mayHaveSlowed = (this.#samplesMs.at(-1) ?? 0) > 2 * this.#linkRoundTripMs + tickMs / 5
    return mayHaveSlowed || (wasFlowing && this.#nowMs - this.#heardMs > this.ackDelayMs)
  }

  pingSent(): void {
    this.#pingSentMs = this.#nowMs
    this.#unansweredPings.push(performance.now())
    this.expectAnswer()
  }

  pingReceived(): void {
    this.#pingReceivedMs = this.#nowMs
  }

  /** Returns whether every ping has now been answered. */
  pongReceived(): boolean {
    const sentMs = this.#unansweredPings.shift()
    if (sentMs === undefined) return true
    this.#samplesMs = [...this.#samplesMs, performance.now() - sentMs].slice(-samplesMax)
    this.roundTripMs = Math.min(...this.#samplesMs)
    this.#backoffMs = Math.max(0, this.#backoffMs - backoff.decayMs)
    return this.#unansweredPings.length === 0
  }

  get #linkRoundTripMs(): number {
    return this.#samplesMs.length > 0 ? this.roundTripMs! : initialRoundTripMs
  }
}
