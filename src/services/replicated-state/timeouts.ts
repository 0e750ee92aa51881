// Measures the round trips between two replicas, and derives every time limit of the service from them. The limits
// affect only liveness, because reads use ReadIndex and not leases.

/** Slower than the paper's election timeout, because these servers are browser tabs on the internet. */
export const timeoutMsMin = 500
export const timeoutMsMax = 10_000
/** A packet that is lost twice takes about three times as long as one that is lost once. */
const roundTripsPerTimeout = 3
const periodMsMin = 1000
const windowMs = 30_000
/** A single blackout must not slow down the next failover, and its late messages can fall into two periods. */
const outlierCount = 2

/** The time limits for a given link timeout. The comments give their values on a good network. */
export const limitsFor = (timeoutMs: number) => ({
  /** 1 s. A leadership transfer blocks commands, so one that fails must not be repeated at once. */
  membershipBackoffMs: 2 * timeoutMs,
  /** 3 s. A shorter silence may be a late beacon, an election or a reload. */
  silenceMs: 2000 + 2 * timeoutMs,
  /** 5 s. A handover takes up to two membership changes and a leadership transfer. */
  handOverMs: 2000 + 6 * timeoutMs,
  /** 10 s. A call outlasts a failover with a split vote. */
  callMs: 6000 + 8 * timeoutMs,
})
export type Limits = ReturnType<typeof limitsFor>

/** As in TCP (RFC 7323), each side reads only its own clock, and even a very late reply is a valid sample. */
export interface Timestamps {
  readonly sentMs: number
  /** The last `sentMs` from the other side, plus the time since it arrived. */
  readonly echoMs: number | null
}

export const timestampMs = (): number => Math.round(performance.now())

/**
 * On an ordered channel, a lost packet stalls every message behind it. The room's round-trip time hides those stalls, and
 * so would an average, so we keep the slowest round trip of each period.
 */
export class RoundTrips {
  /** The room's round-trip time. It covers new links, and those between followers, which carry no Raft messages. */
  baselineMs = 0
  #periods: { readonly startMs: number; slowestMs: number }[] = []
  #recurringMs = 0
  #clockOffsetMs: number | null = null

  stamp(): Timestamps {
    const sentMs = timestampMs()
    return { sentMs, echoMs: this.#clockOffsetMs === null ? null : sentMs + this.#clockOffsetMs }
  }

  record({ sentMs, echoMs }: Timestamps): void {
    const nowMs = timestampMs()
    this.#clockOffsetMs = sentMs - nowMs
    if (echoMs === null) return
    const [sampleMs, period] = [nowMs - echoMs, this.#periods.at(-1)]
    // A period lasts for at least a round trip, so that the messages behind one stall count once.
    if (period === undefined || (echoMs > period.startMs && nowMs - period.startMs >= periodMsMin)) {
      this.#periods = this.#periods.filter(({ startMs }) => nowMs - startMs < windowMs)
      this.#periods.push({ startMs: nowMs, slowestMs: sampleMs })
    } else if (sampleMs > period.slowestMs) period.slowestMs = sampleMs
    else return
    const slowestFirst = this.#periods.map(({ slowestMs }) => slowestMs).sort((left, right) => right - left)
    this.#recurringMs = slowestFirst[outlierCount] ?? 0
  }

  /** Backs off from the baseline while stalls recur, and returns to it once they stop. */
  get timeoutMs(): number {
    const isRecent = timestampMs() - (this.#periods.at(-1)?.startMs ?? 0) < windowMs
    const roundTripMs = Math.ceil(Math.max(this.baselineMs, isRecent ? this.#recurringMs : 0))
    return Math.min(Math.max(roundTripsPerTimeout * roundTripMs, timeoutMsMin), timeoutMsMax)
  }
}
