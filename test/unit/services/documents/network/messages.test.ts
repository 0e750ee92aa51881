// The encoding of document messages, and of the yjs data inside them.

import { expect, it } from 'vitest'
import { fromHex, toHex } from '../../../../../src/engine/core/bytes.ts'
import { decodeOrNull, encodeWithSchema } from '../../../../../src/network/base/encoding/schema-codec.ts'
import { compactUpdate } from '../../../../../src/services/documents/network/messages.ts'
import { documentMessages } from '../../../../conformance/document-messages.ts'
import { testGroundTruth } from '../../../../support/ground-truth.ts'

testGroundTruth('updates match recorded yjs output', documentMessages)

it('a compact update adds three bytes to its yjs update', () => {
  const update = { alias: 0xff_02_01, bytes: fromHex('abcd') }
  const encoded = encodeWithSchema(compactUpdate, update)
  expect(toHex(encoded)).toBe('0102ffabcd')
  expect(decodeOrNull(compactUpdate, encoded, 'update')).toEqual(update)
  expect(decodeOrNull(compactUpdate, fromHex('0102'), 'update')).toBeNull()
})
