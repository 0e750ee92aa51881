// Checks that election times and split-vote rates of this implementation match the thesis. The tests use simulated runs
// by seed, compared within 3 % or within three standard errors.

// @module-tag full

import { describe, expect, test } from 'vitest'
import lab from '../../../../src/protocols/raft/lab.ts'
import {
  type ElectionSettings,
  elections,
  type SplitVoteSettings,
  splitVote,
} from '../../../../src/protocols/raft/paper-reproductions.ts'
import {
  checkElections,
  checkSplitVotes,
  meanElectionMs,
  raftElections,
  splitVoteCases,
} from '../../../conformance/elections.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'

const thesis: ElectionSettings = {
  servers: 5,
  down: 0,
  electionTimeoutMs: [300, 600],
  latencyMs: [30, 40],
  preVote: false,
}
const formula: SplitVoteSettings = { servers: 5, down: 0, electionTimeoutMs: [150, 300], latencyMs: 15 }

describe('election time (thesis §9.3)', { timeout: 60_000 }, () => {
  test.each([0, 1])('differs by at most three percent from the thesis with %i of five servers down', down => {
    const settings = { ...thesis, down }
    const meanMs = elections.published(settings).meanMs!
    expect(checkElections([{ name: 'mean', settings, meanMs }])).toEqual([{ type: 'right', name: 'mean' }])
  })

  test('increases with each server that is down, and with pre-vote by one round trip', () => {
    const [none, one, two] = [0, 1, 2].map(down => meanElectionMs({ ...thesis, down }, 1_000)) as [
      number,
      number,
      number,
    ]
    expect(one).toBeGreaterThan(none)
    expect(two).toBeGreaterThan(one)
    expect(meanElectionMs({ ...thesis, preVote: true }, 1_000)).toBeGreaterThan(none + 50)
  })

  test('has no result without a running majority', () => {
    expect(elections.measure({ ...thesis, down: 3 }, 1)).toEqual({})
  })

  test('has no published value for other clusters, timeouts or networks', () => {
    expect(elections.published({ ...thesis, down: 2 })).toEqual({})
    expect(elections.published({ ...thesis, servers: 7 })).toEqual({})
    expect(elections.published({ ...thesis, electionTimeoutMs: [150, 300] })).toEqual({})
    expect(elections.published({ ...thesis, latencyMs: [30, 41] })).toEqual({})
    expect(elections.published({ ...thesis, preVote: true })).toEqual({})
  })
})

describe('split-vote rate (thesis §9.3)', { timeout: 60_000 }, () => {
  test('is within three standard errors of the formula', () => {
    expect(checkSplitVotes(splitVoteCases).filter(({ type }) => type !== 'right')).toEqual([])
  })

  test('has no published value if the latency exceeds the range of the timeouts', () => {
    expect(splitVote.published({ ...formula, latencyMs: 151 })).toEqual({})
    expect(splitVote.published({ ...formula, electionTimeoutMs: [150, 150] })).toEqual({})
    expect(splitVote.published({ ...formula, down: 3 })).toEqual({})
  })
})

test('the lab lists both reproductions', async () => {
  expect((await lab.papers!()).papers.map(({ name }) => name)).toEqual(['elections', 'split-vote'])
})

testGroundTruth('the published values of the thesis', raftElections)
