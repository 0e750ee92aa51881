// The decisions that make sharding correct. Each mutant replaces one of them.

import type { PeerId } from '../../protocol.ts'
import { userOf } from './tables.ts'

export const shardingDecisions = {
  /** We delete a key that we no longer own only after all its new owners have acknowledged it. */
  isDeleted: (isOwner: boolean, missingCount: number): boolean => !isOwner && missingCount === 0,

  /** During a migration, a key may still be on its previous owner. */
  serversToAsk: (owners: readonly PeerId[], others: readonly PeerId[]): readonly PeerId[] => [
    ...owners,
    ...others,
    ...owners, // The key may have arrived during the search.
  ],

  /** The key may have reached us during the search, in which case its previous owner has deleted it. */
  hasArrivedHere: (localVersion: number): boolean => localVersion > 0,

  /** A timeout or a membership change means that we may have missed the key. */
  isKnownToBeAbsent: (hasTimedOut: boolean, isMembershipCurrent: boolean): boolean =>
    !hasTimedOut && isMembershipCurrent,

  /** Only hits are cached. A cached miss would be served as if the key existed. */
  isCacheable: (version: number | null): boolean => version !== null && version > 0,

  /** A migrating version can arrive after a newer write. */
  isReplaced: (ownVersion: number, version: number): boolean => version > ownVersion,

  /** An acknowledgment does not cover a version that was written after we sent ours. */
  isVersionConfirmed: (sentVersion: number, ownVersion: number): boolean => sentVersion >= ownVersion,

  /** If we stored nothing, we stay silent, so that the sender keeps its keys and retries. */
  isAcknowledged: (stored: readonly string[] | null): boolean => stored !== null,

  /** We retry until the owner acknowledges the key. */
  isSentAgain: (isConfirmed: boolean, isNeeded: boolean): boolean => isNeeded && !isConfirmed,

  /** A write succeeds once every owner has it. */
  isUploaded: (missingCount: number): boolean => missingCount === 0,

  /** Two servers that disagree about the membership could hand a key to each other and both delete it. */
  isSameVersion: (theirs: number, own: number): boolean => theirs === own,

  /** If both bounds have the same partition key, so does every key between them. */
  isWithinPartition: (first: string, last: string): boolean =>
    first.includes('/') && last.startsWith(`${userOf(first)}/`),

  /** A join must fetch the profiles that the photos' own shards do not have, once for each user. */
  profilesToFetch: (unjoinedPhotos: readonly string[]): readonly string[] => [...new Set(unjoinedPhotos.map(userOf))],

  /** A denormalized profile has a copy in each of its user's photos, and an update must reach all of them. */
  photosToUpdate: (keys: readonly string[], user: string): readonly string[] =>
    keys.filter(key => userOf(key) === user),
}
export type ShardingDecisions = typeof shardingDecisions
