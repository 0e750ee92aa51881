// SVG overlay for network faults: cut links and the sides of a partition.

import { nothing, svg, type TemplateResult } from 'lit'
import type { PeerId } from '../../../../engine/core/ids.ts'
import { isLinkCut, type NetworkConditions } from '../../../../engine/faults/network-conditions.ts'
import type { Point } from '../../../../lab/layout/unit-circle.ts'
import type { Translator } from '../../../../locales/translator.ts'
import { type DiagramGeometry, pointAlong } from '../layout/node-and-link-geometry.ts'
import { partitionGroupsOf } from '../state/active-partitions.ts'
import type { NetworkViewModel } from '../view-model.ts'
import { crossPath } from './node-shape.ts'

/** Above this count, the lines would cover the diagram. */
const cutsShownMax = 60

export function renderPartitions({ session, geometry, t }: NetworkViewModel): TemplateResult {
  const { members } = session
  const conditions = session.history.networkConditionsAt(session.position)
  const groups = partitionGroupsOf(conditions, members)
  const cuts = cutLinksOf(conditions, members)
  return svg`${groups.length > 1 ? groups.map((side, index) => renderPartitionGroup(side, index, geometry, t)) : nothing}
    ${cuts.length > cutsShownMax ? nothing : cuts.map(cut => renderCutLink(geometry, cut))}`
}

/**
 * A link that is cut in both directions gets a cross in the middle. A one-way cut gets an arrow and a cross near the
 * receiver.
 */
function renderCutLink(
  { nodePositions, nodeRadius }: DiagramGeometry,
  { from, to, isBothWays }: { readonly from: number; readonly to: number; readonly isBothWays: boolean },
): TemplateResult {
  const path = { from: nodePositions[from]!, to: nodePositions[to]! }
  const length = Math.hypot(path.to.x - path.from.x, path.to.y - path.from.y) || 1
  const position = pointAlong(path, isBothWays ? 0.5 : Math.max(0.5, 1 - (nodeRadius + 26) / length))
  const angle = (Math.atan2(path.to.y - path.from.y, path.to.x - path.from.x) * 180) / Math.PI
  return svg`<g class="cut" pointer-events="none">
    <line x1=${path.from.x} y1=${path.from.y} x2=${path.to.x} y2=${path.to.y} />
    <g transform="translate(${position.x} ${position.y}) rotate(${angle})">
      <path d=${crossPath(6)} />${isBothWays ? nothing : svg`<path d="M-24 -5L-15 0L-24 5" />`}
    </g>
  </g>`
}

/** The outline of a partition's side, with its letter. */
function renderPartitionGroup(
  side: readonly number[],
  index: number,
  { nodePositions, nodeRadius, width, height }: DiagramGeometry,
  t: Translator,
) {
  const points = side.map(node => nodePositions[node]!)
  const hull = convexHullOf(points)
  const outline = `M${hull.map(({ x, y }) => `${x} ${y}`).join('L')}Z`
  const reach = nodeRadius * 2 + 34
  const middle = centroidOf(points)
  const letter = side.length === 1 ? pointAlong({ from: { x: width / 2, y: height / 2 }, to: middle }, 0.6) : middle
  return svg`<path class="side edge" d=${outline} stroke-width=${reach + 3} /><path class="side" d=${outline} stroke-width=${reach} />
    <text class="side-name" x=${letter.x} y=${letter.y}>${t('side {letter}', { letter: String.fromCharCode(65 + (index % 26)) })}</text>`
}

const centroidOf = (points: readonly Point[]): Point => ({
  x: points.reduce((sum, { x }) => sum + x, 0) / points.length,
  y: points.reduce((sum, { y }) => sum + y, 0) / points.length,
})

/** Pairs of members with a cut link in one or both directions, as indices. */
export function cutLinksOf(
  conditions: NetworkConditions,
  members: readonly PeerId[],
): readonly { readonly from: number; readonly to: number; readonly isBothWays: boolean }[] {
  if (conditions.groups === null && conditions.cuts.size === 0) return []
  return members.flatMap((left, from) =>
    members.slice(from + 1).flatMap((right, offset) => {
      const to = from + 1 + offset
      const [there, back] = [isLinkCut(conditions, left, right), isLinkCut(conditions, right, left)]
      if (!there && !back) return []
      return [there ? { from, to, isBothWays: back } : { from: to, to: from, isBothWays: false }]
    }),
  )
}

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
