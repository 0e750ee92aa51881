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
  /** Answered with the id of the payment. */
  requestFor(order: PaymentOrder): Request
  /** How many blocks confirm the payment. 0 while it waits for the first one; null if it will never get there. */
  confirmationsOf(node: Node, payment: BlockHash): number | null
}
