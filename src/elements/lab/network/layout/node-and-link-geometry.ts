// Geometry of the network diagram: its size, the positions of nodes and labels, and the paths of messages.

import { type LayoutStyle, layoutStyleOf } from '../../../../lab/layout/ring-or-sunflower.ts'
import type { Point } from '../../../../lab/layout/unit-circle.ts'

export interface DiagramGeometry {
  readonly width: number
  readonly height: number
  readonly layoutStyle: LayoutStyle
  readonly nodeRadius: number
  /** Text beside each node. */
  readonly labelDetail: 'all' | 'name' | 'nothing'
  readonly nodePositions: readonly Point[]
}

export interface LabelPosition {
  readonly x: number
  /** Baseline of the first line. */
  readonly y: number
  readonly anchor: 'start' | 'middle' | 'end'
}

const widthMin = 240
const lineHeight = 16
/** Space for the timer arcs around a node. */
const timerMargin = 16
/** Larger clusters show names only. */
const fullLabelsMax = 12

/** Chooses the most detailed labels that do not overlap. */
export function diagramGeometryOf(width: number, layout: readonly Point[]): DiagramGeometry {
  const labelDetails = [layout.length <= fullLabelsMax ? 'all' : 'name', 'name'] as const
  const candidates =
    layoutStyleOf(layout.length) === 'ring'
      ? labelDetails.map(labelDetail => geometryWithLabels(width, layout, labelDetail))
      : []
  return candidates.find(doLabelsFit) ?? geometryWithLabels(width, layout, 'nothing')
}

function geometryWithLabels(
  width: number,
  layout: readonly Point[],
  labelDetail: DiagramGeometry['labelDetail'],
): DiagramGeometry {
  const diagramWidth = Math.max(widthMin, width)
  const count = layout.length
  const layoutStyle = layoutStyleOf(count)
  const heightMin = layoutStyle === 'ring' && count > 7 ? 356 : 300
  const height = Math.round(Math.max(heightMin, Math.min(diagramWidth * 0.68, 620)))
  const radiusMost = nodeRadiusMaxOf(layoutStyle, count, Math.min(diagramWidth, height))
  const labelMargin = labelMarginOf(labelDetail, radiusMost, diagramWidth)
  const half = { x: diagramWidth / 2 - labelMargin.x, y: height / 2 - labelMargin.y }
  const positions = layout.map(({ x, y }) => ({ x: diagramWidth / 2 + x * half.x, y: height / 2 + y * half.y }))
  const nodeRadius = layoutStyle === 'ring' ? Math.min(radiusMost, nodeRadiusWithoutOverlap(positions)) : radiusMost
  return { width: diagramWidth, height, layoutStyle, nodeRadius, labelDetail, nodePositions: positions }
}

/** The largest radius at which neighboring nodes and their timer arcs do not touch. */
function nodeRadiusWithoutOverlap(positions: readonly Point[]): number {
  const nearest = Math.min(
    ...adjacentPairs(positions).map(([one, other]) => Math.hypot(one.x - other.x, one.y - other.y)),
  )
  return Math.max(5, nearest / 2 - 6)
}

function doLabelsFit(geometry: DiagramGeometry): boolean {
  const bounds = geometry.nodePositions.map((_, index) => labelBoundsAt(geometry, index))
  return adjacentPairs(bounds).every(
    ([one, other]) => Math.abs(one.x - other.x) >= one.width || Math.abs(one.y - other.y) >= one.height,
  )
}

/** Pairs each item with its successor on the ring. */
const adjacentPairs = <T>(ring: readonly T[]): readonly (readonly [T, T])[] =>
  ring.length < 2 ? [] : ring.map((one, index) => [one, ring[(index + 1) % ring.length]!] as const)

/** Estimated bounding box of a label, for common fonts. */
function labelBoundsAt(geometry: DiagramGeometry, index: number) {
  const lines = geometry.labelDetail === 'all' ? 2 : 1
  const width = geometry.labelDetail === 'all' ? 54 : 30
  const { x, y, anchor } = labelPositionOf(geometry, index, lines)
  return {
    x: anchor === 'start' ? x : anchor === 'end' ? x - width : x - width / 2,
    y,
    width,
    height: lines * lineHeight,
  }
}

/** Nodes beyond this horizontal offset get their label at the side. The others get it above or below. */
const sideLabelThreshold = 0.4

/** Labels are placed outside of the ring. */
export function labelPositionOf(
  { nodePositions, nodeRadius, width, height }: DiagramGeometry,
  index: number,
  lines: number,
): LabelPosition {
  const { x, y } = nodePositions[index]!
  const [dx, dy] = [x - width / 2, y - height / 2]
  const distance = Math.hypot(dx, dy) || 1
  const labelDistance = nodeRadius + timerMargin + 4
  const [right, down] = distance < 1 ? [0, 1] : [dx / distance, dy / distance]
  if (Math.abs(right) < sideLabelThreshold) {
    const above = -labelDistance - (lines - 1) * lineHeight - 2
    return { x, y: y + (down < 0 ? above : labelDistance + lineHeight - 4), anchor: 'middle' }
  }
  const middle = y + down * nodeRadius - ((lines - 1) * lineHeight) / 2 + 5
  return { x: x + Math.sign(right) * (labelDistance + 2), y: middle, anchor: right > 0 ? 'start' : 'end' }
}

/** Paths are shifted to the right of their direction, so that messages in opposite directions do not overlap. */
export function messagePathOf(
  { nodePositions, nodeRadius }: DiagramGeometry,
  from: number,
  to: number,
): { readonly from: Point; readonly to: Point } {
  const [start, end] = [nodePositions[from]!, nodePositions[to]!]
  const [dx, dy] = [end.x - start.x, end.y - start.y]
  const length = Math.hypot(dx, dy) || 1
  const [right, down] = [dx / length, dy / length]
  const aside = Math.min(6, nodeRadius / 3)
  const clear = Math.min(nodeRadius + 6, length / 3)
  return {
    from: { x: start.x + right * clear - down * aside, y: start.y + down * clear + right * aside },
    to: { x: end.x - right * clear - down * aside, y: end.y - down * clear + right * aside },
  }
}

export const pointAlong = ({ from, to }: { readonly from: Point; readonly to: Point }, share: number): Point => ({
  x: from.x + (to.x - from.x) * share,
  y: from.y + (to.y - from.y) * share,
})

function nodeRadiusMaxOf(layoutStyle: LayoutStyle, count: number, side: number): number {
  if (layoutStyle === 'crowd') return Math.max(1.5, Math.min(5, (side / Math.sqrt(count)) * 0.28))
  if (layoutStyle === 'seats') return Math.max(5, Math.min(12, (side / Math.sqrt(count)) * 0.28))
  return count <= 9 ? (side < 330 ? 18 : 24) : 16
}

function labelMarginOf(labelDetail: DiagramGeometry['labelDetail'], radius: number, width: number): Point {
  if (labelDetail === 'nothing') return { x: radius + 6, y: radius + 6 }
  const lines = labelDetail === 'all' ? 2 : 1
  const beside = labelDetail === 'all' ? Math.max(58, Math.min(92, width * 0.19)) : 54
  return { x: radius + timerMargin + beside, y: radius + timerMargin + lines * lineHeight + 12 }
}
