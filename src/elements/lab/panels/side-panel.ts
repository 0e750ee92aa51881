// The side panel has a row of tabs and at most one open section. The tabs are disclosure buttons, since all of them can be closed.

import { html, type LitElement, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { Translator } from '../../../locales/translator.ts'
import { loadElement } from '../../element-loaders.ts'
import { renderLoadFailure } from '../../shared/load-failure.ts'
import { reveal, type SectionName, sectionTitles, viewsOf } from './sections.ts'

/** The button for faults is in the "Try it" bar instead, and the one for captions is in the header. */
const tabs = ['code', 'state', 'messages', 'timeline'] as const

/** Renders what follows the views of the open section. */
type RenderExtras = (section: SectionName) => unknown

export class SidePanel {
  readonly #host: LitElement
  #section: SectionName | null = null
  /** The open section's code could not be downloaded. */
  #hasFailed = false

  constructor(host: LitElement) {
    this.#host = host
  }

  /** Opens a section, and moves the focus to its button. */
  show(section: SectionName): void {
    this.#focusButton(section)
    this.#open(section)
  }

  #open(section: SectionName | null): void {
    this.#section = section
    this.#hasFailed = false
    this.#host.requestUpdate()
    if (section !== null) void this.#host.updateComplete.then(() => reveal(this.#query('.panel > .tabs')))
  }

  #close(section: SectionName): void {
    this.#focusButton(section)
    this.#open(null)
  }

  #focusButton(section: SectionName): void {
    const button = this.#query(`#section-${section}`)
    const target = button?.checkVisibility() ? button : this.#query('.tabs button')
    target?.focus({ preventScroll: true })
  }

  #query(selector: string): HTMLElement | null {
    return this.#host.renderRoot.querySelector<HTMLElement>(selector)
  }

  renderButton(section: SectionName, t: Translator): TemplateResult {
    const isOpen = section === this.#section
    return html`<button type="button" id="section-${section}" aria-expanded=${isOpen}
      @click=${() => this.#open(isOpen ? null : section)}>${t(sectionTitles[section])}</button>`
  }

  /** `hasNetwork` says whether the lab has real connections to show. */
  render(session: LabSession, hasNetwork: boolean, t: Translator, renderExtras: RenderExtras): TemplateResult {
    if (this.#section === 'network' && !hasNetwork) this.#section = null
    const section = this.#section
    return html`<div class="panel ${section === 'code' || section === 'network' ? `has-${section}` : ''}" part="panel">
      <div class="tabs">
        ${tabs.map(tab => (viewsOf(tab, session).length > 0 ? this.renderButton(tab, t) : nothing))}
        ${hasNetwork ? this.renderButton('network', t) : nothing}
        ${section === null ? nothing : html`<button type="button" class="close" aria-label=${t('Close the panel')} @click=${() => this.#close(section)}>✕</button>`}
      </div>
      ${section === null ? nothing : keyed(section, this.#renderSection(section, session, t, renderExtras))}
    </div>`
  }

  #renderSection(section: SectionName, session: LabSession, t: Translator, renderExtras: RenderExtras): TemplateResult {
    const views = viewsOf(section, session)
    const loading = views.filter(({ element }) => customElements.get(element) === undefined)
    const hasFailed = this.#hasFailed && loading.length > 0
    const shown = hasFailed ? views.filter(view => !loading.includes(view)) : views
    if (!hasFailed) for (const { element } of loading) void this.#load(element, section)
    return html`<div class="opened" role="group" tabindex="0" aria-label=${t(sectionTitles[section])} aria-busy=${loading.length > 0 && !hasFailed}>
      ${hasFailed ? html`<div>${renderLoadFailure(t('This panel could not be loaded.'), () => this.#open(section), t)}</div>` : nothing}
      ${shown.map(({ render }) => html`<div>${render(session)}</div>`)} ${renderExtras(section)}
    </div>`
  }

  async #load(element: string, section: SectionName): Promise<void> {
    try {
      await loadElement(element)
    } catch (error) {
      console.warn(error)
      if (section === this.#section) this.#hasFailed = true
    }
    this.#host.requestUpdate()
  }
}
