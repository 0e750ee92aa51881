// Limits of a room: message and byte rates of each member, concurrent questions and streams.

import type { PeerId } from '../../core/ids.ts'
import { RateLimiter } from '../limits/rate-limiter.ts'
import type { RoomMessage } from '../messaging/messages.ts'

export const defaultLimits = {
  /** Editing a document together takes a hundred messages per second, a file transfer at full speed five hundred. */
  messagesPerSecondMax: 5000,
  messageBurstMax: 20_000,
  bytesPerSecondMax: 134_217_728,
  byteBurstMax: 268_435_456,
  /** A peer of another version sends a few malformed messages, a hostile one does not stop. */
  malformedMax: 20,
  concurrentAsksMax: 256,
  concurrentStreamsMax: 32,
  /** Questions and streams of all members together that this page has not processed yet. */
  bufferedBytesMax: 268_435_456,
} as const

export type RoomLimits = { readonly [name in keyof typeof defaultLimits]: number }

/** A neighbour forwards the broadcasts of all members, so rates that were lowered for one member do not apply to its gossip. */
export function gossipLimits(limits: RoomLimits): RoomLimits {
  const names = Object.keys(defaultLimits) as (keyof RoomLimits)[]
  return Object.fromEntries(names.map(name => [name, Math.max(limits[name], defaultLimits[name])])) as RoomLimits
}

/** As how many messages it counts: a hello, or a new stream of gossip, makes this page connect the member with gossipsub anew. */
export const messageCountOf = (message: RoomMessage | null): number =>
  message?.type === 'hello' || (message?.type === 'gossip' && message.isFirst) ? 20 : 1

export interface ReceivedMessage {
  readonly bytes: number
  readonly count?: number
  readonly isWellFormed?: boolean
}

/** Counts the messages of each member, also across its connections. */
export class MemberRates {
  readonly #limits: RoomLimits
  readonly #messages: RateLimiter<PeerId>
  readonly #bytes: RateLimiter<PeerId>
  readonly #malformed: RateLimiter<PeerId>

  constructor(limits: RoomLimits) {
    this.#limits = limits
    this.#messages = new RateLimiter({ perSecond: limits.messagesPerSecondMax, capacity: limits.messageBurstMax })
    this.#bytes = new RateLimiter({ perSecond: limits.bytesPerSecondMax, capacity: limits.byteBurstMax })
    this.#malformed = new RateLimiter({ perSecond: 0, capacity: limits.malformedMax })
  }

  /** Counts a received message; returns the limit that it exceeds, or null. */
  exceededLimit(
    member: PeerId,
    { bytes, count = 1, isWellFormed = true }: ReceivedMessage,
    nowMs: number,
  ): string | null {
    const { messagesPerSecondMax, bytesPerSecondMax, malformedMax } = this.#limits
    if (!this.#messages.take(member, count, nowMs)) return `more than ${messagesPerSecondMax} messages a second`
    if (!this.#bytes.take(member, bytes, nowMs)) return `more than ${bytesPerSecondMax} bytes a second`
    if (!isWellFormed && !this.#malformed.take(member, 1, nowMs)) return `more than ${malformedMax} malformed messages`
    return null
  }
}
