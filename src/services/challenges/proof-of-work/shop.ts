// A shop has one open order at a time, and judges its payment by the chain of the merchant's node.

import { nodeOf } from '../seat-node.ts'
import { blocksOf, type ChainNode, heightOf, type WorkContext } from './chain.ts'
import { customerOf, isOnTeam, points, rewardAfter, rolesOf, roundCount, type WorkParts } from './rules.ts'

type Move = WorkParts['move']

/** Bots wait for a random number of confirmations up to this one, so that simulations cover every policy. */
const botConfirmationsMax = 5

interface Order {
  readonly customer: string
  readonly firstRound: number
  readonly botConfirmations: number
  shipment: { readonly confirmations: number; readonly reward: number } | null
  /** Whether the node's chain spends the customer's coin in another payment. */
  isReversed: boolean
}

/** The decision of one round. It stays on the card while the nodes run. */
export interface Offer {
  readonly order: number
  readonly confirmations: number
  readonly height: number
  readonly reward: number
  readonly isLastRound: boolean
  /** The order had as many confirmations in the previous round. */
  readonly isStalled: boolean
  /** What has happened since the previous round. */
  readonly news: { readonly undoneBlocks: number; readonly lost: number; readonly canceled: number }
}

const noNews: Offer['news'] = { undoneBlocks: 0, lost: 0, canceled: 0 }

export class Shop {
  readonly orders: Order[] = []
  offer: Offer | null = null
  chosen: Move | null = null
  readonly #number: number
  readonly #node: ChainNode
  readonly #context: WorkContext
  #news = noNews

  constructor(number: number, node: ChainNode, context: WorkContext) {
    this.#number = number
    this.#node = node
    this.#context = context
  }

  get sales() {
    return this.orders.flatMap(({ shipment, isReversed }) => (shipment ? { ...shipment, isLost: isReversed } : []))
  }

  get score(): number {
    return this.sales.reduce((sum, { reward, isLost }) => sum + (isLost ? -points.goods : reward), 0)
  }

  get botMove(): Move {
    return { type: (this.offer?.confirmations ?? 0) >= (this.orders.at(-1)?.botConfirmations ?? 0) ? 'ship' : 'wait' }
  }

  /** The customer hands its payment to the shop's node, so its origin on the network gives nothing away. */
  takeOrder(firstRound: number): void {
    const { random, seat } = this.#context
    const latest = this.orders.at(-1)
    if (Math.max(this.orders.length, firstRound) >= roundCount) return
    if (latest && !latest.shipment && !latest.isReversed) return
    const customer = customerOf(this.#number, this.orders.length)
    const botConfirmations = random.between(1, botConfirmationsMax)
    this.orders.push({ customer, firstRound, botConfirmations, shipment: null, isReversed: false })
    this.#node.request({ type: 'pay', payer: customer, payee: nodeOf(seat), amount: points.goods, fee: 0 })
  }

  makeOffer(round: number): void {
    const order = this.orders.at(-1)
    const previous = this.offer
    this.chosen = null
    this.offer = null
    if (order === undefined || order.shipment || order.isReversed) return
    const depth = blocksOf(this.#node).findIndex(({ payments }) => payments.some(one => one.payer === order.customer))
    this.offer = {
      order: this.orders.length - 1,
      confirmations: depth + 1,
      height: heightOf(this.#node),
      reward: rewardAfter(round - order.firstRound),
      isLastRound: round === roundCount - 1,
      isStalled: previous?.order === this.orders.length - 1 && previous.confirmations === depth + 1,
      news: this.#news,
    }
    this.#news = noNews
  }

  choose(move: Move): void {
    const { offer } = this
    const { setup, send } = this.#context
    const order = offer && this.orders[offer.order]
    this.chosen = move
    if (move.type !== 'ship' || !order) return
    order.shipment = { confirmations: offer.confirmations, reward: offer.reward }
    if (isOnTeam(setup, order.customer))
      send(rolesOf(setup).operator, { type: 'shipped', shop: this.#number, order: offer.order })
  }

  /** Reads the chain, because the `paymentUndone` event leaves out a payment that was still in the mempool. */
  onReorganized(undoneBlocks: number): void {
    const payments = blocksOf(this.#node).flatMap(({ payments }) => payments)
    const toOthers = payments.filter(({ outputs }) => outputs[0]?.owner !== nodeOf(this.#context.seat))
    let { lost, canceled } = this.#news
    for (const order of this.orders) {
      const wasReversed = order.isReversed
      order.isReversed = toOthers.some(({ payer }) => payer === order.customer)
      if (wasReversed || !order.isReversed) continue
      if (order.shipment) lost++
      else canceled++
    }
    this.#news = { undoneBlocks: Math.max(undoneBlocks, this.#news.undoneBlocks), lost, canceled }
  }
}
