// Counts the room messages that each member sends and receives, and the links that it opens.

import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { decodeOrNull } from '../../../../src/network/base/encoding/schema-codec.ts'
import { roomMessage } from '../../../../src/network/messaging/messages.ts'
import { gateTag } from '../../../../src/network/room/roster/admission-gate.ts'
import type { NetworkObserver } from '../classroom/overlay-network.ts'

/** These are also the headings of the documented table. */
export const measures = ['Messages', 'Messages, busiest', 'kB', 'kB, busiest', 'New links'] as const
export type Measure = (typeof measures)[number]

class Tally<Key> extends Map<Key, number> {
  add(keys: readonly Key[], amount: number): void {
    for (const key of keys) this.set(key, (this.get(key) ?? 0) + amount)
  }

  get total(): number {
    return [...this.values()].reduce((sum, amount) => sum + amount, 0)
  }

  get max(): number {
    return Math.max(0, ...this.values())
  }
}

export class TrafficMeter implements NetworkObserver {
  readonly #messages = new Tally<PeerId>()
  readonly #bytes = new Tally<PeerId>()
  readonly #links = new Tally<PeerId>()
  readonly #bytesByKind = new Tally<string>()

  sent(from: PeerId, to: PeerId, bytes: Uint8Array): void {
    this.#messages.add([from, to], 1)
    this.#bytes.add([from, to], bytes.length)
    this.#bytesByKind.add([kindOf(bytes)], bytes.length)
  }

  linked(one: PeerId, other: PeerId): void {
    this.#links.add([one, other], 1)
  }

  perMember(size: number): Record<Measure, number> {
    return {
      Messages: this.#messages.total / size,
      'Messages, busiest': this.#messages.max,
      kB: this.#bytes.total / size / 1000,
      'kB, busiest': this.#bytes.max / 1000,
      'New links': this.#links.total / size,
    }
  }

  /** The channels or message types with the most bytes, which is where to look when a bound is exceeded. */
  get largestShares(): string {
    const largest = [...this.#bytesByKind].sort(([, left], [, right]) => right - left).slice(0, 3)
    return largest.map(([kind, bytes]) => `${Math.round((100 * bytes) / this.#bytesByKind.total)}% ${kind}`).join(', ')
  }
}

function kindOf(bytes: Uint8Array): string {
  if (bytes[0] === gateTag) return 'admission'
  const message = decodeOrNull(roomMessage, bytes, 'room')
  if (message === null) return 'invalid'
  return 'channel' in message ? JSON.stringify(message.channel) : message.type
}
