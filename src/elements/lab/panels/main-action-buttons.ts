// Renders a lab's main actions as buttons, and reports the outcome of the latest one.

import { html, nothing, type TemplateResult } from 'lit'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { MainAction } from '../../../lab/main-action.ts'
import { mayCrashNodes } from '../../../lab/permitted-faults.ts'
import { savedDisplayName } from '../../document/saved-display-name.ts'
import { describeOutcome, type OutcomeContext } from '../../faults/request-outcomes.ts'
import type { SentRequest } from '../../faults/send-request.ts'
import type { SwarmLiveCluster } from '../../live-cluster/swarm-live-cluster.ts'
import type { PlaybackController } from '../playback/controller.ts'
import { type ActionContext, performMainAction, runAgain } from './perform-main-action.ts'

/** Stands in for a reader who has no name. */
const defaultUser = 'Zoe'

export class MainActionButtons {
  readonly #playback: PlaybackController
  readonly #cluster: () => SwarmLiveCluster | null
  #latest: { readonly session: LabSession; readonly result: SentRequest | boolean } | null = null

  constructor(playback: PlaybackController, cluster: () => SwarmLiveCluster | null) {
    this.#playback = playback
    this.#cluster = cluster
  }

  render({ session, t, formatter }: OutcomeContext): TemplateResult | typeof nothing {
    const { lab, run } = session
    if (run.isEnded) return nothing
    // Only the instructor restarts the run of a class, and a student may not be allowed to inject faults.
    const mayRestart = !session.isLive || this.#cluster() !== null
    const isAllowed = (action: MainAction) =>
      'request' in action || (action.fault === 'traitor' ? mayRestart : mayCrashNodes(run))
    const button = (label: string, perform: (context: ActionContext) => SentRequest | boolean) =>
      html`<button type="button" @click=${() => this.#perform(session, perform)}>${label}</button>`
    const again = (context: ActionContext) => {
      runAgain(context)
      return true
    }
    return html`<span class="main-actions">
      ${lab.mainActions?.filter(isAllowed).map(action => button(formatter.t(action.label), context => performMainAction(action, context)))}
      ${lab.isOneShot && mayRestart ? button(t('Run again'), again) : nothing}
    </span>`
  }

  renderOutcome(context: OutcomeContext): TemplateResult | typeof nothing {
    const { session, t } = context
    if (session.lab.mainActions === undefined) return nothing
    const result = this.#latest?.session === session ? this.#latest.result : true
    const text =
      result === false
        ? t('No node can do that right now.')
        : result === true
          ? ''
          : describeOutcome(result, context)?.sentence
    return html`<p class="action-outcome" role="status">${text}</p>`
  }

  #perform(session: LabSession, perform: (context: ActionContext) => SentRequest | boolean): void {
    const cluster = this.#cluster()
    const result = perform({
      session,
      user: cluster?.userName || savedDisplayName() || defaultUser,
      restartLive: traitor => void cluster?.runAgain(traitor),
    })
    this.#latest = { session, result }
    session.notifyListeners()
    if (result !== false) this.#playback.play()
  }
}
