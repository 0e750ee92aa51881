// Goal: a file arrives in a large room, although no neighbour has it. Method: rooms in memory, with the real topology.

import { afterEach, expect, it } from 'vitest'
import { viaOtherPeers } from '../../../src/swarm/network-adapters/network-adapter.ts'
import { enter, leaveLargeRooms, PartialMeshNetwork } from '../room/large-in-memory-rooms.ts'
import { testFile, watchFiles } from './file-fixtures.ts'

afterEach(leaveLargeRooms)

it('a download connects with the only member that has the file', async () => {
  const [ann, ...others] = (await enter(new PartialMeshNetwork(), 14)).map(({ room }) => room)
  const distant = () => others.find(({ peers }) => peers.get(ann!.self)?.route === viaOtherPeers)
  await expect.poll(() => [ann!, ...others].every(({ peers }) => peers.size === 13), { timeout: 20_000 }).toBe(true)
  const bob = distant()!
  const files = watchFiles(bob)
  await bob.files.share(testFile(1)) // its page listens from here on
  const id = await ann!.files.share(testFile(1000))
  await expect.poll(files, { timeout: 10_000 }).toHaveLength(2)
  expect((await bob.files.download(id)).size).toBe(1000)
})
