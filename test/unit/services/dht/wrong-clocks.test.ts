// A member whose clock is wrong can use the hash table, and does not keep the others from using it.

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
// Loading this on first use would take real time, during which the virtual clock runs on.
import '../../../../src/services/dht/kademlia.ts'
import { DeviceClock } from '../../network/device-clock.ts'
import { join, leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { advanceTimeUntilSettled as settled } from '../../network/simulated-time.ts'

const hourMs = 3_600_000
let network: InMemoryNetwork

beforeEach(() => {
  vi.useFakeTimers()
  network = new InMemoryNetwork()
})
afterEach(leaveRooms)

function member(name: string, skewMs: number) {
  const id = peerId(name)
  const clock = new DeviceClock(skewMs)
  const { dht } = join(network, id, { adapter: clock.adapter(network.adapter(id)) })
  return {
    clock,
    put: (byte: number) => settled(clock.run(() => dht.put('key', Uint8Array.of(byte)))),
    get: async () => (await settled(clock.run(() => dht.get('key'))))?.[0],
  }
}

describe.each([
  ['a day ahead', 25 * hourMs],
  ['a day behind', -25 * hourMs],
  ['ten years ahead', 87_600 * hourMs],
  ['ten years behind', -87_600 * hourMs],
])('if a clock is %s', (_, skewMs) => {
  it("each member replaces the other's value", async () => {
    const correct = member('correct', 0)
    const wrong = member('wrong', skewMs)
    for (const [byte, writer] of [correct, wrong, correct].entries()) {
      expect(await writer.put(byte)).toHaveLength(1)
      expect([await correct.get(), await wrong.get()]).toEqual([byte, byte])
    }
  })

  it('a value that was written before the clock was fixed can be replaced', async () => {
    const wrong = member('wrong', skewMs)
    await wrong.put(1)
    wrong.clock.skewMs = 0
    const correct = member('correct', 0)
    expect(await correct.put(2)).toEqual(['wrong'])
    expect([await correct.get(), await wrong.get()]).toEqual([2, 2])
    expect(await wrong.put(3)).toEqual(['correct'])
    expect([await correct.get(), await wrong.get()]).toEqual([3, 3])
  })
})
