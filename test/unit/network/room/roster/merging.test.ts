// An owner with two devices that do not hear from each other: `host` has an outdated roster, and `desktop` has moved on.

// @module-tag ci

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { type Roster, takeoverMs } from '../../../../../src/network/room/roster/roster.ts'
import { rosterCopy } from '../../../../../src/storage/migration/first-formats.ts'
import type { StorageEntry } from '../../../../../src/storage/storage.ts'
import { leaveRooms } from '../in-memory-rooms.ts'
import firstFormat from './first-format.json' with { type: 'json' }
import { key, OwnedRoom, peersOf, settle } from './owned-rooms.ts'

const [ann, bob, eve] = [peerId('ann'), peerId('bob'), peerId('eve')]
const hourMs = 3_600_000
let room: OwnedRoom

beforeEach(async () => {
  vi.useFakeTimers()
  room = new OwnedRoom()
  await leave(await room.start(ann, bob, eve))
  room.savedRosters.set('desktop', room.savedRosters.get('host')!)
})
afterEach(leaveRooms)

type Peer = Awaited<ReturnType<OwnedRoom['join']>>
type Decide = (roster: Roster) => void

async function meet<const Names extends readonly string[]>(...names: Names) {
  const peers: Peer[] = []
  for (const name of names) peers.push(await room.join(name, ['host', 'desktop'].includes(name) ? key : key.id))
  await vi.advanceTimersByTimeAsync(takeoverMs + 1000)
  return peers as { [Index in keyof Names]: Peer }
}

async function leave(peers: readonly Peer[]): Promise<void> {
  await settle()
  await Promise.all(peers.map(peer => peer.leave()))
  await settle()
}

/** Opens the room on one of the owner's devices, makes a decision in front of the witnesses, and closes every tab. */
async function decideOn(device: string, decide: Decide, ...witnesses: string[]): Promise<void> {
  const peers = await meet(device, ...witnesses)
  decide(peers[0].roster)
  await leave(peers)
}

const lock: Decide = roster => roster.setAdmission('locked')
const removeEve: Decide = roster => roster.remove(eve)
const admitEve: Decide = roster => roster.admit(eve)

describe.each([
  ['ahead', hourMs],
  ['behind', -hourMs],
])("when the outdated device's clock is %s", (_, skewMs) => {
  beforeEach(async () => {
    await decideOn('desktop', removeEve, ann)
    vi.setSystemTime(Date.now() + skewMs)
  })

  it.each<[string, Decide]>([
    ['locking the room', lock],
    ['opening the room', roster => roster.setAdmission('open')],
    ['assigning a role', roster => roster.setRole(eve, 'miner')],
    ['an admission that has not seen it', admitEve],
    ['undoing another removal', roster => [removeEve(roster), admitEve(roster)]],
  ])('a removal survives %s', async (_, decide) => {
    await decideOn('host', decide, eve)
    const [host, member] = await meet('host', ann, eve, 'new identity')
    expect([host.roster.removed, peersOf(host), peersOf(member)]).toEqual([[eve], [ann], ['host']])
  })

  it('an admission undoes a removal that it has seen', async () => {
    await decideOn('host', admitEve, ann)
    await decideOn('desktop', lock)
    const [desktop] = await meet('desktop', ann, eve)
    expect([desktop.roster.admission, peersOf(desktop)]).toEqual(['locked', [ann, eve]])
  })
})

it('spreads a removal while the owner is away, and keeps it across reloads', async () => {
  await decideOn('desktop', removeEve, ann)
  await decideOn('host', lock, bob, eve)
  await leave(await meet(eve, bob, ann))
  const [member] = await meet(bob, eve)
  expect([member.roster.admission, peersOf(member)]).toEqual(['locked', []])
  const [host] = await meet('host')
  expect(peersOf(host)).toEqual([bob])
  const savedBy = (name: string) => room.savedRosters.get(name)!.map(({ value }) => value)
  expect(savedBy(bob)).toEqual(savedBy('host'))
})

it('never lets a removed member in while the rosters are merging', async () => {
  await decideOn('desktop', removeEve, ann)
  await decideOn('host', lock, eve)
  const [{ roster }] = await meet(ann)
  const seen = new Set<string>()
  roster.subscribe(() => seen.add(roster.removed.join()))
  await meet(eve, 'host')
  expect([...seen]).toEqual([eve])
})

it('keeps the decisions of both devices, even if the only witness is new to one of them', async () => {
  await decideOn('desktop', roster => [removeEve(roster), roster.setRole(ann, 'miner')], 'cleo')
  await decideOn('host', roster => [lock(roster), roster.remove(bob), roster.setAudience(id => id === ann)])
  const [host] = await meet('host', 'cleo')
  expect([host.roster.admission, host.roster.removed, peersOf(host)]).toEqual(['locked', [eve, bob], ['cleo']])
  expect(host.roster.members).toContainEqual({ id: ann, role: 'miner', isAudience: true })
})

it('keeps only explicit admissions from a device that missed the closing of the room', async () => {
  await decideOn('desktop', lock, ann)
  await decideOn('host', roster => roster.admit(peerId('cleo')), 'stranger')
  const [host] = await meet('host', ann, 'cleo', 'stranger')
  expect(peersOf(host)).toEqual([ann, 'cleo'])
})

it('does not let a device without a roster undo a removal that it has not seen', async () => {
  await decideOn('desktop', removeEve, ann)
  room.savedRosters.delete('host')
  const [host] = await meet('host')
  host.roster.admit(eve)
  host.roster.setRole(eve, 'miner')
  await meet(ann, eve)
  expect(peersOf(host)).toEqual([ann])
})

it("learns of a removal from the audience's backup", async () => {
  const [desktop] = await meet('desktop', ann)
  desktop.roster.setAudience(() => true)
  desktop.roster.remove(eve)
  await leave([desktop])
  room.network.partition([ann])
  const [host] = await meet('host', eve)
  lock(host.roster)
  room.network.heal()
  await settle()
  expect(peersOf(host)).toEqual([ann])
})

it('learns of a removal from a witness that has since joined the audience', async () => {
  const [desktop, witness] = await meet('desktop', ann)
  desktop.roster.remove(eve)
  await leave([desktop, witness])
  await decideOn('host', roster => roster.setAudience(() => true))
  const [host] = await meet('host', ann, eve)
  expect(peersOf(host)).toEqual([ann])
})

it('does not overwrite a removal that another tab has saved', async () => {
  await decideOn('desktop', removeEve, ann)
  const [host, member] = await meet('host', bob)
  room.savedRosters.set(bob, [...room.savedRosters.get(bob)!, ...room.savedRosters.get(ann)!])
  lock(host.roster)
  await leave([host, member])
  const [reloaded] = await meet(bob)
  expect(reloaded.roster.removed).toEqual([eve])
})

it('saves a removal that it could not save at first, once there is space', async () => {
  room.withFullStorage.add(bob)
  const [host, member] = await meet('host', bob)
  removeEve(host.roster)
  await vi.advanceTimersByTimeAsync(5000)
  room.withFullStorage.clear()
  await vi.advanceTimersByTimeAsync(1000)
  await leave([host, member])
  const [reloaded] = await meet(bob)
  expect(reloaded.roster.removed).toEqual([eve])
})

// The fixture was written by the last release that used this format. Do not regenerate it.
describe('a roster saved in the first format', () => {
  const migrated = (saved: Record<string, string>) =>
    Object.entries(saved).flatMap(([name, records]) => rosterCopy(name, records).entries as StorageEntry[])
  beforeEach(() => {
    for (const name of ['host', eve]) room.savedRosters.set(name, migrated(firstFormat.beforeRemoval))
    for (const name of [ann, bob]) room.savedRosters.set(name, migrated(firstFormat.afterRemoval))
  })

  it('opens while the owner is away', async () => {
    const [member] = await meet(ann, bob, eve)
    expect(member.roster).toMatchObject({ owner: 'host', admission: 'ask', removed: [eve] })
    expect([member.roster.roleOf(ann), peersOf(member)]).toEqual(['miner', [bob]])
  })

  it('keeps its removals until the owner undoes them', async () => {
    await decideOn('host', lock)
    const [host] = await meet('host', ann, eve)
    expect([host.roster.roleOf(ann), peersOf(host)]).toEqual(['miner', [ann]])
    host.roster.admit(eve)
    await meet(bob)
    expect(peersOf(host)).toEqual([ann, bob, eve])
  })
})
