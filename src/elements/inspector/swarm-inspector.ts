// The <swarm-inspector> element.

import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit'
import type { PeerId } from '../../engine/core/ids.ts'
import { Inspection } from '../../services/inspector/inspection.ts'
import type { LoggedMessage } from '../../services/inspector/message-log.ts'
import { type InspectorSource, pairKey, sourceOfRoom } from '../../services/inspector/source.ts'
import type { RoomWithServices } from '../../services/join-room.ts'
import { JoinedRoomController } from '../room/joined-room-controller.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { LocalizeController } from '../shared/localize-controller.ts'
import { personColorStyles } from '../shared/person-colors.ts'
import { textAttribute } from '../shared/text-attribute.ts'
import { VisibilityController } from '../shared/visibility-controller.ts'
import { renderDetails } from './details.ts'
import { NetworkMap } from './map.ts'
import { renderMessages } from './message-table.ts'
import { Packets } from './packets.ts'
import { inspectorStyles } from './styles.ts'
import { renderTimeline } from './timeline.ts'
import { type Selection, shortId, type View, type ViewState } from './view.ts'

/** With more peers, the map takes some of the list's height. */
const roomyPeersMax = 6

/**
 * Shows a room's real connections, and the messages that this page sends and receives. It changes nothing in the room, and
 * captures messages only while it is in the document.
 *
 * @tag swarm-inspector
 * @csspart map
 * @csspart messages
 * @csspart card
 * @csspart timeline
 */
export class SwarmInspector extends LitElement {
  static override readonly styles = [baseStyles, personColorStyles, inspectorStyles]
  static override readonly properties = {
    room: { attribute: false },
    swarm: textAttribute,
    source: { attribute: false },
    timelinePeer: { attribute: false },
    isPaused: { attribute: false },
    isInBackground: { attribute: false },
  }

  /** The room to inspect, from `joinRoom`. Defaults to the room of a `<swarm-room>` in the same document or shadow root. */
  declare room: RoomWithServices | null
  /** The `swarm` of the page's activities to inspect instead of a room. */
  declare swarm: string
  /** Replaces `room` for a page that runs several peers, or that injects faults. A new object starts a new capture. @internal */
  declare source: InspectorSource | null
  /** Setting it opens the timeline of the link between this page's own peer and that one. @internal */
  declare timelinePeer: PeerId | null
  /** Changing it does what the Pause button does. @internal */
  declare isPaused: boolean
  /** Keeps capturing, but draws and measures nothing. @internal */
  declare isInBackground: boolean
  readonly #language = new LocalizeController(this)
  readonly #visibility = new VisibilityController(this)
  readonly #resizeObserver = new ResizeObserver(() => this.#measure())
  readonly #map = new NetworkMap(this)
  readonly #packets = new Packets()
  readonly #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')
  /** Messages and the card still name a peer that has left. */
  readonly #names = new Map<PeerId, string>()
  #inspection: Inspection | null = null
  #view: View | null = null
  #state: ViewState = {
    selection: null,
    filter: '',
    showsAddresses: false,
    side: [],
    isDrawing: false,
    pane: 'details',
    problem: '',
  }
  #size = { width: 0, height: 0 }
  #scale = 1
  /** The list was paused for a selected message, rather than by its button. */
  #isPausedBySelection = false
  #followsNewest = true
  #namedSwarm = new AbortController()

  constructor() {
    super()
    this.room = null
    this.swarm = ''
    this.source = null
    this.timelinePeer = null
    this.isPaused = false
    this.isInBackground = false
    new JoinedRoomController(this, 'room')
  }

  override connectedCallback(): void {
    super.connectedCallback()
    this.requestUpdate()
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#close()
  }

  protected override willUpdate(changes: PropertyValues): void {
    if (changes.has('swarm')) void this.#followSwarm()
    if (changes.has('room') || changes.has('source')) this.#close()
    const source =
      this.#inspection || !this.isConnected ? null : (this.source ?? (this.room && sourceOfRoom(this.room)))
    if (source)
      this.#inspection = new Inspection(source, {
        changed: () => this.requestUpdate(),
        captured: message => this.#animate(message),
      })
    if (changes.has('isInBackground') && this.isInBackground) this.#stopDrawing()
    if (changes.has('isPaused')) this.#inspection?.setPaused(this.isPaused)
    const self = this.#inspection?.source.rooms[0]?.self
    if (changes.has('timelinePeer') && this.timelinePeer !== null && self !== undefined)
      this.#select({ type: 'link', a: self, b: this.timelinePeer, showsTimeline: true })
    const rows = this.#find('.rows')
    if (rows?.clientHeight) this.#followsNewest = rows.scrollHeight - rows.scrollTop - rows.clientHeight < 8
    this.#view = this.#inspection && !this.isInBackground ? this.#viewOf(this.#inspection) : null
  }

  async #followSwarm(): Promise<void> {
    this.#namedSwarm.abort()
    if (this.swarm === '') return
    this.#namedSwarm = new AbortController()
    const { signal } = this.#namedSwarm
    const { followNamedSwarm } = await import('./named-swarm.ts')
    if (!signal.aborted) followNamedSwarm(this, this.#language, signal)
  }

  protected override render(): TemplateResult | typeof nothing {
    if (this.isInBackground) return nothing
    const { t } = this.#language
    const view = this.#view
    if (view === null) return html`<p class="waiting quiet">${t('Join a room to inspect its connections.')}</p>`
    const { selection, selectedLink, pane, members } = view
    const timeline =
      selection?.type === 'link' && selection.showsTimeline && selectedLink ? renderTimeline(view, selectedLink) : null
    const paneButton = (name: ViewState['pane'], label: string) =>
      html`<button type="button" aria-pressed=${pane === name} @click=${() => view.change({ pane: name })}>${label}</button>`
    return html`<div class="inspector shows-${pane} ${timeline ? 'timed' : ''} ${members.length > roomyPeersMax ? 'crowded' : ''}" @keydown=${this.#deselectOnEscape}>
      <div class="map" part="map">${this.#size.width > 0 ? this.#map.render(view, this.#size) : nothing}<div class="packets" aria-hidden="true"></div></div>
      ${timeline}
      <div class="panes">${paneButton('details', t('Details'))}${paneButton('messages', t('Messages'))}</div>
      ${renderDetails(view)}
      ${renderMessages(view)}
    </div>`
  }

  protected override updated(): void {
    const view = this.#view
    const map = this.#find('.map')
    const rows = this.#find('.rows')
    if (view === null || map === null || rows === null) return
    if (this.#size.width === 0) this.#resizeObserver.observe(map)
    if (this.#followsNewest && !view.inspection.isPaused) rows.scrollTop = rows.scrollHeight
    const { links, selectedLink, focus } = view
    const labeled = links.filter(({ a, b }) => view.members.length <= 4 || a === focus || b === focus)
    view.inspection.measure(this.#visibility.isVisible ? [...(selectedLink ? [selectedLink] : []), ...labeled] : [])
  }

  #viewOf(inspection: Inspection): View {
    const { t } = this.#language
    const { source } = inspection
    const network = source.view(t)
    const { selection } = this.#state
    for (const { id, name } of network.members) this.#names.set(id, name)
    const preferred = [
      selection?.type === 'peer' && selection.id,
      selection?.type === 'link' && selection.a,
      source.rooms[0]?.self,
    ]
    const ids = network.members.map(({ id }) => id)
    const selectedKey = selection?.type === 'link' ? pairKey(selection.a, selection.b) : null
    return {
      ...network,
      ...this.#state,
      t,
      inspection,
      faults: source.faults,
      selectedLink: network.links.find(({ a, b }) => pairKey(a, b) === selectedKey),
      focus: preferred.flatMap(wanted => ids.filter(id => id === wanted))[0] ?? ids[0],
      nameOf: id => this.#names.get(id) ?? shortId(id),
      hueOf: id => `hue-${network.members.find(member => member.id === id)?.color ?? 'none'}`,
      change: changes => this.#change(changes),
      select: (selected, movesFocus) => this.#select(selected, movesFocus),
      tryFault: inject => this.#tryFault(inject),
    }
  }

  #change(changes: Partial<ViewState>): void {
    this.#state = { ...this.#state, ...changes }
    this.requestUpdate()
  }

  #select(selection: Selection | null, movesFocus = false): void {
    const inspection = this.#inspection
    // New messages would push the selected one out of sight.
    if (selection?.type === 'message' && inspection?.isPaused === false) {
      this.#isPausedBySelection = true
      inspection.setPaused(true)
    } else if (selection?.type !== 'message' && this.#isPausedBySelection) {
      this.#isPausedBySelection = false
      inspection?.setPaused(false)
    }
    const isBack = selection === null && this.#state.selection?.type === 'message'
    this.#change({ selection, problem: '', pane: isBack ? 'messages' : 'details' })
    void this.updateComplete.then(() => {
      const bytes = this.#find('.bytes')
      if (bytes !== null) bytes.scrollTop = (this.#find('mark')?.offsetTop ?? 0) - bytes.clientHeight / 3
      // A narrow inspector hides the list behind the card.
      const hasLostFocus =
        selection?.type === 'message' && selection.field === undefined && !this.#find('.rows')?.clientHeight
      const targets = ['.timeline h3', '.card h3', '.panes [aria-pressed="true"]'].map(selector => this.#find(selector))
      if (movesFocus || hasLostFocus) targets.find(target => target?.clientHeight)?.focus()
    })
  }

  #tryFault(inject: () => void): void {
    try {
      inject()
      this.#change({ problem: '' })
    } catch (error) {
      console.warn(error)
      this.#change({ problem: this.#language.t('Too many links have faults. Heal the network first.') })
    }
  }

  readonly #deselectOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || this.#state.selection === null) return
    event.preventDefault()
    this.#select(null, (event.target as Element).closest('.card, .timeline') !== null)
  }

  #animate(message: LoggedMessage): void {
    const view = this.#view
    const { layout } = this.#map
    const layer = this.#find('.packets')
    const isSeen = this.#visibility.isVisible && !document.hidden && !this.#find('.timed')
    if (view === null || layout === null || layer === null || !isSeen || this.#reducedMotion.matches) return
    for (const to of message.to === null ? layout.peers.keys() : [message.to]) {
      const delayMs = view.faults?.active.impairmentOf(message.from, to).highMs ?? 0
      this.#packets.launch(layer, message, to, { layout, scale: this.#scale, hue: view.hueOf(message.from), delayMs })
    }
  }

  #measure(): void {
    const map = this.#find('.map')
    if (!map?.clientWidth) return // The timeline covers it.
    this.#scale = Number.parseFloat(getComputedStyle(map).fontSize) / 16 || 1
    this.#size = {
      width: Math.round(map.clientWidth / this.#scale),
      height: Math.round(map.clientHeight / this.#scale),
    }
    this.requestUpdate()
  }

  #find(selector: string): HTMLElement | null {
    return this.renderRoot?.querySelector(selector) ?? null
  }

  #close(): void {
    this.#inspection?.close()
    this.#inspection = null
    this.#names.clear()
    this.#stopDrawing()
  }

  #stopDrawing(): void {
    if (this.#isPausedBySelection) this.#inspection?.setPaused(false)
    this.#inspection?.measure([])
    this.#isPausedBySelection = false
    this.#followsNewest = true
    this.#state = { ...this.#state, selection: null }
    this.#packets.clear()
    this.#resizeObserver.disconnect()
    this.#size = { width: 0, height: 0 }
  }
}
