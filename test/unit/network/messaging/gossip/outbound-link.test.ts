// Batching and load shedding of the gossip sent to one neighbor.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { batchIntervalMs, OutboundLink } from '../../../../../src/network/messaging/gossip/outbound-link.ts'
import { gossipRpcsMax, streamChunkBytesMax } from '../../../../../src/network/messaging/messages.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function lengthsSent(write: (send: (length: number) => void) => void): number[][] {
  const sent: number[][] = []
  const link = new OutboundLink(rpcs => void sent.push(rpcs.map(({ length }) => length)))
  write(length => link.write(new Uint8Array(length)))
  return sent
}

it('sends an RPC at once after a quiet period, and batches those that follow it', () => {
  const sent = lengthsSent(send => {
    for (const length of [1, 2, 3]) send(length)
    vi.advanceTimersByTime(2 * batchIntervalMs)
    send(4)
  })
  expect(sent).toEqual([[1], [2, 3], [4]])
})

it('limits the size of a batch, and sends a large RPC alone', () => {
  const lengths = [1, 1, streamChunkBytesMax - 1, 1, 200_000]
  expect(lengthsSent(send => lengths.forEach(send))).toEqual([[1], [1, streamChunkBytesMax - 1], [1], [200_000]])
  const many = lengthsSent(send =>
    Array<number>(gossipRpcsMax + 2)
      .fill(1)
      .forEach(send),
  )
  expect(many.map(({ length }) => length)).toEqual([1, gossipRpcsMax])
})

it('keeps room for small RPCs on a slow link, and for large RPCs again once it drains', async () => {
  const unread: (() => void)[] = []
  const link = new OutboundLink(() => new Promise(resolve => unread.push(resolve)))
  const [large, small] = [new Uint8Array(100_000), new Uint8Array(2000)]
  while (link.hasRoomFor(large)) link.write(large)
  for (let count = 0; count < 100; count++) link.write(small)
  expect(link.hasRoomFor(small)).toBe(true)
  for (const read of unread) read()
  await Promise.resolve()
  expect(link.hasRoomFor(large)).toBe(true)
})
