// Draws a swarm: its members on an ellipse, their real links, and the messages that are being replayed.

import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { SwarmLink, SwarmMember, SwarmView } from '../../../services/page/swarm-members.ts'
import type { MessageReplay, SwarmMessage } from './message-replay.ts'

export interface Annotation {
  /** Short texts next to the node. Two fit comfortably. */
  readonly lines?: readonly string[] | undefined
  readonly mark?: 'active' | 'done' | 'faulty' | undefined
}

export type LinkStyle = 'normal' | 'strong' | 'cut'

export interface GraphOptions extends SwarmView {
  readonly widthPx: number
  readonly replay: MessageReplay
  readonly t: Translator
  annotate(member: SwarmMember): Annotation
  showsLink(a: PeerId, b: PeerId): LinkStyle
}

interface Point {
  readonly x: number
  readonly y: number
}

const lineHeightPx = 16
/** More labels than this would cover each other. The legend under the graph still names the messages. */
const labeledMessagesMax = 3

export function renderGraph(options: GraphOptions): TemplateResult {
  const { members, links, widthPx, replay, t } = options
  const heightPx = members.length <= 6 ? 330 : 420
  const radius = Math.max(8, Math.min(28, (Math.min(widthPx, 520) * 0.6) / members.length))
  const positions = new Map(members.map(({ id }, index) => [id, positionOf(index, members.length, widthPx, heightPx)]))
  const isDrawn = ({ from, to }: SwarmMessage) => from !== to && positions.has(from) && positions.has(to)
  const shown = replay.steps.slice(0, replay.position + 1).map(step => step.filter(isDrawn))
  const hasFewMessages = replay.steps.flat().length <= labeledMessagesMax
  // Several steps can use the same link, so their labels are stacked.
  const labelCounts = new Map<string, number>()
  const messages = shown.flatMap((step, index) =>
    step.map(message => {
      const { from, to } = message
      const isCurrent = index === replay.position
      const isLabeled = hasFewMessages || (isCurrent && step.length <= labeledMessagesMax)
      const label = isLabeled ? `${shown.length > 1 ? `${index + 1}. ` : ''}${message.label}` : ''
      const line = labelCounts.get(`${from} ${to}`) ?? 0
      if (isLabeled) labelCounts.set(`${from} ${to}`, line + 1)
      return renderMessage(message, positions.get(from)!, positions.get(to)!, { radius, label, line, isCurrent })
    }),
  )
  const hasLabel = ({ a, b }: SwarmLink) =>
    members.length <= (widthPx < 400 ? 4 : 6) &&
    !replay.isPlaying &&
    !labelCounts.has(`${a} ${b}`) &&
    !labelCounts.has(`${b} ${a}`)
  return html`<svg class="graph" part="graph" height=${heightPx} role="group" aria-label=${t('Peers and their connections')}>
    <defs>
      <marker id="head" viewBox="0 0 10 10" refX="8" refY="5" markerWidth="5" markerHeight="5" orient="auto">
        <path d="M0 0 10 5 0 10z"></path>
      </marker>
    </defs>
    <g aria-hidden="true">
      ${links.map(link => renderLink(link, positions, options.showsLink(link.a, link.b)))}
      ${keyed(replay.frame, messages)}
      ${links.filter(hasLabel).map(link => renderLinkLabel(link, positions, linkText(link, widthPx, t)))}
    </g>
    ${repeat(
      members,
      ({ id }) => id,
      member => renderMember(member, positions.get(member.id)!, radius, heightPx, options),
    )}
  </svg>`
}

/** The visitor comes first and sits on the left. The margins leave room for the text next to each node. */
function positionOf(index: number, count: number, widthPx: number, heightPx: number): Point {
  const angle = Math.PI + (2 * Math.PI * index) / count
  const radiusX = count === 1 ? 0 : Math.min(widthPx / 2 - 52, 280)
  return { x: widthPx / 2 + radiusX * Math.cos(angle), y: heightPx / 2 + (heightPx / 2 - 72) * Math.sin(angle) }
}

function routeName(route: string, t: Translator): string {
  if (route === 'direct') return 'WebRTC'
  if (route === 'turn') return 'TURN'
  return route === 'tabs' ? 'BroadcastChannel' : t('relayed')
}

function linkText({ route, roundTripMs }: SwarmLink, widthPx: number, t: Translator): string {
  if (roundTripMs === null) return ''
  return widthPx < 480 ? `${roundTripMs} ms` : `${routeName(route, t)}, ${roundTripMs} ms`
}

function renderLink(link: SwarmLink, positions: Map<PeerId, Point>, style: LinkStyle): SVGTemplateResult {
  const [a, b] = [positions.get(link.a)!, positions.get(link.b)!]
  return svg`<line class="link ${style}" data-route=${link.route} x1=${a.x} y1=${a.y} x2=${b.x} y2=${b.y}></line>`
}

function renderLinkLabel(link: SwarmLink, positions: Map<PeerId, Point>, label: string): SVGTemplateResult {
  const [a, b] = [positions.get(link.a)!, positions.get(link.b)!]
  const { x, y } = between(a, b, Math.abs(a.y - b.y) < 1 ? 0.33 : 0.55) // Diagonals cross in the middle.
  return svg`<text class="halo quiet" x=${x} y=${y + 4}>${label}</text>`
}

function renderMessage(
  { isDuplicate }: SwarmMessage,
  sender: Point,
  receiver: Point,
  { radius, label, line, isCurrent }: { radius: number; label: string; line: number; isCurrent: boolean },
): SVGTemplateResult {
  const length = Math.hypot(receiver.x - sender.x, receiver.y - sender.y)
  // Each direction keeps to its own side of the link, so that a reply does not cover its request.
  const side = { x: (receiver.y - sender.y) / length, y: (sender.x - receiver.x) / length }
  const at = (share: number, offset: number) => {
    const { x, y } = between(sender, receiver, share)
    return { x: x + side.x * offset, y: y + side.y * offset }
  }
  const gap = Math.min(0.45, (radius + 7) / length)
  const [from, to, text] = [at(gap, 4), at(1 - gap, 4), at(0.5, 14)]
  return svg`<g class="message ${isCurrent ? 'current' : ''} ${isDuplicate ? 'duplicate' : ''}">
    <line x1=${from.x} y1=${from.y} x2=${to.x} y2=${to.y} marker-end="url(#head)"></line>
    ${isCurrent ? svg`<circle r="6" cx=${from.x} cy=${from.y} .style=${`--dx: ${to.x - from.x}px; --dy: ${to.y - from.y}px`}></circle>` : nothing}
    ${label === '' ? nothing : svg`<text class="halo" x=${text.x} y=${text.y + 4 + (side.y < 0 ? -line : line) * lineHeightPx}>${label}</text>`}
  </g>`
}

function renderMember(
  member: SwarmMember,
  { x, y }: Point,
  radius: number,
  heightPx: number,
  { annotate, t }: GraphOptions,
): SVGTemplateResult {
  const { place, isOnline, color } = member
  const { lines = [], mark } = annotate(member)
  const name = member.name || t('Guest')
  const fitsInside = name.length * 4 <= radius
  const where = placeText(member, t)
  const absence = place === 'you' || place === 'page' ? t('offline') : t('Reconnecting')
  const notes = [fitsInside ? '' : name, where, isOnline ? '' : absence, ...lines].filter(note => note !== '')
  const isAbove = y < heightPx / 2 - 1
  const firstY = isAbove ? -radius - 9 - (notes.length - 1) * lineHeightPx : radius + 19
  return svg`<g class="member hue-${color} ${mark ?? ''} ${isOnline ? '' : 'offline'}" data-place=${place} role="img"
      aria-label=${[...new Set([name, ...notes])].join(', ')} transform="translate(${x} ${y})">
    <circle class="ring" r=${radius + 4}></circle>
    <circle class="disc" r=${radius}></circle>
    ${fitsInside ? svg`<text class="name" y="5">${name}</text>` : nothing}
    ${notes.map((note, index) => svg`<text class="halo ${note !== where ? '' : place === 'you' ? 'you' : 'quiet'}" y=${firstY + index * lineHeightPx}>${note}</text>`)}
  </g>`
}

function placeText({ place, host }: SwarmMember, t: Translator): string {
  if (place === 'tab') return host === '' ? t('another tab') : t('{host}’s tab', { host })
  if (place === 'device') return host === '' ? t('another device') : t('{host}’s device', { host })
  return place === 'you' ? t('You') : ''
}

const between = (a: Point, b: Point, share: number): Point => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
})
