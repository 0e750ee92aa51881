// An activity's top bar, with its popups and the panel that they open. All of them stay inside the frame, so they also work on
// a slide that CSS has scaled.

import { html, type LitElement, nothing, type ReactiveController, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import type { Translator } from '../../../locales/translator.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import { isSingleFile } from '../../shared/site-url.ts'
import { connectedCountOf, limitationsText, statusText } from './connections.ts'
import type { Content } from './content.ts'
import type { SwarmRequest } from './requested-swarm.ts'

export interface Panel {
  readonly title: string
  /** Called on every redraw, so the panel stays current. */
  render(): Content
}

/** Every activity has three views of the same run. */
export type ViewName = 'diagram' | 'network' | 'text'

export interface TopBarOptions {
  readonly t: Translator
  readonly swarm: PageSwarm | null
  readonly title: string
  readonly hasFailed: boolean
  readonly isNarrow: boolean
  readonly view: ViewName
  readonly isPaused: boolean
  readonly setting: Content
  /** The swarm to invite to, or null to offer no invitation. */
  readonly invitation: SwarmRequest | null
  readonly labUrl: URL | null
  /** Null hides the button. */
  readonly embed: (() => void) | null
  renderMenu(): Content
  showView(view: ViewName): void
  togglePause(): void
  playChallenge(): void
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

  /** Closes the panel, but leaves the focus where it is. */
  hidePanel(): void {
    this.#panel = null
  }

  closePanel(): void {
    const opener = this.#panel?.opener
    this.#panel = null
    this.#host.requestUpdate()
    void this.#host.updateComplete.then(() => (opener as HTMLElement | undefined)?.focus())
  }

  render(options: TopBarOptions): TemplateResult {
    const { t, title, setting, isNarrow, invitation } = options
    const popupButton = (popup: Popup, content: string, label?: string) =>
      html`<button type="button" class="${popup} ${label ? 'quiet-button' : ''}" part=${popup === 'invite' ? 'invite' : nothing} aria-label=${label ?? nothing} aria-expanded=${this.#popup === popup}
        @click=${() => this.#setPopup(this.#popup === popup ? null : popup)}>${content}</button>`
    return html`<div class="top">
      <h2>${title}</h2>
      ${isNarrow || setting === nothing ? nothing : html`<div class="setting">${setting}</div>`}
      ${this.#renderStatus(options)}
      ${renderViewSwitch(options)}
      ${renderPauseButton(options)}
      ${invitation === null || isNarrow ? nothing : popupButton('invite', t('Invite'))}
      ${this.#popup === 'invite' ? html`<div class="popup"><swarm-invite .request=${invitation}></swarm-invite></div>` : nothing}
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

  #renderStatus({ t, swarm, hasFailed, showView }: TopBarOptions): TemplateResult {
    const isLive = swarm !== null && swarm.peers.length > 0
    const limitations = isLive ? limitationsText(swarm, t) : ''
    const count = isLive ? connectedCountOf(swarm.view) : 0
    const waiting = hasFailed ? t('Not connected') : t('Starting…')
    return html`<button type="button" class="status quiet-button ${isLive ? 'live' : ''} ${limitations ? 'limited' : ''}" part="status" data-count=${count || ''}
      title=${limitations || t('Show the connections')} ?disabled=${!isLive} @click=${() => showView('network')}>
      <i class="dot"></i><span class="words">${isLive ? statusText(swarm, t) : waiting}</span>
    </button>`
  }

  #renderMenu(options: TopBarOptions): TemplateResult {
    const { t, swarm, setting, isNarrow, renderMenu, labUrl, invitation } = options
    const closeAfterCommand = ({ target, currentTarget }: Event) => {
      if ((target as Element).closest('button, a')?.parentElement === currentTarget) this.#closePopup()
    }
    const invite = (event: Event) => {
      event.stopPropagation()
      this.#setPopup('invite')
      this.#find('.top > .menu')?.focus()
    }
    return html`<div class="popup" part="menu" role="group" aria-label=${t('More')} @click=${closeAfterCommand}>
      ${isNarrow && setting !== nothing ? html`<div class="setting">${setting}</div>` : nothing}
      ${renderMenu()}
      <hr>
      <button type="button" @click=${options.playChallenge}>${t('Play the challenge')}</button>
      ${isNarrow && swarm?.canAddPeer ? html`<button type="button" @click=${() => swarm.addPeer()}>${t('Add a peer')}</button>` : nothing}
      ${isNarrow && invitation !== null ? html`<button type="button" @click=${invite}>${t('Invite')}</button>` : nothing}
      ${renderEmbedButton(options)}
      ${labUrl === null ? nothing : html`<a href=${labUrl.href} target="_blank">${t('Study it in the lab')}</a>`}
    </div>`
  }

  #find(selector: string): HTMLElement | null {
    return this.#host.renderRoot.querySelector(selector)
  }

  /** A narrow frame has Invite in its menu. */
  #openerOf(popup: Popup): HTMLElement | null {
    return this.#find(`.top > .${popup}`) ?? this.#find('.top > .menu')
  }

  #setPopup(popup: Popup | null): void {
    this.#popup = popup
    this.#host.requestUpdate()
  }

  #closePopup(): void {
    const popup = this.#popup
    if (popup === null) return
    this.#setPopup(null)
    this.#openerOf(popup)?.focus()
  }

  readonly #closeIfOutside = (event: Event): void => {
    if (this.#popup === null) return
    const parts: unknown[] = [this.#find('.popup'), this.#openerOf(this.#popup)]
    if (!event.composedPath().some(target => parts.includes(target))) this.#setPopup(null)
  }

  readonly #closeOnEscape = (event: Event): void => {
    if ((event as KeyboardEvent).key !== 'Escape' || (this.#popup === null && this.#panel === null)) return
    event.preventDefault()
    if (this.#popup !== null) this.#closePopup()
    else this.closePanel()
  }
}

function renderViewSwitch({ t, view, showView, isNarrow }: TopBarOptions): TemplateResult {
  const titles = { diagram: t('Diagram'), network: t('Network'), text: t('Text') }
  const views = Object.keys(titles) as ViewName[]
  if (isNarrow)
    return html`<select class="views" aria-label=${t('View', {}, 'noun')} @change=${({ target }: Event) => showView((target as HTMLSelectElement).value as ViewName)}>
      ${views.map(name => html`<option value=${name} .selected=${live(name === view)}>${titles[name]}</option>`)}
    </select>`
  return html`<div class="views segments" role="group" aria-label=${t('View', {}, 'noun')}>
    ${views.map(name => html`<button type="button" aria-pressed=${name === view} @click=${() => showView(name)}>${titles[name]}</button>`)}
  </div>`
}

function renderPauseButton({ t, isPaused, togglePause }: TopBarOptions): TemplateResult {
  const label = isPaused ? t('Resume the view') : t('Pause the view')
  return html`<button type="button" class="pause quiet-button" aria-label=${label} title=${label} @click=${togglePause}>
    <svg viewBox="0 0 12 12" aria-hidden="true"><path d=${isPaused ? 'M2 0l9 6-9 6z' : 'M1 0h3.5v12H1zM7.5 0H11v12H7.5z'}></path></svg>
  </button>`
}

const renderEmbedButton = ({ t, embed }: TopBarOptions): Content =>
  isSingleFile || embed === null
    ? nothing
    : html`<button type="button" class="embed" aria-haspopup="dialog" @click=${embed}>${t('Embed')}</button>`
