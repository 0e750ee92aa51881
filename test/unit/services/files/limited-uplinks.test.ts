// A file should reach several members about as fast as one, and nobody should wait for a member that has left. The
// owner's uplink is the bottleneck in a classroom, so this test simulates 2 MB/s uplinks in virtual time.

// @module-tag full

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import type { RoomFile } from '../../../../src/services/files/room-files.ts'
import { join, leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { testFile } from './file-fixtures.ts'
import { useVirtualTime, virtualTimeOf, withLimitedUplink } from './limited-uplinks.ts'

const owner = peerId('seeder')
const receivers = ['ann', 'bob', 'carol', 'dan'].map(peerId)
const [leaving, ...staying] = receivers as [PeerId, ...PeerId[]]
const file = testFile(16_000_000)

beforeEach(useVirtualTime)
afterEach(async () => {
  vi.restoreAllMocks()
  await leaveRooms()
})

interface Download {
  readonly network: InMemoryNetwork
  readonly begunMs: number
  /** That have arrived at this member. */
  readonly bytesAt: (member: PeerId) => number
  /** Between two pieces that arrived at the same member. */
  readonly longestPauseMs: () => number
}

async function beginDownload(receivers: readonly PeerId[]): Promise<Download> {
  const network = new InMemoryNetwork()
  const files = new Map<PeerId, RoomFile>()
  const progressedMs = new Map<PeerId, number>()
  let longestPauseMs = 0
  for (const id of [owner, ...receivers]) {
    const room = join(network, id, { adapter: withLimitedUplink(network.adapter(id), 2_000_000) })
    room.files.subscribe(([file]) => {
      if (file?.status === 'offered') room.files.download(file.id).catch(() => {}) // the test ends before
      if (file === undefined) return
      if (file.status !== 'offered' && file.bytes > (files.get(id)?.bytes ?? 0)) {
        longestPauseMs = Math.max(longestPauseMs, performance.now() - (progressedMs.get(id) ?? performance.now()))
        progressedMs.set(id, performance.now())
      }
      files.set(id, file)
    })
    if (id === owner) void room.files.share(file)
  }
  const begunMs = await virtualTimeOf(() => files.size === receivers.length + 1)
  return { network, begunMs, bytesAt: member => files.get(member)!.bytes, longestPauseMs: () => longestPauseMs }
}

it('a file reaches four members about as fast as one, and does not stall when one leaves halfway', {}, async () => {
  const single = await beginDownload([leaving])
  const singleMs = (await virtualTimeOf(() => single.bytesAt(leaving) === file.size)) - single.begunMs
  const { network, begunMs, bytesAt, longestPauseMs } = await beginDownload(receivers)
  await virtualTimeOf(() => bytesAt(leaving) >= file.size / 2)
  network.partition([leaving])
  const endMs = await virtualTimeOf(() => staying.every(member => bytesAt(member) === file.size))
  expect((endMs - begunMs) / singleMs).toBeLessThan(1.1)
  expect(longestPauseMs()).toBeLessThan(1000)
})
