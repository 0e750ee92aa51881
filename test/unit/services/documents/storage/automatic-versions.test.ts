// When a document with `history` saves a version, and what peers can learn from it.

import { expect, test, vi } from 'vitest'
import { openDocument } from '../../../../../src/services/documents/open-document.ts'
import type { SharedDocument } from '../../../../../src/services/documents/public-types.ts'
import {
  largeDeletionLength,
  largeSelectionLength,
  typingPauseMs,
  versionDelayMsMax,
  versionIntervalMs,
} from '../../../../../src/services/documents/storage/automatic-versions.ts'
import { eventually } from '../../../network/eventually.ts'
import { memoryDisk } from '../../../storage/test-storage.ts'
import { InMemoryRooms, insertText, textOf } from '../in-memory-rooms.ts'

async function open(storage = memoryDisk()) {
  const document = openDocument(null, 'notes', { storage, history: true })
  await document.loaded
  return { document, text: document.doc.getText('text') }
}

/** The kind and the text of each version. */
async function historyOf({ versions }: SharedDocument): Promise<string[]> {
  const describe = async ({ id, kind }: { id: number; kind: string }) =>
    `${kind}: ${(await versions.read(id)).getText('text')}`
  return await Promise.all((await versions.list()).map(describe))
}

test('saves edits after a minute, but not while someone is typing', async () => {
  vi.useFakeTimers()
  const { document, text } = await open()
  for (let elapsedMs = 0; elapsedMs < 2 * versionIntervalMs; elapsedMs += 1000) {
    text.insert(0, 'a')
    await vi.advanceTimersByTimeAsync(1000)
  }
  expect(await historyOf(document)).toEqual([])
  await vi.advanceTimersByTimeAsync(2 * typingPauseMs)
  expect(await historyOf(document)).toEqual([`edit: ${text}`])
})

test('saves edits eventually if the typing never pauses', async () => {
  vi.useFakeTimers()
  const { document, text } = await open()
  for (let elapsedMs = 0; elapsedMs < versionDelayMsMax + typingPauseMs; elapsedMs += 1000) {
    text.insert(0, 'a')
    await vi.advanceTimersByTimeAsync(1000)
  }
  expect(await document.versions.list()).toHaveLength(1)
})

test.each([
  [largeDeletionLength - 1, []],
  [largeDeletionLength, [`edit: kept${'x'.repeat(largeDeletionLength)}`, 'deletion: kept']],
])('deleting %i characters one by one gives the versions %j', async (length, expected) => {
  const { document, text } = await open()
  text.insert(0, `kept${'x'.repeat(length)}`)
  while (text.length > 4) text.delete(text.length - 1, 1)
  text.insert(0, 'later ')
  expect(await historyOf(document)).toEqual(expected)
})

test.each([
  [largeSelectionLength - 1, 0],
  [largeSelectionLength, 2],
])('deleting %i characters at once gives %i versions', async (length, count) => {
  const { document, text } = await open()
  text.insert(0, 'x'.repeat(length))
  text.delete(0, length)
  text.insert(0, 'later')
  expect(await historyOf(document)).toHaveLength(count)
})

test('a peer’s deletion can be reverted although the text was never saved as a version by hand', async () => {
  const rooms = new InMemoryRooms()
  const [ann, bob] = [rooms.join('ann', { history: true }), rooms.join('bob')]
  insertText(ann, 'Agenda. We decided to use five servers.')
  await eventually(() => textOf(bob)).toBe(textOf(ann))
  bob.document.doc.getText('text').delete(7, 32)
  await eventually(() => textOf(ann)).toBe('Agenda.')
  insertText(ann, 'Monday. ')
  const deletion = (await ann.document.versions.list()).find(({ kind }) => kind === 'deletion')!
  await ann.document.versions.revert(deletion.id)
  await eventually(() => textOf(bob)).toBe('Monday. Agenda. We decided to use five servers.')
})

test('a restore is a single version, even if it deletes a lot', async () => {
  const { document, text } = await open()
  document.authors.identify({ id: 'ann', name: 'Ann', color: 0 })
  text.insert(0, 'old')
  const { id } = await document.versions.save()
  text.delete(0, 1)
  text.insert(0, 'x'.repeat(largeDeletionLength))
  await document.versions.restore(id)
  expect(await historyOf(document)).toEqual(['edit: old', `edit: ${'x'.repeat(largeDeletionLength)}ld`, 'restore: old'])
})

test('saves the states before and after a merge of offline edits, and who made those edits', async () => {
  const rooms = new InMemoryRooms()
  const ann = rooms.join('ann', { history: true })
  insertText(ann, 'base')
  const options = { storage: memoryDisk(), storageKey: 'bob' }
  const offline = openDocument(null, 'notes', options)
  offline.import(ann.document.export())
  offline.doc.getText('text').insert(4, ' bob')
  await offline.close()
  insertText(ann, 'ann ')
  rooms.join('bob', options)
  await eventually(() => textOf(ann)).toBe('ann base bob')
  expect((await historyOf(ann.document)).slice(-2)).toEqual(['edit: ann base', 'merge: ann base bob'])
  expect((await ann.document.versions.list()).at(-1)!.clients).toEqual([offline.doc.clientID])
})

test('a visit that ended abruptly gets its version, with its own time, at the next edit', async () => {
  vi.useFakeTimers({ now: 1_000_000, toFake: ['Date'] })
  const storage = memoryDisk()
  const crashed = openDocument(null, 'notes', { storage })
  crashed.doc.getText('text').insert(0, 'last week')
  await crashed.flush()
  vi.setSystemTime(9_000_000)
  const { document, text } = await open(storage)
  text.insert(0, 'today, ')
  await document.close()
  expect(await historyOf(document)).toEqual(['edit: last week', 'edit: today, last week'])
  expect((await document.versions.list()).map(({ savedMs }) => savedMs)).toEqual([1_000_000, 9_000_000])
})

test('a document keeps its history in another room, whose members never receive the deleted text', async () => {
  const options = { storage: memoryDisk(), storageKey: 'mine', history: true }
  const before = openDocument(null, 'private', options)
  before.doc.getText('text').insert(0, 'public. My salary is confidential.')
  before.doc.getText('text').delete(7, 27)
  await before.close()

  const rooms = new InMemoryRooms()
  const [ann, bob] = [rooms.join('ann', options), rooms.join('bob')]
  bob.document.doc.gc = false // It keeps whatever it is sent.
  await eventually(() => textOf(bob)).toBe('public.')
  expect(new TextDecoder().decode(bob.document.export())).not.toContain('salary')
  expect(await historyOf(ann.document)).toEqual(['edit: public. My salary is confidential.', 'deletion: public.'])
})
