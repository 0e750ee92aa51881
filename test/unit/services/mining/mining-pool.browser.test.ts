// A pool of real workers in Chromium must find the same nonce as a single loop.

import { afterAll, describe, expect, test } from 'vitest'
import { noBlockHash } from '../../../../src/algorithms/blockchain/block-hash.ts'
import { bitsForWork } from '../../../../src/algorithms/blockchain/difficulty.ts'
import { findNonce } from '../../../../src/algorithms/blockchain/nonce-search.ts'
import { MiningPool } from '../../../../src/services/mining/mining-pool.ts'

const pool = new MiningPool(3)
afterAll(() => pool.close())

const headerOf = (time: number, work: number) => ({
  version: 1,
  previousHash: noBlockHash,
  merkleRoot: noBlockHash,
  time,
  bits: bitsForWork(work),
  nonce: 0,
})

describe('a pool of three workers', () => {
  test('finds the first nonce, whichever worker is fastest', async () => {
    for (const [time, work] of [1, 50, 200_000, 300_000].entries()) {
      const header = headerOf(time, work + 1)
      expect(await pool.mine(header)).toEqual(findNonce(header))
    }
  })

  test('reports progress, stops on request, and can mine again', async () => {
    const stop = new AbortController()
    const progress: number[] = []
    const onProgress = (triedNonces: number) => {
      progress.push(triedNonces)
      if (progress.length === 5) stop.abort()
    }
    expect(await pool.mine(headerOf(0, 2 ** 50), { signal: stop.signal, onProgress })).toBeNull()
    expect(progress.length).toBeLessThanOrEqual(7) // the other two workers finish their ranges
    expect(progress).toEqual(progress.map((_, index) => (index + 1) * 2 ** 16))
    expect(await pool.mine(headerOf(0, 50))).not.toBeNull()
  })

  test('pauses for the requested time after each range', async () => {
    const resting = new MiningPool(1, () => 1_000)
    let ranges = 0
    const isFirstOver = new Promise<void>(resolve => {
      const onProgress = () => resolve(void ranges++)
      void resting.mine(headerOf(0, 2 ** 50), { onProgress })
    })
    await isFirstOver
    await new Promise(resolve => setTimeout(resolve, 500))
    expect(ranges).toBe(1)
    resting.close()
  })

  test('makes progress on one search while another is running', async () => {
    const stop = new AbortController()
    const endless = pool.mine(headerOf(0, 2 ** 50), { signal: stop.signal })
    const header = headerOf(1, 300_000)
    expect(await pool.mine(header)).toEqual(findNonce(header))
    stop.abort()
    expect(await endless).toBeNull()
  })
})
