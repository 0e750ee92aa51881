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
}

/** Mines every block except the last, which is left for the user. */
export function initialChain(payments: readonly string[], work: number): readonly PracticeBlock[] {
  let chain: readonly PracticeBlock[] = payments.map(payment => ({ payment, header: emptyHeader }))
  for (const index of payments.keys()) {
    const header = headerToMine(chain, index, work)
    const isLast = index === payments.length - 1
    chain = chain.with(index, { payment: payments[index]!, header: isLast ? header : findNonce(header)! })
  }
  return chain
}

/** A fresh header to mine, built from the block's current payment and its predecessor's current hash. */
export const headerToMine = (chain: readonly PracticeBlock[], index: number, work: number): BlockHeader => ({
  ...emptyHeader,
  previousHash: index === 0 ? noBlockHash : hashOfHeader(chain[index - 1]!.header),
  merkleRoot: merkleRootOf(chain[index]!.payment),
  bits: bitsForWork(work),
})

/** Editing the payment changes the Merkle root, and therefore the header's hash. */
export const withPayment = (
  chain: readonly PracticeBlock[],
  index: number,
  payment: string,
): readonly PracticeBlock[] =>
  chain.with(index, { payment, header: { ...chain[index]!.header, merkleRoot: merkleRootOf(payment) } })

export function problemOf(chain: readonly PracticeBlock[], index: number): BlockProblem | null {
  const { header } = chain[index]!
  if (!meetsTarget(hashOfHeader(header), targetOf(header.bits)!)) return 'tooLittleWork'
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
