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
  .member:is(.hollow, .offline) .disc { fill: var(--ground); }
  .member:is(.hollow, .offline) text.inside { fill: var(--ink); }
  .member.offline .disc { stroke-dasharray: 4 4; }
  .arrow { color: var(--hue, var(--accent)); }
  .arrow.muted { color: var(--field); }
  .arrow.faulty { color: var(--vermillion); }
  .arrow line { stroke: currentColor; stroke-width: var(--arrow-width, 2.5); }
  .arrow:is(.muted, .faulty) line { stroke-dasharray: 5 5; }
  .arrow :is(path, circle) { fill: currentColor; }
  .arrow circle { opacity: 0; animation: travel ${stepDurationMs * 0.9}ms ease-in-out; }
  @keyframes travel { from { opacity: 1; } to { opacity: 1; translate: var(--dx) var(--dy); } }
`

/** `label` says what the drawing shows, for a reader who cannot see it. */
export const renderDrawing = ({ width, height }: Size, label: string, body: unknown): TemplateResult =>
  html`<svg class="drawing" viewBox="0 0 ${width} ${height}" role="group" aria-label=${label}>${body}</svg>`

export interface PeerOptions extends Point {
  readonly radius: number
  /** Draws only the outline, for a peer that lacks something. */
  readonly isHollow?: boolean
  /** Short lines next to the disc. They follow the note that says where the peer runs or that it is away. */
  readonly notes?: readonly string[]
  /** Where the notes go. With `none`, only screen readers get them. */
  readonly notesAt?: 'above' | 'below' | 'none'
}

/** Every generated name fits, such as "Puma42". */
const nameWidthMax = 7 * characterWidth

/** A disc in the peer's color, which widens to hold its name. Below a radius of 9, it is only a dot. */
export function renderPeer(peers: PeerDirectory, id: PeerId, options: PeerOptions): SVGTemplateResult {
  const { x, y, radius, isHollow = false, notesAt = 'below' } = options
  const member = peers.get(id)
  const label = peers.nameOf(id)
  const inside = fitText(label, nameWidthMax)
  const halfWidth = radius < 9 ? radius : Math.max(radius, (inside.length * characterWidth) / 2 + 5)
  const notes = [peers.noteOf(id), ...(options.notes ?? [])].filter(note => note !== '')
  const firstY = notesAt === 'above' ? -radius - 7 - (notes.length - 1) * 15 : radius + 16
  const lines = notesAt === 'none' ? [] : notes
  return svg`<g class="member ${peers.hueOf(id)} ${isHollow ? 'hollow' : ''} ${member?.isOnline ? '' : 'offline'}"
      data-place=${member?.place ?? 'gone'} role="img" aria-label=${[label, ...notes].join(', ')} transform="translate(${x} ${y})">
    <title>${label}</title>
    <rect class="disc" x=${-halfWidth} y=${-radius} width=${2 * halfWidth} height=${2 * radius} rx=${radius}></rect>
    ${radius < 9 ? nothing : svg`<text class="inside" y="4.5">${inside}</text>`}
    ${lines.map((note, index) => svg`<text class="halo ${note === peers.noteOf(id) ? 'quiet' : ''}" y=${firstY + index * 15}>${note}</text>`)}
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
  readonly label?: string
}

export function renderArrow(from: Point, to: Point, options: ArrowOptions = {}): SVGTemplateResult {
  const { style = '', gap = 0, offset = 0, isMoving = false, label = '' } = options
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length]
  const at = (along: number, aside = 0): Point => ({
    x: from.x + dx * along + dy * (offset + aside),
    y: from.y + dy * along - dx * (offset + aside),
  })
  const margin = Math.min(gap, 0.4 * length)
  const [start, base, tip, middle] = [at(margin), at(length - margin - 8), at(length - margin), at(length / 2)]
  const head = [tip, at(length - margin - 10, 5), at(length - margin - 10, -5)].map(({ x, y }) => `${x} ${y}`)
  return svg`<g class="arrow ${style}" aria-hidden="true">
    <line x1=${start.x} y1=${start.y} x2=${base.x} y2=${base.y}></line>
    <path d="M${head.join('L')}z"></path>
    ${isMoving ? svg`<circle r="6" cx=${start.x} cy=${start.y} .style=${`--dx: ${tip.x - start.x}px; --dy: ${tip.y - start.y}px`}></circle>` : nothing}
    ${label === '' ? nothing : svg`<text class="halo quiet" x=${middle.x} y=${middle.y + 4}>${label}</text>`}
  </g>`
}

/** Places peers on an ellipse, the first on the left, with room for two lines of notes around it if it `hasNotes`. */
export function ringLayout(ids: readonly PeerId[], { width, height }: Size, hasNotes = true): Map<PeerId, PeerOptions> {
  const radiusMax = Math.min(28, height / 12)
  const radiusX = Math.min(width / 2 - (hasNotes ? 56 : radiusMax + 8), 270)
  const radiusY = height / 2 - radiusMax - (hasNotes ? 36 : 6)
  const radius = Math.max(3, Math.min(radiusMax, ((radiusX + radiusY) * 1.1) / ids.length))
  return new Map(
    ids.map((id, index) => {
      const angle = Math.PI + (2 * Math.PI * index) / ids.length
      const [x, y] = ids.length === 1 ? [0, 0] : [radiusX * Math.cos(angle), radiusY * Math.sin(angle)]
      return [
        id,
        { x: width / 2 + x, y: height / 2 + y, radius, notesAt: !hasNotes ? 'none' : y < -1 ? 'above' : 'below' },
      ]
    }),
  )
}
