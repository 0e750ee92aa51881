// The clock that the peers of a run share: the wall clock of the peer that started it.

/** `performance.now()` stops while some computers sleep. A wall clock that gets this far ahead of it means we slept. */
const sleepThresholdMs = 1000
const clockSamples = 5
/** Five samples have taken 18 s between overloaded tabs. */
const samplingMsMax = 3000

export class SynchronizedClock {
  /** How far this clock is ahead of `Date.now()`. Saving it spares a reloaded page from synchronizing again. */
  readonly offsetMs: number
  #originMs: number

  constructor(nowMs: number = Date.now()) {
    this.offsetMs = Math.round(nowMs - Date.now())
    this.#originMs = performance.now() - nowMs
  }

  /** Monotonic. */
  get nowUs(): number {
    const sleptMs = Date.now() + this.offsetMs - (performance.now() - this.#originMs)
    if (sleptMs > sleepThresholdMs) this.#originMs -= sleptMs
    return Math.round((performance.now() - this.#originMs) * 1000)
  }
}

/** Cristian's algorithm: asks a peer for the time repeatedly and keeps the fastest answer, whose round trip bounds the error. */
export async function synchronizeClock(askNowUs: () => Promise<number>): Promise<SynchronizedClock> {
  let best = { roundTripMs: Number.POSITIVE_INFINITY, originMs: 0 }
  const endMs = performance.now() + samplingMsMax
  for (let sample = 0; sample < clockSamples && performance.now() < endMs; sample++) {
    const askedMs = performance.now()
    const nowUs = await askNowUs()
    const roundTripMs = performance.now() - askedMs
    if (roundTripMs < best.roundTripMs) best = { roundTripMs, originMs: askedMs + roundTripMs / 2 - nowUs / 1000 }
  }
  return new SynchronizedClock(performance.now() - best.originMs)
}
