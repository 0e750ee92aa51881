// Compares strategies for the proof-of-stake challenge over many seeds.

// @module-tag full

import { describe, expect, it } from 'vitest'
import type { GameNumber } from '../../../../src/services/challenges/challenge.ts'
import { playOut } from '../../../../src/services/challenges/play-out.ts'
import { forksOf, stakeChallenge } from '../../../../src/services/challenges/proof-of-stake/challenge.ts'
import { type ForkResult, gainOf, type StakeParts } from '../../../../src/services/challenges/proof-of-stake/rules.ts'
import type { StakeSeat } from '../../../../src/services/challenges/proof-of-stake/seat.ts'
import type { Strategy } from '../../../../src/services/challenges/table.ts'
import { meanOf, seeds, setupOf } from './contract.ts'

const both: Strategy<StakeParts> = () => 'both'
const firstSeen: Strategy<StakeParts> = seat => (seat as StakeSeat).firstSeen

/** One person against bots. */
const gamesOf = (game: GameNumber, strategy: Strategy<StakeParts>) =>
  seeds(20).map(seed => forksOf(playOut(stakeChallenge, setupOf(stakeChallenge, game, 1, seed), strategy)))

const scoreOf = (forks: readonly ForkResult[]) =>
  forks.flatMap(({ validators }) => validators[0] ?? []).reduce((sum, own) => sum + gainOf(own), 0)

const conflictShareOf = (games: readonly ForkResult[][]) =>
  meanOf(games.flat().map(({ finalized }) => Number(finalized === 'both')))

describe('strategies in the proof-of-stake challenge', () => {
  it('pays best for attesting to both without slashing, which finalizes both branches', () => {
    const greedy = gamesOf(1, both)
    const honest = gamesOf(1, firstSeen)
    for (const [index, forks] of greedy.entries()) {
      expect(scoreOf(forks), `seed ${index + 1}`).toBeGreaterThan(scoreOf(honest[index] ?? []))
      expect(conflictShareOf([forks]), `seed ${index + 1}`).toBeGreaterThan(0)
    }
    expect(conflictShareOf(greedy)).toBeGreaterThan(1.5 * conflictShareOf(honest))
  })

  it('makes attesting to both a loss with slashing, and the bots stop', () => {
    const honest = gamesOf(2, firstSeen)
    const greedy = gamesOf(2, both)
    expect(Math.max(...greedy.map(scoreOf))).toBeLessThan(0)
    expect(meanOf(honest.map(scoreOf))).toBeGreaterThan(0)
    expect(conflictShareOf(honest)).toBe(0)
    const later = honest.flatMap(forks => forks.slice(1)).flatMap(({ validators }) => validators)
    expect(later.map(({ choice }) => choice)).not.toContain('both')
  })
})
