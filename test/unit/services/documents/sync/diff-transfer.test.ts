// Diffs that are larger than one response, with a lowered page size.

import { expect, it, vi } from 'vitest'
import { InMemoryRooms, insertText, textOf } from '../in-memory-rooms.ts'

vi.mock('../../../../../src/services/documents/limits.ts', async importOriginal => ({
  ...(await importOriginal<object>()),
  diffPageBytesMax: 100_000,
}))

it.each([99_000, 100_000, 350_000])('a newcomer gets %i characters while the writer keeps typing', async length => {
  vi.useFakeTimers()
  const rooms = new InMemoryRooms()
  const ann = rooms.join('ann')
  insertText(ann, 'abcdefghij'.repeat(length / 10))
  const bob = rooms.join('bob')
  bob.document.on('status-change', ({ progress }) => progress !== null && insertText(ann, 'typed', 5))
  await vi.advanceTimersByTimeAsync(500)
  expect(textOf(ann).length).toBeGreaterThan(length)
  expect([textOf(bob) === textOf(ann), bob.document.status.sync, bob.warnings]).toEqual([true, 'synced', []])
})
