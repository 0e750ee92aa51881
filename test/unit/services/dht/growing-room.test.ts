// Values must still be found after many members have joined. This test uses in-memory rooms and simulated time.

// @module-tag ci

import { afterEach, expect, it, vi } from 'vitest'
import { memberIds } from '../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { join, leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { advanceTimeUntilSettled as settled } from '../../network/simulated-time.ts'

afterEach(leaveRooms)

it('newcomers find values held by a member that is no longer among the closest', async () => {
  const network = new InMemoryNetwork()
  const [first, ...others] = memberIds(20)
  const keys = Array.from({ length: 10 }, (_, index) => `key ${index}`)
  await import('../../../../src/services/dht/kademlia.ts') // simulated time would pass while it loads
  vi.useFakeTimers()
  const { dht } = join(network, first!)
  await settled(Promise.all(keys.map(key => dht.put(key, Uint8Array.of(1)))))
  const newcomer = others.map(id => join(network, id)).at(-1)!
  for (let second = 0; second < 4; second++) {
    await vi.advanceTimersByTimeAsync(1000)
    await vi.dynamicImportSettled()
  }
  expect(await settled(Promise.all(keys.map(key => newcomer.dht.get(key))))).not.toContain(null)
})
