// Messages over 64 KiB between nodes on different pages.

// @module-tag ci

import { expect, test, vi } from 'vitest'
import { durableBytesMax, messageBytesMax } from '../../../../src/engine/core/codec.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { RequestError } from '../../../../src/network/messaging/request-response.ts'
import { Channel } from '../../../../src/network/messaging/typed-channel.ts'
import paxos from '../../../../src/protocols/paxos/lab.ts'
import { Outbox } from '../../../../src/services/cluster/outbox.ts'
import { blobProtocol } from '../../engine/core/blob-protocol.ts'
import { advanceTimeUntilSettled, longSimulation } from '../../network/simulated-time.ts'
import { pagesWithFakeTimers } from './in-memory-pages.ts'

const n = (number: number) => peerId(`n${number}`)
const pages = pagesWithFakeTimers()

// With 70 commands, the log entry for a Promise also outgrows one room message.
test.for([17, 70])(
  'Multi-Paxos recovers %i large commands, and both a host and a latecomer replay the recovery',
  { ...longSimulation, tags: ['full'] },
  async count => {
    const options = { nodes: 6, protocol: paxos.protocol({ variant: 'log', checksDisks: true }) }
    const all = await advanceTimeUntilSettled(pages.start<any, any>(['ann', 'bob', 'cyd'], options))
    const recordings = [all[0]!.cluster.record()]
    const { cluster } = all[0]!
    await vi.advanceTimersByTimeAsync(2_000)
    const leader = [n(4), n(5)].find(peer => recordings[0]!.node(peer).leadership?.proposals)!
    const command = { type: 'put', key: 'k', value: 'x'.repeat(4_000) }
    for (let number = 1; number <= count; number++) {
      const request = { type: 'execute', client: 'Ana', sequenceNumber: number, lowestOutstanding: number, command }
      expect((await advanceTimeUntilSettled(cluster.request(leader, request))).type).toBe('answered')
    }
    const restart = async (numbers: number[], disk: 'synced' | 'lost') => {
      for (const node of numbers.map(n)) cluster.injectFault({ type: 'crash', node, disk })
      for (const node of numbers.map(n)) cluster.injectFault({ type: 'restart', node })
      await vi.advanceTimersByTimeAsync(2_000)
    }
    await restart([4, 5], 'synced')
    await restart([6], 'synced')
    await restart([1], 'lost')
    all.push(await advanceTimeUntilSettled(pages.open<any, any>('dan', options)))
    recordings.push(all[3]!.cluster.record())
    await vi.advanceTimersByTimeAsync(1_000)
    expect(all.flatMap(({ warnings }) => warnings)).toEqual([])
    for (const recording of recordings) {
      for (const number of [4, 5, 6]) expect(recording.node(n(number)).chosen.size).toBe(count)
      expect(recording.node(n(1)).saved.accepted).toHaveLength(count)
    }
  },
)

async function openTwoPages() {
  const [ann, bob] = await advanceTimeUntilSettled(pages.start(['ann', 'bob'], { nodes: 2, protocol: blobProtocol }))
  async function send(kind: 'small' | 'large', sizes: number[]) {
    void ann!.cluster.request(n(1), { type: 'send', kind, sizes })
    await vi.advanceTimersByTimeAsync(5_000)
    return bob!.cluster.node(n(2))!.receivedSizes
  }
  return { ann: ann!, send }
}

test.for([
  ['small', messageBytesMax],
  ['large', durableBytesMax],
] as const)('a %s message can have %i bytes and no more', longSimulation, async ([kind, limit]) => {
  const { ann, send } = await openTwoPages()
  expect(await send(kind, [limit + 1, limit])).toEqual([limit])
  expect(ann.warnings).toEqual([`n1: message: expected at most ${limit} bytes`])
})

test('small messages do not overtake large ones on a FIFO link', async ({ onTestFinished }) => {
  const { ann, send } = await openTwoPages()
  // In-memory transfers are instantaneous, so give large ones a duration.
  const { request } = Channel.prototype
  const slow = vi.spyOn(Channel.prototype, 'request').mockImplementation(function (this: unknown, ...all) {
    return new Promise(resolve => setTimeout(() => resolve(request.apply(this, all)), 100))
  })
  onTestFinished(() => slow.mockRestore())
  ann.cluster.injectFault({ type: 'order', isKept: true })
  const sizes = [10, 500_000, 20, messageBytesMax + 1, messageBytesMax, 30]
  expect(await send('large', sizes)).toEqual(sizes)
})

test('the backlog for a peer is bounded, and a failed message releases the link', async () => {
  const channel = { send: vi.fn(async () => {}), request: () => Promise.reject(new RequestError('unknown', 'timeout')) }
  const outbox = new Outbox(channel as never, peerId('bob'))
  const send = (size: number) => outbox.send({ runId: '', from: n(1), to: n(2), cause: 0, bytes: new Uint8Array(size) })
  expect([durableBytesMax, durableBytesMax, 10].map(send)).toEqual([true, false, true])
  await vi.advanceTimersByTimeAsync(0)
  expect(channel.send).toHaveBeenCalledOnce()
  expect(send(durableBytesMax)).toBe(true)
})
