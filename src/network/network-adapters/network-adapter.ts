// Network adapter: the interface that carries messages between the members of a room, over memory, a BroadcastChannel,
// a relay or libp2p. Every implementation passes the acceptance suite of the guarantees L1 to L8,
// test/unit/network/network-adapters/network-adapter.acceptance.ts.

import { assert } from '../../engine/core/assert.ts'
import type { PeerId } from '../../engine/core/ids.ts'

/** 256 KiB: the largest data channel message that Chromium and Firefox accept. Larger data needs a stream. */
export const adapterMessageBytesMax = 262_144
/** A class of sixty, with a second tab each. */
export const adapterPeersMax = 128

/** How the messages of a peer travel: `direct`, `others`, or the name of the signaling adapter that tunnels the data: `tabs`, `relay`, `invitation`, `member`. */
export type PeerRoute = string

export const directRoute: PeerRoute = 'direct'
/** No connection: broadcasts are forwarded by other members, and a message to the peer opens a connection. */
export const viaOtherPeers: PeerRoute = 'others'
/** A connection that is tunnelled through a member with which both peers are connected. */
export const viaMember: PeerRoute = 'member'

/** Up to thirteen members form a full mesh, with twelve connections each: nobody is reached `viaOtherPeers`. */
export const fullMeshNeighboursMax = 12

/** Whether to open a connection to a discovered peer: in any case, if the room's topology calls for it, or not at all. */
export type DialRule = 'always' | 'topology' | 'never'

export interface NetworkAdapterListener {
  receive(from: PeerId, bytes: Uint8Array): void
  /** Called with all other members whenever they change. */
  peersChanged(peers: readonly PeerId[]): void
  /** Asks an adapter that has `accept` to deliver only as much as key exchanges need from peers that are not accepted. */
  readonly requiresAcceptance?: boolean
}

/**
 * L1 Open adapters discover each other, and never themselves.
 * L2 A message arrives unchanged, and in the order in which its sender sent it.
 * L3 It arrives exactly once, and only at the peer it was sent to.
 * L4 A message to an unknown peer is dropped without an error.
 * L5 A closed adapter receives nothing more, and the others stop listing it.
 * L6 A closed adapter can be opened again.
 * L7 A message over the size limit throws.
 * L8 A promise returned by `send` always settles, even when the receiver leaves.
 */
export interface NetworkAdapter {
  readonly self: PeerId
  /** `adapterMessageBytesMax`, less the overhead of wrappers such as encryption. */
  readonly messageBytesMax: number
  peers(): readonly PeerId[]
  /** A returned promise asks the caller to wait before sending more to this peer. */
  send(to: PeerId, bytes: Uint8Array): Promise<void> | undefined
  /** See `requiresAcceptance`. It takes effect before what is sent next arrives, and lasts while the peer is listed. */
  acceptPeer?(peer: PeerId): void
  /** Starts to send and receive; the returned function closes the adapter. An adapter is open once at a time. */
  open(listener: NetworkAdapterListener): () => void
}

export function assertMessageFits(bytes: Uint8Array, bytesMax: number = adapterMessageBytesMax): void {
  if (bytes.length > bytesMax) {
    throw new RangeError(`message: expected at most ${bytesMax} bytes, got ${bytes.length}`)
  }
}

export interface AdapterSession extends Pick<NetworkAdapter, 'peers' | 'send'> {
  close(): void
}

export interface SessionAdapter<Session> extends NetworkAdapter {
  /** Null while the adapter is closed. */
  session(): Session | null
}

/** Makes an adapter of a class whose instance is one session: the time from opening the adapter to closing it. */
export function sessionAdapter<Session extends AdapterSession>(
  self: PeerId,
  messageBytesMax: number,
  openSession: (listener: NetworkAdapterListener) => Session,
): SessionAdapter<Session> {
  let session: Session | null = null
  return {
    self,
    messageBytesMax,
    session: () => session,
    peers: () => session?.peers() ?? [],
    send(to, bytes) {
      assertMessageFits(bytes, messageBytesMax)
      return session?.send(to, bytes)
    },
    open(listener) {
      assert(session === null, 'a network adapter can only be open once')
      const opened = openSession(listener)
      session = opened
      return () => {
        opened.close()
        if (session === opened) session = null
      }
    },
  }
}
