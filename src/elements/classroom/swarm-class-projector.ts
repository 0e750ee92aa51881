// The projector window. It covers whatever page the classroom is on, and shows the stage that the console sends it.

import { css, html, LitElement, nothing, type TemplateResult } from 'lit'
import type { Lab } from '../../lab/define-lab.ts'
import type { Translator } from '../../locales/translator.ts'
import { protocolOf } from '../../services/classroom/lesson.ts'
import { followConsole, type StageCommand, type StageState } from '../../services/classroom/projector-link.ts'
import { followSimulatedRun } from '../../services/classroom/shown-run.ts'
import { loadElement } from '../element-loaders.ts'
import { requireLab } from '../lab/session/open-from-attributes.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'
import { LabTextsController } from '../lab/view/texts-controller.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { classLabOf } from './class-lab.ts'
import { renderLabElement, watchLabIn } from './class-labs.ts'
import { listenForClicker } from './clicker.ts'
import { renderRunSummary } from './run-summary-view.ts'
import { classLabStyles, classroomStyles, projectedStyles, runSummaryStyles } from './styles.ts'

const styles = css`
  :host { position: fixed; inset: 0; z-index: 2147483647; background: var(--ground); }
  swarm-class-stage { block-size: 100%; }
  :host > .lead { margin: var(--space-6) auto; text-align: center; }
  .lab-frame .run-summary { --diagram-height: max(12rem, 100cqb - 5rem * var(--scale)); }
  .run-summary .nodes { display: none; }
`

export class SwarmClassProjector extends LitElement {
  static override readonly styles = [
    baseStyles,
    classroomStyles,
    classLabStyles,
    projectedStyles,
    runSummaryStyles,
    styles,
  ]
  static override readonly properties = { t: { attribute: false }, state: { state: true }, liveLab: { state: true } }

  declare t: Translator
  declare private state: StageState | null
  declare private liveLab: Lab | undefined
  readonly #labTexts = new LabTextsController(this, () => ({ lab: this.liveLab, language: this.t.language }))
  #connection = new AbortController()
  #send: (command: StageCommand) => void = () => {}
  #protocol: string | null = null
  #lab: SwarmLab | null = null
  #followed: { readonly lab: SwarmLab | null; readonly shown: string } = { lab: null, shown: '' }
  #isFollowing = false

  constructor() {
    super()
    this.state = null
    watchLabIn(this, lab => {
      this.#lab = lab
      this.#follow().catch(reportError)
    })
  }

  override connectedCallback(): void {
    super.connectedCallback()
    this.#connection = new AbortController()
    this.#send = followConsole(state => {
      this.state = state
      this.#follow().catch(reportError)
    }, this.#connection.signal)
    listenForClicker(this, this.#send, this.#connection.signal)
    void loadElement('swarm-class-stage').then(() => this.requestUpdate())
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#connection.abort()
  }

  async #follow(): Promise<void> {
    const shown = this.state?.lesson.shown
    const lab = this.#lab
    const next = { lab, shown: JSON.stringify(shown ?? null) }
    if (!shown || this.#isFollowing || (lab === this.#followed.lab && next.shown === this.#followed.shown)) return
    this.#isFollowing = true
    try {
      if (shown.type === 'live') this.liveLab = await requireLab(shown.attributes.protocol)
      else if (lab !== null) await followSimulatedRun(classLabOf(lab), shown, true)
    } finally {
      this.#followed = next
      this.#isFollowing = false
      this.requestUpdate()
      this.#follow().catch(reportError) // The state or the lab may have changed in the meantime.
    }
  }

  protected override render(): TemplateResult {
    const { t, state } = this
    if (state === null)
      return html`<p class="lead" role="status">${t('This window shows the class while its console is open in this browser.')}</p>`
    const toggleFullScreen = () => (document.fullscreenElement ? document.exitFullscreen() : this.requestFullscreen())
    return html`<swarm-class-stage class="projected" .state=${state} .t=${t} .isProjected=${true} .command=${this.#send}>
      <div class="lab-frame">${this.#renderLab(state)}</div>
      <button type="button" slot="tools" @click=${toggleFullScreen}>${t('Full screen')}</button>
    </swarm-class-stage>`
  }

  #renderLab({ lesson, summary }: StageState): TemplateResult | typeof nothing {
    const [{ shown }, { t, liveLab: lab }, labTexts] = [lesson, this, this.#labTexts.texts]
    this.#protocol = shown?.type === 'simulated' ? (this.#protocol ?? protocolOf(shown)) : null
    const isReady = this.#followed.lab !== null && this.#followed.lab === this.#lab
    if (this.#protocol !== null)
      return renderLabElement(this.#protocol, lesson, { isFree: false, hasPanels: false, isReady })
    if (shown === null) return nothing
    if (summary === null || lab?.name !== protocolOf(shown) || labTexts === null)
      return html`<p class="lead">${t('Joining the live run…')}</p>`
    return renderRunSummary({ summary, self: null, lab, labTexts, t })
  }
}
