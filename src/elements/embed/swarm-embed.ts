// The contents of the Embed dialog: one tab for each way to publish a widget, with a preview and the settings.

import { css, html, LitElement, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { msg } from '../../engine/core/text.ts'
import { languageNames } from '../../locales/languages.ts'
import type { Translator } from '../../locales/translator.ts'
import { relaysOfPage } from '../../network/discovery/site.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { copyFrom } from '../shared/copy-text.ts'
import { downloadFile } from '../shared/download-file.ts'
import { LocalizeController } from '../shared/localize-controller.ts'
import { elementsUrl, siteUrl } from '../shared/site-url.ts'
import type { PackOptions } from './pack.ts'
import {
  type Appearance,
  type Destination,
  frameUrl,
  iframeCode,
  isPrivateAddress,
  loaderCode,
  selfHostedRoots,
  tagCode,
  type Widget,
  type WidgetMoment,
} from './snippets.ts'

const tabTitles = {
  link: msg('Link'),
  file: msg('One file'),
  iframe: msg('Canvas, Moodle (iframe)'),
  page: msg('Web page'),
  slides: msg('Slides'),
  npm: msg('npm'),
}
type Tab = keyof typeof tabTitles

const destinationTitles = {
  page: msg('An HTML page'),
  site: msg('Docusaurus or another site generator'),
  notebook: msg('A JupyterLab notebook'),
}

const folderAdvice = {
  page: msg('Unzip this next to your page. It contains all the activities, labs and calculators.'),
  site: msg(
    'Unzip this among your site’s static files. If the site is not at the root of its domain, put its base path in front of both paths below.',
  ),
  notebook: msg('Unzip this in the top folder of JupyterLab’s file browser.'),
}

const peersMax = 12

interface Choices {
  readonly tab?: Tab
  readonly theme?: Appearance['theme']
  readonly language?: string
  readonly peers?: string
  /** The ID of one of the widget's moments, or empty for the current position. */
  readonly moment?: string
  readonly caption?: string
  readonly isCompact?: boolean
  readonly hidesEmbed?: boolean
  readonly relay?: string
  readonly destination?: Destination
  readonly isSelfHosted?: boolean
}

type Download =
  | { readonly type: 'packing'; readonly done: number; readonly canceled: AbortController }
  | { readonly type: 'saved'; readonly name: string; readonly bytes: number }
  | { readonly type: 'failed'; readonly reason: string }

const embedStyles = css`
  [role='tablist'] { display: flex; flex-wrap: wrap; border-block-end: 1px solid var(--line); }
  [role='tab'], [role='tab']:hover:not(:disabled) { min-block-size: 2.75rem; padding: 0 calc(1.5 * var(--space-2)); border: 0; border-radius: 0; background: none; color: var(--quiet); font-size: calc(0.875 * var(--text)); font-weight: 600; outline-offset: -3px; }
  [role='tab'][aria-selected='true'], [role='tab'][aria-selected='true']:hover:not(:disabled) { box-shadow: inset 0 -2px var(--ink); color: var(--ink); }
  [role='tabpanel'] { display: grid; grid-template-columns: minmax(0, 1fr); gap: calc(1.5 * var(--space-2)); padding-block-start: var(--space-3); font-size: calc(0.875 * var(--text)); }
  /* The page inside is laid out at the size of a slide, and then scaled to the box. */
  .preview { container-type: inline-size; justify-self: center; inline-size: min(100%, clamp(18rem, 100vh - 24rem, 30rem)); aspect-ratio: 16 / 9; overflow: hidden; border: 1px solid var(--line); border-radius: var(--radius-control); }
  .preview iframe { display: block; inline-size: 960px; block-size: 540px; border: 0; scale: tan(atan2(100cqi, 960px)); transform-origin: 0 0; }
  .row, .row label { display: flex; align-items: center; gap: var(--space-2); }
  .row { flex-wrap: wrap; column-gap: var(--space-3); }
  select, input:not([type='checkbox']), textarea { min-block-size: 2.25rem; padding: 0 var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-control); background: var(--ground); }
  .row label { max-inline-size: 100%; }
  select, .caption input { min-inline-size: 0; }
  .caption { flex: 1 1 16rem; }
  .caption input { flex: 1; }
  input { accent-color: var(--ink); }
  textarea { padding-block: var(--space-2); background: var(--raised); font: var(--small) / 1.5 var(--mono); word-break: break-all; field-sizing: content; max-block-size: 10rem; resize: none; }
  .field { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-1); }
  .field textarea { inline-size: 100%; }
  summary { cursor: pointer; }
  details > .field { margin-block-start: var(--space-2); }
  button { border-color: var(--field); font-weight: 600; }
  progress { flex: 1; accent-color: var(--ink); }
  a { color: var(--accent); }
  .warning { padding: var(--space-2) var(--space-3); border-inline-start: 4px solid var(--vermillion); background: var(--bad-ground); overflow-wrap: anywhere; }
`

/** Slotted content becomes a first tab, named "Link". */
export class SwarmEmbed extends LitElement {
  static override readonly styles = [baseStyles, embedStyles]
  static override readonly properties = {
    widget: { attribute: false },
    choices: { state: true },
    download: { state: true },
    copied: { state: true },
  }

  declare widget: Widget
  declare private choices: Choices
  declare private download: Download | null
  declare private copied: string | null
  readonly #language = new LocalizeController(this)

  constructor() {
    super()
    this.choices = {}
    this.download = this.copied = null
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#cancel()
  }

  /** Null if only the app's own bundle has the element's code: it uses the npm library, or the lab is not a built-in one. */
  get #root(): URL | null {
    return this.widget.labs?.length === 0 ? null : elementsUrl('')
  }

  get #tabs(): readonly Tab[] {
    const hosted = this.#root === null ? [] : (['file', 'iframe', 'page', 'slides'] as const)
    return [...(this.childElementCount > 0 ? (['link'] as const) : []), ...hosted, 'npm']
  }

  get #tab(): Tab {
    return this.choices.tab ?? this.#tabs[0]!
  }

  get #appearance(): Appearance {
    return { theme: this.choices.theme ?? '', language: this.choices.language ?? this.#language.code }
  }

  get #moment(): WidgetMoment | undefined {
    const { moment } = this.choices
    return this.widget.moments?.find(({ id, isCurrent }) => (moment === undefined ? isCurrent : id === moment))
  }

  get #configured(): Widget {
    const { widget } = this
    const { peers: ownPeers = '', ...own } = this.#moment?.attributes ?? widget.attributes
    const { peers = ownPeers, caption = widget.caption ?? '', isCompact, hidesEmbed } = this.choices
    const needsFrame = this.#tab === 'slides' && widget.kind !== 'activity' && !isCompact // Activities always have one.
    const attributes = {
      ...own,
      ...(peers && { peers }),
      ...(isCompact && { compact: '' }),
      ...(hidesEmbed && { 'no-embed': '' }),
      ...(needsFrame && { slide: '' }),
    }
    return { ...widget, attributes, caption }
  }

  /** Calculators never connect to anything. */
  get #hasPeers(): boolean {
    return this.widget.kind !== 'calculator'
  }

  /** Defaults to this page's relay, if readers can reach it. */
  get #typedRelay(): string {
    const own = relaysOfPage().flatMap(relay => (URL.canParse(relay) ? [new URL(relay)] : []))
    return this.choices.relay ?? own.find(url => !isPrivateAddress(url))?.href.replace(/^http/, 'ws') ?? ''
  }

  /** Empty unless it is valid. */
  get #relay(): string {
    const relay = this.#typedRelay
    return this.#hasPeers && /^(ws|http)s?:\/\//.test(relay) && URL.canParse(relay) ? relay : ''
  }

  #choose(change: Choices): void {
    this.choices = { ...this.choices, ...change }
    this.#cancel()
  }

  protected override render(): TemplateResult {
    const { t } = this.#language
    const current = this.#tab
    return html`<div role="tablist" aria-label=${t('Ways to embed')} @keydown=${this.#moveBetweenTabs}>
        ${this.#tabs.map(
          tab => html`<button type="button" role="tab" id=${tab} aria-selected=${tab === current} tabindex=${tab === current ? 0 : -1}
            @click=${() => this.#choose({ tab })}>${t(tabTitles[tab])}</button>`,
        )}
      </div>
      <div role="tabpanel" aria-labelledby=${current}>
        ${current === 'link' ? html`<slot></slot>` : html`${this.#renderPreview(t)} ${this.#renderSettings(t)} ${this.#renderTab(t)}`}
      </div>`
  }

  readonly #moveBetweenTabs = (event: KeyboardEvent): void => {
    const tabs = this.#tabs
    const index = tabs.indexOf(this.#tab)
    const next = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: -1 }[event.key]
    if (next === undefined) return
    event.preventDefault()
    const tab = tabs.at(next % tabs.length)!
    this.#choose({ tab })
    this.renderRoot.querySelector<HTMLElement>(`#${tab}`)!.focus()
  }

  #renderPreview(t: Translator): unknown {
    const root = this.#root
    if (root === null) return nothing
    const { room: _, ...attributes } = this.#configured.attributes // A preview contacts no server.
    const { href } = frameUrl(
      root,
      { ...this.#configured, attributes: { ...attributes, preview: '' } },
      this.#appearance,
    )
    // Changing a frame's `src` would add to the page's history.
    return html`<div class="preview" inert>${keyed(href, html`<iframe src=${href} title=${t('Preview')}></iframe>`)}</div>`
  }

  #renderSettings(t: Translator): TemplateResult {
    const { theme, language } = this.#appearance
    const { kind, moments = [], caption = '' } = this.#configured
    const isFigure = kind === 'activity' || kind === 'lab'
    // A frame or a file cannot see the page around it.
    const automatic = ['file', 'iframe'].includes(this.#tab) ? t('Match the reader’s system') : t('Match the page')
    const positions = [
      ['', t('The current position')] as const,
      ...moments.map(({ id, title }) => [id, title] as const),
    ]
    return html`<div class="row">
      ${this.#renderSelect('theme', t('Theme'), theme, Object.entries({ '': automatic, light: t('Light'), dark: t('Dark') }))}
      ${this.#renderSelect('language', t('Language'), language, Object.entries(languageNames))}
      ${kind === 'activity' ? this.#renderPeers(t) : nothing}
      ${moments.length > 0 ? this.#renderSelect('moment', t('Open at'), this.#moment?.id ?? '', positions) : nothing}
    </div>
    <div class="row">
      ${isFigure ? this.#renderCheckbox('isCompact', t('Compact')) : nothing}
      ${this.#renderCheckbox('hidesEmbed', t('Hide the Embed button'))}
      ${
        isFigure
          ? html`<label class="caption">${t('Caption')} <input type="text" maxlength="500" .value=${caption}
              @change=${({ target }: Event) => this.#choose({ caption: (target as HTMLInputElement).value.trim() })}></label>`
          : nothing
      }
    </div>`
  }

  /** Any number gives the widget a swarm of its own. The author's page may also have named the peers. */
  #renderPeers(t: Translator): TemplateResult {
    const counts = Array.from({ length: peersMax }, (_, index) => `${index + 1}`)
    const offered = [...new Set([...counts, this.widget.attributes.peers ?? '1'])].map(peers => [peers, peers] as const)
    return this.#renderSelect('peers', t('Peers'), this.#configured.attributes.peers ?? '', [
      ['', t('Default')],
      ...offered,
    ])
  }

  #renderCheckbox(name: 'isCompact' | 'hidesEmbed' | 'isSelfHosted', label: string): TemplateResult {
    const isChecked = this.choices[name] ?? false
    return html`<label><input type="checkbox" .checked=${isChecked} @change=${() => this.#choose({ [name]: !isChecked })}> ${label}</label>`
  }

  #renderSelect(
    name: keyof Choices,
    label: string,
    current: string,
    options: readonly (readonly [value: string, text: string])[],
  ): TemplateResult {
    return html`<label>${label} <select @change=${({ target }: Event) => this.#choose({ [name]: (target as HTMLSelectElement).value })}>
      ${options.map(([value, text]) => html`<option value=${value} .selected=${value === current}>${text}</option>`)}
    </select></label>`
  }

  #renderTab(t: Translator): TemplateResult {
    const [root, tab, widget] = [this.#root, this.#tab, this.#configured]
    const tag = tagCode(widget, this.#appearance)
    const sharing =
      'room' in widget.attributes
        ? html`<p>${t('Your readers share a new, empty document. Nothing that you have written here is included.')}</p>`
        : nothing
    if (root === null || tab === 'npm') {
      const guide = siteUrl('demo/docs/pages/installation.html')
      return html`<p>${t('Install the Tabswarm package, and import the elements once in your app.')}
          ${guide === null ? nothing : html`<a href=${guide.href} target="_blank">${t('How to install it')}</a>`}</p>
        ${sharing} ${this.#renderCode(`<script type="module">import 'tabswarm/elements'</script>\n${tag}`, t)}`
    }
    if (tab === 'file') return html`${sharing} ${this.#renderFile(root, t)}`
    if (tab === 'iframe')
      return html`<p>${t('Paste this into the HTML view of your course page’s editor.')}</p> ${sharing} ${renderWarning(root, t)}
        ${this.#renderCode(iframeCode(frameUrl(root, widget, this.#appearance), widget), t)}`

    const { isSelfHosted = false } = this.choices
    const destination = (tab === 'page' && this.choices.destination) || 'page'
    const destinations = Object.entries(destinationTitles).map(([name, title]) => [name, t(title)] as const)
    const loader = loaderCode(isSelfHosted ? selfHostedRoots[destination] : root.href, this.#relay, destination)
    const advice =
      tab === 'slides'
        ? t('Paste this among the slides of a reveal.js deck. For other tools, see the guide.')
        : destination === 'notebook'
          ? t('Paste this into a code cell, and run it.')
          : t('Paste this into your page. The lines above the element are needed only once per page.')
    const saveFolder = () => this.#save('tabswarm.zip', root, ({ packFolder }, options) => packFolder(options))
    return html`<p>${advice}</p>
      ${sharing}
      <div class="row">${tab === 'page' ? this.#renderSelect('destination', t('Paste into'), destination, destinations) : nothing}
        ${this.#renderCheckbox('isSelfHosted', t('Host the elements on my own site'))}</div>
      ${
        isSelfHosted
          ? html`<p>${t(folderAdvice[destination])}</p>
            ${this.#renderDownload('tabswarm.zip', saveFolder, t)}`
          : renderWarning(root, t)
      }
      ${this.#renderCode(tab === 'page' ? loader + tag : `<section>\n${loader}${tag}\n</section>`, t)} ${this.#renderRelay(t)}`
  }

  #renderFile(root: URL, t: Translator): TemplateResult {
    const widget = this.#configured
    const name = `${widget.attributes.protocol ?? widget.tag.slice('swarm-'.length)}.html`
    const settings = { ...this.#appearance, relay: this.#relay }
    const save = () =>
      this.#save(name, root, ({ packSingleFile }, options) => packSingleFile(widget, settings, options))
    return html`<p>${t('One HTML file that works offline. Upload it to your course, or send it to your students.')}</p>
      ${this.#renderDownload(name, save, t)} ${this.#renderRelay(t)}`
  }

  #renderRelay(t: Translator): TemplateResult | typeof nothing {
    if (!this.#hasPeers) return nothing
    const [typed, relay] = [this.#typedRelay, this.#relay]
    const isInvalid = typed !== '' && relay === ''
    return html`<details><summary>${t('Inviting other devices')}</summary>
        <label class="field">${t('Relay address. Without one, readers are asked before public servers are used.')}
          <input type="url" placeholder="wss://school.example/relay" aria-invalid=${isInvalid} .value=${typed}
            @input=${({ target }: Event) => this.#choose({ relay: (target as HTMLInputElement).value.trim() })}></label>
      </details>
      ${isInvalid ? html`<p class="warning">${t('The relay is left out, because its address must start with wss:// or ws://.')}</p>` : nothing}
      ${relay === '' ? nothing : renderWarning(new URL(relay), t, t('Use a relay that they can reach.'))}`
  }

  #renderCode(code: string, t: Translator): TemplateResult {
    const copy = async () => {
      if (await copyFrom(this.renderRoot.querySelector('textarea')!)) this.copied = code
    }
    const guide = siteUrl('demo/docs/pages/publishing-tools.html')
    return html`<div class="field"><textarea readonly rows="4" aria-label=${t('Code to paste')} .value=${code}
        @focus=${({ target }: Event) => (target as HTMLTextAreaElement).select()}></textarea></div>
      <div class="row"><button type="button" class="primary" aria-live="polite" @click=${copy}>${this.copied === code ? t('Copied') : t('Copy')}</button>
        ${guide === null ? nothing : html`<a href=${guide.href} target="_blank">${t('Guide for reveal.js, MkDocs, Quarto, VitePress and course platforms')}</a>`}</div>`
  }

  /** One button both starts and cancels, so that it keeps the focus. */
  #renderDownload(name: string, save: () => void, t: Translator): TemplateResult {
    const { download } = this
    const isPacking = download?.type === 'packing'
    const megabytes = download?.type === 'saved' ? t.number(Number((download.bytes / 1e6).toFixed(1))) : ''
    return html`<div class="row">
        <button type="button" class=${isPacking ? '' : 'primary'} @click=${isPacking ? this.#cancel : save}>${isPacking ? t('Cancel') : t('Download {name}', { name })}</button>
        ${isPacking ? html`<progress aria-label=${t('Preparing the download')} .value=${download.done}></progress>` : nothing}
        <span role="status" class="quiet">${download?.type === 'saved' ? t('{name} is ready ({megabytes} MB).', { name: download.name, megabytes }) : nothing}</span>
      </div>
      ${download?.type === 'failed' ? html`<p class="warning" role="alert">${t('The download failed: {reason}', { reason: download.reason })}</p>` : nothing}`
  }

  async #save(
    name: string,
    root: URL,
    pack: (module: typeof import('./pack.ts'), options: PackOptions) => Promise<Blob>,
  ): Promise<void> {
    const canceled = new AbortController()
    const { signal } = canceled
    const onProgress = (done: number) => {
      if (!signal.aborted) this.download = { type: 'packing', done, canceled }
    }
    onProgress(0)
    const site = siteUrl('')
    try {
      const options = { root, site: site && !isPrivateAddress(site) ? site.href : null, signal, onProgress }
      const file = await pack(await import('./pack.ts'), options)
      if (signal.aborted) return
      downloadFile(name, file)
      this.download = { type: 'saved', name, bytes: file.size }
    } catch (error) {
      if (!signal.aborted) this.download = { type: 'failed', reason: (error as Error).message }
      canceled.abort()
    }
  }

  readonly #cancel = (): void => {
    if (this.download?.type === 'packing') this.download.canceled.abort()
    this.download = null
  }
}

function renderWarning(
  url: URL,
  t: Translator,
  advice = t('Download one file instead, or host the elements on your own site.'),
): TemplateResult | typeof nothing {
  if (!isPrivateAddress(url)) return nothing
  return html`<p class="warning">${t('{host} is on this computer or its local network, so readers elsewhere cannot reach it.', { host: url.host })} ${advice}</p>`
}
