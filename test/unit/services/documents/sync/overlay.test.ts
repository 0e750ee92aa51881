// In a room that is not a full mesh, peers find each other through their listings, and edits travel over the open links.

// @module-tag ci

import { afterEach, expect, it, vi } from 'vitest'
import { generateKeyPair } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { ringOf } from '../../../../../src/network/connections/topology.ts'
import type { Room } from '../../../../../src/network/room/room.ts'
import { viaOtherPeers } from '../../../../../src/network/transport/network-adapter.ts'
import { DocumentKeeper } from '../../../../../src/services/documents/document-keeper.ts'
import { quietPeriodMs } from '../../../../../src/services/documents/limits.ts'
import { type OpenDocumentOptions, openDocument } from '../../../../../src/services/documents/open-document.ts'
import type { SharedDocument } from '../../../../../src/services/documents/public-types.ts'
import { newDocumentKeys } from '../../../../../src/services/documents/write-permission.ts'
import {
  enter,
  enterWithKey,
  leaveLargeRooms,
  PartialMeshNetwork,
} from '../../../network/room/large-in-memory-rooms.ts'
import { advanceTimeUntil, advanceTimeUntilSettled, longSimulation } from '../../../network/simulated-time.ts'
import { memoryDisk } from '../../../storage/test-storage.ts'

const memberCount = 16
/** An edit that arrives within this time was pushed, because no heartbeat has revealed it yet. */
const pushMs = quietPeriodMs / 2
const opened: { close(): Promise<unknown> }[] = []

afterEach(async () => {
  await advanceTimeUntilSettled(leaveLargeRooms())
  await advanceTimeUntilSettled(Promise.all(opened.splice(0).map(document => document.close())))
  vi.useRealTimers()
})

async function largeRoom() {
  vi.useFakeTimers()
  const network = new PartialMeshNetwork()
  const rooms: Room[] = (await enter(network, memberCount)).map(({ room }) => room)
  await advanceTimeUntil(() => rooms.every(({ peers }) => peers.size === memberCount - 1))
  const ann = rooms[0]!
  const distant = rooms.filter(room => isDistant(ann, room))
  return { network, rooms, ann, bob: distant[0]!, distant }
}

const isDistant = (one: Room, other: Room): boolean => one.peers.get(other.self)?.route === viaOtherPeers

function open(room: Room, options: OpenDocumentOptions = {}): SharedDocument {
  const document = openDocument(room, 'notes', { storage: 'memory', ...options })
  opened.push(document)
  return document
}

const textOf = ({ doc }: SharedDocument): string => doc.getText('text').toString()
const type = ({ doc }: SharedDocument, text: string): void => doc.getText('text').insert(0, text)
const namesAt = ({ awareness }: SharedDocument) => [...awareness.getStates().values()].flatMap(({ name }) => name ?? [])

async function untilAllHaveMet(documents: readonly SharedDocument[]): Promise<void> {
  await advanceTimeUntil(() =>
    documents.every(({ status }) => status.sync === 'synced' && status.peerCount === documents.length - 1),
  )
  await vi.advanceTimersByTimeAsync(3 * quietPeriodMs)
}

it('an edit reaches every writer at once, without a broadcast or a new link', longSimulation, async () => {
  const { network, rooms } = await largeRoom()
  const linkCounts = () => rooms.map(room => rooms.filter(other => !isDistant(room, other)).length)
  const before = linkCounts()
  const broadcasts = vi.fn()
  for (const guest of await enter(network, 0)) guest.onGossip = broadcasts
  const documents = rooms.map(room => open(room))
  await untilAllHaveMet(documents)
  type(documents[0]!, 'hello')
  await vi.advanceTimersByTimeAsync(pushMs)
  expect(documents.map(textOf)).toEqual(rooms.map(() => 'hello'))
  expect(broadcasts).not.toHaveBeenCalled()
  expect(linkCounts()).toEqual(before)
})

it(
  'a few writers that have no links to each other connect, and stay connected when one closes',
  longSimulation,
  async () => {
    const { ann, distant } = await largeRoom()
    const documents = [ann, ...distant.slice(0, 4)].map(room => open(room))
    await untilAllHaveMet(documents)
    for (let expected = ''; documents.length > 1; ) {
      type(documents[0]!, 'x')
      expected += 'x'
      await vi.advanceTimersByTimeAsync(pushMs)
      expect(documents.map(textOf)).toEqual(documents.map(() => expected))
      await advanceTimeUntilSettled(documents.pop()!.close())
      if (documents.length > 1) await untilAllHaveMet(documents)
    }
    await advanceTimeUntil(() => documents[0]!.status.sync === 'alone')
  },
)

it('writers that have links to all others pass on the edits of those that do not', longSimulation, async () => {
  const { rooms, ann, bob } = await largeRoom()
  const ring = ringOf(rooms.map(({ self }) => self)).map(({ peer }) => rooms.find(({ self }) => self === peer)!)
  const after = (room: Room) => ring[(ring.indexOf(room) + 1) % ring.length]!
  // These two separate Ann and Bob on the ring, and the request links them to each other.
  const [one, other] = [after(ann), after(bob)]
  const documents = [ann, bob, one, other].map(room => open(room))
  await advanceTimeUntilSettled(
    one
      .channel('nobody')
      .request(other.self, null)
      .catch(() => null),
  )
  await untilAllHaveMet(documents)
  expect(isDistant(ann, bob)).toBe(true)
  type(documents[0]!, 'hello')
  await vi.advanceTimersByTimeAsync(pushMs)
  expect(textOf(documents[1]!)).toBe('hello')
})

it('a newcomer is not synced before it has heard from a writer', longSimulation, async () => {
  const { ann, bob } = await largeRoom()
  type(open(ann), 'hello')
  await vi.advanceTimersByTimeAsync(3000)
  const copy = open(bob)
  const textsWhenSynced = new Set<string>()
  copy.on('status-change', ({ sync }) => sync === 'synced' && textsWhenSynced.add(textOf(copy)))
  await vi.advanceTimersByTimeAsync(3000)
  expect([...textsWhenSynced]).toEqual(['hello'])
})

it('a reader that has no link to any writer gets each edit at once', longSimulation, async () => {
  const { network, ann, distant } = await largeRoom()
  const { secretKey, publicKey: owner } = newDocumentKeys()
  const writers = distant.slice(0, 2)
  const documents = [...writers, ann].map(room =>
    open(room, room === ann ? { owner } : { owner, permit: { secretKey } }),
  )
  await untilAllHaveMet(documents)
  network.closeOnDemandLinks(ends => ends.includes(ann.self))
  await vi.advanceTimersByTimeAsync(quietPeriodMs)
  expect(writers.map(writer => isDistant(ann, writer))).toEqual([true, true])
  for (const [index, expected] of ['a', 'ba'].entries()) {
    type(documents[index]!, expected[0]!)
    await vi.advanceTimersByTimeAsync(pushMs)
    expect(documents.map(textOf)).toEqual(documents.map(() => expected))
    await vi.advanceTimersByTimeAsync(3 * quietPeriodMs)
  }
})

it.each([10, 100_000])(
  '%i characters written offline reach everyone while others keep typing',
  longSimulation,
  async length => {
    const { rooms } = await largeRoom()
    const documents = rooms.slice(1).map(room => open(room))
    await untilAllHaveMet(documents)
    const typing = setInterval(() => documents[0]!.doc.getText('other').insert(0, 'x'), 100)
    await vi.advanceTimersByTimeAsync(500)
    type(open(rooms[0]!), 'o'.repeat(length))
    await vi.advanceTimersByTimeAsync(2000)
    clearInterval(typing)
    expect(documents.map(document => textOf(document).length)).toEqual(documents.map(() => length))
  },
)

it(
  'a writer that closes right after opening hands its edits to a writer that it has no link to',
  longSimulation,
  async () => {
    const { ann, bob } = await largeRoom()
    const copy = open(bob)
    await vi.advanceTimersByTimeAsync(3000)
    const document = open(ann)
    await advanceTimeUntil(() => document.status.peerCount === 1)
    expect(isDistant(ann, bob)).toBe(true)
    type(document, 'hello')
    await advanceTimeUntilSettled(document.close())
    expect(textOf(copy)).toBe('hello')
  },
)

it('awareness states reach peers without a link, and go when the document is closed', longSimulation, async () => {
  const { rooms, bob } = await largeRoom()
  const documents = rooms.map(room => open(room))
  const [ofAnn, ofBob] = [documents[0]!, documents[rooms.indexOf(bob)]!]
  await untilAllHaveMet(documents)
  for (const name of ['Ann', 'Anna']) {
    ofAnn.awareness.setLocalState({ name })
    await vi.advanceTimersByTimeAsync(1000)
    expect(namesAt(ofBob)).toEqual([name])
  }
  await advanceTimeUntilSettled(ofAnn.close())
  await vi.advanceTimersByTimeAsync(1000)
  expect([namesAt(ofBob), ofBob.status.peerCount]).toEqual([[], memberCount - 2])
})

it('the listing of a member that has since reloaded does not count', longSimulation, async () => {
  const { network, rooms } = await largeRoom()
  const key = await generateKeyPair()
  const before = enterWithKey(network, key).room
  open(before)
  const documents = rooms.map(room => open(room))
  await advanceTimeUntil(() => documents.every(({ status }) => status.peerCount === memberCount))
  await advanceTimeUntilSettled(before.leave())
  await advanceTimeUntil(() => rooms.every(({ peers }) => !peers.has(before.self)))
  enterWithKey(network, key)
  await advanceTimeUntil(() => rooms.every(({ peers }) => peers.has(before.self)))
  await vi.advanceTimersByTimeAsync(3000)
  expect(documents.map(({ status }) => status.peerCount)).toEqual(rooms.map(() => memberCount - 1))
})

it('an always-on peer saves the document of a member that it has no link to', longSimulation, async () => {
  const { ann, bob } = await largeRoom()
  const document = open(ann)
  type(document, 'hello')
  await vi.advanceTimersByTimeAsync(3000)
  const kept: SharedDocument[] = []
  Object.assign(bob, { storage: memoryDisk() })
  opened.push(new DocumentKeeper(bob, { permits: [], onOpened: copy => kept.push(copy), onError: expect.fail }))
  await advanceTimeUntil(() => document.status.alwaysOn === 'saved')
  expect(kept.map(textOf)).toEqual(['hello'])
})
