// The "Share or embed" dialog offers a link, embed code, images and trace files. Its code loads when it first opens.

import { css, html, type LitElement, nothing, type TemplateResult } from 'lit'
import { serializeTrace } from '../../../engine/trace/json-lines.ts'
import { serializeShiVizLog } from '../../../engine/trace/shiviz-log.ts'
import type { OpenedSession } from '../../../lab/experiment-from-attributes.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { serializeShareLink } from '../../../lab/interactive/share-link.ts'
import { introductionOf } from '../../../lab/lab-variant.ts'
import { SimulatedRun } from '../../../lab/simulated-run.ts'
import type { LabTexts } from '../../../lab/texts.ts'
import { walkthroughOf } from '../../../lab/walkthrough.ts'
import type { Translator } from '../../../locales/translator.ts'
import { loadElement } from '../../element-loaders.ts'
import { captionOf } from '../../embed/embed-button.ts'
import { copyFrom } from '../../shared/copy-text.ts'
import { downloadFile } from '../../shared/download-file.ts'
import { adoptStyles } from '../../shared/lazy-loading.ts'
import { qrCode } from '../../shared/qr-code.ts'
import { isSingleFile } from '../../shared/site-url.ts'
import { openFromTraceFile, openResimulated } from '../session/open-from-share-link-or-trace.ts'
import type { UrlHashController } from '../url-hash-controller.ts'
import { closeOnBackdropClick } from './keyboard-shortcuts-dialog.ts'
import { labWidget, sharedPositionOf } from './lab-widget.ts'
import { diagramImage, spaceTimeImage, toPng } from './svg-and-png-export.ts'

/** Longer QR codes are too fine for a phone camera across a room. */
const qrCodeLengthMax = 1_000

interface ShareHost extends LitElement {
  readonly beside: string | null
  openSession(opening: Promise<OpenedSession>): Promise<void>
}

export class ShareDialog {
  readonly #host: ShareHost
  readonly #urlHash: UrlHashController
  readonly #editCaptions: () => void
  #isOpen = false
  #copiedText: string | null = null
  #hasExportFailed = false

  constructor(host: ShareHost, urlHash: UrlHashController, editCaptions: () => void) {
    this.#editCaptions = editCaptions
    this.#host = host
    this.#urlHash = urlHash
    adoptStyles(host, shareStyles)
  }

  async open(): Promise<void> {
    if (!isSingleFile) await loadElement('swarm-embed')
    this.#isOpen = true
    this.#copiedText = null
    this.#hasExportFailed = false
    this.#host.requestUpdate()
    await this.#host.updateComplete
    this.#dialog.showModal()
  }

  get #dialog(): HTMLDialogElement {
    return this.#host.renderRoot.querySelector('dialog.share')!
  }

  readonly #onClose = (): void => {
    this.#isOpen = this.#dialog.open // The event is queued, so the dialog may have reopened.
    this.#host.requestUpdate()
  }

  render(session: LabSession, labTexts: LabTexts, t: Translator): TemplateResult {
    return html`<dialog class="share" part="share" aria-label=${t('Share or embed')} @close=${this.#onClose} @click=${closeOnBackdropClick}>
      ${this.#isOpen ? this.#renderContent(session, labTexts, t) : nothing}
    </dialog>`
  }

  #renderContent(session: LabSession, labTexts: LabTexts, t: Translator): TemplateResult {
    const { title } = introductionOf(session, labTexts)
    const { run } = session
    const walkthrough = walkthroughOf(run)
    const url =
      run instanceof SimulatedRun
        ? this.#urlHash.urlWithShareLink(serializeShareLink(run, sharedPositionOf(session)))
        : null
    const linkLabel =
      walkthrough.captions.length > 0 ? t('Link to this walkthrough') : t('Link to this point of the run')
    const editCaptions = () => {
      this.#dialog.close()
      this.#editCaptions()
    }
    const link = html`<div class="link">
      ${url === null ? nothing : this.#renderLink(linkLabel, url, t)}
      ${url !== null && url.length <= qrCodeLengthMax ? qrCode(url, t('QR code of the link')) : nothing}
      <div class="files">
        ${url === null ? nothing : html`<div><span>${t('Walkthrough')}</span> <button type="button" @click=${editCaptions}>${t('Add captions')}</button></div>`}
        ${this.#renderImageButtons(session, t('Main diagram'), '', () => diagramImage(this.#host.renderRoot.querySelector('swarm-diagram')!))}
        ${this.#renderImageButtons(session, t('Space-time diagram'), '-space-time', () => spaceTimeImage(session, this.#dialog))}
        ${this.#renderTraceButtons(session, t)}
        ${this.#hasExportFailed ? html`<p class="error" role="alert">${t('This browser could not create the image.')}</p>` : nothing}
      </div>
    </div>`
    const widget = {
      ...labWidget(session, this.#host.beside, walkthrough.title || title, labTexts),
      caption: captionOf(this.#host),
    }
    return html`<div>
      <form method="dialog"><h3>${t('Share or embed')}</h3> <button class="close" aria-label=${t('Close')}>✕</button></form>
      ${isSingleFile ? link : html`<swarm-embed .widget=${widget}>${link}</swarm-embed>`}
    </div>`
  }

  #renderLink(label: string, text: string, t: Translator): TemplateResult {
    const copy = async () => {
      if (await copyFrom(this.#dialog.querySelector('textarea')!)) this.#copiedText = text
      this.#host.requestUpdate()
    }
    return html`<div class="snippet">
      <label>${label} <textarea readonly rows="4" .value=${text} @focus=${({ target }: Event) => (target as HTMLTextAreaElement).select()}></textarea></label>
      <button type="button" aria-live="polite" aria-description=${label} @click=${copy}>${this.#copiedText === text ? t('Copied') : t('Copy')}</button>
    </div>`
  }

  #renderImageButtons(
    session: LabSession,
    label: string,
    suffix: string,
    draw: () => string | Promise<string>,
  ): TemplateResult {
    const button = (extension: string, encode: (svg: string) => BlobPart | Promise<BlobPart>) => {
      const saveImage = async () => {
        try {
          save(session, `${suffix}.${extension}`, await encode(await draw()))
        } catch (error) {
          reportError(error)
          this.#hasExportFailed = true
          this.#host.requestUpdate()
        }
      }
      return html`<button type="button" @click=${saveImage}>${extension.toUpperCase()}</button>`
    }
    return html`<div role="group" aria-label=${label}><span>${label}</span> ${button('svg', svg => svg)} ${button('png', toPng)}</div>`
  }

  #renderTraceButtons(session: LabSession, t: Translator): TemplateResult {
    const { run, history } = session
    const show = (opening: Promise<OpenedSession>) => {
      this.#dialog.close()
      void this.#host.openSession(opening)
    }
    const openFile = ({ target }: Event) => {
      const [file] = (target as HTMLInputElement).files ?? []
      if (file !== undefined) show(openFromTraceFile(file))
    }
    return html`<div role="group" aria-label=${t('Trace')}><span>${t('Trace')}</span>
        <button type="button" @click=${() => save(session, '.jsonl', serializeTrace({ header: run.header, events: history.events }))}>${t('Save the trace')}</button>
        <button type="button" @click=${() => save(session, '.shiviz.log', serializeShiVizLog(history.events))}>${t('Save for ShiViz')}</button>
        ${run instanceof SimulatedRun ? nothing : html`<button type="button" @click=${() => show(openResimulated(run))}>${t('Run again in the simulator')}</button>`}
      </div>
      <label><span>${t('Open a trace')}</span> <input type="file" accept=".jsonl" @change=${openFile} /></label>`
  }
}

/** The header of an opened trace can hold any text, so the file name keeps only letters, digits and dashes. */
function save({ run: { header } }: LabSession, ending: string, content: BlobPart): void {
  const name = `${header.protocol}-${header.scenario}-${header.seed}`.replace(/[^\w-]+/g, '-')
  downloadFile(name + ending, new Blob([content]))
}

const shareStyles = css`
  dialog.share { inline-size: 50rem; max-inline-size: 94vw; margin-block-start: calc(clamp(var(--space-3), 50vh - 23rem, 2 * var(--space-6))); padding: 0; }
  .share > div { padding: var(--space-2) var(--space-3) var(--space-3); }
  .share .link { display: flex; flex-wrap: wrap; align-items: center; gap: var(--space-3) var(--space-4); }
  .share form { display: flex; align-items: center; }
  .share h3 { font-size: var(--large); }
  .share svg[part='qr'] { inline-size: 13rem; margin-inline: auto; border-radius: var(--radius-cell); }
  .snippet { flex: 1 1 22rem; min-inline-size: 0; display: flex; align-items: end; gap: var(--space-2); }
  .snippet label { flex: 1; display: grid; gap: var(--space-1); min-inline-size: 0; font-size: var(--small); font-weight: 600; }
  .snippet textarea { inline-size: 100%; padding: var(--space-1) var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-cell); background: var(--raised); font: var(--small) / 1.5 var(--mono); word-break: break-all; resize: none; }
  .snippet button { min-inline-size: 5.5rem; }
  .files { flex: 1 1 100%; display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-2); min-inline-size: 0; padding-block-start: var(--space-3); border-block-start: 1px solid var(--line); font-size: var(--small); }
  .files > * { display: flex; flex-wrap: wrap; align-items: center; gap: var(--space-1) var(--space-2); }
  .files span { inline-size: 11rem; font-weight: 600; }
  .files input { max-inline-size: 100%; }
  .files ::file-selector-button { min-block-size: 2.25rem; padding: 0 var(--space-3); border: 1px solid var(--line); border-radius: var(--radius-cell); background: var(--ground); color: var(--ink); font: inherit; }
  /* The timeline draws only inside the viewport, so the copy that is exported is transparent instead of offscreen. */
  .share > swarm-timeline { position: fixed; inset: 0 auto auto 0; inline-size: 60rem; opacity: 0; pointer-events: none; }
`
