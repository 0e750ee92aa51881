// Draws where the peers run: a small window for each tab or device, with its peers inside.

import { css, html, nothing, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Translator } from '../../locales/translator.ts'
import type { NetworkView } from '../../services/inspector/source.ts'
import type { PageSwarm } from '../../services/page/swarm.ts'
import type { SwarmMember, SwarmView } from '../../services/page/swarm-members.ts'
import { windowTitle } from '../../services/page/windows.ts'
import { personColorStyles } from '../shared/person-colors.ts'

/** More would crowd out whatever is next to the windows. */
export const peersPerWindowMax = 4
const windowsMax = 8

export const windowsStyles = css`
  ${personColorStyles}
  .windows { display: flex; gap: 0.5em; min-inline-size: 0; margin: -3px; padding: 3px; overflow-x: auto; list-style: none; scrollbar-width: thin; }
  .window { flex: none; position: relative; display: grid; grid-template-rows: 1.6em 1fr; min-inline-size: 4.25em; block-size: 4.6em; overflow: hidden; border: 1px solid var(--field); border-radius: var(--radius-control); background: var(--ground); }
  .window > b { padding-inline: 0.6em; border-block-end: 1px solid var(--line); background: var(--raised); font-size: var(--small); line-height: 1.8; white-space: nowrap; }
  .window > div { display: flex; gap: 0.35em; align-items: center; justify-content: center; padding-inline: 0.5em; }
  .window.here { border-color: var(--ink); box-shadow: 0 0 0 1px var(--ink); }
  .window:is(.phone, .tablet).device { border-radius: 1em; }
  .window.closed { border-style: dashed; }
  .window.closed > b { background: none; color: var(--quiet); font-weight: 400; }
  .window .peer, .window button.peer:hover:not(:disabled) {
    display: block;
    min-inline-size: 2.85em;
    max-inline-size: 7em;
    min-block-size: 0;
    padding: 0 0.35em;
    overflow: hidden;
    border: 1px solid var(--hue);
    border-radius: var(--radius-round);
    background: var(--hue);
    color: var(--on-hue);
    font-size: calc(0.75 * var(--text));
    font-weight: 700;
    line-height: 2.7;
    text-align: center;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .window .peer.offline, .window button.peer.offline:hover:not(:disabled) { border-style: dashed; background: none; color: var(--ink); }
  .window .peer[aria-pressed='true']:not(:only-child) { box-shadow: 0 0 0 1.5px var(--ground), 0 0 0 3px var(--ink); }
  @media (width < 40rem) {
    .window .peer, .window button.peer:hover:not(:disabled) { min-inline-size: 2.5em; line-height: 2.3; }
  }
`

export interface WindowsOptions {
  readonly t: Translator
  /** Makes the peers of this tab selectable. */
  readonly selection?: { readonly selected: PeerId | undefined; select(peer: PeerId): void }
  /** Follows each peer's name. The windows then list every peer, however many there are. */
  readonly detailsOf?: (member: SwarmMember) => unknown
  /** Further list items, such as the windows of closed tabs. */
  readonly after?: unknown
}

export function renderWindows(
  { members, windows }: SwarmView,
  { t, selection, detailsOf, after }: WindowsOptions,
): TemplateResult {
  const renderPeer = ({ id, name, color, place, isOnline }: SwarmMember) => {
    const classes = `peer hue-${color} ${isOnline ? '' : 'offline'}`
    const content = html`${name || t('Guest')}${isOnline ? nothing : html`<span class="unseen">, ${t('offline')}</span>`}`
    return selection !== undefined && (place === 'you' || place === 'page')
      ? html`<button type="button" class=${classes} aria-pressed=${id === selection.selected} @click=${() => selection.select(id)}>${content}</button>`
      : html`<span class=${classes}>${content}</span>`
  }
  const renderMember = (member: SwarmMember) =>
    detailsOf ? html`<span class="member">${renderPeer(member)} ${detailsOf(member)}</span>` : renderPeer(member)
  const shownWindows = detailsOf ? windows : windows.slice(0, windowsMax)
  const renderWindow = (window: SwarmView['windows'][number]) => {
    const peers = members.filter(member => member.window?.key === window.key)
    const shown = detailsOf || peers.length <= peersPerWindowMax ? peers : peers.slice(0, peersPerWindowMax - 1)
    return html`<li class="window ${window.place} ${window.device}" part="window"><b>${windowTitle(window, t)}</b>
      <div>${repeat(shown, ({ id }) => id, renderMember)}${renderRest(peers.length - shown.length)}</div></li>`
  }
  return html`<ul class="windows" aria-label=${t('Where the peers run')}>
    ${repeat(shownWindows, ({ key }) => key, renderWindow)}
    ${windows.length > shownWindows.length ? html`<li class="window"><b>${t('More')}</b><div>${renderRest(windows.length - windowsMax)}</div></li>` : nothing}
    ${after}
  </ul>`
}

const renderRest = (count: number) => (count === 0 ? nothing : html`<span class="quiet">+${count}</span>`)

/** The same windows, for <swarm-inspector>. */
export function networkViewOf(swarm: PageSwarm, t: Translator): NetworkView {
  const { members, windows, links } = swarm.view
  return {
    members: members.map(member => ({ ...member, name: swarm.nameOf(member.id) || t('Guest') })),
    windows: windows.map(window => ({
      title: windowTitle(window, t),
      peers: members.filter(member => member.window?.key === window.key).map(({ id }) => id),
      isOwn: window.place === 'here',
    })),
    links: links.map(({ a, b, route }) => ({ a, b, route })),
  }
}
