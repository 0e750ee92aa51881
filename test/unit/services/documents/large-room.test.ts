// Documents in a room that is too large for a full mesh.

// @module-tag full

import { afterEach, expect, it, vi } from 'vitest'
import { memberIds } from '../../../../src/engine/core/ids.ts'
import type { Room } from '../../../../src/network/room/room.ts'
import { documentHeartbeatIntervalMs } from '../../../../src/services/documents/limits.ts'
import { openDocument } from '../../../../src/services/documents/open-document.ts'
import type { SharedDocument } from '../../../../src/services/documents/public-types.ts'
import { newDocumentKeys } from '../../../../src/services/documents/write-permission.ts'
import type { RoomWithServices } from '../../../../src/services/join-room.ts'
import { delayed } from '../../network/discovery/delayed-adapter.ts'
import { eventually } from '../../network/eventually.ts'
import { enter, leaveLargeRooms, PartialMeshNetwork } from '../../network/room/large-in-memory-rooms.ts'
import { advanceTimeUntil, advanceTimeUntilSettled, longSimulation } from '../../network/simulated-time.ts'
import { InMemoryRooms, insertText, textOf } from './in-memory-rooms.ts'

afterEach(async () => {
  vi.useRealTimers()
  await leaveLargeRooms()
})

const count = 17
/** Three seconds on an idle machine. */
const timeout = { timeout: 60_000 }

it('all readers get a long document from a sole writer that is connected to only half of them', {
  timeout: 120_000,
}, async () => {
  const all = await enter(new PartialMeshNetwork(), count)
  await eventually(() => all.map(({ room }) => room.peers.size), timeout).toEqual(all.map(() => count - 1))
  const bans: string[] = []
  for (const { room } of all) room.on('peer-ban', ({ reason }) => bans.push(reason))
  const { secretKey, publicKey: owner } = newDocumentKeys()
  const [teacher, ...students] = all
  const lesson = openDocument(teacher!.room, 'lesson', { storage: 'memory', owner, permit: { secretKey } })
  lesson.doc.getText('text').insert(0, 'x'.repeat(500_000))
  const copies = students.map(({ room }) => openDocument(room, 'lesson', { storage: 'memory', owner }))
  await eventually(() => copies.map(({ doc }) => doc.getText('text').length), timeout).toEqual(
    copies.map(() => 500_000),
  )
  expect(bans).toEqual([])
  await Promise.all([lesson, ...copies].map(document => document.close()))
})

it('an edit made just before closing does not reach the document that is opened next', {
  timeout: 120_000,
}, async () => {
  const all = await enter(new PartialMeshNetwork(), count)
  await eventually(() => all.map(({ room }) => room.peers.size), timeout).toEqual(all.map(() => count - 1))
  const [ann, ...others] = all.map(({ room }) => room) as [RoomWithServices, ...RoomWithServices[]]
  const openOn = (rooms: readonly Room[], name: string) =>
    rooms.map(room => openDocument(room, name, { storage: 'memory' }))
  const [[first], firsts, seconds] = [openOn([ann], 'first'), openOn(others, 'first'), openOn(others, 'second')]
  await eventually(() => [first!, ...firsts].map(({ status }) => status.peerCount), timeout).toEqual(
    all.map(() => count - 1),
  )
  first!.doc.getText('text').insert(0, 'response')
  await first!.close()
  const [second] = openOn([ann], 'second')
  const textsOf = (documents: readonly SharedDocument[]) => documents.map(({ doc }) => doc.getText('text').toString())
  await eventually(() => textsOf(firsts), timeout).toEqual(others.map(() => 'response'))
  expect(textsOf(seconds)).toEqual(others.map(() => ''))
  await Promise.all([second!, ...firsts, ...seconds].map(document => document.close()))
})

it(
  'the last edit before closing arrives even if the direct link is slower than the indirect route',
  longSimulation,
  async () => {
    vi.useFakeTimers()
    const network = new PartialMeshNetwork()
    const slowLink = new Set<string>()
    const adapterOf = network.adapter.bind(network)
    network.adapter = self => {
      const adapter = adapterOf(self)
      const isSlow = (to: string) => slowLink.has(self) && slowLink.has(to)
      return { ...adapter, send: (to, bytes) => (isSlow(to) ? delayed(adapter, 200) : adapter).send(to, bytes) }
    }
    const rooms = (await enter(network, 14)).map(({ room }) => room)
    await advanceTimeUntil(() => rooms.every(({ peers }) => peers.size === 13))
    const ann = rooms[0]!
    const bob = rooms.find(({ self }) => ann.peers.get(self)?.route === 'memory')!
    const [ofAnn, ofBob] = [ann, bob].map(room => openDocument(room, 'notes', { storage: 'memory' }))
    slowLink.add(ann.self).add(bob.self)
    await vi.advanceTimersByTimeAsync(3000)
    ofAnn!.doc.getText('text').insert(0, 'response')
    await advanceTimeUntilSettled(ofAnn!.close())
    await vi.advanceTimersByTimeAsync(1000)
    expect([ofBob!.status.sync, ofBob!.doc.getText('text').toString()]).toEqual(['alone', 'response'])
    await ofBob!.close()
  },
)

it('an open document does not keep a page connected to every member', async () => {
  vi.useFakeTimers()
  const keepConnected = vi.fn((_: string) => true)
  const rooms = new InMemoryRooms(adapter => (adapter.self === 'n1' ? { ...adapter, keepConnected } : adapter))
  const [ann, ...others] = memberIds(14).map(id => rooms.join(id))
  await vi.advanceTimersByTimeAsync(5000)
  keepConnected.mockClear()
  insertText(ann!, 'hello')
  await vi.advanceTimersByTimeAsync(documentHeartbeatIntervalMs)
  expect(others.map(textOf)).toEqual(others.map(() => 'hello'))
  expect(new Set(keepConnected.mock.calls.flat()).size).toBe(2) // its neighbors on the ring of writers
})
