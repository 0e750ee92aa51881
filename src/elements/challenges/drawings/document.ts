// Shows one group's merged sentences item by item, next to the totals of the class.

import { css, nothing, type SVGTemplateResult, svg } from 'lit'
import type { Result } from '../../../services/challenges/challenge.ts'
import {
  type DocumentParts,
  flawOf,
  type Item,
  type Merge,
  sideOf,
} from '../../../services/challenges/document/rules.ts'
import { groupOf, titleOf, totalsOf } from '../../../services/challenges/document/verdict.ts'
import type { ResultDrawing } from '../result-drawing.ts'

type DocumentResult = Result<DocumentParts['outcome']>

const lineHeight = 22
const boxHeight = 28
/** A box, and the label below it. */
const rowHeight = boxHeight + lineHeight + 2
const mergeGap = 8
const padding = 4
const columnWidth = 80
const headerWidth = 150
const labelWidthMax = 120

interface Box {
  readonly style: string
  readonly text: string
  readonly label: string
  readonly width: number
  readonly x: number
  readonly row: number
}

/** For a monospaced font, in which East Asian characters and emoji take two cells. It is generous for any other font. */
const widthOf = (text: string): number =>
  [...text].reduce((sum, character) => sum + (character > '\u2e7f' ? 20 : 9.7), 0)

function shortened(text: string, width: number): string {
  if (widthOf(text) <= width) return text
  const characters = [...text]
  while (characters.length > 0 && widthOf(`${characters.join('')}…`) > width) characters.pop()
  return `${characters.join('')}…`
}

function styleOf({ author, isDeleted }: Item): string {
  if (isDeleted) return 'tombstone'
  return author === null ? 'starter' : `side-${sideOf(author)}`
}

/** Wraps the items like words. */
function boxesOf({ items }: Merge, lineWidth: number, { t, nameOf }: DocumentResult): Box[] {
  const boxes: Box[] = []
  for (const item of items) {
    const text = shortened(item.text, lineWidth - 2 * padding)
    const author = item.author === null ? '' : nameOf(item.author)
    const label = shortened(item.isDeleted ? t('tombstone') : author, labelWidthMax)
    const width = Math.max(widthOf(text) + 2 * padding, widthOf(label))
    const last = boxes.at(-1)
    const next = last === undefined ? { x: 0, row: 0 } : { x: last.x + last.width + padding, row: last.row }
    const place = next.x + width > lineWidth ? { x: 0, row: next.row + 1 } : next
    boxes.push({ style: styleOf(item), text, label, width, ...place })
  }
  return boxes
}

const renderBox = ({ style, text, label, width, x, row }: Box): SVGTemplateResult =>
  svg`<g class="item ${style}" transform="translate(${x + 1} ${lineHeight + 2 + row * rowHeight})">
    <rect width=${width} height=${boxHeight} rx="4"></rect>
    <text class="mono" x=${width / 2} y="19.5">${text}</text>
    ${label === '' ? nothing : svg`<text class="author" x=${width / 2} y=${boxHeight + 17}>${label}</text>`}</g>`

/** Puts the merges that teach the most first. */
function byInterest(merges: readonly Merge[]): Merge[] {
  const rankOf = (merge: Merge) => ['garbled', 'too-long', null].indexOf(flawOf(merge))
  return [...merges].sort((one, other) => rankOf(one) - rankOf(other))
}

/** If the merges do not all fit, this leaves out those that teach the least. */
function renderMerges(result: DocumentResult, width: number, height: number) {
  const { merges } = groupOf(result)
  const blocks = byInterest(merges).map(merge => {
    const boxes = boxesOf(merge, width - 2, result)
    const rows = (boxes.at(-1)?.row ?? 0) + 1
    return { merge, boxes, index: merges.indexOf(merge), height: lineHeight + rows * rowHeight + mergeGap }
  })
  const heightOf = (some: typeof blocks) => some.reduce((sum, block) => sum + block.height, 0)
  while (blocks.length > 1 && heightOf(blocks) - mergeGap > height) blocks.pop()
  blocks.sort((one, other) => one.index - other.index)
  const picture = blocks.map(
    ({ merge, boxes, index }, position) => svg`<g transform="translate(0 ${heightOf(blocks.slice(0, position))})">
      <text class="start strong" y="16">${flawOf(merge) === null ? '✓' : '✗'} ${titleOf(merge, index, result.t)}</text>
      ${boxes.map(renderBox)}</g>`,
  )
  return { picture, fits: heightOf(blocks) - mergeGap <= height }
}

function renderTotals(lines: readonly (readonly string[])[], width: number, gap: number): SVGTemplateResult {
  const renderLine = ([header, ...cells]: readonly string[], row: number) =>
    svg`<g transform="translate(0 ${16 + row * gap})"><text class="start ${row === 0 ? 'quiet' : ''}">${header}</text>
      ${cells.map((cell, column) => svg`<text class="end ${row === 0 ? 'quiet' : 'strong'}" x=${width - (cells.length - 1 - column) * columnWidth}>${cell}</text>`)}</g>`
  return svg`<path class="link" d="M0 ${gap / 2 + 11}H${width}"></path>${lines.map(renderLine)}`
}

export const drawing: ResultDrawing<DocumentParts['outcome']> = {
  styles: css`
    .item > rect { fill: var(--raised); stroke: var(--line); }
    .item > .mono { white-space: pre; }
    .side-0 { --hue: var(--blue); }
    .side-1 { --hue: var(--vermillion); }
    .item:is(.side-0, .side-1) > rect { fill: var(--hue); fill-opacity: 0.16; stroke: var(--hue); stroke-width: 2; }
    .item.tombstone > rect { fill: none; stroke: var(--field); stroke-dasharray: 4 3; }
    .item.tombstone > text { fill: var(--quiet); }
    .item.tombstone > .mono { text-decoration: line-through; }
  `,
  render(result, { width, height }) {
    const { columns, rows } = totalsOf(result)
    const lines = [columns, ...rows]
    const totalsWidth = headerWidth + (columns.length - 1) * columnWidth
    if (width >= 720)
      return svg`${renderMerges(result, width - totalsWidth - 24, height).picture}
        <g transform="translate(${width - totalsWidth} 0)">${renderTotals(lines, totalsWidth - 1, 32)}</g>`
    const top = height - lines.length * lineHeight
    const { picture, fits } = renderMerges(result, width, top)
    if (!fits) return svg`${picture}`
    return svg`${picture}
      <g transform="translate(0 ${top})">${renderTotals(lines, Math.min(width - 1, 400), lineHeight)}</g>`
  },
}
