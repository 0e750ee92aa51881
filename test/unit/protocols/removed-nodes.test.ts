// Checks that a live lab can draw its diagram as nodes leave one by one, from either end of the member list.

// @module-tag ci

import { expect, it } from 'vitest'
import { loadLazyParts, renderDiagram } from '../../../src/diagrams/render-diagram.ts'
import { LabSession } from '../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../src/lab/simulated-run.ts'
import { attempt } from '../../security/writer/invented-runs/attempt.ts'
import { drawSession } from '../elements/lab/diagram/draw-session.ts'
import { labFolders, withoutRules } from './all-labs.ts'

await loadLazyParts()

it.each(labFolders)('$folder', ({ lab }) => {
  for (const end of [0, -1]) {
    const session = new LabSession(new SimulatedRun({ lab: withoutRules(lab), seed: 1 }))
    session.play(500)
    for (let count = session.members.length; count > 0; count--) {
      session.perform({ type: 'fault', fault: { type: 'leave', node: session.members.at(end)! } })
      const drawn = attempt(() => drawSession(session)) // or else the page draws a generic one
      if (drawn !== null) expect(() => renderDiagram(drawn.diagram)).not.toThrow()
    }
    expect(session.members).toEqual([])
  }
})
