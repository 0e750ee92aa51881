// Where the parts of the DHT overview go. The tree grows downward if each named peer can have a column. Otherwise it grows to
// the right, and each peer gets a row.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Size } from '../frame/content.ts'
import { nameWidthMax, type Point } from '../frame/drawing.ts'

export const lineHeight = 17
export const legendLineHeight = 20
export const bitWidth = 7.9
const margin = 12
/** The asker's contacts, two hops and a check. */
const legendLinesMax = 4
/** In rows, the names start no farther left than this, which leaves room for the tree. */
const nameStartMin = 76
/** What a disc and the ring around it add to the width of a name. */
const discPadding = 24

/** How much room the named peers' labels need. */
export interface LabelWidths {
  readonly name: number
  readonly note: number
  readonly bits: number
  /** The number alone, and with the word "distance". */
  readonly distance: number
  readonly distanceText: number
}

interface SharedLayout {
  /** Each peer's position across the tree: its x in a column, or its y in a row. */
  readonly positions: ReadonlyMap<PeerId, number>
  /** The width of a named peer's column or the height of its row. */
  readonly pitch: number
  readonly radius: number
  /** The radius of an unnamed peer. */
  readonly dotRadius: number
  /** Positions along the tree, from its root to its leaves and on to the arcs. */
  readonly along: { readonly root: number; readonly leaves: number; readonly arcs: number; readonly end: number }
  readonly legend: Point & { readonly lineCount: number }
  point(across: number, along: number): Point
}

export interface ColumnLayout extends SharedLayout {
  readonly type: 'columns'
  /** Whether the names are too long for the discs. */
  readonly hasNameLine: boolean
}

export interface RowLayout extends SharedLayout {
  readonly type: 'rows'
  /** Whether each name has a line of its own, above the ID and the distance. */
  readonly hasNameLine: boolean
  /** Where the cells of a row start. */
  readonly cells: { readonly name: number; readonly bits: number; readonly distance: number; readonly tag: number }
}

export type Layout = ColumnLayout | RowLayout

/** `peers` are in the order of their IDs. */
export function layOut(peers: readonly PeerId[], named: readonly PeerId[], widths: LabelWidths, size: Size): Layout {
  const columnWidth = Math.max(68, widths.name, widths.note, widths.bits, widths.distanceText) + 6
  const dotsWidth = Math.min(4 * (peers.length - named.length), size.width / 4)
  const hasColumns = size.height >= 340 && named.length * columnWidth + dotsWidth <= size.width - 2 * margin
  return hasColumns ? inColumns(peers, named, widths, columnWidth, size) : inRows(peers, named, widths, size)
}

function inColumns(
  peers: readonly PeerId[],
  named: readonly PeerId[],
  widths: LabelWidths,
  columnWidth: number,
  { width, height }: Size,
): ColumnLayout {
  const spacing = spread(
    peers,
    named,
    margin,
    width - margin,
    Math.max(columnWidth, peers.length > named.length ? 0 : 150),
  )
  const hasNameLine = widths.name > Math.max(nameWidthMax + 1, spacing.pitch - discPadding)
  const radius = hasNameLine ? 8 : 20
  const legend = {
    x: Math.max(margin + 4, width / 2 - 150),
    y: height - legendLinesMax * legendLineHeight - 6,
    lineCount: legendLinesMax,
  }
  const arcs = legend.y - 54
  const leaves = arcs - (hasNameLine ? 5 : 4) * lineHeight - radius - 4
  const along = { root: 46, leaves, arcs, end: legend.y - 12 }
  return { type: 'columns', ...spacing, radius, hasNameLine, along, legend, point: (x, y) => ({ x, y }) }
}

function inRows(
  peers: readonly PeerId[],
  named: readonly PeerId[],
  widths: LabelWidths,
  { width, height }: Size,
): RowLayout {
  const gap = width < 600 ? 8 : 20
  const arcs = width - (width < 340 ? 44 : width < 600 ? 56 : 110)
  const tag = arcs - (width < 400 ? 20 : 62)
  const distance = tag - gap - Math.max(16, widths.distance)
  const bits = distance - Math.max(gap, 11) - widths.bits
  // A tall row has a bold name above a note. Without a note, an arrow can precede the name.
  const boldNameWidth = 1.12 * widths.name + 14
  const isNarrow = bits - gap - boldNameWidth < nameStartMin
  const top = 28
  const dotsHeight = peers.length > named.length ? 70 : 0
  const spareLines = Math.floor(
    (height - top - 6 - dotsHeight - (isNarrow ? 30 : 26) * named.length) / legendLineHeight,
  )
  const lineCount = Math.max(1, Math.min(legendLinesMax, spareLines))
  const legend = { x: margin, y: height - lineCount * legendLineHeight - 3, lineCount }
  const pitchMax = dotsHeight === 0 ? 64 : Math.min(28, (legend.y - top - dotsHeight) / named.length)
  const spacing = spread(peers, named, top, legend.y - 2, pitchMax)
  const hasNameLine = isNarrow && spacing.pitch >= 28
  const nameWidths = spacing.pitch >= 26 ? [boldNameWidth, widths.note] : [widths.name + 14]
  const wanted = hasNameLine
    ? Math.min(bits - 1.1 * widths.note, tag - widths.name)
    : bits - gap - Math.max(44, ...nameWidths)
  const name = Math.max(nameStartMin, wanted)
  const along = { root: margin + 6, leaves: name - 16, arcs, end: width - margin }
  const cells = { name, bits, distance, tag }
  const radius = Math.min(8, spacing.pitch / 2 - 2.5)
  return { type: 'rows', ...spacing, radius, hasNameLine, cells, along, legend, point: (y, x) => ({ x, y }) }
}

/** Gives each named peer up to `pitchMax`, and shares the rest among the dots. */
function spread(
  peers: readonly PeerId[],
  named: readonly PeerId[],
  start: number,
  end: number,
  pitchMax: number,
): Pick<SharedLayout, 'positions' | 'pitch' | 'dotRadius'> {
  const pitch = Math.min(pitchMax, (end - start) / named.length)
  const dotCount = peers.length - named.length
  const spare = end - start - pitch * named.length
  const dotPitch = spare / Math.max(1, dotCount)
  const positions = new Map<PeerId, number>()
  let position = dotCount === 0 ? start + spare / 2 : start
  for (const peer of peers) {
    const room = named.includes(peer) ? pitch : dotPitch
    positions.set(peer, position + room / 2)
    position += room
  }
  return { positions, pitch, dotRadius: Math.max(0.5, Math.min(5, dotPitch / 2 - 1.5)) }
}
