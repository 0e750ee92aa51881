// A challenge for one person against bots. All seats run on this page, and rounds have no time limit.

import type { Translator } from '../../locales/translator.ts'
import { startTimeout } from '../../network/base/async/unthrottled-timers.ts'
import { randomInteger } from '../../network/base/identity/random-id.ts'
import type { Card } from './card.ts'
import { type Challenge, type GameNumber, type NameContext, type Result, seatNamer } from './challenge.ts'
import { Referee } from './referee.ts'
import { type Step, startOf } from './schedule.ts'
import { Table, timeoutMs } from './table.ts'

const ownSeat = 0

export interface SoloOptions {
  readonly signal: AbortSignal
  onChange(): void
  onError(error: Error): void
}

interface Game {
  readonly table: Table
  readonly referee: Referee
  readonly closed: AbortController
  outcome?: unknown
  isCutShort?: boolean
}

export class SoloChallenge {
  readonly challenge: Challenge
  readonly #options: SoloOptions
  #number: GameNumber = 1
  #game: Game | null = null
  #firstOutcome: unknown = null

  constructor(challenge: Challenge, options: SoloOptions) {
    this.challenge = challenge
    this.#options = options
    options.signal.addEventListener('abort', () => this.#game?.closed.abort())
  }

  get game(): GameNumber {
    return this.#number
  }

  get phase(): 'rules' | 'playing' | 'result' {
    return this.#game === null ? 'rules' : this.#game.outcome === undefined ? 'playing' : 'result'
  }

  get step(): Step | null {
    return this.#game?.table.step ?? null
  }

  get hasTurn(): boolean {
    return this.#game?.table.hasTurn(ownSeat) ?? false
  }

  /** Null while the rules are shown. */
  cardIn(t: Translator): Card<unknown> | null {
    return this.#game?.table.seat(ownSeat)?.card(namesIn(t), this.resultIn(t)) ?? null
  }

  resultIn(t: Translator): Result<unknown> | null {
    const { game } = this
    const { outcome, isCutShort = false } = this.#game ?? {}
    if (outcome === undefined) return null
    return { ...namesIn(t), game, outcome, first: game === 2 ? this.#firstOutcome : null, group: 0, isCutShort }
  }

  showRules(game: GameNumber): void {
    this.#game?.closed.abort()
    this.#game = null
    this.#number = game
    this.#options.onChange()
  }

  start(t: Translator, seed = randomInteger(32)): void {
    const { challenge, game } = this
    const { onChange, onError } = this.#options
    const setup = { game, seed, people: 1, texts: challenge.textsIn?.(t) ?? [] }
    const table = new Table({ challenge, setup, onError })
    const closed = new AbortController()
    const referee = new Referee({
      challenge,
      start: startOf(challenge),
      signal: closed.signal,
      groups: () => [table.group],
      isComplete: () => !table.hasTurn(ownSeat) && !table.isWaiting,
      isPaused: () => false,
      hasTimers: () => false,
      onChange() {
        table.advanceTo(referee.position)
        onChange()
      },
      onOutcome: (outcome, isCutShort) => {
        Object.assign(started, { outcome, isCutShort })
        if (game === 1) this.#firstOutcome = outcome
        onChange()
      },
    })
    const started: Game = { table, referee, closed }
    this.#game?.closed.abort()
    this.#game = started
    table.advanceTo(referee.position)
    referee.check()
    onChange()
  }

  move(move: unknown): void {
    if (this.#game === null || !this.hasTurn) return
    const { table, closed } = this.#game
    table.move(ownSeat, move)
    this.#options.onChange()
    if (!table.isWaiting) return
    startTimeout(timeoutMs, () => {
      if (closed.signal.aborted) return
      table.timeOut()
      this.#options.onChange()
    })
  }

  endGame(): void {
    this.#game?.referee.endGame()
  }
}

const namesIn = (t: Translator): NameContext => ({ t, nameOf: seatNamer([t('You')], t) })
