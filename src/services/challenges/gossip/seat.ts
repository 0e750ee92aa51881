// One player of the gossip challenge. A round is one cycle of the protocol, in which the player picks the node's contact.

import type { Random } from '../../../engine/core/seeded-random.ts'
import { gossipDecisions } from '../../../protocols/gossip/decision-functions.ts'
import { type GossipNode, gossip } from '../../../protocols/gossip/protocol.ts'
import type { Gossip } from '../../../protocols/gossip/schemas.ts'
import { gossipChallengeOptions } from '../../node/protocol-options.ts'
import type { NameContext, Result, Seat, SeatContext } from '../challenge.ts'
import type { Step } from '../schedule.ts'
import { nodeOf, type SeatNode, seatOf } from '../seat-node.ts'
import { cardOf } from './card.ts'
import { type GossipParts, neighborsOf, points, seatCountOf, starterOf } from './rules.ts'

type Move = GossipParts['move']

/** Bots that asked from the start would mostly ask nodes that know nothing yet. */
const botAsksFromRound = 4

export interface Call {
  readonly seat: number
  readonly round: number
  readonly purpose: 'tell' | 'ask'
  /** For `tell`, whether it was news. For `ask`, whether the neighbor had the rumor. Null if there was no answer. */
  isUseful: boolean | null
}

export class GossipSeat implements Seat<GossipParts> {
  readonly neighbors: readonly number[]
  readonly mayAsk: boolean
  readonly playerCount: number
  readonly calls: Call[] = []
  /** The neighbors that have sent us the rumor, in order. */
  readonly sources = new Set<number>()
  step: Step = { type: 'opening', tick: 0 }
  round = 0
  /** The move of the current round. */
  chosen: Move | null = null
  /** The round in which the rumor arrived, which is -1 for its author. */
  heardInRound: number | null = null
  hasStopped = false
  prediction: number | null = null
  readonly #context: SeatContext<GossipParts['message']>
  readonly #node: SeatNode<Gossip, GossipNode>
  /** The protocol's k, for a bot. Like people, bots differ in how soon they give up. */
  readonly #uselessCallsMax: number
  #skippedRound: number | null = null

  constructor(context: SeatContext<GossipParts['message']>) {
    const { setup, seat } = context
    this.#context = context
    this.neighbors = neighborsOf(setup, seat)
    this.playerCount = seatCountOf(setup)
    this.mayAsk = setup.game === 2
    this.#uselessCallsMax = context.random.between(1, 2)
    this.#node = context.runNode({
      protocol: gossip(gossipChallengeOptions(this.mayAsk)),
      self: nodeOf(seat),
      members: [seat, ...this.neighbors].map(nodeOf),
      send: (to, message) => context.send(seatOf(to), message),
      played: { decision: 'contacts', decide: () => (this.chosen?.type === 'call' ? [nodeOf(this.chosen.seat)] : []) },
    })
    if (seat !== starterOf(setup)) return
    this.#node.request({ type: 'write', key: 'rumor', value: '' })
    this.heardInRound = -1
  }

  /** Whether the node knew the rumor when this round began. */
  get isInformed(): boolean {
    return this.heardInRound !== null && this.heardInRound < this.round
  }

  get hasTurn(): boolean {
    if (this.chosen !== null) return false
    return this.isInformed ? !this.hasStopped : this.mayAsk || this.round === 0
  }

  /** The neighbors that might not have the rumor, as far as this node can tell. */
  get candidates(): readonly number[] {
    const told = this.calls.flatMap(({ seat, purpose }) => (purpose === 'tell' ? seat : []))
    return this.neighbors.filter(seat => !this.sources.has(seat) && !told.includes(seat))
  }

  /** In earlier rounds. As in the protocol, a node may stop only after one, so the rumor's author cannot end the game at once. */
  get uselessCount(): number {
    const earlier = this.calls.filter(({ round }) => round < this.round)
    return earlier.filter(({ purpose, isUseful }) => purpose === 'tell' && !isUseful).length
  }

  get score(): number {
    const news = this.calls.filter(({ purpose, isUseful }) => purpose === 'tell' && isUseful).length
    return (this.heardInRound === null ? 0 : points.hearing) + news * points.news - this.calls.length
  }

  get report(): GossipParts['report'] {
    const hasHeard = this.#node.state.rumors.size > 0
    const { prediction, hasStopped, calls } = this
    return { hasHeard, isSpreading: hasHeard && !hasStopped, calls: calls.length, prediction }
  }

  enter(step: Step): void {
    this.step = step
    if (step.type === 'choosing') {
      this.round = step.round
      this.chosen = null
      this.hasStopped ||= this.isInformed && this.candidates.length === 0
    }
    if (step.type !== 'acting') return
    if (this.chosen?.type === 'call') {
      const purpose = this.isInformed ? 'tell' : 'ask'
      this.calls.push({ seat: this.chosen.seat, round: this.round, purpose, isUseful: null })
    }
    this.#context.passTime(gossipChallengeOptions(this.mayAsk).cycleMs)
  }

  move(move: Move): void {
    this.chosen = move
    if (move.type === 'stop') this.hasStopped = true
    if (move.type === 'predict') this.prediction = move.index
  }

  botMove(random: Random): Move {
    if (!this.isInformed)
      return this.mayAsk && this.round >= botAsksFromRound
        ? { type: 'call', seat: random.pick(this.neighbors) }
        : { type: 'wait' }
    return gossipDecisions.hasLostInterest(
      this.uselessCount,
      { lossOfInterest: 'counter', k: this.#uselessCallsMax },
      random,
    )
      ? { type: 'stop' }
      : { type: 'call', seat: random.pick(this.neighbors.filter(seat => !this.sources.has(seat))) }
  }

  /** Stopping is final, so one missed turn only skips a round. */
  missedMove(random: Random): Move {
    const move = this.botMove(random)
    const isFinal = this.#skippedRound === this.round - 1
    if (move.type !== 'stop' || isFinal) return move
    this.#skippedRound = this.round
    return { type: 'wait' }
  }

  receive(from: number, message: GossipParts['message']): void {
    if (!this.neighbors.includes(from)) return
    this.#node.receive(nodeOf(from), message)
    const call = this.calls.findLast(({ seat }) => seat === from)
    if (message.type === 'feedback' && call?.purpose === 'tell')
      call.isUseful ??= message.responses.some(({ isUseful }) => isUseful)
    if (message.type !== 'rumors' || this.#node.state.rumors.size === 0) return
    if (call?.purpose === 'ask' && call.round === this.round) call.isUseful = true
    this.sources.add(from)
    this.heardInRound ??= this.round
  }

  card(context: NameContext, result?: Result<GossipParts['outcome']> | null) {
    return cardOf(this, context, result?.outcome.groups[result.group])
  }
}
