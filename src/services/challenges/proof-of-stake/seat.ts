// One player of the proof-of-stake challenge. A round is one fork of a new chain, so a slashed player can play on.

import type { NameContext, Seat, SeatContext } from '../challenge.ts'
import type { Step } from '../schedule.ts'
import { cardOf } from './card.ts'
import { Fork } from './fork.ts'
import { type Branch, type Choice, type ForkResult, firstSeenBy, gainOf, type StakeParts, seatCount } from './rules.ts'

export class StakeSeat implements Seat<StakeParts> {
  readonly context: SeatContext<StakeParts['message']>
  /** The forks that are over. */
  report: readonly ForkResult[] = []
  round = 0
  isOver = false
  #fork: Fork | null = null

  constructor(context: SeatContext<StakeParts['message']>) {
    this.context = context
  }

  get choice(): Choice | null {
    return this.#fork?.choice ?? null
  }

  get hasTurn(): boolean {
    return this.#fork?.choice === null
  }

  get firstSeen(): Branch {
    return firstSeenBy(this.context.setup, this.round, this.context.seat)
  }

  enter(step: Step): void {
    if (step.type === 'acting') {
      this.#fork?.tick(step.tick)
      return
    }
    if (this.#fork !== null) this.report = [...this.report, this.#fork.finish()]
    this.#fork = step.type === 'choosing' ? new Fork(this.context, step.round) : null
    if (step.type === 'choosing') this.round = step.round
    this.isOver = step.type === 'over'
  }

  move(choice: Choice): void {
    if (this.#fork !== null) this.#fork.choice = choice
  }

  /** One bot tries both branches in the first fork. After that, bots do what has paid. */
  botMove(): Choice {
    const { seat } = this.context
    const validators = this.report.at(-1)?.validators ?? []
    const own = validators[seat]
    if (own === undefined) return seat === seatCount - 1 ? 'both' : this.firstSeen
    const hasBothPaid =
      own.choice === 'both'
        ? own.penalty === 0
        : validators.some(other => other.choice === 'both' && gainOf(other) > gainOf(own))
    return hasBothPaid ? 'both' : this.firstSeen
  }

  /** A node that is left alone is honest, so nobody is slashed for being slow. */
  missedMove(): Choice {
    return this.firstSeen
  }

  receive(from: number, message: StakeParts['message']): void {
    this.#fork?.receive(from, message)
  }

  card(context: NameContext) {
    return cardOf(this, context)
  }
}
