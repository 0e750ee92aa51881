// The DHT widget's table finds values in several hops among a few peers, and keeps two replicas as peers come and go.

// @module-tag ci

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { memberIds, type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../src/network/network-adapters/in-memory.ts'
import { DhtSession } from '../../../../src/services/dht/dht-session.ts'
import { join, leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { advanceTimeUntilSettled as settled } from '../../network/simulated-time.ts'

let network: InMemoryNetwork
beforeEach(() => {
  network = new InMemoryNetwork()
  vi.useFakeTimers()
})
afterEach(leaveRooms)

async function open(ids: readonly PeerId[]): Promise<DhtSession[]> {
  const sessions = ids.map(id => new DhtSession(join(network, id)))
  await vi.advanceTimersByTimeAsync(1000)
  return sessions
}

async function get(session: DhtSession, key: string) {
  await settled(session.get(key))
  return session.group.status.operation!
}

const byDistance = (sessions: readonly DhtSession[], key: string) =>
  sessions.toSorted((left, right) => left.distance(left.group.self, key) - right.distance(right.group.self, key))

const valuesByDistance = (sessions: readonly DhtSession[], key: string) =>
  byDistance(sessions, key).map(session => session.storedValue(key))

it.each([4, 7, 12])('among %i peers, the two closest store a value and lookups follow referrals', async count => {
  const sessions = await open(memberIds(count))
  const hops: number[] = []
  for (let number = 0; number < 36 / count; number++) {
    const key = `key ${number}`
    await settled(sessions[number % count]!.put(key, 'välue'))
    expect(valuesByDistance(sessions, key)).toEqual(['välue', 'välue', ...Array(count - 2).fill(null)])
    for (const session of sessions) {
      const { value, calls } = await get(session, key)
      expect(value).toBe('välue')
      const contacts = session.buckets.flatMap(({ contacts }) => contacts)
      for (const { to, hop } of calls) {
        const known = hop === 1 ? contacts : calls.flatMap(call => (call.hop === hop - 1 ? call.referrals : []))
        expect(known).toContain(to)
        hops.push(hop)
      }
    }
  }
  expect(Math.max(...hops)).toBeGreaterThan(1)
})

it('other peers see who stores a key, and the calls of a put', async () => {
  const sessions = byDistance(await open(memberIds(5)), 'exam')
  const [writer, observer] = [sessions[4]!, sessions[3]!]
  await settled(writer.put('exam', 'Friday'))
  await vi.advanceTimersByTimeAsync(500)
  const { statuses } = observer.group
  expect(sessions.map(({ group }) => statuses.get(group.self)!.keys)).toEqual([['exam'], ['exam'], [], [], []])
  expect(statuses.get(writer.group.self)!.operation!.calls.filter(({ type }) => type === 'STORE')).toMatchObject(
    sessions.slice(0, 2).map(({ group }) => ({ to: group.self, hasValue: true })),
  )
  expect(await get(observer, 'homework')).toMatchObject({ value: null, hasFailed: false })
})

it('a value survives while its closest holder is closed again and again', async () => {
  const sessions = byDistance(await open(memberIds(8)), 'exam')
  await settled(sessions[7]!.put('exam', 'Friday'))
  while (sessions.length > 2) {
    await sessions.shift()!.group.leave()
    await vi.advanceTimersByTimeAsync(50)
    expect((await get(sessions.at(-1)!, 'exam')).value).toBe('Friday')
    await vi.advanceTimersByTimeAsync(1000)
    expect(valuesByDistance(sessions, 'exam').slice(0, 2)).toEqual(['Friday', 'Friday'])
  }
})

it('closer newcomers get the value', async () => {
  const sessions = await open(memberIds(12).slice(0, 2))
  const keys = ['a', 'b', 'c', 'd', 'e']
  for (const key of keys) await settled(sessions[0]!.put(key, key))
  for (const id of memberIds(12).slice(2)) {
    sessions.push(...(await open([id])))
    for (const key of keys) expect(valuesByDistance(sessions, key).slice(0, 2)).toEqual([key, key])
  }
})

it('a holder that reloads gets its replica back', async () => {
  const room = join(network, peerId('bob'))
  new DhtSession(room)
  const [ann] = await open([peerId('ann')])
  await settled(ann!.put('exam', 'Friday'))
  await room.leave()
  await vi.advanceTimersByTimeAsync(50)
  const [bob] = await open([peerId('bob')])
  expect(bob!.storedValue('exam')).toBe('Friday')
})

it('a value that was put offline reaches the closest peers after reconnecting', async () => {
  const sessions = byDistance(await open(memberIds(4)), 'exam')
  await settled(sessions[0]!.put('exam', 'Monday'))
  await vi.advanceTimersByTimeAsync(1000)
  network.partition([sessions[3]!.group.self])
  await vi.advanceTimersByTimeAsync(1000)
  await settled(sessions[3]!.put('exam', 'Friday'))
  network.heal()
  await vi.advanceTimersByTimeAsync(1000)
  expect(valuesByDistance(sessions, 'exam').slice(0, 2)).toEqual(['Friday', 'Friday'])
})
