// Cursor positions from other peers: invalid ones are rejected, and none changes the document.

import { expect, test } from 'vitest'
import { createRelativePositionFromTypeIndex, Doc } from 'yjs'
import { parseRelativePosition } from '../../../../../src/elements/documents/editor/remote-cursors.ts'

const doc = new Doc()
const text = doc.getText('text')
text.insert(0, 'steady')

test.each([0, 3, 6])('a position written by yjs round-trips, at %i', index => {
  const position = createRelativePositionFromTypeIndex(text, index)
  expect(parseRelativePosition(JSON.parse(JSON.stringify(position)), 'text')).toEqual(position)
})

test.each([
  null,
  'here',
  7,
  {},
  { tname: 'other' },
  { tname: { toString: 1 } },
  { item: { client: -1, clock: 0 } },
  { item: { client: 1, clock: 1e99 } },
  { item: 'first', type: [] },
])('%j is not a valid position', said => {
  expect(parseRelativePosition(said, 'text')).toBeNull()
})
