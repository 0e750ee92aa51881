// The DHT activity's table finds values in several hops among a few peers, and keeps two replicas as peers come and go.

// @module-tag ci

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { memberIds, type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { Subroom } from '../../../../../src/network/app/subroom/subroom.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { DhtModel } from '../../../../../src/services/activities/dht/dht-model.ts'
import { byDistance as peersByDistance } from '../../../../../src/services/activities/dht/report.ts'
import { join, leaveRooms } from '../../../network/room/in-memory-rooms.ts'
import { advanceTimeUntilSettled as settled } from '../../../network/simulated-time.ts'
import { modelOptionsFor } from '../open-model.ts'

let network: InMemoryNetwork
const closers = new Map<PeerId, AbortController>()
beforeEach(() => {
  network = new InMemoryNetwork()
  vi.useFakeTimers()
})
afterEach(leaveRooms)

const openDht = (...options: Parameters<typeof modelOptionsFor>) => new DhtModel(modelOptionsFor(...options))

async function open(ids: readonly PeerId[]): Promise<DhtModel[]> {
  for (const id of ids) closers.set(id, new AbortController())
  const models = ids.map(id => openDht(join(network, id), { signal: closers.get(id)!.signal }))
  await vi.advanceTimersByTimeAsync(1000)
  return models
}

async function get(model: DhtModel, key: string) {
  await settled(model.get(key))
  return model.report.operation!
}

const byDistance = (models: readonly DhtModel[], key: string) =>
  peersByDistance(
    models.map(({ self }) => self),
    key,
  ).map(peer => models.find(({ self }) => self === peer)!)

const valuesByDistance = (models: readonly DhtModel[], key: string) =>
  byDistance(models, key).map(model => model.storedValue(key))

it.each([4, 7, 12])('among %i peers, the two closest store a value and lookups follow referrals', async count => {
  const models = await open(memberIds(count))
  const hops: number[] = []
  for (let number = 0; number < 36 / count; number++) {
    const key = `key ${number}`
    await settled(models[number % count]!.put(key, 'välue'))
    expect(valuesByDistance(models, key)).toEqual(['välue', 'välue', ...Array(count - 2).fill(null)])
    for (const model of models) {
      const { value, calls } = await get(model, key)
      expect(value).toBe('välue')
      const contacts = model.buckets.flatMap(({ contacts }) => contacts)
      for (const { to, hop } of calls) {
        const known = hop === 1 ? contacts : calls.flatMap(call => (call.hop === hop - 1 ? call.referrals : []))
        expect(known).toContain(to)
        hops.push(hop)
      }
    }
  }
  expect(Math.max(...hops)).toBeGreaterThan(1)
})

it('reports who stores a key, and the calls of a put', async () => {
  const models = byDistance(await open(memberIds(5)), 'exam')
  const [writer, observer] = [models[4]!, models[3]!]
  await settled(writer.put('exam', 'Friday'))
  const replica = { key: 'exam', from: writer.self }
  expect(models.map(({ report }) => report.replicas)).toEqual([[replica], [replica], [], [], []])
  expect(writer.report.operation!.calls.filter(({ type }) => type === 'STORE')).toMatchObject(
    models.slice(0, 2).map(({ self }) => ({ to: self, hasValue: true })),
  )
  for (const { report, reportSchema } of models) expect(reportSchema.check(report, 'report')).toEqual(report)
  expect(await get(observer, 'homework')).toMatchObject({ value: null, source: null, hasFailed: false })
})

it('each peer that a lookup passes through knows how it answered', async () => {
  const models = byDistance(await open(memberIds(8)), 'exam')
  await settled(models[0]!.put('exam', 'Friday'))
  const reader = models.at(-1)!
  const { calls } = await get(reader, 'exam')
  const visited = models.filter(({ latestVisit }) => latestVisit?.caller === reader.self)
  expect(visited.length).toBeGreaterThan(1)
  expect(new Map(visited.map(({ self, latestVisit }) => [self, latestVisit]))).toEqual(
    new Map(
      calls.map(({ to, hasValue, referrals }) => [to, { caller: reader.self, key: 'exam', hasValue, referrals }]),
    ),
  )
})

it('groups in one room have separate tables', async () => {
  const [ann, bob, cyd] = memberIds(3).map((id, index) =>
    openDht(new Subroom(join(network, id), index < 2 ? 'a' : 'b')),
  )
  await vi.advanceTimersByTimeAsync(1000)
  await settled(ann!.put('exam', 'Friday'))
  expect((await get(bob!, 'exam')).value).toBe('Friday')
  expect(await get(cyd!, 'exam')).toMatchObject({ value: null, calls: [] })
})

it('republishing announces no change', async () => {
  const onChange = vi.fn()
  const [ann] = memberIds(4).map(id => openDht(join(network, id), { onChange }))
  await vi.advanceTimersByTimeAsync(1000)
  await settled(ann!.put('exam', 'Friday'))
  onChange.mockClear()
  await vi.advanceTimersByTimeAsync(70_000)
  expect(onChange).not.toHaveBeenCalled()
})

it('a value survives while its closest holder is closed again and again', async () => {
  const models = byDistance(await open(memberIds(8)), 'exam')
  const first = models[0]!.self
  await settled(models[7]!.put('exam', 'Friday'))
  while (models.length > 2) {
    closers.get(models.shift()!.self)!.abort()
    await vi.advanceTimersByTimeAsync(50)
    expect(await get(models.at(-1)!, 'exam')).toMatchObject({
      value: 'Friday',
      missing: expect.arrayContaining([first]),
    })
    await vi.advanceTimersByTimeAsync(1000)
    expect(valuesByDistance(models, 'exam').slice(0, 2)).toEqual(['Friday', 'Friday'])
  }
})

it('closer newcomers get the value', async () => {
  const models = await open(memberIds(12).slice(0, 2))
  const keys = ['a', 'b', 'c', 'd', 'e']
  for (const key of keys) await settled(models[0]!.put(key, key))
  for (const id of memberIds(12).slice(2)) {
    models.push(...(await open([id])))
    for (const key of keys) expect(valuesByDistance(models, key).slice(0, 2)).toEqual([key, key])
  }
})

it('a holder that reloads gets its replica back', async () => {
  const room = join(network, peerId('bob'))
  openDht(room)
  const [ann] = await open([peerId('ann')])
  await settled(ann!.put('exam', 'Friday'))
  await room.leave()
  await vi.advanceTimersByTimeAsync(50)
  const [bob] = await open([peerId('bob')])
  expect(bob!.storedValue('exam')).toBe('Friday')
})

it('a value that was put offline reaches the closest peers after reconnecting', async () => {
  const models = byDistance(await open(memberIds(4)), 'exam')
  await settled(models[0]!.put('exam', 'Monday'))
  await vi.advanceTimersByTimeAsync(1000)
  network.partition([models[3]!.self])
  await vi.advanceTimersByTimeAsync(1000)
  await settled(models[3]!.put('exam', 'Friday'))
  network.heal()
  await vi.advanceTimersByTimeAsync(1000)
  expect(valuesByDistance(models, 'exam').slice(0, 2)).toEqual(['Friday', 'Friday'])
})
