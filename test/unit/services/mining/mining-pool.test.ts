// Searches of a mining pool settle when its workers fail, or when they are stopped before their turn.

import { afterEach, expect, it, vi } from 'vitest'
import { blockHeader } from '../../../../src/algorithms/blockchain/block-header.ts'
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

it('a worker failure rejects all current and future searches', async () => {
  const pool = poolWhoseWorker('fails')
  const results = await Promise.allSettled([pool.mine(header), pool.mine(header)])
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'rejected'])
  await expect(pool.mine(header)).rejects.toThrow('blocked')
})

it('a search that is stopped before its turn has no result', async () => {
  const pool = poolWhoseWorker('works')
  const controller = new AbortController()
  const searches = [pool.mine(header, { signal: controller.signal }), pool.mine(header, { signal: controller.signal })]
  controller.abort()
  expect(await Promise.all(searches)).toEqual([null, null])
})
