// Mining: the search for a nonce with which the hash of a header meets its target.

import { type BlockHeader, encodeHeader, hashOfHeader, meetsTarget } from './block-header.ts'
import { targetOf } from './difficulty.ts'
import { HeaderHasher, withReversedBytes } from './header-hasher.ts'

export interface NonceRange {
  readonly first: number
  readonly count: number
}
export const allNonces: NonceRange = { first: 0, count: 2 ** 32 }

/** The header with the first nonce of the range whose hash meets the target, or null. */
export function findNonce(header: BlockHeader, { first, count }: NonceRange = allNonces): BlockHeader | null {
  const target = targetOf(header.bits)
  if (target === null) return null
  const highestWordMax = Number(target >> 224n)
  const hasher = new HeaderHasher()
  hasher.setHeader(encodeHeader(header))
  for (let nonce = first; nonce < first + count; nonce++) {
    if (withReversedBytes(hasher.hashWithNonce(nonce)[7]!) >>> 0 > highestWordMax) continue
    const found = { ...header, nonce }
    if (meetsTarget(hashOfHeader(found), target)) return found
  }
  return null
}
