// The <swarm-network> element.

import { html, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { Point } from '../../../lab/layout/unit-circle.ts'
import type { RecordedMessage } from '../../../lab/recording/message-history.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { adoptStyles, Lazy, nextPaint } from '../../shared/lazy-loading.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { DiagramElement } from '../view/diagram-element.ts'
import { selectionOf } from '../view/selection.ts'
import type { ContextMenuTarget } from './interaction/context-menu.ts'
import { renderSvgLayer } from './rendering/svg-layer.ts'
import { networkStyles } from './styles.ts'
import { type NetworkViewModel, NetworkViewModelBuilder } from './view-model.ts'

/** Minimum time between two flashes. */
const flashEveryMs = 400

/**
 * Shows a run's nodes and the messages in flight. Their context menus inject faults.
 *
 * @tag swarm-network
 * @csspart bar
 * @csspart diagram
 * @csspart legend
 * @csspart menu
 * @csspart network
 */
export class SwarmNetwork extends DiagramElement {
  static override readonly styles = [baseStyles, networkStyles]
  static override readonly properties = {
    ...DiagramElement.properties,
    isDrawing: { state: true },
    focusedItem: { state: true },
  }

  declare private isDrawing: boolean
  /** The node or message with the keyboard focus. */
  declare private focusedItem: PeerId | RecordedMessage | null
  readonly #language = new LocalizeController(this)
  readonly #contextMenu = new Lazy(
    async () => new (await import('./interaction/context-menu.ts')).ContextMenu(this, this.#language),
  )
  readonly #messagesInFlight = new Lazy(async () => {
    const messagesInFlight = await import('./rendering/messages-in-flight.ts')
    adoptStyles(this, messagesInFlight.messagesInFlightStyles)
    return messagesInFlight
  })
  readonly #legend = new Lazy(() => import('./rendering/legend.ts'))
  readonly #canvasLayer = new Lazy(() => import('./rendering/canvas-layer.ts'))
  readonly #lasso = new Lazy(async () => new (await import('./interaction/partition-lasso.ts')).PartitionLasso())
  readonly #viewModelBuilder = new NetworkViewModelBuilder(() => this.requestUpdate())
  #viewModel: NetworkViewModel | null = null
  #deferredParts: Promise<void> | null = null
  #flash: { readonly position: number; readonly at: number; readonly isCalm: boolean } | null = null

  constructor() {
    super()
    this.isDrawing = false
    this.focusedItem = null
  }

  protected override render(): TemplateResult | typeof nothing {
    const { session } = this
    if (session === null) return nothing
    const { t } = this.#language
    const viewModel = this.#viewModelBuilder.build(session, this.width, t, this.formatter)
    this.#viewModel = viewModel
    const { nodes, traffic, geometry } = viewModel
    const isCrowd = geometry.layoutStyle === 'crowd'
    return html`<section part="network" aria-label=${t('Network')}>
      ${session.run.isEnded ? nothing : this.#renderBar()}
      <div class="stage ${this.isDrawing ? 'drawing' : ''}" part="diagram" @click=${this.#onCanvasClick}
        @pointerdown=${this.#onLassoPointer} @pointermove=${this.#onLassoPointer} @pointerup=${this.#onLassoPointer}>
        ${viewModel.usesCanvas ? this.#canvasLayer.value?.renderCanvas() : nothing}
        <svg viewBox="0 0 ${geometry.width} ${geometry.height}" role=${isCrowd ? 'img' : 'group'}
          aria-label=${`${t('Network')}: ${t('{nodes, plural, one {1 node} other {{nodes} nodes}}, {messages, plural, one {1 message} other {{messages} messages}} in flight', { nodes: nodes.length, messages: traffic.messageCount })}`}
          @keydown=${this.#onKeyDown} @pointerleave=${() => selectionOf(session).hover({})}>
          ${isCrowd ? nothing : renderSvgLayer(viewModel, this.#interactionsFor(viewModel), this.#messagesInFlight.value)}
          ${this.#lasso.value?.render()}
        </svg>
      </div>
      ${this.#legend.value?.renderLegend(viewModel)} ${this.#contextMenu.value?.render(session)}
    </section>`
  }

  protected override updated(): void {
    const viewModel = this.#viewModel
    if (viewModel === null) return
    if (viewModel.usesCanvas) this.#canvasLayer.value?.paintCanvas(this.renderRoot, viewModel)
    this.#deferredParts ??= this.#loadDeferredParts(viewModel)
  }

  /** Includes the parts that are loaded after the first paint. */
  protected override async getUpdateComplete(): Promise<boolean> {
    await this.#deferredParts
    return super.getUpdateComplete()
  }

  /** Loads what is not needed for the first paint: messages, legend, context menu, canvas and lasso. */
  async #loadDeferredParts({ usesCanvas }: NetworkViewModel): Promise<void> {
    if (!usesCanvas) await nextPaint()
    await Promise.all(
      [this.#messagesInFlight, this.#legend, this.#contextMenu, this.#canvasLayer, this.#lasso].map(part =>
        part.load(),
      ),
    )
    this.requestUpdate()
  }

  #renderBar(): TemplateResult {
    const { t } = this.#language
    return html`<div class="bar" part="bar">
      <button type="button" aria-pressed=${this.isDrawing} @click=${() => (this.isDrawing = !this.isDrawing)}>
        ${t('Draw a partition')}
      </button>
      <button type="button" aria-haspopup="dialog"
        @click=${(event: Event) => this.#openMenu({ type: 'network' }, event.currentTarget as Element)}>${t('Network faults…')}</button>
      <p class="quiet" role="status">${this.isDrawing ? t('Draw a line around the nodes to separate from the others.') : ''}</p>
    </div>`
  }

  #interactionsFor({ session, nodes, traffic }: NetworkViewModel) {
    const isThere = focusableItems(nodes, traffic).includes(this.focusedItem!)
    return {
      focusedItem: isThere ? this.focusedItem : (session.members[0] ?? null),
      flashKey: this.#flashAt(session),
      openNodeMenu: (peer: PeerId, event: MouseEvent) => this.#selectAndOpenMenu(peer, event),
      openMessageMenu: (message: RecordedMessage, event: MouseEvent) => this.#selectAndOpenMenu(message, event),
      openLinkMenu: (from: PeerId, to: PeerId, event: MouseEvent) => this.#openMenu({ type: 'link', from, to }, event),
    }
  }

  /** The node of the current event flashes while the user steps, but not during fast playback. */
  #flashAt({ position }: LabSession): number | null {
    if (this.#flash?.position !== position) {
      const at = performance.now()
      this.#flash = { position, at, isCalm: at - (this.#flash?.at ?? 0) > flashEveryMs }
    }
    return this.#flash.isCalm ? position : null
  }

  #selectAndOpenMenu(item: PeerId | RecordedMessage, anchor: MouseEvent | Element): void {
    if (this.session === null) return
    this.focusedItem = item
    selectionOf(this.session).select(typeof item === 'string' ? { peer: item } : { message: item })
    this.#openMenu(typeof item === 'string' ? { type: 'node', peer: item } : { type: 'message', message: item }, anchor)
  }

  #openMenu(target: ContextMenuTarget, anchor: MouseEvent | Element): void {
    const [x, y] = anchor instanceof MouseEvent ? [anchor.clientX, anchor.clientY] : menuAnchorOf(anchor)
    void this.#contextMenu.load().then(menu => menu.open(target, x, y))
  }

  #onCanvasClick = (event: MouseEvent): void => {
    const isOnElement = (event.target as Element).closest('.node, .link, .message') !== null
    if (this.isDrawing || isOnElement || this.#viewModel === null) return
    const item = this.#canvasLayer.value?.hitTestCanvas(this.#viewModel, this.#pointOf(event)) ?? null
    if (item !== null) this.#selectAndOpenMenu(item, event)
  }

  /** Arrow keys move the focus through nodes and messages; Enter opens the context menu. */
  #onKeyDown = (event: KeyboardEvent): void => {
    const element = this.renderRoot.querySelector('svg [tabindex="0"]')
    if (this.#viewModel === null || element === null) return
    const items = focusableItems(this.#viewModel.nodes, this.#viewModel.traffic)
    const here = Math.max(0, items.indexOf(this.focusedItem!))
    const indexByKey = new Map([
      ['ArrowRight', here + 1],
      ['ArrowDown', here + 1],
      ['ArrowLeft', here - 1],
      ['ArrowUp', here - 1],
      ['Home', 0],
      ['End', -1],
    ])
    const index = indexByKey.get(event.key)
    if (index !== undefined) void this.#focusItem(items.at(index % items.length)!)
    else if (event.key === 'Enter' || event.key === ' ') this.#selectAndOpenMenu(items[here]!, element)
    else return
    event.preventDefault()
  }

  async #focusItem(item: PeerId | RecordedMessage): Promise<void> {
    this.focusedItem = item
    if (this.session !== null)
      selectionOf(this.session).hover(typeof item === 'string' ? { peer: item } : { message: item })
    await this.updateComplete
    this.renderRoot.querySelector<SVGElement>('svg [tabindex="0"]')?.focus()
  }

  #onLassoPointer = (event: PointerEvent): void => {
    const [lasso, viewModel] = [this.#lasso.value, this.#viewModel]
    if (!this.isDrawing || lasso === null || viewModel === null) return
    this.isDrawing = !lasso.handlePointer(event, this.#pointOf(event), viewModel)
    this.requestUpdate()
  }

  #pointOf({ clientX, clientY }: MouseEvent): Point {
    const { left, top, width } = this.renderRoot.querySelector('.stage > svg')!.getBoundingClientRect()
    const scale = (this.#viewModel?.geometry.width ?? width) / width
    return { x: (clientX - left) * scale, y: (clientY - top) * scale }
  }
}

/** Items that the keyboard can focus. */
const focusableItems = (
  nodes: NetworkViewModel['nodes'],
  traffic: NetworkViewModel['traffic'],
): readonly (PeerId | RecordedMessage)[] => [
  ...nodes.map(({ peer }) => peer),
  ...traffic.messages.map(({ message }) => message),
]

/** A point inside the lower right corner. */
function menuAnchorOf(element: Element): readonly [x: number, y: number] {
  const { right, bottom } = element.getBoundingClientRect()
  return [right - 16, bottom - 8]
}
