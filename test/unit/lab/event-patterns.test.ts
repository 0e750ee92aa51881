// Checks that a pattern finds the steps that it describes. The tests use one lookup of Kademlia, whose calls and
// requests name a key.

import { expect, test } from 'vitest'
import type { TraceEvent } from '../../../src/engine/trace/event.ts'
import { matchesEvent } from '../../../src/lab/event-patterns.ts'
import { runExperiment } from '../../../src/lab/experiment.ts'
import type { StepPattern } from '../../../src/lab/scenario.ts'
import kademlia from '../../../src/protocols/kademlia/lab.ts'
import type { Kademlia } from '../../../src/protocols/kademlia/schemas.ts'

const events: TraceEvent[] = []
runExperiment({ lab: kademlia, scenario: 'phone-book', seed: 1, onTraceEvent: event => events.push(event) })
const countOf = (pattern: StepPattern<Kademlia>) => events.filter(event => matchesEvent(event, pattern)).length

test('matches fields against the received message or request', () => {
  expect(countOf({ receives: 'get', fields: { key: 'Rosa' } })).toBe(1)
  expect(countOf({ receives: 'findValue', fields: { key: 'Rosa' } })).toBe(countOf({ receives: 'findValue' }))
  expect(countOf({ receives: 'findValue', fields: { key: 'Ana' } })).toBe(0)
})

test('matches fields against the emitted event if the pattern names one', () => {
  expect(countOf({ receives: 'store', emits: 'stored', fields: { key: 'Rosa' } })).toBeGreaterThan(0)
  expect(countOf({ receives: 'store', emits: 'stored', fields: { lifetimeMs: 60_000 } })).toBe(0)
})
