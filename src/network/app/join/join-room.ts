// Entry point for pages: `joinRoom` creates the identity and the libp2p node of this tab, sets up all network adapters
// and opens a room.

import { assert } from '../../../engine/core/assert.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { openStorage, type StorageOption } from '../../../storage/open-storage.ts'
import type { KeyValueStorage, StorageError } from '../../../storage/storage.ts'
import { listenForPageClose } from '../../base/async/page-close.ts'
import type { Validator } from '../../base/encoding/validator.ts'
import { hasWebLocks } from '../../base/identity/cross-tab-lock.ts'
import { isSignedBy, peerIdOfKey } from '../../base/identity/ed25519-key-pair.ts'
import {
  claimIdentity,
  loadOrCreateSeed,
  type TabIdentity,
  temporaryIdentity,
} from '../../base/identity/tab-identity.ts'
import { VersionTracker } from '../../base/versions/version-tracker.ts'
import { type Libp2pNetworkAdapter, libp2pNetworkAdapter } from '../../connections/libp2p-network-adapter.ts'
import { type PeerSessionAdapter, peerSessions } from '../../connections/sessions/peer-sessions.ts'
import { broadcastChannelAdapter } from '../../discovery/broadcast-channel.ts'
import { invitationAdapter } from '../../discovery/invitations/network-adapter.ts'
import { type SignalingProtection, signalingProtection } from '../../discovery/password/signaling-protection.ts'
import type { RelayTransport } from '../../discovery/relay-status.ts'
import { siteOfPage } from '../../discovery/site.ts'
import type { RoomLimits } from '../../room/limits.ts'
import type { RoomAddress, ServerOptions } from '../../room/link.ts'
import { RecordStore } from '../../room/records/store.ts'
import { Room } from '../../room/room.ts'
import type { Libp2pSetup, RoomLibp2p } from '../../room/room-libp2p.ts'
import type { OwnerKey } from '../../room/roster/owner-key.ts'
import { createLibp2pNode } from '../../transport/libp2p/node.ts'
import type { WebSocketFactory } from '../../transport/libp2p/relay-transport.ts'
import { viaTabs } from '../../transport/network-adapter.ts'
import type { SignalingAdapter } from '../../transport/webrtc/dialer.ts'
import {
  type IceOptions,
  type PreparedPeerConnection,
  preparePeerConnection,
} from '../../transport/webrtc/prepared-peer-connection.ts'
import { deriveRoomKeys, type RoomKeys } from './keys.ts'
import type { Ownership } from './ownership.ts'
import { RoomServers, relayUrlsOf } from './room-servers.ts'

export const roomNameLengthMax = 256

/** They tell a browser its public address. */
const publicStunServers: readonly RTCIceServer[] = [
  { urls: ['stun:stun.l.google.com:19302', 'stun:stun.cloudflare.com:3478'] },
]

const noIceServers: readonly RTCIceServer[] = []

/** Options for `joinRoom`. Identify the room with one of `room`, `link` or `invitation`. */
export type JoinOptions<Presence = unknown, Libp2p = unknown> = CommonJoinOptions<Presence, Libp2p> &
  (RoomByName | RoomByLink | RoomByInvitation)

interface RoomByName {
  /** The room's name. Peers meet if they use the same name, `site`, `owner`, and `key` or `password`. */
  readonly room: string
}

interface RoomByLink {
  /**
   * A link from an element or from `roomLink(room)`. It supplies the room's name, `site`, `owner` and `key`, and perhaps its `password`;
   * options that you pass take precedence. Node also uses its `relays`, whereas a page only ever uses its own.
   */
  readonly link: string
}

interface RoomByInvitation {
  /** An invitation from another peer's `room.invite()`. After joining, pass the same text to `room.accept`. */
  readonly invitation: string
}

export interface CommonJoinOptions<Presence = unknown, Libp2p = unknown> extends ServerOptions {
  /** The display name that other members see. */
  readonly name?: string
  /** The schema for presence values. Values that do not match arrive as null. By default, any JSON is accepted. */
  readonly presence?: Validator<Presence>
  /**
   * A random secret from `newRoomKey()`, which the room's links contain. Only peers that have it can join the room or read its
   * messages. Joining is faster than with a `password`. A room cannot have both.
   */
  readonly key?: string
  /** A secret that people choose and type. Only peers that know it can join the room or read its messages. */
  readonly password?: string
  /**
   * Gives the room an owner and a `roster`. The owner passes its `ownerKey()`, and everyone else passes that key's `id`.
   * Rooms of the same name with different owners are separate.
   */
  readonly owner?: OwnerKey | string
  /** A namespace that separates your rooms from other apps' rooms. Defaults to the page's origin and folder. */
  readonly site?: string
  /** Nostr relays to use for `meet`. Defaults to those in the page's `tabswarm-nostr-relays` meta tag, or else to public ones. */
  readonly nostrRelays?: readonly string[]
  /**
   * STUN and TURN servers. If their credentials expire, pass a function, which is called for each connection. By default
   * there are none, unless `meet` is set, which adds two public STUN servers.
   */
  readonly iceServers?: IceOptions['iceServers']
  /** Set to `relay` to hide the user's IP address from other members. This requires a TURN server. */
  readonly iceTransportPolicy?: RTCIceTransportPolicy
  /**
   * Where to save this peer's key and the data of the room's services. Defaults to `browser`, which is IndexedDB. With `memory`,
   * every page load starts afresh with a new identity.
   */
  readonly storage?: StorageOption
  /** A fixed identity, for callers that ensure by themselves that only one peer uses it. @internal */
  readonly seed?: Uint8Array
  /** Lets one page join a room several times. Each label gets its own identity, which survives a reload. */
  readonly identity?: string
  /**
   * The caller holds a lock for `identity`, so the label always gives the same key. Where locks can be lost, saving is fenced.
   * Either side aborts this controller when it learns that another tab has taken over, and the room then falls silent. @internal
   */
  readonly superseded?: AbortController
  /** Overrides the limits on each member's traffic, processing time and memory. */
  readonly limits?: Partial<RoomLimits>
  /** Adds `room.libp2p`. Pass `libp2pNode()` from `tabswarm/libp2p`, with any stock services and transports. */
  readonly libp2p?: Libp2pSetup<Libp2p>
  /** Opens a WebSocket to a relay. Node.js 20 needs this because it has no global `WebSocket`. */
  readonly openWebSocket?: WebSocketFactory
  /** The ways in which to reach relays. By default, a room tries a WebSocket, and falls back to `polling`, which is plain HTTP. */
  readonly relayTransports?: readonly [RelayTransport, ...RelayTransport[]]
  /** Lets a test pose as another release. @internal */
  readonly wireVersion?: number | undefined
}

/** Of the rooms that this page is leaving. Joining one of them again waits, as it could otherwise not claim the same identity. */
const closingRooms = new Map<string, Promise<void>>()

export async function joinRoom<Presence = unknown>(options: JoinOptions<Presence>): Promise<Room<Presence>> {
  listenForPageClose()
  if ('link' in options) {
    const { joinOptionsOfLink } = await import('../../room/link.ts')
    const { link: _, ...own } = options
    // `password: undefined` must not drop the link's password, or we would join the unprotected room of the same name.
    const defined = Object.fromEntries(Object.entries(own).filter(([, value]) => value !== undefined)) as typeof own
    return await joinRoom({ ...joinOptionsOfLink(options), ...defined })
  }
  const { password, key, site = siteOfPage() } = options
  const room = await roomNameIn(options)
  if (options.libp2p !== undefined && typeof options.libp2p.start !== 'function')
    throw new TypeError("libp2p: expected the result of libp2pNode(options), which 'tabswarm/libp2p' exports")
  const relays = relayUrlsOf(options, options.openWebSocket)
  const opening = openStorage(options.storage) // It opens in parallel with the steps below, which await it.
  opening.catch(() => {})
  let joined: Room<Presence> | undefined
  const ice = iceOptionsOf(options, () => (joined?.address ?? options).meet === 'anywhere')
  const preparedConnection = preparePeerConnection(ice)
  let identity: TabIdentity | undefined
  let libp2p: RoomLibp2p<unknown> | undefined
  try {
    const ownership = options.owner === undefined ? null : await loadOwnership(options.owner)
    const keys = await deriveRoomKeys({ site, room, password, key, owner: ownership?.shortId })
    const scope = identityScope(keys, options)
    await closingRooms.get(scope)
    const storage = await fenceIfNeeded(await opening, scope, options)
    identity = await identityIn(scope, storage, options)
    const address: RoomAddress = {
      room,
      site,
      relays,
      ...(ownership && { owner: ownership.id }),
      ...(key !== undefined && { key }),
      ...(password !== undefined && { password }),
      hasPassword: password !== undefined,
    }
    // It starts before the room opens, so that the caller can register protocols before any member dials.
    if (options.libp2p !== undefined) libp2p = await options.libp2p.start(identity.privateKey)
    joined = await openRoom({
      options,
      storage,
      ice,
      address,
      keys,
      ownership,
      identity,
      libp2p,
      preparedConnection,
    })
    return joined
  } catch (error) {
    void libp2p?.stop()
    identity?.release()
    preparedConnection?.connection.close()
    throw error
  }
}

/** Public servers include STUN servers, so the default follows the servers that the room uses at the moment. */
const iceOptionsOf = (
  { iceServers, iceTransportPolicy = 'all' }: Pick<CommonJoinOptions, keyof IceOptions>,
  usesPublicServers: () => boolean,
): IceOptions => ({
  get iceServers() {
    return iceServers ?? (usesPublicServers() ? publicStunServers : noIceServers)
  },
  iceTransportPolicy,
})

async function identityIn(
  scope: string,
  storage: KeyValueStorage,
  options: Pick<CommonJoinOptions, 'seed' | 'storage' | 'superseded'>,
): Promise<TabIdentity> {
  if (options.seed !== undefined || options.storage === 'memory') return await temporaryIdentity(options.seed)
  if (options.superseded === undefined) return await claimIdentity({ scope, storage })
  return await temporaryIdentity(await loadOrCreateSeed(storage, `${scope} 0`, { isRelaxed: true }))
}

async function fenceIfNeeded(
  storage: KeyValueStorage,
  scope: string,
  { superseded }: Pick<CommonJoinOptions, 'superseded'>,
): Promise<KeyValueStorage> {
  if (superseded === undefined || hasWebLocks() || !storage.isPersistent) return storage
  const { fencedStorage } = await import('../../../storage/fenced-storage.ts')
  return await fencedStorage(storage, scope, () => superseded.abort())
}

const identityScope = ({ roomId }: RoomKeys, { identity }: Pick<CommonJoinOptions, 'identity'>): string =>
  identity === undefined ? roomId : `${roomId} ${identity}`

async function roomNameIn(options: Partial<RoomByName & RoomByInvitation>): Promise<string> {
  let { room, invitation } = options
  if (invitation !== undefined && room === undefined) {
    const { roomNameInInvitation } = await import('../../discovery/invitations/text-format.ts')
    room = roomNameInInvitation(invitation)
  }
  assert(typeof room === 'string', `joinRoom: expected the name of a room or an invitation, got ${typeof room}`)
  assert(room.length > 0 && room.length <= roomNameLengthMax, `room: expected 1 to ${roomNameLengthMax} characters`)
  return room
}

interface OpenRoomOptions<Presence> {
  readonly options: CommonJoinOptions<Presence>
  readonly storage: KeyValueStorage
  readonly ice: IceOptions
  readonly address: RoomAddress
  readonly keys: RoomKeys
  readonly ownership: Ownership | null
  readonly identity: TabIdentity
  readonly libp2p: RoomLibp2p<unknown> | undefined
  readonly preparedConnection: PreparedPeerConnection | null
}

async function openRoom<Presence>({
  options,
  storage,
  ice,
  address,
  keys,
  ownership,
  identity,
  libp2p,
  preparedConnection,
}: OpenRoomOptions<Presence>): Promise<Room<Presence>> {
  const { room: roomName, relays } = address
  const { rendezvousId, roomId, passwordKey, presharedKey } = keys
  const { name, meet, nostrRelays, limits, openWebSocket, relayTransports } = options
  const { privateKey } = identity
  const self = peerIdOfKey(privateKey)
  const versions = new VersionTracker(options.wireVersion)
  const invitations = invitationAdapter({ self, privateKey, room: roomName, ice })
  let room: Room | undefined
  const protect = (hasServers: boolean) =>
    signalingProtection({
      privateKey,
      roomId,
      passwordKey,
      presharedKey,
      hasServers,
      onWrongPassword: peer => room?.reportConnectionProblem(peer, 'it uses another password', 'other-password'),
      onDelay: peer => room?.reportConnectionProblem(peer, 'too many unproven passwords', 'guess-limit'),
    })
  const protection = await protect(false)
  const { local } = protection
  const node = await createLibp2pNode({
    privateKey,
    roomId,
    presharedKey,
    preparedConnection,
    ice,
    wireVersion: versions.own,
    signalingAdapters: () => [
      ...tabSignalingAdapters(rendezvousId, self, versions, local),
      { name: 'invitation', adapter: local(invitations) },
    ],
  })
  const servers = new RoomServers({
    self,
    privateKey,
    rendezvousId,
    versions,
    node,
    nostrRelays,
    relayTransports,
    openWebSocket,
    // A password protects all signaling alike, and its limit on guesses must count them together.
    loadProtection: async () => (passwordKey === null ? await protect(true) : protection),
    onStatus: (url, status) => room?.relayChanged(url, status),
  })
  await servers.add({ relays, ...(meet && { meet }) }).catch(async error => {
    await node.stop()
    throw error
  })
  const links = libp2pNetworkAdapter({
    node,
    onConnectError: (peer, error) => room?.reportConnectionProblem(peer, error.message, error.failure),
  })
  const adapter = peerSessions(links)
  const signer = { sign: (statement: Uint8Array) => privateKey.sign(statement), verify: isSignedBy }
  const left = new AbortController()
  const saving = {
    storage,
    signal: left.signal,
    onStorageError: (error: unknown) => room?.reportStorageError(error),
    onFullStorage: (error: StorageError | null) => room?.reportFullStorage('the roster', error),
  }
  const opened = new Room({
    ...((await ownership?.open({ adapter, roomId, signer, ...saving })) ?? {
      adapter,
      recordStore: new RecordStore({ self, roomId, signer }),
    }),
    id: roomId,
    address,
    tabIndex: identity.slot,
    storage,
    presence: options.presence,
    ice,
    invitations,
    libp2p,
    servers,
    versions,
    openGossip: async (listener, topic) => {
      const { openGossipNetwork } = await import('../../messaging/gossip/gossipsub.ts')
      const name = topic === undefined ? roomId : `${roomId} ${topic.name}`
      return await openGossipNetwork({ privateKey, topic: name, meshDegree: topic?.meshDegree, listener })
    },
    ...(name !== undefined && { name }),
    ...(limits && { limits }),
  })
  room = opened
  opened.signal.addEventListener('abort', () => left.abort())
  servers.start(opened)
  leaveOnPageHide(opened, adapter, identity)
  reconnectWhenOnline(opened, links)
  options.superseded?.signal.addEventListener('abort', () => adapter.suspend(), { signal: opened.signal })
  opened.signal.addEventListener('abort', () => closingRooms.set(identityScope(keys, options), adapter.closed))
  // Not in a handler of `onLeave`: those of the application run before, and may take long.
  void adapter.closed.then(() => {
    closingRooms.delete(identityScope(keys, options))
    identity.release()
  })
  opened.onLeave(() => adapter.closed.then(node.stop))
  if (libp2p !== undefined) opened.onLeave(libp2p.stop)
  return opened
}

async function loadOwnership(owner: OwnerKey | string): Promise<Ownership> {
  const { parseOwner } = await import('./ownership.ts')
  return parseOwner(owner)
}

/** Signaling between the tabs of this browser, where BroadcastChannel exists. */
function tabSignalingAdapters(
  rendezvousId: string,
  self: PeerId,
  versions: VersionTracker,
  protect: SignalingProtection['local'],
): SignalingAdapter[] {
  if (typeof BroadcastChannel === 'undefined') return []
  const adapter = broadcastChannelAdapter({ channel: `tabswarm ${rendezvousId}`, self, versions })
  return [{ name: viaTabs, adapter: protect(adapter) }]
}

/**
 * Leaves the room when the page is closed, so that the others need not wait for a timeout. The browser may keep the page for
 * its Back button, but only without connections and locks: it is a member again when it returns.
 */
function leaveOnPageHide(room: Room, adapter: PeerSessionAdapter, identity: TabIdentity): void {
  const hide = ({ persisted }: PageTransitionEvent) => {
    if (!persisted) void room.leaveAtOnce()
    adapter.suspend() // the page will not run long enough to wait for the others
    identity.release()
  }
  const show = async ({ persisted }: PageTransitionEvent) => {
    if (!persisted) return // the first time that the page is shown
    if (!(await identity.reclaim())) return location.reload() // Another tab is this member now.
    if (room.isConnected) adapter.resume?.()
  }
  listenWhileJoined(room, 'pagehide', hide)
  listenWhileJoined(room, 'pageshow', show)
  identity.lost.addEventListener('abort', () => {
    if (room.signal.aborted) return
    adapter.suspend() // Otherwise this page could reclaim the identity at a relay before it unloads.
    globalThis.location?.reload()
  })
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
