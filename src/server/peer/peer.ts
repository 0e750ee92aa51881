// The always-on peer, published as `tabswarm/peer`. It is an ordinary room member that keeps the room's documents on disk.

import WebSocket from 'ws'
import type { PeerId } from '../../engine/core/ids.ts'
import { loadOrCreateSeed } from '../../network/identity/tab-identity.ts'
import { joinOptionsOfLink, linkFields } from '../../network/room/link.ts'
import type { Standing } from '../../network/roster/roster-state.ts'
import type { Incompatibility } from '../../network/versions/version-tracker.ts'
import { DocumentKeeper } from '../../services/documents/document-keeper.ts'
import type { DocumentWarning, SharedDocument } from '../../services/documents/public-types.ts'
import type { WritePermit } from '../../services/documents/write-permission.ts'
import { joinRoom, type RoomWithServices } from '../../services/join-room.ts'
import { StorageError } from '../../storage/storage.ts'
import { openDataDirectory } from './data-directory.ts'

export { DataDirectoryError } from './data-directory.ts'

export interface PeerOptions {
  /** An element's invitation link, or one from `roomLink(room)`. */
  readonly link: string
  /** Created if it does not exist. */
  readonly dataDirectory: string
  /** Needed if the room has a password that the link does not contain. */
  readonly password?: string
  /** Let the peer serve documents that have an owner. Each permit is used for the documents that it is valid for. */
  readonly permits?: readonly WritePermit[]
  /** Shown to the other members. Default: "Always-on peer". */
  readonly name?: string
  readonly log?: (event: PeerEvent) => void
  /** Lets a test pose as another release. @internal */
  readonly wireVersion?: number
}

export type PeerEvent =
  | { readonly event: 'started'; readonly id: PeerId; readonly room: string }
  /** The peer has joined the room at this relay, or has failed to and keeps trying. */
  | { readonly event: 'relay'; readonly url: string; readonly error: string | null }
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
  | { readonly event: 'error'; readonly message: string }

export interface AlwaysOnPeer {
  readonly room: RoomWithServices
  /** Use this instead of `openDocument(peer.room, name)`. The document stays open until the peer stops. */
  openDocument(name: string, options?: { readonly owner?: string }): Omit<SharedDocument, 'close'>
  /** Saves everything, leaves the room and unlocks the directory. Then it rejects with a `StorageError` if any edits were not saved. */
  stop(): Promise<void>
}

/**
 * Resolves without waiting for a relay. Throws `RoomLinkError` if the link cannot work, and `DataDirectoryError` if another peer is
 * using the directory.
 */
export async function startPeer(options: PeerOptions): Promise<AlwaysOnPeer> {
  const { dataDirectory, password, permits = [], name = 'Always-on peer', log = () => {} } = options
  const access = password === undefined ? {} : { password }
  const address = joinOptionsOfLink({ link: options.link, ...access })
  const directory = await openDataDirectory(dataDirectory, ({ message }) => log({ event: 'error', message }))
  const { storage } = directory
  const logError = (subject: string, { message }: Error) => log({ event: 'error', message: `${subject}: ${message}` })
  // A directory has one peer at a time, so its identity needs no slots.
  const room = await loadOrCreateSeed(storage, 'always-on peer')
    .then(seed =>
      joinRoom({
        ...address,
        ...access,
        name,
        storage,
        seed,
        wireVersion: options.wireVersion,
        openWebSocket: url => new WebSocket(url),
      }),
    )
    .catch(async error => {
      await directory.close()
      throw error
    })
  const keeper = new DocumentKeeper(room, {
    permits: [...permits, ...permitsInLink(options.link)],
    onOpened: document => logDocument(document, log),
    onError: (document, error) => logError(`Cannot open "${document}"`, error),
  })
  log({ event: 'started', id: room.self, room: address.room })
  logRoom(room, log)

  let stopping: Promise<void> | undefined
  async function stop(): Promise<void> {
    const unsaved = await keeper.close()
    await room.leave()
    await directory.close()
    if (unsaved.length > 0)
      throw new StorageError('failed', `Could not save the latest edits to: ${unsaved.join(', ')}.`)
  }
  return {
    room,
    openDocument: (name, { owner } = {}) => keeper.pin({ name, owner }),
    stop: () => (stopping ??= stop()),
  }
}

/** The Documents page puts a writer's permit in the fragment of its link. */
function permitsInLink(link: string): WritePermit[] {
  const fields = linkFields(link)
  const [secretKey, grant] = [fields.get('secret'), fields.get('grant')]
  return secretKey === null ? [] : [{ secretKey, ...(grant !== null && { grant }) }]
}

function logRoom(room: RoomWithServices, log: (event: PeerEvent) => void): void {
  // A relay that is down is retried every two seconds, so only changes are logged.
  const joinedRelays = new Map<string, boolean>()
  room.on('relay-change', ({ url, isJoined, error }) => {
    if (joinedRelays.get(url) !== isJoined) log({ event: 'relay', url, error })
    joinedRelays.set(url, isJoined)
  })
  for (const event of ['peer-join', 'peer-leave'] as const) room.on(event, ({ id, name }) => log({ event, id, name }))
  room.on('storage-error', ({ message }) => log({ event: 'error', message }))
  room.on('warning', ({ failure }) => failure === 'otherPassword' && log({ event: 'other-password' }))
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

function logDocument(opened: SharedDocument, log: (event: PeerEvent) => void): void {
  const document = opened.name
  log({ event: 'document', document, isServed: opened.status.canWrite })
  opened.on('warning', warning => log({ event: 'document-warning', document, warning }))
  let wasFailing = false
  opened.on('status-change', ({ storage }) => {
    if (wasFailing && storage !== 'memory') log({ event: 'document-recovered', document })
    wasFailing = storage === 'memory'
  })
}
