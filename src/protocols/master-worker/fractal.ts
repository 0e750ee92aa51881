// The Mandelbrot set, tile by tile: how long each point stays near the origin. Only sums and products, so that all computers agree.

export const rowCount = 12
export const columnCount = 16
/** In pixels: the picture has 12 large tiles, or 48 small ones. */
const tileSides = { large: 4, small: 2 } as const
export type TileSize = keyof typeof tileSides
export const pixelsPerTile = (size: TileSize): number => tileSides[size] * tileSides[size]
export const tileCount = (size: TileSize): number => (rowCount * columnCount) / pixelsPerTile(size)
export const iterationsMax = 60

interface View {
  readonly x: number
  readonly y: number
  readonly width: number
}
/** All of it, and two places at its edge. */
const views = {
  whole: { x: -0.65, y: 0, width: 2.9 },
  top: { x: -0.1, y: 0.85, width: 0.9 },
  antenna: { x: -1.35, y: 0, width: 0.8 },
} as const satisfies Readonly<Record<string, View>>
export type ViewName = keyof typeof views
export const viewNames = Object.keys(views) as readonly ViewName[]

/** Tiles are numbered row by row, and so are the pixels of a tile. */
export function computeTile(view: ViewName, tile: number, size: TileSize): readonly number[] {
  const tileSide = tileSides[size]
  const tilesPerRow = columnCount / tileSide
  const { x, y, width } = views[view]
  const step = width / columnCount
  return Array.from({ length: pixelsPerTile(size) }, (_, pixel) => {
    const row = Math.floor(tile / tilesPerRow) * tileSide + Math.floor(pixel / tileSide)
    const column = (tile % tilesPerRow) * tileSide + (pixel % tileSide)
    // A pixel is higher than it is wide.
    return iterationsOf(x + step * (column - (columnCount - 1) / 2), y + 1.25 * step * (row - rowCount / 2))
  })
}

/** The tile that has this pixel of the picture, and its number there. */
export function placeOf(
  row: number,
  column: number,
  size: TileSize,
): { readonly tile: number; readonly pixel: number } {
  const tileSide = tileSides[size]
  return {
    tile: Math.floor(row / tileSide) * (columnCount / tileSide) + Math.floor(column / tileSide),
    pixel: (row % tileSide) * tileSide + (column % tileSide),
  }
}

function iterationsOf(real: number, imaginary: number): number {
  let [left, right] = [0, 0]
  for (let iteration = 0; iteration < iterationsMax; iteration++) {
    const next = left * left - right * right + real
    right = 2 * left * right + imaginary
    left = next
    if (left * left + right * right > 4) return iteration
  }
  return iterationsMax
}

export const effortOf = (pixels: readonly number[]): number => pixels.reduce((sum, iterations) => sum + iterations, 0)
