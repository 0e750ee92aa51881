// Hosts are the members that stay on the Nostr relays to admit newcomers. Everyone else leaves the relays once
// connected, so that a class publishes few events.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { KnownPages } from './known-pages.ts'

/** Tolerates one host that has left and one that is slow. */
export const hostsMax = 3
/** A peer that is still alone after this long tries twice as many hosts, since announced peers may be unreachable. */
export const hostTimeoutMs = 15_000
/** Gives a member time to connect to everyone before it leaves the relays. */
export const lingerMs = 20_000

/** The members with the lowest ids, so that all members agree without a message. */
export const hostsAmong = (peers: Iterable<PeerId>, count = hostsMax): PeerId[] => [...peers].sort().slice(0, count)

/** One page's view of who the hosts are. */
export class HostElection {
  readonly #self: PeerId
  readonly #pages: KnownPages
  #members: readonly PeerId[] = []
  #aloneSinceMs = performance.now()

  constructor(self: PeerId, pages: KnownPages) {
    this.#self = self
    this.#pages = pages
  }

  get isAlone(): boolean {
    return this.#members.length === 0
  }

  get hostCount(): number {
    const aloneMs = this.isAlone ? performance.now() - this.#aloneSinceMs : 0
    return hostsMax * 2 ** Math.floor(aloneMs / hostTimeoutMs)
  }

  /**
   * True if no lower ID is known to use the relays. Members may have joined by invitation, or be unable to reach Nostr.
   */
  get isFirstOnRelays(): boolean {
    return !this.#members.some(member => member < this.#self && this.#pages.hasPageOf(member))
  }

  setMembers(members: readonly PeerId[]): void {
    if (!this.isAlone && members.length === 0) this.#aloneSinceMs = performance.now()
    this.#members = members
  }

  /** Once we are connected, only actual members count, because anyone can announce an ID. */
  get isHost(): boolean {
    const others = this.isAlone ? this.#pages.recentPeers() : this.#members
    const isLow = hostsAmong(new Set([this.#self, ...others]), this.hostCount).includes(this.#self)
    return isLow || (!this.isAlone && this.isFirstOnRelays)
  }
}
