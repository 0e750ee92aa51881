// Guarantee: updates cannot grow a document beyond its size limits, which these tests lower.

import { expect, it, vi } from 'vitest'
import { sleep } from '../../../src/network/base/async/sleep.ts'
import { InMemoryRooms, insertText, textOf } from '../../unit/services/documents/in-memory-rooms.ts'
import { typed } from '../../unit/services/documents/raw-updates.ts'
import { notesIn } from '../../unit/services/documents/storage/stored-updates.ts'
import { beforeReads, memoryDisk } from '../../unit/storage/test-storage.ts'
import { attackStoredDocument, bytesOf, heartbeat, times } from '../malicious-document-peer.ts'

vi.mock('../../../src/services/documents/limits.ts', async importOriginal => ({
  ...(await importOriginal<object>()),
  documentBytesMax: 400_000,
  diffBytesMax: 600_000,
  documentObjectsMax: 4000,
  documentClientsMax: 100,
  documentRootsMax: 100,
  subdocumentsMax: 100,
}))

it('a writer cannot overfill a document, and the next editor is not disconnected', async () => {
  const { member, send, join } = await attackStoredDocument()
  for (let count = 0; count < 10; count++) await send(typed('x'.repeat(100_000), 'appendix'))
  expect(member.warnings).toEqual([{ type: 'too-large', peer: 'eve' }])
  expect(member.document.export().length).toBeLessThan(400_000)
  const bob = await join('bob')
  expect(textOf(bob)).toBe('precious')
  insertText(bob, 'y'.repeat(100_000))
  await vi.advanceTimersByTimeAsync(100)
  expect([member.warnings.at(-1), member.room.peers.size]).toEqual([{ type: 'too-large', peer: 'bob' }, 2])
})

it("a writer's edits arrive again once it has deleted what was too large", async () => {
  const { member, join } = await attackStoredDocument()
  const bob = await join('bob')
  insertText(member, 'x'.repeat(550_000))
  await vi.advanceTimersByTimeAsync(61_000)
  expect(member.warnings).toEqual([{ type: 'edit-too-large' }])
  member.document.doc.getText('text').delete(0, 550_000)
  insertText(member, 'still ')
  expect([textOf(bob), bob.document.status.sync]).toEqual(['precious', 'syncing'])
  await vi.advanceTimersByTimeAsync(60_000)
  expect([textOf(bob), bob.document.status.sync]).toEqual(['still precious', 'synced'])
  expect(bob.warnings).toEqual([{ type: 'too-large', peer: 'ann' }])
})

/** An update of client `client` with `count` structs. */
const structs = (client: number, count: number, partsOf: Parameters<typeof times>[1]) =>
  bytesOf(1, count, client, 0, times(count, partsOf), 0)

function clients(first: number, count: number): Uint8Array {
  const parts = times(count, index => [1, first + count - index, 0, 0, 1])
  return bytesOf(count, parts, 0)
}

// Each update takes three fifths of a limit.
it.each<[string, (client: number) => Uint8Array]>([
  ['clients', client => clients(1000 * client, 60)],
  ['top-level types', client => structs(client, 60, i => [4, 1, `${client} ${i}`, 'a'])],
  ['subdocuments', client => structs(client, 60, i => [0x29, 1, 'x', `${client} ${i}`, '', 118, 0])],
  ['shared types', client => structs(client, 800, i => [0x27, 1, 'x', `${client} ${i}`, 0])],
  ['objects in a value', client => structs(client, 1, () => [8, 1, 'x', 4800, ...times(4800, () => [118, 0])])],
  ['objects in JSON', client => structs(client, 1, () => [5, 1, 'x', JSON.stringify(Array(3840).fill({}))])],
  ['keys', client => structs(client, 1, () => [8, 1, 'x', 1, 118, 2130, ...times(2130, i => [`k${i}`, 126])])],
  ['keys in JSON', client => structs(client, 1, () => [5, 1, 'x', JSON.stringify({ ...Array(2130).fill(0) })])],
])('a writer cannot add too many %s, and others can keep writing', async (_, updateOf) => {
  const { member, eve, send, join } = await attackStoredDocument()
  await send(updateOf(1))
  expect(member.warnings).toEqual([])
  const before = member.document.export()
  await send(updateOf(2))
  expect(member.warnings).toEqual([{ type: 'too-large', peer: 'eve' }])
  expect(member.document.export().length).toBe(before.length)
  await eve.leave()
  insertText(await join('bob'), 'still ')
  await vi.advanceTimersByTimeAsync(100)
  expect(textOf(member)).toBe('still precious')
})

it('a newcomer receives a document that was edited after reaching its size limit', async () => {
  const { member, serve, join, reload } = await attackStoredDocument()
  for (let client = 0; client < 130; client++) await serve(clients(client, 1))
  expect(member.document.doc.store.clients.size).toBe(125)
  insertText(await reload(), 'still ')
  expect(textOf(await join('bob'))).toBe('still precious')
})

it('a stored document above the limits is loaded, and a newcomer that cannot take it is not synchronized', async () => {
  const database = memoryDisk()
  await notesIn(database).append(clients(0, 200))
  const { member, join } = await attackStoredDocument({ database })
  expect(member.document.doc.store.clients.size).toBe(201)
  const bob = await join('bob')
  expect([bob.warnings, bob.document.status.sync]).toEqual([[{ type: 'too-large', peer: 'ann' }], 'syncing'])
})

it('a newcomer does not download a diff above the limit', async () => {
  const { member, join } = await attackStoredDocument()
  insertText(member, 'x'.repeat(700_000))
  await vi.advanceTimersByTimeAsync(100)
  const bob = await join('bob')
  expect(bob.warnings).toEqual([{ type: 'too-large', peer: 'ann' }])
})

it('a page is warned if its own edit has too many objects', async () => {
  const { member } = await attackStoredDocument()
  const points = (length: number) => Array.from({ length }, () => ({ x: 0, y: 0 }))
  member.document.doc.getArray('stroke').push(points(1000))
  expect(member.warnings).toEqual([])
  member.document.doc.getArray('stroke').push(points(2000))
  expect(member.warnings).toEqual([{ type: 'edit-too-large' }])
})

it('the stored edits count toward the limit even if they are slow to load', async () => {
  const { member, database, post, serve } = await attackStoredDocument({ text: 'x'.repeat(350_000) })
  await member.document.close()
  const reloaded = new InMemoryRooms().open(member.room, { storage: beforeReads(database, () => sleep(2000)) })
  for (let attempt = 0; attempt < 3; attempt++) {
    await post(heartbeat)
    await serve(typed('y'.repeat(350_000)))
    await vi.advanceTimersByTimeAsync(1500)
  }
  expect([textOf(reloaded).length, reloaded.warnings]).toEqual([350_000, [{ type: 'too-large', peer: 'eve' }]])
})

it('the store stays near the size limit while a writer keeps adding and deleting', async () => {
  const { member, database, send, reload } = await attackStoredDocument()
  for (let clock = 0; clock < 12; clock++) {
    await send(bytesOf(1, 1, 7, clock, 3, 1, `x${clock}`, 100_000, new Uint8Array(100_000), 0))
    await member.document.flush()
    await send(bytesOf(0, 1, 7, 1, clock, 1))
  }
  expect(member.warnings).toEqual([])
  const stored = await notesIn(database).load()
  expect(stored.reduce((sum, update) => sum + update!.length, 0)).toBeLessThan(600_000)
  expect(textOf(await reload())).toBe('precious')
})
