// The latest offer of each node to another page. An offer counts when it is written or received, and is merged only seconds later.

import type { PeerId } from '../../core/ids.ts'
import type { MergedLog } from './merged-log.ts'
import type { ClusterLogPosition } from './messages.ts'

/** The position is that of the node's crash; `to` is the writer of the receiver. */
type NodeOffer = ClusterLogPosition & { readonly to: string }

export class NodeOffers {
  readonly #log: MergedLog<any, any>
  readonly #own = new Map<PeerId, NodeOffer>()
  /** They do not replace own ones, or a receiver could undo an offer with an entry that is skipped. */
  readonly #received = new Map<PeerId, NodeOffer>()

  constructor(log: MergedLog<any, any>) {
    this.#log = log
  }

  addOwn(node: PeerId, position: ClusterLogPosition, to: string): void {
    this.#own.set(node, { ...position, to })
    this.#received.delete(node)
  }

  addReceived(node: PeerId, position: ClusterLogPosition, to: string): void {
    if (this.holdersOf(node).includes(position.writer)) this.#received.set(node, { ...position, to })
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
    const unmerged = [this.#receivedOfferOf(node), this.#own.get(node)].flatMap(offer =>
      offer === undefined || this.#log.isMerged(offer) ? [] : [offer.to, offer.writer],
    )
    return [...unmerged, this.#log.holderOf(node), this.#log.writerOf(node)].filter(writer => writer !== undefined)
  }

  /** Not one whose entry the log has dropped to make room: its writer may never send that again. */
  #receivedOfferOf(node: PeerId): NodeOffer | undefined {
    const offer = this.#received.get(node)
    return offer !== undefined && offer.index < this.#log.missingIndexOf(offer.writer) ? offer : undefined
  }
}
