// Guarantee: a member cannot write to a document without a permit or impersonate another member, and its traffic is bounded.

import { expect, it, onTestFinished, vi } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import type { DocumentMessage } from '../../../src/services/documents/network/messages.ts'
import { createWriterProof, newDocumentKeys } from '../../../src/services/documents/write-permission.ts'
import { encodedStateOf, InMemoryRooms, insertText, textOf } from '../../unit/services/documents/in-memory-rooms.ts'
import { typed } from '../../unit/services/documents/raw-updates.ts'
import { attackStoredDocument, bytesOf, heartbeat, times } from '../malicious-document-peer.ts'

const { publicKey: owner, secretKey } = newDocumentKeys()
const owned = { owner, permit: { secretKey } }
const proofFor = (peer: string) => createWriterProof({ name: 'notes', owner }, peerId(peer), { secretKey })

const presenceOf = (client: number, clock: number, name: string): DocumentMessage => ({
  type: 'awareness',
  bytes: bytesOf(1, client, clock, JSON.stringify({ name })),
})

it("a reader's edits and diffs are rejected, even with a writer's proof, until it has its own", async () => {
  const { member, post, send, serve } = await attackStoredDocument(owned)
  const before = encodedStateOf(member.document.doc)
  for (const writerProof of [null, proofFor('ann')]) {
    await post({ ...heartbeat, stateDigest: Uint8Array.of(1), writerProof })
    await send(typed('forged'))
    await serve(typed('forged'))
  }
  expect(encodedStateOf(member.document.doc)).toBe(before)
  expect([member.warnings, member.room.peers.size]).toEqual([[{ type: 'reader', peer: 'eve' }], 1])

  await post({ ...heartbeat, writerProof: proofFor('eve') })
  await send(typed('edit'))
  await serve(typed('diff'))
  expect(textOf(member)).toHaveLength('precious edit diff'.length - 2)
})

it("a member cannot change another member's presence", async () => {
  const { member, post, join } = await attackStoredDocument()
  const { awareness } = (await join('bob')).document
  awareness.setLocalState({ name: 'Bob' })
  await vi.advanceTimersByTimeAsync(100)
  await post(presenceOf(awareness.clientID, 99, 'Not Bob'))
  await vi.advanceTimersByTimeAsync(100)
  expect(member.document.awareness.getStates().get(awareness.clientID)).toEqual({ name: 'Bob' })
})

it("a reader that claims a writer's client ID first does not take its place", async () => {
  const { member, rooms, post } = await attackStoredDocument(owned)
  const { awareness } = rooms.join('bob', owned).document
  await post(presenceOf(awareness.clientID, 1, 'Eve'))
  awareness.setLocalState({ name: 'Bob' })
  await vi.advanceTimersByTimeAsync(100)
  expect(member.document.awareness.getStates().get(awareness.clientID)).toEqual({ name: 'Bob' })
  expect(member.document.mayWrite(awareness.clientID)).toBe(true)
})

it.each([
  ['is cut off', Uint8Array.of(9)],
  ['lists several clients', bytesOf(2, [7, 1, '{}'], [8, 1, '{}'])],
  ['is nested too deeply', bytesOf(1, 7, 1, '['.repeat(20_000) + ']'.repeat(20_000))],
])('a member whose presence %s is disconnected', async (_, bytes) => {
  const { member, post } = await attackStoredDocument(owned)
  await post({ type: 'awareness', bytes })
  await vi.advanceTimersByTimeAsync(10)
  expect([member.warnings, member.room.peers.size]).toMatchObject([[{ type: 'security', peer: 'eve' }], 0])
})

it('a member that sends an invalid state vector is disconnected', async () => {
  const { member, request } = await attackStoredDocument(owned)
  void request({ type: 'diff', stateVector: Uint8Array.of(9, 9), offset: 0 }).catch(() => {})
  await vi.advanceTimersByTimeAsync(10)
  expect([member.warnings, member.room.peers.size]).toMatchObject([[{ type: 'security', peer: 'eve' }], 0])
})

it('client IDs that a reader invents never become map keys, where they could all collide', async () => {
  const { request } = await attackStoredDocument(owned)
  const set = vi.spyOn(Map.prototype, 'set')
  onTestFinished(() => set.mockRestore())
  const invented = 1_234_567
  const stateVector = bytesOf(
    100,
    times(100, index => [invented + index, 1]),
  )
  expect(await request({ type: 'diff', stateVector, offset: 0 })).not.toBeNull()
  expect(set.mock.calls.map(([key]) => key)).not.toContain(invented)
})

it('a reader that floods a writer is slowed down and then removed, and other readers keep getting edits', async () => {
  const pauseReading = vi.fn()
  const limits = { messagesPerSecondMax: 50, messageBurstMax: 200, bytesPerSecondMax: 100_000, byteBurstMax: 200_000 }
  const rooms = new InMemoryRooms(adapter => (adapter.self === 'ann' ? { ...adapter, pauseReading } : adapter), limits)
  const { member, post, request, join } = await attackStoredDocument({ ...owned, rooms, text: 'x'.repeat(50_000) })
  const bob = await join('bob')
  const [banned, redrawn] = [vi.fn(), vi.fn()]
  member.room.on('peer-ban', banned)
  member.document.awareness.on('change', redrawn)

  // A few small requests are enough, because the diffs that answer them count against the reader.
  for (let count = 0; count < 6; count++) await request({ type: 'diff', stateVector: Uint8Array.of(0), offset: 0 })
  expect(new Set(pauseReading.mock.calls.map(([peer]) => peer))).toEqual(new Set(['eve']))
  expect(banned).not.toHaveBeenCalled()

  for (let clock = 1; clock <= 1000; clock++) await post(presenceOf(7, clock, `Eve ${clock}`))
  insertText(member, 'lesson ')
  await vi.advanceTimersByTimeAsync(1000)
  expect(banned.mock.calls).toMatchObject([[{ peer: 'eve' }]])
  expect(redrawn.mock.calls.length).toBeLessThan(10)
  expect(textOf(bob)).toMatch(/^lesson /)
})
