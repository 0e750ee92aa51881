// Broadcasts prove their freshness to newcomers, and profiles survive a blackout.

import { afterEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { newcomerPeriodMs } from '../../../../../src/network/messaging/gossip/author-sessions.ts'
import { proofTimeoutMs } from '../../../../../src/network/messaging/gossip/broadcast.ts'
import { channelPayloadBytesMax } from '../../../../../src/network/messaging/messages.ts'
import { SimulatedLinks } from '../../connections/sessions/simulated-links.ts'
import { join, leaveRooms } from '../../room/in-memory-rooms.ts'
import { advanceTimeUntilSettled } from '../../simulated-time.ts'
import { ann, bob, joinLargeRoom } from './scripted-gossip.ts'

afterEach(leaveRooms)

it('a newcomer ignores broadcasts from before it joined, and receives all new ones', async () => {
  const { room, announce, forward, proof } = await joinLargeRoom([bob])
  const received: number[] = []
  room.on('broadcast', ({ message }) => received.push(...(message as Uint8Array)))
  await announce()
  forward(1, 1)
  forward(1, 3, proof)
  for (const number of [2, 4]) forward(1, number)
  expect(received).toEqual([3, 4])
})

it('lists a newcomer in the next broadcast, however late that is, and then stops', async () => {
  const { announce, published, nextNewcomers } = await joinLargeRoom([bob])
  await announce({ session: 7 })
  await vi.advanceTimersByTimeAsync(5 * newcomerPeriodMs)
  expect(published).toEqual([])
  expect(await nextNewcomers()).toEqual([7])
  await vi.advanceTimersByTimeAsync(newcomerPeriodMs + 1)
  expect(await nextNewcomers()).toEqual([])
})

it('suspects an author whose proof it has missed', async () => {
  const { announce, forward, sentEntriesOf } = await joinLargeRoom([bob])
  await announce()
  forward(1, 0)
  await vi.advanceTimersByTimeAsync(proofTimeoutMs)
  expect(sentEntriesOf(bob)).toEqual([])
  forward(1, 1)
  await vi.advanceTimersByTimeAsync(50)
  expect(sentEntriesOf(bob)).toMatchObject([{ status: 'suspected' }])
})

it('repeats its proof after it has been suspected', async () => {
  const { announce, sentEntriesOf, nextNewcomers } = await joinLargeRoom([bob])
  await announce({ session: 7 })
  await nextNewcomers()
  await vi.advanceTimersByTimeAsync(newcomerPeriodMs + 1)
  await announce(sentEntriesOf(ann)[0]!.announcement, 'suspected')
  expect(await nextNewcomers()).toEqual([7])
})

it('lists a full room of newcomers ahead of a broadcast that has no space for them', async () => {
  const others = Array.from({ length: 318 }, (_, index) => peerId(`peer${index}`))
  const { room, announce, published } = await joinLargeRoom(others)
  for (const [session, member] of others.entries()) await announce({ member, session })
  await room.broadcast(new Uint8Array(channelPayloadBytesMax - 1))
  expect(published.map(({ newcomers }) => newcomers.length)).toEqual([318, 0])
})

it('forwards a broadcast once, however often another member repeats it', async () => {
  const { forward } = await joinLargeRoom([bob])
  expect([forward(1, 0), forward(1, 0)]).toEqual([true, false])
})

it('sends only the latest presence to a peer that was unreachable', async () => {
  vi.useFakeTimers()
  const links = new SimulatedLinks()
  const [sender, receiver] = [ann, bob].map(id => join(new InMemoryNetwork(), id, { adapter: links.adapter(id) }))
  await vi.advanceTimersByTimeAsync(1000)
  links.silent.add(bob)
  await vi.advanceTimersByTimeAsync(10_000)
  const seen = new Set()
  receiver!.on('peer-change', ({ presence }) => presence !== null && seen.add(presence))
  for (const presence of [1, 2, 3]) sender!.setPresence(presence)
  links.silent.clear()
  await vi.advanceTimersByTimeAsync(5000)
  expect([...seen]).toEqual([3])
  await advanceTimeUntilSettled(Promise.all([sender!.leave(), receiver!.leave()]))
})
