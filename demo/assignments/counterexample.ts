// Shows a failing run in a read-only <swarm-lab>, along with what the nodes logged.

import { css, html, type LitElement, type TemplateResult } from 'lit'
import type { Violation } from '../../src/assignments/violation.ts'
import { loadElement } from '../../src/elements/element-loaders.ts'
import { secondsText } from '../../src/elements/lab/playback/steps.ts'
import type { SwarmLab } from '../../src/elements/lab/swarm-lab.ts'
import { adoptStyles } from '../../src/elements/shared/lazy-loading.ts'
import type { TraceEvent } from '../../src/engine/trace/event.ts'
import type { LabSession } from '../../src/lab/interactive/session.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { replayViolation } from './replay-violation.ts'

const shownLogsMax = 200

/**
 * A recording already refuses faults and requests. These parts would start another run, which needs the student's code. The
 * dialog has its own heading, and the editor replaces the Code panel.
 */
const readOnlyLab = css`
  .lab > header, .settings, .try-it, #section-code, footer[part='references'], .opened:has(swarm-faults) > :not(:first-child) { display: none; }
  .stage { padding-block: var(--space-2); }
  @container (inline-size >= 68rem) {
    :host(:not([compact], :fullscreen)) .columns:not(:has(.compared)) .stage:not(.waiting) { grid-template-rows: 1fr; }
  }
`

interface LogLine {
  /** The position just after the step that logged it. */
  readonly position: number
  readonly atMs: number
  readonly node: string
  readonly text: string
}

export class Counterexample {
  readonly violation: Violation
  readonly #session: LabSession
  readonly #lab = document.createElement('swarm-lab') as SwarmLab
  readonly #logs: readonly LogLine[]

  /** `host` is updated whenever the reader moves through the run. */
  static async open(violation: Violation, host: LitElement): Promise<Counterexample> {
    await loadElement('swarm-lab')
    const counterexample = new Counterexample(violation)
    const [lab, session] = [counterexample.#lab, counterexample.#session]
    await lab.openSession(Promise.resolve({ session, attributes: {} }))
    void lab.updateComplete.then(() => adoptStyles(lab, readOnlyLab))
    session.watch(() => host.requestUpdate())
    return counterexample
  }

  private constructor(violation: Violation) {
    this.violation = violation
    this.#session = replayViolation(violation)
    this.#logs = this.#session.history.events.flatMap(logsIn)
    Object.assign(this.#lab, { runOn: 'off', links: 'off' })
    this.#lab.setAttribute('loading', 'eager')
  }

  render(t: Translator): TemplateResult {
    const session = this.#session
    const shown = this.#logs
      .filter(({ position }) => position <= session.position)
      .slice(-shownLogsMax)
      .reverse()
    const renderLine = ({ position, atMs, node, text }: LogLine) =>
      html`<li><button type="button" class="number" @click=${() => session.goTo(position)}>${secondsText(atMs, t.language)}</button> <b>${node}</b> <code>${text}</code></li>`
    return html`${this.#lab}
      <section class="logs">
        <h3>${t('Logs')}</h3>
        <p class="quiet">${this.#logs.length === 0 ? t('Your code logged nothing in this run. The output of console.log or print appears here.') : t('The latest lines up to this point in the run, newest first.')}</p>
        <ol>${shown.map(renderLine)}</ol>
      </section>`
  }
}

function logsIn(event: TraceEvent): readonly LogLine[] {
  if (event.type !== 'step') return []
  const { index, atMs, node, effects } = event
  return effects.flatMap(effect =>
    effect.type === 'emit' && effect.event.type === 'log'
      ? { position: index + 1, atMs, node, text: `${effect.event.text}` }
      : [],
  )
}
