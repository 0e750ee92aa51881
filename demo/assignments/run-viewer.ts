// Defines <swarm-run-viewer>, which shows one run of a solution: a space-time diagram, the selected event or message, a node's
// state and the solution's output.

import { css, html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import type { ProgramFailure } from '../../src/assignments/program.ts'
import type { Violation } from '../../src/assignments/violation.ts'
import { loadElement } from '../../src/elements/element-loaders.ts'
import { stateTreeStyles } from '../../src/elements/lab/node-state/state-tree.ts'
import { timerListStyles } from '../../src/elements/lab/node-state/timer-list.ts'
import { laneOf } from '../../src/elements/lab/timeline/viewport.ts'
import { type SelectionTarget, selectionOf } from '../../src/elements/lab/view/selection.ts'
import { LabTextsController } from '../../src/elements/lab/view/texts-controller.ts'
import { baseStyles } from '../../src/elements/shared/base-styles.ts'
import { LocalizeController } from '../../src/elements/shared/localize-controller.ts'
import type { PeerId } from '../../src/engine/core/ids.ts'
import { formatValue, formatVariant } from '../../src/engine/trace/value-formatter.ts'
import type { Experiment } from '../../src/lab/experiment.ts'
import { LocalizedFormatter } from '../../src/lab/localized-formatter.ts'
import { countPrefixWhere } from '../../src/lab/recording/binary-search.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { type OutputLine, type ReplayedRun, replayRun } from './replay-run.ts'
import { type RunDetails, renderEvent, renderMessage, renderNodeState, timeText } from './run-details.ts'

/** A run can print hundreds of thousands of lines. */
const outputPageSize = 200

const viewerStyles = css`
  .viewer { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-2) var(--space-3); block-size: 100%; font-size: var(--small); }
  swarm-timeline { min-block-size: 16rem; }
  h3, h4 { font-size: var(--small); }
  code, .tree { font-family: var(--mono); }
  code { white-space: pre-wrap; }
  section { overflow-wrap: anywhere; outline-offset: -3px; }
  .details { display: grid; align-content: start; gap: var(--space-1); }
  .tree, .tree ul { gap: 0; }
  .tree li > div, .tree summary { padding: 0 var(--space-2); }
  .tree details:not([open]) > summary::after { content: '…'; color: var(--accent); }
  .links { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 var(--space-3); }
  .links button { padding: 0; border: 0; color: var(--accent); text-decoration: underline; }
  .state { justify-content: start; padding-block-start: var(--space-2); border-block-start: 1px solid var(--line); }
  select { min-block-size: 1.75rem; border: 1px solid var(--line); border-radius: var(--radius-cell); background: var(--ground); }
  .output { display: flex; flex-direction: column; max-block-size: 14rem; padding-block-start: var(--space-1); border-block-start: 1px solid var(--line); }
  .lines { position: relative; overflow-y: auto; }
  .lines button { inline-size: 100%; padding: 0 var(--space-2); border: 0; border-radius: 0; text-align: start; outline-offset: -3px; }
  .lines .highlighted { box-shadow: inset 3px 0 var(--vermillion); }
  .lines b { margin-inline: var(--space-1); }
  .lines [aria-current='true'] { background: var(--info-ground); }
  .lines > button { color: var(--accent); text-decoration: underline; }
  @media (pointer: fine) { .links button, .lines button { min-block-size: 1.5rem; } }
  @media screen and (width >= 60rem) {
    .viewer { grid-template: minmax(0, 1fr) fit-content(35%) / minmax(0, 1fr) minmax(0, max(13rem, 34%)); }
    swarm-timeline { grid-row: span 2; }
    swarm-timeline::part(timeline) { block-size: 100%; }
    .details { overflow-y: auto; }
    .output { min-block-size: 0; max-block-size: 11rem; }
  }
`

type Tagged = { readonly type: string; readonly [field: string]: unknown }

/** Formats messages, timers and fields as they appear in the student's code, without the simulator's wrappers. */
class SolutionFormatter extends LocalizedFormatter {
  override readonly name = (identifier: string): string => identifier

  override readonly value = (value: unknown): string =>
    typeof value === 'string' && !/^[\w-]+$/.test(value) ? JSON.stringify(value) : formatValue(value ?? null)

  override readonly variant = (tagged: Tagged): string => {
    if ('body' in tagged) return formatVariant({ type: tagged.type, ...(tagged.body as object) })
    if (tagged.type === 'timer') return `${tagged.name}`
    if (tagged.type === 'log') return `“${tagged.text}”`
    if (tagged.type === 'programError') return (tagged.failure as ProgramFailure).message
    return formatVariant(tagged)
  }
}

class RunViewer extends LitElement {
  static override readonly styles = [baseStyles, stateTreeStyles, timerListStyles, viewerStyles]
  static override readonly properties = {
    run: { attribute: false },
    t: { attribute: false },
    node: { state: true },
    outputStart: { state: true },
  }

  /** The experiment must replay a recording. */
  declare run: { readonly experiment: Experiment; readonly violation: Violation | null }
  declare t: Translator
  /** The node whose state is shown. It follows the selected event, until the student picks another. */
  declare private node: PeerId
  declare private outputStart: number
  readonly #language = new LocalizeController(this)
  readonly #labTexts = new LabTextsController(this, () => ({
    lab: this.run.experiment.lab,
    language: this.#language.code,
  }))
  #replayed!: ReplayedRun
  #formatter!: SolutionFormatter
  /** What was selected when the viewer last updated. */
  #selected: SelectionTarget = {}
  /** The output line to scroll to after the next update. */
  #revealedLine: number | null = null

  protected override willUpdate(changed: PropertyValues): void {
    if (!changed.has('run')) return
    this.#replayed = replayRun(this.run.experiment, this.run.violation)
    this.#formatter = new SolutionFormatter({}, this.t)
    this.#selected = {}
    const { session } = this.#replayed
    selectionOf(session).watch(() => this.#followSelection())
    selectionOf(session).select({ eventIndex: session.position - 1 })
  }

  /** The diagram, the state and the output all show the moment of the selected event. */
  #followSelection(): void {
    const { session, output } = this.#replayed
    const { eventIndex, message } = selectionOf(session)
    if (eventIndex === this.#selected.eventIndex && message === this.#selected.message) return // The pointer has only moved.
    this.#selected = { eventIndex, message }
    this.requestUpdate()
    if (eventIndex === null) return
    session.goTo(eventIndex + 1)
    this.node = (laneOf(session.currentEvent!) as PeerId | null) ?? this.node
    const line = Math.max(0, countPrefixWhere(output, ({ index }) => index <= eventIndex) - 1)
    // Moving the page under a line that was just chosen would move the keyboard's focus to another line.
    if (!this.#isOutputFocused) this.#showOutputAround(line)
  }

  get #isOutputFocused(): boolean {
    return this.shadowRoot!.querySelector('.lines:focus-within') !== null
  }

  #showOutputAround(line: number): void {
    this.outputStart = Math.max(0, line - outputPageSize / 2)
    this.#revealedLine = line
    this.requestUpdate()
  }

  protected override updated(): void {
    const lines = this.renderRoot.querySelector<HTMLElement>('.lines')
    const line =
      this.#revealedLine === null ? undefined : lines?.querySelectorAll('li')[this.#revealedLine - this.outputStart]
    this.#revealedLine = null
    if (line === undefined) return
    lines!.scrollTop = line.offsetTop - lines!.clientHeight / 2
    if (this.#isOutputFocused) line.querySelector('button')!.focus()
  }

  protected override render(): TemplateResult {
    const { t } = this
    const { session, highlight } = this.#replayed
    const { message } = selectionOf(session)
    const details: RunDetails = {
      session,
      t,
      lab: {
        t: this.#language.t,
        labTexts: this.#labTexts.texts!,
        formatter: this.#formatter,
        memberCount: session.members.length,
      },
      select: target => {
        this.renderRoot.querySelector<HTMLElement>('.details')!.focus() // The button is about to be replaced.
        selectionOf(session).select(target)
      },
    }
    const pickNode = ({ target }: Event) => void (this.node = (target as HTMLSelectElement).value as PeerId)
    return html`<div class="viewer">
      <swarm-timeline .session=${session} .highlight=${highlight} .ownFormatter=${this.#formatter}></swarm-timeline>
      <section class="details" tabindex="0" aria-label=${t('Details')}>
        ${message === null ? renderEvent(session.currentEvent!, details) : renderMessage(message, details)}
        <div class="heading state">
          <h3>${t('State at {time}', { time: timeText(session.atMs, details) })}</h3>
          <select aria-label=${t('Node')} @change=${pickNode}>
            ${session.members.map(peer => html`<option .selected=${live(peer === this.node)}>${peer}</option>`)}
          </select>
        </div>
        ${renderNodeState(this.node, details)}
      </section>
      <section class="output" aria-label=${t('Output')}><h3>${t('Output')}</h3> ${this.#renderOutput(details)}</section>
    </div>`
  }

  #renderOutput(details: RunDetails): TemplateResult {
    const { t, outputStart: start } = this
    const { session, highlight, output } = this.#replayed
    if (output.length === 0)
      return html`<p class="quiet">${t('Your code printed nothing in this run. Use console.log or print.')}</p>`
    const end = start + outputPageSize
    const renderLine = ({ index, atMs, node, text }: OutputLine) =>
      html`<li><button type="button" class=${highlight.events.has(index) ? 'highlighted' : ''} aria-current=${index === session.position - 1}
        @click=${() => selectionOf(session).select({ eventIndex: index })}><span class="quiet number">${timeText(atMs, details)}</span> <b>${node}</b> <code>${text}</code></button></li>`
    const pageButton = (line: number, label: string) =>
      line in output
        ? html`<button type="button" @click=${() => this.#showOutputAround(line)}>${label}</button>`
        : nothing
    return html`<div class="lines">
      ${pageButton(start - 1, t('Earlier lines'))}
      <ol>${output.slice(start, end).map(renderLine)}</ol>
      ${pageButton(end, t('Later lines'))}
    </div>`
  }
}

export async function defineRunViewer(): Promise<void> {
  await loadElement('swarm-timeline')
  if (customElements.get('swarm-run-viewer') === undefined) customElements.define('swarm-run-viewer', RunViewer)
}
