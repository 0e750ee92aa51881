// The owner's controls, and what members, newcomers and the audience see of them.

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { text } from '../../../../../src/engine/core/schema.ts'
import { parseOwner } from '../../../../../src/network/app/join/ownership.ts'
import { formatCode, ownerKey, parseCode } from '../../../../../src/network/room/roster/owner-key.ts'
import { NotOwnerError } from '../../../../../src/network/room/roster/owner-record.ts'
import { takeoverMs } from '../../../../../src/network/room/roster/roster.ts'
import { emptyRoster, listedMax, withMember } from '../../../../../src/network/room/roster/roster-state.ts'
import { leaveRooms } from '../in-memory-rooms.ts'
import { key, OwnedRoom, peersOf, settle } from './owned-rooms.ts'

let room: OwnedRoom

beforeEach(() => {
  vi.useFakeTimers()
  room = new OwnedRoom()
})
afterEach(leaveRooms)

describe("the owner's key", () => {
  it('is restored from a recovery code as people type it', () => {
    expect(ownerKey(formatCode(key.recoveryCode).toLowerCase().replace('0', 'o'))).toEqual(key)
    expect(ownerKey().id).not.toBe(ownerKey().id)
  })

  it.each(['', 'ABCDEFG', 'ABCDEFGHJ', 'ABCDEFG?', 'ABCDEFGU'])('%j is not an ID', typed => {
    expect(parseCode(typed, 8)).toBeNull()
    expect(() => parseOwner(typed)).toThrow('owner: expected')
  })

  it('is recognized by its short ID', async () => {
    const [, ann] = [await room.start(), await room.join('ann', key.id.slice(0, 8))]
    await settle()
    expect(peersOf(ann)).toEqual(['host'])
  })
})

it('lists everyone who joins an open room', async () => {
  const [host, ann] = await room.start('ann', 'bob')
  expect(peersOf(ann)).toEqual(['bob', 'host'])
  expect(ann.roster).toMatchObject({ owner: 'host', standing: 'member', admission: 'open', isOwner: false })
  expect(ann.roster.members).toEqual(host.roster.members)
  expect(ann.roster.members.map(({ id, role }) => [id, role])).toEqual([
    ['host', 'owner'],
    ['ann', null],
    ['bob', null],
  ])
})

it('tells everyone about a role', async () => {
  const [host, ann, bob] = await room.start('ann', 'bob')
  const changed = vi.fn()
  bob.roster.subscribe(changed)
  host.roster.setRole(ann.self, 'miner')
  await settle()
  expect([ann, bob].map(({ roster }) => roster.roleOf(ann.self))).toEqual(['miner', 'miner'])
  expect(changed).toHaveBeenCalled()
})

it('rejects invalid changes', async () => {
  const [host, ann] = await room.start('ann')
  expect(() => ann.roster.remove(host.self)).toThrow(NotOwnerError)
  expect(() => host.roster.remove(host.self)).toThrow('own entry')
  expect(() => host.roster.setRole(ann.self, 'owner')).toThrow('reserved')
  expect(() => host.roster.setRole(peerId('nobody'), 'miner')).toThrow('admit it first')
})

it('shows a waiting peer to the owner, and lets it in once admitted', async () => {
  const [host, ann] = await room.start('ann')
  host.roster.setAdmission('ask')
  await settle()
  const bob = await room.join('bob')
  await settle()
  bob.setName('Bobby')
  await settle()
  expect([bob.roster.standing, peersOf(bob), peersOf(ann)]).toEqual(['waiting', [], ['host']])
  expect([host.roster.waiting, ann.roster.waiting]).toEqual([[{ id: 'bob', name: 'Bobby' }], []])
  host.roster.admit(bob.self)
  await settle()
  expect([bob.roster.standing, peersOf(bob), host.roster.waiting]).toEqual(['member', ['ann', 'host'], []])
})

it('lets a removed peer back in if the owner admits it', async () => {
  const [host, ann] = await room.start('ann', 'bob')
  host.roster.remove(ann.self)
  await settle()
  expect(ann.roster.standing).toBe('removed')
  host.roster.admit(ann.self)
  await settle()
  expect(peersOf(ann)).toEqual(['bob', 'host'])
})

it('lets a listed member back into a locked room while the owner is away, even without a saved roster', async () => {
  const [host, ann] = await room.start('ann', 'bob')
  host.roster.setAdmission('locked')
  await settle()
  await Promise.all([host.leave(), ann.leave()])
  room.savedRosters.delete('ann')
  const returned = await room.join('ann')
  await settle()
  expect(peersOf(returned)).toEqual(['bob'])
})

it('keeps the roster when the owner reloads with nobody else around', async () => {
  const [host, eve] = await room.start('eve')
  host.roster.remove(eve.self)
  await settle()
  await host.leave()
  const reloaded = await room.join('host', key)
  await settle()
  expect([reloaded.roster.admission, peersOf(reloaded)]).toEqual(['ask', []])
})

it.each([
  ['right', 0],
  ['an hour behind', -3_600_000],
])('lets the owner recover a locked room on a device whose clock is %s', async (_, skewMs) => {
  const [host, ann, eve] = await room.start('ann', 'eve')
  host.roster.remove(eve.self)
  host.roster.setAdmission('locked')
  await settle()
  await host.leave()
  vi.setSystemTime(Date.now() + skewMs)
  const laptop = await room.join('laptop', key)
  await vi.advanceTimersByTimeAsync(takeoverMs + 1000)
  expect([ann.roster.owner, ann.roster.admission, peersOf(laptop)]).toEqual(['laptop', 'locked', ['ann']])
  laptop.roster.setRole(ann.self, 'miner')
  await settle()
  expect(ann.roster.roleOf(ann.self)).toBe('miner')
})

it('applies a decision made right after recovering to the existing roster', async () => {
  const [host, ann, eve] = await room.start('ann', 'eve')
  host.roster.remove(eve.self)
  host.roster.setRole(ann.self, 'miner')
  await vi.advanceTimersByTimeAsync(2000)
  await host.leave()
  await settle()
  room.network.partition([peerId('laptop')])
  const laptop = await room.join('laptop', key)
  laptop.roster.setAdmission('locked')
  room.network.heal()
  await vi.advanceTimersByTimeAsync(2000)
  expect(ann.roster).toMatchObject({ admission: 'locked', removed: ['eve'] })
  expect([ann.roster.roleOf(ann.self), peersOf(laptop)]).toEqual(['miner', ['ann']])
})

it("hands back to the owner's first tab when its second one closes", async () => {
  const [, ann] = await room.start('ann')
  const second = await room.join('second', key)
  await vi.advanceTimersByTimeAsync(3 * takeoverMs)
  expect([ann.roster.owner, peersOf(ann)]).toEqual(['second', ['host', 'second']])
  await second.leave()
  await vi.advanceTimersByTimeAsync(takeoverMs + 500)
  expect(ann.roster.owner).toBe('host')
})

it('forgets the earliest absent member without a role when the list is full', () => {
  const isPresent = (id: string) => id === 'peer1'
  let list = withMember(emptyRoster, { id: peerId('peer0'), role: 'miner' }, 1, isPresent)
  for (let number = 1; number < listedMax; number++)
    list = withMember(list, { id: peerId(`peer${number}`) }, 1, isPresent)
  expect(list.members).toHaveLength(listedMax)
  list = withMember(list, { id: peerId('one more') }, 1, isPresent)
  expect(list.members).toHaveLength(listedMax)
  expect(list.members.slice(0, 3).map(({ id }) => id)).toEqual(['peer0', 'peer1', 'peer3'])
})

describe('the audience', () => {
  async function startWithAudience() {
    const [host, ann] = await room.start('ann')
    host.roster.setAdmission('open', { newcomersAreAudience: true })
    await settle()
    const [bob, cleo] = [await room.join('bob'), await room.join('cleo')]
    await settle()
    return { host, ann, bob, cleo }
  }

  it("sees the owner and the owner's records, but not the roster, other members or their records", async () => {
    const { host, ann, bob } = await startWithAudience()
    host.roster.record('lesson', text).publish('Raft')
    host.roster.setRole(bob.self, 'client')
    for (const author of [ann, bob]) author.records('motto', text).publish('hello')
    await vi.advanceTimersByTimeAsync(60_000)
    expect([host, ann, bob].map(peersOf)).toEqual([['ann', 'bob', 'cleo'], ['host'], ['host']])
    expect(bob.roster).toMatchObject({ standing: 'audience', admission: null, members: [] })
    expect([bob.roster.record('lesson', text).value, bob.roster.roleOf(bob.self)]).toEqual(['Raft', 'client'])
    expect([host, bob].map(peer => [...peer.records('motto', text).all.keys()])).toEqual([['ann'], ['bob']])
  })

  it('keeps its records while the owner is away', async () => {
    const { host, bob } = await startWithAudience()
    host.roster.record('lesson', text).publish('Raft')
    await settle()
    await host.leave()
    await settle()
    expect([bob.roster.standing, bob.roster.record('lesson', text).value, peersOf(bob)]).toEqual([
      'audience',
      'Raft',
      [],
    ])
  })

  it('gives the roster back to an owner that recovers on a new device', async () => {
    const { host, ann, bob, cleo } = await startWithAudience()
    host.roster.remove(cleo.self)
    host.roster.setRole(bob.self, 'miner')
    host.roster.setAdmission('locked')
    await vi.advanceTimersByTimeAsync(2000)
    await Promise.all([host.leave(), ann.leave()])
    const laptop = await room.join('laptop', key)
    await settle()
    expect(laptop.roster).toMatchObject({ admission: 'locked', removed: ['cleo'] })
    expect([peersOf(laptop), bob.roster.roleOf(bob.self), bob.roster.members]).toEqual([['bob'], 'miner', []])
  })

  it("follows whichever of the owner's tabs takes over", async () => {
    const { host, bob } = await startWithAudience()
    await room.join('second', key)
    await settle()
    expect(peersOf(bob)).toEqual(['second'])
    host.roster.takeOver()
    await settle()
    expect(peersOf(bob)).toEqual(['host'])
  })

  it('is replaced in one step, which leaves the owner a full member', async () => {
    const { host, ann, bob } = await startWithAudience()
    host.roster.setAudience(id => id === ann.self || id === host.self)
    await settle()
    expect([host.roster.standing, peersOf(ann), peersOf(bob)]).toEqual(['member', ['host'], ['cleo', 'host']])
    const changed = vi.fn()
    host.roster.subscribe(changed)
    host.roster.setAudience(id => id === ann.self)
    expect(changed).not.toHaveBeenCalled()
  })

  it('can be promoted to full members, and demoted again', async () => {
    const { host, ann, bob } = await startWithAudience()
    ann.records('motto', text).publish('hello')
    host.roster.admit(bob.self, { isAudience: false })
    await settle()
    expect([peersOf(bob), bob.records('motto', text).get(ann.self)]).toEqual([['ann', 'host'], 'hello'])
    host.roster.admit(bob.self, { isAudience: true })
    await settle()
    expect([bob.roster.standing, peersOf(bob), peersOf(ann)]).toEqual(['audience', ['host'], ['host']])
  })
})
