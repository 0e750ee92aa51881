// Carries network adapter messages, which can be larger than a port's messages, with backpressure.

import type { PeerId } from '../../../engine/core/ids.ts'
import { LengthPrefixDecoder, withLengthPrefix } from '../../base/encoding/length-prefix-framing.ts'
import { ForwardingLimit } from '../../base/limits/forwarding-limit.ts'
import { TokenBucket } from '../../base/limits/rate-limiter.ts'
import { adapterMessageBytesMax } from '../network-adapter.ts'
import { bufferedBytesHighWaterMark, type Port, portMessageBytesMax } from './message-port.ts'

/** An adapter message plus the IDs of its sender and receiver. */
const framedMessageBytesMax = adapterMessageBytesMax + 1024
/** Counts received messages and fragments. Above this rate, the port is closed. */
export const receivedRate = { perSecond: 25_000, capacity: 100_000 } as const
/** Half the receive rate, so that others cannot make the receiver close this port. */
const forwardedRate = { perSecond: receivedRate.perSecond / 2, capacity: receivedRate.capacity / 2 }
/** Per sender: the same rate that a room accepts from a member. */
export const forwardedSenderRate = { perSecond: 5000, capacity: 20_000 } as const

export interface FramedPortListener {
  message(bytes: Uint8Array): void
  closed(): void
}

export class FramedPort {
  readonly #port: Port
  readonly #forwardingLimit = new ForwardingLimit({
    linkRate: forwardedRate,
    senderRate: forwardedSenderRate,
    bytesPerMessage: portMessageBytesMax,
  })
  /** Forwarded or awaited messages that may still be in the port, oldest first. `end` is `#sentBytes` after the message. */
  readonly #unsent = new Set<{ readonly end: number; readonly release: () => void; readonly isAwaited: boolean }>()
  #sentBytes = 0

  constructor(port: Port) {
    this.#port = port
  }

  listen({ message: onMessage, closed }: FramedPortListener): void {
    const decoder = new LengthPrefixDecoder(framedMessageBytesMax)
    const rate = new TokenBucket({ ...receivedRate, nowMs: performance.now() })
    this.#port.listen({
      message: bytes => {
        try {
          const messages = decoder.push(bytes)
          if (!rate.take(Math.max(1, messages.length), performance.now())) return this.close()
          for (const message of messages) onMessage(message)
        } catch {
          this.close() // The length prefix or the message is invalid.
        }
      },
      drained: () => this.#notifyDrained(),
      closed: () => {
        this.#notifyDrained()
        closed()
      },
    })
  }

  send(bytes: Uint8Array): Promise<void> | undefined {
    this.#write(bytes)
    this.#releaseFlushed() // A slow reader can keep the port from ever draining.
    if (this.#port.bufferedBytes < bufferedBytesHighWaterMark) return
    return new Promise(release => this.#unsent.add({ end: this.#sentBytes, release, isAwaited: true }))
  }

  /** Forwards another peer's message. That peer gets no backpressure, so anything above its share or rate is dropped. */
  forward(bytes: Uint8Array, from: PeerId): void {
    this.#releaseFlushed()
    const release = this.#forwardingLimit.admit(from, bytes.length)
    if (release === null) return
    this.#write(bytes)
    this.#unsent.add({ end: this.#sentBytes, release, isAwaited: false })
  }

  close(): void {
    this.#port.close()
  }

  #write(bytes: Uint8Array): void {
    const framed = withLengthPrefix(bytes)
    this.#sentBytes += framed.length
    for (let at = 0; at < framed.length; at += portMessageBytesMax) {
      this.#port.send(framed.slice(at, at + portMessageBytesMax))
    }
  }

  #releaseFlushed(): void {
    const flushedBytes = this.#sentBytes - this.#port.bufferedBytes
    for (const message of this.#unsent) {
      if (message.end > flushedBytes) return
      this.#unsent.delete(message)
      message.release()
    }
  }

  #notifyDrained(): void {
    for (const { release, isAwaited } of this.#unsent) if (isAwaited) release()
  }
}
