// This base class holds what both blockchain widgets share: opening the run, wallets, balances and restarting.

import { html, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import { sleep } from '../../../network/async/sleep.ts'
import type { ChainSession, ChainSessionOptions } from '../../../services/chains/chain-session.ts'
import type { ClusterNode } from '../../../services/cluster/cluster.ts'
import type { LocalPeer } from '../../../services/page/swarm-members.ts'
import { loadElement } from '../../element-loaders.ts'
import type { SwarmMessage } from '../swarm/message-replay.ts'
import { SwarmWidget } from '../swarm/swarm-widget.ts'
import { chainStyles } from './styles.ts'

/** One block makes every peer on the page change within a few milliseconds. They share a redraw. */
const redrawDelayMs = 100
/**
 * Of two competing runs, one is discarded. So only the first visitor's peer creates a run, unless that takes too long.
 */
const startTimeoutMs = 5000

/** A protocol's own column in the table of balances. */
interface Column {
  readonly title: string
  cellOf(node: PeerId, peer: PeerId): string | number
}

export abstract class ChainWidget<Session extends ChainSession> extends SwarmWidget<Session> {
  static override readonly styles = [SwarmWidget.styles, chainStyles]

  #redrawTimer: ReturnType<typeof setTimeout> | undefined
  /** Keyed by link, so that blocks in quick succession share an arrow. */
  readonly #blockMessages = new Map<string, SwarmMessage>()

  protected abstract openChain(options: ChainSessionOptions): Promise<Session>

  protected async openSession({ room, isVisitor }: LocalPeer, signal: AbortSignal): Promise<Session> {
    if (isVisitor) await this.#waitForLocalPeers(room, signal)
    const isOpenElsewhere = this.participants.some(
      ({ place, isOnline }) => isOnline && (place === 'tab' || place === 'device'),
    )
    const opening = this.openChain({
      room,
      signal,
      discoveryMs: isVisitor ? (isOpenElsewhere ? startTimeoutMs : 500) : 3 * startTimeoutMs,
      isExpected: peer => this.participants.some(({ id, isOnline }) => id === peer && isOnline),
      isLocal: peer => this.swarm?.peers.some(({ id }) => id === peer) ?? false,
      onChange: () => this.#scheduleRedraw(),
      onBlockMessage: (from, to) => {
        if (this.#canDeliver(from, to)) this.#blockMessages.set(`${from} ${to}`, { from, to, label: this.t('block') })
        this.#scheduleRedraw()
      },
    })
    const [session] = await Promise.all([opening, loadElement('swarm-wallet')])
    session.cluster.on('warning', ({ subject, reason }) => console.warn(`${subject}: ${reason}`))
    return session
  }

  /** The session whose view of the chain the widget shows: the visitor's, unless that peer is offline. */
  protected get viewer(): Session {
    const sessions = [...this.sessions]
    return (sessions.find(([{ isOnline }]) => isOnline) ?? sessions[0]!)[1]
  }

  /** The name and color of the peer that runs a node. */
  protected ownerOf(node: string): { readonly name: string; readonly color: number | undefined } {
    const peer = this.viewer.peerOf(node)
    const color = this.members.find(({ id }) => id === peer)?.color
    return { name: peer === undefined ? '' : this.nameOf(peer), color }
  }

  protected renderWallet({ cluster, wallet, node }: Session): TemplateResult {
    if (node === undefined) return html`<p class="quiet">${this.t('Joining the chain…')}</p>`
    const present = this.#sorted(cluster.nodes).filter(({ peer }) => this.members.some(({ id }) => id === peer))
    const names = new Map(present.map(({ id, peer }) => [id, this.nameOf(peer)]))
    const element = html`<swarm-wallet compact .cluster=${cluster} .wallet=${wallet} .names=${names}></swarm-wallet>`
    return html`${keyed(cluster.manifest.id, element)}`
  }

  protected renderRestart({ isUrgent = false } = {}): TemplateResult {
    const { t, viewer } = this
    const { restartedFor } = viewer
    return html`<button type="button" class=${isUrgent ? 'primary' : ''} @click=${() => viewer.restart().catch(console.warn)}>${t('Restart the chain')}</button>
      <span class="small quiet" role="status">${restartedFor === null ? nothing : t('The chain restarted so that {name} could join.', { name: this.nameOf(restartedFor) })}</span>`
  }

  protected renderBalances(columns: readonly Column[]): TemplateResult | typeof nothing {
    const { t } = this
    const { cluster, wallet, node } = this.viewer
    if (node === undefined) return nothing
    const accounts = wallet.accountsIn(node)
    return html`<table class="balances number">
      <caption>${t('Balances according to {name}', { name: this.nameOf(cluster.self) })}</caption>
      <thead><tr>${[t('Peer'), t('Balance'), ...columns.map(({ title }) => title)].map(title => html`<th scope="col">${title}</th>`)}</tr></thead>
      <tbody>${this.#sorted(cluster.nodes).map(({ id, peer, isReachable, isReconnecting }) => {
        const { name, color } = this.ownerOf(id)
        return html`<tr>
          <th scope="row"><i class="dot hue-${color}"></i> ${isReachable ? name : isReconnecting ? t('{name} is reconnecting', { name }) : t('{name} (unreachable)', { name })}</th>
          <td>${accounts.find(({ owner }) => owner === id)?.amount ?? 0}</td>
          ${columns.map(({ cellOf }) => html`<td>${cellOf(id, peer)}</td>`)}
        </tr>`
      })}</tbody>
    </table>`
  }

  /** Only the peers that a run starts with get a share of its genesis block. */
  async #waitForLocalPeers(room: LocalPeer['room'], signal: AbortSignal): Promise<void> {
    const swarm = this.swarm!
    const isMissing = ({ id, isVisitor, isOnline }: LocalPeer) => isOnline && !isVisitor && !room.peers.has(id)
    const deadlineMs = performance.now() + startTimeoutMs
    while ((swarm.isStarting || swarm.peers.some(isMissing)) && performance.now() < deadlineMs && !signal.aborted)
      await sleep(50)
  }

  /** The run's nodes in the order of the graph and the cards, followed by those whose peer has left. */
  #sorted(nodes: readonly ClusterNode[]): ClusterNode[] {
    const ranks = new Map(this.members.map(({ id }, index) => [id, index]))
    return nodes.toSorted((a, b) => (ranks.get(a.peer) ?? ranks.size) - (ranks.get(b.peer) ?? ranks.size))
  }

  /** A node also sends to peers that it cannot reach. */
  #canDeliver(from: PeerId, to: PeerId): boolean {
    const isOnline = (peer: PeerId) => this.members.some(({ id, isOnline }) => id === peer && isOnline)
    return this.sessions.size > 0 && isOnline(from) && isOnline(to) && this.showsLink(from, to) !== 'cut'
  }

  #scheduleRedraw(): void {
    this.#redrawTimer ??= setTimeout(() => {
      const messages = [...this.#blockMessages.values()]
      this.#blockMessages.clear()
      this.#redrawTimer = undefined
      if (this.clientWidth === 0) return // The widget is hidden. The base class redraws it when its size changes.
      if (messages.length > 0) this.showMessages([messages])
      this.requestUpdate()
    }, redrawDelayMs)
  }
}
