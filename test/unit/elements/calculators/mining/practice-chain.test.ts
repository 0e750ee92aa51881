// Changing an old payment invalidates its block and all later ones until each is mined again.

import { expect, test } from 'vitest'
import { findNonce } from '../../../../../src/algorithms/blockchain/nonce-search.ts'
import {
  headerToMine,
  initialChain,
  type PracticeBlock,
  problemOf,
  withPayment,
} from '../../../../../src/elements/calculators/mining/practice-chain.ts'

const work = 1_000
const problems = (chain: readonly PracticeBlock[]) => chain.map((_, index) => problemOf(chain, index))
const mined = (chain: readonly PracticeBlock[], index: number) =>
  chain.with(index, { ...chain[index]!, header: findNonce(headerToMine(chain, index, work))! })

test('changing an old payment requires mining its block and all later ones again', () => {
  let chain = initialChain(['a', 'b', 'c'], work)
  expect(problems(chain)).toEqual([null, null, 'tooLittleWork'])
  chain = mined(chain, 2)
  expect(problems(chain)).toEqual([null, null, null])
  chain = withPayment(chain, 0, 'A')
  expect(problems(chain)).toEqual(['tooLittleWork', 'wrongPreviousHash', 'invalidAncestor'])
  chain = mined(chain, 0)
  expect(problems(chain)).toEqual([null, 'wrongPreviousHash', 'invalidAncestor'])
  chain = mined(chain, 1)
  expect(problems(chain)).toEqual([null, null, 'wrongPreviousHash'])
  expect(problems(mined(chain, 2))).toEqual([null, null, null])
})
