// Checks that a node that joins later does not count itself as a voting replica.

import { expect, test } from 'vitest'
import { memberIds, peerId } from '../../../src/engine/core/ids.ts'
import type { AnyProtocol } from '../../../src/engine/core/protocol.ts'
import { Simulator } from '../../../src/engine/simulator/simulator.ts'
import hotstuff from '../../../src/protocols/hotstuff/lab.ts'
import pbft from '../../../src/protocols/pbft/lab.ts'

test.each([pbft, hotstuff])('$name uses the cluster’s initial members as its replicas', lab => {
  const protocol: AnyProtocol = lab.protocol({})
  const simulator = new Simulator({ protocol, members: 4, seed: 1 })
  simulator.runTo(100)
  const newcomer = peerId('n5')
  simulator.injectFault({ type: 'join', node: newcomer })
  simulator.runTo(200)
  expect(simulator.node(newcomer).replicas).toEqual(memberIds(4))
})
