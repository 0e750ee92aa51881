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

test('a copy of real blocks breaks when it is edited, and is whole again once the edit is undone', () => {
  // The text of a copied block is not what its Merkle root was computed from.
  const real = mined(initialChain(['a', 'b', 'c'], work), 2)
    .slice(1)
    .map(block => ({ ...block, payment: 'summary' }))
  expect(problems(real)).toEqual([null, null])
  const edited = withPayment(real, 0, 'forged', real[0])
  expect(problems(edited)).toEqual(['tooLittleWork', 'wrongPreviousHash'])
  expect(headerToMine(edited, 0)).toEqual({ ...edited[0]?.header, nonce: 0 })
  expect(withPayment(edited, 0, 'summary', real[0])).toEqual(real)
})
