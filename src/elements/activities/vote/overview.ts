// Draws a vote as in the PBFT paper's figure 1: a lane for each replica and a column for each phase. Each replica's result
// follows its lane, and the verdict sums them up.

import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import { msg } from '../../../engine/core/text.ts'
import { fitText } from '../../../services/activities/fit-text.ts'
import { namedPeersMax, type Scene } from '../../../services/activities/scene.ts'
import type { Snapshot } from '../../../services/activities/session.ts'
import { proposalText, tallyOf } from '../../../services/activities/vote/captions.ts'
import type { Proposal, VoteReport } from '../../../services/activities/vote/report.ts'
import type { VotePicture } from '../../../services/activities/vote/session.ts'
import {
  agreementPhases,
  ballotCountOf,
  type Column,
  isForked,
  type Story,
  type VoteSummary,
} from '../../../services/activities/vote/summary.ts'
import { committeeMax } from '../../../services/voting/limits.ts'
import type { Content, Size } from '../frame/content.ts'
import { renderArrow, renderDrawing, renderPeer } from '../frame/drawing.ts'

const phaseMeanings = {
  'PRE-PREPARE': msg('The primary proposes a ballot.'),
  PREPARE: msg('Each backup tells the others which proposal it received.'),
  COMMIT: msg('Each replica that saw a quorum for its proposal says so.'),
  'VIEW-CHANGE': msg('The replicas time out and ask for another primary.'),
  'NEW-VIEW': msg('The next primary takes over.'),
}

const headingHeight = 13

interface Layout {
  readonly size: Size
  readonly left: number
  readonly columnWidth: number
  readonly resultWidth: number
  /** The headings of narrow columns are staggered over several rows. */
  readonly headingRows: number
  readonly top: number
  readonly laneHeight: number
  /** Whether names fit inside discs. Otherwise they stand next to dots. */
  readonly hasDiscs: boolean
  yOf(lane: number): number
}

interface Outcome {
  readonly text: string
  readonly style: 'open' | 'good' | 'bad' | 'wrong'
}

interface Picture {
  readonly scene: Scene<VoteReport>
  readonly summary: VoteSummary | null
  readonly story: Story | null
  /** The primary comes first. A lane is null until the replicas are drawn by lot. */
  readonly lanes: readonly (PeerId | null)[]
  readonly columns: readonly Column[]
  /** The column that the replay has reached. */
  readonly playing: Column | undefined
}

export function renderOverview(snapshot: Snapshot<VoteReport, VotePicture>, size: Size): TemplateResult {
  const { scene, replay } = snapshot
  const { summary, story } = snapshot.picture
  const picture: Picture = {
    scene,
    summary,
    story,
    lanes: lanesOf(scene, summary, story),
    columns: story?.columns ?? agreementPhases.map(phase => ({ phase, round: undefined, messages: [] })),
    playing: story?.steps[replay.position],
  }
  const isSmall = size.height < 320
  const bystanders = renderBystanders(picture, size)
  // These match the rows in the styles.
  const reserved = (isSmall ? 22 + 48 : 36 + 68) + (bystanders === nothing ? 0 : 22)
  const layout = layOut(picture, { width: size.width, height: size.height - reserved })
  const drawing = svg`${renderHeadings(picture, layout)}
    ${picture.lanes.map((id, lane) => renderLane(picture, layout, id, lane))}
    ${keyed(replay.frame, renderMessages(picture, layout))}`
  return html`<div class="pbft ${isSmall ? 'small-picture' : ''} ${size.width < 600 ? 'narrow' : ''} ${layout.laneHeight < 40 || layout.columnWidth < 60 ? 'dense' : ''}">
    <div class="legend">${renderLegend(picture)}</div>
    ${renderDrawing(layout.size, scene.t('The PBFT messages between the replicas'), drawing)}
    ${bystanders}
    ${renderVerdict(picture)}
  </div>`
}

function lanesOf({ peers, reports }: Scene<VoteReport>, summary: VoteSummary | null, story: Story | null) {
  if (summary === null) {
    const voters = peers.members.filter(({ id, isOnline, place }) => reports.has(id) && (isOnline || place === 'you'))
    return voters.length > committeeMax ? Array<null>(committeeMax).fill(null) : voters.map(({ id }) => id)
  }
  const { replicas } = summary.vote
  const first = story === null ? 0 : replicas.indexOf(story.primary)
  return [...replicas.slice(first), ...replicas.slice(0, first)]
}

function layOut({ scene: { peers }, lanes, columns }: Picture, size: Size): Layout {
  const isWide = size.width >= 600
  const resultWidth = isWide ? 124 : 88
  const named = lanes.filter(id => id !== null)
  const longest = Math.max(0, ...named.map(id => peers.nameOf(id).length))
  const hasNotes = named.some(id => peers.noteOf(id) !== '')
  const roughLaneHeight = (size.height - 34) / Math.max(1, lanes.length)
  const hasDiscs = longest <= 4 && roughLaneHeight >= (hasNotes ? 52 : 36)
  const nameWidth = Math.min(
    isWide ? 132 : 104,
    Math.max(hasNotes && roughLaneHeight >= 33 ? 104 : 72, 34 + 7.4 * longest),
  )
  const left = hasDiscs ? (hasNotes ? 92 : isWide ? 84 : 62) : nameWidth
  const columnWidth = (size.width - left - resultWidth - (isWide ? 24 : 10)) / columns.length
  const headingRows = columnWidth >= 78 ? 1 : columnWidth >= 42 ? 2 : 3
  const top = 8 + headingRows * headingHeight
  const laneHeight = Math.min(84, (size.height - top - (hasDiscs && hasNotes ? 8 : 0)) / Math.max(1, lanes.length))
  return {
    size,
    left,
    columnWidth,
    resultWidth,
    headingRows,
    top,
    laneHeight,
    hasDiscs,
    yOf: lane => top + (lane + 0.5) * laneHeight,
  }
}

function renderHeadings({ scene: { t }, summary, columns, playing }: Picture, layout: Layout): SVGTemplateResult {
  const { size, left, columnWidth, resultWidth, headingRows, top, laneHeight, hasDiscs } = layout
  const baselineOf = (index: number) => 15 + (index % headingRows) * headingHeight
  const renderHeading = (column: Column, index: number) => {
    const x = left + index * columnWidth
    return svg`<rect class="column ${column === playing ? 'playing' : index % 2 === 1 ? 'odd' : ''}" x=${x} y=${top} width=${columnWidth} height=${size.height - top} rx="6"></rect>
      <text class="phase ${columnWidth < 110 ? 'tight' : ''} ${column.messages.length === 0 && summary !== null ? 'quiet' : ''}" x=${x + columnWidth / 2} y=${baselineOf(index)}>${column.phase}</text>`
  }
  const primaryY = layout.yOf(0) - (hasDiscs ? radiusIn(layout) + 5 : Math.min(laneHeight / 2 + 2, 20))
  return svg`${columns.map(renderHeading)}
    <text class="phase ${columnWidth < 110 ? 'tight' : ''}" x=${resultXIn(layout) + resultWidth / 2} y=${baselineOf(columns.length)}>${t('Result')}</text>
    ${summary === null ? nothing : svg`<text class="role ${hasDiscs ? '' : 'start'}" x=${hasDiscs ? left / 2 : 8} y=${primaryY}>${t('primary')}</text>`}`
}

const radiusIn = ({ laneHeight }: Layout): number => Math.max(16, Math.min(22, laneHeight / 2 - 12))
const resultXIn = ({ size, resultWidth }: Layout): number => size.width - resultWidth - (size.width >= 600 ? 16 : 6)

function renderLane(picture: Picture, layout: Layout, id: PeerId | null, lane: number): SVGTemplateResult {
  const { peers } = picture.scene
  const { left, laneHeight, hasDiscs } = layout
  const y = layout.yOf(lane)
  const line = svg`<line class="link" x1=${left - 4} y1=${y} x2=${resultXIn(layout)} y2=${y}></line>`
  if (id === null) return svg`${line}<text class="quiet" x=${left / 2} y=${y + 4}>?</text>`
  const note = laneHeight >= 32 && left >= 104 ? peers.noteOf(id) : ''
  const name = hasDiscs
    ? renderPeer(peers, id, { x: left / 2, y, radius: radiusIn(layout) })
    : svg`${renderPeer(peers, id, { x: 14, y, radius: 6, notesAt: 'none' })}
      <text class="name start strong" x="25" y=${y + (note === '' ? 4 : -2)}>${fitText(peers.nameOf(id), left - 20)}</text>
      ${note === '' ? nothing : svg`<text class="note start quiet" x="25" y=${y + 11}>${fitText(note, (left - 20) * 1.3)}</text>`}`
  return svg`<g class="lane">${line}${name}${renderResult(picture, layout, id, y)}</g>`
}

function renderResult(picture: Picture, layout: Layout, id: PeerId, y: number): SVGTemplateResult {
  const { resultWidth, laneHeight } = layout
  const { text, style } = resultOf(picture, id, resultWidth)
  const [x, height] = [resultXIn(layout), Math.min(36, laneHeight - 3)]
  return svg`<rect class="outcome ${style}" x=${x} y=${y - height / 2} width=${resultWidth} height=${height} rx="7"></rect>
    <text class="outcome ${style}" x=${x + resultWidth / 2} y=${y + 4.5}>${text}</text>`
}

function resultOf({ scene, summary, playing }: Picture, id: PeerId, width: number): Outcome {
  const { t } = scene
  const isTraitor = summary === null ? scene.reports.get(id)?.isTraitor : summary.traitors.includes(id)
  if (isTraitor) return { text: t('traitor'), style: 'bad' }
  const view = summary?.views.get(id)
  if (summary === null || playing !== undefined) return { text: '', style: 'open' }
  if (view === undefined) return { text: '?', style: 'open' }
  const isViolated = summary.verdict.type === 'violated'
  const mark = width < 100 ? '' : isViolated ? '✗ ' : '✓ '
  const marked = (text: string, suffix = '') => mark + fitText(text, width - 4 - 7.4 * (mark + suffix).length) + suffix
  const forked = isViolated ? forkedProposalOf(summary, id) : null
  if (forked !== null) return { text: marked(proposalText(forked, view.options, scene)), style: 'wrong' }
  if (view.phase !== 'closed' && !isViolated)
    return { text: t('{count} of {all}', { count: ballotCountOf(view), all: view.voters.length }), style: 'open' }
  const { leader, score } = tallyOf(view, t)
  return { text: marked(leader, ` ${score}`), style: isViolated ? 'wrong' : 'good' }
}

/** Conflicting ballots can add up to the same count. The replicas' side of the fork then shows that they disagree. */
function forkedProposalOf({ honest, views, rounds }: VoteSummary, id: PeerId): Proposal | null {
  if (new Set(honest.map(replica => views.get(replica)?.counts.join())).size > 1) return null
  const fork = rounds.find(isForked)
  const commit = fork?.messages.find(({ phase, from }) => phase === 'COMMIT' && from === id)
  return fork?.versions.find(({ digest }) => digest === commit?.digest)?.proposal ?? null
}

function renderMessages({ scene: { t }, lanes, columns, playing }: Picture, layout: Layout): SVGTemplateResult {
  const { left, columnWidth, laneHeight, yOf } = layout
  const renderColumn = (column: Column, index: number) => {
    const { phase, round, messages } = column
    const x = left + index * columnWidth
    const isConflicting = (digest: string) => digest !== (round?.versions[0]?.digest ?? digest)
    const arrows = messages.map(({ from, to, digest }) =>
      renderArrow(
        { x: x + 3, y: yOf(lanes.indexOf(from)) },
        { x: x + columnWidth - 3, y: yOf(lanes.indexOf(to)) },
        {
          style: isConflicting(digest) ? 'faulty' : round?.sequenceNumber === 0 ? 'view-change' : '',
          // A traitor sends both versions to another traitor.
          offset:
            isConflicting(digest) &&
            messages.some(other => other.from === from && other.to === to && other.digest !== digest)
              ? 4
              : 0,
          isMoving: column === playing,
        },
      ),
    )
    const isNewPrimary = phase === 'NEW-VIEW' && messages.length > 0 && laneHeight >= 30
    return svg`<g class="messages" data-phase=${phase} role="img" aria-label=${`${phase}: ${messages.length}`}>${arrows}</g>
      ${isNewPrimary ? svg`<text class="role halo" x=${x} y=${yOf(lanes.indexOf(round!.primary)) - 9}>${t('new primary')}</text>` : nothing}`
  }
  return svg`${columns.slice(0, playing === undefined ? columns.length : columns.indexOf(playing) + 1).map(renderColumn)}`
}

function renderLegend({ scene, summary, story }: Picture): Content {
  if (summary === null || story?.round === undefined) return nothing
  const { sequenceNumber, versions } = story.round
  return html`<span class="quiet">${scene.t('Round {number}', { number: sequenceNumber })}</span>
    ${versions.slice(0, 2).map(({ proposal }, index) => html`<i class=${index === 0 ? '' : 'faulty'}></i><b>${proposalText(proposal, summary.vote.options, scene)}</b>`)}`
}

/** The peers without a lane: voters that were not drawn as replicas, and latecomers. */
function renderBystanders({ scene, summary, lanes }: Picture, { width }: Size): Content {
  const { t, peers, reports } = scene
  const present = peers.members.filter(({ id, isOnline }) => isOnline && reports.has(id)).map(({ id }) => id)
  if (summary === null)
    return lanes.includes(null)
      ? html`<p class="bystanders">${t('{n} of the {count} voters will be drawn as replicas.', { n: lanes.length, count: present.length })}</p>`
      : nothing
  const { voters, traitors } = summary.vote
  const clients = voters.map(({ id }) => id).filter(id => !lanes.includes(id))
  const watchers = present.filter(id => !voters.some(voter => voter.id === id))
  const count = clients.length + watchers.length
  if (count === 0) return nothing
  const labelOf = (id: PeerId) => peers.nameOf(id) + (traitors.includes(id) ? ` (${t('traitor')})` : '')
  const labelsWidth = 6.5 * [...clients, ...watchers].map(labelOf).join(', ').length
  const hasNames =
    lanes.length + count <= namedPeersMax && labelsWidth < width - (clients.length && watchers.length ? 280 : 170)
  const list = (ids: readonly PeerId[]) => (hasNames ? ids.map(labelOf).join(', ') : ids.length)
  return html`<p class="bystanders">
    ${clients.length === 0 ? nothing : html`<span>${t('Other voters: {list}', { list: list(clients) })}</span>`}
    ${watchers.length === 0 ? nothing : html`<span>${t('Watching: {list}', { list: list(watchers) })}</span>`}
  </p>`
}

function renderVerdict({ scene: { t, peers }, summary, playing }: Picture): TemplateResult {
  const banner = (style: string, title: string, reason: string) =>
    html`<div class="verdict ${style}" part="verdict"><b>${title}</b> <span>${reason}</span></div>`
  if (summary === null) return banner('idle', t('No vote yet'), t('Each ballot will pass through these three phases.'))
  if (playing !== undefined) return banner('playing', playing.phase, t(phaseMeanings[playing.phase]))
  const { vote, verdict, honest, absent } = summary
  switch (verdict.type) {
    case 'pending': {
      const counts = { count: ballotCountOf(vote), all: vote.voters.length }
      return banner('pending', t('Voting…'), t('Ballots committed: {count} of {all}.', counts))
    }
    case 'holds': {
      const reason =
        verdict.count === honest.length
          ? t(
              '{count, plural, =0 {No honest replica took part.} one {The only honest replica has a result.} other {All # honest replicas have the same result.}}',
              { count: verdict.count },
            )
          : t('Signed by a quorum of {quorum}. Some replicas are away.', {
              quorum: vote.quorum,
            })
      return banner('holds', `✓ ${t('Agreement holds')}`, reason)
    }
    case 'stalled': {
      const available = honest.filter(id => !absent.includes(id)).length
      const reason = t('A quorum takes {quorum} replicas. Honest and online: {available}.', {
        quorum: vote.quorum,
        available,
      })
      return banner('stalled', `■ ${t('No decision')}`, reason)
    }
    case 'violated': {
      const reason = verdict.isSplit
        ? t('Honest replicas committed different ballots.')
        : t('{names} signed conflicting results.', { names: peers.listOf(verdict.signers) })
      return banner('violated', `✗ ${t('Agreement violated')}`, reason)
    }
  }
}
