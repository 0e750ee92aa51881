// Parses partition groups typed by the user, such as `n1 n2 | n3 n4 n5`.

import type { PeerId } from '../../../engine/core/ids.ts'

/** Null if a name is unknown or listed twice. */
export function parsePartitionGroups(text: string, members: readonly PeerId[]): readonly (readonly PeerId[])[] | null {
  const groups = text.split('|').map(group => group.split(/[\s,]+/).filter(name => name !== ''))
  const names = groups.flat()
  const isKnown = names.every(name => (members as readonly string[]).includes(name))
  if (!isKnown || new Set(names).size < names.length || names.length === 0) return null
  return groups.filter(group => group.length > 0) as PeerId[][]
}

/** Suggests a partition into two halves. */
export function twoHalvesText(members: readonly PeerId[]): string {
  const middle = Math.ceil(members.length / 2)
  return `${members.slice(0, middle).join(' ')} | ${members.slice(middle).join(' ')}`
}
