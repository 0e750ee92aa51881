// Supplies the classroom service with the diagram of a run's summary, whose labels depend on the page's language.

import { limitText } from '../../diagrams/limit-text.ts'
import { utf8Length } from '../../engine/core/bytes.ts'
import type { Lab } from '../../lab/define-lab.ts'
import type { ClusterMoment } from '../../lab/protocol-diagram.ts'
import type { LabTexts } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import { diagramBytesMax } from '../../services/classroom/run-summary.ts'
import type { DrawSummary } from '../../services/classroom/summarize-run.ts'
import { clusterMomentOf } from '../lab/diagram/cluster-moment.ts'
import { drawLiveMoment, genericDiagram } from '../lab/diagram/draw-moment.ts'
import { MessageArrivalTimes } from '../lab/network/state/message-arrival-times.ts'

export function summaryDrawerFor(labTexts: LabTexts, t: Translator): DrawSummary {
  return (session, isPaused) => {
    const { language } = t
    const arrivalTimes = new MessageArrivalTimes()
    const moment = clusterMomentOf({ session, labTexts, language, arrivalTimes, selected: null, mentioned: new Set() })
    // Single steps and messages are too brief to sample, and would make every summary differ from the last.
    if (!isPaused)
      Object.assign(moment, { messages: [], nodes: moment.nodes.map(node => ({ ...node, previousState: undefined })) })
    return { moment, diagram: diagramJsonOf(moment, session.lab, t), language }
  }
}

/** Falls back to the generic diagram if the protocol's own is too large. */
function diagramJsonOf(moment: ClusterMoment, lab: Lab, t: Translator): string {
  for (const kind of [lab.diagram, genericDiagram]) {
    const json = JSON.stringify(limitText(drawLiveMoment(moment, kind, t).diagram))
    if (utf8Length(json) <= diagramBytesMax) return json
  }
  return ''
}
