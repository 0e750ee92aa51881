// The <swarm-invite> element.

import { css, html, LitElement, nothing, type TemplateResult } from 'lit'
import type { PageRoom } from '../../../services/page/page-room.ts'
import type { SwarmView } from '../../../services/page/swarm-members.ts'
import { ConnectionNotice, connectionNoticeStyles } from '../../room/connection-notice.ts'
import { renderAnotherTab, renderInvitation, renderPublicServerConsent } from '../../room/invitation-view.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { textAttribute } from '../../shared/text-attribute.ts'
import { PageSwarmController } from './page-swarm-controller.ts'

const styles = css`
  :host { container-type: normal; }
  .buttons { display: flex; flex-wrap: wrap; gap: var(--space-2); }
  div.buttons > button { flex: auto; }
  .connection-notice { max-inline-size: 26rem; }
  dialog { padding: var(--space-4); border: 1px solid var(--line); border-radius: var(--radius-surface); background: var(--ground); color: inherit; }
  dialog[open] { display: grid; gap: var(--space-3); }
  dialog::backdrop { background: #0008; }
  h2 { font-size: var(--large); }
`

/**
 * Buttons that grow the page's swarm: one opens another tab, and one shows a link and a QR code for another device.
 * Every activity offers them unless it has `no-invite`.
 *
 * @tag swarm-invite
 * @csspart button
 * @csspart qr
 */
export class SwarmInvite extends LitElement {
  static override readonly styles = [baseStyles, connectionNoticeStyles, styles]
  static override readonly properties = {
    room: textAttribute,
    tabOnly: { type: Boolean, attribute: 'tab-only' },
    isOpen: { state: true },
  }

  /** The `room` of the activities that these buttons belong to. */
  declare room: string
  /** Shows only the "Open another tab" button. */
  declare tabOnly: boolean
  declare private isOpen: boolean
  readonly #language = new LocalizeController(this)
  readonly #connection = new PageSwarmController(this, this.#language)
  readonly #notice = new ConnectionNotice(this, () => (this.isOpen ? this.#connection.swarm?.peers[0]?.room : null))

  constructor() {
    super()
    this.room = ''
    this.tabOnly = this.isOpen = false
  }

  protected override render(): TemplateResult {
    const { t } = this.#language
    const { swarm } = this.#connection
    const pageRoom = swarm?.pageRoom
    const tabButton = renderAnotherTab(this.#tabUrl, t)
    if (this.tabOnly) return tabButton
    if (pageRoom?.needsConsent) return renderPublicServerConsent(pageRoom, t)
    return html`<div class="buttons">
        ${tabButton}
        <button type="button" part="button" ?disabled=${swarm === null} @click=${this.#invite}>${t('Invite a device')}</button>
      </div>
      <dialog aria-labelledby="title" @close=${() => (this.isOpen = false)}>
        <h2 id="title">${t('Invite a device')}</h2>
        ${pageRoom && this.isOpen ? this.#renderInvitation(pageRoom, swarm!.view) : nothing}
        <form method="dialog" class="buttons">
          <button part="button" autofocus>${t('Close')}</button>
          ${pageRoom?.isOwn && pageRoom.servers !== 'none' ? html`<button part="button" @click=${() => pageRoom.makePrivate()}>${t('Make the swarm private')}</button>` : nothing}
        </form>
      </dialog>`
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

  readonly #tabUrl = (): string => {
    const pageRoom = this.#connection.swarm?.pageRoom
    // The new tab finds the visitor's own swarm in storage, which keeps its secret out of the address bar.
    return !pageRoom || (pageRoom.isOwn && pageRoom.hasStorage) ? location.href : pageRoom.tabLink
  }

  readonly #invite = (): void => {
    this.#connection.swarm!.pageRoom!.share()
    this.isOpen = true
    this.renderRoot.querySelector('dialog')!.showModal()
  }
}
