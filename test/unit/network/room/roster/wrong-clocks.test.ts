// The owner's latest update to a record wins, even if the clocks of the owner's devices disagree.

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { text } from '../../../../../src/engine/core/schema.ts'
import type { OwnerKey } from '../../../../../src/network/room/roster/owner-key.ts'
import { DeviceClock } from '../../device-clock.ts'
import { delayed } from '../../discovery/delayed-adapter.ts'
import { leaveRooms } from '../in-memory-rooms.ts'
import { key, OwnedRoom, settle } from './owned-rooms.ts'

let place: OwnedRoom

beforeEach(() => {
  vi.useFakeTimers()
  place = new OwnedRoom()
})
afterEach(leaveRooms)

async function device(name: string, owner: OwnerKey | string = key.id, skewMs = 0) {
  const clock = new DeviceClock(skewMs)
  const adapter = clock.adapter(delayed(place.network.adapter(peerId(name)), 20))
  const room = await clock.run(() => place.join(name, owner, { adapter }))
  const agenda = room.roster.record('agenda', text)
  return { room, agenda, publish: (value: string) => clock.run(() => agenda.publish(value)) }
}

const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)

describe.each([
  ["the first device's clock is two minutes fast", 120_000, 0],
  ["the first device's clock is a day fast", 86_400_000, 0],
  ["the second device's clock is two minutes slow", 0, -120_000],
  ["the second device's clock is two minutes fast", 0, 120_000],
  ['the clocks agree', 0, 0],
])('when %s', (_, firstSkewMs, secondSkewMs) => {
  async function start() {
    const first = await device('first', key, firstSkewMs)
    const ann = await device('ann')
    first.publish('old')
    await wait(2000)
    return { first, ann }
  }

  it('keeps an update that the second device publishes right after joining', async () => {
    const { first, ann } = await start()
    void first.room.leave()
    await settle()
    const second = await device('second', key, secondSkewMs)
    const seen = new Set<string | undefined>()
    second.agenda.subscribe(() => seen.add(second.agenda.value))
    second.publish('new')
    await wait(1000)
    expect([ann.agenda.value, ...seen]).toEqual(['new', 'new'])
  })

  it('keeps an update that the second device publishes long before it reaches the room', async () => {
    const { first, ann } = await start()
    place.network.partition([peerId('second')])
    const second = await device('second', key, secondSkewMs)
    second.publish('new')
    await wait(30_000)
    place.network.heal()
    await wait(10_000)
    expect([first, second, ann].map(({ agenda }) => agenda.value)).toEqual(['new', 'new', 'new'])
  })

  it('lets two open devices take turns, and then stops publishing', async () => {
    const { first, ann } = await start()
    const second = await device('second', key, secondSkewMs)
    for (const [turn, writer] of [second, first, second, first].entries()) {
      writer.publish(`${turn}`)
      await settle()
      for (const { agenda } of [first, second, ann]) expect(agenda.value).toBe(`${turn}`)
    }
    first.publish('at once')
    second.publish('at the same time')
    await settle()
    const { value, version } = ann.agenda
    await wait(20_000)
    for (const { agenda } of [first, second, ann]) expect([agenda.value, agenda.version]).toEqual([value, version])
  })

  it('makes the second device the active one', async () => {
    const { first, ann } = await start()
    const second = await device('second', key, secondSkewMs)
    await settle()
    expect([first, second, ann].map(({ room }) => room.roster.owner)).toEqual(['second', 'second', 'second'])
  })

  it('does not let a restored value replace the update', async () => {
    const { first, ann } = await start()
    const second = await device('second', key, secondSkewMs)
    second.agenda.restore('saved', 1)
    await wait(1000)
    expect([first, second, ann].map(({ agenda }) => agenda.value)).toEqual(['old', 'old', 'old'])
  })
})
