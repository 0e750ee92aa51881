// Documents in a room that is too large for a full mesh.

import { afterEach, expect, it } from 'vitest'
import { openDocument } from '../../src/documents/open-document.ts'
import type { SharedDocument } from '../../src/documents/public-types.ts'
import { newDocumentKeys } from '../../src/documents/write-permission.ts'
import type { Room } from '../../src/swarm/room/room.ts'
import { eventually } from '../swarm/eventually.ts'
import { enter, leaveLargeRooms, PartialMeshNetwork } from '../swarm/room/large-in-memory-rooms.ts'

afterEach(leaveLargeRooms)

const count = 17
/** Three seconds on an idle machine. */
const patience = { timeout: 60_000 }

it('all readers get the long document of the only writer, who is connected with half of them', {
  tags: ['soak'],
  timeout: 120_000,
}, async () => {
  const all = await enter(new PartialMeshNetwork(), count)
  await eventually(() => all.map(({ room }) => room.peers.size), patience).toEqual(all.map(() => count - 1))
  const bans: string[] = []
  for (const { room } of all) room.on('banned', ({ reason }) => bans.push(reason))
  const { secretKey, publicKey: owner } = newDocumentKeys()
  const [teacher, ...students] = all
  const lesson = openDocument(teacher!.room, 'lesson', { storage: 'memory', owner, permit: { secretKey } })
  lesson.doc.getText('text').insert(0, 'x'.repeat(500_000))
  const copies = students.map(({ room }) => openDocument(room, 'lesson', { storage: 'memory', owner }))
  await eventually(() => copies.map(({ doc }) => doc.getText('text').length), patience).toEqual(
    copies.map(() => 500_000),
  )
  expect(bans).toEqual([])
  await Promise.all([lesson, ...copies].map(document => document.close()))
})

it('an edit made just before closing does not reach the document that is opened next', {
  tags: ['soak'],
  timeout: 120_000,
}, async () => {
  const all = await enter(new PartialMeshNetwork(), count)
  await eventually(() => all.map(({ room }) => room.peers.size), patience).toEqual(all.map(() => count - 1))
  const [ann, ...others] = all.map(({ room }) => room) as [Room, ...Room[]]
  const openOn = (rooms: readonly Room[], name: string) =>
    rooms.map(room => openDocument(room, name, { storage: 'memory' }))
  const [[first], firsts, seconds] = [openOn([ann], 'first'), openOn(others, 'first'), openOn(others, 'second')]
  await eventually(() => [first!, ...firsts].map(({ status }) => status.peerCount), patience).toEqual(
    all.map(() => count - 1),
  )
  first!.doc.getText('text').insert(0, 'answer')
  await first!.close()
  const [second] = openOn([ann], 'second')
  const textsOf = (documents: readonly SharedDocument[]) => documents.map(({ doc }) => doc.getText('text').toString())
  await eventually(() => textsOf(firsts), patience).toEqual(others.map(() => 'answer'))
  expect(textsOf(seconds)).toEqual(others.map(() => ''))
  await Promise.all([second!, ...firsts, ...seconds].map(document => document.close()))
})
