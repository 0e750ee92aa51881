// Plays the gossip challenge with scripted strategies.

import { describe, expect, it } from 'vitest'
import type { GameNumber } from '../../../../src/services/challenges/challenge.ts'
import { gossipChallenge, tallyOf } from '../../../../src/services/challenges/gossip/challenge.ts'
import type { GossipParts } from '../../../../src/services/challenges/gossip/rules.ts'
import type { GossipSeat } from '../../../../src/services/challenges/gossip/seat.ts'
import { messagesEachOf, residueShareOf, sumOf } from '../../../../src/services/challenges/gossip/verdict.ts'
import { playOut } from '../../../../src/services/challenges/play-out.ts'
import { type Strategy, Table } from '../../../../src/services/challenges/table.ts'
import { checkContract, namesFor, seeds, setupOf } from './contract.ts'

/** Tells neighbors until `limit` calls were not news, and asks while it may. */
const stopAfter =
  (limit: number): Strategy<GossipParts> =>
  (anySeat, random) => {
    const { isInformed, mayAsk, neighbors, candidates, calls, round } = anySeat as GossipSeat
    if (!isInformed) return mayAsk && round >= 3 ? { type: 'call', seat: random.pick(neighbors) } : { type: 'wait' }
    const useless = calls.filter(({ purpose, isUseful }) => purpose === 'tell' && !isUseful).length
    return useless < limit ? { type: 'call', seat: random.pick(candidates) } : { type: 'stop' }
  }

const totalOf = (game: GameNumber, strategy: Strategy<GossipParts>) =>
  sumOf(seeds(40).map(seed => tallyOf(playOut(gossipChallenge, setupOf(gossipChallenge, game, 24, seed), strategy))))

describe('the gossip challenge', () => {
  checkContract(gossipChallenge)

  it('trades messages for residue when players only push', () => {
    const hasty = totalOf(1, stopAfter(1))
    const persistent = totalOf(1, stopAfter(3))
    expect(residueShareOf(hasty)).toBeGreaterThan(0.02)
    expect(residueShareOf(persistent)).toBeLessThan(residueShareOf(hasty) / 4)
    expect(messagesEachOf(persistent)).toBeGreaterThan(1.5 * messagesEachOf(hasty))
  })

  it('lowers the residue when the uninformed pull', () => {
    expect(residueShareOf(totalOf(2, stopAfter(1)))).toBeLessThan(residueShareOf(totalOf(1, stopAfter(1))) / 10)
  })

  it('runs no anti-entropy, so a rumor that its author keeps reaches nobody', () => {
    const keep: Strategy<GossipParts> = seat => ((seat as GossipSeat).isInformed ? { type: 'stop' } : { type: 'wait' })
    const tally = tallyOf(playOut(gossipChallenge, setupOf(gossipChallenge, 2, 24, 1), keep))
    expect(tally).toEqual({ players: 24, residue: 23, calls: 0 })
  })

  it('offers to stop only after a call that was not news', () => {
    const setup = setupOf(gossipChallenge, 1, 1, 1)
    const table = new Table({ challenge: gossipChallenge, setup, onError: expect.fail as never })
    const mayStop = [1, 3, 5].map(step => {
      table.advanceTo({ step, roundCount: 12 })
      const choices = table.seat(0)?.card(namesFor(setup)).choices ?? []
      table.move(0, choices[0]?.move ?? { type: 'wait' })
      return choices.some(({ move }) => move.type === 'stop')
    })
    expect(mayStop).toEqual([false, false, true])
  })

  it('does not stop a player who misses one turn', () => {
    const setup = setupOf(gossipChallenge, 1, 1, 1)
    const table = new Table({ challenge: gossipChallenge, setup, onError: expect.fail as never })
    const seat = table.seat(0) as GossipSeat
    for (const step of [1, 3, 5]) {
      table.advanceTo({ step, roundCount: 12 })
      table.move(0, { type: 'call', seat: 1 })
    }
    const hasTurns = [9, 11].map(step => {
      table.advanceTo({ step, roundCount: 12 })
      return seat.hasTurn
    })
    expect(hasTurns).toEqual([true, false])
  })

  it('lets a person who plays alone ask in the second game', () => {
    const setup = setupOf(gossipChallenge, 2, 1, 1)
    const table = new Table({ challenge: gossipChallenge, setup, onError: expect.fail as never })
    table.advanceTo({ step: 1, roundCount: 12 })
    expect(table.seat(0)?.card(namesFor(setup)).question).toContain('Who do you ask?')
  })

  it('tells a caller only whether the rumor was news', () => {
    const setup = setupOf(gossipChallenge, 1, 1, 1)
    const table = new Table({ challenge: gossipChallenge, setup, onError: expect.fail as never })
    const card = () => table.seat(0)?.card(namesFor(setup))
    table.advanceTo({ step: 1, roundCount: 12 })
    const choice = card()?.choices?.[0]
    const feedbacks = [3, 5].map(step => {
      table.move(0, choice?.move ?? { type: 'stop' })
      table.advanceTo({ step, roundCount: 12 })
      return card()?.feedback?.text
    })
    expect(feedbacks).toEqual([`It was news to ${choice?.label}.`, `${choice?.label} already knew.`])
    expect(card()?.choices?.filter(({ hint }) => hint).length).toBe(1)
  })
})
