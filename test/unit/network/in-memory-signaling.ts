// Manual connections in one process: the ICE user name of a description identifies the connection, its password the
// remote side.

import { InvitationError } from '../../../src/network/discovery/invitations/invitation-error.ts'
import type { ManualConnection } from '../../../src/network/discovery/invitations/manual-signaling.ts'
import type { ConnectionEndpoint } from '../../../src/network/discovery/invitations/text-format.ts'
import { BufferedPortListener, type Port } from '../../../src/network/transport/message-ports/message-port.ts'

export class InMemorySignaling {
  /** Answers are accepted, but no connection opens. */
  isCut = false
  /** No ICE candidates are found. */
  isOffline = false
  readonly #calls = new Map<string, MemoryPort>()
  readonly #opened = new Map<string, (port: Port) => void>()

  call(): ManualConnection {
    const user = `user${this.#calls.size}`
    const own = new MemoryPort()
    this.#calls.set(user, own)
    const port = new Promise<Port>(resolve => this.#opened.set(user, resolve))
    return {
      port,
      createOffer: async () => this.#gather(user),
      acceptOffer: async ({ description }) => {
        own.far = this.#calls.get(description.usernameFragment)!
        return this.#gather(user)
      },
      acceptAnswer: async ({ description }) => {
        if (this.isCut) return
        own.far = this.#calls.get(description.usernameFragment)!
        for (const one of [user, description.usernameFragment]) this.#opened.get(one)!(this.#calls.get(one)!)
      },
      close: () => own.close(),
    }
  }

  #gather(user: string): ConnectionEndpoint {
    if (this.isOffline) throw new InvitationError('unreachable', 'invitation: no ICE candidates')
    return signalOf(user)
  }
}

export const signalOf = (user: string): ConnectionEndpoint => ({
  description: {
    usernameFragment: user,
    icePassword: 'password',
    fingerprint: new Uint8Array(32).fill(7),
    setup: 'actpass',
  },
  candidates: [{ kind: 'v4', address: Uint8Array.of(192, 168, 1, 7), port: 50_000, isServerReflexive: false }],
})

class MemoryPort implements Port {
  readonly bufferedBytes = 0
  far: MemoryPort | null = null
  readonly #inbox = new BufferedPortListener()

  send(bytes: Uint8Array): void {
    const { far } = this
    queueMicrotask(() => far?.arrived(bytes))
  }

  listen(...listener: Parameters<Port['listen']>): void {
    this.#inbox.listen(...listener)
  }

  arrived(bytes: Uint8Array): void {
    this.#inbox.message(bytes)
  }

  close(): void {
    const { far } = this
    this.far = null
    this.#inbox.closed()
    queueMicrotask(() => far?.close())
  }
}
