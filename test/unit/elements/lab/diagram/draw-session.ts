// The diagram of a session at its current position, as a reader sees it.

import { clusterMomentOf } from '../../../../../src/elements/lab/diagram/cluster-moment.ts'
import { type DrawnMoment, drawMoment } from '../../../../../src/elements/lab/diagram/draw-moment.ts'
import { MessageArrivalTimes } from '../../../../../src/elements/lab/network/state/message-arrival-times.ts'
import type { Lab } from '../../../../../src/lab/define-lab.ts'
import { LabSession } from '../../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'
import { englishLabTexts } from '../../../../../src/lab/texts.ts'

export function drawSession(session: LabSession, mentioned: readonly string[] = []): DrawnMoment {
  const { lab } = session
  const moment = clusterMomentOf({
    session,
    labTexts: englishLabTexts(lab),
    language: 'en',
    arrivalTimes: new MessageArrivalTimes(),
    selected: null,
    mentioned: new Set(mentioned),
  })
  return drawMoment(moment, lab.diagram)
}

export function drawKeyMoment(lab: Lab, scenario: string, name: string, seed: number): DrawnMoment {
  const session = new LabSession(new SimulatedRun({ lab, seed, scenario }))
  session.goToKeyMoment(name)
  return drawSession(session)
}
