// Rooms with in-memory links, and documents that are open in them.

import { afterEach, vi } from 'vitest'
import { type Doc, encodeStateAsUpdate } from 'yjs'
import { toHex } from '../../../../src/engine/core/bytes.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { RoomNetworkAdapter } from '../../../../src/network/connections/sessions/room-network-adapter.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import type { RoomLimits } from '../../../../src/network/room/limits.ts'
import { Room } from '../../../../src/network/room/room.ts'
import { type OpenDocumentOptions, openDocument } from '../../../../src/services/documents/open-document.ts'
import type { DocumentWarning, SharedDocument } from '../../../../src/services/documents/public-types.ts'
import { memoryDisk } from '../../storage/test-storage.ts'

export interface RoomDocument {
  readonly room: Room
  readonly document: SharedDocument
  readonly warnings: readonly DocumentWarning[]
}

/** Closed after each test. The rooms leave first, or closing a document would wait for links that ran on fake timers. */
export class InMemoryRooms {
  readonly hub = new InMemoryNetwork()
  readonly #wrap: (adapter: RoomNetworkAdapter) => RoomNetworkAdapter
  readonly #limits: Partial<RoomLimits>
  readonly #rooms: Room[] = []
  readonly #documents: SharedDocument[] = []

  constructor(
    wrap: (adapter: RoomNetworkAdapter) => RoomNetworkAdapter = adapter => adapter,
    limits: Partial<RoomLimits> = {},
  ) {
    this.#limits = limits
    this.#wrap = wrap
    open.push(this)
  }

  join(name: string, options: OpenDocumentOptions = {}, document = 'notes'): RoomDocument {
    const room = this.room(name)
    return this.open(room, options, document)
  }

  room(name: string, storage = memoryDisk()): Room {
    const room = new Room({
      adapter: this.#wrap(this.hub.adapter(peerId(name))),
      id: 'classroom',
      storage,
      limits: this.#limits,
    })
    this.#rooms.push(room)
    return room
  }

  open(room: Room, options: OpenDocumentOptions = {}, name = 'notes'): RoomDocument {
    const document = openDocument(room, name, { storage: 'memory', ...options })
    this.#documents.push(document)
    const warnings: DocumentWarning[] = []
    document.on('warning', warning => warnings.push(warning))
    return { room, document, warnings }
  }

  async close(): Promise<void> {
    await Promise.all(this.#rooms.map(room => room.leave()))
    await Promise.all(this.#documents.map(document => document.close()))
  }
}

const open: InMemoryRooms[] = []
afterEach(async () => {
  vi.useRealTimers()
  await Promise.all(open.splice(0).map(rooms => rooms.close()))
})

export const textOf = ({ document }: RoomDocument): string => document.doc.getText('text').toString()

export const insertText = ({ document }: RoomDocument, text: string, at = 0): void =>
  document.doc.getText('text').insert(at, text)

/** The encoded document, in hexadecimal: equal for equal documents. */
export const encodedStateOf = (doc: Doc): string => toHex(encodeStateAsUpdate(doc))
