// Searches of a mining pool settle when its workers are blocked, or when they are stopped before their turn.

import { afterEach, expect, it, vi } from 'vitest'
import { blockHeader } from '../../../../src/algorithms/blockchain/block-header.ts'
import { allNonces, findNonce } from '../../../../src/algorithms/blockchain/nonce-search.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { MiningPool } from '../../../../src/services/mining/mining-pool.ts'

const header = blockHeader.sample(new SeededRandom(1))
afterEach(() => vi.unstubAllGlobals())

/** Its only worker finds no nonce. */
function poolWhoseWorker(behaviour: 'works' | 'fails'): MiningPool {
  class FakeWorker {
    onmessage = (_event: object) => {}
    onerror = (_event: object) => {}
    postMessage(): void {
      setTimeout(() => (behaviour === 'works' ? this.onmessage({ data: null }) : this.onerror({ message: 'blocked' })))
    }
  }
  vi.stubGlobal('Worker', FakeWorker)
  return new MiningPool(1)
}

it('searches on the page if its worker fails to load', async () => {
  const pool = poolWhoseWorker('fails')
  const easy = { ...header, bits: 0x2000ffff }
  const expected = findNonce(easy, allNonces)
  expect(expected).not.toBeNull()
  expect(await Promise.all([pool.mine(easy), pool.mine(easy)])).toEqual([expected, expected])
})

it('a search that is stopped before its turn has no result', async () => {
  const pool = poolWhoseWorker('works')
  const controller = new AbortController()
  const searches = [pool.mine(header, { signal: controller.signal }), pool.mine(header, { signal: controller.signal })]
  controller.abort()
  expect(await Promise.all(searches)).toEqual([null, null])
})
