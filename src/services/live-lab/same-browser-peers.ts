// Detects which peers are tabs of the same browser: only those receive messages on a BroadcastChannel.

import type { PeerId } from '../../engine/core/ids.ts'

interface DiscoveryMessage {
  readonly id: string
  readonly isAsking: boolean
}

export class SameBrowserPeers {
  readonly #self: PeerId
  readonly #ids = new Set<string>()
  readonly #channel: BroadcastChannel | null

  constructor(self: PeerId, changed: () => void) {
    this.#self = self
    this.#channel = typeof BroadcastChannel === 'undefined' ? null : new BroadcastChannel('tabswarm neighbors')
    if (this.#channel === null) return
    this.#channel.onmessage = ({ data }: MessageEvent<unknown>) => {
      const { id, isAsking } = (data ?? {}) as Partial<DiscoveryMessage>
      if (typeof id !== 'string') return
      if (isAsking === true) this.#announce(false)
      if (this.#ids.has(id)) return
      this.#ids.add(id)
      changed()
    }
    this.#announce(true)
  }

  has(peer: PeerId): boolean {
    return this.#ids.has(peer)
  }

  close(): void {
    this.#channel?.close()
  }

  #announce(isAsking: boolean): void {
    this.#channel?.postMessage({ id: this.#self, isAsking } satisfies DiscoveryMessage)
  }
}
