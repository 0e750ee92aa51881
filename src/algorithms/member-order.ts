// The order of members by name, on which all nodes agree: for elections, and requests of the same time.

/** Negative if the first one is lower: n2 comes before n10. */
export function compareMembers(left: string, right: string): number {
  if (left.length !== right.length) return left.length - right.length
  return left < right ? -1 : Number(left > right)
}
