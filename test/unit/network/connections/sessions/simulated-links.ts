// A full mesh of in-memory links under real peer sessions, for tests with fake timers. Links can be slow, stall or break.

import type { PeerId } from '../../../../../src/engine/core/ids.ts'
import {
  type LinkAdapter,
  type LinkListener,
  type PeerSessionAdapter,
  peerSessions,
} from '../../../../../src/network/connections/sessions/peer-sessions.ts'
import { adapterMessageBytesMax } from '../../../../../src/network/transport/network-adapter.ts'
import { SimulatedPipe } from '../../simulated-pipe.ts'

export class SimulatedLinks {
  /** The one-way delay of the next message. Messages never overtake each other. */
  delayMs: (from: PeerId, to: PeerId) => number = () => 1
  bytesPerSecond = Number.POSITIVE_INFINITY
  /** Peers in a blackout. What they send or are sent waits until they are back. */
  readonly silent = new Set<PeerId>()
  readonly #listeners = new Map<PeerId, LinkListener>()
  /** By sender and receiver. */
  readonly #pipes = new Map<string, SimulatedPipe>()

  /** Opening a second adapter with the same ID is like reloading after a crash. */
  adapter(self: PeerId): PeerSessionAdapter {
    return peerSessions(this.links(self))
  }

  /** What the sessions run on. */
  links(self: PeerId): LinkAdapter {
    let own: LinkListener | undefined
    const isOpen = () => own !== undefined && this.#listeners.get(self) === own
    const resume = () => {
      if (own === undefined || isOpen()) return
      this.#listeners.set(self, own)
      queueMicrotask(() => {
        for (const peer of this.#listeners.keys()) if (peer !== self) this.replaceLink(self, peer)
      })
    }
    const suspend = () => {
      if (!isOpen()) return
      for (const peer of this.#peersOf(self)) {
        this.#closePipe(peer, self)
        this.#pipes.get(`${self} ${peer}`)?.send(0, () => {
          this.#closePipe(self, peer)
          this.#notify(peer)
        })
      }
      this.#notify(self)
      this.#listeners.delete(self)
    }
    return {
      self,
      messageBytesMax: adapterMessageBytesMax,
      peers: () => this.#peersOf(self),
      send: (to, bytes) => void (isOpen() && this.#send(self, to, bytes)),
      setStalled: () => {},
      hangUp: peer => isOpen() && this.replaceLink(self, peer),
      suspend,
      resume,
      open: listener => {
        own = listener
        resume()
        return suspend
      },
    }
  }

  /** Loses whatever is in flight between two peers, as a change of route does. */
  replaceLink(one: PeerId, other: PeerId): void {
    const directions = [
      [one, other],
      [other, one],
    ] as const
    for (const [from, to] of directions) this.#closePipe(from, to)
    for (const peer of [one, other]) this.#notify(peer)
    if (!this.#listeners.has(one) || !this.#listeners.has(other)) return
    for (const [from, to] of directions) {
      const conditions = () => ({ delayMs: this.delayMs(from, to), bytesPerSecond: this.bytesPerSecond })
      this.#pipes.set(
        `${from} ${to}`,
        new SimulatedPipe(conditions, () => !this.silent.has(from) && !this.silent.has(to)),
      )
    }
    for (const peer of [one, other]) this.#notify(peer)
  }

  /** For reporting what a real adapter would, such as a departure. */
  listenerOf(peer: PeerId): LinkListener {
    return this.#listeners.get(peer)!
  }

  #send(from: PeerId, to: PeerId, bytes: Uint8Array): void {
    const pipe = this.#pipes.get(`${from} ${to}`)
    const fragmentBytes = Math.min(bytes.length, this.bytesPerSecond / 2)
    let remaining = bytes.length
    for (; remaining > fragmentBytes; remaining -= fragmentBytes)
      pipe?.send(fragmentBytes, () => this.#listeners.get(to)?.receiving?.(from))
    pipe?.send(remaining, () => this.#listeners.get(to)?.receive(from, bytes.slice()))
  }

  #closePipe(from: PeerId, to: PeerId): void {
    this.#pipes.get(`${from} ${to}`)?.close()
    this.#pipes.delete(`${from} ${to}`)
  }

  #peersOf(self: PeerId): PeerId[] {
    return [...this.#pipes.keys()]
      .filter(key => key.endsWith(` ${self}`))
      .map(key => key.slice(0, -self.length - 1) as PeerId)
  }

  #notify(peer: PeerId): void {
    this.#listeners.get(peer)?.peersChanged(this.#peersOf(peer))
  }
}
