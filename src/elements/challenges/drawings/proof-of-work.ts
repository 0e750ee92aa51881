// Draws the attackers' best branch against the public one, and the orders that were lost for each number of confirmations.

import { css, nothing, svg } from 'lit'
import { characterWidth, fitText } from '../../../services/activities/fit-text.ts'
import type { Result } from '../../../services/challenges/challenge.ts'
import type { GroupResult, WorkParts } from '../../../services/challenges/proof-of-work/rules.ts'
import {
  comparisonOf,
  percentOf,
  teamOf,
  totalOf,
  waitLabels,
} from '../../../services/challenges/proof-of-work/verdict.ts'
import type { Size } from '../../activities/frame/content.ts'
import type { ResultDrawing } from '../result-drawing.ts'

type WorkResult = Result<WorkParts['outcome']>

/** The average width of a character at 16 units, rounded up. */
const letterWidth = 8.4
const lineHeight = 20

const shorten = (text: string, width: number) => fitText(text, (width * characterWidth) / letterWidth)

export const drawing: ResultDrawing<WorkParts['outcome']> = {
  styles: css`
    .public { --hue: var(--field); }
    .secret, .game-2 { --hue: var(--vermillion); }
    .game-1 { --hue: var(--blue); }
    .chain { fill: none; stroke: var(--hue); stroke-width: 2; }
    .block { fill: var(--ground); stroke: var(--hue); stroke-width: 2.5; }
    .abandoned :is(.block, .chain) { stroke-dasharray: 5 4; stroke-width: 1.5; }
    .track { fill: var(--line); }
    .bar { fill: var(--hue); }
  `,
  render(result, { width, height }) {
    const group = result.outcome.groups[result.group]
    const isWide = width >= 700
    const fork = isWide
      ? { width: 0.52 * width - 32, height: Math.min(height, 290) }
      : { width, height: Math.min(0.47 * height, 220) }
    const gap = height > 360 ? 14 : 2
    const odds = isWide
      ? { width: 0.48 * width, height: fork.height }
      : { width, height: Math.min(height - fork.height - gap, 250) }
    const top = (height - (isWide ? fork.height : fork.height + gap + odds.height)) / 2
    return svg`<g transform="translate(0 ${top})">${group ? renderFork(group, result, fork) : nothing}
      <g transform="translate(${width - odds.width} ${isWide ? 0 : fork.height + gap})">${renderOdds(result, odds)}</g></g>`
  },
}

function renderFork(group: GroupResult, result: WorkResult, { width, height }: Size) {
  const { t, nameOf } = result
  const { attack, isAdopted, merchants } = group
  if (attack === null) return nothing
  const { fork, publicBlocks, secretBlocks } = attack
  const victims = merchants.flatMap(({ seat, losses }) => (totalOf(losses).lost > 0 ? nameOf(seat) : []))
  const rowHeight = (height - 4 * lineHeight - 8) / 2
  const block = { width: width < 400 ? 40 : 52, height: Math.min(rowHeight - 4, 44) }
  const pitch = block.width + (width < 400 ? 6 : 14)
  const slots = Math.floor((width - block.width - 16) / pitch)
  // Both branches skip the same heights, so the longer one still looks longer.
  const skipped = Math.max(0, Math.max(publicBlocks, secretBlocks) - slots)
  const middle = lineHeight + 2 + rowHeight
  const renderBlock = (x: number, y: number, label: string) =>
    svg`<rect class="block" x=${x} y=${y - block.height / 2} width=${block.width} height=${block.height} rx="5"></rect>
      <text x=${x + block.width / 2} y=${y + 5.5}>${label}</text>`
  const renderBranch = (style: string, count: number, y: number) => {
    const length = count === 0 ? 0 : Math.max(1, count - skipped)
    const xOf = (index: number) => 12 + (index + 1) * pitch
    const labelOf = (index: number) => (index === 0 && skipped > 0 ? '…' : `#${fork + skipped + index + 1}`)
    return svg`<g class=${style}>${length === 0 ? nothing : svg`<path class="chain" d="M${block.width + 2} ${middle}L${xOf(0)} ${y}H${xOf(length - 1)}"></path>`}
      ${Array.from({ length }, (_, index) => renderBlock(xOf(index), y, labelOf(index)))}</g>`
  }
  const offset = Math.min(rowHeight / 2, 40)
  const edge = offset + block.height / 2
  const renderLine = (y: number, text: string, style = '') =>
    svg`<text class="start ${style}" y=${y}>${shorten(text, width)}</text>`
  const counts = { publicBlocks, secretBlocks }
  const publicLabel = isAdopted
    ? t('Public branch: {publicBlocks, plural, one {# block} other {# blocks}}, abandoned', counts)
    : t('Public branch: {publicBlocks, plural, one {# block} other {# blocks}}, kept', counts)
  const secretLabel = isAdopted
    ? t('Secret branch: {secretBlocks, plural, one {# block} other {# blocks}}, adopted', counts)
    : t('Secret branch: {secretBlocks, plural, one {# block} other {# blocks}}, abandoned', counts)
  return svg`${renderLine(middle - edge - 8, publicLabel)}
    ${renderBranch(`public ${isAdopted ? 'abandoned' : ''}`, publicBlocks, middle - offset)}
    ${renderBranch(`secret ${isAdopted ? '' : 'abandoned'}`, secretBlocks, middle + offset)}
    <g class="public">${renderBlock(2, middle, `#${fork}`)}</g>
    ${renderLine(middle + edge + lineHeight - 1, secretLabel)}
    ${renderLine(height - lineHeight - 7, teamOf(group, result), 'quiet')}
    ${victims.length === 0 ? nothing : renderLine(height - 7, t('Lost goods: {names}', { names: victims.join(', ') }), 'strong')}`
}

function renderOdds(result: WorkResult, { width, height }: Size) {
  const { t } = result
  const columns = comparisonOf(result)
  const left = 44
  const columnWidth = (width - left) / columns.length
  const trackWidth = columnWidth - 16
  const top = 2 * lineHeight + 2
  const rowHeight = Math.min((height - top - lineHeight) / waitLabels.length, 64)
  const barHeight = Math.min(Math.max(rowHeight - 26, 6), 18)
  const textY = (row: number) => top + row * rowHeight + (rowHeight - barHeight) / 2 + 5
  return svg`<text class="start strong" y="16">${t('Orders lost, by confirmations')}</text>
    ${waitLabels.map((label, row) => svg`<text class="start strong" y=${textY(row) + barHeight / 2}>${label}</text>`)}
    ${columns.map(
      (
        { number, title, rows },
        column,
      ) => svg`<g class="game-${number}" transform="translate(${left + column * columnWidth} 0)">
        <text class="start quiet" y=${16 + lineHeight}>${title}</text>
        ${rows.map(
          ({ played, odds }, row) => svg`<g transform="translate(0 ${textY(row)})">
            <text class="start strong">${percentOf(odds, result)}</text><text class="end quiet" x=${trackWidth}>(${played})</text>
            <rect class="track" y="4" width=${trackWidth} height=${barHeight}></rect>
            <rect class="bar" y="4" width=${trackWidth * odds} height=${barHeight}></rect></g>`,
        )}</g>`,
    )}
    <text class="start quiet" y=${top + waitLabels.length * rowHeight + 15}>${t('Simulated (and in your games)')}</text>`
}
