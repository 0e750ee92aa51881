// Feeds the master one call at a time, to check how it handles duplicate and malformed results.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { computeTile } from '../../../../src/protocols/master-worker/fractal.ts'
import { master, masterWorker } from '../../../../src/protocols/master-worker/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

test('a result counts as late only if another worker finished the task', () => {
  const [n2, n3] = [peerId('n2'), peerId('n3')]
  const node = new SteppedNode(masterWorker(), master, [n2, n3])
  node.request({ type: 'draw', view: 'whole' })
  const { task } = node.receiveCall(n2, { type: 'getTile' })
  const delivery = { type: 'deliver', image: task.image, tile: 0, pixels: computeTile('whole', 0, 'large') }
  node.receiveCall(n2, delivery)
  expect(node.events).toEqual([{ type: 'drew', worker: n2, tile: 1 }])
  node.receiveCall(n2, delivery)
  expect(node.events).toEqual([])
  node.receiveCall(n3, delivery)
  expect(node.events).toEqual([{ type: 'tooLate', worker: n3, tile: 1 }])
})

test('a tile of the wrong size is ignored', () => {
  const n2 = peerId('n2')
  const node = new SteppedNode(masterWorker(), master, [n2])
  node.request({ type: 'draw', view: 'whole' })
  const { image } = node.receiveCall(n2, { type: 'getTile' }).task
  node.receiveCall(n2, { type: 'deliver', image, tile: 47, pixels: computeTile('whole', 0, 'large') })
  expect(node.events).toEqual([])
  node.receiveCall(n2, { type: 'deliver', image, tile: 0, pixels: computeTile('whole', 0, 'small') })
  expect(node.events).toEqual([])
})
