// Steps one node through a race that random faults rarely produce.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { cap } from '../../../../src/protocols/cap/protocol.ts'
import { type SentCall, SteppedNode } from '../stepped-node.ts'

test('[majority-quorum] a late vote for an abandoned reservation does not count toward the next one', () => {
  const node = new SteppedNode(cap(), peerId('n1'), ['n2', 'n3', 'n4', 'n5'].map(peerId))
  const agree = (call: SentCall) => node.respond(call, { rental: call.message.rental })
  node.request({ type: 'rent', bike: 1, rider: 'Ana' })
  const [late, ...others] = node.calls
  for (const call of others) node.timeOut(call)
  expect(node.refusal).toBe('try later')

  node.request({ type: 'rent', bike: 1, rider: 'Emil' })
  const [first, second] = node.calls
  agree(first!)
  agree(late!)
  expect(node.outcome).toBeUndefined()
  agree(second!)
  expect(node.outcome).toEqual({ response: { bike: 1, rider: 'Emil' } })
})
