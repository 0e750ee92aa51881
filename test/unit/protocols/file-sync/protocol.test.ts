// Checks that each version is saved once, however often the network delivers it, by feeding in one input at a time.

import { expect, test } from 'vitest'
import { utf8Encode } from '../../../../src/engine/core/bytes.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { fileSync, server } from '../../../../src/protocols/file-sync/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n2, n3] = [peerId('n2'), peerId('n3')]
const update = (upload: number, version: number, text: string) => ({
  type: 'update',
  upload,
  version,
  parts: [{ type: 'bytes', bytes: utf8Encode(text) }],
})

test('a duplicate upload does not overwrite a later one', () => {
  const node = new SteppedNode(fileSync(), server, [n2, n3])
  expect(node.receiveCall(n2, update(5, 0, 'do re '))).toBe('saved')
  expect(node.receiveCall(n3, update(9, 1, 'mi fa '))).toBe('saved')
  expect(node.receiveCall(n2, update(5, 0, 'do re '))).toBe('saved')
  expect(node.saved).toMatchObject({ version: 2, bytes: utf8Encode('mi fa ') })
  expect(node.receiveCall(n2, update(6, 1, 'so '))).toBe('outdated')
})
