// A force-directed layout that places communicating nodes close together (Fruchterman and Reingold, 1991).

import { deriveSeed, SeededRandom } from '../../engine/core/seeded-random.ts'
import { sunflowerLayout } from './ring-or-sunflower.ts'
import type { Point } from './unit-circle.ts'

/** The member indexes of two nodes that communicate. */
export type LayoutEdge = readonly [number, number]

const edgesPerNodeMax = 6

/** Falls back to the sunflower layout for very sparse or very dense graphs, which have no clusters to reveal. */
export function forceDirectedLayout(count: number, edges: readonly LayoutEdge[]): readonly Point[] {
  const isNeitherSparseNorFull = edges.length >= count - 1 && edges.length <= count * edgesPerNodeMax
  return isNeitherSparseNorFull
    ? relaxPositions(new SeededRandom(deriveSeed(0, 'layout')).shuffle(sunflowerLayout(count)), edges)
    : sunflowerLayout(count)
}

/** Enough for 200 nodes to settle: further iterations move no node by as much as 0.01. */
const iterationsMax = 120
/** The largest move in the first iteration. It decreases linearly to zero. */
const initialStepLength = 0.15
/** Avoids dividing by zero when two nodes coincide. */
const distanceMin = 1e-4

/** Takes a few milliseconds for 200 nodes. */
function relaxPositions(from: readonly Point[], edges: readonly LayoutEdge[]): readonly Point[] {
  const xs = Float64Array.from(from, ({ x }) => x)
  const ys = Float64Array.from(from, ({ y }) => y)
  const ideal = Math.sqrt(Math.PI / from.length)
  for (let round = 0; round < iterationsMax; round++) {
    const step = initialStepLength * (1 - round / iterationsMax)
    moveNodes(xs, ys, forces(xs, ys, edges, ideal), step)
  }
  return scaleToUnitSquare(xs, ys)
}

interface Forces {
  readonly x: Float64Array
  readonly y: Float64Array
}

function forces(xs: Float64Array, ys: Float64Array, edges: readonly LayoutEdge[], ideal: number): Forces {
  const x = new Float64Array(xs.length)
  const y = new Float64Array(xs.length)
  const applyForce = (left: number, right: number, strengthOf: (distance: number) => number) => {
    const [dx, dy] = [xs[right]! - xs[left]!, ys[right]! - ys[left]!]
    const distance = Math.max(distanceMin, Math.sqrt(dx * dx + dy * dy))
    const strength = strengthOf(distance) / distance
    x[left]! += dx * strength
    y[left]! += dy * strength
    x[right]! -= dx * strength
    y[right]! -= dy * strength
  }
  for (let left = 0; left < xs.length; left++)
    for (let right = left + 1; right < xs.length; right++)
      applyForce(left, right, distance => (-ideal * ideal) / distance)
  for (const [left, right] of edges) applyForce(left, right, distance => (distance * distance) / ideal)
  return { x, y }
}

function moveNodes(xs: Float64Array, ys: Float64Array, force: Forces, stepMax: number): void {
  for (let node = 0; node < xs.length; node++) {
    const [x, y] = [force.x[node]!, force.y[node]!]
    const length = Math.sqrt(x * x + y * y)
    if (length === 0) continue
    const share = Math.min(length, stepMax) / length
    xs[node]! += x * share
    ys[node]! += y * share
  }
}

/** Scales each axis independently to fill the diagram. */
function scaleToUnitSquare(xs: Float64Array, ys: Float64Array): readonly Point[] {
  const [x, y] = [unitScaleFor(xs), unitScaleFor(ys)]
  return Array.from(xs, (_, node) => ({ x: x(xs[node]!), y: y(ys[node]!) }))
}

function unitScaleFor(values: Float64Array): (value: number) => number {
  let [low, high] = [Infinity, -Infinity]
  for (const value of values) {
    low = Math.min(low, value)
    high = Math.max(high, value)
  }
  const half = (high - low) / 2 || 1
  return value => (value - (low + high) / 2) / half
}
