// Convex hull of a set of points.

import type { Point } from '../../../../lab/layout/unit-circle.ts'

/** Andrew's monotone chain; clockwise. */
export function convexHullOf(points: readonly Point[]): readonly Point[] {
  const sorted = points.toSorted((left, right) => left.x - right.x || left.y - right.y)
  if (sorted.length < 3) return sorted
  const half = (all: readonly Point[]): Point[] => {
    const chain: Point[] = []
    for (const point of all) {
      while (chain.length > 1 && crossProduct(chain.at(-2)!, chain.at(-1)!, point) <= 0) chain.pop()
      chain.push(point)
    }
    return chain.slice(0, -1)
  }
  return [...half(sorted), ...half(sorted.toReversed())]
}

const crossProduct = (first: Point, second: Point, third: Point): number =>
  (second.x - first.x) * (third.y - first.y) - (second.y - first.y) * (third.x - first.x)
