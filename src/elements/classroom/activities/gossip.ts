// Gossip in a class. A student's screen turns green when the rumor arrives, and the projector draws who told whom.

import { css, html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import { fitText } from '../../../services/activities/fit-text.ts'
import type { Rumor } from '../../../services/activities/gossip/gossip-model.ts'
import type { GossipReport } from '../../../services/activities/gossip/report.ts'
import { presetRumors, suggestedRumor } from '../../../services/activities/gossip/rumors.ts'
import type { Arrival, Spread } from '../../../services/activities/gossip/spread.ts'
import type { Scene } from '../../../services/activities/scene.ts'
import type { ClassGossipSession } from '../../../services/classroom/activities/gossip.ts'
import type { ClassActivity } from '../../../services/classroom/class-activity.ts'
import type { Size } from '../../activities/frame/content.ts'
import { type Point, renderDrawing } from '../../activities/frame/drawing.ts'
import type { ActivityViews, StudentContext } from './activity-views.ts'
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
  .informed.latest circle { fill: var(--purple); }
  .informed.away circle, .uninformed circle { fill: var(--ground); stroke: var(--field); stroke-width: 1.5; }
  :is(.informed, .uninformed).away circle { stroke-dasharray: 2 2; }
  .drawing text.tally { font-size: 36px; font-weight: 700; }
  .drawing text.quote { font-size: 22px; font-weight: 700; }
  .drawing .axes { fill: none; stroke: var(--field); }
  .drawing .curve { fill: none; stroke: var(--blue); stroke-width: 3; stroke-linejoin: round; }
`

export const views: ActivityViews<ClassGossipSession> = {
  styles: [styles],
  renderCard(session, context) {
    const { t, peers, self, lesson, activity } = context
    const model = session.actor
    const fresh = session.freshRumorOf(model)
    const form = html`<form class="stack" @submit=${onSubmit('text', text => session.perform('spread', { text }))}>
        <label>${t('It is your turn to start a rumor.')}${renderTextField(lesson, presetRumors(t), suggestedRumor(model, t))}</label>
        <button class="primary">${t('Spread')}</button>
      </form>`
    const waiting = html`<div class="rumor"><p class="big">${model.rumors.length > 0 ? t('Waiting for the next rumor') : t('No rumors yet')}</p>
        ${activity.starter === null ? nothing : t('{name} will start it.', { name: peers.nameOf(activity.starter) })}</div>`
    return {
      main: html`${activity.starter === self ? form : nothing}
          <div class="stack" role="status">${fresh ? keyed(fresh.id, renderRumor(fresh, context)) : activity.starter === self ? nothing : waiting}</div>`,
      details: html`<p>${t('Your node pushes each new rumor once, to {fanout, plural, one {# random neighbor} other {# random neighbors}}. It also compares rumors with a neighbor now and then, which is called anti-entropy.', { fanout: session.settings.fanout })}</p>
          <ul>${model.rumors.toReversed().map(({ text }) => html`<li>“${text}”</li>`)}</ul>`,
    }
  },
  renderOverview: ({ scene, picture }, size, activity) => renderSpread(scene, picture.spread, size, activity),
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

const firstsOf = (spread: Spread | null): Arrival[] => [...(spread?.firsts.values() ?? [])]

function renderSpread(
  scene: Scene<GossipReport>,
  spread: Spread | null,
  size: Size,
  activity: ClassActivity,
): TemplateResult {
  const { t } = scene
  const top = 40
  const sideWidth = Math.min(250, size.width * 0.38)
  const tree = { width: size.width - sideWidth - 16, height: size.height - top }
  const body = svg`<text class="quote start" y="26">${spread === null ? t('No rumors yet') : `“${fitText(spread.text, size.width / 1.7)}”`}</text>
    <g transform="translate(${tree.width / 2} ${top + tree.height / 2})">${renderTree(scene, spread, tree, activity)}</g>
    <g transform="translate(${size.width - sideWidth} ${top})">${renderTally(scene, spread, { width: sideWidth, height: tree.height })}</g>`
  return renderDrawing(size, t('How the rumor spread'), body)
}

/** One ring per hop, ordered so that each student is near the one who told them. */
function renderTree(
  { peers }: Scene<GossipReport>,
  spread: Spread | null,
  { width, height }: Size,
  { starter, settings }: ClassActivity,
) {
  const author = spread === null ? starter : spread.author
  const firsts = firstsOf(spread)
  const fanout = 'fanout' in settings ? settings.fanout : 1
  if (author === null) return nothing
  const count = peers.members.length
  const lastHop = Math.max(0, ...firsts.map(({ hop }) => hop))
  const ringCount = Math.max(lastHop, Math.ceil(Math.log(count) / Math.log(fanout + 1)), 1)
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
    const [name, isNamed] = [peers.nameOf(id), count <= namedMax || hop <= 1]
    return svg`<g class="informed ${hop === lastHop ? 'latest' : ''} ${peers.get(id)?.isOnline ? '' : 'away'}" .style=${`translate: ${x}px ${y}px`}>
      <title>${name}</title><circle r=${hop === 0 ? radius + 3 : radius}></circle>
      ${isNamed ? svg`<text class="halo strong" y=${radius + 17}>${fitText(name, 90)}</text>` : nothing}</g>`
  }
  return svg`${firsts.map(renderPush)}${repeat([...places.keys()].reverse(), id => id, renderStudent)}`
}

/** The count, a dot for each student who has not heard the rumor, and the informed students by hop. */
function renderTally(
  { t, peers, silent }: Scene<GossipReport>,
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
      svg`<g class="uninformed ${isOnline && !silent.includes(id) ? '' : 'away'}"><title>${peers.nameOf(id)}</title>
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
