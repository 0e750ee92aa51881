// Tests Bitcoin's block rules against real blocks, and on edge cases that a chain rarely reaches.

import { describe, expect, test } from 'vitest'
import { type BlockHash, noBlockHash, toBlockHash } from '../../../../src/algorithms/blockchain/block-hash.ts'
import { hashOfHeader, meetsTarget } from '../../../../src/algorithms/blockchain/block-header.ts'
import {
  adjustedBits,
  bitcoinAdjustment,
  bitsForWork,
  compactBits,
  targetOf,
  workFor,
} from '../../../../src/algorithms/blockchain/difficulty.ts'
import { medianTimePast } from '../../../../src/algorithms/blockchain/median-time-past.ts'
import { merkleBranch, merkleRoot, rootOfBranch } from '../../../../src/algorithms/blockchain/merkle-root.ts'
import { findNonce } from '../../../../src/algorithms/blockchain/nonce-search.ts'
import { blockchains } from '../../../conformance/blockchain.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'

testGroundTruth('Bitcoin’s blocks', blockchains)

const hashes = (...names: readonly number[]): readonly BlockHash[] =>
  names.map(name => toBlockHash(new Uint8Array(32).fill(name)))

describe('a compact target', () => {
  test('decodes as in Bitcoin Core, even with a small exponent', () => {
    const read = [0x01123456, 0x02123456, 0x03123456, 0x04123456, 0x05009234, 0x20123456].map(targetOf)
    expect(read).toEqual([0x12n, 0x1234n, 0x123456n, 0x12345600n, 0x92340000n, 0x123456n << 232n])
  })

  test('is invalid if it is zero, negative or too large', () => {
    expect([0, 0x01003456, 0x04923456, 0x01fedcba, 0xff123456].map(targetOf)).toEqual([null, null, null, null, null])
  })

  test('is encoded without setting the sign bit', () => {
    for (const target of [1n, 0x7fn, 0x80n, 0x8000n, 0x800000n, 0xffffn << 208n])
      expect(targetOf(compactBits(target))).toBe(target)
  })

  test('determines the expected amount of work', () => {
    expect([2, 100, 1_000_000].map(work => Number(workFor(targetOf(bitsForWork(work))!)))).toEqual([2, 100, 1_000_000])
  })
})

test('retargeting changes the target by at most a factor of four', () => {
  const adjusted = (days: number) => {
    const bits = adjustedBits({ bits: 0x1c05a3f4, firstTime: 0, lastTime: days * 86_400 }, bitcoinAdjustment)
    return Number((targetOf(bits)! * 100n) / targetOf(0x1c05a3f4)!)
  }
  expect([0, 1, 7, 14, 28, 100].map(adjusted)).toEqual(
    [25, 25, 50, 100, 200, 400].map(percent => expect.closeTo(percent, -0.5)),
  )
})

test('the median of eleven timestamps tolerates five outliers', () => {
  expect(medianTimePast([])).toBe(0)
  expect(medianTimePast([7, 5])).toBe(7)
  expect(medianTimePast([99, 1, 2, 3, 4, 5, 6, 900, 901, 902, 903, 904])).toBe(6)
})

describe('the Merkle root', () => {
  test('can be derived from each transaction and its branch, but not from another transaction', () => {
    for (let count = 1; count <= 9; count++) {
      const ids = hashes(...Array.from({ length: count }, (_, index) => index + 1))
      const root = merkleRoot(ids)
      for (const [index, id] of ids.entries()) {
        const branch = merkleBranch(ids, index)
        expect(rootOfBranch(id, index, branch)).toBe(root)
        expect(rootOfBranch(hashes(99)[0]!, index, branch)).not.toBe(root)
      }
    }
  })

  test('is rejected for a list with a duplicated tail (CVE-2012-2459)', () => {
    expect(merkleRoot(hashes(1, 2, 3))).not.toBeNull()
    expect(merkleRoot(hashes(1, 2, 3, 3))).toBeNull()
    expect(merkleRoot(hashes(1, 2, 3, 4, 5, 6, 5, 6))).toBeNull()
  })
})

describe('mining', () => {
  const bits = bitsForWork(50)
  const header = { version: 1, previousHash: hashes(0)[0]!, merkleRoot: hashes(1)[0]!, time: 1, bits, nonce: 0 }
  const isFound = (nonce: number) => meetsTarget(hashOfHeader({ ...header, nonce }), targetOf(bits)!)
  const nonces = Array.from({ length: 500 }, (_, nonce) => nonce).filter(isFound)

  test('finds each nonce whose hash meets the target', () => {
    const found: number[] = []
    for (let first = 0; first < 500; first = found.at(-1)! + 1) {
      const next = findNonce(header, { first, count: 500 - first })
      if (next === null) break
      found.push(next.nonce)
    }
    expect(nonces.length).toBeGreaterThan(2)
    expect(found).toEqual(nonces)
  })

  test('finds nothing if the range has no valid nonce or the target is impossible', () => {
    expect(findNonce(header, { first: 0, count: nonces[0]! })).toBeNull()
    expect(findNonce({ ...header, bits: 0 })).toBeNull()
  })

  test('finds the nonce of Bitcoin’s first block', () => {
    const merkleRoot = '4a5e1e4baab89f3a32518a88c31bc87f618f76673e2cc77ab2127b7afdeda33b'
    const genesis = { ...header, previousHash: noBlockHash, merkleRoot, time: 1_231_006_505, bits: 0x1d00_ffff }
    expect(findNonce(genesis, { first: 2_083_236_800, count: 1_000 })?.nonce).toBe(2_083_236_893)
  })
})
