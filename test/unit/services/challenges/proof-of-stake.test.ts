// Plays the proof-of-stake challenge with scripted strategies.

import { describe, expect, it } from 'vitest'
import type { GameNumber } from '../../../../src/services/challenges/challenge.ts'
import { playOut } from '../../../../src/services/challenges/play-out.ts'
import { forksOf, stakeChallenge } from '../../../../src/services/challenges/proof-of-stake/challenge.ts'
import { ticksPerFork } from '../../../../src/services/challenges/proof-of-stake/fork.ts'
import { type Choice, gainOf, seats } from '../../../../src/services/challenges/proof-of-stake/rules.ts'
import { Table } from '../../../../src/services/challenges/table.ts'
import { checkContract, namesFor, setupOf } from './contract.ts'

/** Plays one fork among six people. A null stands for a person who has left. */
function playFork(game: GameNumber, choices: readonly (Choice | null)[]) {
  const setup = setupOf(stakeChallenge, game, seats.length, 1)
  const present = seats.filter(seat => choices[seat] !== null)
  const table = new Table({ challenge: stakeChallenge, setup, seats: present, onError: expect.fail as never })
  table.advanceTo({ step: 0, roundCount: 1 })
  for (const seat of present) table.move(seat, choices[seat] ?? 'A')
  table.advanceTo({ step: 1 + ticksPerFork, roundCount: 1 })
  const [fork] = forksOf(table.group)
  expect(fork?.validators.map(({ choice }) => choice)).toEqual(choices)
  return { finalized: fork?.finalized, gains: fork?.validators.map(gainOf) }
}

describe('the proof-of-stake challenge', () => {
  checkContract(stakeChallenge)

  it.each([
    [1, ['A', 'A', 'A', 'B', 'B', 'B'], null, [0, 0, 0, 0, 0, 0]],
    [1, ['A', 'A', 'B', 'B', 'B', 'both'], 'B', [0, 0, 10, 10, 10, 10]],
    [1, ['A', 'A', 'B', 'B', 'both', 'both'], 'both', [10, 10, 10, 10, 20, 20]],
    [2, ['A', 'A', 'A', 'B', 'B', 'both'], 'A', [10, 10, 10, 0, 0, -40]],
    [2, ['A', 'A', 'B', 'B', 'both', 'both'], 'both', [10, 10, 10, 10, -80, -80]],
    [2, Array(6).fill('both'), 'both', Array(6).fill(-80)],
  ] as const)('in game %i, lets %j finalize %s', (game, choices, finalized, gains) => {
    expect(playFork(game, choices)).toEqual({ finalized, gains })
  })

  it.each(seats)('finalizes and slashes without the blocks of seat %i', away => {
    const choices = seats.map(seat => (seat === away ? null : 'both'))
    expect(playFork(2, choices)).toEqual({ finalized: 'both', gains: seats.map(seat => (seat === away ? 0 : -80)) })
  })

  it('never gets a person slashed for not answering', () => {
    const forks = forksOf(playOut(stakeChallenge, setupOf(stakeChallenge, 2, 6, 1), () => null))
    expect(forks.map(({ finalized }) => finalized)).toEqual(['A', 'B', null])
    expect(forks.flatMap(({ validators }) => validators).filter(({ penalty }) => penalty > 0)).toEqual([])
  })

  it('shows the others’ choices only after the fork', () => {
    const setup = setupOf(stakeChallenge, 1, 2, 1)
    const cardsAfter = (choice: Choice) => {
      const table = new Table({ challenge: stakeChallenge, setup, onError: expect.fail as never })
      table.advanceTo({ step: 0, roundCount: 3 })
      table.move(1, choice)
      return [0, 1 + ticksPerFork].map(step => {
        table.advanceTo({ step, roundCount: 3 })
        return table.seat(0)?.card(namesFor(setup))
      })
    }
    const [before, after] = cardsAfter('both')
    expect(before).toEqual(cardsAfter('A')[0])
    expect(after?.notes?.[0]).toMatch(/^Attested to both.*Person 1/)
  })
})
