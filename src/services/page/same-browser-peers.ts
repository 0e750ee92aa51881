// Detects which peers run in this browser: only those receive messages on a BroadcastChannel.

import type { PeerId } from '../../engine/core/ids.ts'

interface DiscoveryMessage {
  readonly id: string
  readonly isAsking: boolean
}

export class SameBrowserPeers {
  readonly #own = new Set<PeerId>()
  readonly #others = new Set<string>()
  readonly #channel: BroadcastChannel | null

  constructor(changed: () => void) {
    this.#channel = typeof BroadcastChannel === 'undefined' ? null : new BroadcastChannel('tabswarm neighbors')
    if (this.#channel === null) return
    this.#channel.onmessage = ({ data }: MessageEvent<unknown>) => {
      const { id, isAsking } = (data ?? {}) as Partial<DiscoveryMessage>
      if (typeof id !== 'string') return
      if (isAsking === true) for (const own of this.#own) this.#post({ id: own, isAsking: false })
      if (this.#others.has(id)) return
      this.#others.add(id)
      changed()
    }
  }

  /** Announces a peer of this page, and asks the other tabs for theirs. */
  add(own: PeerId): this {
    this.#own.add(own)
    this.#post({ id: own, isAsking: true })
    return this
  }

  has(peer: PeerId): boolean {
    return this.#others.has(peer)
  }

  close(): void {
    this.#channel?.close()
  }

  #post(message: DiscoveryMessage): void {
    this.#channel?.postMessage(message)
  }
}
