// Merging updates recursively in halves must give the same result as a single yjs merge.

import { expect, it } from 'vitest'
import { Doc, mergeUpdates } from 'yjs'
import { mergeManyUpdates } from '../../../../../src/services/documents/sync/merge-updates.ts'

it.each([1, 64, 65, 301])('merging %i updates gives the same bytes as yjs', count => {
  const doc = new Doc()
  const updates: Uint8Array[] = []
  doc.on('update', update => updates.push(update))
  for (let number = 0; number < count; number++) doc.getMap('cells').set(`${number % 100}`, number)
  expect(mergeManyUpdates(updates)).toEqual(mergeUpdates(updates))
})
