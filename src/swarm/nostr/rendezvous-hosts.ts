// Hosts of a room that meets over Nostr: the members that stay on the relays and connect newcomers. All others leave the
// relays once they are connected, so that a class sends few events.

import type { PeerId } from '../../core/ids.ts'

/** One may leave and one may be slow. */
export const hostsMax = 3
/** A peer that stays alone this long expects twice as many hosts, because ids that are only announced can be invented. */
export const hostTimeoutMs = 15_000
/** Time for a member to connect with everybody before it leaves the relays. */
export const lingerMs = 20_000

/** The members with the lowest ids, so that all members agree without a message. */
export const hostsAmong = (peers: Iterable<PeerId>, count = hostsMax): PeerId[] => [...peers].sort().slice(0, count)
