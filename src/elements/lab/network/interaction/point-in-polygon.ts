// Tests whether a point lies inside a polygon.

import type { Point } from '../../../../lab/layout/unit-circle.ts'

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
