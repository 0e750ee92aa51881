// Renders a lab's main actions as buttons, and reports the outcome of the latest one.

import { html, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import {
  type ActionContext,
  mainActionsOf,
  performMainAction,
  runAgain,
  undoingFaultOf,
} from '../../../lab/interactive/perform-main-action.ts'
import { ownClientNameOf } from '../../../lab/interactive/send-request.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { MainAction } from '../../../lab/main-action.ts'
import { mayCrashNodes, mayDisturbNetwork } from '../../../lab/permitted-faults.ts'
import type { ActionProgress } from '../../../services/live-lab/live-action.ts'
import { clientName } from '../../../services/page/person.ts'
import { describeOutcome, type OutcomeContext } from '../faults/request-outcomes.ts'
import type { SwarmLiveCluster } from '../live-cluster/swarm-live-cluster.ts'
import { restartHint } from '../node-owners.ts'
import type { PlaybackController } from '../playback/controller.ts'
import { renderActionsOfOthers, undoingLabel } from './shared-actions.ts'

/** Stands in for a reader who has no name. */
const defaultUser = 'Zoe'

export class MainActionButtons {
  readonly #playback: PlaybackController
  readonly #cluster: () => SwarmLiveCluster | null
  #latest: ActionProgress | null = null
  /** The node that the latest action could not restart, because its tab is gone. */
  #strandedNode: PeerId | undefined
  #pressCount = 0
  /** The label of the latest action's button. */
  #pressedLabel = ''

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
      return undoingLabel(undoing.type, 'node' in undoing ? (formatter.node(undoing.node) as PeerId) : null, t)
    }
    const button = (label: string, press: (label: string) => void) =>
      html`<button type="button" @click=${() => press(label)}>${label}</button>`
    const again = () => {
      runAgain(this.#contextOf(session))
      this.#show({ session, result: true })
    }
    return html`<span class="main-actions">
      ${mainActionsOf(session)
        .filter(isAllowed)
        .map(action => button(labelOf(action), label => void this.perform(action, session, label)))}
      ${lab.isOneShot && mayRestart ? button(t('Run again'), again) : nothing}
    </span>`
  }

  renderOutcome(context: OutcomeContext): TemplateResult | typeof nothing {
    const { session, t } = context
    if (session.lab.mainActions === undefined && this.#latest === null) return nothing
    const result = this.#latest?.session === session ? this.#latest.result : true
    const sentences = typeof result === 'object' ? result.map(sent => describeOutcome(sent, context)?.sentence) : []
    if (result === 'pending' && session.isLive)
      sentences.push(t('Waiting until a node can do that. You may have to choose another action first.'))
    const refusal = this.#strandedNode
      ? restartHint(session, this.#strandedNode, t)
      : t('No node can do that right now.')
    const text = result === false ? refusal : [...new Set(sentences)].join(' ')
    // Next to other participants' actions, an outcome has to say whose it is.
    const isAmbiguous = text !== '' && session.isLive && Boolean(this.#cluster()?.actionsOfOthers().length)
    const subject = isAmbiguous ? html`<b>${this.#cluster()?.userName}:</b> ${this.#pressedLabel}. ` : nothing
    return html`<p class="action-outcome" ?data-unavailable=${result === false} role="status">${subject}${text}</p>
      ${renderActionsOfOthers(this.#cluster(), context)}`
  }

  /** Resolves once a simulation has started the action, or once a live run has finished it. */
  async perform(action: MainAction, session: LabSession, label: string): Promise<ActionProgress> {
    this.#pressedLabel = label
    const cluster = this.#cluster()
    const context = this.#contextOf(session)
    const press = ++this.#pressCount
    const isRestart = 'fault' in action && action.fault === 'restart'
    const isStranded = (node: PeerId) => (session.hostOf(node)?.presence ?? 'present') !== 'present'
    this.#strandedNode = isRestart ? session.members.find(isStranded) : undefined
    let latest: ActionProgress = { session, result: false }
    const onProgress = (progress: ActionProgress) => {
      latest = progress
      // Earlier actions carry on, but only the latest one is described.
      if (press === this.#pressCount) this.#show(progress)
    }
    // The other participants know an action only by its place among the lab's own.
    const isReported = () => press === this.#pressCount && session.lab.mainActions?.includes(action)
    if (cluster === null || !session.isLive) onProgress({ session, result: performMainAction(action, context) })
    else
      await cluster.performAction(action, {
        user: context.user,
        onProgress,
        onReport: report => isReported() && cluster.reportAction(report),
      })
    return latest
  }

  #contextOf(session: LabSession): ActionContext {
    const cluster = this.#cluster()
    return {
      session,
      user: ownClientNameOf(session) || cluster?.userName || clientName() || defaultUser,
      restartLive: traitor => void cluster?.runAgain(traitor),
    }
  }

  #show(progress: ActionProgress): void {
    this.#latest = progress
    progress.session.notifyListeners()
    // The reader may have opened another run while the action was waiting.
    const isShown = (this.#cluster()?.shownSession ?? progress.session) === progress.session
    if (isShown && progress.result !== false) this.#playback.playWhenVisible()
  }
}
