// Tests the counterexample search that external projects use on their protocols.

import { describe, expect, test } from 'vitest'
import { propertiesFor } from '../../../src/engine/checkers/properties/property.ts'
import { findCounterexample } from '../../../src/lab/find-counterexample.ts'
import ping from '../../../src/protocols/ping/lab.ts'

test('finds nothing in a correct protocol', () => {
  expect(findCounterexample(ping, { seeds: 20 })).toBeNull()
})

test('finds the property that a mutant violates, and shows the smallest run', () => {
  const found = findCounterexample(ping, { mutant: 'takesOldAnswers' })!
  expect(found.property).toBe('fresh-responses')
  expect(found.events[0]).toMatch(/^ping, 3 nodes, .*mutant takesOldAnswers$/)
  expect(found.events).toContain(`[fresh-responses] ${found.explanation}`)
})

test('throws if a scenario has an effect that does not fit its schema', () => {
  const protocol: typeof ping.protocol = options => {
    const correct = ping.protocol(options)
    return {
      ...correct,
      start(ctx, durable) {
        ctx.broadcast({ type: 'ping', sequenceNumber: 0.5 })
        return correct.start(ctx, durable)
      },
    }
  }
  expect(() => findCounterexample({ ...ping, protocol }, { seeds: 0 })).toThrow(/sequenceNumber: expected/)
})

describe('a property that is violated in a scenario', () => {
  const { safety } = propertiesFor<any, any>()
  const impossible = safety({ id: 'impossible', description: 'Nothing happens.', check: () => 'something happened' })
  const [scenario] = ping.scenarios

  test('is found without random faults', () => {
    const found = findCounterexample({ ...ping, properties: [impossible] }, { seeds: 0 })
    expect(found).toMatchObject({ property: 'impossible', explanation: 'something happened' })
  })

  test('is not reported if the scenario violates it on purpose', () => {
    const scenarios = [{ ...scenario!, breaks: ['impossible'] }]
    expect(findCounterexample({ ...ping, properties: [impossible], scenarios }, { seeds: 0 })).toBeNull()
  })
})
