// The overview of proof of stake: the recent slots by finality, the stake that attests to the current one, and a verdict.

import { css, html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { SlotEntry, Voter } from '../../../services/activities/chains/stake-report.ts'
import { stakeOf } from '../../../services/activities/chains/voter-stakes.ts'
import { fitText } from '../../../services/activities/fit-text.ts'
import { type Consensus, isSupermajority, percentText } from '../../../services/activities/proof-of-stake/consensus.ts'
import { type CardContext, namedPeersMax } from '../../../services/activities/scene.ts'
import type { Size } from '../frame/content.ts'
import { renderDrawing } from '../frame/drawing.ts'

export const overviewStyles = css`
  .slot rect { fill: var(--ground); stroke: var(--hue, var(--field)); stroke-width: 2; }
  .slot.empty rect { stroke: var(--field); stroke-width: 1.5; stroke-dasharray: 4 4; }
  .drawing .parent { stroke: var(--field); stroke-width: 1.5; }
  .drawing .parent.skips { stroke-dasharray: 1 4; stroke-linecap: round; stroke-width: 2.5; }
  .band.voting rect { fill: none; }
  .voter :is(rect, circle) { fill: var(--ground); stroke: var(--hue); stroke-width: 1.5; }
  .voter.absent :is(rect, circle) { stroke-dasharray: 4 3; }
  .voter.attested :is(rect, circle) { fill: var(--hue); }
  .voter.attested rect ~ text { fill: var(--on-hue); }
  .drawing .threshold { stroke: var(--ink); stroke-width: 3; }
  .drawing .threshold.outline { stroke: var(--ground); stroke-width: 7; }
  .drawing text.note { font-size: 12px; }
  .verdict { position: absolute; inset: auto 1.25em 1.25em; padding-block: 0.7em; font-size: var(--control-text); line-height: 1.3; }
  .verdict.compact { inset: auto 0.6em 0.4em; padding-block: 0.3em; font-size: calc(0.75 * var(--text)); line-height: 1.15; }
`

/** Narrower segments stay blank, or only the few with short names would have a label. */
const labelWidthMin = 30
/** A slashing replaces the usual verdict for a minute. */
const slashingSlots = 30

interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

interface Context extends CardContext {
  readonly consensus: Consensus
  readonly isCompact: boolean
}

const fits = (text: string, width: number): boolean => fitText(text, width) === text

const hasLabel = (name: string, width: number): boolean => width >= labelWidthMin && fits(name, width)

/** The first wording that fits, or else the last one, shortened. */
const bestFit = (width: number, ...texts: readonly string[]): string =>
  texts.find(text => fits(text, width)) ?? fitText(texts.at(-1)!, width)

/** `shownVotes` are the validators whose vote for the current slot has been revealed, in that order. */
export function renderOverview(
  consensus: Consensus,
  shownVotes: readonly PeerId[],
  { t, peers }: CardContext,
  size: Size,
): TemplateResult {
  const isCompact = size.height < 340
  const context = { t, peers, consensus, isCompact }
  const x = isCompact ? 8 : 18
  const width = size.width - 2 * x
  const { voters } = consensus
  // The two-thirds line can cut a segment in half.
  const hasRoom = ({ peer, stake }: Voter) => hasLabel(peers.nameOf(peer), (width * stake) / stakeOf(voters) / 2 - 6)
  const hasKey = voters.length > namedPeersMax || !voters.every(hasRoom)
  const [stripY, stripHeight, barY, barHeight] = isCompact
    ? [4, hasKey ? 78 : 90, hasKey ? 108 : 128, hasKey ? 26 : 46]
    : [18, hasKey ? 128 : 144, hasKey ? 194 : 224, hasKey ? 46 : 60]
  const bar = { x, y: barY, width, height: barHeight }
  const keyY = barY + barHeight + (isCompact ? 38 : 47)
  // A validator that has just left may have voted in this slot, but a full bar would contradict the news of a stall.
  const isShown = (voter: Voter) =>
    voter.hasAttested && shownVotes.includes(voter.peer) && !(consensus.isStalled && consensus.absent.includes(voter))
  const attested = voters.filter(isShown).sort((a, b) => shownVotes.indexOf(a.peer) - shownVotes.indexOf(b.peer))
  const body = [
    renderSlots({ x, y: stripY, width, height: stripHeight }, context),
    renderBar(attested, bar, context),
    hasKey ? renderKey(attested, { x, y: keyY, width, height: isCompact ? 45 : 57 }, context) : nothing,
  ]
  return html`${renderDrawing(size, t('Recent slots, and the stake that attests to the current one'), body)}${renderVerdict(context)}`
}

/** The most recent slots. The finalized and the justified one stay in view however long ago they were. */
function renderSlots(area: Box, context: Context): SVGTemplateResult {
  const { t, consensus, isCompact } = context
  const { slots, finalizedSlot, justifiedSlot, isStalled, isHalted } = consensus
  const count = Math.max(4, Math.min(6, Math.floor(area.width / 128)))
  const pinned = slots.filter(({ slot }) => slot === finalizedSlot || slot === justifiedSlot)
  const recent = slots.filter(entry => !pinned.includes(entry)).slice(pinned.length - count)
  const shown = slots.filter(entry => pinned.includes(entry) || recent.includes(entry))
  const columnWidth = area.width / count
  const inset = Math.min(14, columnWidth / 14)
  const [top, bottom] = isCompact ? [22, 5] : [38, 16]
  const boxOf = (column: number): Box => ({
    x: area.x + column * columnWidth + inset,
    y: area.y + top,
    width: columnWidth - 2 * inset,
    height: area.height - top - bottom,
  })
  const renderBand = (style: string, labels: readonly string[], from: number, to: number) => {
    const isInside = ({ slot }: SlotEntry) => from < slot && slot <= to
    const [first, length] = [shown.findIndex(isInside), shown.filter(isInside).length]
    if (length === 0) return nothing
    const [x, width] = [area.x + first * columnWidth + 2, length * columnWidth - 4]
    return svg`<g class="band ${style}">
      <rect class=${style} x=${x} y=${area.y} width=${width} height=${area.height} rx="10"></rect>
      <text class=${isCompact || columnWidth < 120 ? 'strong' : 'heading'} x=${x + width / 2} y=${area.y + (isCompact ? 16 : 25)}>${labels.find(label => fits(label, width)) ?? labels.at(-1)}</text>
      ${shown.map((entry, column) => (isInside(entry) ? renderColumn(entry, column) : nothing))}
    </g>`
  }
  const renderColumn = (entry: SlotEntry, column: number) => {
    const box = boxOf(column)
    const y = box.y + box.height / 2
    const skips = column > 0 && shown[column - 1]!.slot < entry.slot - 1
    const link = svg`<line class="parent ${skips ? 'skips' : ''}" x1=${box.x - 2 * inset + 1} x2=${box.x} y1=${y} y2=${y}></line>`
    return [column === 0 ? nothing : link, renderSlot(entry, box, context)]
  }
  const isShort = isHalted || (isStalled && consensus.slot > justifiedSlot + 1)
  return svg`${renderBand('good', [t('Finalized')], -1, finalizedSlot)}
    ${renderBand('info', [t('Justified')], finalizedSlot, justifiedSlot)}
    ${renderBand(isShort ? 'bad' : 'voting', isShort ? [t('Not justified'), t('Stalled')] : [t('Voting')], justifiedSlot, Infinity)}`
}

function renderSlot(entry: SlotEntry, { x, y, width, height }: Box, context: Context): SVGTemplateResult {
  const { t, peers, isCompact } = context
  const { slot, proposer, hash } = entry
  const room = width + 2
  const name = proposer === null ? '' : peers.nameOf(proposer)
  const isYou = proposer !== null && peers.isYou(proposer)
  const author = proposer === null ? '' : bestFit(room, isYou ? t('by you') : t('by {name}', { name }), name)
  const lines =
    hash === null
      ? [bestFit(room, t('no block'), t('empty', {}, 'slot')), isYou ? '' : t('{name} missed it', { name })]
      : [slot === 0 ? t('genesis') : author, contentText(entry, room, context)]
  const shown = lines.filter(line => line !== '' && fits(line, room))
  const lineHeight = isCompact ? 15 : 21
  const firstY = y + height / 2 + 4.5 - (shown.length * lineHeight) / 2
  const hasContent = (index: number) => hash !== null && index === 1
  return svg`<g class="slot ${hash === null ? 'empty' : ''} ${proposer === null ? '' : peers.hueOf(proposer)}" transform="translate(${x} 0)">
    <rect y=${y} width=${width} height=${height} rx="8"></rect>
    <text class=${width < 100 ? 'strong' : 'heading'} x=${width / 2} y=${firstY}>${bestFit(room, t('Slot {slot}', { slot }), String(slot))}</text>
    ${shown.map((line, index) => svg`<text class=${hasContent(index) ? 'strong note' : 'quiet'} x=${width / 2} y=${firstY + (index + 1) * lineHeight}>${line}</text>`)}
  </g>`
}

function contentText(
  { transfer, transactionCount, hasEvidence }: SlotEntry,
  room: number,
  { t, peers }: Context,
): string {
  if (hasEvidence) return fitText(t('evidence'), room)
  if (transfer === null) return ''
  const { type, peer, payee, amount } = transfer
  const word = { pay: t('payment'), grant: t('faucet'), deposit: t('deposit'), exit: t('exit', {}, 'validator') }[type]
  if (transactionCount > 1) return bestFit(room, `${word} +${transactionCount - 1}`, word)
  if (payee === null) return bestFit(room, `${word}: ${peers.nameOf(peer)}`, word)
  const parties = `${peers.nameOf(peer)} → ${peers.nameOf(payee)}`
  return bestFit(room, `${parties} ${amount}`, parties, word)
}

function voterClass(voter: Voter, attested: readonly Voter[], { peers, consensus }: Context): string {
  const state = attested.includes(voter) ? 'attested' : consensus.absent.includes(voter) ? 'absent' : ''
  return `voter ${peers.hueOf(voter.peer)} ${state}`
}

/** The votes fill the bar from the left, so the absent validators come last. */
function renderBar(attested: readonly Voter[], bar: Box, context: Context): SVGTemplateResult {
  const { t, peers, consensus, isCompact } = context
  const { voters, absent, slot } = consensus
  const total = stakeOf(voters) || 1
  const ordered = [...new Set([...attested, ...voters.filter(voter => !absent.includes(voter)), ...absent])]
  const lineX = bar.x + (2 * bar.width) / 3
  const renderSegment = (voter: Voter, index: number) => {
    const left = bar.x + (bar.width * stakeOf(ordered.slice(0, index))) / total
    const right = left + (bar.width * voter.stake) / total
    const isCut = left < lineX && lineX < right
    const [from, to] = !isCut ? [left, right] : lineX - left > right - lineX ? [left, lineX] : [lineX, right]
    const lines = voters.length > namedPeersMax ? [] : segmentLines(voter, to - from - 6, context)
    const shown = lines.slice(0, Math.floor(bar.height / 20))
    const gap = Math.min(2, (right - left) / 5)
    const vote = attested.includes(voter) ? t('has attested') : t('has not attested')
    const label = [peers.nameOf(voter.peer), peers.noteOf(voter.peer), t('stake {stake}', { stake: voter.stake }), vote]
    return svg`<g class=${voterClass(voter, attested, context)} role="img" aria-label=${label.filter(Boolean).join(', ')}>
      <rect x=${left + gap} y=${bar.y} width=${right - left - 2 * gap} height=${bar.height} rx=${3 * gap}></rect>
      ${shown.map((line, row) => svg`<text class=${row === 0 ? 'strong' : 'note'} x=${(from + to) / 2} y=${bar.y + bar.height / 2 + 4.5 + (row - (shown.length - 1) / 2) * 16}>${line}</text>`)}
    </g>`
  }
  const [headingY, overhang] = isCompact ? [bar.y - 9, 4] : [bar.y - 16, 9]
  const heading = isCompact ? 'strong' : 'heading'
  const line = (style: string) =>
    svg`<line class=${style} x1=${lineX} x2=${lineX} y1=${bar.y - overhang} y2=${bar.y + bar.height + overhang}></line>`
  return svg`<text class="${heading} start" x=${bar.x + 2} y=${headingY}>${t('Stake attesting to slot {slot}', { slot })}</text>
    <text class="${heading} end tally" x=${bar.x + bar.width - 2} y=${headingY}>${isSupermajority(attested, voters) ? '✓ ' : ''}${percentText(stakeOf(attested) / total, t)}</text>
    <g class="bar">${ordered.map(renderSegment)}</g>
    ${line('threshold outline')}${line('threshold')}
    <text x=${lineX} y=${bar.y + bar.height + overhang + 14}>${t('two thirds')}</text>`
}

function segmentLines({ peer, stake }: Voter, room: number, { peers }: Context): string[] {
  const [name, note] = [peers.nameOf(peer), peers.noteOf(peer)]
  if (!hasLabel(name, room)) return []
  // The second line has a smaller font.
  if (note === '' || !fits(note, room * 1.15)) return [name, String(stake)]
  return [bestFit(room, `${name} · ${stake}`, name), note]
}

/** Names the validators whose segments are too narrow for that, or counts them if there are too many. */
function renderKey(attested: readonly Voter[], area: Box, context: Context): unknown {
  const { t, peers, consensus } = context
  const { voters, absent } = consensus
  if (voters.length > namedPeersMax) {
    const counts = { count: attested.length, total: voters.length, absent: absent.length }
    return svg`<text class="start" x=${area.x + 2} y=${area.y}>${t('{count} of {total} validators have attested', counts)}</text>
      ${absent.length === 0 ? nothing : svg`<text class="start quiet" x=${area.x + 2} y=${area.y + area.height / 3}>${t('{absent, plural, one {# is absent} other {# are absent}}', counts)}</text>`}`
  }
  const columns = Math.ceil(voters.length / 3)
  const width = Math.min(210, area.width / columns)
  return voters.map((voter, index) => {
    const [name, note] = [peers.nameOf(voter.peer), peers.noteOf(voter.peer)]
    const full = `${name} · ${voter.stake}`
    const noted = note === '' ? [] : [`${full}, ${note}`, `${name}, ${note}`]
    const [x, y] = [area.x + (index % columns) * width, area.y + (Math.floor(index / columns) * area.height) / 3]
    return svg`<g class=${voterClass(voter, attested, context)} aria-hidden="true" transform="translate(${x} ${y})">
      <circle cx="6" cy="-4" r="4.5"></circle>
      <text class="start note" x="14">${bestFit((width - 14) * 1.15, ...noted, full, name)}</text>
    </g>`
  })
}

function renderVerdict({ t, peers, consensus, isCompact }: Context): TemplateResult {
  const slot = consensus.finalizedSlot
  const slashings = consensus.slashings.filter(slashing => consensus.slot - slashing.slot < slashingSlots)
  const verdict = (style: string, headline: string, detail = t('Later blocks can still change.')) =>
    html`<p class="verdict result ${style} ${isCompact ? 'compact' : ''}"><strong>${headline}</strong> ${detail}</p>`
  if (consensus.isStalled) return verdict('bad', t('Finality has stalled at slot {slot}.', { slot }))
  if (slashings.length === 0) return verdict('', t('Finalized up to slot {slot}.', { slot }))
  const values = {
    count: slashings.length,
    names: peers.listOf(slashings.map(({ peer }) => peer)),
    penalty: slashings.reduce((sum, { penalty }) => sum + penalty, 0),
    stake: slashings.reduce((sum, { stake }) => sum + stake, 0),
  }
  return verdict(
    'bad',
    t(
      '{count, plural, one {{names} was slashed for voting twice.} other {{names} were slashed for voting twice.}}',
      values,
    ),
    t('Penalty: {penalty} of {stake} staked coins.', values),
  )
}
