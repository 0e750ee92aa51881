// The session of the Byzantine vote. Its snapshots replay one ballot's path through PBFT, and end with a verdict.

import type { PeerId } from '../../../engine/core/ids.ts'
import { msg } from '../../../engine/core/text.ts'
import type { SwarmFaults } from '../../page/swarm-faults.ts'
import type { CurrentVote } from '../../voting/current-vote.ts'
import type { ModelOptions } from '../activity-model.ts'
import { ActionError, type EventsOf, SettingError } from '../definition.ts'
import type { ActivityHost, HostedPeer } from '../host.ts'
import type { Scene } from '../scene.ts'
import { type ActionHandlers, ActivitySession, type Roles, type SessionOptions } from '../session.ts'
import { missCaption, startCaption, voteCaption } from './captions.ts'
import { voteActivity } from './definition.ts'
import { presetChoiceOf } from './plan.ts'
import { missesIn } from './quorums.ts'
import type { VoteReport } from './report.ts'
import { choiceOf, ScriptedVotes, startErrorOf } from './scripted-votes.ts'
import { primaryOf, type SentMessage, type Story, storyOf, summarize, type VoteSummary } from './summary.ts'
import type { BallotQueue, Question, VoteModel } from './vote-model.ts'
import { voteOptions } from './vote-options.ts'

type Definition = typeof voteActivity

export interface VotePicture {
  /** Null before the first vote. */
  readonly summary: VoteSummary | null
  /** The round that the visitor has picked, or else the one that explains the verdict. */
  readonly story: Story | null
  /** The messages of the story's round that a fault kept from a replica. */
  readonly misses: readonly SentMessage[]
}

export class ByzantineVoteSession extends ActivitySession<Definition, VoteModel, VoteReport, VotePicture> {
  readonly definition = voteActivity
  protected readonly actions: ActionHandlers<Definition, VoteModel> = {
    holdVote: async ({ id }, { crashed, ...script }) => {
      if (this.#startingProblem !== null) throw this.#startingProblem
      const summary = await this.#scripted.hold(id, script, crashed, this.#queue!)
      return outcomeOf(summary, this.snapshot!.scene)!
    },
    start: async model => {
      if (!(await model.start(model.nextQuestion(this.firstQuestion)))) throw startErrorOf(model.problem)
    },
    cast(model, { option }) {
      if (!model.canCast) throw new ActionError(msg('No vote is waiting for this peer’s ballot.'))
      return model.cast(choiceOf(option, model.session.vote?.election.options ?? []))
    },
    setTraitor: (model, { isTraitor }) => model.setTraitor(isTraitor),
  }

  readonly #scripted: ScriptedVotes
  #hasStartingState = false
  #startingProblem: SettingError | null = null
  #queue: BallotQueue | null = null
  #chosenKey: string | null = null
  /** Picking a round replays it, even if it is the current one. */
  #pickCount = 0
  #ballotRequest = { chair: null as string | null, count: 0 }

  /** With `faults`, `holdVote` can crash peers, and can invite those that a fault has cut off. */
  constructor(host: ActivityHost, options: SessionOptions<Definition>, faults: SwarmFaults | null = null) {
    super(host, options)
    this.#scripted = new ScriptedVotes(this, faults)
    // This listener comes first, so the starting state precedes any requested action.
    this.subscribe(() => this.#takeCareOfPeers())
  }

  /** Whether the peers have the roles and ballots that the settings ask for. */
  get hasStartingState(): boolean {
    return this.#hasStartingState
  }

  /** Why the settings do not fit the peers or the options. */
  get startingProblem(): SettingError | null {
    return this.#startingProblem
  }

  /** The models must also have found each other, or an early click would start a vote without some of them. */
  override get isReady(): boolean {
    const knowsAll = ([peer, { others }]: [HostedPeer, VoteModel]) =>
      this.reachableFrom(peer).every(({ id }) => others.includes(id))
    return this.isSettled && [...this.models].every(knowsAll)
  }

  /** The visitor's comes first. */
  get voters(): readonly VoteModel[] {
    return [...this.models.values()]
  }

  /** How many peers the next vote would have. */
  get voterCount(): number {
    return 1 + Math.max(0, ...this.voters.map(({ invitees }) => invitees.length))
  }

  get isStartingVote(): boolean {
    return this.#scripted.isOpening || this.voters.some(({ isStarting }) => isStarting)
  }

  get firstQuestion(): Question {
    const { t } = this
    const { question, options } = this.settings
    if (question !== '') return this.questionFrom(question, options)
    return this.questionFrom(t('Tabs or spaces?'), options || `${t('Tabs', {}, 'indentation')},${t('Spaces')}`)
  }

  /** The author's question, if there is one, and otherwise the latest. */
  get scriptedQuestion(): Question {
    const { question, options } = this.settings
    const latest = question === '' && options === '' ? this.voters[0]?.nextQuestion(this.firstQuestion) : undefined
    return latest ?? this.firstQuestion
  }

  /** Ending the voting early takes the chair or a majority. If the chair has left, other pages may complete that majority. */
  get endableVotes(): readonly CurrentVote[] {
    const votes = this.voters.flatMap(({ session: { vote } }) =>
      vote?.isVoter && vote.phase === 'voting' ? [vote] : [],
    )
    const chaired = votes.filter(({ isChair }) => isChair)
    if (chaired.length > 0) return chaired
    return votes.filter(
      ({ voters, election }) => 2 * votes.length > voters.length || !this.voters[0]?.canReach(election.chair),
    )
  }

  questionFrom(question: string, typedOptions: string, isSecret = false): Question {
    const options = voteOptions(typedOptions, question)
    return { question, options: options.length < 2 ? [this.t('Yes'), this.t('No')] : options, isSecret }
  }

  readonly endVoting = (): Promise<unknown> => Promise.allSettled(this.endableVotes.map(vote => vote.end()))

  readonly leaveVote = (): void => {
    for (const { session } of this.voters) session.abandon()
  }

  showRound(key: string): void {
    this.#chosenKey = key
    this.#pickCount++
    this.refresh()
  }

  protected async openModel(options: ModelOptions, { isVisitor, number }: HostedPeer): Promise<VoteModel> {
    const { BallotQueue, VoteModel } = await import('./vote-model.ts')
    options.signal.throwIfAborted()
    this.#queue ??= new BallotQueue()
    const presetChoice = isVisitor && !this.isFigure ? null : presetChoiceOf(number)
    const { question } = this.settings
    return await VoteModel.open({ ...options, question, presetChoice, queue: this.#queue })
  }

  protected advance(scene: Scene<VoteReport>): VotePicture {
    const summary = this.#scripted.isOpening ? null : summarize(scene)
    if (summary?.vote.id !== this.snapshot?.picture.summary?.vote.id) this.#chosenKey = null
    const story = summary && storyOf(summary, this.#chosenKey)
    const steps = story?.steps ?? []
    const isPast = summary !== null && this.#chosenKey === null && !isNews(summary, scene)
    this.replay.follow(`${summary?.vote.id} ${story?.key} ${this.#pickCount}`, steps, isPast ? steps.length : 0)
    const isLossy = (from: PeerId, to: PeerId) =>
      (this.host.faults?.active.impairmentOf(from, to).lossPerMille ?? 0) > 0
    return { summary, story, misses: summary && story?.round ? missesIn(summary, story.round, isLossy) : [] }
  }

  protected captionOf({ summary, story, misses }: VotePicture, scene: Scene<VoteReport>): string {
    const { t } = scene
    if (this.#startingProblem !== null) return t(this.#startingProblem.text)
    if (this.isStartingVote) return t('Collecting the voters’ keys and signatures…')
    if (summary === null) return this.isReady ? startCaption(this.voterCount, scene) : t('Starting peers…')
    const miss = story?.round && !this.replay.isPlaying ? missCaption(summary, story.round, misses, scene) : null
    if (miss !== null) return miss
    const ending = this.isFigure ? '' : this.#endingText(summary, scene)
    return voteCaption(summary, scene, this.replay.isPlaying && this.#chosenKey === null, ending)
  }

  protected override announceNews({ summary }: VotePicture, scene: Scene<VoteReport>): void {
    this.#announceBallotRequest(scene)
    const outcome = summary && isNews(summary, scene) ? outcomeOf(summary, scene) : null
    if (outcome !== null) this.announce('verdict', `${summary?.vote.id} ${outcome.verdict}`, outcome)
  }

  protected override rolesIn(
    { summary, story }: VotePicture,
    { peers, reports }: Scene<VoteReport>,
  ): Roles<Definition> {
    const everyone = peers.members.map(({ id }) => id)
    const traitors = everyone.filter(id => reports.get(id)?.isTraitor)
    const replicas = summary?.vote.replicas ?? []
    const primary = summary && primaryOf(summary, story)
    return {
      primary: replicas.filter(id => id === primary),
      backups: replicas.filter(id => id !== primary),
      traitors,
      honest: everyone.filter(id => !traitors.includes(id)),
    }
  }

  #takeCareOfPeers(): void {
    if (this.snapshot === null) return
    if (!this.#hasStartingState && this.isReady) this.#applyStartingState()
    const { scene, picture } = this.snapshot
    if (picture.summary !== null) this.#scripted.follow(picture.summary, id => scene.peers.get(id)?.isOnline === true)
  }

  /** A setting may name a peer that has yet to arrive, so every snapshot tries again. */
  #applyStartingState(): void {
    const { traitors, ballots } = this.settings
    const previous = this.#startingProblem
    try {
      this.#scripted.read({ traitors: traitors || undefined, ballots }, this.scriptedQuestion)()
      this.#hasStartingState = true
      this.#startingProblem = null
    } catch (error) {
      if (!(error instanceof SettingError)) throw error
      if (error.message === previous?.message) return
      this.#startingProblem = error
    }
    this.refresh()
  }

  #endingText({ vote }: VoteSummary, { t, peers }: Scene<VoteReport>): string {
    const votes = this.endableVotes
    if (votes.length === 0) return t('{chair} started it, and can end it early.', { chair: peers.nameOf(vote.chair) })
    const count = Math.floor(vote.voters.length / 2) + 1
    return votes.length >= count || votes.some(({ isChair }) => isChair)
      ? t('To count without them, choose “End voting now”.')
      : t('Without the chair, {count} voters must each choose “End voting now”.', { count })
  }

  /** Another member may start a vote while the activity is out of sight. */
  #announceBallotRequest({ peers }: Scene<VoteReport>): void {
    const [visitor] = this.voters
    const vote = visitor?.awaitsPerson && !visitor.isFree ? visitor.session.vote : null
    const isAsked = vote && !vote.isChair && visitor?.canReach(vote.election.chair)
    const chair = isAsked ? peers.nameOf(vote.election.chair) : null
    if (chair === this.#ballotRequest.chair) return
    this.#ballotRequest = { chair, count: this.#ballotRequest.count + 1 }
    this.announce('ballot-request', `${this.#ballotRequest.count}`, { chair })
  }
}

/** Null while the verdict is pending. */
function outcomeOf(
  { vote, verdict }: VoteSummary,
  { peers }: Scene<VoteReport>,
): EventsOf<Definition>['verdict'] | null {
  if (verdict.type === 'pending') return null
  const { options } = vote
  const tally = verdict.type === 'holds' ? vote.counts : []
  const leaders = options.filter((_, choice) => tally[choice] === Math.max(...tally))
  const winner = leaders.length === 1 ? (leaders[0] ?? null) : null
  return { verdict: verdict.type, winner, options, tally, traitors: vote.traitors.map(id => peers.nameOf(id)) }
}

/** Whether the vote was still open when this page began to watch. A replica that has reloaded may not remember it. */
function isNews({ vote }: VoteSummary, { firstReports }: Scene<VoteReport>): boolean {
  const firsts = vote.replicas.flatMap(replica => firstReports.get(replica) ?? [])
  return firsts.length > 0 && !firsts.some(first => first.vote?.id === vote.id && first.vote.phase === 'closed')
}
