// Ann has a stored document with some text, and Eve can send her anything about it. Uses fake timers.

import { vi } from 'vitest'
import { fromHex } from '../../src/engine/core/bytes.ts'
import {
  type DocumentMessage,
  type DocumentRequest,
  documentResponse,
  documentsChannelName,
  muxedMessage,
  muxedRequest,
} from '../../src/services/documents/network/messages.ts'
import type { OpenDocumentOptions } from '../../src/services/documents/open-document.ts'
import { emptyStateDigest } from '../../src/services/documents/sync/encoded-state-cache.ts'
import { documentIdOf } from '../../src/services/documents/write-permission.ts'
import type { KeyValueStorage } from '../../src/storage/storage.ts'
import { InMemoryRooms, insertText } from '../unit/services/documents/in-memory-rooms.ts'
import { memoryDisk } from '../unit/storage/test-storage.ts'

export { bytesOf, times } from '../unit/services/documents/raw-updates.ts'

export const heartbeat = {
  type: 'heartbeat',
  stateDigest: fromHex(emptyStateDigest),
  expectsReply: false,
  writerProof: null,
  isAlwaysOn: false,
} as const

interface Setup extends Pick<OpenDocumentOptions, 'owner' | 'permit'> {
  readonly database?: KeyValueStorage
  readonly text?: string
  readonly rooms?: InMemoryRooms
}

export async function attackStoredDocument(setup: Setup = {}) {
  vi.useFakeTimers()
  const { database = memoryDisk(), text = 'precious', rooms = new InMemoryRooms(), ...access } = setup
  const options = { ...access, storage: database }
  const member = rooms.join('ann', options)
  insertText(member, text)
  const eve = rooms.room('eve')
  const channel = eve.channel(documentsChannelName, {
    message: muxedMessage,
    request: muxedRequest,
    response: documentResponse,
  })
  const document = documentIdOf({ name: 'notes', owner: access.owner })
  const post = (message: DocumentMessage) => channel.send(member.room.self, { document, alias: 0, message })
  const request = (request: DocumentRequest) => channel.request(member.room.self, { document, request })
  await vi.advanceTimersByTimeAsync(100)
  await post(heartbeat)

  /** Sends an update as a new edit. */
  const send = async (bytes: Uint8Array) => {
    await post({ type: 'update', bytes })
    await vi.advanceTimersByTimeAsync(10)
  }
  /** Asks Ann to catch up, and answers her request with this diff. */
  const serve = async (bytes: Uint8Array) => {
    const stop = channel.onRequest(() => ({ size: bytes.length, bytes }))
    void request({ type: 'catchUp' }).catch(() => {})
    await vi.advanceTimersByTimeAsync(10)
    stop()
  }
  const join = async (name: string) => {
    const newcomer = rooms.join(name, access.owner === undefined ? {} : { owner: access.owner })
    await vi.advanceTimersByTimeAsync(100)
    return newcomer
  }
  const reload = async () => {
    await member.document.close()
    const reloaded = rooms.open(member.room, options)
    await reloaded.document.loaded
    return reloaded
  }
  return { member, eve, rooms, database, post, request, send, serve, join, reload }
}
