// Tests a race that random faults rarely produce, by feeding one node its inputs step by step.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { sharding } from '../../../../src/protocols/sharding/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

test('[no-lost-updates] the acknowledgment of a migrated version does not count for a newer one', () => {
  const node = new SteppedNode(sharding({ virtualNodes: 1 }), peerId('n1'), ['n2', 'n3'].map(peerId))
  node.request({ type: 'upload', key: 'Mia', version: 1 })
  node.changePeers(['n2', 'n3', 'n4'].map(peerId))
  const [move] = node.calls
  node.request({ type: 'upload', key: 'Mia', version: 2 })
  const [update] = node.calls

  node.respond(move!, undefined)
  expect(node.outcome).toBeUndefined()
  expect(node.saved?.keys.get('Mia')).toBe(2)
  node.respond(update!, undefined)
  expect(node.outcome).toEqual({ response: undefined })
  expect(node.saved?.keys.size).toBe(0)
})
