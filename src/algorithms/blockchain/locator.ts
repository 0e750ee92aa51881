// Locators: how two nodes find the last block that their chains have in common, as in Bitcoin.

import type { BlockHash } from './block-hash.ts'

/** In the order of the chain. Old blocks may be missing at its beginning. */
type Branch<Block> = readonly (Block & { readonly hash: BlockHash })[]

/** Some blocks of a branch, ever fewer towards its beginning: enough to find where another chain forks. */
export function locatorOf(branch: Branch<unknown>): readonly BlockHash[] {
  const latestFirst = branch.map(({ hash }) => hash).reverse()
  const located = latestFirst.slice(0, 10)
  for (let distance = 11; distance < latestFirst.length; distance *= 2) located.push(latestFirst[distance]!)
  return [...new Set([...located, latestFirst.at(-1)!])]
}

/** The blocks after the last of these that is in the branch. Null without one: then nothing is in common. */
export function blocksAfter<Block>(branch: Branch<Block>, locator: readonly BlockHash[]): Branch<Block> | null {
  const known = new Set(locator)
  const fork = branch.findLastIndex(({ hash }) => known.has(hash))
  return fork === -1 ? null : branch.slice(fork + 1)
}
