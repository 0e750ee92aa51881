// Guarantee: updates are validated before they are applied, and a writer cannot corrupt other documents.

import { expect, it, vi } from 'vitest'
import { Doc } from 'yjs'
import { fromHex } from '../../../src/engine/core/bytes.ts'
import {
  compactUpdate,
  compactUpdatesChannelName,
  documentsChannelName,
  muxedMessage,
} from '../../../src/services/documents/network/messages.ts'
import { documentIdOf, newDocumentKeys } from '../../../src/services/documents/write-permission.ts'
import { encodedStateOf, textOf } from '../../unit/services/documents/in-memory-rooms.ts'
import { typed } from '../../unit/services/documents/raw-updates.ts'
import { attackStoredDocument, bytesOf, heartbeat, times } from '../malicious-document-peer.ts'

it.each([
  ['bytes that are not an update', Uint8Array.of(1, 2, 3)],
  ['an update that is cut off after valid edits', typed('taken over').subarray(0, -1)],
  ['an edit that refers to itself', fromHex('01010100840100046576696c00')],
  ['overlapping deletions', bytesOf(0, 1, 7, 2, 0, 5, 0, 5)],
  ['the same client twice', bytesOf(2, [1, 7, 0, 0, 1], [1, 7, 0, 0, 1], 0)],
])('a writer that sends %s is disconnected, and the document is unchanged', async (_, bytes) => {
  const { member, send } = await attackStoredDocument()
  const before = encodedStateOf(member.document.doc)
  await send(bytes)
  expect(member.warnings).toEqual([{ type: 'security', peer: 'eve', message: expect.stringMatching(/^update\./) }])
  expect([member.room.peers.size, member.document.status.sync]).toEqual([0, 'alone'])
  expect(encodedStateOf(member.document.doc)).toBe(before)
})

const nestedArrays = times(20_000, () => [117, 1])

it.each([
  ['content from a newer version of yjs', bytesOf(1, 1, 99, 0, 31, 1, 'a', 0)],
  ['bytes as the prototype of a value', bytesOf(1, 1, 7, 0, 8, 1, 'x', 1, 118, 1, '__proto__', 116, 0, 0)],
  ['an unknown subdocument option', bytesOf(1, 1, 7, 0, 9, 1, 'x', 'id', 118, 1, 'guid', 126, 0)],
  ['deeply nested values', bytesOf(1, 1, 7, 0, 8, 1, 'x', 1, nestedArrays, 126, 0)],
  ['deeply nested JSON', bytesOf(1, 1, 7, 0, 5, 1, 'x', '['.repeat(20_000) + ']'.repeat(20_000), 0)],
])('an edit with %s is rejected and reported once, without a ban', async (_, edit) => {
  const { member, send, join } = await attackStoredDocument()
  const before = encodedStateOf(member.document.doc)
  for (const bytes of [edit, edit]) await send(bytes)
  expect(textOf(await join('bob'))).toBe('precious')
  expect(member.warnings).toEqual([{ type: 'incompatible', peer: 'eve' }])
  expect(member.room.peers.size).toBe(2)
  expect(encodedStateOf(member.document.doc)).toBe(before)
})

it("an invalid diff is rejected without a ban, because it contains other people's edits", async () => {
  const { member, serve } = await attackStoredDocument()
  await serve(typed('taken over').subarray(0, -1))
  expect([textOf(member), member.warnings]).toEqual(['precious', [{ type: 'incompatible', peer: 'eve' }]])
})

it('updates whose dependencies never arrive do not pile up in the document', async () => {
  const { member, send } = await attackStoredDocument()
  const doc = new Doc()
  const orphans: Uint8Array[] = []
  doc.getText('text').insert(0, 'never sent')
  doc.on('update', update => orphans.push(update))
  for (let count = 0; count < 100; count++) doc.getText('text').insert(count, 'x'.repeat(1000))
  for (const orphan of orphans) await send(orphan)
  expect([textOf(member), member.document.doc.store.pendingStructs]).toEqual(['precious', null])
})

it('a writer of one document cannot reach another by giving both the same alias', async () => {
  const { member, eve, rooms } = await attackStoredDocument()
  const { publicKey: owner } = newDocumentKeys()
  const notice = rooms.open(member.room, { owner }, 'notice')
  await vi.advanceTimersByTimeAsync(100)
  await member.document.close()
  await eve
    .channel(documentsChannelName, { message: muxedMessage })
    .send(member.room.self, { document: documentIdOf({ name: 'notice', owner }), alias: 0, message: heartbeat })
  await eve
    .channel(compactUpdatesChannelName, { message: compactUpdate })
    .send(member.room.self, { alias: 0, bytes: typed('spam') })
  await vi.advanceTimersByTimeAsync(100)
  expect([textOf(notice), notice.warnings]).toEqual(['', [{ type: 'reader', peer: 'eve' }]])
})
