// Shows one group's votes, with who lied to whom and which ballots each loyal player counted, and the totals of all groups.

import { css, nothing, type SVGTemplateResult, svg } from 'lit'
import { characterWidth, fitText } from '../../../services/activities/fit-text.ts'
import type { Result } from '../../../services/challenges/challenge.ts'
import {
  type Ballot,
  ballots,
  isAgreed,
  type Lie,
  labelOf,
  seats,
  type VoteOutcome,
  type VoteParts,
  voteCount,
} from '../../../services/challenges/vote/rules.ts'
import { agreementTextOf, roleTextOf, totalsOf } from '../../../services/challenges/vote/verdict.ts'
import { renderArrow } from '../../activities/frame/drawing.ts'
import type { ResultDrawing } from '../result-drawing.ts'

type VoteResult = Result<VoteParts['outcome']>

interface Grid {
  readonly isWide: boolean
  /** Where the players' columns start. */
  readonly left: number
  readonly columnWidth: number
  readonly rowHeight: number
}

const headerHeight = 22
const pillHeight = 24
const legendRows = 3
/** `fitText` assumes the smaller type of an overview. */
const shorten = (text: string, width: number) => fitText(text, (width * characterWidth) / 9.2)

export const drawing: ResultDrawing<VoteParts['outcome']> = {
  styles: css`
    .pill { fill: var(--ground); stroke: var(--field); }
    .pill.traitor { fill: var(--bad-ground); stroke: var(--vermillion); stroke-width: 2; }
    .pill.away { stroke-dasharray: 4 4; }
    .ballot { fill: var(--ink); stroke: var(--ink); stroke-width: 1.5; }
    .ballot.retreat { fill: var(--ground); }
    .disputed { fill: none; stroke: var(--vermillion); stroke-width: 2; }
    .arrow.equivocation { color: var(--vermillion); }
    .bar { fill: none; stroke: var(--field); }
  `,
  render(result, { width, height }) {
    const isWide = width >= 760
    const sideRows = legendRows + (result.first === null ? 1 : 2)
    const gap = isWide ? 38 : 23
    const side = isWide
      ? { x: width - 270, y: (height - sideRows * gap) / 2, width: 269 }
      : { x: 1, y: height - sideRows * gap, width: width - 2 }
    const left = isWide ? 136 : 36
    const columnWidth = ((isWide ? side.x - 24 : width) - left) / seats.length
    const rowHeight = Math.min(110, ((isWide ? height : side.y) - headerHeight) / voteCount)
    const grid = { isWide, left, columnWidth, rowHeight }
    const rows = [...legendOf(result, side.width), ...barsOf(result, side.width, isWide ? 30 : 21)]
    return svg`${seats.map(seat => svg`<text class="strong" x=${xOf(seat, grid)} y="16">${shorten(result.nameOf(seat), columnWidth - 4)}</text>`)}
      ${(result.outcome.groups[result.group] ?? []).map(
        (vote, index) =>
          svg`<g transform="translate(0 ${headerHeight + (index + 0.5) * rowHeight})">${renderVote(vote, index + 1, result, grid)}</g>`,
      )}
      ${rows.map((row, index) => svg`<g transform="translate(${side.x} ${side.y + (index + 0.5) * gap})">${row}</g>`)}`
  },
}

const xOf = (seat: number, { left, columnWidth }: Grid): number => left + (seat + 0.5) * columnWidth

const renderBallot = (ballot: Ballot, x: number): SVGTemplateResult =>
  svg`<circle class="ballot ${ballot}" cx=${x} r="4.5"></circle>`

function renderVote(vote: VoteOutcome, number: number, { t }: VoteResult, grid: Grid): SVGTemplateResult {
  const agreed = isAgreed(vote)
  const mark = agreed === null ? '–' : agreed ? '✓' : '✗'
  const pillWidth = Math.min(96, grid.columnWidth - 4)
  const isDisputed = (voter: number) => new Set(vote.players.flatMap(({ counted }) => counted[voter] ?? [])).size > 1
  const renderCounted = (ballot: Ballot, voter: number) => {
    const x = ((voter - 1.5) * (pillWidth - 6)) / seats.length
    return svg`${renderBallot(ballot, x)}${isDisputed(voter) ? svg`<rect class="disputed" x=${x - 8} y="-8" width="16" height="16"></rect>` : nothing}`
  }
  const label = grid.isWide
    ? svg`<text class="start quiet" y="-5">${t('Vote {number}', { number })}</text>
      <text class="start strong" y="17">${mark} ${agreementTextOf(vote, t)}</text>`
    : svg`<text class="start strong" y="5.5">${number} ${mark}</text>`
  return svg`<path class="link" d="M0 ${-grid.rowHeight / 2}H${grid.left + seats.length * grid.columnWidth}"></path>${label}
    ${vote.players.map(
      ({ role, counted }, seat) => svg`<g transform="translate(${xOf(seat, grid)} 0)">
        <rect class="pill ${role}" x=${-pillWidth / 2} y=${-pillHeight / 2} width=${pillWidth} height=${pillHeight} rx="6"></rect>
        ${role === 'loyal' ? counted.map(renderCounted) : svg`<text y="5.5">${roleTextOf(role, t)}</text>`}</g>`,
    )}
    ${vote.lies.map(lie => renderLie(lie, grid))}`
}

/** A conflicting ballot passes above the players, and a false report below them. */
function renderLie({ from, to, about }: Lie, grid: Grid): SVGTemplateResult {
  const side = about === from ? -1 : 1
  const direction = Math.sign(to - from)
  const y = side * (pillHeight / 2 + 1)
  const start = { x: xOf(from, grid) + 8 * direction, y }
  // Arrows from two traitors on the same side would otherwise end in the same point.
  const end = { x: xOf(to, grid) - direction * (32 - 10 * Math.abs(to - from)), y }
  const bulge = (grid.rowHeight - pillHeight - 6) * (0.55 + 0.15 * Math.abs(to - from))
  const control = { x: (start.x + end.x) / 2, y: y + side * bulge }
  return renderArrow(start, end, { style: about === from ? 'equivocation' : 'faulty', control })
}

function legendOf({ t, outcome }: VoteResult, width: number): SVGTemplateResult[] {
  const renderKey = (style: string, label: string) =>
    svg`${renderArrow({ x: 0, y: 0 }, { x: 30, y: 0 }, { style })}<text class="start" x="38" y="5.5">${label}</text>`
  const keyWidth = (width - 78) / ballots.length
  const keys = ballots.map((ballot, index) => {
    const x = 84 + index * keyWidth
    return svg`${renderBallot(ballot, x)}<text class="start" x=${x + 9} y="5.5">${shorten(labelOf(ballot, outcome.choices), keyWidth - 12)}</text>`
  })
  return [
    renderKey('equivocation', t('Conflicting ballot')),
    renderKey('faulty', t('False report')),
    svg`<text class="start" y="5.5">${t('Counted:')}</text>${keys}`,
  ]
}

function barsOf({ t, game, outcome, first }: VoteResult, width: number, height: number): SVGTemplateResult[] {
  const games = [...(first === null ? [] : [{ number: 1, ...totalsOf(first) }]), { number: game, ...totalsOf(outcome) }]
  return games.map(
    totals => svg`<rect class="bad" y=${-height / 2} width=${totals.votes === 0 ? 0 : width} height=${height}></rect>
      <rect class="good" y=${-height / 2} width=${(width * totals.agreed) / (totals.votes || 1)} height=${height}></rect>
      <rect class="bar" y=${-height / 2} width=${width} height=${height}></rect>
      <text class="start strong" x="8" y="5.5">${t('Game {number}: {agreed} of {votes} agreed', totals)}</text>`,
  )
}
