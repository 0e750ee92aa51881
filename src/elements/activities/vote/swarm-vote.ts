// The <swarm-vote> element shows the Byzantine vote activity.

import { html, nothing } from 'lit'
import type { TextSection } from '../../../services/activities/text-view.ts'
import type { TourOptions } from '../../../services/activities/tour.ts'
import { voteActivity } from '../../../services/activities/vote/definition.ts'
import type { ByzantineVoteSession } from '../../../services/activities/vote/session.ts'
import { describeVote } from '../../../services/activities/vote/text.ts'
import { VoteTour } from '../../../services/activities/vote/tour.ts'
import type { VoteModel } from '../../../services/activities/vote/vote-model.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import { toleranceOf } from '../../../services/voting/tolerance.ts'
import { ActivityElement, type View } from '../frame/activity-element.ts'
import type { Card, Content, Size } from '../frame/content.ts'
import { renderCard } from './card.ts'
import { renderOverview } from './overview.ts'
import { renderDraft, renderResults, renderRounds } from './panels.ts'
import { ResultFileCheck } from './result-file-check.ts'
import { voteStyles } from './styles.ts'

/**
 * A Byzantine fault-tolerant vote among the peers. The result can be saved and verified.
 *
 * @tag swarm-vote
 * @fires {CustomEvent<{ message: string }>} swarm-error - An attribute is invalid, or a button's command has failed.
 * @slot caption - Your own caption, below the widget.
 * @csspart caption
 * @csspart card
 * @csspart chips
 * @csspart frame
 * @csspart invite
 * @csspart menu
 * @csspart network
 * @csspart next
 * @csspart overview
 * @csspart panel
 * @csspart previous
 * @csspart status
 * @csspart verdict
 */
export class SwarmVote extends ActivityElement<VoteTour> {
  static override readonly styles = [ActivityElement.styles, voteStyles]

  static {
    ActivityElement.implement(SwarmVote, voteActivity)
  }

  readonly #fileCheck = new ResultFileCheck(this)

  protected openTour(swarm: PageSwarm, options: TourOptions<ByzantineVoteSession>): VoteTour {
    const tour = new VoteTour(swarm, options)
    let reported: Error | null = null
    tour.session.subscribe(() => {
      const problem = tour.session.startingProblem
      if (problem === null || problem === reported) return
      reported = problem
      const detail = { message: problem.message }
      this.dispatchEvent(new CustomEvent('swarm-error', { detail, bubbles: true, composed: true }))
    })
    return tour
  }

  protected override renderSetting({ t, picture, session }: View<VoteTour>): Content {
    return t('n = {n} tolerates f = {f}', {
      ...toleranceOf(picture.summary?.vote.replicas.length ?? session.voterCount),
    })
  }

  protected renderOverview(view: View<VoteTour>, size: Size): Content {
    const { scriptedQuestion, hasStartingState } = view.session
    return renderOverview(view, size, this.compact ? { ...scriptedQuestion, hasBallots: hasStartingState } : null)
  }

  protected describe(view: View<VoteTour>): readonly TextSection[] {
    return describeVote(view)
  }

  protected renderCard(model: VoteModel, { t, scene, session }: View<VoteTour>): Card {
    const title = session.settings.question === '' ? t('Ask your own question') : t('Vote settings')
    const ask = () => this.showPanel(title, view => this.#renderDraft(view))
    return renderCard(model, {
      ...scene,
      canStart: session.isReady,
      firstQuestion: session.firstQuestion,
      extras: html`<button type="button" class="plain" @click=${ask}>${title}</button>`,
    })
  }

  protected override renderMenu({ t, session, picture }: View<VoteTour>): Content {
    const command = (label: string, run: () => void, isEnabled: boolean) =>
      html`<button type="button" ?disabled=${!isEnabled} @click=${run}>${label}</button>`
    const panel = (title: string, render: (view: View<VoteTour>) => Content, isEnabled = true) =>
      command(title, () => this.showPanel(title, render), isEnabled)
    const hasRounds = (picture.story?.steps.length ?? 0) > 0
    return html`${command(t('Replay'), session.replayAgain, hasRounds)}
      ${panel(t('All rounds'), view => this.#renderRounds(view), hasRounds)}
      ${panel(t('Results'), ({ t, tour }) => (tour.selectedModel ? renderResults(tour.selectedModel, t) : nothing))}
      ${panel(t('Check a saved result'), ({ t }) => this.#fileCheck.render(t))}
      ${command(t('End voting now'), session.endVoting, session.endableVotes.length > 0)}
      ${command(t('Leave this vote'), session.leaveVote, picture.summary !== null)}`
  }

  #renderRounds({ scene, session, picture: { summary } }: View<VoteTour>): Content {
    if (summary === null) return nothing
    return renderRounds(summary, scene, ({ key }) => {
      session.showRound(key)
      this.closePanel()
    })
  }

  #renderDraft({ scene, session, tour: { selectedModel: model } }: View<VoteTour>): Content {
    if (model === undefined) return nothing
    const { settings } = session
    const hasQuestion = settings.question !== ''
    const start = async (fields: FormData) => {
      const question = hasQuestion ? settings.question : String(fields.get('question'))
      const options = hasQuestion ? settings.options : String(fields.get('options'))
      if (!(await model.start(session.questionFrom(question, options, fields.has('secret'))))) return
      this.closePanel()
      await this.updateComplete
      this.renderRoot.querySelector<HTMLElement>('.choice')?.focus()
    }
    return renderDraft(model, { ...scene, hasQuestion, canStart: session.isReady, start })
  }
}
