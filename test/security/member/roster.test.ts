// Guarantees: a member cannot impersonate another member or take a role, and the owner can remove it. An outsider
// cannot read or join a room with a closed roster.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { concatBytes, utf8Decode } from '../../../src/engine/core/bytes.ts'
import { peerId } from '../../../src/engine/core/ids.ts'
import { text } from '../../../src/engine/core/schema.ts'
import { parseOwner } from '../../../src/network/app/join/ownership.ts'
import { encodeWithSchema } from '../../../src/network/base/encoding/schema-codec.ts'
import { generateKeyPair, isSignedBy, peerIdOfKey } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import { roomMessage } from '../../../src/network/messaging/messages.ts'
import { RecordStore } from '../../../src/network/room/records/store.ts'
import { gateMessage, gateTag } from '../../../src/network/room/roster/admission-gate.ts'
import { ownerKey } from '../../../src/network/room/roster/owner-key.ts'
import type { StorageEntry } from '../../../src/storage/storage.ts'
import { join, leaveRooms } from '../../unit/network/room/in-memory-rooms.ts'
import { key, OwnedRoom, peersOf, settle } from '../../unit/network/room/roster/owned-rooms.ts'

let room: OwnedRoom

beforeEach(() => {
  vi.useFakeTimers()
  room = new OwnedRoom()
})
afterEach(leaveRooms)

/** A modified client: it claims to accept everyone and to speak for the owner, greets the room, and keeps what it receives. */
async function intrude(name: string, targets: readonly string[]): Promise<string[]> {
  const received: string[] = []
  const adapter = room.network.adapter(peerId(name))
  adapter.open({ receive: (_, bytes) => received.push(Buffer.from(bytes).toString()), peersChanged: () => {} })
  const greeting = { accepts: true, name, verdict: { standing: 'removed', role: null } } as const
  const messages = [
    concatBytes(Uint8Array.of(gateTag), encodeWithSchema(gateMessage, { type: 'greeting', isFirst: true, greeting })),
    encodeWithSchema(roomMessage, {
      type: 'hello',
      epoch: 0,
      name,
      presence: '',
      session: 0,
      number: 0,
      expectsReply: true,
    }),
  ]
  for (const target of targets) for (const message of messages) adapter.send(peerId(target), message)
  await settle()
  return received
}

it.each([
  ['open', true],
  ['ask', false],
  ['locked', false],
] as const)('with admission %s, a modified client gets in: %s', async (admission, getsIn) => {
  const [host, ann] = await room.start('annabel')
  host.roster.setAdmission(admission)
  host.roster.record('lesson', text).publish('a secret lesson')
  await settle()
  const received = await intrude('eve', ['host', 'annabel'])
  await ann.broadcast('a secret message')
  host.roster.record('lesson', text).publish('a secret lesson, revised')
  await settle()
  for (const secret of ['a secret message', 'a secret lesson', 'annabel'])
    expect(received.join().includes(secret), secret).toBe(getsIn)
  expect([host, ann].map(({ peers }) => peers.has(peerId('eve')))).toEqual([getsIn, getsIn])
  expect(ann.roster.standing).toBe('member')
})

it('a removed member is dropped by everyone, and cannot return under its own or a new identity', async () => {
  const [host, ann, eve] = await room.start('ann', 'eve')
  host.roster.remove(eve.self)
  await settle()
  expect([host, ann, eve].map(peersOf)).toEqual([['ann'], ['host'], []])
  await eve.leave()
  for (const name of ['eve', 'eve2']) await intrude(name, ['host', 'ann'])
  expect([host, ann].map(peersOf)).toEqual([['ann'], ['host']])
})

it('a removal reaches the members even if the owner leaves at once', async () => {
  const [host, ann, eve] = await room.start('ann', 'eve')
  host.roster.remove(eve.self)
  await host.leave()
  await settle()
  expect([ann.roster.removed, peersOf(ann)]).toEqual([['eve'], []])
})

it('a removed member cannot replay the old roster to a member that reloads while the owner is away', async () => {
  const [host, ann, eve] = await room.start('ann', 'eve')
  room.network.partition([eve.self]) // Eve keeps the roster that lists her.
  host.roster.remove(eve.self)
  await settle()
  await Promise.all([host.leave(), ann.leave()])
  room.network.heal()
  const reloaded = await room.join('ann')
  await settle()
  expect([eve.roster.standing, peersOf(reloaded)]).toEqual(['member', []])
})

/** A tab with the identity of the owner's first tab and its records from that time, but without the owner's key. */
function returnAsFormerOwner(records: readonly StorageEntry[]) {
  room.savedRosters.set('host', records)
  return room.join('host')
}

it.each([false, true])(
  'a removed tab cannot replay its old claim to be the owner after a reload (in the audience: %s)',
  async isAudience => {
    const [host, ann] = await room.start('ann')
    host.roster.admit(ann.self, { isAudience })
    await settle()
    const oldRecords = room.savedRosters.get('host')!
    await host.leave()
    const laptop = await room.join('laptop', key)
    await vi.advanceTimersByTimeAsync(2000)
    laptop.roster.remove(host.self)
    await settle()
    await Promise.all([laptop.leave(), ann.leave()])
    await returnAsFormerOwner(oldRecords)
    const reloaded = await room.join('ann')
    await vi.advanceTimersByTimeAsync(2000)
    expect([reloaded.roster.owner, peersOf(reloaded)]).toEqual(['laptop', []])
  },
)

it('a removed tab stays out even if it was the last one to act for the owner', async () => {
  const laptop = await room.join('laptop', key)
  const [host, ann] = await room.start('ann')
  host.roster.takeOver()
  await settle()
  const oldRecords = room.savedRosters.get('host')!
  await host.leave()
  await settle()
  laptop.roster.remove(host.self)
  await settle()
  await laptop.leave()
  await returnAsFormerOwner(oldRecords)
  await vi.advanceTimersByTimeAsync(2000)
  expect([ann.roster.roleOf(host.self), peersOf(ann)]).toEqual([null, []])
})

it('an owner that has lost the roster does not reopen the room', async () => {
  const [host] = await room.start()
  await host.leave()
  room.savedRosters.clear()
  const [restarted, stranger] = [await room.join('host', key), await room.join('stranger')]
  await settle()
  expect([peersOf(restarted), stranger.roster.standing]).toEqual([[], 'waiting'])
})

it('a removed member cannot win over the audience with an old roster', async () => {
  const [host, eve] = await room.start('eve')
  room.network.partition([eve.self]) // Eve keeps a roster in which every newcomer is a full member.
  host.roster.setAdmission('open', { newcomersAreAudience: true })
  const bob = await room.join('bob')
  await settle()
  host.roster.remove(eve.self)
  await host.leave()
  room.network.heal()
  await settle()
  expect([bob.roster.standing, peersOf(eve)]).toEqual(['audience', []])
})

it('a removed member cannot undo its removal with an old backup of the roster', async () => {
  const [host] = await room.start()
  host.roster.setAdmission('open', { newcomersAreAudience: true })
  const [eve, bob] = [await room.join('eve'), await room.join('bob')]
  await vi.advanceTimersByTimeAsync(2000)
  host.roster.remove(eve.self)
  await settle()
  await host.leave()
  room.network.partition([bob.self]) // Eve's backup arrives first.
  const laptop = await room.join('laptop', key)
  await vi.advanceTimersByTimeAsync(2000)
  room.network.heal()
  await settle()
  expect([laptop.roster.removed, peersOf(laptop)]).toEqual([['eve'], ['bob']])
})

it('removing a member drops its records, including those it planted under fake authors', async () => {
  const [host, ann] = await room.start('ann')
  const adapter = room.network.adapter(peerId('eve'))
  const owned = await parseOwner(key.id).open({ adapter, roomId: 'room' })
  join(room.network, adapter.self, owned).records('motto', text).publish('mine')
  const plant = (author: string) =>
    owned.recordStore.publish({ author: peerId(author), topic: 'motto' }, encodeWithSchema(text, 'planted'))
  const authors = () => [...ann.records('motto', text).all.keys()].sort()
  await settle()
  plant('ghost')
  await settle()
  expect(authors()).toEqual(['eve', 'ghost']) // An open room admits any key.
  host.roster.setAdmission('locked')
  await settle()
  owned.recordStore.mayExchange = () => true
  plant('ghost2')
  await settle()
  expect(authors()).toEqual(['eve'])
  host.roster.remove(adapter.self)
  await settle()
  expect(authors()).toEqual([])
})

it('a peer with another key can neither pose as the owner nor give itself a role', async () => {
  const [, ann] = await room.start('ann')
  const eve = await room.join('eve', ownerKey())
  eve.roster.setAdmission('open', { newcomersAreAudience: true })
  eve.roster.record('lesson', text).publish('forged')
  const newcomer = await room.join('bob')
  await settle()
  for (const { roster } of [ann, newcomer]) {
    expect([roster.owner, roster.standing, roster.roleOf(eve.self)]).toEqual(['host', 'member', null])
    expect(roster.record('lesson', text).value).toBeUndefined()
  }
})

it('a key that matches only the short ID is not accepted by a peer that has the full one', async () => {
  await room.start()
  const ann = await room.join('ann', key.id.slice(0, 8).padEnd(key.id.length, '0'))
  await settle()
  expect([ann.roster.owner, peersOf(ann)]).toEqual([null, []])
})

it("a record needs its author's signature over its topic, version, value and room", async () => {
  vi.useRealTimers()
  const privateKey = await generateKeyPair()
  const [author, other] = [peerIdOfKey(privateKey), peerIdOfKey(await generateKeyPair())]
  const signer = { sign: (statement: Uint8Array) => privateKey.sign(statement), verify: isSignedBy }
  const own = new RecordStore({ self: author, roomId: 'room', signer })
  own.publish({ author, topic: 'motto' }, Uint8Array.of(65))
  const signed = await own.sign(own.all()[0]!)
  const keptAfter = async (change: object, roomId = 'room') => {
    const store = new RecordStore({ self: peerId('bob'), roomId, signer })
    await store.receive({ ...signed, ...change })
    return store.all().map(({ value }) => utf8Decode(value))
  }
  expect(await keptAfter({})).toEqual(['A'])
  expect(await keptAfter({}, 'another room')).toEqual([])
  const forgeries = [
    { author: other },
    { author: 'owner' },
    { topic: 'x' },
    { version: 1 },
    { value: Uint8Array.of(66) },
  ]
  for (const forgery of forgeries) expect(await keptAfter(forgery)).toEqual([])
})
