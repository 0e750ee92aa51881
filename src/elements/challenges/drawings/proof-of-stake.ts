// Draws a bar for each fork, which shows who attested to which branch, next to what was finalized.

import { css, nothing, type SVGTemplateResult, svg } from 'lit'
import type { Translator } from '../../../locales/translator.ts'
import { fitText } from '../../../services/activities/fit-text.ts'
import type { GameNumber } from '../../../services/challenges/challenge.ts'
import { type ForkResult, firstToSeeA, type StakeParts } from '../../../services/challenges/proof-of-stake/rules.ts'
import {
  choices,
  finalityOf,
  gainsOf,
  gamesOf,
  labelOf,
  lossesOf,
  roundsOf,
  tallyOf,
  titleOf,
} from '../../../services/challenges/proof-of-stake/verdict.ts'
import type { Size } from '../../activities/frame/content.ts'
import type { ResultDrawing } from '../result-drawing.ts'

type Outcome = StakeParts['outcome']

const lineHeight = 22
const numberWidth = 18
/** `fitText` assumes text of 13 units. */
const textScale = 16 / 13
const boldCharacterWidth = 10

export const drawing: ResultDrawing<Outcome> = {
  styles: css`
    .segment { stroke: var(--ground); stroke-width: 2; }
    .segment.A { fill: #0072b2; }
    .segment.both { fill: #b84f00; }
    .segment.B { fill: #007a5a; }
  `,
  render(result, { width, height }) {
    const { t } = result
    const games = gamesOf(result)
    const isWide = width >= 640
    const gap = isWide ? 40 : 8
    const losses = result.game === 2 ? fitText(lossesOf(result), width / textScale) : null
    const room = height - (losses === null ? 0 : lineHeight + 4)
    const shareOf = (length: number) => (length - gap * (games.length - 1)) / games.length
    const size = isWide ? { width: shareOf(width), height: room } : { width, height: shareOf(room) }
    const placeOf = (index: number) => (isWide ? `${index * (size.width + gap)} 0` : `0 ${index * (size.height + gap)}`)
    return svg`${games.map(({ game, outcome }, index) => svg`<g transform="translate(${placeOf(index)})">${renderGame(game, outcome, size, t)}</g>`)}
      ${losses === null ? nothing : svg`<text class=${isWide ? 'end' : 'start'} x=${isWide ? width : 0} y=${height - 6}>${losses}</text>`}`
  },
}

function renderGame(game: GameNumber, outcome: Outcome, { width, height }: Size, t: Translator): SVGTemplateResult {
  const tally = tallyOf(outcome.groups.flat())
  const rounds = roundsOf(outcome).map(forks => ({ forks, finality: finalityOf(forks, t)[0] ?? '' }))
  const finalityWidth = 14 + boldCharacterWidth * Math.max(7, ...rounds.map(({ finality }) => finality.length))
  const rowHeight = Math.min(76, (height - lineHeight) / (firstToSeeA.length + 1))
  const bar = { width: width - numberWidth - finalityWidth, height: Math.max(lineHeight, 0.85 * rowHeight) }
  const middle = bar.height / 2 + 5.5
  const placeOf = (row: number) => `translate(0 ${lineHeight + row * rowHeight})`
  return svg`<text class="start strong" y="15">${titleOf(game, t)}</text>
    <text class="end quiet" x=${width} y="15">${t('Finalized', {}, 'branch')}</text>
    ${rounds.map(
      ({ forks, finality }, round) => svg`<g transform=${placeOf(round)}>
        <text class="start quiet" y=${middle}>${round + 1}</text>
        ${renderBar(forks, bar, t)}
        <text class="end strong" x=${width} y=${middle}>${finality}</text></g>`,
    )}
    <g transform=${placeOf(rounds.length)}>
      <rect class=${tally.conflicts > 0 ? 'bad' : 'good'} width=${width} height=${bar.height} rx="4"></rect>
      <text x=${width / 2} y=${middle}>${gainsOf(tally, t)}</text></g>`
}

function renderBar(forks: readonly ForkResult[], { width, height }: Size, t: Translator): SVGTemplateResult[] {
  const { attesters } = tallyOf(forks)
  const unit = width / (attesters.A + attesters.both + attesters.B || 1)
  return choices.map((choice, index) => {
    const x = numberWidth + unit * choices.slice(0, index).reduce((sum, earlier) => sum + attesters[earlier], 0)
    const length = unit * attesters[choice]
    const name = labelOf(choice, t)
    const labels = [`${name}: ${attesters[choice]}`, name, choice === 'both' ? 'AB' : '']
    const label = labels.find(text => text.length * boldCharacterWidth + 4 <= length)
    return svg`<rect class="segment ${choice}" x=${x} width=${length} height=${height}></rect>
      <text class="strong on-hue" x=${x + length / 2} y=${height / 2 + 5.5}>${label}</text>`
  })
}
