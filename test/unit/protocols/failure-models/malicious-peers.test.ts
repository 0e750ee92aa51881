// A node's saved state must stay valid whatever its peers send. Otherwise, a live cluster would reject an honest host's
// log.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { failureModels, methods, sourcesMax } from '../../../../src/protocols/failure-models/protocol.ts'
import { clusterNodesMax } from '../../../../src/services/cluster/manifest.ts'
import { SingleNode } from '../single-node.ts'

const eve = peerId('eve')

test.each(methods)('a node tracks no more sources than it can save: %s', method => {
  const node = new SingleNode<any, any>(failureModels({ method }), [eve])
  for (let callId = 0; callId <= sourcesMax; callId++)
    node.receive(eve, { type: 'tell', callId, phase: 'send', source: `source ${callId}`, number: 1, reason: 'fire' })
  expect(node.state.saved.instances.size).toBe(method === 'agreed' ? 0 : sourcesMax)
})

test.each(methods)('a peer cannot set another node’s sequence number: %s', method => {
  const node = new SingleNode<any, any>(failureModels({ method }), [eve])
  node.receive(eve, { type: 'tell', callId: 0, phase: 'send', source: 'n1', number: 1_000_000, reason: 'fire' })
  expect(node.state.saved.instances.size).toBe(0)
})

test('a disk holds the votes of the largest live cluster', () => {
  const others = Array.from({ length: clusterNodesMax - 1 }, (_, number) => peerId(`voter ${number}`))
  const node = new SingleNode<any, any>(failureModels(), others)
  const alarm = { type: 'tell', callId: 0, source: others[0], number: 1, reason: 'fire' }
  for (const voter of others) node.receive(voter, { ...alarm, phase: 'echo' })
  expect(node.state.saved.instances.get(others[0]).echoes.size).toBe(others.length)
})
