// A bounded table of the pages of other versions that were recently heard on the Nostr relays.

import { startTimeout } from '../../base/async/unthrottled-timers.ts'
import { addAsLatest, setAsLatest } from '../../base/limits/least-recently-used.ts'
import type { Greeting } from '../../base/versions/greeting.ts'
import type { VersionTracker } from '../../base/versions/version-tracker.ts'
import { adapterPeersMax } from '../../transport/network-adapter.ts'
import { peerExpiryMs } from './announcement-times.ts'

/** Pages are listed by the Nostr key that signed their events, so nobody can say goodbye for another page. */
export class IncompatiblePages {
  readonly #versions: VersionTracker
  /** Least recently heard first. */
  readonly #pages = new Map<string, Greeting & { readonly expiresMs: number }>()
  /** Relays reorder events, so a page's greeting can arrive after its goodbye. */
  readonly #left = new Set<string>()
  #cancelExpiry = () => {}

  constructor(versions: VersionTracker) {
    this.#versions = versions
  }

  get isEmpty(): boolean {
    return this.#pages.size === 0
  }

  record(publicKey: string, { type, from, version }: Greeting): void {
    if (type === 'bye') addAsLatest(this.#left, publicKey, adapterPeersMax)
    const page = { type, from, version, expiresMs: performance.now() + peerExpiryMs }
    if (this.#left.has(publicKey)) this.#pages.delete(publicKey)
    else setAsLatest(this.#pages, publicKey, page, adapterPeersMax)
    this.#report()
  }

  clear(): void {
    this.#pages.clear()
    this.#report()
  }

  #report(): void {
    const nowMs = performance.now()
    for (const [publicKey, { expiresMs }] of this.#pages) if (expiresMs <= nowMs) this.#pages.delete(publicKey)
    const pages = [...this.#pages.values()]
    this.#cancelExpiry()
    if (pages[0] !== undefined) this.#cancelExpiry = startTimeout(pages[0].expiresMs - nowMs, () => this.#report())
    this.#versions.report(
      this,
      pages.map(({ from, version }) => ({ kind: 'peer', id: from, version })),
    )
  }
}
