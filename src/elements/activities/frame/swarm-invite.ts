// The <swarm-invite> element.

import { css, html, LitElement, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { BrowserPeer } from '../../../services/page/browser-peers.ts'
import { canOpenTab, openTab } from '../../../services/page/browser-tabs.ts'
import type { PageRoom } from '../../../services/page/page-room.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import type { SwarmView } from '../../../services/page/swarm-members.ts'
import { ConnectionNotice, connectionNoticeStyles } from '../../room/connection-notice.ts'
import {
  renderAnotherTab,
  renderInvitation,
  renderOpenWindow,
  renderPublicServerConsent,
} from '../../room/invitation-view.ts'
import { renderWindows, windowsStyles } from '../../room/windows.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { textAttribute } from '../../shared/text-attribute.ts'
import { PageSwarmController } from './page-swarm-controller.ts'
import type { SwarmRequest } from './requested-swarm.ts'

/** The windows of tabs that closed longer ago would crowd out the others. */
const closedWindowsMax = 3

const styles = css`
  :host { container-type: normal; border: 0; border-radius: 0; background: none; box-shadow: none; overflow: visible; }
  .strip { display: flex; flex-wrap: wrap; gap: 0.5em; align-items: stretch; }
  .actions { flex: none; display: flex; gap: 0.5em; align-items: stretch; }
  .actions > button, .open > button { max-inline-size: 6.5em; min-block-size: 3em; padding-inline: 0.75em; font-size: var(--small); font-weight: 600; line-height: 1.25; }
  .actions > button { border: 1px dashed var(--field); }
  .open { display: flex; }
  .open > button { border-color: var(--ink); }
  .open > button:not(:last-child) { border-start-end-radius: 0; border-end-end-radius: 0; }
  .open > button + button { padding-inline: 0.5em; border-inline-start: 0; border-start-start-radius: 0; border-end-start-radius: 0; }
  .actions > .quiet { max-inline-size: 16em; font-size: var(--small); }
  .window button.reopen { min-block-size: 0; padding: 0 var(--space-1); border: 0; background: none; font-size: var(--small); line-height: 1.25; text-decoration: underline; }
  [part='consent'] { margin-block-start: var(--space-2); }
  .short { display: none; }
  @media (width < 40rem) {
    .actions > button, .open > button { padding-inline: 0.4em; }
    .open > button:not(:last-child) { border-radius: var(--radius-control); }
    .long, .open > button + button, .window.closed:not(:last-child) { display: none; }
    .short { display: block; }
  }
  .buttons { display: flex; flex-wrap: wrap; gap: var(--space-2); }
  .connection-notice { max-inline-size: 26rem; }
  dialog { padding: var(--space-4); border: 1px solid var(--line); border-radius: var(--radius-surface); background: var(--ground); color: inherit; }
  dialog[open] { display: grid; gap: var(--space-3); }
  dialog::backdrop { background: #0008; }
  h2 { font-size: var(--large); }
`

/**
 * Shows the page's swarm as it is: a window for each tab and device, with the peers that run there. One button opens another
 * tab, and one shows a link and a QR code for another device. Every activity offers this unless it has `no-invite`.
 *
 * @tag swarm-invite
 * @csspart button
 * @csspart consent
 * @csspart qr
 * @csspart strip
 * @csspart window
 */
export class SwarmInvite extends LitElement {
  static override readonly styles = [baseStyles, connectionNoticeStyles, windowsStyles, styles]
  static override readonly properties = {
    room: textAttribute,
    swarm: textAttribute,
    request: { attribute: false },
    tabOnly: { type: Boolean, attribute: 'tab-only' },
    isOpen: { state: true },
  }

  /** The `room` of the activities that these buttons belong to. */
  declare room: string
  /** The `swarm` of the activities that these buttons belong to. */
  declare swarm: string
  /** The swarm of the activity that shows this element. @internal */
  declare request: SwarmRequest | null
  /** Hides the "Invite a device" button. */
  declare tabOnly: boolean
  declare private isOpen: boolean
  readonly #language = new LocalizeController(this)
  readonly #connection = new PageSwarmController(this, this.#language)
  readonly #notice = new ConnectionNotice(this, () => (this.isOpen ? this.#connection.swarm?.peers[0]?.room : null))

  constructor() {
    super()
    this.room = this.swarm = ''
    this.request = null
    this.tabOnly = this.isOpen = false
  }

  protected override render(): TemplateResult {
    const { t } = this.#language
    const { swarm } = this.#connection
    const pageRoom = swarm?.pageRoom
    return html`<div class="strip" part="strip">
        ${swarm === null ? nothing : this.#renderWindows(swarm)}
        <div class="actions">
          ${this.#renderOpenTab(swarm)}
          ${this.tabOnly ? nothing : html`<button type="button" part="button" ?disabled=${swarm === null} aria-label=${t('Invite a device')} @click=${this.#invite}>${renderLabel(t('Invite a device'), t('Device'))}</button>`}
        </div>
      </div>
      ${pageRoom?.needsConsent && !this.tabOnly ? html`<div part="consent">${renderPublicServerConsent(pageRoom, t)}</div>` : nothing}
      <dialog aria-labelledby="title" @close=${() => (this.isOpen = false)}>
        <h2 id="title">${t('Invite a device')}</h2>
        ${pageRoom && this.isOpen ? this.#renderInvitation(pageRoom, swarm!.view) : nothing}
        <form method="dialog" class="buttons">
          <button part="button" autofocus>${t('Close')}</button>
          ${pageRoom?.isOwn && pageRoom.servers !== 'none' ? html`<button part="button" @click=${() => pageRoom.makePrivate()}>${t('Make the swarm private')}</button>` : nothing}
        </form>
      </dialog>`
  }

  #renderWindows(swarm: PageSwarm): TemplateResult {
    const { t } = this.#language
    const reopen = (peer: BrowserPeer) => {
      this.renderRoot.querySelector<HTMLElement>('.actions button')?.focus() // This button is about to go away.
      swarm.reopen(peer)
    }
    const renderClosed = (peer: BrowserPeer) =>
      html`<li class="window closed" part="window"><b>${t('Closed', {}, 'tab')}</b>
        <div><button type="button" class="reopen" @click=${() => reopen(peer)}>${t('Reopen {name}', { name: peer.name })}</button></div></li>`
    const selection = { selected: swarm.selected?.id, select: (id: PeerId) => swarm.select(id) }
    return renderWindows(swarm.view, {
      t,
      selection,
      after: swarm.lostPeers.slice(-closedWindowsMax).map(renderClosed),
    })
  }

  #renderOpenTab(swarm: PageSwarm | null): TemplateResult {
    const { t } = this.#language
    if (!canOpenTab()) return renderAnotherTab(() => location.href, t)
    // Until the swarm has loaded, the page's own address is the best guess.
    const open = (asWindow: boolean) => () =>
      swarm ? swarm.openTab({ asWindow }) : openTab(location.href, { asWindow })
    return html`<div class="open">
      <button type="button" part="button" aria-label=${t('Open a tab')} @click=${open(false)}>${renderLabel(t('Open a tab'), t('Tab', {}, 'browser'))}</button>
      ${renderOpenWindow(open(true), t)}
    </div>`
  }

  #renderInvitation(pageRoom: PageRoom, view: SwarmView): TemplateResult {
    const { t } = this.#language
    // Another tab may have made the swarm private while this dialog is open.
    if (!pageRoom.isShared) return html`<p>${t('The swarm is private to this browser.')}</p>`
    if (pageRoom.servers === 'none') return renderPublicServerConsent(pageRoom, t)
    const access = t(
      'Anyone with the link can join this swarm, and can read and change its messages, stored values, document, chains and votes.',
    )
    const count = view.members.filter(({ place }) => place === 'device').length
    return html`${renderInvitation(pageRoom.linkTo(), access, t)}${this.#notice.render()}
      <p role="status">${t('{count, plural, =0 {No other device has joined yet.} one {# peer has joined from another device.} other {# peers have joined from other devices.}}', { count })}</p>`
  }

  readonly #invite = (): void => {
    this.#connection.swarm!.pageRoom!.share()
    this.isOpen = true
    this.renderRoot.querySelector('dialog')!.showModal()
  }
}

/** A phone needs the room for the windows. */
const renderLabel = (long: string, short: string): TemplateResult =>
  html`+ <span class="long">${long}</span><span class="short">${short}</span>`
