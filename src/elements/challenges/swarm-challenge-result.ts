// The result of a game: its headline, a drawing laid out for the available space, the lesson's point, and the same as text.

import { css, html, LitElement, nothing, type TemplateResult } from 'lit'
import type { ActivityKind } from '../../services/activities/catalog.ts'
import type { Result, Verdict } from '../../services/challenges/challenge.ts'
import type { Size } from '../activities/frame/content.ts'
import { drawingStyles } from '../activities/frame/drawing.ts'
import { renderTextView, textViewStyles } from '../activities/frame/text-view.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { adoptStyles, Lazy } from '../shared/lazy-loading.ts'
import { loadDrawing } from './result-drawing.ts'

/** A drawing that has more space than this is enlarged instead of being laid out again. */
const roomySize: Size = { width: 860, height: 360 }

const styles = css`
  :host { --control-text: var(--text); display: flex; flex-direction: column; gap: var(--space-2); min-block-size: 0; }
  h3 { font-size: var(--large); line-height: 1.2; }
  .heading > button { flex: none; font-size: inherit; }
  .picture { flex: 1; min-block-size: 0; contain: size; overflow: hidden; }
  .drawing text { font-size: 16px; }
  .drawing text.on-hue { fill: #fff; }
  .text-view { padding: 0; }
  .caption { line-height: 1.35; }
`

export class SwarmChallengeResult extends LitElement {
  static override readonly styles = [baseStyles, drawingStyles, textViewStyles, styles]
  static override readonly properties = {
    result: { attribute: false },
    verdict: { attribute: false },
    showsText: { state: true },
    size: { state: true },
  }

  /** Another kind needs a new element. */
  declare kind: ActivityKind
  declare result: Result<unknown>
  declare verdict: Verdict
  declare private showsText: boolean
  declare private size: Size | undefined
  readonly #drawing = new Lazy(() => loadDrawing(this.kind))
  readonly #resizeObserver = new ResizeObserver(() => this.#measure())

  constructor() {
    super()
    this.showsText = false
  }

  override connectedCallback(): void {
    super.connectedCallback()
    void this.updateComplete.then(() => this.#start())
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#resizeObserver.disconnect()
  }

  async #start(): Promise<void> {
    if (this.isConnected && this.#picture) this.#resizeObserver.observe(this.#picture)
    try {
      adoptStyles(this, (await this.#drawing.load()).styles)
      this.requestUpdate()
    } catch (error) {
      console.error(error)
      this.showsText = true
    }
  }

  get #picture(): HTMLElement | null {
    return this.renderRoot.querySelector('.picture')
  }

  #measure(): void {
    const picture = this.#picture
    if (picture === null) return
    const scale = Number.parseFloat(getComputedStyle(picture).fontSize) / 16 || 1
    const width = picture.clientWidth / scale
    const height = picture.clientHeight / scale
    const zoom = Math.max(1, Math.min(width / roomySize.width, height / roomySize.height))
    this.size = { width: Math.round(width / zoom), height: Math.round(height / zoom) }
  }

  protected override render(): TemplateResult {
    const { t } = this.result
    const { headline, caption, sections } = this.verdict
    return html`<div class="heading"><h3>${headline}</h3>
        <button type="button" @click=${() => (this.showsText = !this.showsText)}>${this.showsText ? t('Diagram') : t('Text')}</button></div>
      <div class="picture">${this.showsText ? renderTextView(t('Text'), sections) : this.#renderDrawing()}</div>
      <p class="caption">${caption}</p>`
  }

  #renderDrawing(): TemplateResult | typeof nothing {
    const { size, result } = this
    const drawing = this.#drawing.value
    if (drawing === null || !size?.width) return nothing
    const label = result.t('A diagram of the result. The Text button shows the same information.')
    return html`<svg class="drawing" viewBox="0 0 ${size.width} ${size.height}" role="img" aria-label=${label}>${drawing.render(result, size)}</svg>`
  }
}
