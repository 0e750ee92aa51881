// The <swarm-properties> element.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { PropertyReport } from '../../engine/checkers/properties/property-monitor.ts'
import { msg } from '../../engine/core/text.ts'
import { translatedEvidence } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import { baseStyles } from '../base-styles.ts'
import { LabViewElement } from '../lab-view/base-element.ts'
import { LabTextsController } from '../lab-view/texts-controller.ts'
import { LocalizeController } from '../localize-controller.ts'

const verdictSigns = { holds: '✓', broken: '✗', unknown: '?' } as const

const verdictMessages = {
  holds: msg('holds'),
  broken: msg('broken'),
  unknown: msg('not decided yet'),
}

const propertyTypeMessages = {
  safety: msg('safety'),
  liveness: msg('liveness'),
  reachability: msg('reachability'),
}

/**
 * Shows each property's verdict at the current position, with evidence and a link to any violation.
 *
 * @tag swarm-properties
 * @csspart evidence
 * @csspart properties
 * @csspart property
 * @csspart summary
 */
export class SwarmProperties extends LabViewElement {
  static override readonly styles = [
    baseStyles,
    css`
      header { display: flex; flex-wrap: wrap; gap: var(--space-1) var(--space-3); align-items: baseline; margin-block-end: var(--space-2); }
      h3 { font-size: var(--text); }
      ol { display: grid; gap: var(--space-1); }
      li {
        display: grid;
        grid-template-columns: 1.6rem 1fr;
        gap: 0 var(--space-2);
        padding-block: var(--space-1);
        font-size: var(--small);
        overflow-wrap: anywhere;
      }
      .sign {
        display: grid;
        place-items: center;
        inline-size: 1.5rem;
        block-size: 1.5rem;
        border-radius: 50%;
        border: 2px solid var(--blue);
        font-weight: 700;
        line-height: 1;
      }
      .holds .sign { background: var(--blue); color: #fff; }
      .broken { order: -1; }
      .broken .sign { border-color: var(--vermillion); border-radius: var(--radius-cell); }
      .unknown .sign { border-style: dashed; border-color: var(--field); }
      .id { display: block; font-weight: 700; }
      .evidence { grid-column: 2; margin-block-start: var(--space-1); font-size: var(--small); }
      button { margin-block-start: var(--space-1); justify-self: start; grid-column: 2; }
      small { color: var(--quiet); }
    `,
  ]

  readonly #language = new LocalizeController(this)
  readonly #labTexts = new LabTextsController(this, () => ({ lab: this.session?.lab, language: this.#language.code }))

  protected override render(): TemplateResult | typeof nothing {
    const { session } = this
    if (session === null) return nothing
    const { t } = this.#language
    const reports = session.propertyReports
    const count = (verdict: string) => reports.filter(report => report.verdict.type === verdict).length
    return html`<section part="properties">
      <header>
        <h3>${t('Properties')}</h3>
        <span class="quiet" part="summary">${summaryText(count('broken'), count('unknown'), t)}</span>
      </header>
      <ol>${reports.map(report => this.#renderProperty(report))}</ol>
    </section>`
  }

  #renderProperty({ id, description, type, verdict }: PropertyReport): TemplateResult {
    const { t } = this.#language
    const labTexts = this.#labTexts.texts
    const isOpen = verdict.type === 'holds' && type === 'safety' && !this.#isVerdictFinal
    const word = isOpen ? `${t('holds')} ${t('so far')}` : t(verdictMessages[verdict.type])
    return html`<li class=${verdict.type} part="property ${verdict.type}">
      <span class="sign" aria-hidden="true">${verdictSigns[verdict.type]}</span>
      <span
        ><span class="id">${id}</span>${labTexts?.properties[id] ?? description}
        <small>${t(propertyTypeMessages[type])} · ${word}</small></span
      >
      ${verdict.type === 'broken' ? html`<p class="evidence" part="evidence">${labTexts ? translatedEvidence(labTexts, verdict.explanation) : nothing}</p>` : nothing}
      ${verdict.type === 'broken' && verdict.at !== null ? this.#renderGoToButton(verdict.at) : nothing}
    </li>`
  }

  #renderGoToButton(index: number): TemplateResult {
    return html`<button type="button" @click=${() => this.session?.goTo(index + 1)}>
      ${this.#language.t('Go to the violation')} <span class="number quiet">#${index}</span>
    </button>`
  }

  get #isVerdictFinal(): boolean {
    const { session } = this
    return session?.run.propertyVerdicts.isFinalAt(session.position) === true
  }
}

function summaryText(broken: number, undecided: number, t: Translator): string {
  if (broken > 0)
    return t('{count, plural, one {1 property is violated} other {{count} properties are violated}}', { count: broken })
  return undecided > 0 ? t('No property is violated') : t('All properties hold', {}, 'property list')
}
