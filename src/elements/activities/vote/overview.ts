// Draws a vote as in the PBFT paper's figure 1: a lane for each replica and a column for each phase. Each replica counts
// its quorums along its lane, which ends with its result. The verdict sums them up.

import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import { characterWidth, fitText } from '../../../services/activities/fit-text.ts'
import { namedPeersMax, type Scene } from '../../../services/activities/scene.ts'
import type { Snapshot } from '../../../services/activities/session.ts'
import { phaseMeanings, proposalText, tallyOf, verdictText } from '../../../services/activities/vote/captions.ts'
import { isCounted, neededIn, progressOf } from '../../../services/activities/vote/quorums.ts'
import type { Proposal, VoteReport } from '../../../services/activities/vote/report.ts'
import type { VotePicture } from '../../../services/activities/vote/session.ts'
import {
  agreementPhases,
  ballotCountOf,
  type Column,
  isForked,
  type SentMessage,
  type Story,
  type VoteSummary,
} from '../../../services/activities/vote/summary.ts'
import { committeeMax } from '../../../services/voting/limits.ts'
import { quorumAmong } from '../../../services/voting/tolerance.ts'
import type { Content, Size } from '../frame/content.ts'
import { renderArrow, renderDrawing, renderPeer } from '../frame/drawing.ts'

const verdictMarks = { pending: '', holds: '✓ ', stalled: '■ ', violated: '✗ ' }

const headingHeight = 13
/** A label on two lines has smaller type, of which this much more fits into a line. */
const wrappedScale = 1.18
const wrappedHeight = 23

/** A figure has no cards, so its diagram also shows the question and each replica's ballot. */
interface Figure {
  readonly question: string
  readonly options: readonly string[]
  readonly hasBallots: boolean
}

interface Layout {
  readonly size: Size
  readonly nameWidth: number
  /** Zero unless the ballots have a column. In a narrow figure, they stand below the names. */
  readonly ballotWidth: number
  /** Where the phases begin. */
  readonly left: number
  /** On average. A column holds arrows, and then the replicas' counts if its phase has a quorum. */
  readonly columnWidth: number
  readonly arrowWidth: number
  readonly countWidth: number
  readonly resultWidth: number
  /** The headings of narrow columns are staggered over several rows. */
  readonly headingRows: number
  readonly top: number
  readonly laneHeight: number
  /** Whether names fit inside discs. Otherwise they stand next to dots. */
  readonly hasDiscs: boolean
  xOf(column: number): number
  yOf(lane: number): number
}

interface Outcome {
  readonly text: string
  /** The same on two lines, if `text` had to be shortened. */
  readonly lines?: readonly string[]
  readonly style: 'open' | 'good' | 'bad' | 'wrong'
}

interface Picture {
  readonly scene: Scene<VoteReport>
  readonly figure: Figure | null
  readonly summary: VoteSummary | null
  readonly story: Story | null
  readonly misses: readonly SentMessage[]
  /** The primary comes first. A lane is null until the replicas are drawn by lot. */
  readonly lanes: readonly (PeerId | null)[]
  readonly columns: readonly Column[]
  /** The column that the replay has reached. */
  readonly playing: Column | undefined
}

export function renderOverview(
  snapshot: Snapshot<VoteReport, VotePicture>,
  size: Size,
  figure: Figure | null = null,
): TemplateResult {
  const { scene, replay } = snapshot
  const { summary, story, misses } = snapshot.picture
  const picture: Picture = {
    scene,
    figure,
    summary,
    story,
    misses,
    lanes: lanesOf(scene, summary, story),
    columns: story?.columns ?? agreementPhases.map(phase => ({ phase, round: undefined, messages: [] })),
    playing: story?.steps[replay.position],
  }
  const isSmall = size.height < 320 || figure !== null
  const bystanders = renderBystanders(picture, size)
  // These match the rows in the styles.
  const reserved = (isSmall ? 22 + 48 : 36 + 68) + (bystanders === nothing ? 0 : 22) + (figure === null ? 0 : 24)
  const layout = layOut(picture, { width: size.width, height: size.height - reserved })
  const drawing = svg`${renderHeadings(picture, layout)}
    ${picture.lanes.map((id, lane) => renderLane(picture, layout, id, lane))}
    ${keyed(replay.frame, svg`${renderMessages(picture, layout)}${renderCounts(picture, layout)}`)}`
  return html`<div class="pbft ${isSmall ? 'small-picture' : ''} ${size.width < 600 ? 'narrow' : ''} ${layout.laneHeight < 40 || layout.columnWidth < 60 ? 'dense' : ''}">
    ${figure === null ? nothing : html`<p class="asked" title=${figure.question}>${figure.question}</p>`}
    <div class="legend">${renderLegend(picture)}</div>
    ${renderDrawing(layout.size, scene.t('The PBFT messages between the replicas'), drawing)}
    ${bystanders}
    ${renderVerdict(picture)}
  </div>`
}

function lanesOf({ peers, reports, isFigure }: Scene<VoteReport>, summary: VoteSummary | null, story: Story | null) {
  if (summary === null) {
    const voters = peers.members.filter(
      ({ id, isOnline, place }) => reports.has(id) && (isOnline || isFigure || place === 'you'),
    )
    return voters.length > committeeMax ? Array<null>(committeeMax).fill(null) : voters.map(({ id }) => id)
  }
  const { replicas } = summary.vote
  const first = story === null ? 0 : replicas.indexOf(story.primary)
  const lanes = [...replicas.slice(first), ...replicas.slice(0, first)]
  if (!isFigure) return lanes
  // A reader compares one vote with the next, so only the primary leaves its place.
  const placeOf = (id: PeerId) => (id === lanes[0] ? -2 : peers.members.findIndex(member => member.id === id))
  return lanes.toSorted((left, right) => placeOf(left) - placeOf(right))
}

/** A traitor also signs a ballot for the next option. Empty unless this is a figure. */
function ballotOf({ scene, figure, summary }: Picture, id: PeerId): string {
  const report = scene.reports.get(id)
  if (!figure?.hasBallots || report?.presetChoice == null) return ''
  const { options } = summary?.vote ?? figure
  const { presetChoice } = report
  const choices =
    (summary?.traitors.includes(id) ?? report.isTraitor) ? [presetChoice, presetChoice + 1] : [presetChoice]
  return choices.map(choice => options[choice % options.length]).join(' / ')
}

function layOut(picture: Picture, size: Size): Layout {
  const { scene, figure, lanes, columns } = picture
  const { peers } = scene
  const isWide = size.width >= 600
  const longestOption = Math.max(0, ...(figure?.options ?? []).map(({ length }) => length))
  const resultWidth = isWide ? Math.max(124, Math.min(0.2 * size.width, characterWidth * (longestOption + 7))) : 80
  const ballotWidth =
    figure !== null && isWide ? Math.min(0.16 * size.width, characterWidth * (2 * longestOption + 3) + 12) : 0
  const named = lanes.filter(id => id !== null)
  const longestName = Math.max(0, ...named.map(id => peers.nameOf(id).length))
  const longestNote = Math.max(0, ...named.map(id => noteOf(picture, id, ballotWidth).length))
  const roughLaneHeight = (size.height - 34) / Math.max(1, lanes.length)
  const hasDiscs =
    longestName <= 7 &&
    (figure === null ? roughLaneHeight >= (longestNote > 0 ? 52 : 36) : isWide && roughLaneHeight >= 52)
  const textWidth = Math.max(
    characterWidth * longestName,
    roughLaneHeight >= 33 || figure !== null ? 6 * longestNote : 0,
  )
  const nameWidthMax = isWide ? (figure === null ? 132 : size.width / 4) : 104
  const nameWidth = hasDiscs
    ? isWide
      ? 88
      : 72
    : Math.min(nameWidthMax, Math.max(figure === null ? 60 : 78, 30 + textWidth))
  const left = nameWidth + (ballotWidth > 0 ? ballotWidth + 8 : 0)
  const countWidth = isWide ? 40 : 26
  const countWidthOf = ({ phase }: Column) => (isCounted(phase) ? countWidth : 0)
  const sumOf = (some: readonly Column[]) => some.reduce((sum, column) => sum + countWidthOf(column), 0)
  const width = size.width - left - resultWidth - (isWide ? 24 : 10)
  const arrowWidth = (width - sumOf(columns)) / columns.length
  const columnWidth = width / columns.length
  const headingRows = columnWidth >= 78 ? 1 : columnWidth >= 42 ? 2 : 3
  const top = 8 + headingRows * headingHeight
  const laneHeight = Math.min(
    84,
    (size.height - top - (hasDiscs && (longestNote > 0 || figure !== null) ? 8 : 0)) / Math.max(1, lanes.length),
  )
  return {
    size,
    nameWidth,
    ballotWidth,
    left,
    columnWidth,
    arrowWidth,
    countWidth,
    resultWidth,
    headingRows,
    top,
    laneHeight,
    hasDiscs,
    xOf: index => left + index * arrowWidth + sumOf(columns.slice(0, index)),
    yOf: lane => top + (lane + 0.5) * laneHeight,
  }
}

function renderHeadings({ scene: { t }, summary, columns, playing }: Picture, layout: Layout): SVGTemplateResult {
  const { size, nameWidth, ballotWidth, columnWidth, resultWidth, headingRows, top, laneHeight, hasDiscs, xOf } = layout
  const baselineOf = (index: number) => 15 + (index % headingRows) * headingHeight
  const renderHeading = (column: Column, index: number) => {
    const x = xOf(index)
    const width = xOf(index + 1) - x
    return svg`<rect class="column ${column === playing ? 'playing' : index % 2 === 1 ? 'odd' : ''}" x=${x} y=${top} width=${width} height=${size.height - top} rx="6"></rect>
      <text class="phase ${columnWidth < 110 ? 'tight' : ''} ${column.messages.length === 0 && summary !== null ? 'quiet' : ''}" x=${x + width / 2} y=${baselineOf(index)}>${column.phase}</text>`
  }
  const newView = columns.findIndex(({ phase, messages }) => phase === 'NEW-VIEW' && messages.length > 0)
  const isReplaced = newView >= 0 && (playing === undefined || columns.indexOf(playing) >= newView)
  const primaryY = layout.yOf(0) - (hasDiscs ? radiusIn(layout) + 5 : Math.min(laneHeight / 2 + 2, 20))
  return svg`${columns.map(renderHeading)}
    ${ballotWidth === 0 ? nothing : svg`<text class="phase ${columnWidth < 110 ? 'tight' : ''}" x=${nameWidth + ballotWidth / 2} y="15">${t('Ballot')}</text>`}
    <text class="phase ${columnWidth < 110 ? 'tight' : ''}" x=${resultXIn(layout) + resultWidth / 2} y=${baselineOf(columns.length)}>${t('Result')}</text>
    ${summary === null ? nothing : svg`<text class="role ${isReplaced ? 'former' : ''} ${hasDiscs ? '' : 'start'}" x=${hasDiscs ? nameWidth / 2 : 8} y=${primaryY}>${isReplaced ? t('old primary') : t('primary')}</text>`}`
}

const radiusIn = ({ laneHeight }: Layout): number => Math.max(16, Math.min(22, laneHeight / 2 - 12))
const resultXIn = ({ size, resultWidth }: Layout): number => size.width - resultWidth - (size.width >= 600 ? 16 : 6)

/** Being away matters more than the ballot. */
const noteOf = (picture: Picture, id: PeerId, ballotWidth: number): string =>
  picture.scene.peers.noteOf(id) || (ballotWidth === 0 ? ballotOf(picture, id) : '')

function renderLane(picture: Picture, layout: Layout, id: PeerId | null, lane: number): SVGTemplateResult {
  const { peers } = picture.scene
  const { nameWidth, ballotWidth, left, laneHeight, hasDiscs } = layout
  const y = layout.yOf(lane)
  const line = svg`<line class="link" x1=${left - 4} y1=${y} x2=${resultXIn(layout)} y2=${y}></line>`
  if (id === null) return svg`${line}<text class="quiet" x=${nameWidth / 2} y=${y + 4}>?</text>`
  const note = laneHeight >= (picture.figure === null ? 32 : 24) ? noteOf(picture, id, ballotWidth) : ''
  const noteWidth = (nameWidth - 20) * 1.3
  const notes = picture.figure !== null && laneHeight >= 40 ? ballotLinesOf(note, noteWidth) : [note]
  const nameY = y + (note === '' ? 4 : notes.length > 1 ? -6 : -2)
  const name = hasDiscs
    ? renderPeer(peers, id, { x: nameWidth / 2, y, radius: radiusIn(layout) })
    : svg`${renderPeer(peers, id, { x: 14, y, radius: 6, notesAt: 'none' })}
      <text class="name start strong" x="25" y=${nameY}>${fitText(peers.nameOf(id), nameWidth - 20)}</text>
      ${note === '' ? nothing : notes.map((text, row) => svg`<text class="note start quiet" x="25" y=${nameY + 13 + 11 * row}>${fitText(text, noteWidth)}</text>`)}`
  const choices = ballotOf(picture, id)
  const lines = laneHeight > wrappedHeight ? ballotLinesOf(choices, ballotWidth) : [choices]
  const height = lines.length > 1 ? Math.min(30, laneHeight - 1) : 22
  const ballot = svg`<rect class="outcome open" x=${nameWidth} y=${y - height / 2} width=${ballotWidth} height=${height} rx="3"></rect>
    <text class="outcome ballot" x=${nameWidth + ballotWidth / 2} y=${y + 4.5}>${lines.length > 1 ? renderLines(lines, nameWidth + ballotWidth / 2, y, ballotWidth) : fitText(choices, ballotWidth)}</text>`
  return svg`<g class="lane">${line}${name}${ballotWidth === 0 ? nothing : ballot}${renderResult(picture, layout, id, y)}</g>`
}

/** A traitor's two ballots get a line each if they do not fit into one. */
const ballotLinesOf = (text: string, width: number): string[] =>
  fitText(text, width) === text ? [text] : splitAfter(text, ' /')

function splitAfter(text: string, separator: string): string[] {
  const index = text.indexOf(`${separator} `)
  return index < 0 ? [text] : [text.slice(0, index + separator.length), text.slice(index + separator.length + 1)]
}

const renderLines = (lines: readonly string[], x: number, y: number, width: number): SVGTemplateResult[] =>
  lines.map(
    (line, row) =>
      svg`<tspan x=${x} y=${y + 4 + 11 * (row - (lines.length - 1) / 2)} font-size="11">${fitText(line, width * wrappedScale)}</tspan>`,
  )

function renderResult(picture: Picture, layout: Layout, id: PeerId, y: number): SVGTemplateResult {
  const { resultWidth, laneHeight } = layout
  const { text, lines, style } = resultOf(picture, id, resultWidth)
  const x = resultXIn(layout)
  const height = Math.min(36, laneHeight - 3)
  const wraps = lines !== undefined && picture.figure !== null && height >= wrappedHeight
  return svg`<rect class="outcome ${style}" x=${x} y=${y - height / 2} width=${resultWidth} height=${height} rx="7"></rect>
    <text class="outcome ${style}" x=${x + resultWidth / 2} y=${y + 4.5}>${wraps ? renderLines(lines, x + resultWidth / 2, y, resultWidth - 4) : text}</text>`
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
  const marked = (label: string, score = '') => {
    const suffix = score && ` ${score}`
    const fitted = fitText(label, width - 4 - characterWidth * (mark + suffix).length)
    const text = mark + fitted + suffix
    return fitted === label ? { text } : { text, lines: score ? [mark + label, score] : splitAfter(mark + label, ':') }
  }
  const forked = isViolated ? forkedProposalOf(summary, id) : null
  if (forked !== null) return { ...marked(proposalText(forked, view.options, scene)), style: 'wrong' }
  if (view.phase !== 'closed' && !isViolated)
    return { text: t('{count} of {all}', { count: ballotCountOf(view), all: view.voters.length }), style: 'open' }
  const { leader, score } = tallyOf(view, t)
  return { ...marked(leader, score), style: isViolated ? 'wrong' : 'good' }
}

/** Conflicting ballots can add up to the same count. The replicas' side of the fork then shows that they disagree. */
function forkedProposalOf({ honest, views, rounds }: VoteSummary, id: PeerId): Proposal | null {
  if (new Set(honest.map(replica => views.get(replica)?.counts.join())).size > 1) return null
  const fork = rounds.find(isForked)
  const commit = fork?.messages.find(({ phase, from }) => phase === 'COMMIT' && from === id)
  return fork?.versions.find(({ digest }) => digest === commit?.digest)?.proposal ?? null
}

function renderMessages({ scene: { t }, lanes, columns, misses, playing }: Picture, layout: Layout): SVGTemplateResult {
  const { arrowWidth, laneHeight, xOf, yOf } = layout
  const renderColumn = (column: Column, index: number) => {
    const { phase, round, messages } = column
    const x = xOf(index)
    const missed = misses.filter(miss => miss.phase === phase)
    const arrived = messages.filter(({ from, to }) => !missed.some(miss => miss.from === from && miss.to === to))
    const renderMiss = ({ from, to }: SentMessage) => {
      const startY = yOf(lanes.indexOf(from))
      const endX = x + 0.7 * arrowWidth
      const endY = startY + 0.7 * (yOf(lanes.indexOf(to)) - startY)
      return svg`<g class="miss"><line x1=${x + 3} y1=${startY} x2=${endX} y2=${endY}></line>
        <path d="M${endX - 5} ${endY - 5}l10 10m0 -10l-10 10"></path></g>`
    }
    const isConflicting = (digest: string) => digest !== (round?.versions[0]?.digest ?? digest)
    const arrows = arrived.map(({ from, to, digest }) =>
      renderArrow(
        { x: x + 3, y: yOf(lanes.indexOf(from)) },
        { x: x + arrowWidth - 1, y: yOf(lanes.indexOf(to)) },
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
    return svg`<g class="messages" data-phase=${phase} role="img" aria-label=${`${phase}: ${arrived.length}`}>${arrows}${missed.map(renderMiss)}</g>
      ${isNewPrimary ? svg`<text class="role halo" x=${x} y=${yOf(lanes.indexOf(round!.primary)) - 9}>${t('new primary')}</text>` : nothing}`
  }
  return svg`${columns.slice(0, playing === undefined ? columns.length : columns.indexOf(playing) + 1).map(renderColumn)}`
}

/** Each honest replica's matching messages out of those that it needs. As in the lab, a count stops at the quorum. */
function renderCounts(picture: Picture, layout: Layout): SVGTemplateResult {
  const { scene, summary, lanes, columns, playing } = picture
  const { t, peers, reports } = scene
  const quorum = summary?.vote.quorum ?? quorumAmong(lanes.length)
  const reachedCount = playing === undefined ? columns.length : columns.indexOf(playing) + 1
  const width = layout.countWidth - (layout.countWidth > 30 ? 6 : 2)
  const height = Math.min(24, layout.laneHeight - 4)
  const box = (text: string) =>
    svg`<rect y=${-height / 2} width=${width} height=${height} rx="5"></rect><text x=${width / 2} y="4">${text}</text>`
  const renderCount = (column: Column, index: number, id: PeerId | null, lane: number) => {
    const { phase, round } = column
    const isTraitor = id !== null && (summary?.traitors.includes(id) ?? reports.get(id)?.isTraitor)
    if (!isCounted(phase) || isTraitor || lanes.length < 2) return nothing
    const needed = neededIn(phase, quorum)
    const place = `translate(${layout.xOf(index) + layout.arrowWidth} ${layout.yOf(lane)})`
    const empty = svg`<g class="count empty" transform=${place} aria-hidden="true">${box(`0/${needed}`)}</g>`
    if (id === null || summary === null || round === undefined || index >= reachedCount) return empty
    const progress = progressOf(summary, round, id)
    if (progress === null)
      return svg`<g class="count empty" transform=${place} aria-hidden="true">${box(summary.views.has(id) ? '–' : '?')}</g>`
    const { senders, isComplete } = progress[phase]
    const count = Math.min(senders.length, needed)
    const label = t('{name} has {count} of the {needed} matching {phase} messages that it needs.', {
      name: peers.nameOf(id),
      count,
      needed,
      phase,
    })
    return svg`${column === playing ? empty : nothing}
      <g class="count ${isComplete ? 'complete' : ''} ${progress.digest === round.versions[0]?.digest ? '' : 'faulty'} ${column === playing ? 'arriving' : ''}"
        data-count=${phase} transform=${place} role="img" aria-label=${label}>${box(`${count}/${needed}`)}</g>`
  }
  return svg`${columns.map((column, index) => lanes.map((id, lane) => renderCount(column, index, id, lane)))}`
}

function renderLegend({ scene, summary, story }: Picture): Content {
  if (summary === null || story?.round === undefined) return nothing
  const { sequenceNumber, versions } = story.round
  return html`<span class="quiet">${scene.t('Round {number}', { number: sequenceNumber })}</span>
    ${versions.slice(0, 2).map(({ proposal }, index) => html`<i class=${index === 0 ? '' : 'faulty'}></i><b>${proposalText(proposal, summary.vote.options, scene)}</b>`)}
    <span class="key quiet">${scene.t('Counts: matching messages / needed')}</span>`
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

function renderVerdict({ scene, summary, playing }: Picture): TemplateResult {
  const { t } = scene
  const banner = (style: string, title: string, reason: string) =>
    html`<div class="verdict ${style}" part="verdict"><b>${title}</b> <span>${reason}</span></div>`
  if (summary === null) return banner('idle', t('No vote yet'), t('Each ballot will pass through these three phases.'))
  if (playing !== undefined) {
    const { phase } = playing
    const needed = isCounted(phase) ? neededIn(phase, summary.vote.quorum) : null
    const title = needed === null ? phase : t('{phase}: each replica needs {needed} that match', { phase, needed })
    return banner('playing', title, t(phaseMeanings[phase]))
  }
  const { type } = summary.verdict
  const { title, reason } = verdictText(summary, scene)
  return banner(type, verdictMarks[type] + title, reason)
}
