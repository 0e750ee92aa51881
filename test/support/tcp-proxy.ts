// This TCP proxy stands in for one device's bad network: delay, limited bandwidth, blackouts and address changes. Like a
// bloated router queue, it buffers without limit, so a sender gets no backpressure from it.

import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'

export interface LinkConditions {
  /** Applies in each direction. */
  readonly delayMs?: number
  /** Applies to each connection and direction, so that a new connection overtakes a congested one. */
  readonly bitsPerSecond?: number
  /** Makes all connections queue for that bandwidth instead, as a page's parallel downloads do. */
  readonly isBandwidthShared?: boolean
}

/** A poor mobile connection: 150 ms RTT and 1.6 Mbit/s. */
export const slowLink: LinkConditions = { delayMs: 75, bitsPerSecond: 1_600_000, isBandwidthShared: true }

/** One direction of a link. */
interface Wire {
  busyUntilMs: number
}

const segmentBytes = 1460
/** Linux first retransmits data and a SYN after these delays, and doubles them each time. */
const retransmitMs = { data: 200, syn: 1000 }

export class TcpProxy {
  readonly #server = createServer({ allowHalfOpen: true, noDelay: true }, client => this.#accept(client))
  readonly #sockets: Socket[] = []
  readonly #targetPort: number
  readonly #conditions: LinkConditions
  readonly #sharedWires = { up: { busyUntilMs: 0 }, down: { busyUntilMs: 0 } }
  #blackoutEndMs = 0
  #address = 0
  uploadedBytes = 0

  constructor(targetPort: number, conditions: LinkConditions = {}) {
    this.#targetPort = targetPort
    this.#conditions = conditions
  }

  /** Returns the proxy's port on the loopback interface. */
  async listen(): Promise<number> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening')
    return (this.#server.address() as AddressInfo).port
  }

  /** Resolves when the blackout ends. Each connection resumes only with its next retransmission after that. */
  async blackout(durationMs: number): Promise<void> {
    this.#blackoutEndMs = performance.now() + durationMs
    await sleep(durationMs)
  }

  /** The current connections deliver nothing more, not even their end. New connections work. */
  changeAddress(): void {
    this.#address++
  }

  /** Closes the current connections. New connections work. */
  dropConnections(): void {
    for (const socket of this.#sockets.splice(0)) socket.destroy()
  }

  close(): void {
    this.dropConnections()
    this.#server.close()
  }

  #accept(client: Socket): void {
    client.on('data', ({ length }) => (this.uploadedBytes += length))
    const server = connect({ port: this.#targetPort, host: '127.0.0.1', allowHalfOpen: true, noDelay: true })
    const connected = this.#outlastBlackout(retransmitMs.syn)
    this.#forward(client, server, connected, this.#sharedWires.up)
    this.#forward(server, client, connected, this.#sharedWires.down)
  }

  #forward(from: Socket, to: Socket, connected: Promise<void>, sharedWire: Wire): void {
    const { delayMs = 0, bitsPerSecond = Number.POSITIVE_INFINITY, isBandwidthShared } = this.#conditions
    const address = this.#address
    const readyMs = performance.now() + 2 * delayMs // TCP's handshake takes a round trip.
    const wire = isBandwidthShared ? sharedWire : { busyUntilMs: readyMs }
    let queue = connected
    const enqueue = (byteCount: number, deliver: () => void) => {
      wire.busyUntilMs = Math.max(wire.busyUntilMs, performance.now()) + (8000 * byteCount) / bitsPerSecond
      const dueMs = Math.max(wire.busyUntilMs, readyMs) + delayMs
      queue = queue.then(async () => {
        if (dueMs > performance.now()) await sleep(dueMs - performance.now())
        await this.#outlastBlackout(retransmitMs.data)
        if (address === this.#address && to.writable) deliver()
      })
    }
    this.#sockets.push(from)
    from.on('data', (bytes: Buffer) => {
      for (let at = 0; at < bytes.length; at += segmentBytes) {
        const segment = bytes.subarray(at, at + segmentBytes)
        enqueue(segment.length, () => to.write(segment))
      }
    })
    from.on('end', () => enqueue(0, () => to.end()))
    from.on('error', () => enqueue(0, () => to.destroy()))
  }

  async #outlastBlackout(firstRetryMs: number): Promise<void> {
    for (let retryMs = firstRetryMs; performance.now() < this.#blackoutEndMs; retryMs *= 2) await sleep(retryMs)
  }
}
