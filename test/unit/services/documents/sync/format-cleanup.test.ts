// We turn off the cleanup of redundant formats through a private field of yjs. The first test fails if that field changes.

// @module-tag ci

import { expect, it, vi } from 'vitest'
import { applyUpdate, Doc, decodeUpdate, encodeStateAsUpdate } from 'yjs'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import { withoutFormatCleanup } from '../../../../../src/services/documents/sync/format-cleanup.ts'
import { InMemoryRooms, insertText } from '../in-memory-rooms.ts'
import { bytesOf } from '../raw-updates.ts'

/** A nested text, which yjs cleans up also in a `Doc` that nobody has read. */
const emptyText = bytesOf(1, 1, 7, 0, [7, 1, 'texts', 2], 0)
/** A format in it, the same again, and a letter. */
const redundantFormat = bytesOf(
  1,
  3,
  7,
  1,
  [6, 0, 7, 0, 'bold', 'true'],
  [Uint8Array.of(0x86), 7, 1, 'bold', 'true'],
  [Uint8Array.of(0x84), 7, 2, 'a'],
  0,
)
const isCleanedUp = (update: Uint8Array) => decodeUpdate(update).ds.clients.has(7)
const wasCleanedUp = (doc: Doc) => isCleanedUp(encodeStateAsUpdate(doc))

it('yjs cleans up formats after an update, unless a private field of the transaction is reset', () => {
  const docs = [new Doc(), withoutFormatCleanup(new Doc())]
  for (const doc of docs) for (const update of [emptyText, redundantFormat]) applyUpdate(doc, update)
  expect(docs.map(wasCleanedUp)).toEqual([true, false])
})

it.each([
  ['pages', false],
  ['pages and a plain yjs peer', true],
])('%s that format concurrently show the same text and formats', async (_, hasPlainPeer) => {
  vi.useFakeTimers()
  const random = new SeededRandom(1)
  const rooms = new InMemoryRooms()
  const members = ['ann', 'bob', 'carol'].map(name => rooms.join(name))
  const docs = [...members.map(({ document }) => document.doc), ...(hasPlainPeer ? [new Doc()] : [])]
  for (const [index, doc] of docs.entries()) doc.clientID = index + 1
  const texts = docs.map(doc => doc.getText('text'))
  const synchronize = async () => {
    await vi.advanceTimersByTimeAsync(3000)
    for (const plain of docs.slice(members.length)) {
      applyUpdate(plain, encodeStateAsUpdate(docs[0]!))
      applyUpdate(docs[0]!, encodeStateAsUpdate(plain))
      await vi.advanceTimersByTimeAsync(3000)
    }
  }
  insertText(members[0]!, 'a text that everybody formats')
  for (let round = 0; round < 25; round++) {
    for (const text of [...texts, ...texts]) {
      const at = random.between(0, text.length)
      const length = Math.min(random.between(1, 8), text.length - at)
      const attributes = { [random.pick(['bold', 'colour'])]: random.pick([true, 'red', null]) }
      random.pick([
        () => text.insert(at, 'word', random.pick([attributes, undefined])),
        () => text.delete(at, Math.min(2, length)),
        () => text.format(at, length, attributes),
      ])()
    }
    await synchronize()
    await synchronize()
    expect(
      texts.map(text => text.toDelta()),
      `round ${round}`,
    ).toEqual(texts.map(() => texts[0]!.toDelta()))
  }
  expect(members.map(({ document, warnings }) => [document.status.sync, warnings])).toEqual(
    Array(3).fill(['synced', []]),
  )
})
