// Partition faults from a list of nodes, or from a polygon drawn around some of them.

import type { PeerId } from '../../../../engine/core/ids.ts'
import type { Fault } from '../../../../engine/faults/fault.ts'
import type { Point } from '../../../../lab/layout/unit-circle.ts'

/** Separates the given nodes from all others. */
export function partitionFault(members: readonly PeerId[], away: readonly PeerId[]): Fault {
  const groups = [members.filter(peer => !away.includes(peer)), members.filter(peer => away.includes(peer))]
  return { type: 'partition', groups: groups.filter(group => group.length > 0) }
}

/** Null if the polygon contains all nodes or none. */
export function partitionFaultAround(
  line: readonly Point[],
  members: readonly PeerId[],
  positions: readonly Point[],
): Fault | null {
  const away = members.filter((_, index) => isPointInPolygon(positions[index]!, line))
  return away.length === 0 || away.length === members.length ? null : partitionFault(members, away)
}

/** Ray casting: a ray from a point inside crosses the outline an odd number of times. */
export function isPointInPolygon({ x, y }: Point, polygon: readonly Point[]): boolean {
  let isIn = false
  polygon.forEach((left, index) => {
    const right = polygon[(index + 1) % polygon.length]!
    if (left.y > y !== right.y > y && x < ((right.x - left.x) * (y - left.y)) / (right.y - left.y) + left.x)
      isIn = !isIn
  })
  return isIn
}
