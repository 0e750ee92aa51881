// Feeds the photo wall one message at a time, to check that a late photo cannot override its owner's refusal.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { fallaciesProtocol, server } from '../../../../src/protocols/fallacies/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

test('ignores an in-flight photo after its owner denies permission', () => {
  const n2 = peerId('n2')
  const node = new SteppedNode(fallaciesProtocol(), server, [n2])
  node.receiveMessage(n2, { type: 'forbidden' })
  node.receiveMessage(n2, { type: 'photo', owner: n2, version: 1, subject: 'cat', pixels: new Uint8Array() })
  expect(node.events).toEqual([])
})
