// The messages, timers, requests and events of proof of work, and what a node saves.

import { amount, blockHash, blockHeader, coinbase, owner, payment, unspentOutput } from '../../algorithms.ts'
import {
  bool,
  empty,
  enumOf,
  type Infer,
  intBetween,
  list,
  mapOf,
  type ProtocolSchema,
  record,
  textOf,
  uint,
  variantOf,
} from '../../protocol.ts'

/** With these two, `blocks` fits into one message. */
export const paymentsPerBlockMax = 10
export const blocksPerMessageMax = 5
export const headersPerMessageMax = 200
/** A payee with more payments hears of the latest. */
export const proofsPerMessageMax = 5
/** A block with its payments and the reward has a Merkle tree with so many rows above the transactions. */
const merkleBranchLengthMax = 32 - Math.clz32(paymentsPerBlockMax)
/** With this, `payments` fits into one message. */
export const mempoolSizeMax = 50
/** With this, the saved state stays within its limit. */
const unspentOutputsMax = 50_000
/** A locator has ten recent blocks, then one at twice the distance of the last, and so on. */
const locatorLengthMax = 64

const uint32 = intBetween(0, 0xffff_ffff)
const block = record({ header: blockHeader, coinbase, payments: list(payment, paymentsPerBlockMax) })
/** Without the payments: most nodes have heard of them already (BIP 152). */
const compactBlock = record({ header: blockHeader, coinbase, paymentIds: list(blockHash, paymentsPerBlockMax) })
const payments = list(payment, mempoolSizeMax)

const storedBlock = record({
  block,
  height: uint,
  /** Of the block and all before it. */
  chainWork: uint,
  /** What its payments have spent: undoing the block needs it. Empty while another branch is the chain. */
  spent: list(unspentOutput),
})

/** A header whose ancestors are known. */
const chainedHeader = record({
  hash: blockHash,
  header: blockHeader,
  height: uint,
  /** Of the block and all before it. */
  chainWork: uint,
})

/** Proves to whoever has the header of a block that a payment is in the block. */
const paymentProof = record({
  payment,
  blockHash,
  /** The place of the payment among the transactions of the block. */
  index: uint,
  merkleBranch: list(blockHash, merkleBranchLengthMax),
})

/** The tree of blocks, and who owns what at the tip of its chain. */
const blockchain = record({
  blocks: mapOf(blockHash, storedBlock),
  tip: blockHash,
  unspent: mapOf(textOf(80), unspentOutput, unspentOutputsMax),
})

const rejectionReasons = enumOf(
  'wrong-difficulty',
  'too-little-work',
  'wrong-time',
  'wrong-merkle-root',
  'too-much-money',
  'spent-coin',
  'wrong-signature',
  'forks-too-early',
)

export const schema = {
  messages: {
    /** New blocks, in the order of the chain. */
    blocks: { blocks: list(compactBlock, blocksPerMessageMax) },
    /** The same for light clients. */
    headers: { headers: list(blockHeader, blocksPerMessageMax) },
    payments: { payments },
  },
  calls: {
    /** Asks for the headers after the latest of these blocks that the other node has in its chain, too. */
    getHeaders: {
      request: { locator: list(blockHash, locatorLengthMax) },
      response: list(blockHeader, headersPerMessageMax),
    },
    getBlocks: {
      request: { hashes: list(blockHash, blocksPerMessageMax) },
      response: list(block, blocksPerMessageMax),
    },
    /** Asks for payments to this payee, on behalf of a light client. */
    getProofs: { request: { payee: owner }, response: list(paymentProof, proofsPerMessageMax) },
  },
  jobs: {
    /** Returns the header with another nonce; its hash meets the target, unless no nonce does. */
    findNonce: { request: { header: blockHeader }, result: blockHeader },
  },
  timers: {
    /** Compares blocks and payments with a random peer. */
    synchronize: {},
  },
  requests: {
    /** Answered with the id of the payment when it waits for a block. */
    pay: { request: { payer: owner, payee: owner, amount, fee: amount }, response: blockHash },
    /** Answered when a payment to the payee has enough blocks, its own included: `confirmations`. */
    awaitPayment: { request: { payee: owner }, response: empty },
    /** Whether the node keeps the blocks that it finds secret while it is ahead. */
    mineSelfishly: { request: { isSelfish: bool }, response: empty },
    /** Finds the next block at once, as `generate` does in Bitcoin's test network. */
    mine: { request: {}, response: empty },
    /** Completes the node's next block with a solution from an external miner, like `mining.submit` in Stratum. */
    submitNonce: { request: { time: uint32, nonce: uint32 }, response: empty },
  },
  events: {
    paid: { payer: owner, payee: owner, amount },
    confirmed: { payee: owner },
    foundBlock: { height: uint },
    /** The node has moved to another branch, and so many blocks no longer count. */
    reorganised: { height: uint, undoneBlocks: uint },
    /** The coins of a payment that was in a block are spent otherwise now. */
    paymentUndone: { payer: owner, payee: owner, amount },
    rejectedBlock: { reason: rejectionReasons },
    /** What a light client was told does not follow from the headers that it has. */
    rejectedProof: { payee: owner },
  },
  durable: variantOf({
    fullNode: { blockchain, mempool: payments },
    /** The chain without the content of its blocks. */
    lightClient: { headers: list(chainedHeader) },
  }),
} as const satisfies ProtocolSchema

export type ProofOfWork = typeof schema
export type Block = Infer<typeof block>
export type CompactBlock = Infer<typeof compactBlock>
export type StoredBlock = Infer<typeof storedBlock>
export type Blockchain = Infer<typeof blockchain>
export type ChainedHeader = Infer<typeof chainedHeader>
export type PaymentProof = Infer<typeof paymentProof>
export type RejectionReason = Infer<typeof rejectionReasons>
