// Whatever the peers' IDs are, the suggested key and starting peer make a real lookup take two hops, or at least a referral.

// @module-tag ci

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { DhtModel } from '../../../../../src/services/activities/dht/dht-model.ts'
import { chooseKey, chooseReader, peersForTwoHops } from '../../../../../src/services/activities/dht/plan.ts'
import { byDistance } from '../../../../../src/services/activities/dht/report.ts'
import { join, leaveRooms } from '../../../network/room/in-memory-rooms.ts'
import { advanceTimeUntilSettled as settled } from '../../../network/simulated-time.ts'
import { modelOptionsFor } from '../open-model.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(leaveRooms)

const swarms = [...Array<number>(40).fill(peersForTwoHops), 6, 7, 8, 12].map((count, swarm) => ({ count, swarm }))

it.for(swarms)('swarm $swarm, with $count peers', async ({ count, swarm }) => {
  const network = new InMemoryNetwork()
  const online = Array.from({ length: count }, (_, index) => peerId(`s${swarm}p${index}`))
  const models = new Map<PeerId, DhtModel>(online.map(id => [id, new DhtModel(modelOptionsFor(join(network, id)))]))
  await vi.advanceTimersByTimeAsync(1000)
  const tables = () => ({
    replicaCount: 2,
    online,
    local: online,
    reports: new Map([...models].map(([id, { report }]) => [id, report])),
  })

  const { key, isIdeal } = chooseKey(tables())
  expect(isIdeal).toBe(true)
  await settled(models.get(online[0]!)!.put(key, 'Friday'))
  const reader = models.get(chooseReader(tables(), key)!)!
  await settled(reader.get(key))
  const { value, source, calls } = reader.report.operation!
  expect(value).toBe('Friday')
  expect(calls.slice(0, 2)).toMatchObject([
    { hop: 1, hasValue: false },
    { hop: 2, hasValue: true, to: source!.peer },
  ])
  expect(chooseKey(tables()).key, 'the next round has another key').not.toBe(key)
})

it.for([0, 1, 2, 3, 4, 5, 6, 7])('among four tabs, each shows a referral if its peer needs any (%i)', async swarm => {
  const network = new InMemoryNetwork()
  const online = [0, 1, 2, 3].map(index => peerId(`s${swarm}p${index}`))
  const models = new Map(online.map(id => [id, new DhtModel(modelOptionsFor(join(network, id)))]))
  await vi.advanceTimersByTimeAsync(1000)
  const partial = [...models].filter(([, { report }]) => report.contacts.length < 3)
  expect(partial.length).toBeGreaterThanOrEqual(2)
  for (const [id, model] of partial) {
    const reports = new Map([...models].map(([id, { report }]) => [id, report]))
    const { key } = chooseKey({ replicaCount: 2, online, local: [id], reports })
    expect(byDistance(online, key).slice(0, 2)).not.toContain(id)
    await settled(model.put(key, 'Friday'))
    await settled(model.get(key))
    const { contacts = [], calls = [] } = model.report.operation ?? {}
    expect(calls.some(({ to, hasValue }) => hasValue && !contacts.includes(to))).toBe(true)
  }
})
