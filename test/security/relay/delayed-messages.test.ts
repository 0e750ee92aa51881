// Guarantee: a relay cannot forge messages. Here it delays them until the members give up on each other and start a new
// session. Data from the old session must not leak into the new one.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import { SimulatedLinks } from '../../unit/network/connections/sessions/simulated-links.ts'
import { join, leaveRooms } from '../../unit/network/room/in-memory-rooms.ts'
import { advanceTimeUntil, advanceTimeUntilSettled } from '../../unit/network/simulated-time.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(leaveRooms)

async function joinTwo() {
  const links = new SimulatedLinks()
  const joinAs = (name: string) => join(new InMemoryNetwork(), peerId(name), { adapter: links.adapter(peerId(name)) })
  const [ann, ben] = [joinAs('ann'), joinAs('ben')]
  await advanceTimeUntil(() => ann.peers.size + ben.peers.size === 2)
  /** Holds back Ben's messages until Ann gives up on him. */
  const startNewSession = async () => {
    links.delayMs = from => (from === ben.self && ann.peers.size > 0 ? 60_000 : 20)
    await advanceTimeUntil(() => ann.peers.size === 0)
    links.delayMs = () => 20
    await advanceTimeUntil(() => ann.peers.size === 1)
  }
  return { ann, ben, startNewSession }
}

it('an interrupted stream fails instead of being continued by the next one', async () => {
  const { ann, ben, startNewSession } = await joinTwo()
  const received: Record<string, string> = {}
  ben.on('stream', async ({ name, readable }) => {
    received[name] = await new Response(readable).text().catch(() => 'failed')
  })
  await ann.stream(ben.self, { name: 'first' }).getWriter().write(Buffer.from('AAA'))
  await startNewSession()

  const second = ann.stream(ben.self, { name: 'second' }).getWriter()
  await second.write(Buffer.from('BBB'))
  await advanceTimeUntilSettled(second.close())
  await vi.advanceTimersByTimeAsync(100)
  expect(received).toEqual({ first: 'failed', second: 'BBB' })
})

it('a request does not get a response from an earlier session', async () => {
  const { ann, ben, startNewSession } = await joinTwo()
  ben.channel('echo').onRequest(question => question)
  const request = (question: string) =>
    ann
      .channel('echo')
      .request(ben.self, question)
      .catch(() => 'failed')
  const first = request('first')
  await startNewSession()
  expect(await advanceTimeUntilSettled(Promise.all([first, request('second')]))).toEqual(['failed', 'second'])
})
