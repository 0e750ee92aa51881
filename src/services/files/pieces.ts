// Splits a file into pieces and hashes them. The protocol's nodes see only each piece's digest, never its bytes.

import { sha256 } from '../../algorithms/crypto/hash.ts'
import { toHex } from '../../engine/core/bytes.ts'

/** A piece of this size occupies a 30 MB/s data channel for about 8 ms. */
const pieceBytesMin = 262_144
/** Files over a gigabyte have larger pieces, so that the list of them stays short. */
export const piecesMax = 4096
export const pieceBytesMax = 1_048_576
export const fileBytesMax = pieceBytesMax * piecesMax
/** Bytes read at once while hashing; larger reads are not faster. */
const readBlockBytes = 8 * pieceBytesMax

export function pieceBytesOf(size: number): number {
  let bytes = pieceBytesMin
  while (bytes * piecesMax < size) bytes *= 2
  return bytes
}

/** An empty file has one empty piece. */
export const pieceCountOf = (size: number): number => Math.max(1, Math.ceil(size / pieceBytesOf(size)))

/** Piece numbers start at 1. */
export function pieceOf(file: Blob, number: number): Blob {
  const bytes = pieceBytesOf(file.size)
  return file.slice((number - 1) * bytes, number * bytes)
}

/** The last piece may be shorter. */
export const pieceLengthOf = (size: number, number: number): number =>
  Math.min(pieceBytesOf(size), size - (number - 1) * pieceBytesOf(size))

/** Calls `read` with the number of bytes hashed so far. It can throw to cancel. */
export async function pieceDigestsOf(file: Blob, read: (bytes: number) => void): Promise<string[]> {
  const pieceBytes = pieceBytesOf(file.size)
  const digests: string[] = []
  for (let at = 0; at === 0 || at < file.size; at += readBlockBytes) {
    const block = new Uint8Array(await file.slice(at, at + readBlockBytes).arrayBuffer())
    const starts = Array.from({ length: Math.max(1, Math.ceil(block.length / pieceBytes)) }, (_, i) => i * pieceBytes)
    digests.push(...(await Promise.all(starts.map(start => digestOf(block.subarray(start, start + pieceBytes))))))
    read(at + block.length)
  }
  return digests
}

export const digestOf = async (bytes: Uint8Array): Promise<string> => toHex(await sha256Of(bytes))

/** Uses the browser's SHA-256 where it exists; pages served over plain http do not have it. */
export async function sha256Of(bytes: Uint8Array): Promise<Uint8Array> {
  const subtle = globalThis.crypto?.subtle
  return subtle ? new Uint8Array(await subtle.digest('SHA-256', bytes as Uint8Array<ArrayBuffer>)) : sha256(bytes)
}
