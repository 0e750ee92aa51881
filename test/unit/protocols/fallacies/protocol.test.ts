// Goal: a “no” stays a “no”. Method: gives the wall its messages one by one.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { fallaciesProtocol, server } from '../../../../src/protocols/fallacies/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

test('a photo that was on its way when its owner said “no” does not come to the wall', () => {
  const n2 = peerId('n2')
  const node = new SteppedNode(fallaciesProtocol(), server, [n2])
  node.receiveMessage(n2, { type: 'forbidden' })
  node.receiveMessage(n2, { type: 'photo', owner: n2, version: 1, subject: 'cat', pixels: new Uint8Array() })
  expect(node.events).toEqual([])
})
