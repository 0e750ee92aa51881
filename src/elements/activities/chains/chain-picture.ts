// This file draws the latest blocks of a chain as a tree, with one column per height and one row per branch.

import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import type { BlockSummary } from '../../../services/chains/chain-session.ts'

export interface DrawnBlock extends Pick<BlockSummary, 'hash' | 'parent' | 'number'> {
  /** The first line is the block's title. There is room for four. */
  readonly lines: readonly string[]
  /** The color of the peer that produced it. */
  readonly color: number | undefined
  readonly look: 'normal' | 'final' | 'abandoned'
}

interface PlacedBlock extends DrawnBlock {
  readonly column: number
  readonly row: number
}

const [blockWidth, blockHeight, gap, lineHeight] = [124, 80, 16, 17]
const lineLengthMax = 18

/** A block continues its parent's row if it can. Abandoned blocks come last, so the live branch stays on top. */
function placeBlocks(blocks: readonly DrawnBlock[]): PlacedBlock[] {
  const numbers = [...new Set(blocks.map(({ number }) => number))].sort((a, b) => a - b)
  const rank = ({ look }: DrawnBlock) => Number(look === 'abandoned')
  const rowEnds: PlacedBlock[] = []
  return blocks
    .toSorted((a, b) => a.number - b.number || rank(a) - rank(b))
    .map(block => {
      const column = numbers.indexOf(block.number)
      const parentRow = rowEnds.findIndex(end => end.hash === block.parent && end.column < column)
      const placed = { ...block, column, row: parentRow >= 0 ? parentRow : rowEnds.length }
      rowEnds[placed.row] = placed
      return placed
    })
}

export function renderChain(blocks: readonly DrawnBlock[], label: string): TemplateResult | typeof nothing {
  const placed = placeBlocks(blocks)
  if (placed.length === 0) return nothing
  const width = Math.max(...placed.map(xOf)) + blockWidth + 2
  const height = Math.max(...placed.map(yOf)) + blockHeight + 2
  const links = placed.map(block => {
    const parent = placed.find(({ hash }) => hash === block.parent)
    const [x, y] = [xOf(block), yOf(block) + blockHeight / 2]
    if (parent === undefined) return block.number === 0 ? nothing : svg`<path d="M${x} ${y}h${-gap / 2}"></path>`
    return svg`<path d="M${x} ${y}H${xOf(parent) + blockWidth + gap / 2}V${yOf(parent) + blockHeight / 2}h${-gap / 2}"></path>`
  })
  return html`<div class="chain" role="group" tabindex="0" aria-label=${label}>
    <svg width=${width} height=${height}>${links}${placed.map(renderBlock)}</svg>
  </div>`
}

function renderBlock(block: PlacedBlock): SVGTemplateResult {
  const { lines, color, look } = block
  return svg`<g class="block ${look} hue-${color}" role="img" aria-label=${lines.filter(Boolean).join(', ')} transform="translate(${xOf(block)} ${yOf(block)})">
    <rect width=${blockWidth} height=${blockHeight} rx="4"></rect>
    <circle cx=${blockWidth - 12} cy="14" r="5"></circle>
    ${lines.map((line, index) => svg`<text x="8" y=${19 + index * lineHeight}>${line.length > lineLengthMax ? `${line.slice(0, lineLengthMax - 1)}…` : line}</text>`)}
  </g>`
}

const xOf = ({ column }: PlacedBlock): number => gap / 2 + column * (blockWidth + gap)
const yOf = ({ row }: PlacedBlock): number => 2 + row * (blockHeight + gap / 2)
