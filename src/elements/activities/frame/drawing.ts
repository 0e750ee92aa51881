// The parts that all overviews are drawn from. An overview is laid out for its real size, so text is never scaled down.

import { css, html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import { characterWidth, fitText } from '../../../services/activities/fit-text.ts'
import { stepDurationMs } from '../../../services/activities/replay.ts'
import type { PeerDirectory } from '../../../services/activities/scene.ts'
import type { Size } from './content.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

export const drawingStyles = css`
  .drawing { display: block; inline-size: 100%; block-size: 100%; }
  .drawing text { font-size: 13px; text-anchor: middle; fill: var(--ink); }
  .drawing .start { text-anchor: start; }
  .drawing .end { text-anchor: end; }
  .drawing .quiet { fill: var(--quiet); }
  .drawing .strong { font-weight: 700; }
  .drawing .heading { font-size: 15px; font-weight: 700; }
  .drawing .mono { font-family: var(--mono); }
  .drawing .halo { paint-order: stroke; stroke: var(--ground); stroke-width: 5px; stroke-linejoin: round; }
  .drawing .good { fill: var(--good-ground); }
  .drawing .bad { fill: var(--bad-ground); }
  .drawing .info { fill: var(--info-ground); }
  .drawing .link { fill: none; stroke: var(--line); stroke-width: 1.5; }
  .member .disc { fill: var(--hue); stroke: var(--hue); stroke-width: 2; transition: fill 0.25s; }
  .member text.inside { fill: var(--on-hue); font-weight: 700; }
  .member.compact text.halo { font-size: 11px; }
  .member:is(.hollow, .offline) .disc { fill: var(--ground); }
  .member:is(.hollow, .offline) text.inside { fill: var(--ink); }
  .member.offline .disc { stroke-dasharray: 4 4; }
  .member .own-ring { fill: none; stroke: var(--ink); stroke-width: 1.5; }
  .arrow { color: var(--hue, var(--accent)); }
  .arrow.muted { color: var(--field); }
  .arrow.faulty { color: var(--vermillion); }
  .arrow :is(path, circle) { fill: currentColor; }
  .arrow .shaft { fill: none; stroke: currentColor; stroke-width: var(--arrow-width, 2.5); }
  .arrow:is(.muted, .faulty) .shaft { stroke-dasharray: 5 5; }
  .arrow circle { opacity: 0; animation: travel ${stepDurationMs * 0.9}ms ease-in-out; }
  @keyframes travel { from { opacity: 1; offset-distance: 0%; } to { opacity: 1; offset-distance: 100%; } }
`

/** `label` says what the drawing shows, for a reader who cannot see it. */
export const renderDrawing = ({ width, height }: Size, label: string, body: unknown): TemplateResult =>
  html`<svg class="drawing" viewBox="0 0 ${width} ${height}" role="group" aria-label=${label}>${body}</svg>`

export interface PeerOptions extends Point {
  readonly radius: number
  /** The room for the name inside the disc. A longer name is shortened. The default is `nameWidthMax`. */
  readonly nameWidth?: number
  /** Draws only the outline, for a peer that lacks something. */
  readonly isHollow?: boolean
  /** Short lines next to the disc. They follow the note that says where the peer runs or that it is away. */
  readonly notes?: readonly string[]
  /** Where the notes go. With `none`, only screen readers get them. */
  readonly notesAt?: 'above' | 'below' | 'none'
  /** Only screen readers get any further notes. */
  readonly notesMax?: number
  /** Sets the notes in smaller type. */
  readonly isCompact?: boolean
}

/** Every generated name fits, such as "Puma42". */
export const nameWidthMax = 7 * characterWidth

export const discHalfWidthOf = (name: string, radius: number, nameWidth = nameWidthMax): number =>
  radius < 9 ? radius : Math.max(radius, (fitText(name, nameWidth).length * characterWidth) / 2 + 5)

/** A disc in the peer's color, which widens to hold its name. Below a radius of 9, it is only a dot. */
export function renderPeer(peers: PeerDirectory, id: PeerId, options: PeerOptions): SVGTemplateResult {
  const {
    x,
    y,
    radius,
    nameWidth = nameWidthMax,
    isHollow = false,
    notesAt = 'below',
    notesMax,
    isCompact = false,
  } = options
  const member = peers.get(id)
  const label = peers.nameOf(id)
  const inside = fitText(label, nameWidth)
  const halfWidth = discHalfWidthOf(label, radius, nameWidth)
  const notes = [peers.noteOf(id), ...(options.notes ?? [])].filter(note => note !== '')
  const lines = notesAt === 'none' ? [] : notes.slice(0, notesMax)
  const lineHeight = isCompact ? 13 : 15
  const firstY = notesAt === 'above' ? -radius - 7 - (lines.length - 1) * lineHeight : radius + 1 + lineHeight
  return svg`<g class="member ${peers.hueOf(id)} ${isHollow ? 'hollow' : ''} ${member?.isOnline ? '' : 'offline'} ${isCompact ? 'compact' : ''}"
      data-place=${member?.place ?? 'gone'} role="img" aria-label=${[label, ...notes].join(', ')} transform="translate(${x} ${y})">
    <title>${label}</title>
    ${peers.isYouCutOff(id) ? svg`<rect class="own-ring" x=${-halfWidth - 3.5} y=${-radius - 3.5} width=${2 * halfWidth + 7} height=${2 * radius + 7} rx=${radius + 3.5}></rect>` : nothing}
    <rect class="disc" x=${-halfWidth} y=${-radius} width=${2 * halfWidth} height=${2 * radius} rx=${radius}></rect>
    ${radius < 9 ? nothing : svg`<text class="inside" y="4.5">${inside}</text>`}
    ${lines.map((note, index) => svg`<text class="halo ${note === peers.noteOf(id) ? 'quiet' : ''}" y=${firstY + index * lineHeight}>${note}</text>`)}
  </g>`
}

export interface ArrowOptions {
  /** A hue from `hueOf`, or `muted` or `faulty`, which are dashed. */
  readonly style?: string
  /** The space to leave at both ends, such as a disc's radius. */
  readonly gap?: number
  /** Shifts the arrow to its left, so that it does not cover one in the other direction. */
  readonly offset?: number
  /** Sends a dot along the arrow once. Use `keyed(replay.frame, …)` to send it again. */
  readonly isMoving?: boolean
  /** Bends the arrow toward this point. */
  readonly control?: Point
}

/** Moves `along` the direction from one point to another, and `aside` to its left. */
function shifted(point: Point, from: Point, to: Point, along: number, aside: number): Point {
  const angle = Math.atan2(to.y - from.y, to.x - from.x)
  return {
    x: point.x + Math.cos(angle) * along + Math.sin(angle) * aside,
    y: point.y + Math.sin(angle) * along - Math.cos(angle) * aside,
  }
}

export function renderArrow(from: Point, to: Point, options: ArrowOptions = {}): SVGTemplateResult {
  const { style = '', gap = 0, offset = 0, isMoving = false } = options
  const { control = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 } } = options
  const margin = Math.min(gap, 0.4 * Math.hypot(to.x - from.x, to.y - from.y))
  const start = shifted(from, from, control, margin, offset)
  const bend = shifted(control, from, to, 0, offset)
  const atTip = (back: number, aside = 0) => shifted(to, control, to, -margin - back, offset + aside)
  const text = (...points: Point[]) => points.map(({ x, y }) => `${x} ${y}`).join(' ')
  const curveTo = (end: Point) => `M${text(start)}Q${text(bend, end)}`
  return svg`<g class="arrow ${style}" aria-hidden="true">
    <path class="shaft" d=${curveTo(atTip(8))}></path>
    <path d="M${text(atTip(0), atTip(10, 5), atTip(10, -5))}z"></path>
    ${isMoving ? svg`<circle r="6" .style=${`offset-path: path('${curveTo(atTip(0))}')`}></circle>` : nothing}
  </g>`
}
