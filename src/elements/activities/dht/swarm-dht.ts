// The <swarm-dht> element. It follows the latest put or get of any peer, and shows the table from that key's point of view.

import { html, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { DhtSession } from '../../../services/dht/dht-session.ts'
import { type DhtCall, type DhtOperation, type DhtStatus, replicaCount } from '../../../services/dht/status.ts'
import type { LocalPeer, SwarmMember } from '../../../services/page/swarm-members.ts'
import { reachablePeers } from '../../../services/reachability.ts'
import type { Annotation } from '../swarm/graph.ts'
import { statusesOf } from '../swarm/group-statuses.ts'
import { SwarmWidget } from '../swarm/swarm-widget.ts'
import { outcomeText, replyText, shortHex, type Wording } from './captions.ts'
import { dhtStyles } from './styles.ts'

/** It is not translated, so that peers in different languages look up the same key. */
const exampleKey = 'exam'
const labelLengthMax = 10

/**
 * A Kademlia distributed hash table among the page's swarm. It shows IDs, XOR distances, k-buckets, lookups and replicas.
 *
 * @tag swarm-dht
 * @slot - Content to show at the bottom of the widget.
 * @csspart caption
 * @csspart graph
 * @csspart peer
 * @csspart status
 * @csspart widget
 */
export class SwarmDht extends SwarmWidget<DhtSession> {
  static override readonly styles = [SwarmWidget.styles, dhtStyles]

  protected readonly kind = 'dht'
  #statuses: ReadonlyMap<PeerId, DhtStatus> = new Map()
  #latest: { readonly caller: PeerId; readonly operation: DhtOperation } | null = null
  /** The calls of the latest operation, grouped as they are replayed. */
  #steps: readonly (readonly DhtCall[])[] = []

  protected async openSession({ room }: LocalPeer, signal: AbortSignal): Promise<DhtSession> {
    const { DhtSession } = await import('../../../services/dht/dht-session.ts')
    signal.throwIfAborted()
    const session = new DhtSession(room)
    signal.addEventListener('abort', () => void session.group.leave())
    session.group.on('change', () => this.#collect())
    return session
  }

  protected renderPeer(session: DhtSession, { isVisitor }: LocalPeer): TemplateResult {
    const { t } = this
    const run = (event: SubmitEvent) => {
      event.preventDefault()
      const [key, value] = (event.target as HTMLFormElement).querySelectorAll('input')
      const isPut = (event.submitter as HTMLButtonElement | null)?.value === 'put'
      void (isPut ? session.put(key!.value, value!.value) : session.get(key!.value))
      this.requestUpdate()
    }
    // Enter would otherwise press the first button, and overwrite a value that the visitor only wanted to read.
    const getOnEnter = (event: KeyboardEvent) => {
      if (event.key !== 'Enter' || event.isComposing) return
      event.preventDefault()
      const { form } = event.target as HTMLInputElement
      form!.requestSubmit(form!.querySelector<HTMLButtonElement>('[value=get]'))
    }
    const primary = !isVisitor ? null : this.#latest?.operation.value == null ? 'put' : 'get'
    return html`<form class="row" @submit=${run}>
        <input name="key" aria-label=${t('Key')} placeholder=${t('Key')} required maxlength="20" autocomplete="off" value=${exampleKey} @keydown=${getOnEnter}>
        <input name="value" aria-label=${t('Value')} placeholder=${t('Value')} maxlength="60" autocomplete="off" value=${t('Friday 10:00')}>
        <button value="put" class=${primary === 'put' ? 'primary' : ''}>Put</button>
        <button value="get" class=${primary === 'get' ? 'primary' : ''}>Get</button>
      </form>
      <p class="activity small">${this.#renderActivity(session)}</p>`
  }

  #renderActivity(session: DhtSession): TemplateResult | string {
    const { t } = this
    if (session.isBusy) return t('Looking up…')
    const { self, status } = session.group
    const stored = status.keys.map(key => `${key} = ${session.storedValue(key)}`).join(', ')
    return html`${self === this.#latest?.caller ? html`<b>${outcomeText(this.#latest.operation, self, this.#wording)}</b>` : nothing}
      <span class="quiet">${stored === '' ? t('Stores no replicas') : t('Stores {values}', { values: stored })}</span>`
  }

  protected renderCaption(): string {
    const { t } = this
    const wording = this.#wording
    const closest = this.#byDistance.slice(0, replicaCount)
    const values = { key: this.#key, id: shortHex(this.#visitor.idOf(this.#key)), names: wording.listOf(closest) }
    const placement = t('“{key}” hashes to {id}. Closest by XOR distance: {names}.', values)
    if (this.#latest === null) return `${placement} ${t('Press Put to store a replica on each of them.')}`
    const { caller, operation } = this.#latest
    const playing = this.#steps[this.#steps.length - this.pendingSteps.length]
    if (playing !== undefined) {
      const { type, to } = playing[0]!
      const [from, names] = [this.nameOf(caller), wording.listOf(playing.map(({ to }) => to))]
      if (type === 'STORE')
        return t('The lookup has found the closest peers, so {from} sends STORE to {names}.', { from, names })
      const request = t('{from} sends FIND_VALUE to {name}, the closest peer that it knows and has not asked yet.', {
        from,
        name: this.nameOf(to),
      })
      return `${request} ${t('Result: {reply}.', { reply: replyText(playing[0]!, wording) })}`
    }
    const sentences = [
      placement,
      outcomeText(operation, caller, wording),
      this.departuresText([caller, ...operation.calls.map(({ to }) => to)]),
      this.#oldCopiesText(),
      operation.value === null ? '' : this.#suggestionAfter(operation),
    ]
    return sentences.filter(Boolean).join(' ')
  }

  #oldCopiesText(): string {
    const holders = this.#byDistance.filter(peer => this.#hasOldCopy(peer))
    if (holders.length === 0) return ''
    return this.t(
      'The replicas moved when closer peers joined. {count, plural, one {{names} keeps an old copy until it expires.} other {{names} keep old copies until they expire.}}',
      { count: holders.length, names: this.namesOf(holders) },
    )
  }

  /** Suggests only what the visitor can do: a page has close buttons just for its own extra peers. */
  #suggestionAfter({ type }: DhtOperation): string {
    const { t } = this
    const holders = this.members.filter(({ id, isOnline }) => isOnline && this.#hasReplica(id))
    if (holders.length === 0) return t('No online peer has a replica now.')
    if (type === 'put') return t('Now press Get on any peer.')
    const current = holders.filter(({ id }) => !this.#hasOldCopy(id))
    const local = current.find(({ place }) => place === 'page')
    if (local) return t('Close {name}, which has a replica, then press Get again.', { name: this.nameOf(local.id) })
    const remote = current.find(({ place }) => place !== 'you')
    if (remote) {
      const name = this.nameOf(remote.id)
      return t('Switch to {host}’s tab and take {name} offline, then press Get again.', {
        host: remote.host || name,
        name,
      })
    }
    return holders.length === 1 ? t('Add a peer, and watch it receive a replica.') : ''
  }

  protected override annotate({ id }: SwarmMember): Annotation {
    const lines = [`ID ${shortHex(this.#visitor.idOf(id))}`]
    if (!this.#hasReplica(id)) return { lines }
    if (this.#hasOldCopy(id)) return { lines: [...lines, this.t('old copy')] }
    const characters = [...this.#key]
    const key = characters.length > labelLengthMax ? `${characters.slice(0, labelLengthMax).join('')}…` : this.#key
    return { mark: 'done', lines: [...lines, this.t('stores “{key}”', { key })] }
  }

  protected override renderDetails(): TemplateResult {
    return html`<div class="details">${this.#renderDistances()}${this.#renderBuckets()}</div>`
  }

  #renderDistances(): TemplateResult {
    const { t } = this
    const [visitor, key] = [this.#visitor, this.#key]
    return html`<div>
      <table>
        <caption>${t('Distance to “{key}” ({id})', { key, id: shortHex(visitor.idOf(key)) })}</caption>
        ${renderHeader([t('Peer'), 'ID', t('XOR distance'), t('Replica')])}
        ${this.#byDistance.map(
          peer => html`<tr><th scope="row">${this.nameOf(peer)}</th>
            <td><code>${shortHex(visitor.idOf(peer))}</code></td>
            <td><code>${shortHex(visitor.distance(peer, key))}</code></td>
            <td>${this.#hasOldCopy(peer) ? t('old copy') : this.#hasReplica(peer) ? t('yes') : ''}</td></tr>`,
        )}
      </table>
      <p class="quiet">${t('The {count} closest peers store the value. IDs show their first 16 bits.', { count: replicaCount })}</p>
    </div>`
  }

  #renderBuckets(): TemplateResult {
    const { t } = this
    const visitor = this.#visitor
    const bitsOf = (peer: PeerId) => visitor.idOf(peer).toString(2).padStart(32, '0')
    return html`<div>
      <table>
        <caption>${t('Your k-buckets (ID {bits}…)', { bits: bitsOf(visitor.group.self).slice(0, 8) })}</caption>
        ${renderHeader([t('ID prefix'), t('Contact'), t('Left out')])}
        ${visitor.buckets.map(({ prefixLength, contacts }) => {
          const prefix = bitsOf(contacts[0]!).slice(0, prefixLength + 1)
          const others = reachablePeers(visitor.group).filter(
            peer => !contacts.includes(peer) && bitsOf(peer).startsWith(prefix),
          )
          return html`<tr><th scope="row"><code>${prefix}…</code></th>
            <td>${this.#wording.listOf(contacts)}</td><td class="quiet">${this.#wording.listOf(others)}</td></tr>`
        })}
      </table>
      <p class="quiet">${t('Each bucket holds only k = 1 contact here, so lookups reach the other peers by referral. Real networks use k = 8 to 20.')}</p>
    </div>`
  }

  protected override renderOverview(): TemplateResult | typeof nothing {
    const { t } = this
    if (this.#latest === null || this.#latest.operation.calls.length === 0) return nothing
    const { caller, operation } = this.#latest
    return html`<table>
      <caption>${t('Lookup path from {name}', { name: this.nameOf(caller) })}</caption>
      ${renderHeader([t('Hop'), t('Request'), t('Result'), 'ms'])}
      ${operation.calls.map(
        call => html`<tr><td>${call.type === 'STORE' ? '' : call.hop}</td>
          <td>${call.type} → ${this.nameOf(call.to)}</td>
          <td>${replyText(call, this.#wording)}</td><td class="number">${call.tookMs}</td></tr>`,
      )}
    </table>`
  }

  get #visitor(): DhtSession {
    return this.sessions.values().next().value!
  }

  get #key(): string {
    return this.#latest?.operation.key ?? exampleKey
  }

  /** The online peers, starting with the closest to the key. */
  get #byDistance(): PeerId[] {
    const [visitor, key] = [this.#visitor, this.#key]
    const online = [...this.sessions].filter(([{ isOnline }]) => isOnline).map(([, { group }]) => group)
    const peers = new Set(online.flatMap(group => [group.self, ...reachablePeers(group)]))
    return [...(peers.size > 0 ? peers : [visitor.group.self])].sort(
      (left, right) => visitor.distance(left, key) - visitor.distance(right, key),
    )
  }

  get #wording(): Wording {
    return { t: this.t, listOf: peers => this.namesOf(peers) }
  }

  #hasReplica(peer: PeerId): boolean {
    return this.#statuses.get(peer)?.keys.includes(this.#key) ?? false
  }

  #hasOldCopy(peer: PeerId): boolean {
    return this.#hasReplica(peer) && this.#byDistance.indexOf(peer) >= replicaCount
  }

  #collect(): void {
    this.requestUpdate()
    this.#statuses = statusesOf([...this.sessions.values()].map(({ group }) => group))
    const before = this.#latest
    for (const [caller, { operation }] of this.#statuses)
      if (operation !== null && operation.sequence > (this.#latest?.operation.sequence ?? -1))
        this.#latest = { caller, operation }
    if (this.#latest === before) return
    const { caller, operation } = this.#latest!
    const lookups = operation.calls.filter(({ type }) => type === 'FIND_VALUE').map(call => [call])
    this.#steps = [...lookups, operation.calls.filter(({ type }) => type === 'STORE')].filter(step => step.length > 0)
    const messageOf = ({ type, to, tookMs }: DhtCall) => ({
      from: caller,
      to,
      label: type,
      tookMs: tookMs ?? undefined,
    })
    this.showMessages(this.#steps.map(step => step.map(messageOf)))
  }
}

const renderHeader = (titles: readonly string[]): TemplateResult =>
  html`<tr>${titles.map(title => html`<th scope="col">${title}</th>`)}</tr>`
