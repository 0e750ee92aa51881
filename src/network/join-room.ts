// Entry point for pages: `joinRoom` creates the identity and the libp2p node of this tab, sets up all network adapters
// and opens a room.

import { assert } from '../engine/core/assert.ts'
import type { PeerId } from '../engine/core/ids.ts'
import type { Schema } from '../engine/core/schema.ts'
import { listenForPageClose } from './async/page-close.ts'
import { type Libp2pNetworkAdapter, libp2pNetworkAdapter } from './connections/libp2p-network-adapter.ts'
import type { RelaySignaling, RelaySignalingOptions } from './connections/relay-signaling.ts'
import { isSignedBy, peerIdOfKey } from './identity/ed25519-key-pair.ts'
import {
  browserSeedStore,
  claimIdentity,
  type SeedStore,
  type TabIdentity,
  temporaryIdentity,
} from './identity/tab-identity.ts'
import { invitationAdapter } from './invitations/network-adapter.ts'
import { createLibp2pNode } from './libp2p/node.ts'
import type { WebSocketFactory } from './libp2p/web-socket-transport.ts'
import { broadcastChannelAdapter } from './network-adapters/broadcast-channel.ts'
import type { MeetAnywhereOptions, MeetingAnywhere } from './nostr/meet-anywhere.ts'
import { type SignalingProtection, signalingProtection } from './password/signaling-protection.ts'
import { RecordStore } from './records/store.ts'
import { deriveRoomKeys, type RoomKeys } from './room/keys.ts'
import type { RoomLimits } from './room/limits.ts'
import { lingeringAdapter } from './room/lingering-adapter.ts'
import { Room } from './room/room.ts'
import { baseUrlOfPage, relayMetaName, siteOfPage } from './room/site.ts'
import type { OwnerKey } from './roster/owner-key.ts'
import type { Ownership } from './roster/ownership.ts'
import type { SignalingAdapter } from './webrtc/dialer.ts'
import {
  type IceOptions,
  type PreparedPeerConnection,
  preparePeerConnection,
} from './webrtc/prepared-peer-connection.ts'

export const roomNameLengthMax = 256

/** They tell a browser its public address. */
const publicStunServers: readonly RTCIceServer[] = [
  { urls: ['stun:stun.l.google.com:19302', 'stun:stun.cloudflare.com:3478'] },
]

export type JoinOptions<Presence = unknown> = CommonJoinOptions<Presence> & (RoomByName | RoomByInvitation)

interface RoomByName {
  /** Peers that join a room of the same name on the same site meet. */
  readonly room: string
}

interface RoomByInvitation {
  /** An invitation text from `room.invite()` of another peer, which names the room. Pass it to `room.accept` next. */
  readonly invitation: string
}

export interface CommonJoinOptions<Presence = unknown> {
  /** Shown to the other members. */
  readonly name?: string
  /** The type of what members pass to `setPresence`. Values that do not match arrive as null. Default: any JSON. */
  readonly presence?: Schema<Presence>
  /** Required to join the room and to read its messages. */
  readonly password?: string
  /**
   * Gives the room an owner and a `roster`. The owner passes its `ownerKey()`, and everyone else passes that key's `id`.
   * Rooms of the same name with different owners are separate.
   */
  readonly owner?: OwnerKey | string
  /** Rooms of the same name on different sites are separate. Default: the origin and folder of the page. */
  readonly site?: string
  /** Addresses such as `wss://school.example/relay`. Default: the relay that serves this page, if any. */
  readonly relays?: readonly string[]
  /**
   * `anywhere` also finds peers on other networks, through public servers of third parties: Nostr relays, which see when
   * this computer joins, and STUN servers. Without it, no third party is contacted.
   */
  readonly meet?: 'anywhere'
  /** Addresses of other Nostr relays for `meet`. */
  readonly nostrRelays?: readonly string[]
  /**
   * STUN and TURN servers, or a function that is called for each connection, for passwords that expire. Default: none, or
   * two public STUN servers with `meet`.
   */
  readonly iceServers?: IceOptions['iceServers']
  /** `relay` hides the IP address from the other members, and needs a TURN server. */
  readonly iceTransportPolicy?: RTCIceTransportPolicy
  /** Where keys are stored. `memory` creates a new identity for every page. */
  readonly storage?: 'browser' | 'memory' | SeedStore
  /** Lets one page join a room several times. Each label gets its own identity, which survives a reload. */
  readonly identity?: string
  readonly limits?: Partial<RoomLimits>
  /** For Node 20, which has no WebSocket. */
  readonly openWebSocket?: WebSocketFactory
}

/** Of the rooms that this page is leaving. Joining one of them again waits, as it could otherwise not claim the same identity. */
const closingRooms = new Map<string, Promise<void>>()

export async function joinRoom<Presence = unknown>(options: JoinOptions<Presence>): Promise<Room<Presence>> {
  listenForPageClose()
  const { password, site = siteOfPage(), storage = 'browser' } = options
  const room = await roomNameIn(options)
  const relays = (options.relays ?? relaysInPageHead()).map(absoluteUrl)
  if (relays.length > 0 && options.openWebSocket === undefined && typeof WebSocket === 'undefined')
    throw new TypeError(
      "joinRoom: this runtime has no WebSocket. Import it from the 'ws' package and pass openWebSocket: url => new WebSocket(url)",
    )
  const seeds = storage === 'browser' ? browserSeedStore() : storage // opens in parallel with the steps below
  const { iceServers = options.meet === 'anywhere' ? publicStunServers : [], iceTransportPolicy = 'all' } = options
  const ice: IceOptions = { iceServers, iceTransportPolicy }
  const preparedConnection = preparePeerConnection(ice)
  let identity: TabIdentity | undefined
  try {
    const ownership = options.owner === undefined ? null : await loadOwnership(options.owner, storage === 'browser')
    const keys = await deriveRoomKeys({ site, room, password, owner: ownership?.shortId })
    const scope = identityScope(keys, options)
    await closingRooms.get(scope)
    identity = seeds === 'memory' ? await temporaryIdentity() : await claimIdentity({ scope, seeds })
    return await openRoom({ options, ice, room, relays, keys, ownership, identity, preparedConnection })
  } catch (error) {
    identity?.release()
    preparedConnection?.connection.close()
    throw error
  }
}

const identityScope = ({ roomId }: RoomKeys, { identity }: Pick<CommonJoinOptions, 'identity'>): string =>
  identity === undefined ? roomId : `${roomId} ${identity}`

async function roomNameIn(options: Partial<RoomByName & RoomByInvitation>): Promise<string> {
  let { room, invitation } = options
  if (invitation !== undefined && room === undefined) {
    const { roomNameInInvitation } = await import('./invitations/text-format.ts')
    room = roomNameInInvitation(invitation)
  }
  assert(typeof room === 'string', `joinRoom: expected the name of a room or an invitation, got ${typeof room}`)
  assert(room.length > 0 && room.length <= roomNameLengthMax, `room: expected 1 to ${roomNameLengthMax} characters`)
  return room
}

interface OpenRoomOptions<Presence> {
  readonly options: CommonJoinOptions<Presence>
  readonly ice: IceOptions
  readonly room: string
  readonly relays: readonly string[]
  readonly keys: RoomKeys
  readonly ownership: Ownership | null
  readonly identity: TabIdentity
  readonly preparedConnection: PreparedPeerConnection | null
}

async function openRoom<Presence>({
  options,
  ice,
  room: roomName,
  relays,
  keys,
  ownership,
  identity,
  preparedConnection,
}: OpenRoomOptions<Presence>): Promise<Room<Presence>> {
  const { rendezvousId, roomId, passwordKey } = keys
  const { name, meet, nostrRelays, limits, openWebSocket } = options
  const { privateKey } = identity
  const self = peerIdOfKey(privateKey)
  const invitations = invitationAdapter({ self, privateKey, room: roomName, ice })
  let room: Room | undefined
  const protection = await signalingProtection({
    privateKey,
    passwordKey,
    hasServers: relays.length > 0 || meet === 'anywhere',
    onWrongPassword: peer => room?.reportConnectionProblem(peer, 'it uses another password', 'otherPassword'),
    onDelay: peer => room?.reportConnectionProblem(peer, 'too many unproven passwords', 'guessLimit'),
  })
  const { local, throughServer } = protection
  const onStatus = (url: string, error: string | null) => room?.relayChanged(url, error)
  const common = { self, rendezvousId, openWebSocket, onStatus }
  const meeting =
    meet === 'anywhere' ? await openMeeting({ ...common, privateKey, relays: nostrRelays, protection }) : null
  const relaySignaling = relays.length > 0 ? await loadRelaySignaling({ ...common, relays, throughServer }) : null
  const node = await createLibp2pNode({
    privateKey,
    preparedConnection,
    ice,
    relayTransport: relaySignaling?.transport,
    signalingAdapters: dialRelay => [
      ...tabSignalingAdapters(rendezvousId, self, local),
      { name: 'invitation', adapter: local(invitations) },
      ...(relaySignaling?.adapters(dialRelay) ?? []),
      ...(meeting?.signalingAdapters ?? []),
    ],
  })
  const adapter = lingeringAdapter(
    libp2pNetworkAdapter({
      node,
      onConnectError: (peer, error) => room?.reportConnectionProblem(peer, error.message, error.failure),
    }),
  )
  const signer = { sign: (statement: Uint8Array) => privateKey.sign(statement), verify: isSignedBy }
  const opened = new Room({
    ...((await ownership?.open({ adapter, roomId, signer })) ?? {
      adapter,
      recordStore: new RecordStore({ self, roomId, signer }),
    }),
    id: roomId,
    presence: options.presence,
    ice,
    invitations,
    openGossip: async (listener, topic) => {
      const { openGossipNetwork } = await import('./gossip/gossipsub.ts')
      const name = topic === undefined ? roomId : `${roomId} ${topic.name}`
      return await openGossipNetwork({ privateKey, topic: name, meshDegree: topic?.meshDegree, listener })
    },
    ...(name !== undefined && { name }),
    ...(limits && { limits }),
  })
  room = opened
  meeting?.start(opened)
  leaveOnPageHide(opened, adapter, identity)
  reconnectWhenOnline(opened, adapter)
  opened.signal.addEventListener('abort', () => closingRooms.set(identityScope(keys, options), adapter.closed))
  // Not in a handler of `onLeave`: those of the application run before, and may take long.
  void adapter.closed.then(() => {
    closingRooms.delete(identityScope(keys, options))
    identity.release()
  })
  opened.onLeave(() => adapter.closed.then(node.stop))
  return opened
}

async function loadOwnership(owner: OwnerKey | string, isPersistent: boolean): Promise<Ownership> {
  const { browserRosterStorage, parseOwner } = await import('./roster/ownership.ts')
  return parseOwner(owner, isPersistent ? browserRosterStorage : undefined)
}

/** Loaded only by rooms that have relays. */
async function loadRelaySignaling(options: RelaySignalingOptions): Promise<RelaySignaling> {
  const { relaySignaling } = await import('./connections/relay-signaling.ts')
  return relaySignaling(options)
}

/** Loaded only by rooms that use it. */
async function openMeeting(options: MeetAnywhereOptions): Promise<MeetingAnywhere> {
  const { meetAnywhere } = await import('./nostr/meet-anywhere.ts')
  return meetAnywhere(options)
}

/** Signaling between the tabs of this browser, where BroadcastChannel exists. */
function tabSignalingAdapters(
  rendezvousId: string,
  self: PeerId,
  protect: SignalingProtection['local'],
): SignalingAdapter[] {
  if (typeof BroadcastChannel === 'undefined') return []
  return [{ name: 'tabs', adapter: protect(broadcastChannelAdapter({ channel: `tabswarm ${rendezvousId}`, self })) }]
}

/**
 * Leaves the room when the page is closed, so that the others need not wait for a timeout. The browser may keep the page for
 * its Back button, but only without connections and locks: it is a member again when it returns.
 */
function leaveOnPageHide(room: Room, adapter: Libp2pNetworkAdapter, identity: TabIdentity): void {
  const hide = ({ persisted }: PageTransitionEvent) => {
    if (!persisted) void room.leave()
    adapter.suspend() // the page will not run long enough to wait for the others
    identity.release()
  }
  const show = async ({ persisted }: PageTransitionEvent) => {
    if (!persisted) return // the first time that the page is shown
    if (!(await identity.reclaim())) return location.reload() // Another tab is this member now.
    if (room.isConnected) adapter.resume()
  }
  listenWhileJoined(room, 'pagehide', hide)
  listenWhileJoined(room, 'pageshow', show)
}

/** Skips retry delays when the network returns or changes. */
function reconnectWhenOnline(room: Room, adapter: Libp2pNetworkAdapter): void {
  const changed = ({ type }: Event) => {
    if (type === 'online') adapter.retryNow()
    room.networkChanged(type === 'online')
  }
  for (const type of ['online', 'offline'] as const) listenWhileJoined(room, type, changed)
}

/** Does nothing outside of a browser. */
function listenWhileJoined<Type extends 'pagehide' | 'pageshow' | 'online' | 'offline'>(
  room: Room,
  type: Type,
  listener: (event: WindowEventMap[Type]) => void,
): void {
  globalThis.addEventListener?.(type, listener)
  room.onLeave(() => globalThis.removeEventListener?.(type, listener))
}

function relaysInPageHead(): string[] {
  if (typeof document === 'undefined') return []
  return [...document.querySelectorAll(`meta[name="${relayMetaName}"]`)].map(meta => meta.getAttribute('content') ?? '')
}

/** Relay addresses may be relative to the page. */
const absoluteUrl = (relay: string): string =>
  typeof document === 'undefined' ? new URL(relay).href : new URL(relay, baseUrlOfPage()).href
