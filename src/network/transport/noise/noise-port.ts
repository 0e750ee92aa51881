// Encrypts a message port with Noise. Each Noise message has a two-byte length (§13 of the specification), because a congested
// tunnel combines several into one of its own. Nothing ever splits them.

import { assert } from '../../../engine/core/assert.ts'
import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import { raceWithSignal } from '../../base/async/deadline.ts'
import type { HandshakeSignal } from '../../base/async/handshake-deadline.ts'
import { BufferedPortListener, type Port, type PortListener } from '../message-ports/message-port.ts'
import { tagBytes } from './cipher-state.ts'
import type { TransportCiphers } from './handshake.ts'

const lengthBytes = 2
/** A handshake and the greetings that follow it take a few hundred bytes. Flow control begins only after it. */
export const handshakeBytesMax = 4096

export interface HandshakeChannel {
  send(message: Uint8Array): void
  /** Rejects if the port closes first. */
  receive(): Promise<Uint8Array>
}

/** Runs the handshake on the port. If that fails or the signal aborts, the port is closed. */
export async function securePort<Result extends { readonly ciphers: TransportCiphers }>(
  port: Port,
  signal: HandshakeSignal,
  shakeHands: (channel: HandshakeChannel) => Promise<Result>,
): Promise<Result & { readonly port: Port }> {
  const secured = new NoisePort(port)
  try {
    const result = await raceWithSignal(signal, shakeHands(secured.handshakeChannel(signal)))
    secured.start(result.ciphers)
    return { ...result, port: secured }
  } catch (error) {
    secured.fail()
    throw error
  }
}

class NoisePort implements Port {
  readonly #port: Port
  readonly #listener = new BufferedPortListener()
  /** Null during the handshake. */
  #ciphers: TransportCiphers | null = null
  /** The messages that have arrived during the handshake. */
  readonly #unread: Uint8Array[] = []
  #handshakeBytes = 0
  #wakeHandshake = () => {}
  #isClosed = false

  constructor(port: Port) {
    this.#port = port
    port.listen({
      message: bytes => this.#receive(bytes),
      drained: () => this.#listener.drained(),
      closed: () => this.#closed(),
    })
  }

  get bufferedBytes(): number {
    return this.#port.bufferedBytes
  }

  /** Encryption adds 18 bytes, for which the caller must leave room. */
  send(bytes: Uint8Array): void {
    assert(this.#ciphers !== null, 'the port is handed out after its handshake')
    this.#sendMessage(this.#ciphers.sending.encrypt(bytes))
  }

  listen(listener: PortListener): void {
    this.#listener.listen(listener)
  }

  /** The remote side may keep sending until the port has ended, but nothing more is decrypted. */
  close(): void {
    this.#isClosed = true
    this.#port.close()
  }

  handshakeChannel(signal: HandshakeSignal): HandshakeChannel {
    return {
      send: message => this.#sendMessage(message),
      receive: async () => {
        for (;;) {
          if (this.#isClosed) throw new Error('it was closed during the handshake')
          const message = this.#unread.shift()
          if (message !== undefined) {
            signal.progress?.()
            return message
          }
          await new Promise<void>(resolve => (this.#wakeHandshake = resolve))
        }
      },
    }
  }

  /** Throws if the data that followed the handshake is not authentic. */
  start(ciphers: TransportCiphers): void {
    this.#ciphers = ciphers
    for (const message of this.#unread.splice(0)) this.#listener.message(decrypt(ciphers, message))
  }

  /** The remote side may delay the end of the port, so nothing waits for that. */
  fail(): void {
    this.#closed()
    this.#port.close()
  }

  #sendMessage(message: Uint8Array): void {
    const bytes = new Uint8Array(lengthBytes + message.length)
    bytes[0] = message.length >>> 8
    bytes[1] = message.length
    bytes.set(message, lengthBytes)
    this.#port.send(bytes)
  }

  #receive(bytes: Uint8Array): void {
    if (this.#isClosed) return
    let at = 0
    try {
      do {
        const start = at + lengthBytes
        at = start + (((bytes[at] ?? 0) << 8) | (bytes[at + 1] ?? 0))
        if (at > bytes.length) throw new MalformedError('message: it is incomplete')
        this.#handleMessage(bytes.subarray(start, at))
      } while (at < bytes.length && !this.#isClosed)
    } catch {
      this.fail()
    }
  }

  #handleMessage(message: Uint8Array): void {
    if (this.#ciphers !== null) return this.#listener.message(decrypt(this.#ciphers, message))
    this.#handshakeBytes += lengthBytes + message.length
    if (this.#handshakeBytes > handshakeBytesMax)
      throw new MalformedError(`handshake: more than ${handshakeBytesMax} bytes`)
    this.#unread.push(message)
    this.#wakeHandshake()
  }

  #closed(): void {
    this.#isClosed = true
    this.#wakeHandshake()
    this.#listener.closed()
  }
}

function decrypt({ receiving }: TransportCiphers, message: Uint8Array): Uint8Array {
  if (message.length <= tagBytes) throw new MalformedError('message: it is empty')
  return receiving.decrypt(message)
}
