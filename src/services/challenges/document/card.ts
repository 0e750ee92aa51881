// What a player of the document challenge sees. The merged sentence appears only after the predictions.

import type { Translator } from '../../../locales/translator.ts'
import { sliceText } from '../../activities/document/report.ts'
import type { Card, Fact, Feedback } from '../card.ts'
import type { NameContext } from '../challenge.ts'
import {
  type DocumentParts,
  type Edit,
  flawOf,
  mergedTextOf,
  pointsOf,
  type Side,
  wishLengthMax,
  writerOf,
} from './rules.ts'
import type { DocumentSeat, Draft } from './seat.ts'
import { presetsOf, spliced, spliceOf } from './sentences.ts'

type Move = DocumentParts['move']
type Screen = Omit<Card<Move>, 'goal'>

export function cardOf(seat: DocumentSeat, context: NameContext): Card<Move> {
  const { t } = context
  const goal = goalOf(seat.draft, t)
  if (seat.step.type === 'over') return { goal, ...summaryOf(seat, t) }
  if (seat.phase === 'read') return { goal, role: t('Reconnected'), ...readingOf(seat, context) }
  const screen = seat.phase === 'write' ? writingOf(seat, t) : predictingOf(seat, context)
  return { goal, role: t('Partitioned'), ...screen }
}

function writingOf({ draft, side, chosen, setup }: DocumentSeat, t: Translator): Screen {
  const { word } = draft.targets[side]
  const proposal = chosen?.type === 'write' ? chosen.edit : null
  const presets = Object.values(presetsOf(draft, side))
  const isProposal = ({ wish, isAdding }: Edit) => wish === proposal?.wish && isAdding === proposal.isAdding
  const choiceOf = (edit: Edit) => ({
    label: edit.isAdding
      ? t('Add “{text}”', { text: spliceOf(draft, side, edit).inserted.trim() })
      : t('Replace it with “{text}”', { text: edit.wish }),
    hint: t('{points, plural, one {# point} other {# points}}, for a sentence of {count} characters', {
      points: pointsOf(edit),
      count: spliced(draft.starter, spliceOf(draft, side, edit)).length,
    }),
    move: { type: 'write', edit } as const,
    isChosen: isProposal(edit),
  })
  const otherWord = draft.targets[otherOf(side)].word
  return {
    facts: [{ type: 'text', tone: 'neutral', text: draft.starter }],
    announcement: `${draft.starter} ${goalOf(draft, t)}`,
    question: t('How do you edit “{word}”?', { word }),
    field: {
      label: t('Replace it with your own wish'),
      button: t('Replace'),
      lengthMax: wishLengthMax,
      moveOf: text => ({ type: 'write', edit: { wish: sliceText(text, 0, wishLengthMax), isAdding: false } }),
    },
    // A typed wish takes the place of the choices, so that the player sees that it counted.
    choices: (proposal === null || presets.some(isProposal) ? presets : [proposal]).map(choiceOf),
    notes: [
      setup.game === 1
        ? t('The other side is editing “{word}”.', { word: otherWord })
        : t('The other side is editing “{word}” too.', { word: otherWord }),
    ],
  }
}

function predictingOf(seat: DocumentSeat, context: NameContext): Screen {
  const { t } = context
  const { draft, side, guesses, chosen } = seat
  const facts = sidesOf(seat, context)
  if (guesses.length === 0) return { facts, question: t('One side made no edit, so there is nothing to predict.') }
  const texts = { ours: textOn(draft, side), theirs: textOn(draft, otherOf(side)) }
  return {
    facts,
    question: t('What will the merge say?'),
    announcement: t('Your side wrote “{ours}” The other side wrote “{theirs}”', texts),
    choices: guesses.map(({ label }, index) => ({
      label: label ?? t('One side’s sentence wins'),
      move: { type: 'predict', index },
      isChosen: chosen?.type === 'predict' && chosen.index === index,
    })),
  }
}

function readingOf(seat: DocumentSeat, context: NameContext): Screen {
  const { t } = context
  return {
    facts: sidesOf(seat, context),
    question: t('The merge says: “{text}”', { text: mergedTextOf(seat.mergeOf(seat.draft)) }),
    choices: [
      { label: t('Next sentence'), move: { type: 'continue' }, isChosen: seat.chosen !== null, isSecondary: true },
    ],
    feedback: feedbackOf(seat, t),
    notes: [scoreOf(seat, t)],
  }
}

function summaryOf(seat: DocumentSeat, t: Translator): Screen {
  return {
    question: t('The last merge says: “{text}”', { text: mergedTextOf(seat.mergeOf(seat.draft)) }),
    feedback: feedbackOf(seat, t),
    notes: [scoreOf(seat, t)],
  }
}

const goalOf = ({ lengthMax }: Draft, t: Translator): string =>
  t('Keep it readable, within {count} characters.', { count: lengthMax })

const otherOf = (side: Side): Side => (side === 0 ? 1 : 0)

function textOn(draft: Draft, side: Side): string {
  const edit = draft.edits[side]
  return edit === null ? draft.starter : spliced(draft.starter, spliceOf(draft, side, edit))
}

function sidesOf({ draft, side, setup }: DocumentSeat, { t, nameOf }: NameContext): Fact[] {
  const writerOn = (side: Side) => ({ name: nameOf(writerOf(setup, side, draft.index) ?? side) })
  const other = otherOf(side)
  return [
    { type: 'text', tone: 'neutral', label: t('Your side ({name})', writerOn(side)), text: textOn(draft, side) },
    { type: 'text', tone: 'neutral', label: t('The other side ({name})', writerOn(other)), text: textOn(draft, other) },
  ]
}

function feedbackOf(seat: DocumentSeat, t: Translator): Feedback {
  const { draft } = seat
  const merge = seat.mergeOf(draft)
  const flaw = flawOf(merge)
  const text = mergedTextOf(merge)
  const scoring = {
    garbled: t('Two wishes ran together, so neither side scores.'),
    'too-long': t('It has {count} characters and the limit is {limit}, so neither side scores.', {
      count: text.length,
      limit: merge.lengthMax,
    }),
    none: t('Your side earns {points, plural, one {# point} other {# points}}.', { points: seat.pointsFor(draft) }),
  }[flaw ?? 'none']
  const tone = flaw !== null ? 'bad' : seat.isRight(draft) === false ? 'neutral' : 'good'
  if (draft.prediction === null) return { tone, text: scoring }
  const right =
    (draft.prediction.label ?? text) === text
      ? t('Your prediction was right.')
      : t('Your prediction counts, because client IDs decide the order.')
  return { tone, text: `${scoring} ${seat.isRight(draft) ? right : t('Your prediction was wrong.')}` }
}

const scoreOf = (seat: DocumentSeat, t: Translator): string =>
  t('Your side’s score: {score}', { score: seat.drafts.reduce((sum, draft) => sum + seat.pointsFor(draft), 0) })
