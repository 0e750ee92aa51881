// A bug in one of the page's listeners must not stop the document from being saved and shared.

import { expect, it, onTestFinished, vi } from 'vitest'
import { memoryDisk } from '../../../storage/test-storage.ts'
import { InMemoryRooms, insertText, textOf } from '../in-memory-rooms.ts'
import { bytesOf } from '../raw-updates.ts'
import { notesIn } from '../storage/stored-updates.ts'

async function joinPair(database = memoryDisk()) {
  vi.useFakeTimers()
  const rooms = new InMemoryRooms()
  const options = { storage: database }
  const [ann, bob] = [rooms.join('ann', options), rooms.join('bob')]
  insertText(ann, 'precious')
  await vi.advanceTimersByTimeAsync(100)
  return { ann, bob, reopen: () => rooms.open(ann.room, options) }
}

const fail = (): never => {
  throw new Error('a bug in the page')
}

it('edits are still saved and shared after a listener throws while yjs cleans up a transaction', async () => {
  const { ann, bob, reopen } = await joinPair()
  const { doc } = ann.document
  doc.once('afterTransactionCleanup', fail)
  expect(() => doc.getText('text').delete(0, 3)).toThrow('a bug in the page')
  await vi.advanceTimersByTimeAsync(3000)
  expect(textOf(bob)).toBe('cious')
  insertText(ann, 'gra')
  await ann.document.close()
  const reopened = reopen()
  await reopened.document.loaded
  expect(textOf(reopened)).toBe('gracious')
})

it('a presence listener that throws disconnects nobody, and does not keep the document from closing', async () => {
  const { ann, bob } = await joinPair()
  const uncaught: unknown[] = []
  vi.stubGlobal('queueMicrotask', (callback: () => void) =>
    Promise.resolve()
      .then(callback)
      .catch(error => uncaught.push(error)),
  )
  onTestFinished(() => void vi.unstubAllGlobals())
  const { awareness } = ann.document
  awareness.on('change', () => [...awareness.getStates().values()].some(({ name }) => name === 'Bob' && fail()))
  bob.document.awareness.setLocalState({ name: 'Bob' })
  await vi.advanceTimersByTimeAsync(100)
  expect([ann.warnings, uncaught]).toEqual([[], [new Error('a bug in the page')]])
  await expect(ann.document.close()).resolves.toBeUndefined()
})

it('a stored document that cannot be encoded is reported once, and disconnects nobody', async () => {
  const database = memoryDisk()
  await notesIn(database).append(bytesOf(1, 1, 7, 0, 8, 1, 'x', 1, 118, 1, '__proto__', 116, 0, 0))
  const { ann, bob } = await joinPair(database)
  await vi.advanceTimersByTimeAsync(15_000)
  expect(ann.warnings).toMatchObject([{ type: 'storage', code: 'damaged' }])
  expect(bob.document.status).toMatchObject({ peerCount: 1, sync: 'syncing' })
})
