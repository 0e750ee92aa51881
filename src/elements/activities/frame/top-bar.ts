// An activity's top bar, with its popups and the panel that they open. All of them stay inside the frame, so they also work on
// a slide that CSS has scaled.

import { html, type LitElement, nothing, type ReactiveController, type TemplateResult } from 'lit'
import type { Translator } from '../../../locales/translator.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import { isSingleFile } from '../../shared/site-url.ts'
import { connectedCountOf, limitationsText, statusText } from './connections.ts'
import type { Content } from './content.ts'

export interface Panel {
  readonly title: string
  /** Called on every redraw, so the panel stays current. */
  render(): Content
}

export interface TopBarOptions {
  readonly t: Translator
  readonly swarm: PageSwarm | null
  readonly title: string
  readonly hasFailed: boolean
  readonly isNarrow: boolean
  readonly setting: Content
  /** The `room` attribute to invite to, or null to offer no invitation. */
  readonly invitationRoom: string | null
  readonly labUrl: URL | null
  renderMenu(): Content
  connections(): Panel
  embed(): void
}

type Popup = 'invite' | 'menu'

export class TopBar implements ReactiveController {
  readonly #host: LitElement
  #popup: Popup | null = null
  #panel: { readonly content: Panel; readonly opener: Element | null } | null = null

  constructor(host: LitElement) {
    this.#host = host
    host.addController(this)
  }

  hostConnected(): void {
    document.addEventListener('pointerdown', this.#closeIfOutside)
    this.#host.renderRoot.addEventListener('focusin', this.#closeIfOutside)
    this.#host.renderRoot.addEventListener('keydown', this.#closeOnEscape)
  }

  hostDisconnected(): void {
    document.removeEventListener('pointerdown', this.#closeIfOutside)
  }

  showPanel(content: Panel): void {
    this.#closePopup()
    this.#panel = { content, opener: this.#host.shadowRoot!.activeElement }
    this.#host.requestUpdate()
    void this.#host.updateComplete.then(() => this.#find('.panel .close')?.focus())
  }

  closePanel(): void {
    const opener = this.#panel?.opener
    this.#panel = null
    this.#host.requestUpdate()
    void this.#host.updateComplete.then(() => (opener as HTMLElement | undefined)?.focus())
  }

  render(options: TopBarOptions): TemplateResult {
    const { t, title, setting, isNarrow, invitationRoom } = options
    const popupButton = (popup: Popup, content: string, label?: string) =>
      html`<button type="button" class="${popup} ${label ? 'quiet-button' : ''}" aria-label=${label ?? nothing} aria-expanded=${this.#popup === popup}
        @click=${() => this.#setPopup(this.#popup === popup ? null : popup)}>${content}</button>`
    return html`<div class="top">
      <h2>${title}</h2>
      ${isNarrow || setting === nothing ? nothing : html`<div class="setting">${setting}</div>`}
      ${this.#renderStatus(options)}
      ${invitationRoom === null ? nothing : popupButton('invite', t('Invite'))}
      ${this.#popup === 'invite' ? html`<div class="popup"><swarm-invite .room=${invitationRoom ?? ''}></swarm-invite></div>` : nothing}
      ${renderEmbedButton(options)}
      ${popupButton('menu', '⋯', t('More'))}
      ${this.#popup === 'menu' ? this.#renderMenu(options) : nothing}
    </div>`
  }

  renderPanel(t: Translator): TemplateResult | typeof nothing {
    if (this.#panel === null) return nothing
    const { title, render } = this.#panel.content
    return html`<section class="panel stack" part="panel" aria-label=${title}>
      <div class="row"><h3>${title}</h3><button type="button" class="close" aria-label=${t('Close')} @click=${() => this.closePanel()}>✕</button></div>
      ${render()}
    </section>`
  }

  #renderStatus({ t, swarm, hasFailed, isNarrow, connections }: TopBarOptions): TemplateResult {
    const isLive = swarm !== null && swarm.peers.length > 0
    const limitations = isLive ? limitationsText(swarm, t) : ''
    const waiting = hasFailed ? t('Not connected') : t('Starting…')
    return html`<button type="button" class="status quiet-button ${isLive ? 'live' : ''} ${limitations ? 'limited' : ''}" part="status"
      title=${limitations || t('Show the connections')} ?disabled=${!isLive} @click=${() => this.showPanel(connections())}>
      <i class="dot"></i>${!isLive ? waiting : isNarrow ? t('{count, plural, one {# peer} other {# peers}}', { count: connectedCountOf(swarm.view) }) : statusText(swarm, t)}
    </button>`
  }

  #renderMenu(options: TopBarOptions): TemplateResult {
    const { t, setting, isNarrow, renderMenu, labUrl } = options
    const closeAfterCommand = ({ target, currentTarget }: Event) => {
      if ((target as Element).closest('button, a')?.parentElement === currentTarget) this.#closePopup()
    }
    return html`<div class="popup" part="menu" role="group" aria-label=${t('More')} @click=${closeAfterCommand}>
      ${isNarrow && setting !== nothing ? html`<div class="setting">${setting}</div>` : nothing}
      ${renderMenu()}
      <hr>
      ${renderEmbedButton(options)}
      ${labUrl === null ? nothing : html`<a href=${labUrl.href} target="_blank">${t('Study it in the lab')}</a>`}
    </div>`
  }

  #find(selector: string): HTMLElement | null {
    return this.#host.renderRoot.querySelector(selector)
  }

  #setPopup(popup: Popup | null): void {
    this.#popup = popup
    this.#host.requestUpdate()
  }

  #closePopup(): void {
    const popup = this.#popup
    if (popup === null) return
    this.#setPopup(null)
    this.#find(`.top > .${popup}`)?.focus()
  }

  readonly #closeIfOutside = (event: Event): void => {
    if (this.#popup === null) return
    const parts: unknown[] = [this.#find('.popup'), this.#find(`.top > .${this.#popup}`)]
    if (!event.composedPath().some(target => parts.includes(target))) this.#setPopup(null)
  }

  readonly #closeOnEscape = (event: Event): void => {
    if ((event as KeyboardEvent).key !== 'Escape' || (this.#popup === null && this.#panel === null)) return
    event.preventDefault()
    if (this.#popup !== null) this.#closePopup()
    else this.closePanel()
  }
}

const renderEmbedButton = ({ t, embed }: TopBarOptions): Content =>
  isSingleFile
    ? nothing
    : html`<button type="button" class="embed" aria-haspopup="dialog" @click=${embed}>${t('Embed')}</button>`
