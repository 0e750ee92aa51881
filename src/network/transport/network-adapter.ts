// The interface that carries messages between the members of a room, whether in memory, over a BroadcastChannel,
// through a relay or over libp2p. Every implementation must pass network-adapter.acceptance.ts in the unit tests.

import { assert } from '../../engine/core/assert.ts'
import type { PeerId } from '../../engine/core/ids.ts'

/** 256 KiB: the largest data channel message that Chromium and Firefox accept. Larger data needs a stream. */
export const adapterMessageBytesMax = 262_144
/** A lecture hall of 300, with places to spare. Only a relay can introduce this many peers to each other. */
export const roomMembersMax = 320
/** The most peers that any other adapter discovers. */
export const adapterPeersMax = 128
/** A peer that is silent for this long has left. */
export const sessionTimeoutMs = 45_000

/**
 * How a peer's messages travel: `direct` or `turn` over WebRTC, `others` without a connection, or else the name of the
 * signaling adapter that tunnels them: `tabs`, `relay`, `invitation` or `member`.
 */
export type PeerRoute = string

export const directRoute: PeerRoute = 'direct'
/** A WebRTC connection through a TURN server. The dialer treats it as `directRoute`, since ICE chooses between them. */
export const turnRoute: PeerRoute = 'turn'
/** No connection: broadcasts are forwarded by other members, and a message to the peer opens a connection. */
export const viaOtherPeers: PeerRoute = 'others'
/** A tunnel between the tabs of one browser. */
export const viaTabs: PeerRoute = 'tabs'
/** A tunnel through a member that both peers are connected to. */
export const viaMember: PeerRoute = 'member'

/** Up to 13 members form a full mesh, so that none is reached `viaOtherPeers`. */
export const fullMeshNeighborsMax = 12

/** In a room with more peers than this, the links to its owner stay on their tunnels. Each WebRTC connection is costly. */
export const directAudienceMax = 40

/** Whether to open a connection to a discovered peer: in any case, if the room's topology calls for it, or not at all. */
export type DialRule = 'always' | 'topology' | 'never'

export interface NetworkAdapterListener {
  receive(from: PeerId, bytes: Uint8Array): void
  /** Called with all other members whenever they change. */
  peersChanged(peers: readonly PeerId[]): void
  /** The peer has closed its page or left the room, as opposed to losing its connection. Not every adapter can tell. */
  departed?(peer: PeerId): void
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
  /** Starts the adapter, and returns a function that closes it. It must be closed before it is opened again. */
  open(listener: NetworkAdapterListener): () => void
  /** Checks at once that the connection to the server still works, because a peer has gone silent. */
  probe?(): void
}

export function assertMessageFits(bytes: Uint8Array, bytesMax: number = adapterMessageBytesMax): void {
  if (bytes.length > bytesMax) {
    throw new RangeError(`message: expected at most ${bytesMax} bytes, got ${bytes.length}`)
  }
}

export interface AdapterSession extends Pick<NetworkAdapter, 'peers' | 'send' | 'probe'> {
  close(): void
}

export interface SessionAdapter<Session> extends NetworkAdapter {
  /** Null while the adapter is closed. */
  session(): Session | null
}

/** Builds an adapter from a session object, which lives from each `open` until the matching close. */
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
    probe: () => session?.probe?.(),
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
