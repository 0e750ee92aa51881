// The rules of the document challenge, and the data that its seats exchange.

import {
  bool,
  bytesOf,
  type Infer,
  intBetween,
  list,
  nullable,
  record,
  textOf,
  variantOf,
} from '../../../engine/core/schema.ts'
import { deriveSeed, SeededRandom } from '../../../engine/core/seeded-random.ts'
import type { Setup } from '../challenge.ts'

/** Each sentence has its own partition and its own merge. */
export const sentenceCount = 3
/** With at most one teammate per sentence, everyone gets to write. */
export const groupSizeMax = 2 * sentenceCount
/** In UTF-16 code units, each of which takes up to three bytes. */
export const wishLengthMax = 16
export const itemLengthMax = 32
export const itemsMax = 8
export const addingPoints = 3

/** The rounds of one sentence. */
const phases = ['write', 'predict', 'read'] as const
export type Phase = (typeof phases)[number]

export const phaseOf = (round: number): Phase => phases[round % phases.length] ?? 'read'
export const sentenceIndexOf = (round: number): number => Math.floor(round / phases.length)

/** The result takes the place of the last reading. */
export const rounds = Array.from({ length: sentenceCount * phases.length - 1 }, (_, round) =>
  phaseOf(round) === 'read' ? { seconds: 12, ticks: 0 } : { seconds: 25, ticks: 1 },
)

const count = intBetween(0, 100_000)
const sentence = intBetween(0, sentenceCount - 1)

/** Replaces a side's word with a wish, or adds the wish after it. */
const edit = record({ wish: textOf(3 * wishLengthMax), isAdding: bool })
export type Edit = Infer<typeof edit>

const move = variantOf({ write: { edit }, predict: { index: intBetween(0, 3) }, continue: {} })

const message = variantOf({
  /** The state of a yjs replica. */
  update: { sentence, bytes: bytesOf(2048) },
  /** Shows an edit to the players for their predictions. It crosses the partition, but never reaches a replica. */
  preview: { sentence, edit },
})

/** A yjs item. The starter text has no author. */
const item = record({
  author: nullable(intBetween(0, groupSizeMax - 1)),
  text: textOf(3 * itemLengthMax),
  isDeleted: bool,
})
export type Item = Infer<typeof item>

const merge = record({ items: list(item, itemsMax), lengthMax: count })
export type Merge = Infer<typeof merge>

const merges = list(merge, sentenceCount)

/** `predictions` says for each sentence whether the prediction was right. */
const report = record({ merges, predictions: list(nullable(bool), sentenceCount) })

const outcome = record({
  /** `agreeing` of the group's `replicas` have exactly these merges. */
  groups: list(record({ merges, replicas: count, agreeing: count })),
  predictions: list(record({ made: count, right: count }), sentenceCount),
})

export const schemas = { move, message, report, outcome }

export interface DocumentParts {
  readonly move: Infer<typeof move>
  readonly message: Infer<typeof message>
  readonly report: Infer<typeof report>
  readonly outcome: Infer<typeof outcome>
  readonly sample: never
}

/** A bot joins only someone who plays alone, so it never writes in a person's place. */
export const seatCountOf = ({ people }: Setup): number => Math.max(2, people)

export const seatsOf = (setup: Setup): number[] => Array.from({ length: seatCountOf(setup) }, (_, seat) => seat)

export type Side = 0 | 1

export const sideOf = (seat: number): Side => (seat % 2 === 0 ? 0 : 1)

export const shuffled = <T>({ seed }: Setup, purpose: string, values: readonly T[]): T[] =>
  new SeededRandom(deriveSeed(seed, purpose)).shuffle(values)

/** Teammates take turns in an order that they are not told, so everyone proposes an edit for every sentence. */
export function writerOf(setup: Setup, side: Side, sentence: number): number | undefined {
  const team = shuffled(setup, 'writers', seatsOf(setup)).filter(seat => sideOf(seat) === side)
  return team[sentence % team.length]
}

export const pointsOf = ({ wish, isAdding }: Edit): number => (isAdding ? addingPoints : wish.length)

const visibleItemsOf = ({ items }: Merge): Item[] => items.filter(({ isDeleted }) => !isDeleted)

export const mergedTextOf = (merge: Merge): string =>
  visibleItemsOf(merge)
    .map(({ text }) => text)
    .join('')

export type Flaw = 'garbled' | 'too-long'

/** A sentence is garbled if two players' words run together. */
export function flawOf(merge: Merge): Flaw | null {
  const visible = visibleItemsOf(merge)
  const isGarbled = visible.some(({ author, text }, index) => {
    const before = visible[index - 1]?.author ?? null
    return author !== null && before !== null && before !== author && !text.startsWith(' ')
  })
  if (isGarbled) return 'garbled'
  return mergedTextOf(merge).length > merge.lengthMax ? 'too-long' : null
}
