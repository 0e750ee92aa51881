// The shared document in words: each replica's text, how the history forked and merged, and the items that make it converge.

import type { PeerId } from '../../../engine/core/ids.ts'
import { type CardContext, namedPeersMax } from '../scene.ts'
import type { Snapshot } from '../session.ts'
import type { TextSection } from '../text-view.ts'
import type { Fork, History, Line, Replicas } from './history.ts'
import { type DocumentReport, printable, type Version } from './report.ts'
import type { DocumentPicture } from './session.ts'

export function describeDocument({
  scene,
  picture: { history },
}: Snapshot<DocumentReport, DocumentPicture>): TextSection[] {
  if (history === null) return []
  const sections = history.phase === 'line' ? [describeLine(history, scene)] : describeFork(history, scene)
  return [...sections, describeItems(history, scene)]
}

function describeLine({ source, others, edit, isInSync }: Line, context: CardContext): TextSection {
  const { t, peers } = context
  const state = isInSync ? t('Every replica has the same text.') : t('An update is still on its way to some replicas.')
  const latest =
    edit === null
      ? ''
      : t('{name} made the latest edit on its own replica, and sent it to the others as an update.', {
          name: peers.nameOf(edit.author),
        })
  return { heading: t('Replicas'), text: `${state} ${latest}`.trim(), table: tableOf([source, ...others], context) }
}

function describeFork(fork: Fork, context: CardContext): TextSection[] {
  const { t, peers } = context
  const { phase, base, trunk, branches, witness, isInSync } = fork
  const sides = trunk === null ? branches : [trunk, ...branches]
  const away = branches.flatMap(({ ids }) => ids)
  const describeSide = ({ ids, version }: Replicas) => {
    const values = { names: peers.listOf(ids, namedPeersMax), text: textOf(version) }
    return version.digest === base.digest
      ? t('On the side of {names}, the text did not change.', values)
      : t('On the side of {names}, the text became “{text}”.', values)
  }
  const ending = {
    forked: t('The branches have not merged yet.'),
    merging: t(
      'The peers are connected again. They compare state vectors and send each other the edits that they missed.',
    ),
    merged: t('The peers reconnected and exchanged the edits that they had missed. The merged text is “{text}”.', {
      text: textOf(witness.report.current),
    }),
  }[phase]
  const history = {
    heading: t('History'),
    ...(fork.hasTrunkEdits &&
      fork.hasBranchEdits && {
        text: t('Each side edited without seeing the other’s edits, so the edits are concurrent.'),
      }),
    steps: [
      t('The last text that all replicas shared was “{text}”.', { text: textOf(base) }),
      t('{names} {count, plural, one {was} other {were}} cut off, so the history forked.', {
        names: peers.listOf(away, namedPeersMax),
        count: away.length,
      }),
      ...sides.slice(0, namedPeersMax).map(describeSide),
      ending,
    ],
  }
  if (phase !== 'merged') return [{ heading: t('Replicas'), table: tableOf(sides, context) }, history]
  // A bystander may still lag behind the merge.
  const merged = { ids: isInSync ? sides.flatMap(({ ids }) => ids) : [witness.id], version: witness.report.current }
  const text = isInSync ? t('Every replica has the same text.') : t('An update is still on its way to some replicas.')
  return [{ heading: t('Replicas'), text, table: tableOf([merged], context) }, history]
}

function describeItems({ witness, isInSync, phase }: History, context: CardContext): TextSection {
  const { t, peers } = context
  const { stored, tie } = witness.report
  const [lower, higher] = phase === 'forked' || phase === 'merging' ? [] : tie
  const range = { first: stored.start + 1, last: stored.start + stored.items.length, count: stored.count }
  const sentences = [
    t(
      'A replica stores the text as items, each with a unique ID, client:clock. An edit names its neighbors by ID, so it lands in the same place on every replica, whenever it arrives.',
    ),
    stored.items.some(({ text }) => text === null)
      ? t('Deleted text stays behind as a tombstone, because a concurrent edit may name it as a neighbor.')
      : '',
    lower === undefined || higher === undefined
      ? ''
      : t(
          '{first} and {second} inserted between the same neighbors. Every replica puts {first}’s item first, because client ID {lower} is lower than {higher}.',
          {
            first: authorName(lower.author, context),
            second: authorName(higher.author, context),
            lower: String(lower.client),
            higher: String(higher.client),
          },
        ),
    stored.items.length < stored.count ? t('These are items {first} to {last} of {count}.', range) : '',
  ]
  const rows = stored.items.map(({ author, client, clock, text }) => [
    text === null ? t('tombstone') : `“${printable(text)}”`,
    authorName(author, context),
    `${client}:${clock}`,
  ])
  return {
    heading:
      isInSync && phase !== 'merging'
        ? t('What every replica stores')
        : t('What {name}’s replica stores', { name: peers.nameOf(witness.id) }),
    text: sentences.filter(sentence => sentence !== '').join(' '),
    table: { columns: [t('Item'), t('Author'), t('ID')], rows },
  }
}

/** Replicas with the same text share a row. */
function tableOf(groups: readonly Replicas[], { t, peers }: CardContext): NonNullable<TextSection['table']> {
  const labelOf = (id: PeerId) => peers.nameOf(id) + (peers.noteOf(id) === '' ? '' : ` (${peers.noteOf(id)})`)
  const versions = new Map(groups.map(({ version }) => [version.digest, version]))
  const rows = [...versions.values()].slice(0, namedPeersMax).map(version => {
    const ids = groups.filter(group => group.version.digest === version.digest).flatMap(({ ids }) => ids)
    const names = ids.length > namedPeersMax ? peers.listOf(ids) : ids.map(labelOf).join(', ')
    const edits = version.runs.flatMap(({ author, text }) =>
      author === null ? [] : t('{name} wrote “{text}”.', { name: peers.nameOf(author), text: printable(text).trim() }),
    )
    return [names, textOf(version) || t('empty', {}, 'text'), edits.join(' ') || '–']
  })
  return { columns: [t('Replicas'), t('Text'), t('Edits')], rows }
}

const textOf = ({ runs }: Version): string => printable(runs.map(({ text }) => text).join(''))

const authorName = (author: PeerId | null, { t, peers }: CardContext): string =>
  author === null ? t('starter', {}, 'text') : peers.nameOf(author)
