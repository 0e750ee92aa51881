// Shares one open document and its room among all elements on a page that use it, and closes it when the last one
// releases it. The document is writable while any of those elements has a permit.

import { peerId } from '../../engine/core/ids.ts'
import type { Room } from '../../network/room/room.ts'
import { openDocument } from '../../services/documents/open-document.ts'
import type { DocumentWarning, SharedDocument } from '../../services/documents/public-types.ts'
import { createWriterProof, type WritePermit } from '../../services/documents/write-permission.ts'
import { joinBrowserRoom } from '../../services/page/browser-room.ts'
import type { JoinAttempt } from '../../services/page/joiner.ts'
import { pageRoomOf } from '../../services/page/page-room.ts'
import { ReferenceCountedMap } from '../../services/page/reference-counted.ts'
import { joinRoomOfElement, type RoomAttributes } from '../room/room-from-attributes.ts'
import { trackShownWarning } from './shown-warning.ts'

/** Without a room, the document syncs only between the tabs of this browser. */
export interface DocumentAddress extends Pick<RoomAttributes, 'room' | 'roomKey' | 'password' | 'relays' | 'meet'> {
  readonly document: string
  /** Empty if everyone in the room may write. */
  readonly owner: string
  readonly permit: WritePermit | null
  /** Empty to save the document under its room, name and owner. */
  readonly storageKey: string
}

export interface OpenedDocument {
  readonly document: SharedDocument
  /** Null if the document is private to this browser. */
  readonly room: Room | null
  /** Includes warnings raised before this element subscribed. */
  shownWarning(): DocumentWarning | null
}

export interface DocumentReference {
  readonly opened: OpenedDocument
  /** Throws `PermissionError` if the permit is not valid for this document. */
  setPermit(permit: WritePermit | null): void
  release(): void
}

interface DocumentHolder {
  permit: WritePermit | null
}

interface OpenDocumentEntry {
  readonly opened: OpenedDocument
  readonly holders: Set<DocumentHolder>
}

const documentsOfThisPage = new ReferenceCountedMap<OpenDocumentEntry>()
const roomsOfThisPage = new ReferenceCountedMap<Room>()

const roomEntryOf = ({ room, roomKey = '', password = '', relays = '', meet = '' }: DocumentAddress): string =>
  room === '' ? '' : JSON.stringify([room, roomKey, password, relays, meet])

function joinRoomOf(
  attempt: JoinAttempt,
  { room, roomKey = '', password = '', relays = '', meet = '' }: DocumentAddress,
): Promise<Room> {
  if (room === '') return attempt.hold(joinBrowserRoom(), joined => joined.leave())
  return joinRoomOfElement(attempt, { purpose: 'documents', room, roomKey, password, relays, meet })
}

export async function acquireDocument(address: DocumentAddress): Promise<DocumentReference> {
  checkPermit(address)
  const key = JSON.stringify([roomEntryOf(address), address.document, address.owner, address.storageKey])
  const { value: entry, release } = await documentsOfThisPage.acquire(key, attempt => openEntry(attempt, address))
  const holder = { permit: address.permit }
  entry.holders.add(holder)
  applyPermits(entry)
  return {
    opened: entry.opened,
    setPermit: permit => {
      checkPermit({ ...address, permit })
      holder.permit = permit
      applyPermits(entry)
    },
    release: () => {
      entry.holders.delete(holder)
      if (entry.holders.size > 0) applyPermits(entry)
      release()
    },
  }
}

/** An invalid permit must fail in its own element, even if another element has a valid one. */
function checkPermit({ document: name, owner, permit }: DocumentAddress): void {
  if (owner !== '' && permit !== null) createWriterProof({ name, owner }, peerId('alone'), permit)
}

async function openEntry(attempt: JoinAttempt, address: DocumentAddress): Promise<OpenDocumentEntry> {
  const joining = roomsOfThisPage.acquire(roomEntryOf(address), shared => joinRoomOf(shared, address))
  const room = await attempt.hold(joining, ({ release }) => release())
  const opened = await attempt.hold(open(room.value, address), ({ document }) => document.close())
  return { opened, holders: new Set() }
}

function applyPermits({ opened, holders }: OpenDocumentEntry): void {
  opened.document.setPermit([...holders].find(holder => holder.permit !== null)?.permit ?? null)
}

function open(
  room: Room,
  { room: roomName, document: name, owner, permit, storageKey }: DocumentAddress,
): OpenedDocument {
  // Anyone can write a link with a secret of their own, and must not thereby move a saved document into their room.
  const staysInRoom = roomName !== '' && pageRoomOf(room).hasSecretFromLink
  const document = openDocument(room, name, {
    storage: 'browser',
    storageKey: staysInRoom ? '' : storageKey,
    history: true,
    ...(owner !== '' && { owner }),
    ...(permit !== null && { permit }),
  })
  return {
    document,
    room: roomName === '' ? null : room,
    shownWarning: trackShownWarning(document),
  }
}
