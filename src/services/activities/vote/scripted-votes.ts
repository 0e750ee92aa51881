// Holds the votes that a page's author requests. The page's peers cast their ballots without a person.

import type { PeerId } from '../../../engine/core/ids.ts'
import { msg } from '../../../engine/core/text.ts'
import { waitAtMost } from '../../../network/base/async/sleep.ts'
import type { SwarmFaults } from '../../page/swarm-faults.ts'
import type { CurrentVote } from '../../voting/current-vote.ts'
import { optionsMax } from '../../voting/limits.ts'
import { ActionError, SettingError } from '../definition.ts'
import type { ByzantineVoteSession } from './session.ts'
import type { VoteSummary } from './summary.ts'
import type { BallotQueue, Question, StartProblem } from './vote-model.ts'

/** How long the roll call waits for the peers to reconnect, and then for each to enter the vote. */
const settlingMsMax = 5000
/** Enough for two view changes. */
const verdictMsMax = 30_000

/** Undefined keeps what the peers intend already. */
export interface Script {
  readonly traitors: string | undefined
  readonly ballots: string | undefined
}

export class ScriptedVotes {
  readonly #session: ByzantineVoteSession
  readonly #faults: SwarmFaults | null
  readonly #ended = new WeakSet<CurrentVote>()
  #opening: Promise<unknown> = Promise.resolve()
  #isOpening = false
  #voteId: string | null = null
  /** The peers that were crashed for the latest vote only. */
  #crashed: readonly PeerId[] = []
  /** The visitor's model has no preset choice, because it usually waits for its person. */
  #visitorChoice = 0

  constructor(session: ByzantineVoteSession, faults: SwarmFaults | null) {
    this.#session = session
    this.#faults = faults
  }

  /** Whether the previous vote has been given up, and the next one has yet to begin. */
  get isOpening(): boolean {
    return this.#isOpening
  }

  /** Checks the script, and returns the function that gives the running peers their roles and ballots. */
  read({ traitors, ballots }: Script, { options }: Question): () => void {
    const session = this.#session
    const traitorIds = traitors === undefined ? null : this.#peersNamed(traitors)
    const choices = ballots?.trim() ? ballots.split(',').map(ballot => choiceOf(ballot, options)) : null
    return () => {
      const everyone = session.peersNamed('all')
      for (const model of session.voters) {
        if (traitorIds !== null) model.setTraitor(traitorIds.includes(model.id))
        const choice = choices?.[everyone.indexOf(model.id) % choices.length]
        if (choice === undefined) continue
        if (model.presetChoice === null) this.#visitorChoice = choice
        else model.setPresetChoice(choice)
      }
    }
  }

  /** Resolves once the vote has a verdict. A later vote replaces this one, which then rejects with an `AbortError`. */
  async hold(chair: PeerId, script: Script, crashed: string, queue: BallotQueue): Promise<VoteSummary> {
    const session = this.#session
    const question = session.scriptedQuestion
    const applyScript = this.read(script, question)
    const crashedIds = this.#peersNamed(crashed)
    if (crashedIds.length === session.peersNamed('all').length)
      throw new SettingError(msg('At least one peer must keep running.'))
    const open = () => queue.pauseDuring(() => this.#open(chair, question, applyScript, crashedIds))
    const opening = this.#opening.then(open, open)
    this.#opening = opening
    const voteId = await opening

    const summary = () => session.snapshot?.picture.summary
    const isReplaced = () => this.#opening !== opening || summary()?.vote.id !== voteId
    await waitAtMost(
      verdictMsMax,
      session.waitFor(() => isReplaced() || summary()?.verdict.type !== 'pending'),
    )
    session.signal.throwIfAborted()
    const result = summary()
    if (!result || isReplaced()) throw new DOMException('Another vote has replaced this one.', 'AbortError')
    if (result.verdict.type !== 'pending') return result
    throw new ActionError(
      result.awaited.length > 0
        ? msg('The vote is waiting for {names}.', { names: session.snapshot!.scene.peers.listOf(result.awaited) })
        : msg('The vote is still open after {seconds} seconds, because messages are slow or lost.', {
            seconds: verdictMsMax / 1000,
          }),
    )
  }

  /** Does what people would do for an open vote: repeats the ballots that have timed out, and stops waiting for absent voters. */
  follow({ vote, verdict, awaited }: VoteSummary, isOnline: (id: PeerId) => boolean): void {
    const session = this.#session
    if (verdict.type !== 'pending' || !(session.isFigure || vote.id === this.#voteId)) return
    const present = session.voters.filter(({ id, session }) => isOnline(id) && session.vote?.id === vote.id)
    const idle = present.filter(({ awaitsPerson }) => awaitsPerson)
    for (const model of idle) void model.cast((model.presetChoice ?? this.#visitorChoice) % vote.options.length)
    if (awaited.length === 0 || awaited.some(isOnline)) return
    // Without the chair, it takes a majority.
    const chair = present.filter(({ id }) => id === vote.chair)
    for (const { session } of chair.length > 0 ? chair : present) {
      const current = session.vote
      if (current === null || this.#ended.has(current)) continue
      this.#ended.add(current)
      current.end().catch(() => this.#ended.delete(current))
    }
  }

  #peersNamed(references: string): PeerId[] {
    return references.trim() === '' ? [] : this.#session.peersNamed(references)
  }

  /**
   * PBFT assumes a known set of replicas, but a chair invites only the peers that it can reach. A fault would shrink the vote
   * instead of testing it, so the faults are lifted until every peer has signed the roll.
   */
  async #open(chair: PeerId, question: Question, applyScript: () => void, crashed: readonly PeerId[]): Promise<string> {
    const session = this.#session
    const faults = this.#faults
    const lifted = faults?.injected.filter(fault => fault.type !== 'crash' || !this.#crashed.includes(fault.node)) ?? []
    this.#isOpening = true
    try {
      faults?.clear()
      await this.#settle(() => session.isReady)
      applyScript()
      const voteId = await this.#callRoll(chair, question)
      await this.#settle(() => session.voters.every(({ session }) => session.vote?.id === voteId))
      this.#voteId = voteId
      this.#crashed = crashed
      for (const node of crashed) faults?.inject({ type: 'crash', node, disk: 'synced' })
      return voteId
    } finally {
      for (const fault of lifted) faults?.inject(fault)
      this.#isOpening = false
      session.refresh()
    }
  }

  /** Another peer takes the chair if the first has used up its invitations, or if a restarted one was still in the old vote. */
  async #callRoll(preferred: PeerId, question: Question): Promise<string> {
    const { voters } = this.#session
    let problem: StartProblem | null = null
    for (const chair of voters.toSorted((a, b) => Number(b.id === preferred) - Number(a.id === preferred))) {
      for (const voter of voters) {
        if (!voter.isFree) voter.session.abandon()
        if (voter.presetChoice === null) voter.castInNextVote(chair.id, this.#visitorChoice)
      }
      // The chair has yet to hear of the roles that this page has just assigned.
      const isTraitor = (id: PeerId) => (voters.find(voter => voter.id === id) ?? chair).isTraitor(id)
      const traitors = [chair.id, ...chair.invitees].filter(isTraitor)
      const vote = (await chair.start(question, traitors)) ? chair.session.vote : null
      if (vote !== null) return vote.id
      problem = chair.problem
    }
    throw startErrorOf(problem)
  }

  async #settle(condition: () => boolean): Promise<void> {
    await waitAtMost(settlingMsMax, this.#session.waitFor(condition))
    this.#session.signal.throwIfAborted()
  }
}

export function choiceOf(ballot: string, options: readonly string[]): number {
  const option = ballot.trim()
  const choice = options.findIndex(other => other.toLowerCase() === option.toLowerCase())
  if (choice >= 0) return choice
  throw new SettingError(
    msg('“{option}” is not one of the options: {options}.', {
      option: option.slice(0, 40),
      options: options.join(', '),
    }),
  )
}

export function startErrorOf(problem: StartProblem | null): ActionError {
  if (problem?.type === 'tooManyOptions')
    return new ActionError(msg('A vote can have {max} options at most.', { max: optionsMax }))
  if (problem?.type === 'longOption')
    return new ActionError(msg('Shorten this option: “{option}”', { option: problem.option }))
  return new ActionError(msg('The vote did not start, because another one is starting or still open. Try again.'))
}
