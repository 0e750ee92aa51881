// The wire format of file sharing: offers, piece announcements and piece requests.

import { bool, bytesOf, type Infer, intBetween, list, record, textOf, variantOf } from '../../engine/core/schema.ts'
import type { Channel } from '../../network/messaging/typed-channel.ts'
import { fileNameBytesMax, fileTypeBytesMax } from './file-name.ts'
import { fileBytesMax, pieceBytesMax, pieceCountOf, piecesMax } from './pieces.ts'

/** A file is identified by the root of its hash tree and by its size, which the tree does not cover. */
const fileKey = { root: textOf(64), size: intBetween(0, fileBytesMax) }

/** A file that the author has or is downloading. */
const fileOffer = record({
  ...fileKey,
  name: textOf(fileNameBytesMax),
  mimeType: textOf(fileTypeBytesMax),
  isComplete: bool,
})
export type FileOffer = Infer<typeof fileOffer>
export type FileKey = Pick<FileOffer, 'root' | 'size'>

/** This many offers fit in one record, even with the longest names. */
export const offersMax = 500
export const fileOffers = list(fileOffer, offersMax)
export const offersTopic = 'tabswarm files'

export const filesMessage = variantOf({
  /** Everything the sender offers to the receiver alone. Records are no place for this, because every member reads them. */
  privateOffers: { offers: fileOffers },
  /** The sender's pieces, one bit each, as in BitTorrent (BEP 3). */
  have: { ...fileKey, bitfield: bytesOf(piecesMax / 8) },
})
export type FilesMessage = Infer<typeof filesMessage>

export const pieceRequest = record({ ...fileKey, number: intBetween(1, piecesMax) })
type PieceRequest = Infer<typeof pieceRequest>

const pieceResponse = record({
  /** The Merkle proof from the piece's digest to the file's root. */
  proof: list(bytesOf(32), Math.log2(piecesMax)),
  bytes: bytesOf(pieceBytesMax),
})
export type PieceResponse = Infer<typeof pieceResponse>
/** The largest piece and its proof. */
export const responseBytesMax = pieceBytesMax + 1024

export function bitfieldOf(pieces: ReadonlySet<number>): Uint8Array {
  const bitfield = new Uint8Array(piecesMax / 8)
  for (const piece of pieces) bitfield[(piece - 1) >> 3]! |= 1 << ((piece - 1) & 7)
  return bitfield.subarray(0, bitfield.findLastIndex(byte => byte > 0) + 1)
}

/** Ignores bits beyond the end of the file. */
export function piecesIn({
  bitfield,
  size,
}: {
  readonly bitfield: Uint8Array
  readonly size: number
}): ReadonlySet<number> {
  const pieces = new Set<number>()
  const count = Math.min(8 * bitfield.length, pieceCountOf(size))
  for (let index = 0; index < count; index++) if (bitfield[index >> 3]! & (1 << (index & 7))) pieces.add(index + 1)
  return pieces
}

export const filesChannelName = 'tabswarm files'
export const filesChannelOptions = {
  request: pieceRequest,
  response: pieceResponse,
  message: filesMessage,
  mayBeBroadcast: () => false,
  isTransient: ({ type }: FilesMessage) => type === 'have',
  reportsUndelivered: false,
}
export type FilesChannel = Channel<PieceRequest, PieceResponse, FilesMessage>

export const idOf = ({ root, size }: FileKey): string => `${root} ${size}`
