// Gossip in a class. A student's screen turns green when the rumor arrives, and the projector draws who told whom.

import { css, html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { GossipModel, Rumor } from '../../../services/activities/gossip/gossip-model.ts'
import type { GossipReport } from '../../../services/activities/gossip/report.ts'
import { fitText, type Point, renderDrawing } from '../../activities/frame/drawing.ts'
import type { Size } from '../../activities/frame/scene.ts'
import { presetRumors, suggestedRumor } from '../../activities/gossip/card.ts'
import { type Arrival, type Spread, traceSpread } from '../../activities/gossip/spread.ts'
import type { ActivityViews, ClassScene, StudentContext } from './activity-views.ts'
import { onSubmit, renderTextField } from './text-field.ts'

/** In a larger class, only the author and the first hop are named. */
const namedMax = 24

const styles = css`
  .rumor { padding: var(--space-5) var(--space-3); border-radius: var(--radius-surface); background: var(--raised); }
  .rumor .big { margin-block-end: var(--space-3); }
  .rumor.heard { background: #00724f; color: #fff; animation: arrive 0.4s; }
  form ~ div .rumor { padding-block: var(--space-3); }
  @keyframes arrive { from { scale: 0.9; opacity: 0; } }
  .drawing .push { stroke: color-mix(in oklab, var(--blue) 45%, var(--ground)); stroke-width: 1.5; }
  .drawing .push.repair { stroke: var(--green); stroke-dasharray: 4 3; }
  .informed { transition: translate 0.5s; }
  .informed circle { fill: var(--blue); }
  .informed.latest circle { fill: var(--vermillion); }
  .informed.away circle, .uninformed circle { fill: var(--ground); stroke: var(--field); stroke-width: 1.5; }
  :is(.informed, .uninformed).away circle { stroke-dasharray: 2 2; }
  .drawing text.tally { font-size: 36px; font-weight: 700; }
  .drawing text.quote { font-size: 22px; font-weight: 700; }
  .drawing .axes { fill: none; stroke: var(--field); }
  .drawing .curve { fill: none; stroke: var(--blue); stroke-width: 3; stroke-linejoin: round; }
`

export const views: ActivityViews<GossipModel, GossipReport> = {
  styles: [styles],
  createCard() {
    let earlier = { round: '', id: '', wasPartitioned: false }
    return (model, context) => {
      const { t, peers, self, lesson, activity } = context
      const newest = model.rumors.at(-1)
      // The next rumor could not turn a screen green that is green already.
      const round = JSON.stringify([activity.starter, activity.settings, activity.crashed.length])
      const isPartitioned = lesson.sides.length > 0
      const isNextRound =
        earlier.round !== '' && (round !== earlier.round || (isPartitioned && !earlier.wasPartitioned))
      earlier = { round, id: isNextRound ? (newest?.id ?? '') : earlier.id, wasPartitioned: isPartitioned }
      const isFresh = newest !== undefined && newest.id !== earlier.id
      const form = html`<form class="stack" @submit=${onSubmit('text', text => model.send(text))}>
        <label>${t('It is your turn to start a rumor.')}${renderTextField(lesson, presetRumors(t), suggestedRumor(model, t))}</label>
        <button class="primary">${t('Spread')}</button>
      </form>`
      const waiting = html`<div class="rumor"><p class="big">${newest ? t('Waiting for the next rumor') : t('No rumors yet')}</p>
        ${activity.starter === null ? nothing : t('{name} will start it.', { name: peers.nameOf(activity.starter) })}</div>`
      return {
        main: html`${activity.starter === self ? form : nothing}
          <div class="stack" role="status">${isFresh ? keyed(newest.id, renderRumor(newest, context)) : activity.starter === self ? nothing : waiting}</div>`,
        details: html`<p>${t('Your node pushes each new rumor once, to {fanout, plural, one {# random neighbor} other {# random neighbors}}. It also compares rumors with a neighbor now and then, which is called anti-entropy.', { fanout: activity.settings.fanout })}</p>
          <ul>${model.rumors.toReversed().map(({ text }) => html`<li>“${text}”</li>`)}</ul>`,
      }
    }
  },
  createOverview: () => (scene, size) => {
    const spread = traceSpread(scene)
    return { picture: renderSpread(scene, spread, size), caption: captionOf(scene, spread) }
  },
}

function renderRumor({ text, copies, told, hop }: Rumor, { t, peers }: StudentContext): TemplateResult {
  const [{ from, via }, ...duplicates] = copies as [Rumor['copies'][0], ...Rumor['copies']]
  const name = from === null ? '' : peers.nameOf(from)
  const source =
    via === 'anti-entropy' || hop === null
      ? t('You got it from {name} by anti-entropy.', { name })
      : t('You heard it from {name} at hop {hop}.', { name, hop })
  const names = peers.listOf([...new Set(duplicates.flatMap(({ from }) => from ?? []))])
  return html`<div class="rumor heard"><p class="big">“${text}”</p>${from === null ? t('You started it.') : source}</div>
    <p>${told.length === 0 ? t('You are about to pass it on.') : t('You told {names}.', { names: peers.listOf(told) })}</p>
    ${duplicates.length === 0 ? nothing : html`<p class="quiet">${t('{count, plural, one {# duplicate} other {# duplicates}}, from {names}', { count: duplicates.length, names })}</p>`}`
}

const firstsOf = (spread: Spread | null): Arrival[] => spread?.steps.flat().filter(({ index }) => index === 0) ?? []

function captionOf({ t, peers, activity, lesson }: ClassScene<GossipReport>, spread: Spread | null): string {
  const { starter, settings } = activity
  if (spread === null)
    return starter === null ? '' : t('{name} is about to start a rumor.', { name: peers.nameOf(starter) })
  const firsts = firstsOf(spread)
  if (peers.members.every(({ id, isOnline }) => !isOnline || spread.holders.has(id)))
    return t(
      'Every running node has it. {duplicates, plural, one {# copy was a duplicate} other {# copies were duplicates}}.{repairs, plural, =0 {} one { Anti-entropy reached # student whom the pushes had missed.} other { Anti-entropy reached # students whom the pushes had missed.}}',
      {
        duplicates: spread.steps.flat().length - firsts.length,
        repairs: firsts.filter(({ via }) => via === 'anti-entropy').length,
      },
    )
  return lesson.sides.length > 0
    ? t('The rumor cannot cross the partition. Anti-entropy will carry it over once the partition heals.')
    : t(
        'Each student pushes the rumor to {fanout, plural, one {# neighbor} other {# neighbors}}. Anti-entropy, drawn dashed, reaches those whom the pushes miss.',
        { fanout: settings.fanout },
      )
}

function renderSpread(scene: ClassScene<GossipReport>, spread: Spread | null, size: Size): TemplateResult {
  const { t } = scene
  const top = 40
  const sideWidth = Math.min(250, size.width * 0.38)
  const tree = { width: size.width - sideWidth - 16, height: size.height - top }
  const body = svg`<text class="quote start" y="26">${spread === null ? t('No rumors yet') : `“${fitText(spread.text, size.width / 1.7)}”`}</text>
    <g transform="translate(${tree.width / 2} ${top + tree.height / 2})">${renderTree(scene, spread, tree)}</g>
    <g transform="translate(${size.width - sideWidth} ${top})">${renderTally(scene, spread, { width: sideWidth, height: tree.height })}</g>`
  return renderDrawing(size, t('How the rumor spread'), body)
}

/** One ring per hop, ordered so that each student is near the one who told them. */
function renderTree({ peers, activity }: ClassScene<GossipReport>, spread: Spread | null, { width, height }: Size) {
  const [author, firsts] = [spread === null ? activity.starter : spread.author, firstsOf(spread)]
  if (author === null) return nothing
  const count = peers.members.length
  const lastHop = Math.max(0, ...firsts.map(({ hop }) => hop))
  const ringCount = Math.max(lastHop, Math.ceil(Math.log(count) / Math.log(activity.settings.fanout + 1)), 1)
  const radius = Math.max(3, Math.min(12, 70 / Math.sqrt(count)))
  const places = new Map<PeerId, Point & { angle: number; hop: number }>([[author, { x: 0, y: 0, angle: 0, hop: 0 }]])
  for (let hop = 1; hop <= lastHop; hop++) {
    const angleOf = ({ from }: Arrival) => places.get(from)!.angle
    const ring = firsts.filter(first => first.hop === hop).sort((left, right) => angleOf(left) - angleOf(right))
    const evenAngleOf = (index: number) => (2 * Math.PI * (index + 0.5)) / ring.length
    const turn =
      hop === 1 ? 0.5 : ring.reduce((sum, one, index) => sum + angleOf(one) - evenAngleOf(index), 0) / ring.length
    for (const [index, { to }] of ring.entries()) {
      const [angle, share] = [evenAngleOf(index) + turn, hop / ringCount]
      const [x, y] = [share * (width / 2 - 36) * Math.cos(angle), share * (height / 2 - 30) * Math.sin(angle)]
      places.set(to, { x, y, angle, hop })
    }
  }
  const renderPush = ({ from, to, via }: Arrival) => {
    const [start, end] = [places.get(from)!, places.get(to)!]
    return svg`<line class="push ${via === 'anti-entropy' ? 'repair' : ''}" x1=${start.x} y1=${start.y} x2=${end.x} y2=${end.y}></line>`
  }
  const renderStudent = (id: PeerId) => {
    const { x, y, hop } = places.get(id)!
    const [name, isNamed] = [peers.labelOf(id), count <= namedMax || hop <= 1]
    return svg`<g class="informed ${hop === lastHop ? 'latest' : ''} ${peers.get(id)?.isOnline ? '' : 'away'}" .style=${`translate: ${x}px ${y}px`}>
      <title>${name}</title><circle r=${hop === 0 ? radius + 3 : radius}></circle>
      ${isNamed ? svg`<text class="halo strong" y=${radius + 17}>${fitText(name, 90)}</text>` : nothing}</g>`
  }
  return svg`${firsts.map(renderPush)}${repeat([...places.keys()].reverse(), id => id, renderStudent)}`
}

/** The count, a dot for each student who has not heard the rumor, and the informed students by hop. */
function renderTally(
  { t, peers }: ClassScene<GossipReport>,
  spread: Spread | null,
  { width, height }: Size,
): SVGTemplateResult {
  const firsts = firstsOf(spread)
  const running = peers.members.filter(({ isOnline }) => isOnline)
  const count = running.filter(({ id }) => spread?.holders.has(id)).length
  const missing = peers.members.filter(({ id }) => !spread?.holders.has(id))
  const hops = Math.max(0, ...firsts.map(({ hop }) => hop))
  const [dotsTop, chartTop, chartBottom] = [84, 84 + (height - 84) * 0.36, height - 26]
  const pitch = Math.min(20, Math.floor(Math.sqrt((width * (chartTop - dotsTop - 14)) / peers.members.length)) || 1)
  const columns = Math.floor(width / pitch)
  const dots = missing.map(
    ({ id, isOnline }, index) =>
      svg`<g class="uninformed ${isOnline ? '' : 'away'}"><title>${peers.labelOf(id)}</title>
        <circle r=${pitch * 0.34} cx=${((index % columns) + 0.5) * pitch} cy=${dotsTop + (Math.floor(index / columns) + 0.5) * pitch}></circle></g>`,
  )
  const curve = Array.from({ length: spread?.author ? hops + 1 : 0 }, (_, hop) => {
    const share = Math.min(1, (1 + firsts.filter(first => first.hop <= hop).length) / peers.members.length)
    return `${2 + (hop * (width - 8)) / Math.max(hops, 5)} ${chartBottom - share * (chartBottom - chartTop)}`
  })
  return svg`<text class="tally start" y="40">${t('{count} of {all}', { count, all: running.length })}</text>
    <text class="start quiet" y="64">${t('have heard it{hops, plural, =0 {} one { after # hop} other { after # hops}}', { hops })}</text>
    ${dots}
    <path class="axes" d="M2 ${chartTop}V${chartBottom}H${width - 4}"></path>
    ${curve.length < 2 ? nothing : svg`<path class="curve" d="M${curve.join('L')}"></path>`}
    <text class="quiet start" x="8" y=${chartTop + 4}>${peers.members.length}</text>
    <text class="quiet" x=${width - 8} y=${height - 6}>${Math.max(hops, 5)}</text>
    <text class="quiet" x=${width / 2 - 10} y=${height - 6}>${t('informed students by hop')}</text>`
}
