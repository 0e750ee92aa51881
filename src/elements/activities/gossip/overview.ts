// Draws how the newest rumor spread. A few peers sit on a ring, ordered so that the rumor travels from left to right. A larger
// swarm is grouped by hop.

import { css, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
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
import { type PeerOptions, renderArrow, renderDrawing, renderPeer, ringLayout } from '../frame/drawing.ts'

/** With more peers, a line between every two of them would hide the arrows. */
const linkedPeersMax = 6
const legendHeight = 24

export const gossipOverviewStyles = css`
  .drawing .link { opacity: 0.6; }
  .drawing .link.mesh { stroke: var(--line); stroke-width: 12; opacity: 1; }
  .arrow.muted { --arrow-width: 1.5; }
  .arrow.repair { --arrow-width: 3.5; --hue: var(--green); }
  .ring .member { transition: transform 0.5s; }
`

type Picture = Scene<GossipReport> & GossipPicture & { readonly frame: number }

export function renderGossipOverview(
  { scene, picture: moment, replay }: Snapshot<GossipReport, GossipPicture>,
  size: Size,
): TemplateResult {
  const picture = { ...scene, ...moment, frame: replay.frame }
  const area = { width: size.width, height: size.height - legendHeight }
  const isNamed = scene.peers.members.length <= namedPeersMax
  const body = svg`${isNamed ? renderRing(picture, area) : renderHops(picture, area)}${renderLegend(picture, size, isNamed)}`
  return renderDrawing(size, scene.t('How the rumor spread'), body)
}

/** Peers that the first wave missed come last, so a repair moves nobody. */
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
  const { peers, spread, shown, frame } = picture
  const ids = peers.members.map(({ id }) => id)
  // On a crowded ring, the notes of neighbors would touch.
  const slots = [...ringLayout(ids, size, ids.length <= (size.height < 300 ? 6 : size.width / 48)).values()]
  // Before the first rumor, the ring keeps the order of the chips.
  if (spread !== null) slots.sort((a, b) => Math.round(a.x - b.x) || a.y - b.y)
  const byHop = ids.toSorted((a, b) => hopOf(picture, a) - hopOf(picture, b))
  const places = new Map(byHop.map((id, index) => [id, slots[index]!]))
  const arrows = shown
    .filter(({ from, to }) => from !== to && places.has(from) && places.has(to))
    .toSorted((a, b) => b.index - a.index)
    .map(arrival => renderArrival(picture, arrival, places))
  const renderMember = (id: PeerId) => {
    const isHollow = spread !== null && !knows(picture, id)
    return renderPeer(peers, id, { ...places.get(id)!, isHollow, notes: [noteOf(picture, id)] })
  }
  return svg`<g class="ring">${renderLinks(picture, places)}${keyed(frame, arrows)}${repeat(ids, id => id, renderMember)}</g>`
}

function renderArrival(
  { t, peers, spread, traveling }: Picture,
  arrival: Arrival,
  places: ReadonlyMap<PeerId, PeerOptions>,
): SVGTemplateResult {
  const from = places.get(arrival.from)!
  const isRepair = arrival.index === 0 && arrival.via === 'anti-entropy'
  return renderArrow(from, places.get(arrival.to)!, {
    style: arrival.index > 0 ? 'muted' : isRepair ? 'repair' : peers.hueOf(spread!.author!),
    gap: from.radius + 5,
    offset: arrival.index > 0 ? from.radius / 3 : 0,
    isMoving: traveling?.includes(arrival) ?? false,
    label: isRepair && arrival.wave === spread!.steps.at(-1)![0]!.wave ? t('anti-entropy') : '',
  })
}

/** Rumor mongering can use any link. Gossipsub uses only its mesh. */
function renderLinks({ peers, reports }: Picture, places: ReadonlyMap<PeerId, PeerOptions>): unknown {
  const online = peers.members.filter(({ isOnline }) => isOnline).map(({ id }) => id)
  const isInMesh = (a: PeerId, b: PeerId) => reports.get(a)?.mesh?.includes(b) ?? false
  return online.flatMap((a, index) =>
    online.slice(index + 1).map(b => {
      const isMesh = isInMesh(a, b) || isInMesh(b, a)
      if (!isMesh && places.size > linkedPeersMax) return nothing
      const [from, to] = [places.get(a)!, places.get(b)!]
      return svg`<line class="link ${isMesh ? 'mesh' : ''}" x1=${from.x} y1=${from.y} x2=${to.x} y2=${to.y}></line>`
    }),
  )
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
  const perRow = () => Math.max(1, Math.floor((columnWidth - 10) / pitch))
  while (pitch > 4 && Math.ceil(fullest / perRow()) * pitch > bottom - top) pitch--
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
        x: x + ((position % across) - (across - 1) / 2) * pitch,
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

function renderLegend({ t, peers, spread }: Picture, { width, height }: Size, hasArrows: boolean): unknown {
  if (spread?.author == null) return nothing
  const y = height - 16
  const firstWave = [...spread.firsts.values()].filter(({ wave }) => wave === 0)
  const isTimed = firstWave.length > 0 && shareClock([spread.author, ...firstWave.map(({ to }) => to)], peers)
  const duration = Math.max(1, ...firstWave.map(({ sinceAuthorMs }) => sinceAuthorMs))
  const timing =
    width < 480 ? t('really {duration} ms', { duration }) : t('Slow motion: it really took {duration} ms', { duration })
  return svg`${hasArrows ? svg`${renderArrow({ x: 14, y }, { x: 48, y }, { style: 'muted' })}<text class="quiet start" x="54" y=${y + 4}>${t('duplicate')}</text>` : nothing}
    ${isTimed ? svg`<text class="quiet end" x=${width - 14} y=${y + 4}>${timing}</text>` : nothing}`
}

/** The clocks of different devices can be seconds apart, which would make a time between them meaningless. */
const shareClock = (ids: readonly PeerId[], peers: PeerDirectory): boolean =>
  ids.every(id => ['you', 'page', 'tab'].includes(peers.get(id)?.place ?? ''))
