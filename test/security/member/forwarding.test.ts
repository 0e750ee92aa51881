// Guarantee: one member's traffic is bounded and attributed. Flooding through a third member must not get that member
// disconnected.

import { afterEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { introductionAdapter } from '../../../src/network/app/join/introductions.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import { defaultLimits } from '../../../src/network/room/limits.ts'
import { join, leaveRooms } from '../../unit/network/room/in-memory-rooms.ts'

afterEach(leaveRooms)

/** Only Ann is connected with Bob. */
function joinWithIntroductions(network: InMemoryNetwork, name: string) {
  const room = join(network, peerId(name))
  const adapter = introductionAdapter(room.self)
  const senders: string[] = []
  adapter.open({ receive: from => void senders.push(from), peersChanged: () => {} })
  const isConnected = (other: string) => ![name, other].includes('bob') || [name, other].includes('ann')
  adapter.useConnectionsOf({
    channel: room.channel.bind(room),
    on: room.on.bind(room),
    get peers() {
      return new Map([...room.peers].filter(([id]) => isConnected(id)))
    },
  } as unknown as typeof room)
  return { room, adapter, senders }
}

/** The attackers send to Bob through Ann. */
async function flood({ attackerCount, messageCount }: { attackerCount: number; messageCount: number }) {
  vi.useFakeTimers()
  const network = new InMemoryNetwork()
  const joinAs = (name: string) => joinWithIntroductions(network, name)
  const [ann, bob, carol] = [joinAs('ann'), joinAs('bob'), joinAs('carol')]
  const attackers = Array.from({ length: attackerCount }, (_, index) => joinAs(`eve ${index}`))
  await vi.advanceTimersByTimeAsync(100)
  for (const { adapter } of attackers)
    for (let number = 0; number < messageCount; number++) {
      void adapter.send(bob.room.self, Uint8Array.of(0)) // an attacker does not wait when it is asked to
      await Promise.resolve()
    }
  return { ann, bob, carol }
}

it('a member spends at most half of its budget on forwarding floods', async () => {
  const { ann, bob } = await flood({ attackerCount: 6, messageCount: defaultLimits.messageBurstMax / 5 })
  await vi.advanceTimersByTimeAsync(0)
  expect(bob.senders).toHaveLength(defaultLimits.messageBurstMax / 2)
  expect(bob.room.peers.has(ann.room.self)).toBe(true)
})

it("one member's flood does not crowd out other members' signaling", async () => {
  const { bob, carol } = await flood({ attackerCount: 1, messageCount: 0.6 * defaultLimits.messageBurstMax })
  await carol.adapter.send(bob.room.self, Uint8Array.of(0))
  await vi.advanceTimersByTimeAsync(0)
  expect(bob.senders).toContain('carol')
})
