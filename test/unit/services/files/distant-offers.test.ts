// Files of members that a page is not connected to, in a room too large for a full mesh.

// @module-tag ci

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { generateKeyPair } from '../../../../src/network/base/identity/ed25519-key-pair.ts'
import { viaOtherPeers } from '../../../../src/network/transport/network-adapter.ts'
import { enter, enterWithKey, leaveLargeRooms, PartialMeshNetwork } from '../../network/room/large-in-memory-rooms.ts'
import { advanceTimeUntil, advanceTimeUntilSettled, longSimulation } from '../../network/simulated-time.ts'
import { testFile, watchFiles } from './file-fixtures.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(async () => {
  vi.useRealTimers()
  await leaveLargeRooms()
})

/** Ann has shared a file, while Bob was not listening. */
async function shareInLargeRoom() {
  const network = new PartialMeshNetwork()
  const rooms = (await enter(network, 14)).map(({ room }) => room)
  await advanceTimeUntil(() => rooms.every(({ peers }) => peers.size === 13))
  const ann = rooms[0]!
  const bob = rooms.find(({ peers }) => peers.get(ann.self)?.route === viaOtherPeers)!
  const id = await advanceTimeUntilSettled(ann.files.share(testFile(1)))
  return { network, ann, bob, id }
}

it('an earlier file is listed, and relisted when its unresponsive seeder returns', {
  ...longSimulation,
  tags: ['full'],
}, async () => {
  const { network, ann, bob } = await shareInLargeRoom()
  const files = watchFiles(bob)
  await advanceTimeUntil(() => files().length === 1)
  network.breakLinks(ends => ends.includes(ann.self))
  await advanceTimeUntil(() => files().length === 0)
  network.breakLinks(() => false)
  await advanceTimeUntil(() => files().length === 1)
  expect(bob.peers.get(ann.self)?.route).toBe(viaOtherPeers)
})

it('a private file is offered again to a distant reader that has reloaded', longSimulation, async () => {
  const [network, key] = [new PartialMeshNetwork(), await generateKeyPair()]
  const others = (await enter(network, 13)).map(({ room }) => room)
  const { room: bob } = enterWithKey(network, key)
  await advanceTimeUntil(() => others.every(({ peers }) => peers.size === 13))
  const ann = others.find(({ peers }) => peers.get(bob.self)?.route === viaOtherPeers)!
  await advanceTimeUntilSettled(ann.files.share(testFile(1), { to: bob.self }))
  await bob.leave()
  network.onDemandLinks.clear()
  const files = watchFiles(enterWithKey(network, key).room)
  await advanceTimeUntil(() => files().length > 0)
  expect(files()).toMatchObject([{ seeders: [ann.self] }])
})

it('a download connects to the only member that has the file', longSimulation, async () => {
  const { bob, id } = await shareInLargeRoom()
  const files = watchFiles(bob)
  await advanceTimeUntil(() => files().length === 1)
  expect((await advanceTimeUntilSettled(bob.files.download(id))).size).toBe(1)
})
