// Steps one worker through cases that random faults do not produce, such as peers that have trained separately.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { untrained } from '../../../../src/protocols/all-reduce/perceptron.ts'
import { allReduce } from '../../../../src/protocols/all-reduce/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n1, n2] = [peerId('n1'), peerId('n2')]

test('[consistent-rounds] workers with different models for one round agree on a model instead of exchanging chunks', () => {
  const node = new SteppedNode(allReduce(), n1, [n2])
  const { round, modelId, members } = node.state.current
  const request = (modelId: number) => node.receiveCall(n2, { type: 'getPart', round, modelId, members, step: 0 })
  expect(request(modelId).values).not.toBeNull()
  expect(request(modelId - 1)).toMatchObject({ values: null, newer: { round } })
  expect(request(modelId + 1)).toBeUndefined()
  expect(node.calls).toMatchObject([{ to: n2, message: { type: 'getModel' } }])
})

test('[sequential-equivalence] a model that comes late does not replace a newer one', () => {
  const node = new SteppedNode(allReduce(), n1, [n2])
  const { modelId, members } = node.state.current
  const [late, early] = [1, 2].map(round => {
    node.receiveCall(n2, { type: 'getPart', round, modelId, members, step: 0 })
    return node.calls[0]!
  })
  node.respond(early!, { round: 2, weights: untrained })
  node.respond(late!, { round: 1, weights: untrained })
  expect(node.saved?.round).toBe(2)
})
