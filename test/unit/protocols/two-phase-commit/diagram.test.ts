// Checks that the diagram at each key moment shows what its caption describes.

import { expect, test } from 'vitest'
import type { Diagram } from '../../../../src/diagrams/model/parts.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/two-phase-commit/lab.ts'
import { drawSession } from '../../elements/lab/diagram/draw-session.ts'

const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: 'agent-crashes' }))

function drawnAt(moment: string) {
  session.goToKeyMoment(moment)
  const { nodes, diagram } = drawSession(session)
  const [network, travelers] = (diagram as Extract<Diagram, { type: 'column' }>).parts
  return {
    parts: nodes.slice(1).map(({ caption }) => caption),
    messages: network!.messages!.map(({ text }) => text),
    travelers: (travelers as Extract<Diagram, { type: 'nodes' }>).nodes.map(({ id, caption }) => `${id} ${caption}`),
  }
}
const [kept, given] = [Array(3).fill('locked for Lena'), Array(3).fill('booked for Lena')]

test('participants stay locked for as long as the coordinator is down', () => {
  expect(drawnAt('all-say-yes')).toEqual({ parts: kept, messages: ['YES', 'YES', 'YES'], travelers: ['Lena waiting'] })
  expect(drawnAt('all-locked')).toMatchObject({ parts: kept, travelers: ['Lena waiting', 'Tom waiting'] })
})

test('the recovered coordinator commits on every participant', () => {
  expect(drawnAt('agent-is-back')).toEqual({
    parts: given,
    messages: ['COMMIT', 'COMMIT', 'COMMIT'],
    travelers: ['Lena booked', 'Tom rejected'],
  })
})
