// Checks that layouts leave room for labels and are deterministic.

import { describe, expect, test } from 'vitest'
import { forceDirectedLayout, type LayoutEdge } from '../../../../src/lab/layout/force-directed.ts'
import { labelledNodesMax, layoutFor, ringNodesMax } from '../../../../src/lab/layout/ring-or-sunflower.ts'
import { type Point, pointOnUnitCircle } from '../../../../src/lab/layout/unit-circle.ts'

const distance = (left: Point, right: Point): number => Math.hypot(left.x - right.x, left.y - right.y)

function closest(points: readonly Point[]): number {
  const gaps = points.map((left, index) =>
    points.slice(index + 1).reduce((least, right) => Math.min(least, distance(left, right)), Infinity),
  )
  return Math.min(...gaps)
}

test('points on the circle agree with sine and cosine to nine digits', () => {
  for (let step = -50; step <= 150; step++) {
    const { x, y } = pointOnUnitCircle(step / 100)
    const angle = (step / 100) * 2 * Math.PI
    expect(Math.abs(x - Math.sin(angle))).toBeLessThan(1e-9)
    expect(Math.abs(y + Math.cos(angle))).toBeLessThan(1e-9)
  }
})

describe.each([1, 2, 5, 9, ringNodesMax, 31, 100, labelledNodesMax, 1_000])('%i nodes', count => {
  test('are within the diagram and do not overlap', () => {
    const points = layoutFor(count)
    expect(points).toHaveLength(count)
    for (const { x, y } of points) expect(Math.hypot(x, y)).toBeLessThan(1 + 1e-9)
    if (count > 1) expect(closest(points)).toBeGreaterThan(1 / count)
  })
})

describe('the force-directed layout', () => {
  /** Ten rings of ten nodes, with one edge between neighboring rings. */
  const pairs: readonly LayoutEdge[] = Array.from({ length: 100 }, (_, node): readonly LayoutEdge[] => {
    const group = Math.floor(node / 10)
    const next: LayoutEdge = [node, group * 10 + ((node + 1) % 10)]
    return node % 10 === 0 && group > 0 ? [next, [node, node - 10]] : [next]
  }).flat()

  test('draws connected nodes much closer together than others', () => {
    const points = forceDirectedLayout(100, pairs)
    const mean = (of: readonly LayoutEdge[]) =>
      of.reduce((sum, [left, right]) => sum + distance(points[left]!, points[right]!), 0) / of.length
    const strangers = Array.from({ length: 50 }, (_, node): LayoutEdge => [node, node + 50])
    expect(mean(pairs)).toBeLessThan(mean(strangers) / 3)
    expect(closest(points)).toBeGreaterThan(0.01)
  })

  test('is deterministic', () => {
    expect(forceDirectedLayout(100, pairs)).toEqual(forceDirectedLayout(100, pairs))
  })

  test('keeps the sunflower for a full mesh', () => {
    const mesh = Array.from({ length: 40 }, (_, left) =>
      Array.from({ length: left }, (_, right): LayoutEdge => [left, right]),
    ).flat()
    expect(forceDirectedLayout(40, mesh)).toEqual(forceDirectedLayout(40, []))
  })
})
