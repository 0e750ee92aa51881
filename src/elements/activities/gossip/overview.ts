// Draws how the newest rumor spread. Up to 12 peers keep their seats on a ring, and a larger swarm is grouped by hop.

import { css, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import { fitText } from '../../../services/activities/fit-text.ts'
import { type GossipPicture, knows } from '../../../services/activities/gossip/picture.ts'
import type { GossipReport } from '../../../services/activities/gossip/report.ts'
import type { Arrival } from '../../../services/activities/gossip/spread.ts'
import { namedPeersMax, type PeerDirectory, type Scene } from '../../../services/activities/scene.ts'
import type { Snapshot } from '../../../services/activities/session.ts'
import type { Size } from '../frame/content.ts'
import { discHalfWidthOf, renderArrow, renderDrawing, renderPeer } from '../frame/drawing.ts'
import { placePeers, pointOnCurve, type Route, routeBetween } from './layout.ts'

/** With more peers, a line between every two of them would hide the arrows. */
const linkedPeersMax = 6
const legendHeight = 24
const rumorHeight = 24

export const gossipOverviewStyles = css`
  .drawing .link { opacity: 0.6; }
  .drawing .link.mesh { stroke: var(--line); stroke-width: 9; stroke-linecap: round; opacity: 1; }
  .drawing .cut path { fill: none; stroke: var(--vermillion); stroke-width: 3; stroke-linecap: round; }
  .drawing .cut .wire { stroke-width: 1.5; stroke-dasharray: 1 5; }
  .arrow.muted { --arrow-width: 1.5; transition: opacity 1.5s; }
  .arrow.faded { opacity: 0; }
  .arrow.repair { --arrow-width: 3.5; --hue: var(--green); }
  .ring .member { transition: transform 0.5s; }
`

type Picture = Scene<GossipReport> & GossipPicture

/** Undefined unless both peers have a seat. */
type Router = (from: PeerId, to: PeerId) => Route | undefined

export function renderGossipOverview(
  { scene, picture: moment }: Snapshot<GossipReport, GossipPicture>,
  size: Size,
): TemplateResult {
  const picture = { ...scene, ...moment }
  // A figure has no card that would show the rumor.
  const top = scene.isFigure ? rumorHeight : 0
  const area = { width: size.width, height: size.height - top - legendHeight }
  const isNamed = scene.peers.members.length <= namedPeersMax
  const body = svg`${scene.isFigure ? renderRumor(picture, size) : nothing}
    <g transform="translate(0 ${top})">${isNamed ? renderRing(picture, area) : renderHops(picture, area)}</g>
    ${renderLegend(picture, size, isNamed)}`
  return renderDrawing(size, scene.t('How the rumor spread'), body)
}

function renderRumor({ spread }: Picture, { width }: Size): unknown {
  if (spread === null) return nothing
  return svg`<text class="heading" x=${width / 2} y="17">“${fitText(spread.text, 0.88 * (width - 24))}”</text>`
}

/** Peers that the first wave missed come last, so a repair moves no dot. */
function hopOf({ spread }: Picture, id: PeerId): number {
  const first = spread?.firsts.get(id)
  return id === spread?.author ? 0 : first?.wave === 0 ? first.hop : Number.MAX_SAFE_INTEGER
}

function noteOf({ t, standings, peers }: Picture, id: PeerId): string {
  const standing = standings.get(id)
  switch (standing?.type) {
    case 'silent':
      return t('no report')
    case 'waiting':
      return peers.get(id)?.isOnline ? t('not yet') : ''
    case 'author':
      return t('started it')
    case 'pushed':
      return t('hop {hop}', { hop: standing.hop })
    case 'repaired':
      return t('caught up')
    default:
      return ''
  }
}

function renderRing(picture: Picture, size: Size): SVGTemplateResult {
  const { peers, spread, shown } = picture
  const places = placePeers(peers, size)
  const route: Router = (a, b) => {
    const from = places.get(a)
    const to = places.get(b)
    return from && to && from !== to ? routeBetween(from, to, [...places.values()], size) : undefined
  }
  // An arrow keeps its element from step to step, so that it can fade.
  const renderArrivals = (arrivals: readonly Arrival[]) =>
    repeat(
      arrivals,
      ({ to, index }) => `${spread?.id} ${to} ${index}`,
      arrival => renderArrival(picture, arrival, route),
    )
  const members = repeat(
    places,
    ([id]) => id,
    ([id, place]) =>
      renderPeer(peers, id, {
        ...place,
        isHollow: spread !== null && !knows(picture, id),
        notes: [noteOf(picture, id)],
      }),
  )
  return svg`<g class="ring">${renderLinks(picture, route)}${renderArrivals(shown.filter(isDuplicate))}
    ${renderArrivals(shown.filter(arrival => !isDuplicate(arrival)))}${members}</g>`
}

const isDuplicate = ({ index }: Arrival): boolean => index > 0
const isRepair = ({ index, via }: Arrival): boolean => index === 0 && via === 'anti-entropy'

/** A duplicate fades once it has arrived, which leaves the tree of first copies. */
function renderArrival({ peers, spread, traveling }: Picture, arrival: Arrival, route: Router): unknown {
  const path = route(arrival.from, arrival.to)
  if (path === undefined) return nothing
  const { from, to, control } = path
  const isMoving = traveling?.includes(arrival) ?? false
  if (isDuplicate(arrival))
    return renderArrow(from, to, { control, isMoving, offset: 7, style: isMoving ? 'muted' : 'muted faded' })
  const style = isRepair(arrival) ? 'repair' : peers.hueOf(spread?.author ?? arrival.from)
  return renderArrow(from, to, { control, isMoving, style })
}

/** Rumor mongering can use any link. Gossipsub uses only its mesh. */
function renderLinks({ peers, reports }: Picture, route: Router): unknown {
  const online = peers.members.filter(({ isOnline }) => isOnline).map(({ id }) => id)
  const isInMesh = (a: PeerId, b: PeerId) => reports.get(a)?.mesh?.includes(b) ?? false
  return online.flatMap((a, index) =>
    online.slice(index + 1).map(b => {
      const isMesh = isInMesh(a, b) || isInMesh(b, a)
      const isCut = peers.isCut(a, b)
      const path = isCut || isMesh || peers.members.length <= linkedPeersMax ? route(a, b) : undefined
      if (path === undefined) return nothing
      const { from, control, to } = path
      if (isCut) return renderCutLink(path)
      return svg`<path class="link ${isMesh ? 'mesh' : ''}" d="M${from.x} ${from.y}Q${control.x} ${control.y} ${to.x} ${to.y}"></path>`
    }),
  )
}

/** A link that an injected fault has cut. The cross is off the middle, where links cross. */
function renderCutLink({ from, control, to }: Route): SVGTemplateResult {
  const { x, y } = pointOnCurve(from, control, to, 0.4)
  return svg`<g class="cut" aria-hidden="true"><path class="wire" d="M${from.x} ${from.y}Q${control.x} ${control.y} ${to.x} ${to.y}"></path>
    <path d="M${x - 6} ${y - 6}l12 12m0-12l-12 12"></path></g>`
}

/** One column of dots per hop, and a last one for the peers that the first wave missed. */
function renderHops(picture: Picture, { width, height }: Size): SVGTemplateResult {
  const { t, peers, spread } = picture
  const ids = peers.members.map(({ id }) => id)
  const lastHop = Math.floor(width / 64) - 2
  const columnOf = (id: PeerId) =>
    hopOf(picture, id) > ids.length ? lastHop + 1 : Math.min(hopOf(picture, id), lastHop)
  const hops = [...new Set(ids.map(columnOf))].sort((a, b) => a - b)
  const columns = hops.map(hop => ids.filter(id => columnOf(id) === hop))
  const columnWidth = (width - 16) / columns.length
  const [top, bottom] = [48, height - 44]
  const fullest = Math.max(...columns.map(({ length }) => length))
  let pitch = 30
  // A disc that is large enough for a name grows as wide as that name.
  const cellWidth = () => Math.max(pitch, ...ids.map(id => 2 * discHalfWidthOf(peers.nameOf(id), pitch * 0.42) + 2))
  const perRow = () => Math.max(1, Math.floor((columnWidth - 10) / cellWidth()))
  while (pitch > 4 && (cellWidth() > columnWidth || Math.ceil(fullest / perRow()) * pitch > bottom - top)) pitch--
  const spacing = cellWidth()
  const renderColumn = (members: readonly PeerId[], index: number) => {
    const x = 8 + (index + 0.5) * columnWidth
    const across = Math.min(
      perRow(),
      Math.ceil(Math.sqrt(members.length)) + (pitch < 30 ? members.length : 0),
      members.length,
    )
    const rows = Math.ceil(members.length / across)
    const step = Math.min(pitch, (bottom - top) / rows)
    const dots = members.map((id, position) => {
      const place = {
        x: x + ((position % across) - (across - 1) / 2) * spacing,
        y: (top + bottom) / 2 + (Math.floor(position / across) - (rows - 1) / 2) * step,
      }
      return renderPeer(peers, id, {
        ...place,
        radius: step * 0.42,
        isHollow: !knows(picture, id),
        notesAt: 'none',
        notes: [noteOf(picture, id)],
      })
    })
    return svg`${dots}
      <text class="heading" x=${x} y=${bottom + 18}>${members.length}</text>
      <text class="quiet" x=${x} y=${bottom + 35}>${spread === null ? '' : fitText(hopTitle(hops[index]!, lastHop, t), columnWidth)}</text>`
  }
  const count = ids.filter(id => knows(picture, id)).length
  return svg`<text class="heading" x=${width / 2} y="28">${t('{count} of {total} peers know', { count, total: ids.length })}</text>
    ${columns.map(renderColumn)}`
}

function hopTitle(hop: number, lastHop: number, t: Translator): string {
  if (hop === 0) return t('author')
  if (hop > lastHop) return t('missed')
  return t('hop {hop}', { hop: hop === lastHop ? `${hop}+` : hop })
}

function renderLegend({ t, peers, spread, shown }: Picture, { width, height }: Size, hasArrows: boolean): unknown {
  if (spread?.author == null) return nothing
  const y = height - 14
  const count = shown.filter(isDuplicate).length
  const hasRepair = hasArrows && shown.some(isRepair)
  const renderKey = (x: number, style: string, text: string) =>
    svg`${renderArrow({ x, y }, { x: x + 26, y }, { style })}<text class="quiet start" x=${x + 32} y=${y + 4}>${text}</text>`
  const firstWave = [...spread.firsts.values()].filter(({ wave }) => wave === 0)
  const isTimed = firstWave.length > 0 && shareClock([spread.author, ...firstWave.map(({ to }) => to)], peers)
  const duration = Math.max(1, ...firstWave.map(({ sinceAuthorMs }) => sinceAuthorMs))
  const timing =
    width < 600 ? t('really {duration} ms', { duration }) : t('Slow motion: it really took {duration} ms', { duration })
  return svg`${hasArrows ? renderKey(14, 'muted', t('{count, plural, one {# duplicate} other {# duplicates}}', { count })) : nothing}
    ${hasRepair ? renderKey(160, 'repair', t('anti-entropy')) : nothing}
    ${isTimed && !(hasRepair && width < 420) ? svg`<text class="quiet end" x=${width - 14} y=${y + 4}>${timing}</text>` : nothing}`
}

/** The clocks of different devices can be seconds apart, which would make a time between them meaningless. */
const shareClock = (ids: readonly PeerId[], peers: PeerDirectory): boolean =>
  ids.every(id => ['you', 'page', 'tab'].includes(peers.get(id)?.place ?? ''))
