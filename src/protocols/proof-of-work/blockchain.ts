// A node stores a tree of blocks. The branch with the most work is the node's chain and determines the UTXO set.

import { type BlockHash, type BlockHeader, hashOfHeader, outpointName, type Payment } from '../../algorithms.ts'
import { assert } from '../../protocol.ts'
import { applyBlock, merkleRootOf, undoBlock } from './block-validation.ts'
import type { ChainSetup } from './downloads.ts'
import {
  type ConsensusParameters,
  chainHeader,
  chainHeaders,
  firstHeader,
  type HeaderBranch,
  medianTimeSpan,
} from './header-branch.ts'
import type { Block, Blockchain, ChainedHeader, RejectionReason, StoredBlock } from './schemas.ts'

/** A chain with only the genesis block. */
export function initialBlockchain({ parameters, genesisOutputs }: ChainSetup): Blockchain {
  const { hash: tip, header, height, chainWork } = firstHeader(parameters)
  const block: Block = { header, coinbase: { height: 0, owner: '', amount: 0 }, payments: [] }
  const unspent = new Map(genesisOutputs.map(output => [outpointName(output), output]))
  return { blocks: new Map([[tip, { block, height, chainWork, spent: [] }]]), tip, unspent }
}

/** Validates a saved chain, which may have come from another participant's trace. */
export function restoredBlockchain(chain: Blockchain): Blockchain {
  for (const [hash, { block }] of chain.blocks)
    assert(
      hash === hashOfHeader(block.header),
      'a block must be stored under its hash, or it could be its own ancestor',
    )
  // Payments pick their inputs in map order, which saving does not preserve.
  return { ...chain, unspent: new Map([...chain.unspent].sort(([left], [right]) => (left < right ? -1 : 1))) }
}

/** Adds a block whose parent we have, or returns why it is invalid. */
export function addBlock(
  chain: Blockchain,
  block: Block,
  nowSeconds: number,
  parameters: ConsensusParameters,
): Blockchain | RejectionReason {
  const chained = chainHeader(
    latestHeadersTo(chain, block.header.previousHash, parameters),
    block.header,
    nowSeconds,
    parameters,
  )
  if (typeof chained === 'string') return chained
  if (block.header.merkleRoot !== merkleRootOf(block)) return 'wrong-merkle-root'
  const { hash, height, chainWork } = chained
  const stored: StoredBlock = { block, height, chainWork, spent: [] }
  const blocks = new Map(chain.blocks).set(hash, stored)
  const isBetter = parameters.decisions.isBetterChain(stored, chain.blocks.get(chain.tip)!)
  return isBetter ? moveTip({ ...chain, blocks }, hash, parameters) : { ...chain, blocks }
}

/** Returns the longest valid prefix of headers that start from a block we have. */
export const nextHeaders = (
  chain: Blockchain,
  headers: readonly BlockHeader[],
  nowSeconds: number,
  parameters: ConsensusParameters,
): HeaderBranch =>
  chainHeaders(latestHeadersTo(chain, headers[0]!.previousHash, parameters), headers, nowSeconds, parameters)

/** Reorganizes by undoing blocks back to the fork and then applying the new branch. */
function moveTip(chain: Blockchain, tip: BlockHash, parameters: ConsensusParameters): Blockchain | RejectionReason {
  const change = changeOfBranch(chain, tip)
  if (change === null) return 'forks-too-early'
  const blocks = new Map(chain.blocks)
  const unspent = new Map(chain.unspent)
  for (const stored of change.undone) undoBlock(stored, unspent)
  for (const stored of change.applied) {
    const spent = applyBlock(stored, unspent, parameters)
    if (typeof spent === 'string') return spent
    blocks.set(hashOfHeader(stored.block.header), { ...stored, spent })
  }
  const heightMin = blocks.get(tip)!.height - parameters.storedBlocksMax
  for (const [hash, { height }] of blocks) if (height <= heightMin) blocks.delete(hash)
  return { blocks, tip, unspent }
}

/** The blocks to undo and then apply in order to reach this tip, or null if the fork has been pruned. */
export function changeOfBranch(
  { blocks, tip: current }: Blockchain,
  tip: BlockHash,
): { readonly undone: readonly StoredBlock[]; readonly applied: readonly StoredBlock[] } | null {
  const undone: StoredBlock[] = []
  const applied: StoredBlock[] = []
  let [left, right] = [current, tip]
  while (left !== right) {
    const [old, next] = [blocks.get(left), blocks.get(right)]
    if (old === undefined || next === undefined) return null
    if (old.height >= next.height) {
      undone.push(old)
      left = old.block.header.previousHash
    }
    if (next.height >= old.height) {
      applied.unshift(next)
      right = next.block.header.previousHash
    }
  }
  return { undone, applied }
}

export const paymentsOf = (blocks: readonly StoredBlock[]): readonly Payment[] =>
  blocks.flatMap(({ block }) => block.payments)

/** A block and its ancestors, the latest first. */
export function* branchFrom({ blocks }: Blockchain, tip: BlockHash): Generator<readonly [BlockHash, StoredBlock]> {
  for (let hash = tip, stored = blocks.get(hash); stored !== undefined; stored = blocks.get(hash)) {
    yield [hash, stored]
    hash = stored.block.header.previousHash
  }
}

export const headersTo = (chain: Blockchain, tip: BlockHash, countMax = Infinity): HeaderBranch => {
  const headers: ChainedHeader[] = []
  for (const [hash, { block, height, chainWork }] of branchFrom(chain, tip)) {
    headers.push({ hash, header: block.header, height, chainWork })
    if (headers.length === countMax) break
  }
  return headers.reverse()
}

/** Just enough headers to validate the next one. */
export const latestHeadersTo = (chain: Blockchain, tip: BlockHash, { adjustment }: ConsensusParameters): HeaderBranch =>
  headersTo(chain, tip, Math.max(adjustment.periodBlocks, medianTimeSpan))
