// Checks that Merkle proofs (RFC 6962) verify exactly when they should, for every tree of up to 33 leaves.

import { describe, expect, test } from 'vitest'
import {
  leafHash,
  type MerkleProof,
  parentHash,
  proveConsistency,
  proveInclusion,
  treeHash,
  verifyConsistency,
  verifyInclusion,
} from '../../../../src/algorithms/crypto/merkle-tree.ts'
import { toHex, utf8Encode } from '../../../../src/engine/core/bytes.ts'
import { merkleTrees } from '../../../conformance/merkle-proofs.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'

testGroundTruth('Certificate Transparency’s vectors', merkleTrees)

/** One more than a power of two, so that lonely right edges of every height occur. */
const sizeMax = 33

describe('every tree up to 33 leaves', () => {
  test('has inclusion proofs that fail for any other leaf, index, size or root', () => {
    for (const { size, leaves, root } of trees) {
      for (const [index, leaf] of leaves.entries()) {
        const claim = { leafHash: leaf, index, size, root, proof: proveInclusion(leaves, index) }
        expect(verifyInclusion(claim)).toBe(true)
        expect(verifyInclusion({ ...claim, leafHash: stranger })).toBe(false)
        expect(verifyInclusion({ ...claim, root: stranger })).toBe(false)
        for (const other of [-1, size, ...leaves.keys()].filter(other => other !== index)) {
          expect(verifyInclusion({ ...claim, index: other })).toBe(false)
        }
        for (const bent of bends(claim.proof)) expect(verifyInclusion({ ...claim, proof: bent })).toBe(false)
      }
    }
  })

  test('has consistency proofs only for its own prefixes', () => {
    for (const { size: newSize, leaves, root: newRoot } of trees) {
      for (const { size: oldSize, root: oldRoot } of trees.slice(0, newSize)) {
        const claim = { oldSize, oldRoot, newSize, newRoot, proof: proveConsistency(leaves, oldSize) }
        expect(verifyConsistency(claim)).toBe(true)
        expect(verifyConsistency({ ...claim, oldRoot: stranger })).toBe(false)
        expect(verifyConsistency({ ...claim, newRoot: stranger })).toBe(false)
        for (const bent of bends(claim.proof)) expect(verifyConsistency({ ...claim, proof: bent })).toBe(false)
      }
    }
  })

  test('needs no more than one hash for each level', () => {
    for (const { size, leaves } of trees) {
      const height = Math.ceil(Math.log2(size))
      for (const index of leaves.keys()) expect(proveInclusion(leaves, index).length).toBeLessThanOrEqual(height)
    }
  })
})

describe('a proof', () => {
  test('supports tree sizes beyond 32 bits', () => {
    // The last leaf of an odd tree stands alone up to the root's left neighbor: one hash proves it.
    const root = parentHash(stranger, leafHash(utf8Encode('last')))
    const claim = { leafHash: leafHash(utf8Encode('last')), index: 2 ** 40, size: 2 ** 40 + 1, root, proof: [stranger] }
    expect(verifyInclusion(claim)).toBe(true)
    expect(verifyInclusion({ ...claim, index: 0 })).toBe(false)
  })

  test.each([Number.NaN, 0.5, -1, 2 ** 53, Number.POSITIVE_INFINITY])('is invalid for leaf index %d', index => {
    expect(verifyInclusion({ leafHash: stranger, index, size: 2 ** 53, root: stranger, proof: [] })).toBe(false)
  })

  test('cannot pass off an inner node as a leaf (RFC 6962 §2.1)', () => {
    const [left, right] = [utf8Encode('left'), utf8Encode('right')].map(leafHash) as [Uint8Array, Uint8Array]
    const forged = leafHash(new Uint8Array([...left, ...right]))
    expect(toHex(forged)).not.toBe(toHex(treeHash([left, right])))
  })

  test('cannot be created for a nonexistent leaf or prefix', () => {
    expect(() => proveInclusion([stranger], 1)).toThrow('the leaf is in the tree')
    expect(() => proveConsistency([stranger], 0)).toThrow('the old tree has a leaf')
    expect(() => proveConsistency([stranger], 2)).toThrow('no larger than the new one')
  })
})

const stranger = leafHash(utf8Encode('stranger'))
const trees = Array.from({ length: sizeMax }, (_, before) => {
  const leaves = Array.from({ length: before + 1 }, (_, index) => leafHash(Uint8Array.of(index)))
  return { size: before + 1, leaves, root: treeHash(leaves) }
})

/** The same proof, wrong in each way there is: longer, shorter, a hash changed, a hash cut, two hashes swapped. */
function bends(proof: MerkleProof): MerkleProof[] {
  return [
    [stranger, ...proof],
    [...proof, stranger],
    [...proof, Uint8Array.of()],
    ...proof.map((_, at) => proof.toSpliced(at, 1)),
    ...proof.map((_, at) => proof.with(at, stranger)),
    ...proof.map((hash, at) => proof.with(at, hash.subarray(0, 31))),
    ...(proof.length > 1 ? [proof.toReversed()] : []),
  ]
}
