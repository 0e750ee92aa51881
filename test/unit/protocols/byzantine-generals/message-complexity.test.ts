// Checks that OM(m) sends as many messages as its formula gives. The tests use known values, and published message
// counts.

import { expect, test } from 'vitest'
import { messageCounts, oralMessages } from '../../../conformance/message-counts.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'

test.each([
  [4, 1, 9],
  [3, 1, 4],
  [2, 3, 1],
])('[message-complexity] %i generals with m = %i send %i messages', (nodes, m, messages) => {
  expect(oralMessages(nodes, m)).toBe(messages)
})

testGroundTruth('[message-complexity] published message counts (§3)', messageCounts)
