// Guarantee: a relay cannot forge messages. Here it delays them until the members give up on each other and start a new
// session on the same connection. Data from the old session must not leak into the new one.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../src/network/network-adapters/in-memory.ts'
import { pingIntervalMs, silentIntervalsMax } from '../../../src/network/room/membership.ts'
import { join, leaveRooms } from '../../unit/network/room/in-memory-rooms.ts'
import { advanceTimeUntil, advanceTimeUntilSettled } from '../../unit/network/simulated-time.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(leaveRooms)

const timeoutMs = (silentIntervalsMax + 1) * pingIntervalMs

/** A member whose sent messages can be held back. They keep their order. */
function joinDelayed(network: InMemoryNetwork, name: string) {
  const adapter = network.adapter(peerId(name))
  let held: (() => unknown)[] | null = null
  const send: typeof adapter.send = (to, bytes) =>
    held ? void held.push(() => adapter.send(to, bytes)) : adapter.send(to, bytes)
  return {
    room: join(network, adapter.self, { adapter: { ...adapter, send } }),
    async holdFor(ms: number) {
      held ??= []
      await vi.advanceTimersByTimeAsync(ms)
    },
    async releaseUntil(isEnough = () => false) {
      while (held!.length > 0) {
        if (isEnough()) return
        held!.shift()!()
        await vi.advanceTimersByTimeAsync(5)
      }
      held = null
    },
  }
}

async function joinTwo() {
  const network = new InMemoryNetwork()
  const [ann, ben] = [joinDelayed(network, 'ann'), joinDelayed(network, 'ben')]
  await advanceTimeUntil(() => ann.room.peers.size + ben.room.peers.size === 2)
  return { ann, ben }
}

it('an interrupted stream fails instead of being continued by the next one', async () => {
  const { ann, ben } = await joinTwo()
  await ann.holdFor(timeoutMs)
  await ann.releaseUntil()
  const received: Record<string, string> = {}
  ben.room.on('stream', async ({ name, readable }) => {
    received[name] = await new Response(readable).text().catch(() => 'failed')
  })
  await ann.room.stream(ben.room.self, { name: 'first' }).getWriter().write(Buffer.from('AAA'))
  await ben.holdFor(timeoutMs)
  await ben.releaseUntil()

  const second = ann.room.stream(ben.room.self, { name: 'second' }).getWriter()
  await second.write(Buffer.from('BBB'))
  await second.close()
  await vi.advanceTimersByTimeAsync(100)
  expect(received).toEqual({ first: 'failed', second: 'BBB' })
})

it('a request does not get a response from an earlier session', async () => {
  const { ann, ben } = await joinTwo()
  ben.room.channel('echo').onRequest(question => question)
  const requestInNewSession = async (question: string) => {
    await advanceTimeUntil(() => ann.room.peers.size === 0)
    await ben.releaseUntil(() => ann.room.peers.size === 1)
    return {
      response: ann.room
        .channel('echo')
        .request(ben.room.self, question)
        .catch(() => 'failed'),
    }
  }
  await ben.holdFor(2 * timeoutMs) // Ann repeats her hello, and each reply can begin a session
  const [first, second] = [await requestInNewSession('first'), await requestInNewSession('second')]
  await ben.releaseUntil()
  expect(await advanceTimeUntilSettled(Promise.all([first.response, second.response]))).toEqual(['failed', 'second'])
})
