// Plays the proof-of-work challenge over many seeds, to check that it teaches its lesson.

// @module-tag full

import { describe, expect, it } from 'vitest'
import type { GameNumber } from '../../../../src/services/challenges/challenge.ts'
import { playOut } from '../../../../src/services/challenges/play-out.ts'
import {
  proofOfWorkChallenge as challenge,
  resultOf,
} from '../../../../src/services/challenges/proof-of-work/challenge.ts'
import type { HonestSeat } from '../../../../src/services/challenges/proof-of-work/honest-seat.ts'
import type { WorkParts } from '../../../../src/services/challenges/proof-of-work/rules.ts'
import { lostShareOf, totalOf } from '../../../../src/services/challenges/proof-of-work/verdict.ts'
import { seeds, setupOf } from './contract.ts'

/** The share of shipped orders that one merchant loses by always waiting for this many confirmations. */
function lostShareAfter(wanted: number, game: GameNumber, runs: number): number {
  const losses = seeds(runs).flatMap(seed => {
    const group = playOut<WorkParts>(challenge, setupOf(challenge, game, 1, seed), seat => ({
      type: ((seat as HonestSeat).shops[0]?.offer?.confirmations ?? 0) >= wanted ? 'ship' : 'wait',
    }))
    return resultOf(group).merchants[0]?.losses ?? []
  })
  return lostShareOf(totalOf(losses))
}

describe('waiting for confirmations in the proof-of-work challenge', { timeout: 120_000 }, () => {
  it('loses far fewer goods against 30% of the hash power', () => {
    const hasty = lostShareAfter(1, 1, 80)
    expect(hasty).toBeGreaterThan(0.05)
    expect(lostShareAfter(5, 1, 80)).toBeLessThan(hasty / 3)
  })

  it('helps little against 55%', () => {
    const patient = lostShareAfter(5, 2, 40)
    expect(patient).toBeGreaterThan(0.25)
    expect(patient).toBeGreaterThan((2 / 3) * lostShareAfter(1, 2, 40))
  })
})
