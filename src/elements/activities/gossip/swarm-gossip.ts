// The <swarm-gossip> element. A message spreads within milliseconds, so the whole widget follows a slow-motion replay: a
// peer's node and card show the message when the replayed copy arrives.

import { css, html, nothing, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { GossipSession } from '../../../services/gossip/gossip-session.ts'
import { fanoutMax, type GossipCopy, type GossipSettings, type GossipStatus } from '../../../services/gossip/status.ts'
import type { LocalPeer, SwarmMember } from '../../../services/page/swarm-members.ts'
import type { Annotation, LinkStyle } from '../swarm/graph.ts'
import { statusesOf } from '../swarm/group-statuses.ts'
import type { SwarmMessage } from '../swarm/message-replay.ts'
import { SwarmWidget } from '../swarm/swarm-widget.ts'
import { type CaptionContext, hopCaption, introCaption, resultCaption, shareClock } from './captions.ts'
import { type Arrival, groupByHop, type Spread, traceSpread } from './spread.ts'

/** Long enough for the other tabs' statuses to arrive, so that each hop is animated in one piece. */
const collectMs = 250

const styles = css`
  fieldset.row { column-gap: var(--space-3); margin: 0; padding: 0; border: 0; }
  label { display: flex; gap: var(--space-1); align-items: center; min-block-size: 1.75rem; white-space: nowrap; }
  input[type='radio'] { margin: 0; }
  input[type='range'] { inline-size: 6rem; }
  .received { min-block-size: 1.5em; }
  .caption { min-block-size: 4.5em; }
`

/**
 * Spreads a message through the page's swarm and replays it hop by hop, by rumor mongering or over libp2p's gossipsub.
 *
 * @tag swarm-gossip
 * @slot - Content to show at the bottom of the widget.
 * @csspart caption
 * @csspart graph
 * @csspart peer
 * @csspart status
 * @csspart widget
 */
export class SwarmGossip extends SwarmWidget<GossipSession> {
  static override readonly styles = [SwarmWidget.styles, styles]

  protected readonly kind = 'gossip'
  #statuses: ReadonlyMap<PeerId, GossipStatus> = new Map()
  #newest: { readonly id: string; readonly text: string; readonly spread: Spread } | null = null
  /** The copies of the newest message that have been handed to the replay. */
  readonly #replayed = new Map<SwarmMessage, Arrival>()
  #settingsVersion = 0
  #showsIntro = true
  #collectTimer: ReturnType<typeof setTimeout> | null = null

  protected async openSession({ room }: LocalPeer, signal: AbortSignal): Promise<GossipSession> {
    const { GossipSession } = await import('../../../services/gossip/gossip-session.ts')
    signal.throwIfAborted()
    const session = new GossipSession(room)
    signal.addEventListener('abort', () => void session.group.leave())
    session.group.on('change', () => {
      this.#collectTimer ??= setTimeout(() => {
        this.#collectTimer = null
        this.#collect()
      }, collectMs)
    })
    return session
  }

  protected override renderControls(): TemplateResult {
    const { t } = this
    const { router, fanout } = this.#settings
    const routers = [
      ['rumors', t('Rumor mongering')],
      ['gossipsub', 'libp2p gossipsub'],
    ] as const
    const setFanout = (event: Event) => this.#configure({ fanout: (event.target as HTMLInputElement).valueAsNumber })
    return html`<fieldset class="row small" aria-label=${t('Protocol')}>
        ${routers.map(
          ([value, name]) =>
            html`<label><input type="radio" name="router" .checked=${live(router === value)} @change=${() => this.#configure({ router: value })}>${name}</label>`,
        )}
      </fieldset>
      <label class="small">
        ${router === 'gossipsub' ? t('Mesh degree') : t('Fanout')}
        <input type="range" min="1" max=${fanoutMax} .value=${live(String(fanout))} @input=${setFanout}>
        <b class="number" aria-hidden="true">${fanout}</b>
      </label>`
  }

  protected renderPeer(session: GossipSession, { id, name, isVisitor }: LocalPeer): TemplateResult {
    const { t } = this
    const send = (event: SubmitEvent) => {
      event.preventDefault()
      void session.send((event.target as HTMLFormElement).querySelector('input')!.value)
      this.#collect() // The message shows at its author without delay.
    }
    // With the same text every time, a peer that missed a message would look as if it had received it.
    const number = session.sentCount + 1
    const suggestion =
      number === 1 ? t('Hello from {name}!', { name }) : t('Message {number} from {name}', { number, name })
    return html`<form class="row" @submit=${send}>
        <input aria-label=${t('Message')} required maxlength="60" autocomplete="off" value=${suggestion}>
        <button class=${isVisitor ? 'primary' : ''}>${t('Spread')}</button>
      </form>
      <p class="received small">${this.#renderReceived(session, id)}</p>
      ${session.error === null ? nothing : html`<p class="problem small" role="alert">${t('Gossipsub failed: {reason}', { reason: session.error })}</p>`}`
  }

  #renderReceived({ messages }: GossipSession, peer: PeerId): TemplateResult {
    const { t } = this
    const newestId = this.#newest?.id ?? ''
    const shown = messages
      .map(message => (message.id === newestId ? { ...message, copies: this.#shownCopies(peer) } : message))
      .filter(({ id, copies }) => id <= newestId && copies.length > 0)
    const last = shown.at(-1)
    if (last === undefined) return html`<span class="quiet">${t('No messages yet')}</span>`
    const { from, via } = last.copies[0]!
    const name = from === null ? '' : this.nameOf(from)
    const source = via === 'anti-entropy' ? t('from {name}, by anti-entropy', { name }) : t('from {name}', { name })
    const details = [
      from === null ? t('started here') : source,
      last.copies.length > 1 ? this.#duplicatesText(last.copies) : '',
      shown.length > 1 ? t('{count} older', { count: shown.length - 1 }) : '',
    ]
    return html`<b>${last.text}</b> <span class="quiet">${details.filter(Boolean).join(' · ')}</span>`
  }

  protected renderCaption(): string {
    const context: CaptionContext = {
      t: this.t,
      settings: this.#settings,
      members: this.participants,
      listOf: peers => this.namesOf(peers),
      departuresText: peers => this.departuresText(peers),
    }
    if (this.#newest === null || this.#showsIntro) return introCaption(context)
    const { text, spread } = this.#newest
    const playing = this.pendingSteps[0]?.map(message => this.#replayed.get(message)!)
    if (playing !== undefined) return hopCaption(playing, context)
    if (this.#collectTimer !== null && spread.holders.size === 1) return this.t('Sending…')
    return resultCaption(text, spread, context)
  }

  protected override annotate({ id }: SwarmMember): Annotation {
    const copies = this.#showsIntro ? [] : this.#shownCopies(id)
    if (copies.length === 0) return {}
    return { mark: 'done', lines: copies.length > 1 ? [this.#duplicatesText(copies)] : [] }
  }

  protected override showsLink(a: PeerId, b: PeerId): LinkStyle {
    const isInMesh = this.#statuses.get(a)?.mesh.includes(b) || this.#statuses.get(b)?.mesh.includes(a)
    return isInMesh && this.#settings.router === 'gossipsub' ? 'strong' : 'normal'
  }

  get #settings(): GossipSettings {
    const all = [...this.sessions.values()].map(({ settings }) => settings)
    return all.reduce((newest, settings) => (settings.version > newest.version ? settings : newest))
  }

  #duplicatesText({ length }: readonly GossipCopy[]): string {
    return this.t('{count, plural, one {# duplicate} other {# duplicates}}', { count: length - 1 })
  }

  /** A peer's copies of the newest message, without those that the replay has yet to deliver. */
  #shownCopies(peer: PeerId): readonly GossipCopy[] {
    const newest = this.#statuses.get(peer)?.newest
    if (!newest || newest.id !== this.#newest?.id) return []
    const pending = this.pendingSteps.flat().map(message => this.#replayed.get(message)!)
    const indexes = pending.filter(({ to }) => to === peer).map(({ index }) => index)
    return indexes.includes(0) ? [] : newest.copies.filter((_, index) => !indexes.includes(index))
  }

  /** The controls belong to the page, so they also apply to local peers that are offline. */
  #configure(changes: Partial<GossipSettings>): void {
    const settings = { ...this.#settings, ...changes }
    const [first, ...others] = this.sessions.values()
    first!.configure(settings)
    for (const session of others) session.adopt(first!.settings)
    this.#collect()
  }

  /** Takes a snapshot of what the peers have reported, and replays the copies that are new. */
  #collect(): void {
    this.requestUpdate()
    const sessions = [...this.sessions.values()]
    if (sessions.length === 0) return
    this.#statuses = statusesOf(sessions.map(({ group }) => group))
    const newest = sessions
      .flatMap(({ messages }) => messages.slice(-1))
      .sort((left, right) => (left.id < right.id ? -1 : 1))
      .at(-1)
    if (this.#settings.version !== this.#settingsVersion) {
      this.#settingsVersion = this.#settings.version
      this.#showsIntro = true
      this.showMessages([])
    }
    if (newest?.id !== this.#newest?.id) {
      this.#showsIntro = false
      this.#replayed.clear()
      this.showMessages([])
    }
    this.#newest = newest ? { ...newest, spread: traceSpread(newest.id, this.#statuses) } : null
    const keyOf = ({ from, to, index, sinceAuthorMs }: Arrival) => `${from} ${to} ${index} ${sinceAuthorMs}`
    const replayed = new Set([...this.#replayed.values()].map(keyOf))
    const added = this.#newest?.spread.arrivals.filter(arrival => !replayed.has(keyOf(arrival))) ?? []
    if (added.length === 0) return
    this.#showsIntro = false
    const steps = groupByHop(added).map(arrivals => arrivals.map(arrival => this.#messageOf(arrival)))
    this.showMessages(steps, { append: true })
  }

  #messageOf(arrival: Arrival): SwarmMessage {
    const { t } = this
    const { from, to, via, index, sinceSenderMs } = arrival
    const labels = { push: 'push', gossipsub: 'publish', 'anti-entropy': t('anti-entropy') }
    const isTimed = via !== 'anti-entropy' && shareClock([from, to], this.members)
    const isDuplicate = index > 0
    const label = isDuplicate ? t('duplicate') : labels[via]
    const message = { from, to, label, isDuplicate, tookMs: isTimed ? sinceSenderMs : undefined }
    this.#replayed.set(message, arrival)
    return message
  }
}
