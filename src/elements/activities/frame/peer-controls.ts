// The controls around a card: which of this page's peers it operates, and whether that peer is online.

import { html, nothing, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import { repeat } from 'lit/directives/repeat.js'
import type { CardContext } from '../../../services/activities/scene.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import type { LocalPeer } from '../../../services/page/swarm-members.ts'
import { peersPerWindowMax } from '../../room/windows.ts'

/** More chips would take a third row from the card. */
const chipsMax = 7

export interface PeerControls extends CardContext {
  readonly swarm: PageSwarm
  readonly selected: LocalPeer
  select(peer: LocalPeer): void
}

export function renderChips({ t, swarm, peers, selected, select }: PeerControls): TemplateResult {
  const renderChip = (peer: LocalPeer) =>
    html`<button type="button" class="hue-${peer.color} ${peer.isOnline ? '' : 'offline'}" aria-pressed=${peer === selected}
      @click=${() => select(peer)}>${peers.nameOf(peer.id)}</button>`
  const renderList = () =>
    html`<select aria-label=${t('Peer')} @change=${({ target }: Event) => select(swarm.peers[(target as HTMLSelectElement).selectedIndex]!)}>
      ${swarm.peers.map(peer => html`<option .selected=${live(peer === selected)}>${peers.nameOf(peer.id)}</option>`)}
    </select>`
  // A page that shows the windows can hide the `few` chips, for which the windows always have room.
  return html`<div class="chips" part="chips ${swarm.peers.length <= peersPerWindowMax ? 'few' : ''}" role="group" aria-label=${t('Peers on this page')}>
    ${swarm.peers.length > chipsMax ? renderList() : repeat(swarm.peers, peer => peer, renderChip)}
    ${swarm.pageRoom === null ? nothing : html`<button type="button" aria-label=${t('Add a peer')} title=${t('Add a peer')} ?disabled=${!swarm.canAddPeer} @click=${() => swarm.addPeer()}>+</button>`}
  </div>`
}

export function renderPresence({ t, swarm, peers, selected }: PeerControls): TemplateResult {
  const close = ({ target }: Event) => {
    ;(target as HTMLElement).parentElement!.querySelector('button')!.focus({ preventScroll: true })
    swarm.closePeer(selected)
  }
  return html`<div class="presence row">
    <button type="button" class="plain" @click=${() => swarm.setOnline(selected, !selected.isOnline)}>${selected.isOnline ? t('Go offline') : t('Reconnect')}</button>
    ${selected.isVisitor ? html`<span class="quiet">${t('This tab’s peer')}</span>` : html`<button type="button" class="plain" @click=${close}>${t('Close {name}', { name: peers.nameOf(selected.id) })}</button>`}
  </div>`
}
