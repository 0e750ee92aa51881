// Steps one DataNode to check that late messages do not harm its blocks, and that every read gets an outcome.

import { expect, test } from 'vitest'
import { checksumOf } from '../../../../src/algorithms/rolling-checksum.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { nameNode } from '../../../../src/protocols/block-store/node-state.ts'
import { splitText } from '../../../../src/protocols/block-store/pieces.ts'
import { blockStore } from '../../../../src/protocols/block-store/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n2, n3] = [peerId('n2'), peerId('n3')]
const pieces = splitText('We all sing on the bus.', 'copies')
const file = { id: 7, byteCount: 23, checksums: pieces.map(checksumOf) }

/** With the first pieces of the file. */
function dataNode(pieceCount: number) {
  const node = new SteppedNode(blockStore(), n2, [nameNode, n3])
  for (const [index, bytes] of pieces.slice(0, pieceCount).entries())
    node.receiveCall(n3, { type: 'store', file: 7, index, bytes })
  return node
}

test.each([
  ['an intact replica survives a stale corruption report', file.checksums[0]!, 1],
  ['a damaged copy is deleted', 0, 0],
  ['an excess replica is deleted', null, 0],
])('%s', (_, unlessChecksum, left) => {
  const node = dataNode(1)
  node.receiveMessage(nameNode, { type: 'remove', file: 7, index: 0, unlessChecksum })
  expect(node.saved).toMatchObject({ pieces: { length: left } })
})

test('refuses a read when only the local piece is reachable', () => {
  const node = dataNode(3)
  node.request({ type: 'read', name: 'film' })
  node.respond(node.calls[0]!, { file, holders: [[n2], [n2], [n2], [n3]] })
  node.timeOut(node.calls[0]!)
  expect(node.refusal).toBe('too few pieces are left')
})
