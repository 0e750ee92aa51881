// Tests when a page mines for its nodes, using real workers in Chromium.

import { expect, test, vi } from 'vitest'
import { noBlockHash } from '../../../../src/algorithms/blockchain/block-hash.ts'
import { type BlockHeader, hashOfHeader, meetsTarget } from '../../../../src/algorithms/blockchain/block-header.ts'
import { bitsForWork, targetOf } from '../../../../src/algorithms/blockchain/difficulty.ts'
import { PageMiner } from '../../../../src/services/mining/page-miner.ts'

const headerOf = (time: number, work: number): BlockHeader => ({
  version: 1,
  previousHash: noBlockHash,
  merkleRoot: noBlockHash,
  time,
  bits: bitsForWork(work),
  nonce: 0,
})
const isFound = (header: BlockHeader): boolean => meetsTarget(hashOfHeader(header), targetOf(header.bits)!)

test('mines for several nodes at once, and gives up a search when the node begins another', async () => {
  const miner = new PageMiner()
  const [ann, bob] = [{}, {}]
  const results: BlockHeader[] = []
  void miner.findNonce(ann, headerOf(0, 2 ** 50)).then(header => results.push(header))
  void miner.findNonce(bob, headerOf(1, 2 ** 50)).then(header => results.push(header))
  expect(isFound(await miner.findNonce(ann, headerOf(2, 1_000)))).toBe(true)
  miner.abandon(ann)
  miner.abandon(bob)
  expect(results).toEqual([])
})

test('uses less CPU while the page is hidden', () => {
  const miner = new PageMiner()
  expect(miner.isThrottled).toBe(false)
  vi.spyOn(document, 'hidden', 'get').mockReturnValue(true)
  expect(miner.isThrottled).toBe(true)
  vi.restoreAllMocks()
})

test('tries no nonces while stopped, and then resumes the same searches', async () => {
  const miner = new PageMiner()
  miner.stop('user')
  const search = miner.findNonce({}, headerOf(0, 1_000))
  await new Promise(resolve => setTimeout(resolve, 200))
  expect(miner.triedNonces).toBe(0)
  miner.resume('user')
  expect(isFound(await search)).toBe(true)
  expect(miner.triedNonces).toBeGreaterThan(0)
})
