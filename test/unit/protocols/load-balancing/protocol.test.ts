// Tests a membership change, which this lab's random faults never produce.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { balancer, loadBalancing } from '../../../../src/protocols/load-balancing/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n2, n3] = [peerId('n2'), peerId('n3')]

test('[eventually-served] requests are reassigned when their server leaves', () => {
  const node = new SteppedNode(loadBalancing({ strategy: 'roundRobin' }), balancer, [n2, n3])
  node.request({ type: 'sendRequest', client: 1 })
  expect(node.calls).toMatchObject([{ to: n2 }])
  node.changePeers([n3])
  expect(node.calls).toMatchObject([{ to: n3, message: { type: 'enqueue' } }])
})
