// The protocol between a relay and its clients. A client names its room in the relay's URL, and joins with a `hello`
// greeting, which travels with the end of its handshake. The relay's first message is a `here` greeting. Up to that point,
// nothing may ever change. If the versions differ, the two stay connected but exchange only further greetings.

import { bool, bytesOf, type Infer, list, peer, uint, variantOf } from '../../engine/core/schema.ts'
import { adapterMessageBytesMax, roomMembersMax } from '../transport/network-adapter.ts'

/** The `error` of a room's `relay-change` event when two running peers have one identity. The one that joined first stays in the room. */
export const duplicateIdentityErrors = {
  replaced: 'another peer has joined with this identity, so this one is reconnecting',
  yielded: 'another peer was already using this identity, so this one will not reconnect',
} as const
/** Follows the `hello` of a client that has just been `replaced`. It proves that the replaced connection was not stale. */
export const reclaimFlag = 1
/** Either end gives up on a connection after this much silence. It outlasts a blackout of 30 seconds. */
export const relaySilenceMsMax = 45_000
/** Leaves room for a peer ID next to the largest adapter message. */
export const relayMessageBytesMax = adapterMessageBytesMax + 512

/**
 * Adds the room to a relay's URL, where a load balancer can route by it. URLs end up in access logs, so this must be
 * the rendezvous ID, which does not depend on the password.
 */
export function urlOfRoom(relayUrl: string, rendezvousId: string): string {
  const url = new URL(relayUrl)
  url.searchParams.set('room', rendezvousId)
  return url.href
}

/** A relay URL with this query says that its load balancer also has a backup relay for each room. */
export const primaryPoolQuery = '?pool=primary'

/** Returns the URL of the backup relay, or null if there is none. */
export function backupUrlOf(relayUrl: string): string | null {
  const url = new URL(relayUrl)
  if (url.searchParams.get('pool') !== 'primary') return null
  url.searchParams.set('pool', 'backup')
  return url.href
}

/** Returns null unless the URL names exactly one room: with two, a load balancer and the relay could disagree. */
export function roomIdInUrl(url: string): string | null {
  const rooms = new URLSearchParams(/\?(.*)/.exec(url)?.[1]).getAll('room')
  return rooms.length === 1 && /^[0-9a-f]{64}$/.test(rooms[0]!) ? rooms[0]! : null
}

/** Messages do not name their sender, because the Noise handshake has already authenticated it. */
export const relayClientMessage = variantOf({
  message: { to: peer, bytes: bytesOf(adapterMessageBytesMax) },
  /** Browsers hide WebSocket pings from the page, so clients need their own to detect a dead relay. */
  ping: {},
})

export const relayServerMessage = variantOf({
  /** Confirms that the client has joined. Only `incompatible` notices precede it. */
  members: { peers: list(peer, roomMembersMax) },
  joined: { peer },
  /** The member's connection has ended, and it may be back soon. */
  left: { peer },
  message: { from: peer, bytes: bytesOf(adapterMessageBytesMax) },
  /** Also sent unasked during an upload, since the client's pings are then stuck behind its data. */
  pong: {},
  /** Sent instead of `members` if the room has no space left. */
  full: {},
  /** Sent instead of `left` if the member has left on purpose or closed its page. */
  departed: { peer },
  /** Sent instead of `joined` for a client of another version. It cannot be reached, and later leaves like a member. */
  incompatible: { peer, version: uint },
  /** The last message on a connection whose identity has joined again. The client reconnects, unless that join had the `reclaimFlag`. */
  replaced: { isReclaim: bool },
})

export type RelayClientMessage = Infer<typeof relayClientMessage>
export type RelayServerMessage = Infer<typeof relayServerMessage>
