// Renders a lab's main actions as buttons, and reports the outcome of the latest one.

import { html, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Fault } from '../../../engine/faults/fault.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { MainAction } from '../../../lab/main-action.ts'
import { mayCrashNodes, mayDisturbNetwork } from '../../../lab/permitted-faults.ts'
import { clientName } from '../../documents/saved-display-name.ts'
import { describeOutcome, type OutcomeContext } from '../faults/request-outcomes.ts'
import type { ActionReport } from '../live-cluster/action-feed.ts'
import type { SwarmLiveCluster } from '../live-cluster/swarm-live-cluster.ts'
import { restartHint } from '../node-owners.ts'
import type { PlaybackController } from '../playback/controller.ts'
import {
  type ActionContext,
  type ActionResult,
  mainActionsOf,
  performMainAction,
  runAgain,
  undoingFaultOf,
} from './perform-main-action.ts'
import { renderActionsOfOthers, reportRequests, undoingLabel } from './shared-actions.ts'

/** Stands in for a reader who has no name. */
const defaultUser = 'Zoe'

export class MainActionButtons {
  readonly #playback: PlaybackController
  readonly #cluster: () => SwarmLiveCluster | null
  #latest: { readonly session: LabSession; readonly result: ActionResult } | null = null
  /** The node that the latest action could not restart, because its tab is gone. */
  #strandedNode: PeerId | undefined
  #stopReporting: (() => void) | undefined

  constructor(playback: PlaybackController, cluster: () => SwarmLiveCluster | null) {
    this.#playback = playback
    this.#cluster = cluster
  }

  render({ session, t, formatter }: OutcomeContext): TemplateResult | typeof nothing {
    const { lab, run } = session
    if (run.isEnded) return nothing
    // Only the instructor restarts the run of a class, and a student may not be allowed to inject faults.
    const mayRestart = !session.isLive || this.#cluster() !== null
    const isAllowed = (action: MainAction) => {
      if ('request' in action) return true
      if (action.fault === 'traitor') return mayRestart
      return action.fault === 'partition' || action.fault === 'cut' ? mayDisturbNetwork(run) : mayCrashNodes(run)
    }
    const labelOf = (action: MainAction) => {
      const undoing = undoingFaultOf(action, session)
      if (undoing === null) return formatter.t(action.label)
      return undoingLabel(undoing.type, 'node' in undoing ? undoing.node : null, t)
    }
    const button = (label: string, perform: (context: ActionContext) => ActionResult, action?: MainAction) =>
      html`<button type="button" @click=${() => this.#perform(session, perform, action)}>${label}</button>`
    const again = (context: ActionContext) => {
      runAgain(context)
      return true
    }
    return html`<span class="main-actions">
      ${mainActionsOf(session)
        .filter(isAllowed)
        .map(action => button(labelOf(action), context => this.#performAndReport(action, context), action))}
      ${lab.isOneShot && mayRestart ? button(t('Run again'), again) : nothing}
    </span>`
  }

  renderOutcome(context: OutcomeContext): TemplateResult | typeof nothing {
    const { session, t } = context
    if (session.lab.mainActions === undefined) return nothing
    const result = this.#latest?.session === session ? this.#latest.result : true
    const sentences = typeof result === 'boolean' ? [] : result.map(sent => describeOutcome(sent, context)?.sentence)
    const refusal = this.#strandedNode
      ? restartHint(session, this.#strandedNode, t)
      : t('No node can do that right now.')
    const text = result === false ? refusal : [...new Set(sentences)].join(' ')
    return html`<p class="action-outcome" ?data-unavailable=${result === false} role="status">${text}</p>
      ${renderActionsOfOthers(this.#cluster(), context)}`
  }

  #performAndReport(action: MainAction, context: ActionContext): ActionResult {
    const { session } = context
    const cluster = this.#cluster()
    if (cluster === null || !session.isLive) return performMainAction(action, context)
    const index = session.lab.mainActions!.indexOf(action)
    const reportFault = (step: ActionReport['step'], node: PeerId) =>
      cluster.reportAction({ action: index, step, node, outcome: 'injected' })
    // A traitor's report belongs to the run that it starts.
    const restartLive = (traitor: PeerId) =>
      void cluster.runAgain(traitor).then(() => session.isLive || reportFault('perform', traitor))
    session.goTo(session.history.length)
    const step = undoingFaultOf(action, session)?.type ?? 'perform'
    const result = performMainAction(action, { ...context, restartLive })
    if (result === false) return false
    this.#stopReporting?.()
    const latest = session.run.actions.at(-1)?.action
    if (result !== true) this.#stopReporting = reportRequests(cluster, session, index, result)
    else if (latest?.type === 'fault' && !('fault' in action && action.fault === 'traitor'))
      reportFault(step, nodeOf(latest.fault) ?? session.members[0]!)
    return result
  }

  #perform(session: LabSession, perform: (context: ActionContext) => ActionResult, action?: MainAction): void {
    const cluster = this.#cluster()
    const result = perform({
      session,
      user: cluster?.userName || clientName() || defaultUser,
      restartLive: traitor => void cluster?.runAgain(traitor),
    })
    this.#latest = { session, result }
    const isRestart = action !== undefined && 'fault' in action && action.fault === 'restart'
    const isStranded = (node: PeerId) => (session.hostOf(node)?.presence ?? 'present') !== 'present'
    this.#strandedNode = isRestart ? session.members.find(isStranded) : undefined
    session.notifyListeners()
    if (result !== false) this.#playback.play()
  }
}

const nodeOf = (fault: Fault): PeerId | null =>
  'node' in fault ? fault.node : fault.type === 'cut' ? fault.from : null
