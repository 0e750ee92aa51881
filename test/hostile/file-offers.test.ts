// Goal: nobody can keep the files of a member from being listed. Method: offers of files that never arrive, which that member
// downloads and so passes on, and simulated time.

import { afterEach, expect, it, vi } from 'vitest'
import { peerId } from '../../src/core/ids.ts'
import { filesChannelName, filesMessage } from '../../src/swarm/file-transfer/messages.ts'
import { offersPerMemberMax } from '../../src/swarm/file-transfer/offer-limits.ts'
import { InMemoryNetwork } from '../../src/swarm/network-adapters/in-memory.ts'
import { testFile, watchFiles } from '../swarm/file-transfer/file-fixtures.ts'
import { join, leaveRooms } from '../swarm/room/in-memory-rooms.ts'

afterEach(leaveRooms)

it('files that a member downloads in vain leave its places to those that it shares', async () => {
  vi.useFakeTimers()
  const network = new InMemoryNetwork()
  const [ann, bob, eve] = [join(network, peerId('ann')), join(network, peerId('bob')), join(network, peerId('eve'))]
  const [annsList, bobsList] = [watchFiles(ann), watchFiles(bob)]
  await vi.dynamicImportSettled()
  await vi.advanceTimersByTimeAsync(1000)
  const channel = eve.channel(filesChannelName, { message: filesMessage })
  const offer = { type: 'offer', root: 'none', name: 'a', mimeType: '', isComplete: true, isPrivate: false } as const
  for (let size = 0; size < offersPerMemberMax; size++) await channel.send(ann.self, { ...offer, size })
  await vi.advanceTimersByTimeAsync(1000)
  for (const { id } of annsList()) ann.files.download(id).catch(() => {}) // as `<swarm-files>` does without a click
  await vi.advanceTimersByTimeAsync(1000)
  expect(bobsList()).toHaveLength(offersPerMemberMax)
  await eve.leave()
  const id = await ann.files.share(testFile(10))
  await vi.advanceTimersByTimeAsync(1000)
  expect(bobsList().map(file => file.id)).toContain(id)
  expect(bobsList()).toHaveLength(offersPerMemberMax)
})
