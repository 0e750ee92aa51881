// Plays the document challenge with scripted strategies.

import { describe, expect, it } from 'vitest'
import { loadTranslator } from '../../../../src/locales/load-translator.ts'
import { encodeWithSchema } from '../../../../src/network/base/encoding/schema-codec.ts'
import type { GameNumber, Setup } from '../../../../src/services/challenges/challenge.ts'
import { documentChallenge as challenge } from '../../../../src/services/challenges/document/challenge.ts'
import { type DocumentParts, flawOf, mergedTextOf, rounds } from '../../../../src/services/challenges/document/rules.ts'
import type { DocumentSeat } from '../../../../src/services/challenges/document/seat.ts'
import { presetsOf, textsIn } from '../../../../src/services/challenges/document/sentences.ts'
import { tallyOf } from '../../../../src/services/challenges/document/verdict.ts'
import { playOut } from '../../../../src/services/challenges/play-out.ts'
import { type Envelope, type Strategy, Table } from '../../../../src/services/challenges/table.ts'
import { checkContract, namesFor, seeds, setupOf } from './contract.ts'

type Preset = keyof ReturnType<typeof presetsOf>

const presets = ['long', 'short', 'adding'] as const
const pairs = presets.flatMap(one => presets.map(other => [one, other] as const))

/** Each side always makes one kind of edit. `predict` returns the index of a guess. */
const scripted =
  (edits: readonly [Preset, Preset], predict = (_: DocumentSeat) => 0): Strategy<DocumentParts> =>
  anySeat => {
    const seat = anySeat as DocumentSeat
    if (seat.phase === 'read') return { type: 'continue' }
    if (seat.phase === 'predict') return { type: 'predict', index: predict(seat) }
    return { type: 'write', edit: presetsOf(seat.draft, seat.side)[edits[seat.side]] }
  }

const outcomeOf = (setup: Setup, strategy?: Strategy<DocumentParts>) =>
  challenge.outcomeOf([playOut(challenge, setup, strategy)], [])

const mergesOf = (setup: Setup, edits: readonly [Preset, Preset]) =>
  outcomeOf(setup, scripted(edits)).groups.flatMap(({ merges }) => merges)

/** The first sentence is written in step 1, predicted in step 2, merged in step 3 and read in step 4. */
const at = (step: number) => ({ step, roundCount: rounds.length })

function openTable(game: GameNumber, seats: number[], sent: Envelope<DocumentParts['message']>[] = []) {
  const setup = setupOf(challenge, game, 2, 1)
  const table = new Table({ challenge, setup, seats, send: one => sent.push(one), onError: expect.fail as never })
  table.advanceTo(at(0))
  for (const seat of seats) table.move(seat, { type: 'write', edit: { wish: `soup${seat}`, isAdding: false } })
  return { table, card: () => table.seat(0)?.card(namesFor(setup)) }
}

const reportedTextsOf = (table: Table<DocumentParts>) => table.seat(0)?.report.merges.map(mergedTextOf)

describe('the document challenge', () => {
  checkContract(challenge)

  it.each(['en', 'es', 'pt'])('fails only if both sides are greedy, with the sentences in %s', async language => {
    const texts = textsIn(await loadTranslator(language, 'ui'))
    const flawsOf = (game: GameNumber, edits: readonly [Preset, Preset]) =>
      mergesOf({ game, people: 2, seed: 1, texts }, edits).map(flawOf)
    for (const edits of pairs) {
      const tooLong = edits.every(edit => edit === 'long') ? 'too-long' : null
      expect(flawsOf(1, edits), `game 1, ${edits}`).toEqual(Array(3).fill(tooLong))
      expect(flawsOf(2, edits), `game 2, ${edits}`).toEqual(Array(3).fill(edits.includes('adding') ? null : 'garbled'))
    }
  })

  it('keeps both replacements of a word and its tombstone, in an order that depends on the seed', () => {
    const merges = seeds(20).flatMap(seed => mergesOf(setupOf(challenge, 2, 4, seed), ['short', 'short']).slice(0, 1))
    expect(new Set(merges.map(mergedTextOf))).toEqual(
      new Set(['We play chess and eat sushitacos.', 'We play chess and eat tacossushi.']),
    )
    for (const { items } of merges)
      expect(items.filter(({ isDeleted }) => isDeleted)).toEqual([{ author: null, text: 'pizza', isDeleted: true }])
  })

  it.each([1, 2] as const)('converges in game %i, and lets everyone write', game => {
    for (const seed of seeds(20)) {
      const [group] = outcomeOf(setupOf(challenge, game, 6, seed)).groups
      const authors = group?.merges.flatMap(({ items }) => items.flatMap(({ author }) => author ?? []))
      expect(group, `seed ${seed}`).toMatchObject({ replicas: 6, agreeing: 6 })
      expect(authors?.sort(), `seed ${seed}`).toEqual([0, 1, 2, 3, 4, 5])
    }
  })

  it.each([1, 2] as const)(
    'offers exactly one right prediction in game %i, and it is never that one side wins',
    game => {
      for (const [seed, edits] of pairs.entries()) {
        const setup = setupOf(challenge, game, 2, seed)
        const rightsOf = (predict: (seat: DocumentSeat) => number) =>
          outcomeOf(setup, scripted(edits, predict)).predictions.map(({ right }) => right)
        const byIndex = [0, 1, 2, 3].map(index => rightsOf(() => index))
        for (const sentence of [0, 1, 2])
          expect(byIndex.map(rights => rights[sentence]).sort(), `${edits}`).toEqual([0, 0, 0, 2])
        expect(rightsOf(({ guesses }) => guesses.findIndex(({ label }) => label === null))).toEqual([0, 0, 0])
      }
    },
  )

  it('shows both sides before the predictions, but sends no update across the partition', () => {
    const sent: Envelope<DocumentParts['message']>[] = []
    openTable(2, [1], sent).table.advanceTo(at(2))
    expect(sent.map(({ message }) => message.type)).toEqual(['preview'])
    const { table, card } = openTable(2, [0, 1])
    table.advanceTo(at(2))
    const { choices, ...shown } = card() ?? {}
    expect(choices).toHaveLength(4)
    expect(JSON.stringify(shown)).toMatch(/eat soup0\..*eat soup1\./)
    expect(JSON.stringify(shown)).not.toMatch(/soup\dsoup\d/)
    expect(reportedTextsOf(table)).toEqual([])
    table.advanceTo(at(4))
    expect(card()?.question).toMatch(/soup\dsoup\d/)
  })

  it('holds an update that arrives before this side has written', () => {
    const sent: Envelope<DocumentParts['message']>[] = []
    openTable(2, [1], sent).table.advanceTo(at(3))
    const { table } = openTable(2, [0])
    for (const envelope of sent) table.receive(envelope)
    table.advanceTo(at(4))
    expect(reportedTextsOf(table)?.[0]).toMatch(/^We play chess and eat soup\dsoup\d\.$/)
  })

  it('ignores a malformed update', () => {
    const { table } = openTable(1, [0])
    table.advanceTo(at(4))
    table.receive({ from: 1, to: 0, message: { type: 'update', sentence: 0, bytes: Uint8Array.of(1, 1, 255) } })
    expect(reportedTextsOf(table)).toEqual(['We play soup0 and eat pizza.'])
  })

  it('notices a replica that lacks an edit, and counts only the predictions of people', () => {
    const setup = setupOf(challenge, 1, 4, 1)
    const reports = playOut(challenge, setup, scripted(['long', 'long'])).reports.with(0, {
      merges: [],
      predictions: [],
    })
    expect(challenge.outcomeOf([{ setup, reports }], []).groups).toMatchObject([{ replicas: 4, agreeing: 3 }])
    expect(tallyOf(outcomeOf(setupOf(challenge, 1, 1, 1))).made).toBe(3)
  })

  it('has an outcome of less than 8 kB for 100 students', () => {
    const groups = seeds(17).map(seed => playOut(challenge, setupOf(challenge, 1, 6, seed), scripted(['long', 'long'])))
    expect(encodeWithSchema(challenge.schemas.outcome, challenge.outcomeOf(groups, [])).length).toBeLessThan(8000)
  })
})
