// Draws the requests per key as bars: the players', the protocol's on the same lookups, and what the theory predicts.

import { css, nothing, svg } from 'lit'
import type { DhtParts } from '../../../services/challenges/dht/rules.ts'
import { decimalOf, type Row, rowsOf } from '../../../services/challenges/dht/verdict.ts'
import type { ResultDrawing } from '../result-drawing.ts'

const titleHeight = 26
const labelWidth = 250
/** The room after the longest bar, for its number. */
const numberWidth = { plain: 48, withTimeouts: 190 } as const

export const drawing: ResultDrawing<DhtParts['outcome']> = {
  styles: css`
    .players { --hue: var(--vermillion); }
    .protocol { --hue: var(--blue); }
    .theory { --hue: var(--field); }
    .answered, .timed-out { fill: var(--hue); stroke: var(--hue); stroke-width: 2; }
    .timed-out { fill: none; stroke-dasharray: 4 3; }
  `,
  render(result, { width, height }) {
    const { t } = result
    const rows = rowsOf(result)
    const isWide = width >= 640
    const left = isWide ? labelWidth : 1
    const roomFor = ({ timeouts }: Row) => width - left - (timeouts > 0 ? numberWidth.withTimeouts : numberWidth.plain)
    const scale = Math.min(...rows.map(row => roomFor(row) / row.requests))
    const rowHeight = Math.min(68, (height - titleHeight) / rows.length)
    // On a narrow screen, each label goes above its bar.
    const barTop = isWide ? 0.2 * rowHeight : 23
    const barHeight = isWide ? 0.6 * rowHeight : Math.min(28, rowHeight - barTop - 5)
    const baseline = barTop + barHeight / 2 + 5.5
    const renderRow = ({ kind, label, requests, timeouts }: Row, index: number) => {
      const answeredWidth = scale * Math.max(0, requests - timeouts)
      return svg`<g class=${kind} transform="translate(${left} ${titleHeight + index * rowHeight})">
        <text class="${isWide ? 'end' : 'start'} ${kind === 'players' ? 'strong' : ''}" x=${isWide ? -12 : 0} y=${isWide ? baseline : 16}>${label}</text>
        <rect class="answered" y=${barTop} width=${answeredWidth} height=${barHeight}></rect>
        ${timeouts > 0 ? svg`<rect class="timed-out" x=${answeredWidth} y=${barTop} width=${scale * requests - answeredWidth} height=${barHeight}></rect>` : nothing}
        <text class="start" x=${scale * requests + 8} y=${baseline}><tspan class="strong">${decimalOf(requests, t)}</tspan>
          ${timeouts > 0 ? t('({count} timed out)', { count: decimalOf(timeouts, t) }) : nothing}</text>
      </g>`
    }
    return svg`<text class="start quiet" x=${left} y="16">${t('Requests per key')}</text>${rows.map(renderRow)}`
  },
}
