// Runs nonce searches in workers to keep the page responsive. All other jobs run on the main thread.

import type { BlockHeader } from '../../algorithms/blockchain/block-header.ts'
import type { JobDefinition } from '../../engine/core/protocol.ts'
import { loadOnce } from '../../network/base/async/load-once.ts'

const loadMiner = loadOnce(async () => (await import('../mining/page-miner.ts')).pageMiner)
const miningNodes = new Set<object>()

/** Returns null if the job must run on the main thread. A node's next search cancels this one, which then never resolves. */
export function runInWorkers(
  node: object,
  job: object,
  { worker }: JobDefinition<any, unknown>,
): Promise<unknown> | null {
  if (worker !== 'miner' || typeof Worker === 'undefined') return null
  const { header } = job as { readonly header: BlockHeader }
  miningNodes.add(node)
  return loadMiner().then(miner => miner.findNonce(node, header))
}

/** Call this when the node crashes or is removed. */
export function abandonJobs(node: object): void {
  if (miningNodes.delete(node)) void loadMiner().then(miner => miner.abandon(node))
}
