// An honest miner with a full node. A person runs one shop, and the honest pool runs the others.

import type { NameContext, Seat } from '../challenge.ts'
import type { Step } from '../schedule.ts'
import { nodeOf } from '../seat-node.ts'
import { merchantCardOf } from './card.ts'
import {
  blocksOf,
  type ChainNode,
  heightOf,
  isQuietTick,
  Miner,
  runChainNode,
  templateOf,
  type WorkContext,
} from './chain.ts'
import { attacksMax, rolesOf, shopsOf, type WorkParts } from './rules.ts'
import { Shop } from './shop.ts'

export class HonestSeat implements Seat<WorkParts> {
  readonly shops: readonly Shop[]
  readonly #context: WorkContext
  readonly #node: ChainNode
  readonly #miner: Miner
  readonly #reorganizations: { readonly fork: number; readonly undoneBlocks: number }[] = []
  #step: Step = { type: 'opening', tick: 0 }
  #nextRound = 0
  /** As of the node's previous step. */
  #height = 0

  constructor(context: WorkContext) {
    this.#context = context
    this.#miner = new Miner(context)
    this.#node = runChainNode(context, {
      onStep: ({ input, effects }) => {
        if (input.type === 'start') return
        for (const effect of effects)
          if (effect.type === 'emit' && effect.event.type === 'reorganised')
            this.#onReorganized(effect.event.undoneBlocks)
        this.#height = heightOf(this.#node)
      },
    })
    this.shops = shopsOf(context.setup, context.seat).map(number => new Shop(number, this.#node, context))
  }

  get #undecided(): Shop | undefined {
    return this.shops.find(({ offer, chosen }) => offer !== null && chosen === null)
  }

  get hasTurn(): boolean {
    return this.#undecided !== undefined
  }

  get report(): WorkParts['report'] {
    const sales = this.shops.flatMap(({ sales }) =>
      sales.map(({ confirmations, isLost }) => ({ confirmations, isLost })),
    )
    return { type: 'honest', height: this.#height, sales, reorganizations: this.#reorganizations.slice(0, attacksMax) }
  }

  enter(step: Step): void {
    this.#step = step
    if (step.type === 'acting') this.#nextRound = step.round + 1
    if (step.type === 'choosing' || isQuietTick(step)) this.#takeOrders()
    if (step.type === 'choosing') for (const shop of this.shops) shop.makeOffer(step.round)
    const solution = this.#miner.work(step, this.#height, () => templateOf(this.#node, this.#context.seat))
    if (solution !== null) this.#node.request({ type: 'submitNonce', ...solution })
  }

  move(move: WorkParts['move']): void {
    this.#undecided?.choose(move)
  }

  botMove(): WorkParts['move'] {
    return this.#undecided?.botMove ?? { type: 'wait' }
  }

  /** Nobody should be named for losing goods that they did not choose to ship. */
  missedMove(): WorkParts['move'] {
    return { type: 'wait' }
  }

  receive(from: number, message: WorkParts['message']): void {
    if (message.type !== 'protocol') return
    this.#node.receive(nodeOf(from), message.message)
    // A published branch may have canceled an order.
    if (isQuietTick(this.#step)) this.#takeOrders()
  }

  card(context: NameContext) {
    return merchantCardOf(this.shops[0], this.#step, context)
  }

  #takeOrders(): void {
    if (this.#step.type !== 'ending') for (const shop of this.shops) shop.takeOrder(this.#nextRound)
  }

  #onReorganized(undoneBlocks: number): void {
    for (const shop of this.shops) shop.onReorganized(undoneBlocks)
    if (blocksOf(this.#node)[0]?.coinbase.owner === nodeOf(rolesOf(this.#context.setup).operator))
      this.#reorganizations.push({ fork: this.#height - undoneBlocks, undoneBlocks })
  }
}
