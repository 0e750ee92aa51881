// What every challenge must satisfy, whatever its rules. Each challenge's test file calls `checkContract`.

import { describe, expect, it } from 'vitest'
import type { Schema } from '../../../../src/engine/core/schema.ts'
import { type Random, SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { english } from '../../../../src/locales/translator.ts'
import { decodeIfValid, encodeWithSchema } from '../../../../src/network/base/encoding/schema-codec.ts'
import {
  type Challenge,
  type GameNumber,
  type Group,
  type Setup,
  seatNamer,
} from '../../../../src/services/challenges/challenge.ts'
import { playOut } from '../../../../src/services/challenges/play-out.ts'
import { positionAfter, startOf } from '../../../../src/services/challenges/schedule.ts'
import { type Envelope, seatNumbersOf, Table } from '../../../../src/services/challenges/table.ts'

export const setupOf = (challenge: Challenge, game: GameNumber, people: number, seed: number): Setup => ({
  game,
  people,
  seed,
  texts: challenge.textsIn?.(english) ?? [],
})

export const seeds = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1)

export const meanOf = (values: readonly number[]): number => values.reduce((sum, one) => sum + one, 0) / values.length

export const namesFor = ({ people }: Setup) => ({
  t: english,
  nameOf: seatNamer(
    Array.from({ length: people }, (_, seat) => `Person ${seat}`),
    english,
  ),
})

function transmitted<Value>(schema: Schema<Value>, value: Value): Value {
  return decodeIfValid(schema, encodeWithSchema(schema, schema.check(value, 'value')), 'value')?.value as Value
}

interface Disturbances {
  /** People who never answer. */
  readonly silent?: readonly number[]
  /** People whose device is gone from the first round on. */
  readonly away?: readonly number[]
  readonly roundsMax?: number
}

/** Plays as a class does: every person at a table of their own, with messages encoded and reordered. People press random buttons. */
function playApart(challenge: Challenge, setup: Setup, { silent = [], away = [], roundsMax = Infinity }: Disturbances) {
  const { schemas } = challenge
  const random = new SeededRandom(setup.seed)
  const inTransit: Envelope<unknown>[] = []
  const all = seatNumbersOf(challenge, setup)
  const devices = [...all.slice(0, setup.people).map(seat => [seat]), all.slice(setup.people)].map(seats => {
    const open = (send: (envelope: Envelope<unknown>) => void) =>
      new Table({ challenge, setup, seats, send, onError: error => expect.fail(error.stack) })
    const inputs: ((table: Table) => void)[] = []
    const table = open(sent => inTransit.push({ ...sent, message: transmitted(schemas.message, sent.message) }))
    const apply = (input: (table: Table) => void) => {
      inputs.push(input)
      input(table)
    }
    return { seats, table, apply, inputs, open, turns: 0 }
  })
  let present = devices
  const group = (): Group<unknown> => ({
    setup,
    reports: all.map(number => {
      const seat = present.find(({ seats }) => seats.includes(number))?.table.seat(number)
      return seat === undefined ? null : transmitted(schemas.report, seat.report)
    }),
  })
  const act = (): boolean => {
    const [envelope] = inTransit.splice(random.between(0, Math.max(0, inTransit.length - 1)), 1)
    if (envelope !== undefined) {
      present.find(({ seats }) => seats.includes(envelope.to))?.apply(table => table.receive(envelope))
      return true
    }
    for (const device of present) {
      const [number = -1] = device.seats
      if (device.table.isWaiting) device.apply(table => table.timeOut())
      else if (!device.table.hasTurn(number) || silent.includes(number)) continue
      else {
        const move = transmitted(schemas.move, randomMoveOf(device.table, number, setup, random))
        device.turns++
        device.apply(table => table.move(number, move))
      }
      return true
    }
    return false
  }
  for (let position = startOf(challenge), rounds = 0; present[0]?.table.step?.type !== 'over'; ) {
    const entered = position
    for (const device of present) device.apply(table => table.advanceTo(entered))
    if (present[0]?.table.step?.type === 'choosing') rounds++
    if (rounds > 0) present = devices.filter(({ seats }) => !seats.some(seat => away.includes(seat)))
    while (act());
    for (const { table, seats } of present)
      expect(table.seat(seats[0] ?? -1)?.card(namesFor(setup)).question).not.toBe('')
    challenge.progressOf?.(group())
    position = positionAfter(challenge, position, () => rounds >= roundsMax || (challenge.isOver?.(group()) ?? false))
  }
  return { group: group(), devices: present }
}

function randomMoveOf(table: Table, number: number, setup: Setup, random: Random): unknown {
  const { choices = [], field } = table.seat(number)?.card(namesFor(setup)) ?? {}
  expect(choices.length, 'a turn offers choices').toBeGreaterThan(0)
  return field && random.chance(0.5) ? field.moveOf('語'.repeat(field.lengthMax)) : random.pick(choices).move
}

function expectVerdict(challenge: Challenge, group: Group<unknown>): void {
  const { setup } = group
  const samples = challenge.baseline ? [challenge.baseline.simulate(setup)] : []
  const outcome = transmitted(challenge.schemas.outcome, challenge.outcomeOf([group, group], samples))
  const first = setup.game === 2 ? outcome : null
  const verdict = challenge.verdictOf({ ...namesFor(setup), game: setup.game, outcome, first, group: 1 })
  expect([verdict.headline, verdict.caption]).not.toContain('')
  expect(verdict.sections.length).toBeGreaterThan(0)
  expect(JSON.stringify(verdict)).not.toMatch(/NaN|undefined|Infinity|Bot -|Bot 0/)
}

export function checkContract(challenge: Challenge): void {
  const { groupSizeMax } = challenge

  it('takes at most three minutes if every timer runs out', () => {
    expect(challenge.rounds.reduce((sum, { seconds }) => sum + seconds, 0)).toBeLessThanOrEqual(180)
  })

  describe.each([1, 2] as const)('game %i', game => {
    it.each([...new Set([1, 4, groupSizeMax])])('can be played by %i people, and replayed from its inputs', people => {
      const setup = setupOf(challenge, game, people, people)
      const { group, devices } = playApart(challenge, setup, {})
      expectVerdict(challenge, group)
      for (const { table, inputs, open, seats, turns } of devices) {
        const replayed = open(() => {})
        for (const input of inputs) input(replayed)
        const cardsOf = (one: Table) => JSON.stringify(seats.map(seat => one.seat(seat)?.card(namesFor(setup))))
        expect(replayed.group).toEqual(table.group)
        expect(cardsOf(replayed)).toEqual(cardsOf(table))
        if (seats.some(seat => seat < people)) expect(turns, 'every person has a turn').toBeGreaterThan(0)
      }
    })

    it('has a result although one person is silent and another has left', () => {
      expectVerdict(challenge, playApart(challenge, setupOf(challenge, game, 4, 1), { silent: [0], away: [1] }).group)
    })

    it('has a result if nobody answers, or if everybody has left', () => {
      const setup = setupOf(challenge, game, 4, 2)
      expectVerdict(challenge, playApart(challenge, setup, { silent: [0, 1, 2, 3] }).group)
      expectVerdict(challenge, { setup, reports: seatNumbersOf(challenge, setup).map(() => null) })
    })

    it('has a result if it ends after one round', () => {
      expectVerdict(challenge, playApart(challenge, setupOf(challenge, game, 4, 3), { roundsMax: 1 }).group)
    })

    it('gives the same result for the same seed', () => {
      const setup = setupOf(challenge, game, 4, 4)
      expect(playOut(challenge, setup)).toEqual(playOut(challenge, setup))
    })
  })
}
