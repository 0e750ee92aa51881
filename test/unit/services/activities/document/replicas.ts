// Opens document models over an in-memory network, in rooms that can go offline.

import { afterEach, beforeEach } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { Subroom } from '../../../../../src/network/app/subroom/subroom.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import type { Room } from '../../../../../src/network/room/room.ts'
import { DocumentModel, type DocumentSettings } from '../../../../../src/services/activities/document/document-model.ts'
import type { ModelDisk } from '../../../../../src/services/activities/model-disk.ts'
import { eventually } from '../../../network/eventually.ts'
import { join, leaveRooms } from '../../../network/room/in-memory-rooms.ts'

const rooms = new Map<DocumentModel, Room>()
let closed = new AbortController()

/** Call this once in a test file. */
export function resetReplicasBetweenTests(): void {
  beforeEach(() => {
    closed = new AbortController()
  })
  afterEach(async () => {
    closed.abort()
    await Promise.all([...rooms.keys()].map(({ document }) => document.close()))
    await leaveRooms()
    rooms.clear()
  })
}

export const roomOf = (model: DocumentModel): Room => rooms.get(model)!

export function open(
  network: InMemoryNetwork,
  name: string,
  { group = '', disk, ...settings }: DocumentSettings & { group?: string; disk?: ModelDisk<Uint8Array> } = {},
): DocumentModel {
  const id = peerId(name)
  const adapter = { ...network.adapter(id), suspend: () => network.partition([id]), resume: () => network.heal() }
  const room = join(network, id, { adapter })
  const model = new DocumentModel(
    { room: new Subroom(room, group), signal: closed.signal, onChange() {} },
    settings,
    disk,
  )
  rooms.set(model, room)
  return model
}

export async function openTrio(
  network = new InMemoryNetwork(),
): Promise<[DocumentModel, DocumentModel, DocumentModel]> {
  const trio = [open(network, 'ann'), open(network, 'ben'), open(network, 'cleo')] as const
  await eventually(() => trio.map(({ stateVector }) => stateVector.size)).toEqual([4, 4, 4])
  return [...trio]
}

export async function disconnect(model: DocumentModel): Promise<void> {
  roomOf(model).disconnect()
  await eventually(() => model.document.status.peerCount).toBe(0)
}

export const expectTexts = (models: readonly DocumentModel[], text: string): Promise<void> =>
  eventually(() => models.map(model => model.text)).toEqual(models.map(() => text))
