// Checks that functions on configurations agree with the majorities of joint consensus.

import { expect, test } from 'vitest'
import { isSingleVoter } from '../../../../src/protocols/raft/configuration.ts'
import { n1, n2 } from './node-harness.ts'

test('one server alone is a majority only if it is the only voter of both configurations', () => {
  expect(isSingleVoter({ incoming: [n1], outgoing: [], learners: [n2] })).toBe(true)
  expect(isSingleVoter({ incoming: [n1], outgoing: [n1], learners: [] })).toBe(true)
  expect(isSingleVoter({ incoming: [n1], outgoing: [n2], learners: [] })).toBe(false)
  expect(isSingleVoter({ incoming: [n1, n2], outgoing: [], learners: [] })).toBe(false)
})
