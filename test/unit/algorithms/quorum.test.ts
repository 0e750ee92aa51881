// Tests the laws of majority and joint quorums on random votes.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  hasJointQuorum,
  hasQuorum,
  type JointQuorum,
  jointQuorumValue,
  majority,
  quorumValue,
  type Voters,
} from '../../../src/algorithms/quorum.ts'
import type { PeerId } from '../../../src/engine/core/ids.ts'
import { quorums } from '../../conformance/quorums.ts'
import { testGroundTruth } from '../../support/ground-truth.ts'

testGroundTruth('etcd’s quorum cases', quorums)

describe('a majority', () => {
  test('intersects every other majority', () => {
    for (let voterCount = 1; voterCount <= 7; voterCount++) {
      const majorities = subsets(voterCount).filter(subset => bitCount(subset) >= majority(voterCount))
      for (const one of majorities) for (const other of majorities) expect(one & other).not.toBe(0)
    }
  })

  test('is the smallest size that guarantees intersection', () => {
    for (let voterCount = 1; voterCount <= 100; voterCount++) {
      expect(2 * (majority(voterCount) - 1)).toBeLessThanOrEqual(voterCount)
    }
  })
})

describe('the quorum value', () => {
  test('is the greatest index that a majority holds', () => {
    fc.assert(
      fc.property(anyVoters, anyIndexes, (voters, indexes) => {
        const held = (index: number): boolean =>
          voters.filter(voter => (indexes.get(voter) ?? 0) >= index).length >= majority(voters.length)
        fc.pre(voters.length > 0)
        const committed = quorumValue(voters, voter => indexes.get(voter))
        expect(held(committed)).toBe(true)
        expect(held(committed + 1)).toBe(false)
      }),
    )
  })

  test('is infinite without voters', () => {
    expect(quorumValue([], () => 5)).toBe(Number.POSITIVE_INFINITY)
  })

  test('never decreases when a voter acknowledges more', () => {
    fc.assert(
      fc.property(anyQuorum, anyIndexes, anyVoter, fc.nat(9), (quorum, indexes, voter, more) => {
        const before = jointQuorumValue(quorum, peer => indexes.get(peer))
        const later = new Map(indexes).set(voter, (indexes.get(voter) ?? 0) + more)
        expect(jointQuorumValue(quorum, peer => later.get(peer))).toBeGreaterThanOrEqual(before)
      }),
    )
  })

  test('of a joint quorum is held by a majority of each half', () => {
    fc.assert(
      fc.property(anyQuorum, anyIndexes, (quorum, indexes) => {
        const committed = jointQuorumValue(quorum, peer => indexes.get(peer))
        for (const half of [quorum.incoming, quorum.outgoing]) {
          expect(quorumValue(half, peer => indexes.get(peer))).toBeGreaterThanOrEqual(committed)
        }
      }),
    )
  })

  test('is unchanged by joining a quorum with itself or with an empty one', () => {
    fc.assert(
      fc.property(anyVoters, anyIndexes, (voters, indexes) => {
        const alone = quorumValue(voters, peer => indexes.get(peer))
        for (const outgoing of [voters, []]) {
          expect(jointQuorumValue({ incoming: voters, outgoing }, peer => indexes.get(peer))).toBe(alone)
        }
      }),
    )
  })

  test('does not depend on the order of the voters', () => {
    fc.assert(
      fc.property(anyVoters, anyIndexes, (voters, indexes) => {
        const acknowledgedBy = (peer: PeerId): number | undefined => indexes.get(peer)
        expect(quorumValue(voters.toReversed(), acknowledgedBy)).toBe(quorumValue(voters, acknowledgedBy))
      }),
    )
  })
})

describe('a vote', () => {
  test('stays won when more votes arrive', () => {
    fc.assert(
      fc.property(anyQuorum, anyVoters, anyVoters, (quorum, votes, lateVotes) => {
        fc.pre(hasJointQuorum(quorum, voter => votes.includes(voter)))
        expect(hasJointQuorum(quorum, voter => votes.includes(voter) || lateVotes.includes(voter))).toBe(true)
      }),
    )
  })

  test('is never won by two candidates, even if one counts the joint quorum and the other only one half of it', () => {
    fc.assert(
      fc.property(anyQuorum, anyVoters, (quorum, votes) => {
        fc.pre(quorum.incoming.length > 0)
        const forOne = hasJointQuorum(quorum, voter => votes.includes(voter))
        const forOther = hasQuorum(quorum.incoming, voter => !votes.includes(voter))
        expect([forOne, forOther]).not.toEqual([true, true])
      }),
    )
  })

  test('is unchanged by joining a quorum with itself or with an empty one', () => {
    fc.assert(
      fc.property(anyVoters, anyVoters, (voters, votes) => {
        const alone = hasQuorum(voters, voter => votes.includes(voter))
        for (const outgoing of [voters, []]) {
          expect(hasJointQuorum({ incoming: voters, outgoing }, voter => votes.includes(voter))).toBe(alone)
        }
      }),
    )
  })
})

const peers = 'abcdefghi'.split('') as PeerId[]
const anyVoter = fc.constantFrom(...peers)
const anyVoters: fc.Arbitrary<Voters> = fc.subarray(peers)
const anyQuorum: fc.Arbitrary<JointQuorum> = fc.record({ incoming: anyVoters, outgoing: anyVoters })
const anyIndexes = fc.array(fc.tuple(anyVoter, fc.nat(20))).map(entries => new Map(entries))

const subsets = (count: number): number[] => Array.from({ length: 2 ** count }, (_, subset) => subset)
const bitCount = (bits: number): number => (bits === 0 ? 0 : (bits & 1) + bitCount(bits >> 1))
