// Reference-counted documents: elements on a page that open the same document share it and its room, until the last one
// releases it.

import { openDocument } from '../../documents/open-document.ts'
import type { DocumentTrouble, SharedDocument } from '../../documents/public-types.ts'
import type { WritePermit } from '../../documents/write-permission.ts'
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

export interface DocumentReference {
  readonly document: SharedDocument
  readonly room: Room | null
  /** Even from before this element subscribed. */
  shownTrouble(): DocumentTrouble | null
  release(): void
}

interface OpenDocumentEntry {
  readonly document: SharedDocument
  readonly room: CountedReference<Room> | null
  readonly shownTrouble: () => DocumentTrouble | null
}

const documentsOfThisPage = new ReferenceCountedMap<OpenDocumentEntry>(
  ({ document, room }) => void document.close().finally(() => room?.release()),
)

export async function acquireDocument(address: DocumentAddress): Promise<DocumentReference> {
  const { room, document: name, owner, permit } = address
  const key = JSON.stringify([roomKeyOf(address), name, owner])
  const { value, release } = await documentsOfThisPage.acquire(key, async () => {
    const joined = room === '' ? null : await acquireRoom(address)
    try {
      const document = openDocument(joined?.value ?? null, name, {
        ...(owner !== '' && { owner }),
        ...(permit !== null && { permit }),
      })
      return { document, room: joined, shownTrouble: trackShownTrouble(document) }
    } catch (error) {
      joined?.release() // invalid owner key or write permission
      throw error
    }
  })
  return { ...value, room: value.room?.value ?? null, release }
}
