// Comparison mode: the diagram, caption and broken properties of other runs beside those of the lab, at the same time. Loaded on
// demand.

import { css, html, type LitElement, nothing, type TemplateResult } from 'lit'
import { protocolOptionsOf } from '../../../lab/experiment.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { Run } from '../../../lab/run-interface.ts'
import { SimulatedRun } from '../../../lab/simulated-run.ts'
import { FormatterController } from '../../lab-view/formatter-controller.ts'
import { adoptStyles } from '../../lazy-loading.ts'
import { LocalizeController } from '../../localize-controller.ts'
import { LabOverview } from '../diagram-and-player.ts'
import type { LabAttributes } from '../session/experiment-from-attributes.ts'
import { type ComparedRun, followTime, openComparedRuns } from './compared-run.ts'
import { titleOfProtocol } from './protocol-title.ts'

type OverviewOptions = Parameters<LabOverview['render']>[0]

interface ComparisonHost extends LitElement {
  readonly session: LabSession | null
  readonly beside: string | null
}

export class Comparison {
  readonly #host: ComparisonHost
  readonly #language: LocalizeController
  readonly #formatter: FormatterController
  readonly #overviews = [new LabOverview(), new LabOverview()]
  readonly #showError: (why: string) => void
  #shown: { readonly run: Run; readonly key: string } | null = null
  #others: readonly ComparedRun[] = []

  constructor(host: ComparisonHost, showError: (why: string) => void) {
    this.#host = host
    this.#showError = showError
    this.#language = new LocalizeController(host)
    this.#formatter = new FormatterController(host)
    adoptStyles(host, comparisonStyles)
  }

  /** Above the overview of the lab, which is the first column. */
  renderTitle({ session, texts: { labTexts } }: OverviewOptions): TemplateResult | typeof nothing {
    const [first] = this.#others
    return first === undefined ? nothing : this.#renderTitle({ ...first, session, labTexts })
  }

  /** After the overview of the lab. */
  render(options: OverviewOptions, attributes: LabAttributes): TemplateResult | typeof nothing {
    const { session, texts } = options
    this.#update(session, attributes)
    if (this.#others.length === 0) return nothing
    return html`${this.#renderVerdicts(options)}
      ${this.#others.map((other, index) => {
        followTime(other.session, session)
        const { session: otherSession, labTexts } = other
        const moment = {
          ...options,
          session: otherSession,
          texts: { ...texts, labTexts },
          mutant: null,
          undo: null,
          openScenario: null,
        }
        return html`<div class="compared column-${index + 2}">
          ${this.#renderTitle(other)} ${this.#overviews[index]!.renderMoment(moment)}
          ${this.#renderVerdicts(moment)}
        </div>`
      })}`
  }

  /** Opens the other runs again after a fault, or a change of the lab. */
  #update({ run }: LabSession, attributes: LabAttributes): void {
    if (!(run instanceof SimulatedRun)) return void (this.#others = [])
    const { beside } = this.#host
    const key = JSON.stringify([beside, this.#language.code, run.experiment.manualActions])
    if (this.#shown?.run === run && this.#shown.key === key) return
    const shown = { run, key }
    this.#shown = shown
    void openComparedRuns(beside ?? '', attributes, run, this.#language.code).then(
      others => {
        if (this.#shown !== shown) return // changed again while loading
        this.#others = others
        this.#host.requestUpdate()
      },
      error => {
        if (this.#shown === shown && this.#host.beside === beside) this.#showError((error as Error).message)
      },
    )
  }

  #renderTitle(run: ComparedRun): TemplateResult {
    return html`<h3 class="compared-title">${this.#titleOf(run)}</h3>`
  }

  #renderVerdicts({ session, texts: { labTexts, t } }: OverviewOptions): TemplateResult {
    const broken = session.propertyReports.filter(({ verdict }) => verdict.type === 'broken')
    return html`<div class="compared-verdicts">
      ${broken.length === 0 ? html`<p class="verdict holds">${session.arePropertiesDecided ? t('All properties hold') : t('No property is violated so far')}</p>` : nothing}
      ${broken.map(({ id }) => html`<p class="verdict broken">${t('A property is violated')}: “${labTexts.properties[id]}”</p>`)}
    </div>`
  }

  #titleOf({ difference, session, labTexts }: ComparedRun): string {
    const { scenario, mutant } = session.run.header
    switch (difference) {
      case 'scenario':
        return labTexts.scenarioTitles[scenario]!
      case 'mutant':
        return mutant === null ? this.#language.t('Without the bug') : labTexts.mutants[mutant]!
      case 'options':
        return this.#optionsTitle(session)
      case 'protocol':
        return titleOfProtocol(labTexts)
    }
  }

  /** The options in which the runs differ, as they are in this one. */
  #optionsTitle({ run }: LabSession): string {
    const { name, value } = this.#formatter.formatter
    const changed = this.#others.flatMap(({ session }) => Object.keys(session.run.header.options))
    const options = protocolOptionsOf(run.lab, run.header) as Readonly<Record<string, unknown>>
    return changed.map(option => `${name(option)}: ${value(options[option], option)}`).join(', ')
  }
}

const comparisonStyles = css`
  .compared { display: contents; }
  .compared .node-hint { display: none; }
  /* Each run has its own verdict. Below all of them, that of the first would be taken for all. */
  .lab:has(.compared) .sections .verdict.holds { display: none; }
  .compared-title { font-size: var(--large); }
  .compared-verdicts { display: grid; gap: var(--space-2); align-content: start; }
  .stage > .player { order: 1; }
  @container (inline-size >= 60rem) {
    .stage:has(.compared) { grid-template-columns: repeat(2, minmax(0, 1fr)); grid-auto-flow: dense; gap: var(--space-3) var(--space-5); }
    .stage:has(.column-3) { grid-template-columns: repeat(3, minmax(0, 1fr)); }
    .stage:has(.compared) > * { grid-column: 1 / -1; }
    .stage:has(.compared) > :is(swarm-diagram, .caption, .compared-title, .compared-verdicts) { grid-column: 1; }
    .column-2 > * { grid-column: 2; }
    .column-3 > * { grid-column: 3; }
  }
`
