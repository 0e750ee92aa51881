// The <swarm-vote> activity holds a vote whose ballots are ordered by PBFT, and lets any peer play a traitor.

import { html, nothing, type PropertyDeclarations, type PropertyValues } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { ModelOptions } from '../../../services/activities/activity-model.ts'
import type { VoteReport } from '../../../services/activities/vote/report.ts'
import type { BallotQueue, Question, VoteModel } from '../../../services/activities/vote/vote-model.ts'
import type { LocalPeer } from '../../../services/page/swarm-members.ts'
import type { CurrentVote } from '../../../services/voting/current-vote.ts'
import { toleranceOf } from '../../../services/voting/limits.ts'
import { textAttribute } from '../../shared/text-attribute.ts'
import { ActivityElement } from '../frame/activity-element.ts'
import { fitText } from '../frame/drawing.ts'
import type { Experiment } from '../frame/experiments.ts'
import { Replay } from '../frame/replay.ts'
import type { Card, CardContext, Content, Size } from '../frame/scene.ts'
import { startCaption, voteCaption } from './captions.ts'
import { questionOf, renderCard } from './card.ts'
import type { VoteEventMap } from './events.ts'
import { renderOverview } from './overview.ts'
import { renderDraft, renderResults, renderRounds } from './panels.ts'
import { planVote } from './plan.ts'
import { ResultFileCheck } from './result-file-check.ts'
import { voteStyles } from './styles.ts'
import { type Column, type Round, storyOf, summarize, type VoteSummary } from './summary.ts'
import { voteOptions } from './vote-options.ts'

/** The smallest vote that tolerates a traitor. */
const votersMin = 4

/**
 * A Byzantine fault-tolerant vote among the peers. The result can be saved and verified.
 *
 * @tag swarm-vote
 * @fires {CustomEvent} swarm-ballot-request - A vote has started or stopped waiting for the visitor's ballot.
 * @csspart caption
 * @csspart card
 * @csspart frame
 * @csspart menu
 * @csspart next
 * @csspart overview
 * @csspart panel
 * @csspart previous
 * @csspart status
 * @csspart verdict
 */
export class SwarmVote extends ActivityElement<VoteModel, VoteReport> {
  static override readonly styles = [ActivityElement.styles, voteStyles]
  static override readonly properties: PropertyDeclarations = { question: textAttribute, options: textAttribute }

  /** The question to vote on. If you omit it, voters can ask their own. */
  declare question: string
  /** The choices, separated by commas. By default, they are taken from a question such as `Zoo or sea?` or are "Yes" and "No". */
  declare options: string
  protected readonly kind = 'vote'
  protected readonly lab = 'pbft'
  protected override readonly terms = ['quorum', 'primary', 'equivocation', 'view-change', 'safety', 'liveness']
  readonly #fileCheck = new ResultFileCheck(this)
  readonly #replay = new Replay<Column>(() => this.requestUpdate())
  #queue: BallotQueue | null = null
  #summary: VoteSummary | null = null
  /** The round that the visitor has picked from the table. */
  #chosenKey: string | null = null
  /** Picking a round replays it, even if it is the current one. */
  #pickCount = 0
  #waitingChair: string | null = null

  constructor() {
    super()
    this.question = this.options = ''
  }

  protected titleText(): string {
    return this.t('Byzantine vote')
  }

  protected async openModel(options: ModelOptions, { isVisitor, number }: LocalPeer): Promise<VoteModel> {
    const { BallotQueue, VoteModel } = await import('../../../services/activities/vote/vote-model.ts')
    options.signal.throwIfAborted()
    this.#queue ??= new BallotQueue()
    const presetChoice = isVisitor ? null : (number + 1) % 2
    return new VoteModel({ ...options, question: this.question, presetChoice, queue: this.#queue })
  }

  protected override get instance(): string {
    return this.question
  }

  protected override embeddedAttributes(): Record<string, string> {
    const { question, options } = this
    return { ...(question && { question }), ...(options && { options }) }
  }

  protected override willUpdate(changes: PropertyValues): void {
    if (changes.get('question') !== undefined) this.reopenModels()
    super.willUpdate(changes)
  }

  protected override sceneChanged(): void {
    const summary = summarize(this.scene)
    if (summary?.vote.id !== this.#summary?.vote.id) this.#chosenKey = null
    this.#summary = summary
    const story = summary && storyOf(summary, this.#chosenKey)
    this.#replay.follow(`${summary?.vote.id} ${story?.key} ${this.#pickCount}`, story?.steps ?? [])
  }

  /** Another member may start a vote while this element is out of sight. */
  protected override updated(changes: PropertyValues): void {
    super.updated(changes)
    const [visitor] = this.models.values()
    const vote = visitor?.canCast && !visitor.isFree ? visitor.session.vote : null
    const isAsked = vote && !vote.isChair && visitor!.canReach(vote.election.chair)
    const chair = isAsked ? this.scene.peers.nameOf(vote.election.chair) : null
    if (chair === this.#waitingChair) return
    this.#waitingChair = chair
    const detail: VoteEventMap['swarm-ballot-request']['detail'] = { chair }
    this.dispatchEvent(new CustomEvent('swarm-ballot-request', { detail, bubbles: true, composed: true }))
  }

  protected override renderSetting(): Content {
    return this.t('n = {n} tolerates f = {f}', {
      ...toleranceOf(this.#summary?.vote.replicas.length ?? this.#voterCount),
    })
  }

  protected renderOverview(size: Size): Content {
    const { position, frame } = this.#replay
    return renderOverview(this.scene, size, { chosenKey: this.#chosenKey, position, frame })
  }

  protected renderCard(model: VoteModel, context: CardContext): Card {
    const title = this.question === '' ? this.t('Ask your own question') : this.t('Vote settings')
    const ask = () => this.showPanel({ title, render: () => this.#renderDraft() })
    return renderCard(model, {
      ...context,
      canStart: this.#isReady,
      firstQuestion: this.#firstQuestion,
      extras: html`<button type="button" class="plain" @click=${ask}>${title}</button>`,
    })
  }

  protected override renderMenu(): Content {
    const { t } = this
    const command = (label: string, run: () => void, isEnabled: boolean) =>
      html`<button type="button" ?disabled=${!isEnabled} @click=${run}>${label}</button>`
    const panel = (title: string, render: () => Content, isEnabled = true) =>
      command(title, () => this.showPanel({ title, render }), isEnabled)
    const hasRounds = this.#replay.steps.length > 0
    return html`${command(t('Replay'), this.#replay.restart, hasRounds)}
      ${panel(t('All rounds'), () => (this.#summary ? renderRounds(this.#summary, this.scene, this.#showRound) : nothing), hasRounds)}
      ${panel(t('Results'), () => (this.#operated ? renderResults(this.#operated, this.t) : nothing))}
      ${panel(t('Check a saved result'), () => this.#fileCheck.render(this.t))}
      ${command(t('End voting now'), this.#endVoting, this.#endableVotes.length > 0)}
      ${command(t('Leave this vote'), this.#leave, this.#summary !== null)}`
  }

  protected caption(): string {
    const { t } = this
    if (this.#local.some(({ isStarting }) => isStarting)) return t('Collecting the voters’ keys and signatures…')
    if (this.#summary === null) return this.#isReady ? startCaption(this.#voterCount, this.scene) : t('Starting peers…')
    const ending =
      this.#endableVotes.length > 0
        ? t('To count without them, choose “End voting now”.')
        : t('{chair} started it, and can end it early.', { chair: this.scene.peers.nameOf(this.#summary.vote.chair) })
    return voteCaption(this.#summary, this.scene, this.#replay.isPlaying && this.#chosenKey === null, ending)
  }

  protected nextExperiment(): Experiment {
    const { t, scene } = this
    const summary = this.#summary
    const offline = [...this.models.keys()].filter(({ isOnline }) => !isOnline)
    if (offline.length > 0) return this.reconnectExperiment(offline)
    if (this.#local.some(({ isStarting }) => isStarting)) return { label: t('Voting…') }
    const [visitor] = this.#local as [VoteModel]
    // Unlike the other steps, the visitor's ballot does not wait for the replay, which can begin at any moment.
    if (summary?.verdict.type === 'pending' && visitor.canCast) {
      const option = fitText(summary.vote.options[0]!, 120)
      return { label: t('Vote for {option}', { option }), run: () => void visitor.cast(0) }
    }
    if (this.#replay.isPlaying) return { label: t('Replaying…') }
    if (summary?.verdict.type === 'pending') return this.#advance(summary)
    const isBystander = !this.#local.some(({ session, isFree }) => isFree || session.vote?.isVoter)
    if (isBystander) return { label: t('Leave this vote'), run: this.#leave }
    const { label, traitors } = planVote(scene, summary)
    const hasCompany = this.#voterCount > 1 || this.swarm!.canAddPeer
    return { label, run: hasCompany ? signal => this.#hold(traitors, signal) : undefined }
  }

  /** Says what an open vote is waiting for, and offers a way on. */
  #advance({ vote, awaited }: VoteSummary): Experiment {
    const { t } = this
    const { peers } = this.scene
    const [visitor] = this.#local as [VoteModel]
    if (vote.phase !== 'voting') return { label: t('Voting…') }
    const chair = this.#local.find(({ id }) => id === vote.chair)?.session
    const [latecomer] = chair?.latecomers ?? []
    if (latecomer !== undefined)
      return {
        label: t('Let {name} vote', { name: peers.labelOf(latecomer.id) }),
        run: () => chair!.vote!.admit(latecomer),
      }
    if (!this.#local.some(({ session }) => session.vote?.isVoter)) {
      if (!visitor.canReach(vote.chair)) return { label: t('Leave this vote'), run: this.#leave }
      return {
        label: t('Ask to vote'),
        run: visitor.session.vote?.isLatecomer ? undefined : () => visitor.session.join(),
      }
    }
    if (awaited.length === 0 || this.#endableVotes.length === 0) return { label: t('Voting…') }
    const run = async (signal: AbortSignal) => {
      await this.#endVoting()
      if (chair !== undefined) await this.waitFor(() => chair.vote?.phase !== 'voting', signal)
    }
    return { label: t('End voting now'), run }
  }

  /** The visitor's comes first. */
  get #local(): readonly VoteModel[] {
    return [...this.models.values()]
  }

  /** The model that the card operates. */
  get #operated(): VoteModel | undefined {
    return this.selected && this.models.get(this.selected)
  }

  get #voterCount(): number {
    return 1 + Math.max(0, ...this.#local.map(({ invitees }) => invitees.length))
  }

  /** Waits for the page's own peers, or an early click would start a vote without them. */
  get #isReady(): boolean {
    const online = [...this.models].filter(([{ isOnline }]) => isOnline).map(([, model]) => model)
    return (
      this.isSettled &&
      online.every(({ id, others }) => online.every(other => other.id === id || others.includes(other.id)))
    )
  }

  get #firstQuestion(): Question {
    const { t } = this
    if (this.question !== '') return this.#questionFrom(this.question, this.options)
    return this.#questionFrom(t('Tabs or spaces?'), this.options || `${t('Tabs', {}, 'indentation')},${t('Spaces')}`)
  }

  #questionFrom(question: string, typedOptions: string, isSecret = false): Question {
    const options = voteOptions(typedOptions, question)
    return { question, options: options.length < 2 ? [this.t('Yes'), this.t('No')] : options, isSecret }
  }

  #renderDraft(): Content {
    const model = this.#operated
    if (model === undefined) return nothing
    const start = async (fields: FormData) => {
      const question = this.question || String(fields.get('question'))
      const options = this.question === '' ? String(fields.get('options')) : this.options
      if (!(await model.start(this.#questionFrom(question, options, fields.has('secret'))))) return
      this.closePanel()
      await this.updateComplete
      this.renderRoot.querySelector<HTMLElement>('.choice')?.focus()
    }
    return renderDraft(model, { ...this.scene, hasQuestion: this.question !== '', canStart: this.#isReady, start })
  }

  async #hold(traitors: readonly PeerId[], signal: AbortSignal): Promise<void> {
    await this.waitFor(() => this.#isReady, signal)
    await this.growTo(this.models.size + votersMin - 1 - this.#local[0]!.others.length, signal)
    await this.waitFor(() => this.#isReady, signal)
    const [visitor] = this.#local as [VoteModel]
    const question = questionOf(visitor, this.#firstQuestion)
    // A peer that is still in a stalled vote would refuse the invitation.
    for (const { isFree, session } of this.#local) if (!isFree) session.abandon()
    this.select(this.swarm!.peers[0]!)
    if (await visitor.start(question, traitors)) void visitor.cast(0)
  }

  /** Ending the voting early takes the chair or a majority. If the chair has left, other pages may complete that majority. */
  get #endableVotes(): readonly CurrentVote[] {
    const votes = this.#local.flatMap(({ session: { vote } }) =>
      vote?.isVoter && vote.phase === 'voting' ? [vote] : [],
    )
    const chaired = votes.filter(({ isChair }) => isChair)
    if (chaired.length > 0) return chaired
    return votes.filter(
      ({ voters, election }) => 2 * votes.length > voters.length || !this.#local[0]!.canReach(election.chair),
    )
  }

  readonly #endVoting = (): Promise<unknown> => Promise.allSettled(this.#endableVotes.map(vote => vote.end()))

  readonly #leave = (): void => {
    for (const { session } of this.#local) session.abandon()
  }

  readonly #showRound = ({ key }: Round): void => {
    this.#chosenKey = key
    this.#pickCount++
    this.closePanel()
  }
}
