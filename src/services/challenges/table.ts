// The seats of one group that run on this page. A table is a deterministic function of its inputs, and it plays for its bots.
// A student's table has one seat, the instructor's has the bots, and a simulation or a game against bots has them all.

import { FifoQueue } from '../../engine/core/fifo-queue.ts'
import { deriveSeed, type Random, SeededRandom } from '../../engine/core/seeded-random.ts'
import { toError } from '../../engine/core/to-error.ts'
import type { Challenge, Group, Parts, Seat, Setup } from './challenge.ts'
import { type Position, type Step, startOf, stepAt } from './schedule.ts'
import { SeatClock } from './seat-clock.ts'
import { runSeatNode } from './seat-node.ts'

/** How long a seat appears to wait for a reply that is never going to come. */
export const timeoutMs = 1200

export interface Envelope<Message> {
  readonly from: number
  readonly to: number
  readonly message: Message
}

/** Plays a seat without a person. Null skips the turn. */
export type Strategy<P extends Parts> = (seat: Seat<P>, random: Random, number: number) => P['move'] | null

export const playLikeBot: Strategy<any> = (seat, random) => seat.botMove(random)

export interface TableOptions<P extends Parts> {
  readonly challenge: Challenge<P>
  readonly setup: Setup
  /** Defaults to all of them. */
  readonly seats?: readonly number[]
  /** Plays for the people too, in a simulation. */
  readonly strategy?: Strategy<P>
  /** Takes the messages for the seats that run elsewhere. */
  send?(envelope: Envelope<P['message']>): void
  /** A seat or its node has thrown. The other seats play on. */
  onError(error: Error): void
}

interface Player<P extends Parts> {
  readonly seat: Seat<P>
  /** For the moves that are made on its behalf. */
  readonly random: Random
  /** The last step whose turn ran out before the person had moved. */
  missedStep: number
  /** The turns that have run out since the person last moved. */
  missedCount: number
}

export class Table<P extends Parts = any> {
  readonly #options: TableOptions<P>
  readonly #players = new Map<number, Player<P>>()
  readonly #inTransit = new FifoQueue<Envelope<P['message']>>()
  #position: Position
  #step: Step | null = null
  #lastChoosingStep = -1

  constructor(options: TableOptions<P>) {
    const { challenge, setup, seats = seatNumbersOf(challenge, setup) } = options
    this.#options = options
    this.#position = { ...startOf(challenge), step: -1 }
    for (const number of seats) this.#players.set(number, this.#open(number))
  }

  /** Its step is -1 until the first one has been entered. */
  get position(): Position {
    return this.#position
  }

  get step(): Step | null {
    return this.#step
  }

  /** The reports of the seats elsewhere are null. */
  get group(): Group<P['report']> {
    const { challenge, setup } = this.#options
    return { setup, reports: seatNumbersOf(challenge, setup).map(number => this.seat(number)?.report ?? null) }
  }

  /** Whether a seat here is waiting for a reply. */
  get isWaiting(): boolean {
    return this.#step?.type === 'choosing' && [...this.#players.values()].some(({ seat }) => seat.isWaiting)
  }

  seat(number: number): Seat<P> | undefined {
    return this.#players.get(number)?.seat
  }

  hasTurn(number: number): boolean {
    return this.#step?.type === 'choosing' && this.seat(number)?.hasTurn === true
  }

  /** Whether the latest round that has closed did so before the person had moved. */
  hasMissedTurn(number: number): boolean {
    return this.#lastChoosingStep >= 0 && this.#players.get(number)?.missedStep === this.#lastChoosingStep
  }

  /** Whether the person has let two turns in a row run out. */
  isSilent(number: number): boolean {
    return (this.#players.get(number)?.missedCount ?? 0) >= 2
  }

  /** Enters every step up to this one. An earlier position is ignored. */
  advanceTo({ step, roundCount }: Position): void {
    while (this.#position.step < step && this.#step?.type !== 'over') {
      if (this.#step?.type === 'choosing') this.#closeRound()
      this.#position = { step: this.#position.step + 1, roundCount }
      const entered = stepAt(this.#options.challenge, this.#position)
      this.#step = entered
      // No seat hears from a step that it has not entered yet.
      for (const { seat } of this.#players.values()) this.#guard(() => seat.enter(entered))
      this.#settle()
    }
  }

  move(number: number, move: P['move']): void {
    const player = this.#players.get(number)
    if (player === undefined || !this.hasTurn(number)) return
    player.missedCount = 0
    this.#guard(() => player.seat.move(move))
    this.#settle()
  }

  /** Takes a message from a seat that runs elsewhere. */
  receive(envelope: Envelope<P['message']>): void {
    if (this.#players.has(envelope.to)) this.#inTransit.push(envelope)
    this.#settle()
  }

  timeOut(): void {
    for (const { seat } of this.#players.values()) if (seat.isWaiting) this.#guard(() => seat.timeOut?.())
    this.#settle()
  }

  #open(number: number): Player<P> {
    const { challenge, setup, onError } = this.#options
    const seedFor = (purpose: string) => deriveSeed(setup.seed, purpose, number)
    const environment = { clock: new SeatClock(), seed: seedFor('node'), onError }
    const seat = challenge.openSeat({
      setup,
      seat: number,
      random: new SeededRandom(seedFor('seat')),
      send: (to, message) => this.#inTransit.push({ from: number, to, message }),
      runNode: options => runSeatNode(options, environment),
      passTime: ms => environment.clock.pass(ms),
    })
    return { seat, random: new SeededRandom(seedFor('moves')), missedStep: -1, missedCount: 0 }
  }

  #closeRound(): void {
    this.#lastChoosingStep = this.#position.step
    for (const [number, player] of this.#players) {
      if (!this.hasTurn(number)) continue
      player.missedStep = this.#position.step
      player.missedCount++
      this.#play(number, player, (seat, random) => (seat.missedMove ? seat.missedMove(random) : seat.botMove(random)))
    }
  }

  /** Delivers the messages between the seats here, and lets the bots move, until nothing more happens. */
  #settle(): void {
    const { setup, strategy, send } = this.#options
    do {
      for (let next = this.#inTransit.shift(); next !== undefined; next = this.#inTransit.shift()) {
        const { from, to, message } = next
        const seat = this.seat(to)
        if (seat === undefined) send?.(next)
        else this.#guard(() => seat.receive(from, message))
      }
      for (const [number, player] of this.#players) {
        const automatic = number < setup.people ? strategy : playLikeBot
        if (automatic !== undefined) this.#play(number, player, automatic)
      }
    } while (this.#inTransit.length > 0)
  }

  #play(number: number, { seat, random }: Player<P>, strategy: Strategy<P>): void {
    this.#guard(() => {
      while (this.hasTurn(number)) {
        const move = strategy(seat, random, number)
        if (move === null) return
        seat.move(move)
      }
    })
  }

  #guard(call: () => void): void {
    try {
      call()
    } catch (error) {
      this.#options.onError(toError(error))
    }
  }
}

export const seatNumbersOf = (challenge: Challenge, setup: Setup): number[] =>
  Array.from({ length: challenge.seatCountOf(setup) }, (_, number) => number)
