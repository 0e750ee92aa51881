// Points, boxes and paths on the network map.

export interface Point {
  readonly x: number
  readonly y: number
}

/** `x` and `y` are its center. */
export interface Box extends Point {
  readonly width: number
  readonly height: number
}

export const distance = (from: Point, to: Point): number => Math.hypot(to.x - from.x, to.y - from.y)

export const between = (from: Point, to: Point, share: number): Point => ({
  x: from.x + (to.x - from.x) * share,
  y: from.y + (to.y - from.y) * share,
})

export const overlaps = (one: Box, other: Box, gap = 0): boolean =>
  Math.abs(one.x - other.x) < (one.width + other.width) / 2 + gap &&
  Math.abs(one.y - other.y) < (one.height + other.height) / 2 + gap

export const isInside = (inner: Box, outer: Box): boolean =>
  Math.abs(inner.x - outer.x) <= (outer.width - inner.width) / 2 + 0.01 &&
  Math.abs(inner.y - outer.y) <= (outer.height - inner.height) / 2 + 0.01

/** The point at a share of a path's length. `measure` can weigh the two axes differently. */
export function pointAlong(path: readonly Point[], share: number, measure = distance): Point {
  const segments = path.slice(1).map((to, index) => ({ from: path[index] ?? to, to }))
  let rest = share * segments.reduce((sum, { from, to }) => sum + measure(from, to), 0)
  for (const { from, to } of segments) {
    const length = measure(from, to)
    if (rest <= length && length > 0) return between(from, to, rest / length)
    rest -= length
  }
  return path.at(-1) ?? { x: 0, y: 0 }
}

/** Positive on one side of the line through two points, and negative on the other. */
export const sideOfLine = (from: Point, to: Point, { x, y }: Point): number =>
  (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x)

/** The straight line that passes farthest from two sets of points. Null if none separates them by `gap`. */
export function dividingLine(
  one: readonly Point[],
  other: readonly Point[],
  gap: number,
): readonly [Point, Point] | null {
  if (one.length === 0 || other.length === 0) return null
  let best: { readonly margin: number; readonly line: readonly [Point, Point] } | null = null
  for (let degrees = 0; degrees < 360; degrees += 5) {
    const dx = Math.cos((degrees * Math.PI) / 180)
    const dy = Math.sin((degrees * Math.PI) / 180)
    const low = Math.max(...one.map(({ x, y }) => x * dx + y * dy))
    const high = Math.min(...other.map(({ x, y }) => x * dx + y * dy))
    if (high - low <= (best?.margin ?? gap)) continue
    const at = (along: number) => ({ x: (dx * (low + high)) / 2 - dy * along, y: (dy * (low + high)) / 2 + dx * along })
    best = { margin: high - low, line: [at(-4000), at(4000)] }
  }
  return best?.line ?? null
}
