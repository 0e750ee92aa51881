// Checks that a postponed timer behaves as if it had been set for the later time, although its original alarm still
// fires.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { Fault } from '../../../../src/engine/faults/fault.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import { effectsProtocol } from './effects-on-request-protocol.ts'

const node = peerId('n1')

/** The steps after a fault at 50 ms, with a timer that was moved from 100 to 200 ms, and a request at 110 ms. */
function stepsAfter(fault: Fault): readonly string[] {
  const simulator = new Simulator({ protocol: effectsProtocol, members: 1, seed: 1 })
  for (const delayMs of [100, 200]) simulator.request(node, { type: 'set', round: 1, delayMs })
  simulator.runTo(50)
  const steps: string[] = []
  simulator.watch(event => event.type === 'step' && steps.push(`${event.input.type} ${event.atMs}`))
  simulator.injectFault(fault)
  simulator.runTo(110)
  simulator.request(node, { type: 'cancel', round: 2 })
  simulator.runTo(300)
  simulator.injectFault({ type: 'resume', node })
  return steps
}

test('a postponed timer does not overtake a paused node’s queued inputs', () => {
  expect(stepsAfter({ type: 'pause', node })).toEqual(['request 300', 'timer 300'])
})

test('a postponed timer’s original alarm costs a slow node no time', () => {
  expect(stepsAfter({ type: 'slow', node, byMs: 30 })).toEqual(['request 140', 'timer 230'])
})

test.each([20, 500])('resetting a timer to %i ms removes it from a slow node’s queue at no cost', delayMs => {
  const simulator = new Simulator({ protocol: effectsProtocol, members: 1, seed: 1 })
  simulator.request(node, { type: 'set', round: 1, delayMs: 60 })
  simulator.runTo(50)
  const steps: string[] = []
  simulator.watch(event => event.type === 'step' && steps.push(`${event.input.type} ${event.atMs}`))
  simulator.injectFault({ type: 'slow', node, byMs: 30 })
  simulator.request(node, { type: 'set', round: 1, delayMs })
  simulator.runTo(70)
  simulator.request(node, { type: 'cancel', round: 1 })
  simulator.runTo(1000)
  expect(steps).toEqual(['request 80', 'request 110'])
})
