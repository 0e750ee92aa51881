// One player's part in one vote. Every player is the commander of one instance of OM(1) and a lieutenant in the other three,
// which gives interactive consistency (Pease, Shostak & Lamport 1980). A traitor runs the same nodes, and alters what they send.

import type { Message } from '../../../engine/core/protocol.ts'
import type { General } from '../../../protocols/byzantine-generals/node-state.ts'
import { pathKey } from '../../../protocols/byzantine-generals/oral-messages.ts'
import { byzantineGenerals } from '../../../protocols/byzantine-generals/protocol.ts'
import type { ByzantineGenerals } from '../../../protocols/byzantine-generals/schemas.ts'
import { voteChallengeOptions } from '../../node/protocol-options.ts'
import type { SeatContext } from '../challenge.ts'
import { nodeOf, type SeatNode, seatOf } from '../seat-node.ts'
import { type Ballot, type Lie, oppositeOf, seats, traitorsOf, type VoteParts, type VoteReport } from './rules.ts'

export class Voter {
  readonly number: number
  readonly others: readonly number[]
  readonly isTraitor: boolean
  /** The other traitor, whom only a traitor knows. */
  readonly partner: number | undefined
  /** A loyal player casts one ballot. A traitor casts one for each of `targets`. */
  readonly cast: Ballot[] = []
  /** Whose ballot a traitor misreports. It is undefined until the traitor has decided, and null for nobody's. */
  about: number | null | undefined
  partnerAbout: number | null | undefined
  /** Who gets the false report. */
  deceived: readonly number[] | null = null
  willAgree: boolean | null = null
  accused: number | null = null
  readonly #context: SeatContext<VoteParts['message']>
  /** By the seat of their commander. */
  readonly #nodes = new Map<number, SeatNode<ByzantineGenerals, General>>()

  constructor(context: SeatContext<VoteParts['message']>, number: number) {
    const traitors = traitorsOf(context.setup, number)
    this.#context = context
    this.number = number
    this.others = seats.filter(seat => seat !== context.seat)
    this.isTraitor = traitors.includes(context.seat)
    this.partner = this.isTraitor ? traitors.find(seat => seat !== context.seat) : undefined
    for (const commander of this.others) this.#run(commander)
  }

  /** The players whom a traitor can deceive. */
  get targets(): readonly number[] {
    return this.others.filter(seat => seat !== this.partner)
  }

  /** A report about a ballot never goes back to its voter. */
  get reportTargets(): readonly number[] {
    return this.targets.filter(seat => seat !== this.about)
  }

  /** Null until all four nodes have decided. */
  get counted(): readonly Ballot[] | null {
    const decided = seats.flatMap(seat => this.#nodes.get(seat)?.state.obeyed ?? [])
    return decided.length === seats.length ? decided : null
  }

  get report(): VoteReport | null {
    const { counted, others, willAgree, accused } = this
    const missed = others.filter(from => others.some(about => this.claimOf(from, about) === null))
    return counted && { counted, missed, lies: this.#lies, willAgree, accused }
  }

  /** What `from` has told us about a player's ballot, which may be its own. */
  claimOf(from: number, about: number): Ballot | null {
    const path = from === about ? [about] : [about, from]
    return this.#nodes.get(about)?.state.ordersByPath.get(pathKey(path.map(nodeOf))) ?? null
  }

  /** The players whose report differs from the ballot that this voter sent us. */
  contradictorsOf(about: number): number[] {
    const direct = this.claimOf(about, about)
    return direct === null ? [] : this.others.filter(from => this.claimOf(from, about) === oppositeOf(direct))
  }

  /** A commander's order is an option of the protocol, so our own instance can start only once we have chosen. */
  startOwnInstance(): void {
    this.#run(this.#context.seat, this.cast[0])
  }

  receive(from: number, message: Message<ByzantineGenerals>): void {
    if (message.type === 'oral') this.#nodes.get(seatOf(message.path[0] ?? ''))?.receive(nodeOf(from), message)
  }

  #run(commander: number, order?: Ballot): void {
    const { runNode, send, seat } = this.#context
    const node = runNode({
      protocol: byzantineGenerals({ ...voteChallengeOptions, commander: nodeOf(commander), ...(order && { order }) }),
      self: nodeOf(seat),
      members: seats.map(nodeOf),
      send: (peer, message) => {
        if (message.type !== 'oral') return
        const to = seatOf(peer)
        const order = this.#claimFor(to, commander, message.order)
        send(to, { type: 'protocol', vote: this.number, message: { ...message, order } })
      },
    })
    this.#nodes.set(commander, node)
  }

  #claimFor(to: number, about: number, truth: Ballot): Ballot {
    if (about === this.#context.seat) return this.cast[this.targets.indexOf(to)] ?? truth
    return about === this.about && this.deceived?.includes(to) ? oppositeOf(truth) : truth
  }

  get #lies(): Lie[] {
    const { seat: from } = this.#context
    const { about, others } = this
    const sent = others.map(to => this.#claimFor(to, from, this.cast[0] ?? 'retreat'))
    const misled = others.filter((_, index) => sent.filter(ballot => ballot === sent[index]).length === 1)
    return [
      ...misled.map(to => ({ from, to, about: from })),
      ...(about == null ? [] : (this.deceived ?? []).map(to => ({ from, to, about }))),
    ]
  }
}
