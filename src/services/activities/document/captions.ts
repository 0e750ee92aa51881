// Says what has just happened to the replicas.

import type { PeerId } from '../../../engine/core/ids.ts'
import { type CardContext, type Scene, silenceCaption } from '../scene.ts'
import type { Fork, History, Line } from './history.ts'

export function captionOf(history: History, context: Scene<unknown>, isCrashed = (_id: PeerId) => false): string {
  if (history.phase === 'forked') return faultCaption(history, context, isCrashed) ?? forkCaption(history, context)
  const { t, peers } = context
  if (history.phase === 'merging')
    return t(
      'The peers are connected again. They compare state vectors and send each other the edits that they missed.',
    )
  const authors = history.witness.report.tie.flatMap(({ author }) => author ?? [])
  if (authors.length === 2 && history.phase === 'merged' && hasCommonDeletion(history))
    return t(
      'Both sides replaced the same text. It is deleted only once, and both concurrent inserts survive, ordered by client ID.',
    )
  if (authors.length === 2 && (history.phase !== 'line' || history.isTieNews))
    return t(
      '{names} inserted at the same position. Every replica orders concurrent inserts by client ID, so all replicas converge.',
      { names: peers.listOf(authors) },
    )
  if (history.phase === 'line') return lineCaption(history, context)
  const isConcurrent = history.hasTrunkEdits && history.hasBranchEdits
  if (isConcurrent && context.isFigure && hasTombstone(history))
    return t(
      'The replicas have merged the edits of both sides. Deleted text stays as a tombstone, so an insert next to it still finds its place.',
    )
  return isConcurrent
    ? t(
        'The replicas have merged the edits of both sides. An edit refers to item IDs instead of offsets, so it still lands in the right place.',
      )
    : t(
        'Only one side edited the text. The other side fetched the edits that it had missed, and the replicas have converged.',
      )
}

const hasTombstone = ({ witness }: Fork): boolean => witness.report.stored.items.some(({ text }) => text === null)

/** The merge contains fewer edits than its branches only if they deleted some of the same characters. */
function hasCommonDeletion({ base, trunk, branches, witness }: Fork): boolean {
  if (trunk === null || branches.length > 1) return false
  return trunk.version.editCount + branches[0]!.version.editCount - base.editCount > witness.report.current.editCount
}

function lineCaption({ edit, others, isInSync }: Line, scene: Scene<unknown>): string {
  const { t, peers, silent } = scene
  if (others.length === 0 && silent.length > 0) return silenceCaption(scene)
  if (others.length === 0)
    return t('This is the only replica of the text so far. A peer that joins will get its own copy.')
  if (edit === null && scene.isFigure)
    return t('Each peer has its own replica of this text, and can edit it without asking the others.')
  if (edit === null)
    return t(
      'Each peer has its own replica of this text, which is a CRDT. Type in the editor, and watch the other replicas follow.',
    )
  if (scene.isFigure && !isInSync)
    return t('{name} edited the text without waiting for a server. The update has not reached every replica yet.', {
      name: peers.nameOf(edit.author),
    })
  return peers.isYou(edit.author)
    ? t(
        'Your edit changed your own replica first, without waiting for a server. An update then carried it to the other replicas.',
      )
    : t('{name} edited the text without waiting for a server. An update then carried the edit to the other replicas.', {
        name: peers.nameOf(edit.author),
      })
}

/** Null unless a crash or a partition explains the fork better than being offline does. */
function faultCaption(fork: Fork, { t, peers }: CardContext, isCrashed: (id: PeerId) => boolean): string | null {
  const { branches, hasTrunkEdits, hasBranchEdits } = fork
  const away = branches.flatMap(({ ids }) => ids)
  const values = { names: peers.listOf(away), count: away.length }
  if (hasTrunkEdits && hasBranchEdits) return null
  if (away.every(isCrashed))
    return t(
      '{names} {count, plural, one {has} other {have}} crashed. A peer that restarts loads its replica from disk, and fetches the edits that it missed.',
      values,
    )
  if (!away.every(id => peers.isPartitioned(id))) return null
  return hasTrunkEdits || hasBranchEdits
    ? t('One side has edited the text. The update cannot cross the partition, so the replicas have diverged.')
    : t('A partition cuts off {names}, so the history forks here. Both sides can keep editing their replicas.', values)
}

function forkCaption(fork: Fork, { t, peers }: CardContext): string {
  const { branches, hasTrunkEdits, hasBranchEdits, witness } = fork
  const away = branches.flatMap(({ ids }) => ids)
  const values = { names: peers.listOf(away), count: away.length }
  if (hasTrunkEdits && hasBranchEdits) {
    return hasTombstone(fork)
      ? t(
          'Neither side has seen the other’s edits, so they are concurrent. Deleted text leaves a tombstone, which other edits can still refer to.',
        )
      : t(
          'Neither side has seen the other’s edits, so they are concurrent. The replicas can merge them once the peers reconnect.',
        )
  }
  const isOnlyPeerHere = peers.members.every(({ id }) => id === witness.id || !peers.isLocal(id))
  if (hasBranchEdits && peers.isYou(witness.id) && isOnlyPeerHere && peers.members.some(({ isOnline }) => isOnline))
    return t(
      'No other replica has your offline edit yet. To cause a conflict, type in another tab or on another device before you reconnect.',
    )
  if (hasBranchEdits)
    return t(
      '{name} edited the text while offline. No other replica has that edit yet, so the replicas have diverged.',
      {
        name: peers.nameOf(witness.id),
      },
    )
  return hasTrunkEdits
    ? t(
        'The replicas have diverged. {names} {count, plural, one {is} other {are}} offline and did not receive the latest edit.',
        values,
      )
    : t(
        '{names} {count, plural, one {is} other {are}} offline, so the history forks here. Both sides can keep editing their replicas.',
        values,
      )
}
