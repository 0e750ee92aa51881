// Reference-counted documents: elements on a page that open the same document share it and its room, until the last one
// releases it. It can be written while one of them has a permit.

import { applyUpdate } from 'yjs'
import { peerId } from '../../core/ids.ts'
import { openDocument } from '../../documents/open-document.ts'
import type { DocumentTrouble, SharedDocument } from '../../documents/public-types.ts'
import { createWriterProof, type WritePermit } from '../../documents/write-permission.ts'
import type { Room } from '../../swarm/room/room.ts'
import { acquireRoom, type CountedReference, ReferenceCountedMap, roomKeyOf } from '../room/reference-counted-rooms.ts'
import type { RoomAttributes } from '../room/room-from-attributes.ts'
import { trackShownTrouble } from './shown-trouble.ts'

/** Without a room, the document stays in this browser. */
export interface DocumentAddress extends RoomAttributes {
  readonly document: string
  /** Empty if everyone in the room may write. */
  readonly owner: string
  readonly permit: WritePermit | null
}

export interface OpenedDocument {
  readonly document: SharedDocument
  readonly room: Room | null
  /** Even from before this element subscribed. */
  shownTrouble(): DocumentTrouble | null
}

export interface DocumentReference {
  current(): OpenedDocument
  /** Throws `PermissionError` if the permit is not valid for this document. */
  setPermit(permit: WritePermit | null): void
  release(): void
}

interface DocumentHolder {
  permit: WritePermit | null
  readonly onReopened: () => void
}

interface OpenDocumentEntry {
  opened: OpenedDocument
  readonly room: CountedReference<Room> | null
  readonly holders: Set<DocumentHolder>
}

const documentsOfThisPage = new ReferenceCountedMap<OpenDocumentEntry>(
  ({ opened, room }) => void opened.document.close().finally(() => room?.release()),
)

/** Calls `onReopened` when `current()` has changed, because the page has gained or lost its write permission. */
export async function acquireDocument(address: DocumentAddress, onReopened: () => void): Promise<DocumentReference> {
  checkPermit(address)
  const key = JSON.stringify([roomKeyOf(address), address.document, address.owner])
  const { value: entry, release } = await documentsOfThisPage.acquire(key, () => openEntry(address))
  const holder = { permit: address.permit, onReopened }
  entry.holders.add(holder)
  applyPermits(entry, address)
  return {
    current: () => entry.opened,
    setPermit: permit => {
      checkPermit({ ...address, permit })
      holder.permit = permit
      applyPermits(entry, address)
    },
    release: () => {
      entry.holders.delete(holder)
      if (entry.holders.size > 0) applyPermits(entry, address)
      release()
    },
  }
}

/** An invalid permit must fail in its own element, before the document of the others is closed for it. */
function checkPermit({ document: name, owner, permit }: DocumentAddress): void {
  if (owner !== '' && permit !== null) createWriterProof({ name, owner }, peerId('alone'), permit)
}

async function openEntry(address: DocumentAddress): Promise<OpenDocumentEntry> {
  const room = address.room === '' ? null : await acquireRoom(address)
  try {
    return { opened: open(room?.value ?? null, address), room, holders: new Set() }
  } catch (error) {
    room?.release() // invalid owner key
    throw error
  }
}

/** The write permission of an open document is fixed. Its content is copied, since the store may be behind, full or missing. */
function applyPermits(entry: OpenDocumentEntry, address: DocumentAddress): void {
  const { document, room } = entry.opened
  const permit = [...entry.holders].find(holder => holder.permit !== null)?.permit ?? null
  const canWrite = address.owner === '' || permit !== null
  if (canWrite === document.status.canWrite) return
  void document.close()
  entry.opened = open(room, { ...address, permit }, document.export())
  for (const { onReopened } of entry.holders) onReopened()
}

function open(
  room: Room | null,
  { document: name, owner, permit }: DocumentAddress,
  content?: Uint8Array,
): OpenedDocument {
  const document = openDocument(room, name, { ...(owner !== '' && { owner }), ...(permit !== null && { permit }) })
  if (content !== undefined) applyUpdate(document.doc, content) // before troubles are tracked: it is no edit of a reader
  return { document, room, shownTrouble: trackShownTrouble(document) }
}
