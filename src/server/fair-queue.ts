// The messages waiting for one member. Senders get equal shares of its bandwidth, and small messages overtake other
// senders' large ones, so signaling gets through even while someone sends more than the member can read.

import type { PeerId } from '../engine/core/ids.ts'
import { arrayOverheadBytes } from '../network/base/limits/array-overhead.ts'
import { fairShare } from '../network/base/limits/fair-share.ts'

/** Smaller messages are charged as this size, since each one costs the receiver time. */
const costBytesMin = 1024

export interface Sender {
  readonly peer: PeerId
  readonly network: string
}

interface QueuedMessage {
  readonly bytes: Uint8Array<ArrayBuffer>
  /** Messages are sent in ascending order of this tag. */
  readonly finishTag: number
}

interface SenderQueue extends Sender {
  readonly messages: QueuedMessage[]
  bufferedBytes: number
}

/** Self-clocked fair queueing (Golestani 1994). */
export class FairQueue {
  readonly #bytesMax: number
  readonly #senders = new Map<PeerId, SenderQueue>()
  /** The tag of the message that was sent last. */
  #virtualTime = 0

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax
  }

  get bufferedBytes(): number {
    return sumOfBytes(this.#senders.values())
  }

  get senderCount(): number {
    return this.#senders.size
  }

  /**
   * Adds a join or leave notice, which is never dropped. It waits only for earlier messages from the member that it is
   * about.
   */
  addNotice(about: Sender, bytes: Uint8Array<ArrayBuffer>): void {
    this.#append(about, bytes, 0)
  }

  /** Drops the message and returns false if the sender has used up its share. */
  add(from: Sender, bytes: Uint8Array<ArrayBuffer>): boolean {
    const sender = this.#senders.get(from.peer) ?? from // The peer may have reconnected from another network.
    const senders = [...this.#senders.values()]
    const neighbors = senders.filter(({ peer, network }) => network === sender.network && peer !== sender.peer)
    const others = senders.filter(({ network }) => network !== sender.network)
    // Identities are free, so each network gets one share and its peers divide it.
    const share = fairShare(fairShare(this.#bytesMax, sumOfBytes(others)), sumOfBytes(neighbors))
    if ((this.#senders.get(sender.peer)?.bufferedBytes ?? 0) + bytes.length > share) return false
    this.#append(sender, bytes, Math.max(bytes.length, costBytesMin) * (neighbors.length + 1))
    return true
  }

  /** Removes and returns the next message, or null if the queue is empty. */
  take(): Uint8Array<ArrayBuffer> | null {
    let next: SenderQueue | null = null
    for (const sender of this.#senders.values())
      if (next === null || sender.messages[0]!.finishTag < next.messages[0]!.finishTag) next = sender
    if (next === null) return null
    const { bytes, finishTag } = next.messages.shift()!
    this.#virtualTime = finishTag
    next.bufferedBytes -= bytes.length + arrayOverheadBytes
    if (next.messages.length === 0) this.#senders.delete(next.peer)
    return bytes
  }

  #append({ peer, network }: Sender, bytes: Uint8Array<ArrayBuffer>, cost: number): void {
    const sender = this.#senders.get(peer) ?? { peer, network, messages: [], bufferedBytes: 0 }
    this.#senders.set(peer, sender)
    const finishTag = (sender.messages.at(-1)?.finishTag ?? this.#virtualTime) + cost
    sender.messages.push({ bytes, finishTag })
    sender.bufferedBytes += bytes.length + arrayOverheadBytes
  }
}

const sumOfBytes = (senders: Iterable<SenderQueue>): number =>
  [...senders].reduce((sum, { bufferedBytes }) => sum + bufferedBytes, 0)
