// Builds the run summary from this page's recording: at its end, or at the moment where the instructor has paused it.

import { limitText } from '../../diagrams/limit-text.ts'
import { utf8Length } from '../../engine/core/bytes.ts'
import { roleNameOf } from '../../engine/trace/value-formatter.ts'
import type { ClusterMoment } from '../../lab/protocol-diagram.ts'
import type { LabTexts } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import { truncateText } from '../../network/messaging/messages.ts'
import { diagramBytesMax, type RunSummary, roleBytesMax } from '../../services/classroom/run-summary.ts'
import { clusterMomentOf } from '../lab/diagram/cluster-moment.ts'
import { drawLiveMoment, genericDiagram } from '../lab/diagram/draw-moment.ts'
import { leadersOf } from '../lab/faults/send-request.ts'
import { MessageArrivalTimes } from '../lab/network/state/message-arrival-times.ts'
import { rolesIn } from './available-roles.ts'
import type { ClassCluster } from './class-cluster.ts'

export interface SummaryOptions {
  readonly labTexts: LabTexts
  readonly t: Translator
  readonly isPaused: boolean
}

export function summarizeRun(run: ClassCluster, { labTexts, t, isPaused }: SummaryOptions): RunSummary {
  const { session, cluster } = run
  // A lab that is scrolled out of view or in a hidden tab stops following its run.
  if (!isPaused) session.play(0)
  const { language } = t
  const arrivalTimes = new MessageArrivalTimes()
  const moment = clusterMomentOf({ session, labTexts, language, arrivalTimes, selected: null, mentioned: new Set() })
  // Single steps and messages are too brief to sample, and would make every summary differ from the last.
  if (!isPaused)
    Object.assign(moment, { messages: [], nodes: moment.nodes.map(node => ({ ...node, previousState: undefined })) })
  const hostedNodes = new Map(cluster.nodes.map(node => [node.id, node]))
  const nodes = moment.nodes.flatMap(({ id, status, state }) => {
    const hosted = hostedNodes.get(id)
    if (hosted === undefined) return []
    const { peer, isBot, isReachable, isReconnecting } = hosted
    const roleName = status === 'down' ? null : roleNameOf(state)
    const role = roleName && truncateText(roleName, roleBytesMax)
    return [{ id, peer, name: run.nameOf(peer), isBot, isReachable, isReconnecting, status, role }]
  })
  return {
    runId: run.runId,
    nodes,
    leaders: leadersOf(session),
    hasQuorum: cluster.hasQuorum,
    partitions: moment.partitions,
    properties: session.propertyReports.map(({ id, verdict }) => {
      const event = verdict.type === 'violated' && verdict.at !== null ? session.history.events[verdict.at] : undefined
      return { id, verdict: verdict.type, node: event?.type === 'step' ? event.node : null }
    }),
    studentRoles: rolesIn(session),
    diagram: diagramJsonOf(moment, run, t),
    language,
  }
}

/** Falls back to the generic diagram if the protocol's own is too large. */
function diagramJsonOf(moment: ClusterMoment, { lab }: ClassCluster, t: Translator): string {
  for (const kind of [lab.diagram, genericDiagram]) {
    const json = JSON.stringify(limitText(drawLiveMoment(moment, kind, t).diagram))
    if (utf8Length(json) <= diagramBytesMax) return json
  }
  return ''
}
