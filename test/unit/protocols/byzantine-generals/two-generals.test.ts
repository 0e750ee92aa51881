// Checks that no number of acknowledgments solves the two generals problem.

import { expect, test } from 'vitest'
import { memberIds } from '../../../../src/engine/core/ids.ts'
import type { TimedFault } from '../../../../src/engine/faults/fault.ts'
import { runExperiment } from '../../../../src/lab/experiment.ts'
import lab from '../../../../src/protocols/byzantine-generals/lab.ts'
import { drawKeyMoment } from '../../elements/lab/diagram/draw-session.ts'

/** Message k is sent at 50 + 50k ms. It and all later messages are lost. */
function run(m: number, firstLost: number, nodeCount = 2) {
  const decisions = new Map<string, unknown>()
  const faults: TimedFault[] = [{ atMs: 25 + 50 * firstLost, fault: { type: 'cut', from: null, to: null } }]
  const { properties, counts } = runExperiment({
    lab,
    seed: 1,
    scenario: 'two-generals-no-loss',
    options: { m },
    nodeCount,
    faults,
    onTraceEvent(event) {
      if (event.type !== 'step') return
      for (const effect of event.effects) if (effect.type === 'emit') decisions.set(event.node, effect.event.order)
    },
  })
  return {
    received: counts.messages,
    attackers: memberIds(nodeCount).filter(id => decisions.get(id) === 'attack'),
    violated: properties.filter(({ verdict }) => verdict.type === 'violated').map(({ id }) => id),
  }
}

test.each([0, 1, 2, 3, 4])('with %i acknowledgments, the sender of a lost last message attacks alone', m => {
  expect(run(m, m + 2)).toEqual({ received: m + 1, attackers: ['n1', 'n2'], violated: [] })
  expect(run(m, m + 1)).toEqual({
    received: m,
    attackers: [m % 2 === 0 ? 'n1' : 'n2'],
    violated: ['coordinated-attack'],
  })
  for (let firstLost = 1; firstLost <= m; firstLost++)
    expect(run(m, firstLost)).toEqual({ received: firstLost - 1, attackers: [], violated: [] })
})

test('a larger army attacks together if no message is lost', () => {
  expect(run(2, 10, 4)).toEqual({ received: 9, attackers: memberIds(4), violated: [] })
})

test('the diagram keeps showing the lost acknowledgment', () => {
  expect(drawKeyMoment(lab, 'two-generals', 'attacks-alone', 1).diagram).toMatchObject({
    parts: [
      { messages: expect.arrayContaining([expect.objectContaining({ from: 'n2', text: 'ACK 1', isLost: true })]) },
      { type: 'matrix' },
    ],
  })
})
