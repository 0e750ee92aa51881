// The binary prefix tree of the peers' IDs, and the few bits of those IDs that are worth showing.

import type { PeerId } from '../../../engine/core/ids.ts'
import { bitsOf } from './report.ts'

const shownBitsMin = 4
/** Longer IDs are abbreviated. */
const shownBitsMax = 8

export interface IdTree {
  /** In the order of their IDs. */
  readonly peers: readonly PeerId[]
  /** How many leading bits the two subtrees share. */
  readonly sharedBits: number
  /** The subtrees whose next bit is 0 and 1. A leaf has none. */
  readonly children: readonly IdTree[]
}

/** Leaves out the nodes that would have only one child. */
export function idTreeOf(unsorted: readonly PeerId[]): IdTree {
  const leaves = unsorted.map(peer => ({ peer, bits: bitsOf(peer) }))
  leaves.sort((left, right) => (left.bits < right.bits ? -1 : 1))
  const grow = (range: typeof leaves): IdTree => {
    const peers = range.map(({ peer }) => peer)
    if (range.length < 2) return { peers, sharedBits: 0, children: [] }
    const [first, last] = [range[0]!.bits, range.at(-1)!.bits]
    // IDs can collide, and then their peers branch at the last bit.
    const sharedBits = first === last ? first.length - 1 : [...first].findIndex((bit, index) => bit !== last[index])
    const split = first === last ? 1 : range.findIndex(({ bits }) => bits[sharedBits] === '1')
    return { peers, sharedBits, children: [grow(range.slice(0, split)), grow(range.slice(split))] }
  }
  return grow(leaves)
}

export const heightOf = ({ children }: IdTree): number => Math.max(0, ...children.map(child => heightOf(child) + 1))

const branchingBitsOf = ({ sharedBits, children }: IdTree): number[] =>
  children.length === 0 ? [] : [sharedBits, ...children.flatMap(branchingBitsOf)]

/**
 * Shortens IDs to the leading bits that tell some peers apart. The first bit in which two IDs differ decides which of them is
 * closer to any key, and all such bits are kept. So the short distances are in the same order as the real ones.
 */
export class ShortIds {
  /** The positions of the shown bits. Null stands for a run of bits at which the tree does not branch. */
  readonly #positions: readonly (number | null)[]

  constructor(peers: readonly PeerId[]) {
    const branching = branchingBitsOf(idTreeOf(peers))
    const ends = [...new Set([...branching, Math.max(shownBitsMin - 1, ...branching)])].sort((a, b) => a - b)
    const runs = ends.map((end, index) => ({ start: (ends[index - 1] ?? -1) + 1, end }))
    let positions: (number | null)[] = Array.from({ length: ends.at(-1)! + 1 }, (_, position) => position)
    for (const { start, end } of runs.sort((a, b) => b.end - b.start - (a.end - a.start)))
      if (positions.length > shownBitsMax && end - start > 1)
        positions = positions.toSpliced(positions.indexOf(start), end - start, null)
    this.#positions = positions
  }

  /** Such as "1011", or "10…01" if two peers share a long prefix. */
  of(name: string): string {
    const bits = bitsOf(name)
    return this.#positions.map(position => (position === null ? '…' : bits[position])).join('')
  }

  /** The XOR of the shown bits, read as a number. */
  distance(peer: PeerId, key: string): number {
    const numberOf = (name: string) => Number.parseInt(this.of(name).replaceAll('…', ''), 2)
    return (numberOf(peer) ^ numberOf(key)) >>> 0
  }
}
