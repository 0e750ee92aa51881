// Renders the visible part of a space-time diagram: time runs down, one lane per node, one arrow per message.

import { nothing, svg, type TemplateResult } from 'lit'
import { msg } from '../../../engine/core/text.ts'
import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import type { FaultInterval } from '../../../lab/recording/fault-intervals.ts'
import type { RecordedMessage } from '../../../lab/recording/message-history.ts'
import { faultSentence } from '../event-log/trace-event-sentences.ts'
import { crossPath } from '../network/rendering/node-shape.ts'
import { unknownTypeMark } from '../view/role-and-message-marks.ts'
import { selectionOf } from '../view/selection.ts'
import { renderEventShape } from './event-shape.ts'
import { LabelPlacement } from './label-placement.ts'
import { type TimelineViewport, timeColumnWidth } from './viewport.ts'

/** More arrows than this would be unreadable, so the rest are only counted. */
const arrowsDrawnMax = 350
/** Among more arrows than this, only the highlighted ones are labeled. */
const labelsMax = 120
/** Where along its arrow a label may go, in order of preference. */
const labelShares = [0.35, 0.5, 0.65, 0.8, 0.2]
/** How far below the top of its band a fault's name may go, in order of preference. */
const bandNameOffsets = [9, 24, 36, 48]
const labelLetterWidth = 6.5
const timeLabelSpacing = 44

export interface RenderedDiagram {
  readonly diagram: TemplateResult
  /** Number of visible messages beyond `arrowsDrawnMax`. */
  readonly notDrawnCount: number
}

export function renderSpaceTimeDiagram(viewport: TimelineViewport, goTo: (index: number) => void): RenderedDiagram {
  const { session, lanes, timeScale, highlight, hidesOthers, firstIndex, endIndex, scrollLeft, width } = viewport
  const inRange = session.history.messagesInFlightBetween(firstIndex, endIndex)
  const highlighted = inRange.filter(message => highlight?.messages.has(message))
  const others = hidesOthers ? [] : inRange.filter(message => !highlight?.messages.has(message))
  const messages = [...others, ...highlighted]
  const shown = messages.slice(-arrowsDrawnMax)
  const visibleLanes = lanes.visibleIn(scrollLeft, width)
  const events = session.history.events.slice(firstIndex, endIndex).filter(({ index }) => timeScale.shows(index))
  // Labels get their places in order of importance, which is the reverse of the order in which they are painted.
  const labels = new LabelPlacement()
  const eventShapes = events.map(event => renderEventShape(viewport, event, labels, goTo))
  const bands = session.history.faultIntervals
    .filter(interval => isBandVisible(interval, viewport))
    .flatMap(interval => renderBand(viewport, interval, labels) ?? [])
  const arrows = shown
    .toReversed()
    .map(message =>
      renderMessageArrow(
        viewport,
        message,
        shown.length <= labelsMax || highlight?.messages.has(message) ? labels : null,
      ),
    )
    .reverse()
  return {
    notDrawnCount: messages.length - shown.length,
    diagram: svg`<defs><pattern id="down" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <path class="hatch-line" d="M0 0V6" />
      </pattern></defs>
      ${visibleLanes.map(index => svg`<line class="lane" x1=${lanes.xOf(index)} x2=${lanes.xOf(index)} y1=${viewport.top} y2=${viewport.bottom} />`)}
      ${bands.map(({ area }) => area)}
      ${renderTimeLabels(viewport)}
      ${arrows} ${bands.map(({ label }) => label)} ${eventShapes}
      ${highlight === null ? renderCurrentPosition(viewport) : nothing}`,
  }
}

function isBandVisible(interval: FaultInterval, { firstIndex, endIndex }: TimelineViewport): boolean {
  return interval.fromIndex < endIndex && (interval.toIndex === null || interval.toIndex >= firstIndex)
}

const faultIntervalMessages = {
  down: msg('down'),
  paused: msg('paused'),
  byzantine: msg('Byzantine'),
  partitioned: msg('partition'),
  cut: msg('link cut'),
}

/** The area is painted under the arrows, and the label over them. */
function renderBand(
  { timeScale, lanes, t, top, bottom, session }: TimelineViewport,
  interval: FaultInterval,
  labels: LabelPlacement,
): Record<'area' | 'label', TemplateResult> | null {
  const index = lanes.indexOf(interval.peer)
  if (interval.peer !== null && index === undefined) return null
  const begin = Math.max(top - 10, timeScale.yOf(interval.fromIndex))
  const end = Math.min(bottom + 10, timeScale.yOf(interval.toIndex ?? session.history.length))
  if (begin === end) return null // Every event during the fault is hidden.
  const half = Math.min(13, lanes.width / 4)
  const [x, width] =
    index === undefined
      ? [timeColumnWidth - 6, lanes.diagramWidth - timeColumnWidth + 2]
      : [lanes.xOf(index) - half, 2 * half]
  const faultText =
    interval.fault.type === 'partition' ? partitionGroupsText(interval.fault.groups) : faultSentence(interval.fault, t)
  const name =
    index === undefined
      ? `${t(faultIntervalMessages[interval.type])} ${interval.type === 'partitioned' ? faultText : ''}`
      : t(faultIntervalMessages[interval.type])
  const nameX = index === undefined ? x + 6 : x + width + 3
  const nameWidth = name.length * labelLetterWidth
  const centers = bandNameOffsets
    .map(offset => ({ x: nameX + nameWidth / 2, y: Math.max(begin, top) + offset }))
    .filter(({ y }, rank) => rank === 0 || y < end)
  const nameY = (labels.place(centers, nameWidth) ?? centers[0]!).y + 4
  const area = svg`<g><title>${`${t(faultIntervalMessages[interval.type])}: ${faultText}`}</title>
    <rect class="band ${interval.type}" x=${x} width=${width} y=${begin} height=${Math.max(2, end - begin)} rx="4" />
  </g>`
  return { area, label: svg`<text class="band-name halo" x=${nameX} y=${nameY}>${name}</text>` }
}

const partitionGroupsText = (groups: readonly (readonly string[])[]): string =>
  groups.map(side => side.join(' ')).join(' | ')

/** Draws as many time labels as fit, and a dotted line wherever a long gap was compressed. */
function renderTimeLabels({
  session,
  timeScale,
  t,
  formatter,
  firstIndex,
  endIndex,
  scrollLeft,
  lanes,
  hidesOthers,
}: TimelineViewport): TemplateResult {
  const spacing = hidesOthers ? timeLabelSpacing / 3 : timeLabelSpacing // Uneven times cannot be interpolated.
  const marks: TemplateResult[] = []
  let last = -timeLabelSpacing
  for (let index = firstIndex; index < endIndex; index++) {
    if (!timeScale.shows(index)) continue
    const y = timeScale.yOf(index)
    const quietMs = timeScale.shortenedGapBefore(index)
    if (quietMs !== null && timeScale.rowHeight >= 5) {
      const above = y - 2 * timeScale.rowHeight
      marks.push(svg`<g><title>${t('{ms} ms without events', { ms: formatter.number(quietMs, 1) })}</title>
        <line class="break" x1=${timeColumnWidth} x2=${lanes.diagramWidth} y1=${above} y2=${above} /></g>`)
    }
    if (y - last < spacing && !(quietMs !== null && y - last > timeLabelSpacing / 2)) continue
    last = y
    marks.push(
      svg`<text class="time halo" x=${scrollLeft + 4} y=${y + 4}>${timeText(session.history.events[index]!.atMs, formatter)}</text>`,
    )
  }
  return svg`${marks}`
}

const timeText = (atMs: number, { number }: LocalizedFormatter): string =>
  atMs < 10_000 ? number(atMs, 1) : `${number(atMs / 1000, 3)} s`

function renderMessageArrow(
  viewport: TimelineViewport,
  message: RecordedMessage,
  labels: LabelPlacement | null,
): TemplateResult | typeof nothing {
  const { lanes, timeScale, messageTypeMarks, session, t, formatter, happensBefore, highlight } = viewport
  const [from, to] = [lanes.indexOf(message.from), lanes.indexOf(message.to)]
  if (from === undefined || to === undefined) return nothing
  const mark = messageTypeMarks.get(message.body.type) ?? unknownTypeMark
  const isLost = message.end !== null && message.end.lossReason !== null
  const start = { x: lanes.xOf(from), y: timeScale.yOf(message.sentIndex) }
  const end = { x: lanes.xOf(to), y: timeScale.yOf(message.end?.index ?? session.history.length) }
  // A lost message ends between two lanes. On a lane, it would seem to have been sent to that node.
  const lanesApart = Math.max(1, Math.abs(to - from))
  const share = isLost ? (Math.floor(lanesApart / 2) + 0.5) / lanesApart : 1
  const tip = { x: start.x + (end.x - start.x) * share, y: start.y + (end.y - start.y) * share }
  const angle = (Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI
  const name = viewport.spellsOutTypes ? formatter.name(message.body.type) : mark.label
  const isHighlighted = highlight?.messages.has(message) ?? false
  const beside = (offset: number) =>
    labelShares.map(along => ({
      x: start.x + (tip.x - start.x) * along,
      y: start.y + (tip.y - start.y) * along + offset,
    }))
  const underCross = isLost && isHighlighted ? [{ x: tip.x, y: tip.y + 14 }] : []
  const label = labels?.place(
    [...underCross, ...beside(-6), ...(isHighlighted ? beside(8) : [])],
    name.length * labelLetterWidth + 4,
  )
  const selection = selectionOf(session)
  const isMarked = selection.message === message || selection.hovered.message === message
  const isConcurrent = happensBefore !== null && happensBefore.relationTo(message.sentIndex) === 'neither'
  const head = isLost
    ? svg`<path class="lost" d=${crossPath(isHighlighted ? 6 : 4)} transform="translate(${tip.x} ${tip.y})" />`
    : svg`<path d="M-5 0L-13 -4L-13 4Z" transform="translate(${tip.x} ${tip.y}) rotate(${angle})" />`
  return svg`<g class="arrow ${mark.hue} ${isMarked ? 'marked' : ''} ${isConcurrent ? 'neither' : ''} ${isHighlighted ? 'highlighted' : ''}"
    @click=${() => selection.select({ message })} @pointerenter=${() => selection.hover({ message })}>
    ${isMarked ? svg`<title>${t('{what} from {from} to {to}', { what: formatter.variant(message.body), from: message.from, to: message.to })}</title>` : nothing}
    <line class="reach" x1=${start.x} y1=${start.y} x2=${tip.x} y2=${tip.y} />
    <line stroke-dasharray=${mark.dash} x1=${start.x} y1=${start.y} x2=${tip.x} y2=${tip.y} />
    ${message.end === null ? nothing : head}
    ${label === undefined ? nothing : svg`<text class="halo" x=${label.x} y=${label.y + 3}>${name}</text>`}
  </g>`
}

/** A line at the current position; everything later is dimmed. */
function renderCurrentPosition({
  session,
  timeScale,
  lanes,
  scrollLeft,
  width,
  bottom,
}: TimelineViewport): TemplateResult {
  const y = timeScale.yOfPosition(session.position, session.atMs)
  return svg`${session.isAtEnd ? nothing : svg`<rect class="to-come" x="0" width=${lanes.diagramWidth} y=${y} height=${Math.max(0, bottom - y)} />`}
    <line class="here" x1=${scrollLeft} x2=${scrollLeft + width} y1=${y} y2=${y} />
    <path class="here-flag" d="M${scrollLeft} ${y - 6}L${scrollLeft + 9} ${y}L${scrollLeft} ${y + 6}Z" />`
}
