// The latest offer of each node to another page. An offer counts when it is written or received, and is merged only seconds later.

import type { PeerId } from '../../core/ids.ts'
import type { MergedLog } from './merged-log.ts'
import type { ClusterLogPosition } from './messages.ts'

/** The position is that of the node's crash. */
interface NodeOffer extends ClusterLogPosition {
  /** The writer of the receiver. */
  readonly to: string
  /** Its writer; in a received one also those of the unmerged offers that have led to it, the latest first. */
  readonly chain: readonly string[]
}

/** Pages that close one after the other hand a node on, each before the previous offer is merged. */
const chainLengthMax = 32

export class NodeOffers {
  readonly #log: MergedLog<any, any>
  readonly #own = new Map<PeerId, NodeOffer>()
  /** They do not replace own ones, or a receiver could undo an offer with an entry that is skipped. */
  readonly #received = new Map<PeerId, NodeOffer>()

  constructor(log: MergedLog<any, any>) {
    this.#log = log
  }

  addOwn(node: PeerId, position: ClusterLogPosition, to: string): void {
    this.#own.set(node, { ...position, to, chain: [position.writer] })
    this.#received.delete(node)
  }

  addReceived(node: PeerId, position: ClusterLogPosition, to: string): void {
    if (!this.holdersOf(node).includes(position.writer)) return
    const earlier = this.#unmergedOffersOf(node).flatMap(({ chain }) => chain)
    this.#received.set(node, { ...position, to, chain: [position.writer, ...earlier].slice(0, chainLengthMax) })
  }

  /** Null unless the own entry at this position is an offer of the node. */
  receiverAt(node: PeerId, { writer, index }: ClusterLogPosition): string | null {
    const offer = this.#own.get(node)
    return offer?.writer === writer && offer.index === index ? offer.to : null
  }

  /** The writer to which this page has offered the node last. */
  latestReceiverOf(node: PeerId): string | undefined {
    return this.#own.get(node)?.to
  }

  /** The writers that may have the node by the log, the most recent first: an offer can have been declined. */
  holdersOf(node: PeerId): readonly string[] {
    return [...this.#unmergedOffersOf(node).flatMap(({ to, writer }) => [to, writer]), ...this.#mergedHoldersOf(node)]
  }

  #mergedHoldersOf(node: PeerId): string[] {
    return [this.#log.holderOf(node), this.#log.writerOf(node)].filter(writer => writer !== undefined)
  }

  #unmergedOffersOf(node: PeerId): NodeOffer[] {
    const offers = [this.#receivedOfferOf(node), this.#own.get(node)]
    return offers.filter(offer => offer !== undefined).filter(offer => !this.#log.isMerged(offer))
  }

  /**
   * Not one whose entry the log has dropped to make room: its writer may never send that again. Nor one of writers that have lost
   * the node meanwhile: they could keep it from being merged, and renew it forever.
   */
  #receivedOfferOf(node: PeerId): NodeOffer | undefined {
    const offer = this.#received.get(node)
    if (offer === undefined || offer.index >= this.#log.missingIndexOf(offer.writer)) return
    const own = this.#own.get(node)
    const holders = [...this.#mergedHoldersOf(node), ...(own && !this.#log.isMerged(own) ? [own.writer] : [])]
    return holders.some(writer => offer.chain.includes(writer)) ? offer : undefined
  }
}
