// Limits of the files that a page lists because others offer them, and which of them a further offer replaces.

import type { PeerId } from '../../core/ids.ts'
import { evictable } from '../limits/eviction.ts'
import type { SharedFile } from './shared-file.ts'

/** Listed because of the offers of one member, and of all. */
export const offersPerMemberMax = 16
export const offersMax = 64

/** The file that the offer replaces, unless a place is free, or there is none for it. `hasAll`: the offerer has the whole file. */
export function placeForOffer(
  files: readonly SharedFile[],
  offerer: PeerId,
  hasAll: boolean,
): SharedFile | 'free' | 'none' {
  const offered = files.filter(({ offeredBy, isComplete }) => offeredBy !== null && !isComplete)
  const own = offersOf(offerer, files)
  if (own.length >= offersPerMemberMax) {
    // A member also offers what it downloads, and somebody can have given it files that never arrive.
    const incomplete = hasAll ? own.filter(({ members }) => members.get(offerer) !== true) : []
    return incomplete.sort((left, right) => left.byteCount - right.byteCount)[0] ?? 'none'
  }
  if (offered.length < offersMax) return 'free'
  // One that nobody here has; or, of the member with the most offers, one that nothing has arrived of, or nothing for the longest time.
  const replaceable = evictable(offered, ({ offeredBy }) => offeredBy, offerer)
  return (
    offered.find(({ members }) => members.size === 0) ??
    replaceable.findLast(({ byteCount }) => byteCount === 0) ??
    replaceable.toSorted((left, right) => left.latestPieceMs - right.latestPieceMs)[0] ??
    'none'
  )
}

/**
 * Before a further offer replaces a file that the offerer only downloads, such a file is counted for a member that has all of it.
 * Otherwise somebody could offer the file of another member first, and then remove it from the list.
 */
export function reassignOneOffer(files: readonly SharedFile[], offerer: PeerId): void {
  const own = offersOf(offerer, files)
  if (own.length < offersPerMemberMax) return
  for (const file of own.filter(({ members }) => members.get(offerer) !== true)) {
    const [seeder] =
      [...file.members].find(([peer, hasAll]) => hasAll && offersOf(peer, files).length < offersPerMemberMax) ?? []
    if (seeder === undefined) continue
    file.offeredBy = seeder
    return
  }
}

const offersOf = (member: PeerId, files: readonly SharedFile[]): SharedFile[] =>
  files.filter(({ offeredBy, isComplete }) => offeredBy === member && !isComplete)
