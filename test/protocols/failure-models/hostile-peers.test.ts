// Whatever others tell a node, its disk stays valid: otherwise the pages of a live cluster reject the log of its honest host.

import { expect, test } from 'vitest'
import { peerId } from '../../../src/core/ids.ts'
import { failureModels, methods } from '../../../src/protocols/failure-models/protocol.ts'
import { entriesMax } from '../../../src/protocols/failure-models/schemas.ts'
import { SingleNode } from '../single-node.ts'

const eve = peerId('eve')

test.each(methods)('a node remembers no more sources than its disk holds: %s', method => {
  const node = new SingleNode<any, any>(failureModels({ method }), [eve])
  for (let callId = 0; callId <= entriesMax; callId++)
    node.receive(eve, { type: 'tell', callId, phase: 'siren', source: `source ${callId}`, number: 1, reason: 'fire' })
  expect(node.state.saved.alarms.size).toBe(method === 'agreed' ? 0 : entriesMax)
})

test.each(methods)('nobody else chooses the number from which a node counts its alarms: %s', method => {
  const node = new SingleNode<any, any>(failureModels({ method }), [eve])
  node.receive(eve, { type: 'tell', callId: 0, phase: 'siren', source: 'n1', number: 1_000_000, reason: 'fire' })
  expect(node.state.saved.alarms.size).toBe(0)
})
