// The rules on which BitTorrent depends. Mutants replace them with buggy versions.

import type { PeerId, Random } from '../../protocol.ts'
import { isPieceOf } from './hash-tree.ts'
import type { FilesNode } from './protocol.ts'
import type { Metainfo, Piece } from './schemas.ts'

/** The piece numbers that each other peer has. */
export type PiecesByPeer = ReadonlyMap<PeerId, ReadonlySet<number>>

export const filesDecisions = {
  /** Checking against the root makes it safe to accept pieces from untrusted peers. */
  isPieceOf,

  isTrusted: (banned: ReadonlySet<PeerId>, peer: PeerId): boolean => !banned.has(peer),

  mayRequest: (unchoked: ReadonlySet<PeerId>, peer: PeerId): boolean => unchoked.has(peer),

  /** Tit-for-tat ranks peers by how much they have uploaded to us. */
  topUploaders: (interested: readonly PeerId[], givenBy: ReadonlyMap<PeerId, number>): readonly PeerId[] =>
    interested.toSorted((left, right) => (givenBy.get(right) ?? 0) - (givenBy.get(left) ?? 0)),

  /** One slot goes to a random peer. Otherwise a newcomer with nothing to trade could never start. */
  optimisticUnchoke: (others: readonly PeerId[], random: Random): readonly PeerId[] =>
    others.length === 0 ? [] : [random.pick(others)],

  /** The pieces with the fewest copies, which are the most likely to be lost. */
  rarestOf(numbers: readonly number[], peerPieces: PiecesByPeer): readonly number[] {
    const copies = numbers.map(number => copyCount(number, peerPieces))
    const fewest = Math.min(...copies)
    return numbers.filter((_, place) => copies[place] === fewest)
  },

  /**
   * Normally we request each piece once. In endgame mode, when every missing piece has been requested, we ask other
   * peers too, so that one slow peer cannot hold us up.
   */
  piecesToRequest(
    offered: readonly number[],
    missing: readonly number[],
    requested: ReadonlySet<number>,
  ): readonly number[] {
    const isEndgame = missing.every(number => requested.has(number))
    return isEndgame ? offered : offered.filter(number => !requested.has(number))
  },

  isComplete: ({ pieceCount }: Metainfo, pieces: ReadonlyMap<number, Piece>): boolean => pieces.size === pieceCount,
}
export type FilesDecisions = typeof filesDecisions

/** The number of other peers that have this piece. */
export const copyCount = (number: number, peerPieces: PiecesByPeer): number =>
  [...peerPieces.values()].filter(pieces => pieces.has(number)).length

/** In ascending order. */
export const missingPieces = ({ metainfo, pieces }: Pick<FilesNode, 'metainfo' | 'pieces'>): readonly number[] =>
  Array.from({ length: metainfo?.pieceCount ?? 0 }, (_, index) => index + 1).filter(number => !pieces.has(number))
