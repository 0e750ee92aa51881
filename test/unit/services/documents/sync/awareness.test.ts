// Presence: peers appear and disappear at once, stay without renewing their state, and appear again after a reconnection.

import { expect, it, vi } from 'vitest'
import { outdatedTimeout } from 'y-protocols/awareness'
import { Doc } from 'yjs'
import { type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { AwarenessSync } from '../../../../../src/services/documents/sync/awareness.ts'
import { eventually } from '../../../network/eventually.ts'
import { InMemoryRooms, type RoomDocument } from '../in-memory-rooms.ts'

const namesAt = ({ document }: RoomDocument): string[] =>
  [...document.awareness.getStates().values()].flatMap(({ name }) => (name === undefined ? [] : [name])).sort()

const joinAs = (rooms: InMemoryRooms, name: string): RoomDocument => {
  const member = rooms.join(name)
  member.document.awareness.setLocalStateField('name', name)
  return member
}

it('every peer sees all others, whatever the order in which they joined', async () => {
  const rooms = new InMemoryRooms()
  const members = ['ann', 'bob'].map(name => joinAs(rooms, name))
  await eventually(() => members.map(namesAt)).toEqual(Array(2).fill(['ann', 'bob']))
  members.push(joinAs(rooms, 'eve'))
  await eventually(() => members.map(namesAt)).toEqual(Array(3).fill(['ann', 'bob', 'eve']))
})

it('a peer that closes the document or leaves the room is removed at once, and appears again when it returns', async () => {
  const rooms = new InMemoryRooms()
  const [ann, bob, eve] = ['ann', 'bob', 'eve'].map(name => joinAs(rooms, name)) as [
    RoomDocument,
    RoomDocument,
    RoomDocument,
  ]
  await eventually(() => namesAt(ann)).toEqual(['ann', 'bob', 'eve'])
  await bob.document.close()
  await eventually(() => namesAt(ann)).toEqual(['ann', 'eve'])
  await eve.room.leave()
  await eventually(() => namesAt(ann)).toEqual(['ann'])
  const again = rooms.open(bob.room)
  again.document.awareness.setLocalStateField('name', 'bob')
  await eventually(() => namesAt(ann)).toEqual(['ann', 'bob'])
})

it('a peer appears again after a reconnection, without a new state from its page', async () => {
  vi.useFakeTimers()
  const rooms = new InMemoryRooms()
  const [ann, bob] = [joinAs(rooms, 'ann'), joinAs(rooms, 'bob')]
  await vi.advanceTimersByTimeAsync(100)
  expect([ann, bob].map(namesAt)).toEqual(Array(2).fill(['ann', 'bob']))
  rooms.hub.partition([ann.room.self])
  await vi.advanceTimersByTimeAsync(100)
  expect([ann, bob].map(namesAt)).toEqual([['ann'], ['bob']])
  rooms.hub.heal()
  await vi.advanceTimersByTimeAsync(5000)
  expect([ann, bob].map(namesAt)).toEqual(Array(2).fill(['ann', 'bob']))
})

it('a state is neither renewed nor expired', async () => {
  vi.useFakeTimers()
  const rooms = new InMemoryRooms()
  const [ann, bob] = [joinAs(rooms, 'ann'), joinAs(rooms, 'bob')]
  await vi.advanceTimersByTimeAsync(100)
  const updates = vi.fn()
  ann.document.awareness.on('update', (_: unknown, origin: unknown) => origin !== 'local' && updates())
  // y-protocols reads the real clock, so we age what it has recorded instead.
  for (const { document } of [ann, bob])
    for (const meta of document.awareness.meta.values()) meta.lastUpdated -= outdatedTimeout
  await vi.advanceTimersByTimeAsync(outdatedTimeout)
  expect(namesAt(ann)).toEqual(['ann', 'bob'])
  expect(updates).not.toHaveBeenCalled()
})

it('an older state does not replace one that is waiting to be shown', async () => {
  vi.useFakeTimers()
  const [ann, bob] = ['ann', 'bob'].map(peerId) as [PeerId, PeerId]
  const shared: Uint8Array[] = []
  const options = { send() {}, mayWrite: () => true, onMisbehavingPeer: expect.fail }
  const [sender, receiver] = [ann, bob].map(
    () => new AwarenessSync({ ...options, doc: new Doc(), share: update => shared.push(update) }),
  ) as [AwarenessSync, AwarenessSync]
  for (const cursor of [1, 2, 3]) sender.awareness.setLocalState({ cursor })
  for (const index of [0, 2, 1]) receiver.handleUpdate(ann, shared[index]!)
  await vi.advanceTimersByTimeAsync(100)
  expect(receiver.awareness.getStates().get(sender.awareness.clientID)).toEqual({ cursor: 3 })
  for (const sync of [sender, receiver]) sync.close()
})

it('a page that was reloaded before its disconnection was noticed appears once, and sees the others', async () => {
  const rooms = new InMemoryRooms()
  const [ann, bob] = [joinAs(rooms, 'ann'), joinAs(rooms, 'bob')]
  await eventually(() => [ann, bob].map(namesAt)).toEqual(Array(2).fill(['ann', 'bob']))
  const [annClient, oldClient] = [ann, bob].map(({ document }) => document.awareness.clientID) as [number, number]
  const { awareness } = bob.document
  for (const states of [awareness.meta, awareness.states]) states.delete(annClient)
  awareness.clientID = oldClient + 1
  for (const state of [{}, { name: 'bob' }]) awareness.setLocalState(state) // awareness reports no event for the first one
  await eventually(() => [...ann.document.awareness.getStates().keys()]).toContain(oldClient + 1)
  expect(namesAt(ann)).toEqual(['ann', 'bob'])
  await eventually(() => awareness.getStates().get(annClient)).toEqual({ name: 'ann' })
})
