// Notices that the relay which serves this page has a new key. Its pages use its ID as their site, so they move to other rooms.

import { isRelayId, relaysOfPage, siteOfPage } from '../../network/discovery/site.ts'
import type { RoomPurpose } from './page-link.ts'
import { loadText, saveText } from './web-storage.ts'

/**
 * - `while-open`: this page stays in its room, but pages that load from now on join another.
 * - `since-last-visit`: this page is in another room than the one in which the browser saved its data.
 */
export type RelayKeyChange = 'while-open' | 'since-last-visit'

export class RelayKeyTracker {
  readonly #pageSite = siteOfPage()
  /** Null if the page's site does not depend on a relay's key. */
  readonly #relayUrl = isRelayId(this.#pageSite) ? (relaysOfPage()[0] ?? null) : null
  readonly #area: 'localStorage' | 'sessionStorage'
  readonly #storageKey: string
  #relayId = this.#pageSite
  #dismissedId = this.#pageSite
  #wasDifferent = false

  constructor(purpose: RoomPurpose, roomSite: string) {
    // A class keeps its room, so a new key is news only to a tab that was in it.
    this.#area = purpose === 'class' ? 'sessionStorage' : 'localStorage'
    this.#storageKey = `tabswarm site of ${purpose} at ${this.#relayUrl}`
    // A lab or a figure saves nothing that a later visit would miss, and an old link still leads to its old room.
    const isAffected = purpose === 'class' || (!purpose.includes(' ') && roomSite === this.#pageSite)
    if (this.#relayUrl === null || !isAffected) return
    const remembered = loadText(this.#area, this.#storageKey)
    this.#wasDifferent = isRelayId(remembered) && remembered !== this.#pageSite
    if (!this.#wasDifferent) this.#remember()
  }

  get change(): RelayKeyChange | null {
    if (this.#relayId !== this.#pageSite && this.#relayId !== this.#dismissedId) return 'while-open'
    return this.#wasDifferent ? 'since-last-visit' : null
  }

  /** The room has joined the relay at this URL. */
  observe(url: string, relayId: string | null): void {
    if (url === this.#relayUrl && relayId !== null) this.#relayId = relayId
  }

  /** Until then, every visit reports the change, unless the relay has its earlier key back. */
  dismiss(): void {
    if (this.#wasDifferent) this.#remember()
    this.#wasDifferent = false
    this.#dismissedId = this.#relayId
  }

  #remember(): void {
    saveText(this.#area, this.#storageKey, this.#pageSite)
  }
}
