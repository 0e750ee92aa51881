// Headers-first synchronization fetches a peer's headers and then the blocks of a heavier branch in batches.

import { type BlockHash, type BlockHeader, hashOfHeader, locatorOf, type UnspentOutput } from '../../algorithms.ts'
import type { CallContext, PeerId, Roles } from '../../protocol.ts'
import { headersTo } from './blockchain.ts'
import type { ProofOfWorkDecisions } from './decision-functions.ts'
import type { ConsensusParameters } from './header-branch.ts'
import type { nonceSearch } from './mining.ts'
import type { ProofOfWorkOptions } from './options.ts'
import { type Blockchain, blocksPerMessageMax, headersPerMessageMax, type ProofOfWork } from './schemas.ts'

/** The progress of a download, kept with each pending call. */
interface Downloads {
  /** The headers from earlier batches. */
  readonly getHeaders: readonly BlockHeader[]
  /** The blocks to request next. */
  readonly getBlocks: readonly BlockHash[]
}
export type NodeContext = CallContext<ProofOfWork, ProofOfWorkOptions & ChainSetup, ProofOfWorkDecisions, Downloads>

export interface ChainSetup {
  readonly parameters: ConsensusParameters
  readonly roles: Roles<'fullNode' | 'lightClient'>
  readonly nonces: ReturnType<typeof nonceSearch>
  /** Coins that exist before the first block. All nodes must agree on them. */
  readonly genesisOutputs: readonly UnspentOutput[]
}

export function requestHeaders(peer: PeerId, chain: Blockchain, ctx: NodeContext): void {
  ctx.call(peer, { type: 'getHeaders', locator: locatorOf(headersTo(chain, chain.tip)) }, [])
}

/**
 * Continues after the last header received, because a deep fork may overtake our chain only in a later batch. A peer stores at
 * most `storedBlocksMax` blocks, which bounds how many headers a malicious node can make us hold.
 */
export function requestNextHeaders(
  peer: PeerId,
  earlier: readonly BlockHeader[],
  batch: readonly BlockHeader[],
  storedBlocksMax: number,
  ctx: NodeContext,
): void {
  const headers = [...earlier, ...batch]
  if (batch.length < headersPerMessageMax || headers.length >= storedBlocksMax) return
  ctx.call(peer, { type: 'getHeaders', locator: [hashOfHeader(batch.at(-1)!)] }, headers)
}

export function requestBlocks(peer: PeerId, hashes: readonly BlockHash[], ctx: NodeContext): void {
  ctx.call(peer, { type: 'getBlocks', hashes: hashes.slice(0, blocksPerMessageMax) }, hashes.slice(blocksPerMessageMax))
}
