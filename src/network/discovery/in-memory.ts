// Network adapters between peers in one process, for tests and single-page demos.

import { assert } from '../../engine/core/assert.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { VersionTracker } from '../base/versions/version-tracker.ts'
import {
  adapterMessageBytesMax,
  assertMessageFits,
  type NetworkAdapter,
  type NetworkAdapterListener,
} from '../transport/network-adapter.ts'

/** Connects its adapters, and can simulate a partition or peers of different versions. */
export class InMemoryNetwork {
  readonly #listeners = new Map<PeerId, NetworkAdapterListener>()
  readonly #versions = new Map<PeerId, VersionTracker>()
  /** One side of the current partition; empty when there is none. */
  #partitioned: ReadonlySet<PeerId> = new Set()

  /** Separates these peers from all others until `heal`. */
  partition(peers: Iterable<PeerId>): void {
    this.#partitioned = new Set(peers)
    this.#notifyPeersChanged()
  }

  heal(): void {
    this.partition([])
  }

  /** Adapters with different wire versions report each other instead of connecting. */
  adapter(
    self: PeerId,
    { wireVersion }: { readonly wireVersion?: number | undefined } = {},
  ): NetworkAdapter & { readonly versions: VersionTracker } {
    const versions = new VersionTracker(wireVersion)
    return {
      self,
      versions,
      messageBytesMax: adapterMessageBytesMax,
      peers: () => this.#reachablePeers(self),
      send: (to, bytes) => this.#send(self, to, bytes),
      open: listener => this.#openAdapter(self, listener, versions),
    }
  }

  #reachablePeers(self: PeerId): PeerId[] {
    return [...this.#listeners.keys()].filter(peer => this.#canReach(self, peer))
  }

  #canReach(from: PeerId, to: PeerId): boolean {
    return this.#canGreet(from, to) && this.#versions.get(from)!.own === this.#versions.get(to)!.own
  }

  #canGreet(from: PeerId, to: PeerId): boolean {
    const areOpen = this.#listeners.has(from) && this.#listeners.has(to)
    return areOpen && from !== to && this.#partitioned.has(from) === this.#partitioned.has(to)
  }

  #openAdapter(self: PeerId, listener: NetworkAdapterListener, versions: VersionTracker): () => void {
    assert(!this.#listeners.has(self), 'a network adapter can only be open once')
    this.#listeners.set(self, listener)
    this.#versions.set(self, versions)
    this.#notifyPeersChanged()
    return () => {
      if (this.#listeners.get(self) !== listener) return
      this.#listeners.delete(self)
      this.#versions.delete(self)
      versions.report(this, [])
      this.#notifyPeersChanged()
    }
  }

  #send(from: PeerId, to: PeerId, bytes: Uint8Array): undefined {
    assertMessageFits(bytes)
    const listener = this.#listeners.get(to)
    if (listener === undefined || !this.#canReach(from, to)) return
    const copy = bytes.slice()
    queueMicrotask(() => {
      if (this.#listeners.get(to) === listener) listener.receive(from, copy)
    })
  }

  #notifyPeersChanged(): void {
    for (const [peer, listener] of this.#listeners) {
      queueMicrotask(() => {
        if (this.#listeners.get(peer) !== listener) return
        this.#reportVersions(peer)
        if (this.#listeners.get(peer) === listener) listener.peersChanged(this.#reachablePeers(peer))
      })
    }
  }

  #reportVersions(self: PeerId): void {
    const versions = this.#versions.get(self)!
    const others = [...this.#versions].filter(([id, { own }]) => own !== versions.own && this.#canGreet(self, id))
    versions.report(
      this,
      others.map(([id, { own }]) => ({ kind: 'peer', id, version: own })),
    )
  }
}
