// Random integers and ids from the platform's secure random source.

import { toHex } from '../../../engine/core/bytes.ts'

/** A non-negative integer of at most 32 bits. */
export const randomInteger = (bits: number): number =>
  Math.floor(crypto.getRandomValues(new Uint32Array(1))[0]! / 2 ** (32 - bits))

/** Sixteen hexadecimal digits. */
export const randomId = (): string => toHex(crypto.getRandomValues(new Uint8Array(8)))

/** Undefined for an empty list. */
export const randomElement = <Element>(list: readonly Element[]): Element | undefined =>
  list[randomInteger(32) % list.length]
