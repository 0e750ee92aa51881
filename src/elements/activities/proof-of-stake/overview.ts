// The overview of proof of stake answers three questions in order: who proposed the block, who voted for it, and which blocks
// are permanent. It is mostly words, so it is HTML, which wraps them.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { SlotEntry, Voter } from '../../../services/activities/chains/stake-report.ts'
import { stakeOf } from '../../../services/activities/chains/voter-stakes.ts'
import { fitText } from '../../../services/activities/fit-text.ts'
import type { Consensus } from '../../../services/activities/proof-of-stake/consensus.ts'
import {
  type ChainStep,
  contentTexts,
  type Finality,
  finalityOf,
  finalityStep,
  finalityWords,
  proposalStep,
  slashingText,
  voteStep,
} from '../../../services/activities/proof-of-stake/steps.ts'
import { type CardContext, namedPeersMax, type Scene } from '../../../services/activities/scene.ts'
import type { Size } from '../frame/content.ts'

export const overviewStyles = css`
  .stake-steps { position: absolute; inset: 0; display: flex; flex-direction: column; justify-content: space-evenly; padding: 0 1.4em; overflow: hidden; font-size: calc(0.8125 * var(--text)); line-height: 1.3; counter-reset: step; }
  .stake-step { display: grid; grid-template-columns: minmax(0, 1fr); gap: 0.35em; }
  .stake-step .headline { display: flex; gap: 0.5em; align-items: center; font-size: 1.25em; white-space: nowrap; }
  .stake-step .headline::before { counter-increment: step; content: counter(step) / ''; flex: none; inline-size: 1.4em; border-radius: 50%; background: var(--ink); color: var(--ground); font-size: 0.85em; font-weight: 700; line-height: 1.4; text-align: center; }
  .stake-step .headline strong { flex: 1; overflow: hidden; text-overflow: ellipsis; }
  .stake-step .aside { padding: 0.1em 0.6em; border-radius: var(--radius-round); background: var(--raised); font-size: 0.85em; }
  .stake-step.vote .aside { background: var(--good-ground); }
  .stake-step.failing .aside, .stake-step .slashing { background: var(--bad-ground); font-weight: 700; }
  .stake-step .slashing { padding: 0.15em 0.6em; border-radius: var(--radius-control); }

  .tally { position: relative; display: flex; block-size: 3.3em; margin-block: 0.2em 1.6em; }
  .tally .voter { display: grid; place-content: center; min-inline-size: 0; overflow: hidden; border-radius: 0.5em; outline: 1.5px dashed var(--hue); outline-offset: -2.5px; line-height: 1.2; text-align: center; white-space: nowrap; }
  .tally .voter.voted { background: var(--hue); color: var(--on-hue); outline: 1px solid var(--ground); outline-offset: -1px; }
  .tally .needed { position: absolute; inset: calc(100% + 2px) 33.33% auto 0; border: solid var(--ink); border-width: 0 2px 2px; block-size: 0.75em; text-align: center; }
  .tally .needed span { padding-inline: 0.5em; background: var(--ground); white-space: nowrap; }
  .voter-key { display: flex; flex-wrap: wrap; gap: 0 0.7em; font-size: 0.9em; }
  .voter-key .silent { text-decoration: line-through; }

  .bands { display: flex; }
  .band { min-inline-size: 0; padding-block: 0.3em 0.5em; border-radius: 0.75em; text-align: center; white-space: nowrap; }
  .band.finalized { background: var(--good-ground); }
  .band.justified { background: var(--info-ground); }
  .failing .band.open { background: var(--bad-ground); }
  .band ol { display: flex; margin-block-start: 0.25em; }
  .slot { position: relative; flex: 1; display: grid; place-content: center; min-inline-size: 0; block-size: 4.7em; margin-inline: var(--inset); border: 2px solid var(--hue); border-radius: 0.6em; background: var(--ground); line-height: 1.25; }
  .slot.empty { border: 2px dashed var(--field); }
  .slot.tallied { box-shadow: 0 0 0 2px var(--hue); }
  .slot::before { content: ''; position: absolute; inset: 50% calc(100% + 2px) auto auto; inline-size: calc(2 * var(--inset)); border-block-start: 2px solid var(--field); }
  .slot.skips::before { border-block-start-style: dotted; }
  .band:first-child .slot:first-child::before { content: none; }
  .bands { --inset: 0.7em; }

  .stake-steps.narrow { padding-inline: 0.7em; }
  .narrow .stake-step .headline { gap: 0.35em; font-size: 1.08em; }
  .narrow .bands { --inset: 0.3em; }
  .stake-steps.bare { justify-content: space-between; padding: 0.3em 2px; }
  .bare.narrow .tally { block-size: 2.7em; }
  .bare.narrow .slot { block-size: 4em; }
  .stake-steps.short { font-size: calc(0.75 * var(--text)); line-height: 1.2; }
  .short .stake-step { gap: 0.2em; }
  .short .tally { block-size: 2.1em; margin-block: 0 1.4em; }
  .short .slot { block-size: 3em; }
`

const keyLinesMax = 4

interface Context extends CardContext {
  readonly consensus: Consensus
  readonly width: number
  readonly isShort: boolean
  /** The page around a figure explains it, which leaves room for every stake. */
  readonly isFigure: boolean
}

const fits = (text: string, width: number): boolean => fitText(text, width) === text
const fitsInBold = (text: string, width: number): boolean => fits(text, 0.75 * width)

/** The first wording that fits, or else the last one, shortened. */
const bestFit = (width: number, ...texts: readonly string[]): string =>
  texts.find(text => fits(text, width)) ?? fitText(texts.at(-1) ?? '', width)

export function renderOverview(consensus: Consensus, scene: Scene<unknown>, size: Size): TemplateResult {
  const { t, peers, isFigure = false } = scene
  const isNarrow = size.width < 600
  const isShort = size.height < (isFigure ? 310 : 370)
  const margins = isFigure ? 4 : isNarrow ? 18 : 36
  const context = { t, peers, consensus, isShort, isFigure, width: size.width - margins }
  const { voters } = consensus
  const hasKey =
    voters.length <= namedPeersMax &&
    !voters.every(voter => fitsInBold(peers.nameOf(voter.peer), widthOf(voter, context)))
  const slashing = slashingText(consensus, context)
  const isCrowded = hasKey || slashing !== ''
  const proposal = proposalStep(consensus, context)
  const hasRoomForNext = fits(`${proposal.headline} ${proposal.aside}`, context.width)
  const isRoomy = !isShort && !isNarrow
  const votes = html`${renderTally(context)}${hasKey ? renderKey(context) : nothing}
    ${slashing === '' ? nothing : html`<p class="slashing">${slashing}</p>`}`
  return html`<ol class="stake-steps ${isNarrow ? 'narrow' : ''} ${isShort ? 'short' : ''} ${isFigure ? 'bare' : ''}">
    ${renderStep('proposal', hasRoomForNext ? proposal : { ...proposal, aside: '' }, !isFigure && !(isShort && isCrowded), nothing)}
    ${renderStep('vote', voteStep(consensus, context), !isFigure && !isShort && !isCrowded, votes)}
    ${renderStep('finality', finalityStep(consensus, context), !isFigure && isRoomy, renderBands(context))}
  </ol>`
}

const renderStep = (name: string, step: ChainStep, isExplained: boolean, picture: unknown): TemplateResult =>
  html`<li class="stake-step ${name} ${step.isFailing ? 'failing' : ''}">
    <p class="headline number"><strong>${step.headline}</strong> ${step.aside === '' ? nothing : html`<span class="aside">${step.aside}</span>`}</p>
    ${isExplained ? html`<p class="quiet">${step.explanation}</p>` : nothing}
    ${picture}
  </li>`

const widthOf = ({ stake }: Voter, { consensus, width }: Context): number =>
  (width * stake) / (stakeOf(consensus.voters) || 1)

/** Each validator's segment is as wide as its stake. The votes come first, so they either reach two thirds or fall short. */
function renderTally(context: Context): TemplateResult {
  const { t, peers, consensus, isShort, isFigure } = context
  const { voters, tally } = consensus
  const voted = tally?.voted ?? []
  const renderSegment = (voter: Voter) => {
    const { peer, stake } = voter
    const width = widthOf(voter, context)
    const name = peers.nameOf(peer)
    const note = peers.noteOf(peer)
    const staked = t('stake {stake}', { stake })
    const hasVoted = voted.includes(voter)
    const label = [name, note, staked, hasVoted ? t('voted') : t('has not voted')].filter(part => part !== '')
    const tick = hasVoted && fits(name, width - 28) ? '✓ ' : ''
    // A short segment has no second line for the note.
    const isNoteInline = isShort && peers.isYou(peer) && fits(`${tick}${name} · ${note}`, width)
    const title = isNoteInline ? `${tick}${name} · ${note}` : `${tick}${name}`
    const withNote = note === '' ? [] : [`${staked} · ${note}`, `${stake} · ${note}`]
    const detail = [...withNote, staked, String(stake)].find(text => fits(text, width))
    const isNamed = voters.length <= namedPeersMax && fitsInBold(name, width)
    const hasDetail = isNamed ? !isShort : isFigure
    return html`<div class="voter ${peers.hueOf(peer)} ${hasVoted ? 'voted' : ''}" .style=${`flex: ${stake} 0 0`} role="img" aria-label=${label.join(', ')}>
      ${isNamed ? html`<strong>${title}</strong>` : nothing}${hasDetail ? html`<span>${detail}</span>` : nothing}
    </div>`
  }
  return html`<div class="tally">
    ${[...voted, ...voters.filter(voter => !voted.includes(voter))].map(renderSegment)}
    <p class="needed"><span>${t('two thirds needed')}</span></p>
  </div>`
}

/** Names the validators when their segments are too narrow for that. */
function renderKey({ peers, width, consensus: { voters, tally } }: Context): TemplateResult {
  const namesPerLine = Math.ceil(voters.length / keyLinesMax)
  return html`<p class="voter-key" aria-hidden="true">${voters.map(
    voter =>
      html`<span class=${tally?.voted.includes(voter) ? '' : 'silent'}><i class="dot ${peers.hueOf(voter.peer)}"></i> ${fitText(peers.nameOf(voter.peer), 1.15 * (width / namesPerLine - 18))}</span>`,
  )}</p>`
}

/** The most recent slots. The finalized and the justified one stay in view however long ago they were. */
function renderBands(context: Context): TemplateResult {
  const { consensus, width } = context
  const { slots, finalizedSlot, justifiedSlot } = consensus
  const count = Math.max(4, Math.min(6, Math.floor(width / 128)))
  const pinned = slots.filter(({ slot }) => slot === finalizedSlot || slot === justifiedSlot)
  const recent = slots.filter(entry => !pinned.includes(entry)).slice(pinned.length - count)
  const shown = slots.filter(entry => pinned.includes(entry) || recent.includes(entry))
  const skips = ({ slot }: SlotEntry) => !shown.some(other => other.slot === slot - 1)
  const renderBand = (finality: Finality) => {
    const entries = shown.filter(({ slot }) => finalityOf(slot, consensus) === finality)
    if (entries.length === 0) return nothing
    const [word, term] = finalityWords(finality, context)
    const hasTerm = term !== undefined && fits(`${word} (${term})`, (1.15 * width * entries.length) / count)
    return html`<div class="band ${finality}" .style=${`inline-size: ${(100 * entries.length) / count}%`}>
      <p><strong>${word}</strong>${hasTerm ? ` (${term})` : nothing}</p>
      <ol>${entries.map(entry => renderSlot(entry, skips(entry), width / count - (width < 564 ? 8 : 18), context))}</ol>
    </div>`
  }
  return html`<div class="bands">${(['finalized', 'justified', 'open'] as const).map(renderBand)}</div>`
}

function renderSlot(entry: SlotEntry, skips: boolean, width: number, context: Context): TemplateResult {
  const { t, peers, consensus, isShort } = context
  const { slot, proposer, hash } = entry
  const name = proposer === null ? '' : peers.nameOf(proposer)
  const title =
    hash === null
      ? [t('no block'), t('empty', {}, 'slot')]
      : [slot === 0 ? t('Genesis') : t('Block {number}', { number: slot }), String(slot)]
  const author =
    name === '' ? '' : bestFit(width, hash === null ? t('{name} missed it', { name }) : t('by {name}', { name }), name)
  const content = bestFit(width, ...contentTexts(entry, context))
  const states = [hash === null && 'empty', skips && 'skips', entry === consensus.tally?.entry && 'tallied']
  return html`<li class="slot ${proposer === null ? 'hue-none' : peers.hueOf(proposer)} ${states.filter(Boolean).join(' ')}">
    <strong>${bestFit(width, ...title)}</strong>
    ${isShort && content !== '' ? nothing : html`<span class="quiet">${author}</span>`}
    ${content === '' ? nothing : html`<b>${content}</b>`}
  </li>`
}
