// The starter sentences, the edits that each side is offered, and the merges that a player can predict.

import type { Translator } from '../../../locales/translator.ts'
import type { Setup } from '../challenge.ts'
import { type Edit, type Side, sentenceCount } from './rules.ts'

/**
 * After the conjunction, each sentence comes with a short and a long wish for its first word, and two such pairs for its
 * second word. For one long wish to fit, it must add more characters than the conjunction and a short wish do.
 */
export const textsIn = (t: Translator): string[] => [
  t('or', {}, 'between two wishes'),
  t('We play [chess] and eat [pizza].'),
  t('golf, beach volleyball'),
  t('sushi, mushroom risotto'),
  t('tacos, chocolate mousse'),
  t('We go to [Rome] by [bus].'),
  t('Cairo, Rio de Janeiro'),
  t('bike, hot-air balloon'),
  t('boat, overnight train'),
  t('We write [Java] at [home].'),
  t('C, x86 assembly code'),
  t('work, the coffee shop'),
  t('night, the city library'),
]

/** The word that a side edits, and its wishes for that word. */
interface Target {
  readonly start: number
  readonly word: string
  readonly short: string
  readonly long: string
}

export interface Sentence {
  readonly starter: string
  readonly targets: readonly [Target, Target]
  readonly conjunction: string
  /** In the first game, either long wish fits, but the two together do not. */
  readonly lengthMax: number
}

export function sentencesOf({ game, texts: [conjunction = '', ...texts] }: Setup): Sentence[] {
  const textsEach = texts.length / sentenceCount
  return Array.from({ length: sentenceCount }, (_, index) => {
    const [template = '', ...wishes] = texts.slice(index * textsEach)
    const parts = template.split(/[[\]]/)
    const targetOf = (part: number, pair = ''): Target => {
      const [short = '', long = ''] = pair.split(', ')
      return { start: parts.slice(0, part).join('').length, word: parts[part] ?? '', short, long }
    }
    const starter = parts.join('')
    const first = targetOf(1, wishes[0])
    const second = targetOf(3, wishes[2])
    const growthOf = ({ long, word }: Target) => long.length - word.length
    const lengthMax = starter.length + growthOf(first) + growthOf(second) - 1
    return { starter, targets: [game === 1 ? first : targetOf(3, wishes[1]), second], conjunction, lengthMax }
  })
}

export function presetsOf({ targets }: Sentence, side: Side): Record<'long' | 'short' | 'adding', Edit> {
  const { short, long } = targets[side]
  return {
    long: { wish: long, isAdding: false },
    short: { wish: short, isAdding: false },
    adding: { wish: short, isAdding: true },
  }
}

/** An edit by position in the starter text. */
export interface Splice {
  readonly start: number
  readonly deleted: number
  readonly inserted: string
}

export function spliceOf({ targets, conjunction }: Sentence, side: Side, { wish, isAdding }: Edit): Splice {
  const { start, word } = targets[side]
  return isAdding
    ? { start: start + word.length, deleted: 0, inserted: ` ${conjunction} ${wish}` }
    : { start, deleted: word.length, inserted: wish }
}

export const spliced = (text: string, { start, deleted, inserted }: Splice): string =>
  text.slice(0, start) + inserted + text.slice(start + deleted)

/** A prediction, which is right if the real merge is one of its texts. */
export interface Guess {
  /** Null for the guess that one side wins, since a player could not know which. */
  readonly label: string | null
  readonly texts: readonly string[]
}

/** What several plausible ways of merging would produce. None of them is computed by a replica. */
export function guessesOf({ starter, conjunction }: Sentence, splices: readonly [Splice, Splice]): Guess[] {
  const [left, right] = splices[0].start <= splices[1].start ? splices : [splices[1], splices[0]]
  const withText = (inserted: string) => spliced(starter, { ...left, inserted })
  // The order of two inserts in one place depends on client IDs, which players do not see. Either order counts.
  const inEitherOrder = (join: (one: string, other: string) => string) => [
    withText(join(left.inserted, right.inserted)),
    withText(join(right.inserted, left.inserted)),
  ]
  const isSameWord = left.start + left.deleted === right.start
  const outcomes =
    left.start === right.start
      ? [
          inEitherOrder((one, other) => one + other),
          inEitherOrder(interleaved),
          left.deleted > 0 ? inEitherOrder((one, other) => `${one} ${conjunction} ${other}`) : [starter],
        ]
      : [
          [spliced(spliced(starter, right), left)],
          // The deleted word comes back, or the second edit lands at a position that the first has shifted.
          [
            isSameWord
              ? spliced(spliced(starter, right), { ...left, deleted: 0 })
              : spliced(spliced(starter, left), right),
          ],
          [starter],
        ]
  const distinct = outcomes.filter(([text], index) => outcomes.findIndex(([other]) => other === text) === index)
  return [
    { label: null, texts: splices.map(splice => spliced(starter, splice)) },
    ...distinct.map(texts => ({ label: texts[0] ?? '', texts })),
  ]
}

function interleaved(one: string, other: string): string {
  const others = [...other]
  return [...one].map(character => character + (others.shift() ?? '')).join('') + others.join('')
}
