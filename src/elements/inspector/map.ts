// The network map: windows, peers and links, which the visitor can select, and draw a partition across.

import { html, type LitElement, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../engine/core/ids.ts'
import { type NetworkLink, type NetworkMember, pairKey } from '../../services/inspector/source.ts'
import { type Box, distance, dividingLine, type Point, pointAlong, sideOfLine } from './geometry.ts'
import { detailedPeersMax, layOutMap, type MapLayout, placeLabels, type Size, titleHeight } from './map-layout.ts'
import { cutShare } from './packets.ts'
import { faultText, isPartitioned, moveFocus, routeText, type Selection, shortRoute, type View } from './view.ts'

/** With more links, only those of one peer are emphasized and labeled. */
const plainLinksMax = 6
/** A shorter stroke is a click, or a slip. */
const strokeLengthMin = 40

interface DrawnLink extends NetworkLink {
  readonly key: string
  readonly path: readonly Point[]
  readonly fault: string
  readonly isCut: boolean
  readonly isSelected: boolean
  readonly isEmphasized: boolean
}

export class NetworkMap {
  /** Null until the map has been drawn. */
  layout: MapLayout | null = null
  readonly #host: LitElement
  #layoutKey = ''
  #stroke: { readonly from: Point; readonly to: Point } | null = null

  constructor(host: LitElement) {
    this.#host = host
  }

  render(view: View, size: Size): TemplateResult {
    const { t, members, windows, faults } = view
    const key = JSON.stringify([size, members.map(({ id, name }) => [id, name]), windows, view.links])
    if (this.layout === null || key !== this.#layoutKey) this.layout = layOutMap(view, size)
    this.#layoutKey = key
    const { layout } = this
    const links = drawnLinks(view, layout)
    const cuts = links.filter(link => link.isCut && !isPartitioned(view, link))
    const marks = cuts.map(({ path }) => ({ ...pointAlong(path, cutShare), width: 16, height: 16 }))
    const drawnSide = this.#drawnSide
    return html`<svg class="${view.isDrawing ? 'drawing' : ''} ${faults ? 'breakable' : ''}" viewBox="0 0 ${size.width} ${size.height}"
        role="group" aria-label=${t('Peers and their connections')} @keydown=${moveAmongPeers}
        @pointerdown=${(event: PointerEvent) => this.#startStroke(event, view)} @pointermove=${this.#extendStroke}
        @pointerup=${() => this.#endStroke(view)} @pointercancel=${() => this.#setStroke(null)}>
      <g aria-hidden="true">${layout.windows.map(
        window => svg`<g class="window ${window.isOwn ? 'own' : ''}">${renderBox(window, 8)}
        <path d="M${window.x - window.width / 2} ${window.y - window.height / 2 + titleHeight}h${window.width}"></path></g>`,
      )}</g>
      ${repeat(
        links,
        ({ key }) => key,
        link => renderLink(view, link),
      )}
      <g class="notes" aria-hidden="true">
        ${layout.windows.map(({ x, y, width, height, title }) => svg`<text class="title halo" x=${x - width / 2 + 6} y=${y - height / 2 + 14}>${title}</text>`)}
        ${renderPartition(view, layout)}
        ${layout.relay && svg`<g class="relay">${renderBox(layout.relay, 6)}<text x=${layout.relay.x} y=${layout.relay.y + 4}>${t('Relay')}</text></g>`}
        ${marks.map(({ x, y }) => svg`<path class="cut-mark" d="M${x - 7} ${y - 7}l14 14m0-14l-14 14"></path>`)}
        ${renderLabels(view, links, layout, marks)}
      </g>
      ${repeat(
        members,
        ({ id }) => id,
        member => renderPeer(view, member, layout, drawnSide.includes(member.id)),
      )}
      ${this.#stroke && drawnSide.length > 0 ? renderLine('partition stroke', [this.#stroke.from, this.#stroke.to]) : nothing}
    </svg>`
  }

  /** The peers on one side of the line that is being drawn. */
  get #drawnSide(): PeerId[] {
    const stroke = this.#stroke
    if (stroke === null || distance(stroke.from, stroke.to) < strokeLengthMin) return []
    return [...(this.layout?.peers ?? [])]
      .filter(([, at]) => sideOfLine(stroke.from, stroke.to, at) > 0)
      .map(([id]) => id)
  }

  #startStroke(event: PointerEvent, { faults, isDrawing }: View): void {
    // A finger that is not meant to draw scrolls the page.
    if (faults === null || event.button !== 0 || (event.pointerType === 'touch' && !isDrawing)) return
    this.#stroke = { from: pointOf(event), to: pointOf(event) }
  }

  readonly #extendStroke = (event: PointerEvent): void => {
    if (this.#stroke === null) return
    // The button was released outside the map.
    if (event.buttons === 0) return this.#setStroke(null)
    const stroke = { ...this.#stroke, to: pointOf(event) }
    // Capturing the pointer any earlier would take the click away from a peer or a link.
    if (distance(stroke.from, stroke.to) >= strokeLengthMin / 4)
      (event.currentTarget as Element).setPointerCapture(event.pointerId)
    this.#setStroke(stroke)
  }

  #endStroke(view: View): void {
    const side = this.#drawnSide
    const members = view.members.map(({ id }) => id)
    this.#setStroke(null)
    if (side.length === 0 || side.length === members.length) return
    view.change({ isDrawing: false })
    view.select(null)
    view.tryFault(() => view.inspection.partition(side, members))
  }

  #setStroke(stroke: { readonly from: Point; readonly to: Point } | null): void {
    this.#stroke = stroke
    this.#host.requestUpdate()
  }
}

function pointOf({ currentTarget, clientX, clientY }: PointerEvent): Point {
  const map = currentTarget as SVGSVGElement
  const { left, top, width } = map.getBoundingClientRect()
  const scale = map.viewBox.baseVal.width / width
  return { x: (clientX - left) * scale, y: (clientY - top) * scale }
}

function moveAmongPeers(event: KeyboardEvent): void {
  moveFocus(event, [...(event.currentTarget as Element).querySelectorAll<SVGElement>('.member')])
  if (event.key !== 'Enter' && event.key !== ' ') return
  event.preventDefault()
  event.target?.dispatchEvent(new MouseEvent('click'))
}

/** The most important come last, and so are on top. */
function drawnLinks(view: View, layout: MapLayout): DrawnLink[] {
  const { links, members, focus, selectedLink, faults } = view
  const rank = ({ isSelected, isEmphasized }: DrawnLink) => Number(isEmphasized) + 2 * Number(isSelected)
  return links
    .map(link => {
      const key = pairKey(link.a, link.b)
      const isSelected = link === selectedLink
      return {
        ...link,
        key,
        path: layout.paths.get(key) ?? [],
        fault: faultText(view, link),
        isCut: faults?.active.isCut(link.a, link.b) ?? false,
        isSelected,
        isEmphasized: isSelected || links.length <= plainLinksMax || link.a === focus || link.b === focus,
      }
    })
    .filter(
      link => members.length <= detailedPeersMax + 1 || link.isEmphasized || (link.fault && !isPartitioned(view, link)),
    )
    .sort((one, other) => rank(one) - rank(other))
}

function renderLink(view: View, link: DrawnLink): SVGTemplateResult {
  const { a, b, route, path, fault, isCut, isSelected, isEmphasized } = link
  const label = [`${view.nameOf(a)} ↔ ${view.nameOf(b)}`, routeText(view, link), fault].filter(Boolean).join(', ')
  const state = isCut ? 'cut' : fault ? 'degraded' : ''
  return svg`<g class="link ${state} ${isEmphasized ? '' : 'faint'}" data-route=${route} role="button" aria-label=${label} aria-pressed=${isSelected}
      @click=${() => toggle(view, isSelected, { type: 'link', a, b })}>
    <title>${label}</title>${renderLine('target', path)}${renderLine('wire', path)}
  </g>`
}

function renderLabels(view: View, links: readonly DrawnLink[], layout: MapLayout, marks: readonly Box[]) {
  const { t, focus } = view
  const isDetailed = view.members.length <= detailedPeersMax + 1
  const ownFault = (link: DrawnLink) => (isPartitioned(view, link) ? '' : link.fault)
  const touchesFocus = ({ a, b }: DrawnLink) => a === focus || b === focus
  const rank = (link: DrawnLink) => (link.isSelected ? 0 : ownFault(link) ? 1 : touchesFocus(link) ? 2 : 3)
  const wanted = links
    .filter(link => link.isSelected || ownFault(link) || (link.isEmphasized && !link.isCut && isDetailed))
    .sort((one, other) => rank(one) - rank(other))
    .slice(0, 2 * detailedPeersMax)
    .map(link => ({
      key: link.key,
      path: link.b === focus && !link.isCut ? link.path.toReversed() : link.path,
      share: link.isCut ? cutShare : undefined,
      texts: link.fault ? [link.fault] : [routeText(view, link), shortRoute(link.route, t)],
      isRequired: link.isSelected,
    }))
  return placeLabels(wanted, layout, marks).map(label => {
    const { key, text, x, y } = label
    const link = links.find(other => other.key === key)
    return svg`<g class="backing">${renderBox(label, 4)}</g><text class="route halo ${link?.fault ? 'faulty' : ''} ${link?.isSelected ? 'strong' : ''}" x=${x} y=${y + 4}>${text}</text>`
  })
}

/** Every page works the line out for itself, because each has a layout of its own. */
function renderPartition({ faults }: View, { peers }: MapLayout) {
  const on = (isFirst: boolean) =>
    [...peers].filter(([id]) => !faults?.active.sideOf(id) === isFirst).map(([, box]) => box)
  const line = dividingLine(on(true), on(false), 30)
  return line === null ? nothing : renderLine('partition', line)
}

function renderPeer(view: View, { id, name, isOnline }: NetworkMember, layout: MapLayout, isOnDrawnSide: boolean) {
  const { t, selection, focus, windows, faults } = view
  const box = layout.peers.get(id)
  if (box === undefined) return nothing
  const isSelected = selection?.type === 'peer' && selection.id === id
  const side = faults?.active.sideOf(id) ?? null
  const window = windows.find(({ peers }) => peers.includes(id))
  const label = [
    name,
    window?.title,
    isOnline ? '' : t('offline'),
    side === null ? '' : t('side {side}', { side: sideName(side) }),
  ]
    .filter(Boolean)
    .join(', ')
  const badge = { x: box.x + box.width / 2 - 3, y: box.y - box.height / 2 + 3, width: 15, height: 15 }
  return svg`<g class="member ${view.hueOf(id)} ${isOnline ? '' : 'offline'} ${isOnDrawnSide ? 'parted' : ''}" role="button" tabindex=${id === focus ? 0 : -1}
      aria-label=${label} aria-pressed=${isSelected} @click=${() => toggle(view, isSelected, { type: 'peer', id })}>
    <title>${label}</title>
    <g class="ring">${renderBox({ ...box, width: box.width + 8, height: box.height + 8 }, box.height / 2 + 4)}</g>
    ${renderBox(box, box.height / 2)}
    <text x=${box.x} y=${box.y + 4}>${box.label}</text>
    ${side === null || box.label === '' ? nothing : svg`<g class="badge">${renderBox(badge, 4)}<text x=${badge.x} y=${badge.y + 4}>${sideName(side)}</text></g>`}
  </g>`
}

const sideName = (side: number): string => String.fromCharCode(65 + (side % 26))

const toggle = (view: View, isSelected: boolean, selection: Selection): void =>
  view.select(isSelected ? null : selection)

const renderBox = ({ x, y, width, height }: Box, radius: number): SVGTemplateResult =>
  svg`<rect x=${x - width / 2} y=${y - height / 2} width=${width} height=${height} rx=${radius}></rect>`

const renderLine = (name: string, path: readonly Point[]): SVGTemplateResult =>
  svg`<polyline class=${name} points=${path.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' ')}></polyline>`
