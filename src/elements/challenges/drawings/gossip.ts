// Plots the residue against the messages per player, for the games that were played and for simulated ones.

import { css, nothing, svg } from 'lit'
import type { GossipParts, Tally } from '../../../services/challenges/gossip/rules.ts'
import { messagesEachOf, residueShareOf, sumOf } from '../../../services/challenges/gossip/verdict.ts'
import type { ResultDrawing } from '../result-drawing.ts'

const lineHeight = 24
/** A rumor that dies at once would otherwise flatten the whole plot. */
const simulatedShareMax = 0.5

export const drawing: ResultDrawing<GossipParts['outcome']> = {
  styles: css`
    .axes { fill: none; stroke: var(--field); }
    .game-1 { --hue: var(--vermillion); }
    .game-2 { --hue: var(--blue); }
    .sample { fill: var(--hue); opacity: 0.3; }
    .played { fill: var(--hue); stroke: var(--ground); stroke-width: 3; }
  `,
  render({ t, game, outcome, first }, { width, height }) {
    const games = [...(first === null ? [] : [{ number: 1, ...first }]), { number: game, ...outcome }].map(
      ({ number, groups, samples }) => ({ number, samples, played: sumOf(groups) }),
    )
    const all = games.flatMap(({ played, samples }) => [
      played,
      ...samples.filter(sample => residueShareOf(sample) <= simulatedShareMax),
    ])
    const messagesMax = Math.max(2, Math.ceil(Math.max(...all.map(messagesEachOf))))
    const shareMax = Math.max(0.2, Math.ceil(10 * Math.max(...all.map(residueShareOf))) / 10)
    const isWide = width >= 640
    const legendRows = games.length + 1
    const plot = {
      left: 52,
      right: isWide ? width - 290 : width - 14,
      top: (isWide ? 0 : legendRows * lineHeight) + 36,
      bottom: height - 54,
    }
    const xOf = (messages: number) => plot.left + 10 + (messages / messagesMax) * (plot.right - plot.left - 10)
    const yOf = (share: number) => plot.bottom - 10 - (share / shareMax) * (plot.bottom - plot.top - 10)
    const renderDot = (tally: Tally, style: string, radius: number) =>
      all.includes(tally)
        ? svg`<circle class=${style} cx=${xOf(messagesEachOf(tally))} cy=${yOf(residueShareOf(tally))} r=${radius}></circle>`
        : nothing
    // The marker's number tells the games apart without color.
    const renderMarker = (number: number, x: number, y: number) =>
      svg`<g class="game-${number}" transform="translate(${x} ${y})"><circle class="played" r="13"></circle><text class="strong on-hue" y="5.5">${number}</text></g>`
    const legend = isWide ? { x: plot.right + 36, y: plot.top + 16, gap: 36 } : { x: 14, y: 13, gap: lineHeight + 1 }
    const rowY = (row: number) => legend.y + row * legend.gap
    return svg`<path class="axes" d="M${plot.left} ${plot.top}V${plot.bottom}H${plot.right}"></path>
      <text class="start quiet" y=${plot.top - 14}>${t('Never heard')}</text>
      <text class="quiet" x=${(plot.left + plot.right) / 2} y=${height - 8}>${t('Messages per player')}</text>
      ${[0, shareMax / 2, shareMax].map(share => svg`<text class="end quiet" x=${plot.left - 6} y=${yOf(share) + 5}>${share.toLocaleString(t.language, { style: 'percent' })}</text>`)}
      ${Array.from({ length: messagesMax + 1 }, (_, messages) => svg`<text class="quiet" x=${xOf(messages)} y=${plot.bottom + 20}>${messages}</text>`)}
      ${games.map(({ number, samples }) => svg`<g class="game-${number}">${samples.map(sample => renderDot(sample, 'sample', 4.5))}</g>`)}
      ${games.map(({ number, played }) => renderMarker(number, xOf(messagesEachOf(played)), yOf(residueShareOf(played))))}
      ${games.map(
        ({ number }, row) => svg`${renderMarker(number, legend.x, rowY(row))}
          <text class="start strong" x=${legend.x + 20} y=${rowY(row) + 5}>${number === 1 ? t('You, pushing') : t('You, pushing and pulling')}</text>`,
      )}
      <circle class="sample game-${game}" cx=${legend.x} cy=${rowY(games.length)} r="4.5"></circle>
      <text class="start" x=${legend.x + 20} y=${rowY(games.length) + 5}>${t('The algorithm, {runs} runs', { runs: outcome.samples.length })}</text>`
  },
}
