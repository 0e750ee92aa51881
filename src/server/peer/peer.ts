// The always-on peer, published as `tabswarm/peer`. It is an ordinary member of one or more rooms, and keeps their documents on disk.

import WebSocket from 'ws'
import type { PeerId } from '../../engine/core/ids.ts'
import { loadOrCreateSeed } from '../../network/base/identity/tab-identity.ts'
import type { Incompatibility } from '../../network/base/versions/version-tracker.ts'
import { duplicateIdentityErrors } from '../../network/discovery/relay-protocol.ts'
import type { Standing } from '../../network/room/roster/roster-state.ts'
import { DocumentKeeper } from '../../services/documents/document-keeper.ts'
import type { DocumentWarning, SharedDocument } from '../../services/documents/public-types.ts'
import type { WritePermit } from '../../services/documents/write-permission.ts'
import { joinRoom, type RoomWithServices } from '../../services/join-room.ts'
import { type KeyValueStorage, StorageError } from '../../storage/storage.ts'
import { openDataDirectory } from './data-directory.ts'
import { describeEvent } from './describe-event.ts'
import { type LinkedRoom, roomsOfLinks } from './rooms-of-links.ts'

export { DataDirectoryError } from './data-directory.ts'
export { describeEvent } from './describe-event.ts'
export { PeerLinkError } from './rooms-of-links.ts'

export interface PeerOptions {
  /** An element's invitation link, a note's edit link, or one from `roomLink(room)`. Pass a list to keep several rooms. */
  readonly link: string | readonly string[]
  /** Created if it does not exist. */
  readonly dataDirectory: string
  /** Needed if the room has a password that the link does not contain. Of several links, only those that say `protected` use it. */
  readonly password?: string
  /** Let the peer serve documents that have an owner. Each permit is used for the documents that it is valid for. */
  readonly permits?: readonly WritePermit[]
  /** Shown to the other members. Default: "Always-on peer". */
  readonly name?: string
  /** By default, problems with the disk or the identity are written to the console. */
  readonly log?: (event: PeerEvent) => void
  /** Lets a test pose as another release. @internal */
  readonly wireVersion?: number
}

/** Every event names its room and the position of that room's first link, except for errors about the whole data directory. */
export type PeerEvent =
  | (PeerRoomEvent & { readonly room: string; readonly linkIndex: number })
  | { readonly event: 'error'; readonly message: string }

export type PeerRoomEvent =
  | { readonly event: 'started'; readonly id: PeerId }
  /** The peer has only a note's view link and no permits, so it cannot serve the note. */
  | { readonly event: 'view-link' }
  /** The peer has joined the room at this relay, or has failed to and keeps trying. */
  | { readonly event: 'relay'; readonly url: string; readonly error: string | null }
  /** Another running peer has the same identity. The one that joined later has yielded, and stays away until it is restarted. */
  | { readonly event: 'duplicate-identity'; readonly hasYielded: boolean }
  /** In a room with an owner, the peer can only do its job as a `member`. */
  | { readonly event: 'standing'; readonly id: PeerId; readonly standing: Standing }
  | { readonly event: 'peer-join' | 'peer-leave'; readonly id: PeerId; readonly name: string }
  | { readonly event: 'other-password' }
  /** A peer or relay of another version has appeared. */
  | ({ readonly event: 'incompatible' } & Incompatibility)
  /** `isServed` is false if the document has an owner and none of the permits is valid for it. */
  | { readonly event: 'document'; readonly document: string; readonly isServed: boolean }
  | { readonly event: 'document-warning'; readonly document: string; readonly warning: DocumentWarning }
  /** Saving works again after a storage warning. */
  | { readonly event: 'document-recovered'; readonly document: string }
  /** The roster or a replica is saved again after an error about a full disk. */
  | { readonly event: 'storage-recovery'; readonly message: string }
  | { readonly event: 'error'; readonly message: string }

export interface KeptRoom {
  readonly room: RoomWithServices
  /** Use this instead of `openDocument(peer.room, name)`. The document stays open until the peer stops. */
  openDocument(name: string, options?: { readonly owner?: string }): Omit<SharedDocument, 'close'>
}

/** Its own `room` and `openDocument` belong to the first link. */
export interface AlwaysOnPeer extends KeptRoom {
  /** In the order of the links. A room with several links appears once. */
  readonly rooms: readonly KeptRoom[]
  /** Saves everything, leaves the rooms and unlocks the directory. Then it rejects with a `StorageError` if any edits were not saved. */
  stop(): Promise<void>
}

/**
 * Resolves without waiting for a relay. Throws `PeerLinkError`, which is a `RoomLinkError`, if a link cannot work, and
 * `DataDirectoryError` if another peer is using the directory.
 */
export async function startPeer(options: PeerOptions): Promise<AlwaysOnPeer> {
  const linkedRooms = roomsOfLinks([options.link].flat(), options.password)
  if (linkedRooms.length === 0) throw new TypeError('startPeer: expected at least one link')
  const { log = logProblem } = options
  const directory = await openDataDirectory(options.dataDirectory, ({ message }) => log({ event: 'error', message }))
  const joined: JoinedRoom[] = []

  /** Returns the names of the documents that could not be saved. */
  async function close(): Promise<string[]> {
    const unsaved = await Promise.all(
      joined.map(async ({ room, keeper }) => {
        const names = await keeper.close()
        await room.leave()
        return joined.length === 1 ? names : names.map(name => `${name} in room ${JSON.stringify(room.address!.room)}`)
      }),
    )
    await directory.close()
    return unsaved.flat()
  }

  try {
    // A directory has one peer at a time, so its identity needs no slots. All of its rooms share that identity.
    const seed = await loadOrCreateSeed(directory.storage, 'always-on peer')
    for (const linked of linkedRooms) joined.push(await keepRoom(linked, directory.storage, seed, { ...options, log }))
  } catch (error) {
    await close()
    throw error
  }

  let stopping: Promise<void> | undefined
  async function stop(): Promise<void> {
    const unsaved = await close()
    if (unsaved.length > 0)
      throw new StorageError('failed', `Could not save the latest edits to: ${unsaved.join(', ')}.`)
  }
  const rooms = joined.map(
    ({ room, keeper }): KeptRoom => ({ room, openDocument: (name, { owner } = {}) => keeper.pin({ name, owner }) }),
  )
  return { ...rooms[0]!, rooms, stop: () => (stopping ??= stop()) }
}

/** Without a `log`, nothing else would show that the peer has stopped doing its job. */
function logProblem(event: PeerEvent): void {
  const isProblem =
    event.event === 'document-warning'
      ? event.warning.type === 'storage'
      : ['error', 'storage-recovery', 'document-recovered', 'duplicate-identity'].includes(event.event)
  if (isProblem) console.warn(describeEvent(event))
}

interface JoinedRoom {
  readonly room: RoomWithServices
  readonly keeper: DocumentKeeper
}

async function keepRoom(
  linked: LinkedRoom,
  storage: KeyValueStorage,
  seed: Uint8Array,
  options: PeerOptions,
): Promise<JoinedRoom> {
  const { address, linkIndex } = linked
  const log = (event: PeerRoomEvent) => options.log?.({ ...event, room: address.room, linkIndex })
  const room = await joinRoom({
    ...address,
    relays: [...linked.relays],
    name: options.name ?? 'Always-on peer',
    storage,
    seed,
    wireVersion: options.wireVersion,
    openWebSocket: url => new WebSocket(url),
  })
  const permits = [...(options.permits ?? []), ...linked.permits]
  const keeper = new DocumentKeeper(room, {
    permits,
    onOpened: document => logDocument(document, log),
    onError: (document, { message }) => log({ event: 'error', message: `Cannot open "${document}": ${message}` }),
  })
  log({ event: 'started', id: room.self })
  if (linked.hasViewLink && permits.length === 0) log({ event: 'view-link' })
  logRoom(room, log)
  return { room, keeper }
}

function logRoom(room: RoomWithServices, log: (event: PeerRoomEvent) => void): void {
  // A relay that is down is retried every two seconds, so only changes are logged.
  const joinedRelays = new Map<string, boolean>()
  room.on('relay-change', ({ url, isJoined, error }) => {
    const hasYielded = error === duplicateIdentityErrors.yielded
    if (hasYielded || error === duplicateIdentityErrors.replaced) log({ event: 'duplicate-identity', hasYielded })
    else if (joinedRelays.get(url) !== isJoined) log({ event: 'relay', url, error })
    joinedRelays.set(url, isJoined)
    // Otherwise this copy could still win at a relay that is down now.
    if (hasYielded) room.disconnect()
  })
  for (const event of ['peer-join', 'peer-leave'] as const) room.on(event, ({ id, name }) => log({ event, id, name }))
  room.on('storage-error', ({ message }) => log({ event: 'error', message }))
  room.on('storage-recovery', ({ message }) => log({ event: 'storage-recovery', message }))
  room.on('warning', ({ code }) => code === 'other-password' && log({ event: 'other-password' }))
  let logged = new Set<string>()
  room.on('incompatibility-change', current => {
    const keyOf = ({ id, version }: Incompatibility) => `${version} ${id}`
    for (const added of current) if (!logged.has(keyOf(added))) log({ event: 'incompatible', ...added })
    logged = new Set(current.map(keyOf))
  })
  let loggedStanding: Standing | null = null
  room.roster?.subscribe(() => {
    const { standing } = room.roster!
    if (standing !== null && standing !== loggedStanding) log({ event: 'standing', id: room.self, standing })
    loggedStanding = standing
  })
}

function logDocument(opened: SharedDocument, log: (event: PeerRoomEvent) => void): void {
  const document = opened.name
  log({ event: 'document', document, isServed: opened.status.canWrite })
  opened.on('warning', warning => log({ event: 'document-warning', document, warning }))
  let wasFailing = false
  opened.on('status-change', ({ storage }) => {
    if (wasFailing && storage !== 'memory') log({ event: 'document-recovered', document })
    wasFailing = storage === 'memory'
  })
}
