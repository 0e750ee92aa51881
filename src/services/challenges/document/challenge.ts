// The document challenge. Two sides of a partition edit a sentence and predict the merge. In the second game, they edit the same word.

import type { Challenge, Group } from '../challenge.ts'
import { addingPoints, type DocumentParts, groupSizeMax, rounds, schemas, seatCountOf, sentenceCount } from './rules.ts'
import { DocumentSeat } from './seat.ts'
import { textsIn } from './sentences.ts'
import { verdictOf } from './verdict.ts'

export const documentChallenge: Challenge<DocumentParts> = {
  schemas,
  groupSizeMax,
  showsOneGroup: true,
  openingTicks: 0,
  rounds,
  endingTicks: 1,
  textsIn,
  briefingOf: (game, t) => ({
    title: game === 1 ? t('Edit during a partition') : t('Edit the same word'),
    goal: t('Get your side’s wish into a sentence that still makes sense.'),
    rules: [
      game === 1
        ? t('A partition splits your group in two. Each side edits a different word of a shared sentence.')
        : t('New rule: both sides of the partition edit the same word.'),
      t('Everyone proposes an edit, and one is drawn for each side. Then you predict the merge.'),
      t('Replacing the word earns 1 point per character. Adding to it earns {points} points.', {
        points: addingPoints,
      }),
      t('Neither side scores if the merged sentence is too long or garbled. There are {count} sentences.', {
        count: sentenceCount,
      }),
    ],
  }),
  seatCountOf,
  openSeat: context => new DocumentSeat(context),
  outcomeOf(groups) {
    const people = groups.flatMap(({ setup, reports }) => reports.slice(0, setup.people))
    const predictions = Array.from({ length: sentenceCount }, (_, sentence) => {
      const made = people.flatMap(report => report?.predictions[sentence] ?? [])
      return { made: made.length, right: made.filter(Boolean).length }
    })
    return { groups: groups.map(compareReplicas), predictions }
  },
  verdictOf,
}

/** Finds the merges that most of a group's replicas have. */
function compareReplicas({ reports }: Group<DocumentParts['report']>): DocumentParts['outcome']['groups'][number] {
  const replicas = reports.flatMap(report => (report === null ? [] : [report.merges]))
  const states = replicas.map(merges => JSON.stringify(merges))
  const counts = states.map(state => states.filter(other => other === state).length)
  const agreeing = Math.max(0, ...counts)
  return { merges: replicas[counts.indexOf(agreeing)] ?? [], replicas: replicas.length, agreeing }
}
