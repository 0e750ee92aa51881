// Explores all event orders of three servers up to a depth, which must reveal violations in Raft's mutants and none in
// the correct protocol.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { exploreLab } from '../../../../src/lab/state-space-exploration.ts'
import lab from '../../../../src/protocols/raft/lab.ts'
import { safety } from '../../../../src/protocols/raft/properties/constructors.ts'

/** Without pre-vote, an election takes fewer events. */
const options = { preVote: false }
const unlimited = { nodeCount: 3, crashes: 0, messagesInFlightMax: Infinity, stateConstraint: () => true }

describe('all event orders of three servers', { timeout: 30_000 }, () => {
  test.each([
    { mutant: 'acceptsHalfAsMajority', property: 'election-safety', depth: 2 },
    { mutant: 'votesTwice', property: 'one-vote-per-term', depth: 5 },
    { mutant: 'forgetsTermAfterCrash', property: 'monotonic-terms', depth: 4, crashes: 1 },
  ])(
    '[$property] contain a violation by $mutant within $depth events after the starts',
    ({ mutant, property, ...bounds }) => {
      const { verdict } = exploreLab(lab, { ...unlimited, mutant, options, ...bounds })
      expect(verdict).toMatchObject({ type: 'violated', property })
      const { verdict: before } = exploreLab(lab, { ...unlimited, mutant, options, ...bounds, depth: bounds.depth - 1 })
      expect(before.type).toBe('unknown')
    },
  )

  test('contain no violation by the correct protocol within the depth, with and without a crash', () => {
    for (const crashes of [0, 1]) {
      expect(exploreLab(lab, { ...unlimited, depth: 6, options, crashes }).verdict).toEqual({
        type: 'unknown',
        reason: 'depth',
      })
    }
  })
})

describe('the default bounds', { timeout: 60_000 }, () => {
  const options = { preVote: false, checkQuorum: false }

  test('reach a second leader after the first commits an entry and crashes', () => {
    const noSecondLeader = safety({
      id: 'X1',
      description: 'No leader follows one that crashed after a commit.',
      memory: () => ({ committedBy: null as PeerId | null, hasCrashed: false }),
      check(memory, event, cluster) {
        const leader = cluster.members.find(member => cluster.node(member)?.role.type === 'leader')
        if (leader !== undefined && cluster.node(leader)!.commitIndex > 0) memory.committedBy ??= leader
        if (event.type === 'fault' && event.fault.type === 'crash')
          memory.hasCrashed ||= event.fault.node === memory.committedBy
        return !memory.hasCrashed || leader === undefined || `${leader} is the second leader`
      },
    })
    const { verdict } = exploreLab({ ...lab, properties: [noSecondLeader] }, { nodeCount: 3, options })
    expect(verdict).toMatchObject({ type: 'violated', property: 'X1' })
  })

  test('[leader-completeness] reveal that a server without the committed entry wins an election if voters do not compare logs', () => {
    const { verdict } = exploreLab(lab, { nodeCount: 3, mutant: 'skipsUpToDateCheck', options, crashes: 0 })
    expect(verdict).toMatchObject({ type: 'violated', property: 'leader-completeness' })
  })
})
