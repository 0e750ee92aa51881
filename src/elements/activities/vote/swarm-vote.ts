// The <swarm-vote> widget holds a vote whose ballots are ordered by PBFT, and lets any peer play a traitor.

import { html, nothing, type PropertyDeclarations, type PropertyValues, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import { utf8Length } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { LocalPeer, SwarmMember } from '../../../services/page/swarm-members.ts'
import { canReach } from '../../../services/reachability.ts'
import type { CurrentVote } from '../../../services/voting/current-vote.ts'
import { optionBytesMax, optionsMax } from '../../../services/voting/option-limits.ts'
import type { VoteDraft } from '../../../services/voting/roll-call.ts'
import type { BallotQueue, VotePeer } from '../../../services/voting/vote-peer.ts'
import type { ObservedMessage } from '../../../services/voting/vote-session.ts'
import { RoomSettingError } from '../../room/join-error.ts'
import { downloadFile } from '../../shared/download-file.ts'
import { Lazy } from '../../shared/lazy-loading.ts'
import { textAttribute } from '../../shared/text-attribute.ts'
import type { Annotation } from '../swarm/graph.ts'
import { stepDurationMs } from '../swarm/message-replay.ts'
import { SwarmWidget } from '../swarm/swarm-widget.ts'
import { renderBallotStatus, renderChoices, renderCurrentVote, renderPreviousVote } from './current-vote-view.ts'
import { renderDraft } from './draft-view.ts'
import type { VoteEventMap } from './events.ts'
import type { PbftRound, PbftRounds } from './pbft-rounds.ts'
import { ResultFileCheck } from './result-file-check.ts'
import { renderRounds, stepsOf } from './rounds-view.ts'
import { voteStyles } from './styles.ts'
import { voteOptions } from './vote-options.ts'

const voting = new Lazy(() => import('./voting-chunk.ts'))

/** A round is animated once none of its messages has arrived for this long. */
const roundQuietMs = 400
const updateIntervalMs = 100

type Question = Omit<VoteDraft, 'traitors'>

/**
 * A Byzantine fault-tolerant vote among the peers. The result can be saved and verified.
 *
 * @tag swarm-vote
 * @fires {CustomEvent} swarm-ballot-request - A vote has started or stopped waiting for the visitor's ballot.
 * @csspart button
 * @csspart caption
 * @csspart file
 * @csspart graph
 * @csspart peer
 * @csspart previous
 * @csspart status
 * @csspart widget
 */
export class SwarmVote extends SwarmWidget<VotePeer> {
  static override readonly styles = [SwarmWidget.styles, voteStyles]
  static override readonly properties: PropertyDeclarations = {
    question: textAttribute,
    options: textAttribute,
    isStarting: { state: true },
    errorText: { state: true },
  }

  /** The question to vote on. If you omit it, voters can ask their own. */
  declare question: string
  /** The choices, separated by commas. By default, they are taken from a question such as `Zoo or sea?` or are "Yes" and "No". */
  declare options: string
  declare private isStarting: boolean
  /** A function, so that the text follows a change of language. */
  declare private errorText: ((t: Translator) => string) | null
  protected readonly kind = 'vote'
  readonly #fileCheck = new ResultFileCheck(this)
  /** Remembered when a member leaves and returns. */
  readonly #excludedVoters = new Set<string>()
  #queue: BallotQueue | null = null
  #rounds: PbftRounds | null = null
  #nextAnimation: { readonly round: PbftRound; readonly timer: ReturnType<typeof setTimeout> } | null = null
  #updateTimer: ReturnType<typeof setTimeout> | null = null
  #animationEndsMs = 0
  #latestVoteId: string | null = null
  #waitingChair: string | null = null

  constructor() {
    super()
    this.question = this.options = ''
    this.isStarting = false
    this.errorText = null
  }

  protected async openSession({ room, id, isVisitor, number }: LocalPeer, signal: AbortSignal): Promise<VotePeer> {
    await voting.load()
    signal.throwIfAborted()
    const { BallotQueue, PbftRounds, VotePeer } = voting.value!
    this.#queue ??= new BallotQueue()
    this.#rounds ??= new PbftRounds()
    const options = {
      question: this.question,
      presetChoice: isVisitor ? null : (number + 1) % 2,
      queue: this.#queue,
      changed: this.#updateSoon,
      observe: (observed: ObservedMessage) => this.#observe(id, observed),
    }
    try {
      const peer = new VotePeer(room, options)
      signal.addEventListener('abort', () => peer.close())
      return peer
    } catch (error) {
      console.warn(error) // its channel is taken
      throw new RoomSettingError(t => t('this page already shows this vote elsewhere.'))
    }
  }

  protected override willUpdate(changes: PropertyValues): void {
    super.willUpdate(changes)
    if (changes.get('question') !== undefined) this.reopenSessions()
    const id = this.#visitor?.session.vote?.id ?? null
    if (id !== null && id !== this.#latestVoteId) this.errorText = null
  }

  /** Another member may start a vote while this element is out of sight. */
  protected override updated(changes: PropertyValues): void {
    super.updated(changes)
    const vote = this.#visitor?.session.vote
    const isWaiting = vote && !vote.isChair && voting.value!.awaitsOwnBallot(vote)
    const chair = isWaiting ? this.nameOf(vote.election.chair) : null
    if (chair !== this.#waitingChair) {
      this.#waitingChair = chair
      const detail: VoteEventMap['swarm-ballot-request']['detail'] = { chair }
      this.dispatchEvent(new CustomEvent('swarm-ballot-request', { detail, bubbles: true, composed: true }))
    }
    if (!vote || vote.id === this.#latestVoteId) return
    this.#latestVoteId = vote.id
    if (vote.isVoter && vote.phase === 'voting' && !vote.hasVoted)
      this.renderRoot.querySelector('.ballot')?.scrollIntoView({ block: 'nearest' })
  }

  protected override renderControls(): TemplateResult | typeof nothing {
    const visitor = this.#visitor
    if (visitor === undefined) return nothing
    return html`${this.#renderChoices(visitor)}
      ${this.errorText === null ? nothing : html`<p class="warning" role="alert">${this.errorText(this.t)}</p>`}`
  }

  protected renderPeer(peer: VotePeer, { room }: LocalPeer): TemplateResult {
    const { t } = this
    const { session } = peer
    const { vote } = session
    const isPresent = (member: PeerId) => canReach(room, member)
    const join = () => void session.join().catch(() => {}) // the chair has left
    const toggle = ({ target }: Event) => peer.setTraitor((target as HTMLInputElement).checked)
    return html`<div class="row settings">
        ${peer.presetChoice === null ? nothing : this.#renderPreset(peer)}
        <label class="check"><input type="checkbox" .checked=${live(peer.isTraitor())} @change=${toggle} /> ${t('Traitor in the next vote')}</label>
      </div>
      <div class="outcome small">
        ${vote === null ? nothing : html`${renderBallotStatus({ vote, t, isPresent, join, isTraitor: vote.election.traitors.includes(room.self) })}${this.#renderTally(vote)}`}
      </div>`
  }

  protected renderCaption(): string {
    const { t } = this
    const visitor = this.#visitor
    const votes = [...this.sessions.values()].flatMap(({ session }) => session.vote ?? [])
    const vote = visitor?.session.vote
    if (this.isStarting) return t('Collecting the voters’ keys and signatures…')
    const { awaitsOwnBallot, isOver, startCaption, voteCaption } = voting.value!
    const invitation = startCaption(this.#otherVoters.length + 1, t)
    if (!vote) return invitation
    const shown = votes.find(({ id, provenTraitors }) => id === vote.id && provenTraitors.length > 0) ?? vote
    // The explanation of a finished vote counts its replicas, so it would contradict a graph that has lost some of them.
    const departures = isOver(shown) ? this.departuresText(vote.voters.map(({ id }) => id)) : ''
    if (departures !== '')
      return `${t('The last vote had {count} voters.', { count: vote.voters.length })} ${departures} ${invitation}`
    const needsBallot = awaitsOwnBallot(vote)
    const rounds = this.#rounds!.of(vote.id)
    return voteCaption(shown, { t, language: this.language.code, isPresent: this.#isReachable, needsBallot, rounds })
  }

  protected override renderOverview(): TemplateResult | typeof nothing {
    const { t, code: language } = this.language
    const visitor = this.#visitor
    const vote = visitor?.session.vote
    if (!visitor || !vote) return nothing
    const leave = () => {
      for (const peer of this.sessions.values()) peer.session.abandon()
    }
    return html`<div class="part">${renderCurrentVote({
      vote,
      latecomers: visitor.session.latecomers,
      isImpersonated: vote.isImpersonated(visitor.id),
      isPresent: this.#isReachable,
      t,
      language,
      save: () => void this.#save(vote),
      leave,
    })}</div>`
  }

  protected override renderDetails(): TemplateResult | typeof nothing {
    const { t, code: language } = this.language
    const session = this.#visitor?.session
    if (session === undefined) return nothing
    const { vote, previousVote } = session
    return html`${vote === null ? nothing : renderRounds({ vote, rounds: this.#rounds!.of(vote.id), t, replay: round => this.#animate(round, vote) })}
      <div class="more">
        ${renderDraft({
          t,
          hasQuestion: this.question !== '',
          others: this.#others.map(({ id }) => ({ id, name: this.nameOf(id) })),
          excludedVoters: this.#excludedVoters,
          isDisabled: !this.#canStart,
          toggleVoter: this.#toggleVoter,
          start: this.#submitDraft,
        })}
        ${previousVote === null ? nothing : renderPreviousVote({ vote: previousVote, t, language, save: () => void this.#save(previousVote) })}
        ${this.#fileCheck.render(t, language)}
      </div>`
  }

  protected override annotate({ id }: SwarmMember): Annotation {
    const { t } = this
    const vote = this.#visitor?.session.vote
    const choice = vote?.result.choices.find(({ voter }) => voter.id === id)?.choice ?? 'none'
    const ballot =
      choice === 'none' ? [] : [choice === 'unopened' ? t('Secret ballot') : vote!.election.options[choice]!]
    if (vote?.election.traitors.includes(id)) return { lines: [t('traitor'), ...ballot], mark: 'faulty' }
    if (this.#visitor?.isTraitor(id)) return { lines: [t('traitor next time'), ...ballot], mark: 'faulty' }
    return { lines: ballot, mark: ballot.length > 0 ? 'done' : undefined }
  }

  get #visitor(): VotePeer | undefined {
    return [...this.sessions].find(([peer]) => peer.isVisitor)?.[1]
  }

  readonly #isReachable = (member: PeerId): boolean =>
    [...this.sessions.keys()].some(({ isVisitor, room }) => isVisitor && canReach(room, member))

  get #others(): readonly SwarmMember[] {
    return this.participants.filter(({ id, place }) => place !== 'you' && this.#isReachable(id))
  }

  get #otherVoters(): readonly PeerId[] {
    return this.#others.map(({ id }) => id).filter(id => !this.#excludedVoters.has(id))
  }

  /** Waits for the page's own peers, or an early click would start a vote without them. */
  get #canStart(): boolean {
    const ready = [...this.sessions.keys()].map(({ id }) => id).filter(this.#isReachable)
    const expected = this.members.filter(({ place, isOnline }) => place === 'page' && isOnline)
    const isComplete = !this.swarm?.isStarting && expected.every(({ id }) => ready.includes(id))
    return isComplete && !this.isStarting && this.#others.length > 0
  }

  /** The question of the current vote, which the next one repeats. */
  get #currentQuestion(): Question {
    const election = this.#visitor?.session.vote?.election
    if (election) return { question: election.question, options: election.options, isSecret: election.isSecret }
    const { t } = this
    if (this.question !== '') return this.#questionFrom(this.question, this.options)
    return this.#questionFrom(t('Tabs or spaces?'), this.options || `${t('Tabs', {}, 'indentation')},${t('Spaces')}`)
  }

  #questionFrom(question: string, typedOptions: string, isSecret = false): Question {
    const options = voteOptions(typedOptions, question)
    return { question, options: options.length < 2 ? [this.t('Yes'), this.t('No')] : options, isSecret }
  }

  #renderChoices({ session }: VotePeer): TemplateResult {
    const { vote } = session
    const canCast =
      vote?.isVoter === true &&
      vote.phase === 'voting' &&
      vote.provenTraitors.length === 0 &&
      (!vote.hasVoted || (vote.hasSendingFailed && vote.ownChoice === null))
    const canStart = this.#canStart && (vote === null || voting.value!.isOver(vote))
    const choose = async (choice: number) => {
      if (!canCast && !(await this.#start(this.#currentQuestion))) return
      session.vote?.vote(choice).catch(() => {}) // the card reports it
      this.requestUpdate()
    }
    return renderChoices({
      ...this.#currentQuestion,
      chosen: canStart ? null : (vote?.ownChoice ?? null),
      isDisabled: !canCast && !canStart,
      choose,
    })
  }

  #renderPreset(peer: VotePeer): TemplateResult {
    const { options } = this.#currentQuestion
    const select = ({ target }: Event) => {
      peer.presetChoice = (target as HTMLSelectElement).selectedIndex
    }
    return html`<label>${this.t('Choice in the next vote')} <select @change=${select}>
      ${options.map((option, index) => html`<option .selected=${live(index === peer.presetChoice! % options.length)}>${option}</option>`)}
    </select></label>`
  }

  /** Every card shows its own peer's count, so that agreement and disagreement are both visible. */
  #renderTally({ election, result, phase, checkCode, provenTraitors }: CurrentVote): TemplateResult | typeof nothing {
    const { t } = this
    if (result.counts.every(count => count === 0)) return nothing
    const tally = election.options.map((option, index) => `${option} ${result.counts[index]}`).join(', ')
    return html`<p class="tally">${phase === 'closed' ? t('Result: {tally} (code {code})', { tally, code: checkCode.slice(0, 4) }) : t('So far: {tally}', { tally })}</p>
      ${provenTraitors.length === 0 ? nothing : html`<p class="equivocation">${t('Saw a conflicting version.')}</p>`}`
  }

  /** Rendering after each of a vote's hundreds of messages would take time from the replicas, which run on the same thread. */
  readonly #updateSoon = (): void => {
    this.#updateTimer ??= setTimeout(() => {
      this.#updateTimer = null
      this.requestUpdate()
    }, updateIntervalMs)
  }

  /** Ballots commit much faster than they can be shown, so this animates one round and the table offers the rest. */
  #observe(observer: PeerId, observed: ObservedMessage): void {
    const round = this.#rounds!.add(observer, observed)
    if (round === null) return
    this.#updateSoon()
    if (performance.now() < this.#animationEndsMs || (this.#nextAnimation?.round ?? round) !== round) return
    clearTimeout(this.#nextAnimation?.timer)
    this.#nextAnimation = { round, timer: setTimeout(() => this.#animate(round, observed.vote), roundQuietMs) }
  }

  #animate(round: PbftRound, vote: CurrentVote): void {
    const steps = stepsOf(round, vote)
    clearTimeout(this.#nextAnimation?.timer)
    this.#nextAnimation = null
    this.#animationEndsMs = performance.now() + steps.length * stepDurationMs
    this.showMessages(steps)
  }

  readonly #toggleVoter = ({ target }: Event): void => {
    const { checked, value } = target as HTMLInputElement
    if (checked) this.#excludedVoters.delete(value)
    else this.#excludedVoters.add(value)
    this.requestUpdate()
  }

  readonly #submitDraft = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault()
    const form = event.target as HTMLFormElement
    const fields = new FormData(form)
    const question = this.question || String(fields.get('question'))
    const options = (this.question !== '' && this.options) || String(fields.get('options') ?? '')
    if (!(await this.#start(this.#questionFrom(question, options, fields.has('secret'))))) return
    form.reset()
    form.closest('details')!.open = false
    this.renderRoot.querySelector<HTMLElement>('.choice')?.focus()
  }

  /** Resolves to whether the vote has begun. */
  async #start(question: Question): Promise<boolean> {
    const visitor = this.#visitor!
    const { session } = visitor
    const tooLong = question.options.find(option => utf8Length(option) > optionBytesMax)
    this.errorText = null
    if (question.options.length > optionsMax)
      this.errorText = t => t('A vote can have {max} options at most.', { max: optionsMax })
    else if (tooLong !== undefined) this.errorText = t => t('Shorten this option: “{option}”', { option: tooLong })
    if (this.errorText !== null) return false
    const voters = this.#otherVoters
    // A local peer's latest record may not have reached the visitor yet.
    const peerOf = (id: PeerId) => [...this.sessions.values()].find(peer => peer.id === id) ?? visitor
    const traitors = [visitor.id, ...voters].filter(id => peerOf(id).isTraitor(id))
    this.isStarting = true
    this.#animationEndsMs = 0
    const hasBegun = await session.start({ ...question, traitors }, voters)
    this.isStarting = false
    if (hasBegun || visitor !== this.#visitor) return hasBegun
    const busy = session.busyMembers.map(id => this.nameOf(id))
    this.errorText = t =>
      busy.length === 0
        ? t('The vote did not start, because another one is starting or still open. Try again.')
        : t(
            'The vote did not start. These peers are in another vote or were invited too often: {names}. Try again in a minute, or start without them.',
            { names: this.listOf(busy) },
          )
    return false
  }

  async #save({ record, election }: CurrentVote): Promise<void> {
    const { resultFileText } = await import('../../../services/voting/vote-result.ts')
    const date = new Date(election.startedMs).toISOString().slice(0, 10)
    const content = new Blob([resultFileText(record!)], { type: 'application/json' })
    downloadFile(`${this.t('vote')}-${date}.json`, content)
  }
}
