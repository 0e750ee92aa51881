// The roster over the whole network stack: which connections a large room with an owner opens.

// @module-tag ci

import { expect, it } from 'vitest'
import { newSeed } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import type { Room } from '../../../../../src/network/room/room.ts'
import { directAudienceMax } from '../../../../../src/network/transport/network-adapter.ts'
import { longSimulation } from '../../simulated-time.ts'
import { SimulatedClass } from '../simulated-class.ts'
import { key } from './owned-rooms.ts'

async function openClass(studentCount: number, newcomersAreAudience: boolean) {
  const place = new SimulatedClass('relay')
  const { room: host } = await place.join(newSeed(), 'host', { owner: key })
  host.roster!.setAdmission('open', { newcomersAreAudience })
  const students: Room[] = []
  while (students.length < studentCount) students.push((await place.join(newSeed(), 'student', { owner: key.id })).room)
  await place.clock.advance(20_000)
  return { place, host, students }
}

it('connects each member of the audience to the owner and to nobody else', longSimulation, async () => {
  const { place, host, students } = await openClass(16, true)
  expect([...host.peers.values()].map(({ route }) => route)).toEqual(students.map(() => 'direct'))
  expect(students.map(({ peers }) => [...peers.keys()])).toEqual(students.map(() => [host.self]))
  const negotiated = [...place.webRtc.connections.values()].filter(
    ({ remoteDescription }) => remoteDescription !== null,
  )
  expect(negotiated).toHaveLength(2 * students.length) // Each connection has two ends.
})

it('tunnels to a large audience at once, and tries WebRTC only up to a limit', {
  ...longSimulation,
  tags: ['full'],
}, async () => {
  const { place, host } = await openClass(directAudienceMax - 1, true)
  const routesOfNewcomer = async () => {
    const { room } = await place.join(newSeed(), 'student', { owner: key.id })
    await place.clock.advance(500)
    const first = host.peers.get(room.self)?.route
    await place.clock.advance(10_000)
    return [first, host.peers.get(room.self)?.route]
  }
  // The simulated relay stands in for the adapter between tabs, and has its name.
  expect(await routesOfNewcomer()).toEqual(['tabs', 'direct'])
  expect(await routesOfNewcomer()).toEqual(['tabs', 'tabs'])
  expect([...host.peers.values()].filter(({ route }) => route === 'direct')).toHaveLength(directAudienceMax)
})

it.each([4, 16])(
  'connects promoted members to each other until they are demoted, in a class of %i',
  longSimulation,
  async count => {
    const { place, host, students } = await openClass(count, true)
    const openLinks = () =>
      [...place.webRtc.connections.values()].filter(({ connectionState }) => connectionState === 'connected').length / 2
    const promoted = students.slice(0, 3)
    host.roster!.setAudience(id => !promoted.some(({ self }) => self === id))
    await place.clock.advance(2000)
    expect(students.map(({ peers }) => peers.size)).toEqual(students.map(room => (promoted.includes(room) ? 3 : 1)))
    expect(openLinks()).toBe(count + 3)
    host.roster!.setAudience(() => true)
    await place.clock.advance(20_000)
    expect([host.peers.size, openLinks()]).toEqual([count, count])
  },
)

it('drops a removed member from a room that is too large for a full mesh', {
  ...longSimulation,
  tags: ['full'],
}, async () => {
  const { place, host, students } = await openClass(15, false)
  const [eve, ...others] = students as [Room, ...Room[]]
  const heard: unknown[] = []
  for (const room of others) room.on('broadcast', ({ message }) => heard.push(message))
  expect(others.map(({ peers }) => peers.size)).toEqual(others.map(() => 15))
  expect([...eve.peers.values()].some(({ route }) => route === 'others')).toBe(true)
  host.roster!.remove(eve.self)
  await place.clock.advance(15_000)
  await place.clock.advanceUntilSettled(Promise.all([eve.broadcast('eve'), others[0]!.broadcast('student')]))
  await place.clock.advance(2000)
  expect([host, ...others].map(({ peers }) => peers.size)).toEqual([host, ...others].map(() => 14))
  expect([eve.roster!.standing, eve.peers.size]).toEqual(['removed', 0])
  expect(heard).toEqual(others.slice(1).map(() => 'student'))
})
