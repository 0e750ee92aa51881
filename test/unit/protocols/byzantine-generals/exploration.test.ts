// Checks that the theorems of the paper hold for small clusters. The tests use exhaustive exploration of every choice
// of traitors, every Byzantine action for each message, and every order of arrival.

// @module-tag ci

import { expect, test } from 'vitest'
import { exploreLab } from '../../../../src/lab/state-space-exploration.ts'
import lab from '../../../../src/protocols/byzantine-generals/lab.ts'
import { signedByzantineActions } from '../../../../src/protocols/byzantine-generals/scenarios.ts'

const depth = 60
const signed = { options: { algorithm: 'signed' }, byzantineActions: signedByzantineActions, depth }

test('[validity] three generals cannot tolerate one traitor with oral messages (§2)', () => {
  const { verdict } = exploreLab(lab, { nodeCount: 3, depth })
  expect(verdict).toMatchObject({ type: 'violated', property: 'validity' })
})

test('[agreement] with three generals, both lieutenants agree even if the commander is a traitor (§2)', () => {
  const { verdict } = exploreLab(
    { ...lab, properties: lab.properties.filter(({ id }) => id === 'agreement') },
    { nodeCount: 3, depth },
  )
  expect(verdict).toEqual({ type: 'holds' })
})

test('[agreement] [validity] [termination] [message-complexity] four generals tolerate one traitor in the whole state space (theorem 1)', () => {
  const { verdict, states, transitions } = exploreLab(lab, { nodeCount: 4, depth })
  expect(verdict).toEqual({ type: 'holds' })
  expect({ states, transitions }).toEqual({ states: 3961, transitions: 10594 })
})

test('[agreement] [validity] four generals cannot tolerate two traitors with oral messages', {
  tags: ['full'],
}, () => {
  expect(exploreLab(lab, { nodeCount: 4, byzantineNodes: 2, depth }).verdict.type).toBe('violated')
})

test('[agreement] [validity] with signed messages three generals tolerate one traitor in the whole state space (theorem 2)', () => {
  expect(exploreLab(lab, { nodeCount: 3, ...signed }).verdict).toEqual({ type: 'holds' })
})

test('[agreement] [validity] with signed messages four generals tolerate two traitors if m = 2, but not if m = 0 (theorem 2)', {
  tags: ['full'],
}, () => {
  const two = { nodeCount: 4, byzantineNodes: 2, ...signed }
  expect(exploreLab(lab, { ...two, options: { algorithm: 'signed', m: 2 } }).verdict).toEqual({ type: 'holds' })
  expect(exploreLab(lab, { ...two, options: { algorithm: 'signed', m: 0 } }).verdict.type).toBe('violated')
})

for (const { name, breaks, scenario } of lab.mutants) {
  test(`[${breaks}] the exploration finds the mutant ${name}`, () => {
    const setting = scenario?.startsWith('signed') ? { nodeCount: 3, ...signed } : { nodeCount: 4, depth }
    const { options = {} } = lab.scenarios.find(other => other.name === scenario)!
    const { verdict } = exploreLab(lab, { ...setting, mutant: name, options })
    expect(verdict).toMatchObject({ type: 'violated', property: breaks })
  })
}
