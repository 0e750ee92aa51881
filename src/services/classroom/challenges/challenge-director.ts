// The instructor's side of a challenge: it forms the groups, starts each game, and publishes its result.

import type { PeerId } from '../../../engine/core/ids.ts'
import { startTimeout } from '../../../network/base/async/unthrottled-timers.ts'
import { encodeWithSchema } from '../../../network/base/encoding/schema-codec.ts'
import { randomId, randomInteger } from '../../../network/base/identity/random-id.ts'
import type { Room } from '../../../network/room/room.ts'
import { loadChallenge } from '../../challenges/catalog.ts'
import type { Challenge } from '../../challenges/challenge.ts'
import type { ClassSession } from '../class-session.ts'
import { regroup } from '../groups.ts'
import type { ChallengeSubject } from '../lesson-plan.ts'
import type { ClassChallenge } from './class-challenge.ts'
import { type GameProgress, HostedGame } from './hosted-game.ts'

/** A press of Next that was meant for the last round must not skip the result. */
const resultMsMin = 1500

/** What Next does during a challenge. `wait` does nothing. */
export type GameMove = 'startGame' | 'closeRound' | 'nextGame' | 'wait'

export type GameCommand = 'togglePause' | 'extendRound' | 'endGame' | 'toggleTimers'

export interface ChallengeDirectorOptions {
  readonly room: Room
  readonly session: ClassSession
  /** The challenge's texts, in the instructor's language. */
  textsOf(challenge: Challenge, given: readonly string[]): readonly string[]
  onChange(): void
  onError(error: unknown): void
}

export class ChallengeDirector {
  readonly #options: ChallengeDirectorOptions
  #hosted = { runId: '', closed: new AbortController(), game: null as HostedGame | null }
  #isResultNew = false
  #latest: ClassChallenge | null = null
  /** By the title of their step. */
  readonly #finished = new Map<string, ClassChallenge>()

  constructor(options: ChallengeDirectorOptions) {
    this.#options = options
  }

  /** Null unless a game is being played. */
  get progress(): GameProgress | null {
    return this.#hosted.game?.progress ?? null
  }

  /** The students whose turn it is. Only the console may show them. */
  get deciding(): readonly PeerId[] {
    return this.#hosted.game?.deciding ?? []
  }

  /** Null if Next leaves the challenge. */
  get nextMove(): GameMove | null {
    const run = this.#run
    if (run === null) return null
    if (run.phase === 'rules') return this.#options.session.students.length > 0 ? 'startGame' : null
    if (run.phase === 'playing') return 'closeRound'
    return this.#isResultNew ? 'wait' : run.hasSequel ? 'nextGame' : null
  }

  /** The game that the class has already played in this step, so that going back to it shows its result. */
  finishedIn(title: string, { kind, game }: ChallengeSubject): ClassChallenge | undefined {
    const finished = this.#finished.get(title)
    return finished?.kind === kind && finished.game === (game ?? finished.game) ? finished : undefined
  }

  /** A game that shows its rules. Publish it as the lesson's `challenge`. */
  async create(
    { kind, game, hasSequel }: Pick<ClassChallenge, 'kind' | 'game' | 'hasSequel'>,
    givenTexts: readonly string[] = [],
  ): Promise<ClassChallenge> {
    const challenge = await loadChallenge(kind)
    return {
      kind,
      game,
      hasSequel,
      runId: randomId(),
      phase: 'rules',
      seed: randomInteger(32),
      texts: this.#options.textsOf(challenge, givenTexts),
      // The students connect to each other while the instructor explains the rules.
      groups: this.#groupsFor(kind, challenge),
      projected: 0,
      isPaused: false,
      outcome: null,
      isCutShort: false,
    }
  }

  async next(): Promise<void> {
    const run = this.#run
    const move = this.nextMove
    if (run === null) return
    if (move === 'startGame')
      this.change({ phase: 'playing', groups: this.#groupsFor(run.kind, await loadChallenge(run.kind)) })
    if (move === 'nextGame')
      this.change({ ...(await this.create({ ...run, game: 2, hasSequel: false })), texts: run.texts })
    if (move !== 'closeRound') return
    if (run.isPaused) this.change({ isPaused: false })
    else this.#hosted.game?.referee.closeRound()
  }

  /** Goes back to the rules, which also clears what students have typed. */
  async restart(): Promise<void> {
    const run = this.#run
    if (run === null) return
    this.#finished.delete(this.#options.session.lesson.step.title)
    const fresh = await this.create(run)
    if (this.#run?.runId === run.runId) this.change({ ...fresh, texts: run.texts })
  }

  command(command: GameCommand): void {
    const { session } = this.#options
    const referee = this.#hosted.game?.referee
    if (command === 'toggleTimers') session.change({ hasTimers: !session.lesson.hasTimers })
    if (referee === undefined) return
    if (command === 'togglePause') this.change({ isPaused: !this.#run?.isPaused })
    if (command === 'extendRound') referee.extendRound()
    if (command !== 'endGame') return
    if (this.#run?.isPaused) this.change({ isPaused: false })
    referee.endGame()
  }

  change(change: Partial<ClassChallenge>): void {
    const run = this.#run
    if (run !== null) this.#options.session.change({ challenge: { ...run, ...change } })
  }

  /** Call this after every change of the class. */
  update(): void {
    this.#latest = this.#run ?? this.#latest
    const run = this.#run?.phase === 'playing' && this.#options.session.isLeading ? this.#run : null
    if ((run?.runId ?? '') === this.#hosted.runId) return this.#hosted.game?.update()
    this.close()
    this.#hosted = { runId: run?.runId ?? '', closed: new AbortController(), game: null }
    const { signal } = this.#hosted.closed
    if (run !== null) this.#host(run, signal).catch(error => signal.aborted || this.#options.onError(error))
  }

  close(): void {
    this.#hosted.closed.abort()
  }

  get #run(): ClassChallenge | null {
    return this.#options.session.lesson.challenge
  }

  /** Students keep their seats from game to game, because roles rotate by seat. */
  #groupsFor(kind: ClassChallenge['kind'], { groupSizeMax }: Challenge): PeerId[][] {
    const previous = this.#latest?.kind === kind ? this.#latest.groups : []
    return regroup(previous, this.#options.session.students.toSorted(), groupSizeMax)
  }

  async #host(run: ClassChallenge, signal: AbortSignal): Promise<void> {
    const challenge = await loadChallenge(run.kind)
    const onOutcome = (outcome: unknown, isCutShort: boolean) =>
      this.#showResult(run, encodeWithSchema(challenge.schemas.outcome, outcome), isCutShort)
    const game = await HostedGame.open({ ...this.#options, challenge, run, signal, onOutcome })
    if (!signal.aborted) this.#hosted.game = game
    this.#options.onChange()
  }

  #showResult({ kind, game, runId }: ClassChallenge, outcome: Uint8Array, isCutShort: boolean): void {
    const { session, onChange } = this.#options
    const run = this.#run
    if (run?.runId !== runId) return
    const firstGame = game === 1 ? { kind, outcome } : session.lesson.firstGame
    const finished = { ...run, phase: 'result', outcome, isCutShort } as const
    if (!session.lesson.step.isAside) this.#finished.set(session.lesson.step.title, finished)
    session.change({ challenge: finished, firstGame })
    this.#isResultNew = true
    startTimeout(resultMsMin, () => {
      this.#isResultNew = false
      onChange()
    })
  }
}
