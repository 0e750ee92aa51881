// Moves one game from step to step. It keeps the time for each round, and never waits long for a player who is away.

import { deriveSeed } from '../../engine/core/seeded-random.ts'
import { startInterval } from '../../network/base/async/unthrottled-timers.ts'
import type { Challenge, Group, Parts } from './challenge.ts'
import { type Position, positionAfter, type Step, stepAt } from './schedule.ts'

const checkIntervalMs = 100
/** Even a round in which nobody has a turn stays on the screen for this long. */
const roundMsMin = 1200
export const extensionMs = 15_000
/** A game that ends within seconds still gets this many simulated runs. */
const samplesMin = 20

export interface RoundTime {
  readonly remainingMs: number
  readonly durationMs: number
}

export interface RefereeOptions<P extends Parts> {
  readonly challenge: Challenge<P>
  readonly start: Position
  readonly signal: AbortSignal
  groups(): readonly Group<P['report']>[]
  /** Whether the step is complete: its messages have arrived, and no player who is present still has a turn. */
  isComplete(elapsedMs: number): boolean
  isPaused(): boolean
  hasTimers(): boolean
  /** The position has changed, or the round has been extended. */
  onChange(): void
  /** `isCutShort` if `endGame` has skipped a round. */
  onOutcome(outcome: P['outcome'], isCutShort: boolean): void
}

export class Referee<P extends Parts = any> {
  readonly #options: RefereeOptions<P>
  readonly #samples: P['sample'][] = []
  readonly #stop = startInterval(checkIntervalMs, () => {
    this.check()
    if (this.step.type === 'choosing') this.#simulate()
  })
  #position: Position
  #time: RoundTime = { remainingMs: 0, durationMs: 0 }
  /** Since the step began, not counting pauses. */
  #elapsedMs = 0
  #checkedMs = performance.now()
  #isEndingEarly = false
  #isCutShort = false
  #isDone = false

  constructor(options: RefereeOptions<P>) {
    this.#options = options
    this.#position = options.start
    this.#resetTime()
    options.signal.addEventListener('abort', this.#stop)
  }

  get position(): Position {
    return this.#position
  }

  get step(): Step {
    return stepAt(this.#options.challenge, this.#position)
  }

  /** As of the latest check. It stands still during a pause, and while timers are off. */
  get time(): RoundTime {
    return this.#time
  }

  extendRound(): void {
    if (this.step.type !== 'choosing') return
    const remainingMs = this.#time.remainingMs + extensionMs
    this.#time = { remainingMs, durationMs: Math.max(remainingMs, this.#time.durationMs) }
    this.#options.onChange()
  }

  /** The nodes of those who have not chosen decide by themselves. */
  closeRound(): void {
    if (this.step.type === 'choosing') this.#advance()
  }

  /** The current round and the ending are still played, so that the game has a result. */
  endGame(): void {
    this.#isEndingEarly = true
    this.closeRound()
  }

  /** Call this when a step may have become complete. */
  check(): void {
    const { isPaused, hasTimers, signal } = this.#options
    const passedMs = performance.now() - this.#checkedMs
    this.#checkedMs += passedMs
    if (isPaused()) return
    this.#elapsedMs += passedMs
    if (hasTimers()) this.#time = { ...this.#time, remainingMs: Math.max(0, this.#time.remainingMs - passedMs) }
    while (!this.#isDone && !signal.aborted && this.#isDue) this.#advance()
  }

  get #isDue(): boolean {
    const { isComplete, hasTimers } = this.#options
    if (this.step.type !== 'choosing') return isComplete(this.#elapsedMs)
    if (this.#isEndingEarly || (hasTimers() && this.#time.remainingMs === 0)) return true
    return this.#elapsedMs >= roundMsMin && isComplete(this.#elapsedMs)
  }

  #advance(): void {
    if (this.step.type === 'over') return this.#finish()
    const { challenge, groups, onChange } = this.#options
    const isOver = () => {
      if (groups().every(group => challenge.isOver?.(group))) return true
      this.#isCutShort = this.#isEndingEarly
      return this.#isCutShort
    }
    this.#position = positionAfter(challenge, this.#position, isOver)
    this.#resetTime()
    onChange()
  }

  #resetTime(): void {
    const { step } = this
    const durationMs = step.type === 'choosing' ? 1000 * (this.#options.challenge.rounds[step.round]?.seconds ?? 0) : 0
    this.#time = { remainingMs: durationMs, durationMs }
    this.#elapsedMs = 0
  }

  #finish(): void {
    const { challenge, groups, onOutcome } = this.#options
    this.#isDone = true
    this.#stop()
    for (let count = this.#samples.length; count < samplesMin; count++) this.#simulate()
    onOutcome(challenge.outcomeOf(groups(), this.#samples), this.#isCutShort)
  }

  /** Runs one game at a time, so that the page stays responsive. */
  #simulate(): void {
    const { baseline } = this.#options.challenge
    const { length } = this.#samples
    if (baseline === undefined || length >= baseline.runs) return
    const setup = this.#options.groups()[0]?.setup
    if (setup) this.#samples.push(baseline.simulate({ ...setup, seed: deriveSeed(setup.seed, 'baseline', length) }))
  }
}
