// What a participant sees and does with the money of a blockchain, whatever protocol it has.

import type { BlockHash } from './block-hash.ts'
import type { PaymentOrder } from './transaction.ts'

export interface Account {
  readonly owner: string
  readonly amount: number
  /** How many of the latest blocks it has added. */
  readonly latestBlocks: number
}

export interface Wallet<Node = any, Request = any> {
  /** As this node sees them. */
  accountsIn(node: Node): readonly Account[]
  /** Answered with the payment's ID, or, on a chain with finality, once the payment is final. */
  requestFor(order: PaymentOrder): Request
  /**
   * How many blocks confirm the payment: 0 while it is in the mempool, and null if it can no longer be included. A chain
   * with finality leaves this out.
   */
  confirmationsOf?(node: Node, payment: BlockHash): number | null
}
