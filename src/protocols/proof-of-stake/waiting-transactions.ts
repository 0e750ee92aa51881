// Manages the mempool, and the clients that are waiting for their transactions to be finalized.

import type { BlockHash } from '../../algorithms.ts'
import { digest } from '../../protocol.ts'
import { branchTo } from './block-tree.ts'
import { enterSlot, epochOf } from './chain-state.ts'
import type { ProofOfStakeNode, WaitingClient } from './node-state.ts'
import type { NodeContext } from './protocol.ts'
import type { Transaction } from './schemas.ts'
import { applyTransaction, signTransaction } from './transactions.ts'

const clientsMax = 20
/** A transaction stays until it is final, and a whole class may send one at the same moment. */
const mempoolMax = 100

/** Signs and broadcasts a transaction. The client gets its response once the transaction is finalized. */
export function requestTransaction(
  node: ProofOfStakeNode,
  { from, action }: Pick<Transaction, 'from' | 'action'>,
  requestId: WaitingClient['requestId'],
  ctx: NodeContext,
): void {
  if (node.clients.length >= clientsMax) return ctx.refuse(requestId, 'too many are waiting')
  const before = enterSlot(node.tree.get(node.head)!.state, node.slot, ctx.options.parameters)
  const epoch = epochOf(node.slot, ctx.options.parameters)
  const state = node.transactions.reduce(
    (state, transaction) => applyTransaction(state, transaction, epoch, ctx.options.parameters) ?? state,
    before,
  )
  const sequenceNumber = state.accounts.get(from)?.sequenceNumber ?? 0
  const transaction = signTransaction({ from, sequenceNumber, action }, ctx.options.parameters)
  if (applyTransaction(state, transaction, epoch, ctx.options.parameters) === null)
    return ctx.refuse(requestId, 'the account does not allow it')
  node.clients = [...node.clients, { requestId, transaction }]
  keepWaiting(node, [transaction])
  ctx.broadcast({ type: 'transactions', transactions: [transaction] })
}

/** Adds transactions to the mempool, unless it is full. */
export function keepWaiting(node: ProofOfStakeNode, transactions: readonly Transaction[]): void {
  const known = new Set(node.transactions.map(digest))
  const added = transactions.filter(transaction => !known.has(digest(transaction)))
  node.transactions = [...node.transactions, ...added].slice(0, mempoolMax)
}

/** Responds to the clients whose transactions have just been settled. */
export function tellClients(node: ProofOfStakeNode, finalBlock: BlockHash, ctx: NodeContext): void {
  const branch = branchTo(node.tree, finalBlock)
  const { accounts } = branch.at(-1)!.state
  const isOver = ({ from, sequenceNumber }: Transaction) => sequenceNumber < (accounts.get(from)?.sequenceNumber ?? 0)
  const included = new Map(
    branch.flatMap(({ block }) => block?.transactions ?? []).map(transaction => [nameOf(transaction), transaction]),
  )
  for (const { requestId, transaction } of node.clients) {
    if (!isOver(transaction)) continue
    const final = included.get(nameOf(transaction))
    if (final === undefined) ctx.abandon(requestId, 'the block is no longer stored')
    else if (digest(final) !== digest(transaction)) ctx.refuse(requestId, 'the money was spent otherwise')
    else {
      const { from: payer, action } = transaction
      if (action.type === 'pay') ctx.emit({ type: 'confirmed', payer, payee: action.payee, amount: action.amount })
      ctx.respond(requestId, undefined)
    }
  }
  node.clients = node.clients.filter(({ transaction }) => !isOver(transaction))
  node.transactions = node.transactions.filter(transaction => !isOver(transaction))
}

/** A chain has at most one transaction for each sender and sequence number. */
const nameOf = ({ from, sequenceNumber }: Transaction): string => `${sequenceNumber} ${from}`
