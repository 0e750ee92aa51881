// Rates at which a page publishes and verifies Nostr events.

import { TokenBucket } from '../limits/rate-limiter.ts'

/** Relays block those that publish too much. One answer serves all newcomers, so that few are enough. */
export const announcementsPerMinuteMax = 30
export const messageEventsPerMinuteMax = 90
/** Of the events of each relay: a signature takes three milliseconds, and a host gets about six events of each newcomer. */
export const verificationRate = { perSecond: 30, capacity: 500 } as const

export const perMinute = (capacity: number): TokenBucket =>
  new TokenBucket({ perSecond: capacity / 60, capacity, nowMs: 0 })
