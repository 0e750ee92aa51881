// Describes one group's merges item by item, and how the whole class fared.

import type { Translator } from '../../../locales/translator.ts'
import type { TextSection } from '../../activities/text-view.ts'
import type { Result, Verdict } from '../challenge.ts'
import { type DocumentParts, type Flaw, flawOf, type Merge, mergedTextOf } from './rules.ts'

type Outcome = DocumentParts['outcome']

export const groupOf = ({ outcome, group }: Result<Outcome>): Outcome['groups'][number] =>
  outcome.groups[group] ?? { merges: [], replicas: 0, agreeing: 0 }

export function tallyOf({ groups, predictions }: Outcome) {
  const flaws = groups.flatMap(({ merges }) => merges.map(flawOf))
  const countOf = (flaw: Flaw) => flaws.filter(other => other === flaw).length
  return {
    merges: flaws.length,
    tooLong: countOf('too-long'),
    garbled: countOf('garbled'),
    made: predictions.reduce((sum, { made }) => sum + made, 0),
    right: predictions.reduce((sum, { right }) => sum + right, 0),
  }
}

export function titleOf(merge: Merge, index: number, t: Translator): string {
  const values = { number: index + 1, count: mergedTextOf(merge).length, limit: merge.lengthMax }
  const flaw = flawOf(merge)
  if (flaw === 'garbled') return t('Sentence {number}: garbled', values)
  if (flaw === 'too-long') return t('Sentence {number}: too long ({count} > {limit})', values)
  return t('Sentence {number}: fits ({count} ≤ {limit})', values)
}

/** The figures of all groups, with a column for each game. */
export function totalsOf({ t, game, outcome, first }: Result<Outcome>): NonNullable<TextSection['table']> {
  const games = [...(first === null ? [] : [{ number: 1, ...tallyOf(first) }]), { number: game, ...tallyOf(outcome) }]
  return {
    columns: [t('All groups'), ...games.map(({ number }) => t('Game {number}', { number }))],
    rows: [
      [t('Too long'), ...games.map(({ tooLong, merges }) => `${tooLong}/${merges}`)],
      [t('Garbled'), ...games.map(({ garbled, merges }) => `${garbled}/${merges}`)],
      [t('Predicted right'), ...games.map(({ right, made }) => `${right}/${made}`)],
    ],
  }
}

export function verdictOf(result: Result<Outcome>): Verdict {
  const { t, outcome } = result
  const { merges } = groupOf(result)
  const [made] = outcome.predictions.filter(({ made }) => made > 0)
  const totals = {
    heading: t('Merges and predictions'),
    text: made === undefined ? '' : t('At the first attempt, {right} of {made} predictions were right.', made),
    table: totalsOf(result),
  }
  return {
    headline: headlineOf(result),
    caption: captionOf(result),
    sections: [...merges.map((merge, index) => describeMerge(merge, index, result)), totals],
  }
}

function headlineOf(result: Result<Outcome>): string {
  const { t } = result
  const { replicas, agreeing } = groupOf(result)
  if (replicas === 0) return t('No replica of this group reported a merge')
  return t('{agreeing} of {replicas} replicas converged', { replicas, agreeing })
}

function captionOf({ t, game, outcome }: Result<Outcome>): string {
  const { tooLong, garbled } = tallyOf(outcome)
  if (garbled > 0)
    return t(
      'A replacement is a delete plus an insert. The merge keeps both inserts and orders them by client ID. Converging does not mean making sense.',
    )
  if (tooLong > 0)
    return t(
      'The merge keeps every edit. Each side stayed within the limit, but together they broke it: a CRDT cannot enforce such an invariant.',
    )
  return game === 1
    ? t(
        'The merge keeps every edit. Everything fit this time, but nothing would have stopped two long wishes from breaking the limit.',
      )
    : t(
        'No two replacements met this time. The merge would have kept both, with no space between them, because it never drops an insert.',
      )
}

function describeMerge(merge: Merge, index: number, { t, nameOf }: Result<Outcome>): TextSection {
  const rows = merge.items.map(({ author, text, isDeleted }) => [
    `“${text}”`,
    author === null ? t('starter', {}, 'text') : nameOf(author),
    isDeleted ? t('tombstone') : t('visible'),
  ])
  return {
    heading: titleOf(merge, index, t),
    text: t('The merge says: “{text}”', { text: mergedTextOf(merge) }),
    table: { columns: [t('Item'), t('Author'), t('State')], rows },
  }
}
