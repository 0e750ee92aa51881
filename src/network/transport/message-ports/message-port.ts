// The interface of a two-way connection that carries whole messages, such as a data channel, a WebSocket or a tunnel.

/** The message size that every browser accepts on a data channel. */
export const portMessageBytesMax = 65_536
/**
 * Tunnels and relay connections send data in pieces of at most this size, which take half a second at 256 kbit/s. Each
 * layer passes on only whole pieces, so with larger ones a slow peer would seem silent.
 */
export const pieceBytesMax = 16_384
/**
 * A sender should pause above this many buffered bytes. In measurements, less starved a data channel and more added
 * latency.
 */
export const bufferedBytesHighWaterMark = 1_048_576
export const bufferedBytesLowWaterMark = 262_144

/** A client's first message to a relay travels in this query parameter of the URL, which saves a round trip. */
export const firstMessageParameter = 'noise'

export interface PortListener {
  message(bytes: Uint8Array): void
  /** `bufferedBytes` fell below the high-water mark again. */
  drained(): void
  /** Called once, whichever side closed. */
  closed(): void
}

export interface Port {
  readonly bufferedBytes: number
  /** At most `portMessageBytesMax` bytes. They are copied, so the caller may reuse the buffer. */
  send(bytes: Uint8Array<ArrayBuffer>): void
  /** Call this once. It also delivers the messages that arrived earlier. */
  listen(listener: PortListener): void
  /** Closes once the queued messages have been sent. */
  close(): void
}

/** Buffers messages until a listener is set, because the remote side may send first. */
export class BufferedPortListener {
  #bufferedMessages: Uint8Array[] = []
  #listener: PortListener | null = null
  #isClosed = false

  listen(listener: PortListener): void {
    this.#listener = listener
    for (const bytes of this.#bufferedMessages) listener.message(bytes)
    this.#bufferedMessages = []
    if (this.#isClosed) listener.closed()
  }

  message(bytes: Uint8Array): void {
    if (this.#isClosed) return
    if (this.#listener !== null) this.#listener.message(bytes)
    else if (this.#bufferedMessages.length < bufferedMessagesMax) this.#bufferedMessages.push(bytes)
  }

  drained(): void {
    this.#listener?.drained()
  }

  closed(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#listener?.closed()
    this.#listener = null // A closed port can linger on a slow link, and would keep its whole connection in memory.
  }
}

/** Both sides start listening as soon as the port opens, so few messages are ever buffered. */
const bufferedMessagesMax = 16
