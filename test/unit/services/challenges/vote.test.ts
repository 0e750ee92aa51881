// Plays the Byzantine vote challenge with scripted strategies.

import { describe, expect, it } from 'vitest'
import { english } from '../../../../src/locales/translator.ts'
import { encodeWithSchema } from '../../../../src/network/base/encoding/schema-codec.ts'
import type { GameNumber, Group, Setup } from '../../../../src/services/challenges/challenge.ts'
import { playOut } from '../../../../src/services/challenges/play-out.ts'
import { startOf } from '../../../../src/services/challenges/schedule.ts'
import { playLikeBot, type Strategy, Table } from '../../../../src/services/challenges/table.ts'
import { voteChallenge } from '../../../../src/services/challenges/vote/challenge.ts'
import { seats, traitorsOf, type VoteParts } from '../../../../src/services/challenges/vote/rules.ts'
import type { VoteSeat } from '../../../../src/services/challenges/vote/seat.ts'
import { totalsOf } from '../../../../src/services/challenges/vote/verdict.ts'
import { checkContract, namesFor, seeds, setupOf } from './contract.ts'

type Play = Strategy<VoteParts>

const pressAnything: Play = (seat, random) =>
  random.pick(seat.card(namesFor((seat as VoteSeat).setup)).choices ?? []).move

/** Plays like a bot, except for whose ballot a traitor misreports. */
const misreporting =
  (aboutOf: (seat: VoteSeat, number: number) => number | null | undefined): Play =>
  (anySeat, random, number) => {
    const seat = anySeat as VoteSeat
    if (seat.due !== 'misreport') return seat.botMove(random)
    const about = aboutOf(seat, number)
    return about === undefined ? null : { type: 'misreport', about }
  }

/** The traitor in the lower seat chooses, and the other one waits to see that choice. */
const leadAnd = (follow: (seat: VoteSeat, partnerAbout: number | null) => number | null | undefined) =>
  misreporting((seat, number) => {
    const { partner = Infinity, partnerAbout, targets } = seat.voter
    if (number < partner) return targets[0]
    return partnerAbout === undefined ? undefined : follow(seat, partnerAbout)
  })

const outcomeOf = (game: GameNumber, strategy: Play, count = 25) =>
  voteChallenge.outcomeOf(
    seeds(count).map(seed => playOut(voteChallenge, setupOf(voteChallenge, game, 4, seed), strategy)),
    [],
  )

function captionOf(group: Group<VoteParts['report']>): string {
  const outcome = voteChallenge.outcomeOf([group], [])
  return voteChallenge.verdictOf({ ...namesFor(group.setup), game: group.setup.game, outcome, first: null, group: 0 })
    .caption
}

function playTo(step: number, setup: Setup, strategy: Play, present = seats): Table<VoteParts> {
  const table = new Table({ challenge: voteChallenge, setup, strategy, seats: present, onError: expect.fail as never })
  table.advanceTo({ ...startOf(voteChallenge), step })
  return table
}

describe('the Byzantine vote challenge', () => {
  checkContract(voteChallenge)

  it('keeps agreement whatever one traitor does', () => {
    const outcome = outcomeOf(1, pressAnything, 60)
    expect(outcome.groups.flat().filter(({ lies }) => lies.length > 0).length).toBeGreaterThan(150)
    expect(totalsOf(outcome)).toMatchObject({ votes: 180, agreed: 180 })
  })

  it('lets careful players find the traitor more often than by guessing, but not always', () => {
    const { hits, accusations } = totalsOf(outcomeOf(1, playLikeBot, 60))
    expect(hits / accusations).toBeGreaterThan(0.5)
    expect(hits / accusations).toBeLessThan(0.85)
  })

  it('loses agreement whenever two traitors misreport the same loyal ballot', () => {
    const copy = leadAnd((_, partnerAbout) => partnerAbout)
    expect(totalsOf(outcomeOf(2, copy))).toMatchObject({ votes: 75, agreed: 0 })
  })

  it('keeps agreement if two traitors misreport different loyal ballots', () => {
    const differ = leadAnd(({ voter }, partnerAbout) => voter.targets.find(seat => seat !== partnerAbout))
    expect(totalsOf(outcomeOf(2, differ))).toMatchObject({ votes: 75, agreed: 75 })
  })

  it('mostly keeps agreement if two traitors lie at random', () => {
    const { agreed, votes } = totalsOf(outcomeOf(2, pressAnything, 60))
    expect(agreed / votes).toBeGreaterThan(0.6)
    expect(agreed / votes).toBeLessThan(0.9)
  })

  it('counts a player who has left as one more fault', () => {
    const groups = seeds(10).map(seed => playTo(99, setupOf(voteChallenge, 1, 4, seed), playLikeBot, [0, 1, 2]).group)
    const broken = groups.filter(group => totalsOf(voteChallenge.outcomeOf([group], [])).broken > 0)
    expect(broken.length).toBeGreaterThan(0)
    for (const group of broken) expect(captionOf(group)).toContain('one more fault')
  })

  it('finishes a vote whose game ends right after the ballots', () => {
    const table = playTo(1, setupOf(voteChallenge, 1, 4, 1), playLikeBot)
    table.advanceTo({ step: 99, roundCount: 1 })
    expect(totalsOf(voteChallenge.outcomeOf([table.group], []))).toMatchObject({ votes: 1, agreed: 1 })
  })

  it.each([1, 2, 3])('makes each of %i people the traitor once in the first game', people => {
    for (const seed of seeds(20)) {
      const traitors = [0, 1, 2].flatMap(vote => traitorsOf(setupOf(voteChallenge, 1, people, seed), vote))
      expect(traitors.filter(seat => seat < people).sort()).toEqual(seats.slice(0, people))
    }
  })

  it('shows a loyal player only the messages, and not which player is the traitor', () => {
    const honest: Play = (seat, random, number) =>
      (seat as VoteSeat).due === 'cast'
        ? { type: 'cast', ballot: 'attack' }
        : (seat as VoteSeat).due === 'accuse'
          ? null
          : misreporting(() => null)(seat, random, number)
    const setups = seeds(12)
      .map(seed => setupOf(voteChallenge, 1, 4, seed))
      .filter(setup => !traitorsOf(setup, 0).includes(0))
    const cardsOf = (setup: Setup) =>
      JSON.stringify([0, 2, 5].map(step => playTo(step, setup, honest).seat(0)?.card(namesFor(setup))))
    expect(new Set(setups.flatMap(setup => traitorsOf(setup, 0))).size).toBe(3)
    expect(new Set(setups.map(cardsOf)).size).toBe(1)
  })

  it.each([
    [
      ['Which?', 'A', 'B'],
      ['Which?', 'A', 'B'],
    ],
    [['Go?'], ['Go?', 'Yes', 'No']],
    [
      ['', 'A', 'B'],
      ['A / B', 'A', 'B'],
    ],
    [[''], ['Attack or retreat?', 'Attack', 'Retreat']],
  ])('completes the texts %j of a lesson', (given, texts) => {
    expect(voteChallenge.textsIn?.(english, given)).toEqual(texts)
  })

  it('keeps the outcome of 100 students under 8 kB', () => {
    expect(encodeWithSchema(voteChallenge.schemas.outcome, outcomeOf(2, pressAnything)).length).toBeLessThan(8000)
  })
})
