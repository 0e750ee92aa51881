// Models a short practice chain of real blocks, each holding one payment as text. Editing a block does not update later
// ones.

import { type BlockHash, doubleSha256, noBlockHash, toBlockHash } from '../../../algorithms/blockchain/block-hash.ts'
import { type BlockHeader, hashOfHeader, meetsTarget } from '../../../algorithms/blockchain/block-header.ts'
import { bitsForWork, targetOf } from '../../../algorithms/blockchain/difficulty.ts'
import { findNonce } from '../../../algorithms/blockchain/nonce-search.ts'

/** The reason that a block is invalid. */
type BlockProblem = 'tooLittleWork' | 'wrongPreviousHash' | 'invalidAncestor'

export interface PracticeBlock {
  readonly payment: string
  readonly header: BlockHeader
  /** The genesis block has height 0. It needs no work, and cannot be edited. */
  readonly height: number
  /** Draws attention to the block. */
  readonly isSelected?: boolean
}

/** Mines every block except the last, which is left for the user. */
export function initialChain(payments: readonly string[], work: number): readonly PracticeBlock[] {
  let chain: readonly PracticeBlock[] = payments.map((payment, index) => ({
    payment,
    height: index + 1,
    header: { ...emptyHeader, merkleRoot: merkleRootOf(payment) },
  }))
  for (const index of payments.keys()) {
    const header = headerToMine(chain, index, work)
    const isLast = index === payments.length - 1
    chain = chain.with(index, { ...chain[index]!, header: isLast ? header : findNonce(header)! })
  }
  return chain
}

/** A fresh header to mine, which names its predecessor's current hash. Without `work`, the block keeps its target. */
export function headerToMine(chain: readonly PracticeBlock[], index: number, work?: number): BlockHeader {
  const { header } = chain[index]!
  const parent = chain[index - 1]
  return {
    ...header,
    previousHash: parent === undefined ? header.previousHash : hashOfHeader(parent.header),
    bits: work === undefined ? header.bits : bitsForWork(work),
    nonce: 0,
  }
}

/**
 * Editing the payment changes the Merkle root, and therefore the header's hash. A copied block's text only summarizes its
 * transactions, so typing the `original` text again has to restore that block's root.
 */
export function withPayment(
  chain: readonly PracticeBlock[],
  index: number,
  payment: string,
  original?: PracticeBlock,
): readonly PracticeBlock[] {
  const block = chain[index]!
  const merkleRoot = payment === original?.payment ? original.header.merkleRoot : merkleRootOf(payment)
  return chain.with(index, { ...block, payment, header: { ...block.header, merkleRoot } })
}

export function problemOf(chain: readonly PracticeBlock[], index: number): BlockProblem | null {
  const { header, height } = chain[index]!
  if (height > 0 && !meetsTarget(hashOfHeader(header), targetOf(header.bits) ?? 0n)) return 'tooLittleWork'
  if (index === 0) return null
  if (header.previousHash !== hashOfHeader(chain[index - 1]!.header)) return 'wrongPreviousHash'
  return problemOf(chain, index - 1) === null ? null : 'invalidAncestor'
}

const emptyHeader: BlockHeader = {
  version: 1,
  previousHash: noBlockHash,
  merkleRoot: noBlockHash,
  time: 0,
  bits: 0,
  nonce: 0,
}

/** With a single transaction, the Merkle root is that transaction's ID. */
const merkleRootOf = (payment: string): BlockHash => toBlockHash(doubleSha256(new TextEncoder().encode(payment)))
