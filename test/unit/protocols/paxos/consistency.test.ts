// Checks that only one value is chosen per slot. It explores every event order in two proposers' first attempts, with
// at most two messages in flight and all others lost.

import { expect, test } from 'vitest'
import { exploreLab } from '../../../../src/lab/state-space-exploration.ts'
import lab from '../../../../src/protocols/paxos/lab.ts'

/** Each takes some seconds of processor time, which others may use too. */
const limitMs = 300_000
const onlyConsistency = { ...lab, properties: lab.properties.filter(({ id }) => id === 'agreement') }

test('[agreement] two proposers choose one value in the whole state space', {
  tags: ['full'],
  timeout: limitMs,
}, () => {
  const { verdict, states, transitions } = exploreLab(onlyConsistency, { nodeCount: 5 })
  expect(verdict).toEqual({ type: 'holds' })
  expect({ states, transitions }).toEqual({ states: 55453, transitions: 205994 })
})

test('[agreement] the exploration finds the proposer that ignores what was accepted', {
  tags: ['full'],
  timeout: limitMs,
}, () => {
  const { verdict } = exploreLab(onlyConsistency, { nodeCount: 5, mutant: 'ignoresWhatWasAccepted' })
  expect(verdict).toMatchObject({
    type: 'violated',
    property: 'agreement',
    explanation: 'beach was chosen, and then museum',
  })
})
