// The summary line must not contradict a caption that describes a failure.

import { expect, test } from 'vitest'
import { propertiesFailingAtEnd } from '../../../../../src/elements/lab/property-verdicts/undecided-reasons.ts'
import { LabSession } from '../../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'
import failureModels from '../../../../../src/protocols/failure-models/lab.ts'

test('a violation that is decided only at the end of the run is announced from the last key moment on', () => {
  const session = new LabSession(new SimulatedRun({ lab: failureModels, seed: 1, scenario: 'lost-messages' }))
  const failing = () => propertiesFailingAtEnd(session.run, session.position)
  session.goToKeyMoment('two-sleep-on')
  expect(failing()).toEqual(['agreement', 'termination'])
  session.stepBack()
  expect(failing()).toEqual([])
  session.playToEnd(() => false)
  expect([failing(), session.violatedPropertyCount]).toEqual([[], 2])
})
