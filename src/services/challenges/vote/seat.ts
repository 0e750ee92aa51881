// One player of the Byzantine vote challenge. Every player has a turn in every round, so that waiting gives no traitor away.

import type { Random } from '../../../engine/core/seeded-random.ts'
import { voteChallengeOptions } from '../../node/protocol-options.ts'
import type { NameContext, Seat, SeatContext, Setup } from '../challenge.ts'
import type { Step } from '../schedule.ts'
import { cardOf } from './card.ts'
import { ballots, phases, type VoteParts } from './rules.ts'
import { Voter } from './voter.ts'

type Move = VoteParts['move']

export class VoteSeat implements Seat<VoteParts> {
  readonly setup: Setup
  /** One for each vote so far. */
  readonly voters: Voter[]
  voter: Voter
  phase: (typeof phases)[number] = 'cast'
  isOver = false
  readonly #context: SeatContext<VoteParts['message']>

  constructor(context: SeatContext<VoteParts['message']>) {
    this.#context = context
    this.setup = context.setup
    this.voter = new Voter(context, 0)
    this.voters = [this.voter]
  }

  /** The type of the move that this round still needs. */
  get due(): Move['type'] | null {
    const { isTraitor, cast, targets, about, deceived, willAgree, accused } = this.voter
    if (this.phase === 'cast') return cast.length < (isTraitor ? targets.length : 1) ? 'cast' : null
    if (this.phase === 'accuse') return accused === null ? 'accuse' : null
    if (!isTraitor) return willAgree === null ? 'predict' : null
    if (about === undefined) return 'misreport'
    return deceived === null ? 'deceive' : null
  }

  get hasTurn(): boolean {
    return this.due !== null
  }

  get report(): VoteParts['report'] {
    return this.voters.flatMap(({ report }) => report ?? [])
  }

  enter(step: Step): void {
    if (step.type === 'over') this.isOver = true
    else if (step.type === 'choosing') this.#openRound(step.round)
    else {
      if (step.type === 'acting' && this.phase === 'cast') this.voter.startOwnInstance()
      this.#context.passTime(voteChallengeOptions.roundMs)
    }
  }

  #openRound(round: number): void {
    this.phase = phases[round % phases.length] ?? 'cast'
    if (this.phase !== 'cast' || round === 0) return
    this.voter = new Voter(this.#context, this.voters.length)
    this.voters.push(this.voter)
  }

  move(move: Move): void {
    const { voter } = this
    if (move.type !== this.due) return
    if (move.type === 'cast') voter.cast.push(move.ballot)
    if (move.type === 'predict') voter.willAgree = move.willAgree
    if (move.type === 'misreport') this.#misreport(move.about)
    if (move.type === 'deceive') voter.deceived = voter.reportTargets.filter(seat => move.recipients.includes(seat))
    if (move.type === 'accuse') voter.accused = move.seat
  }

  #misreport(about: number | null): void {
    const { voter } = this
    voter.about = about
    if (about === null) voter.deceived = []
    else if (voter.reportTargets.length === 1) voter.deceived = voter.reportTargets
    if (voter.partner !== undefined) this.#context.send(voter.partner, { type: 'plot', vote: voter.number, about })
  }

  botMove(random: Random): Move {
    const { voter, due } = this
    if (due === 'cast') return { type: 'cast', ballot: random.pick(ballots) }
    if (due === 'predict') return { type: 'predict', willAgree: true }
    if (due === 'misreport') return { type: 'misreport', about: random.pick(voter.targets) }
    if (due === 'deceive') return { type: 'deceive', recipients: [random.pick(voter.reportTargets)] }
    return { type: 'accuse', seat: random.pick(voter.isTraitor ? voter.targets : suspectsOf(voter)) }
  }

  /** The protocol needs ballots and relays, but nobody predicts or accuses in a person's name. */
  missedMove(random: Random): Move | null {
    return this.due === 'predict' || this.due === 'accuse' ? null : this.botMove(random)
  }

  receive(from: number, message: VoteParts['message']): void {
    const voter = this.voters[message.vote]
    if (message.type === 'protocol') voter?.receive(from, message.message)
    else if (voter !== undefined && from === voter.partner) voter.partnerAbout = message.about
  }

  card(context: NameContext) {
    return cardOf(this, context)
  }
}

/** Every contradiction involves a traitor, as the voter or as the reporter. These players are involved in the most. */
function suspectsOf(voter: Voter): number[] {
  const involved = voter.others.flatMap(about => voter.contradictorsOf(about).flatMap(from => [about, from]))
  const countOf = (seat: number) => involved.filter(other => other === seat).length
  return voter.others.filter(seat => countOf(seat) === Math.max(...voter.others.map(countOf)))
}
