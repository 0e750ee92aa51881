// The <swarm-properties> element lists the properties of a run with their status.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { PropertyReport } from '../../../engine/checkers/properties/property-monitor.ts'
import { msg } from '../../../engine/core/text.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../../lab/key-moments.ts'
import { violationsOf } from '../../../lab/player-moments.ts'
import { type LabTexts, translatedEvidence } from '../../../lab/texts.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { secondsText } from '../playback/steps.ts'
import { fixFor } from '../session/run-settings.ts'
import { LabViewElement } from '../view/base-element.ts'
import { LabTextsController } from '../view/texts-controller.ts'
import { type UndecidedProperty, undecidedPropertiesOf } from './undecided-reasons.ts'
import { renderVerdictWithoutViolation } from './verdict-without-violation.ts'

const verdictSigns = { holds: '✓', violated: '✕', unknown: '○' } as const

const kindMessages = {
  safety: msg('safety'),
  liveness: msg('liveness'),
  reachability: msg('possible behavior'),
}

/** Labs list their main properties first. */
const mainPropertiesMax = 5

/**
 * Lists the main properties and any violated ones with their status at the current position, and folds the rest away. A violation
 * comes with evidence and a link to its moment.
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
      section { font-size: var(--small); overflow-wrap: anywhere; }
      header { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 0 var(--space-3); align-items: baseline; margin-block-end: var(--space-1); }
      h3 { font-size: var(--text); }
      ol { display: grid; }
      li { display: grid; grid-template-columns: 1.25rem minmax(0, 1fr); padding-block: var(--space-1); }
      /* The lab shows only violations while the Code panel needs the room. */
      li:not(.violated) { display: var(--unviolated-display, grid); }
      .more { display: var(--unviolated-display, block); }
      li > :not(.sign) { grid-column: 2; }
      li.violated { order: -2; }
      li.unknown:has(> p) { order: -1; }
      .sign { font-weight: 700; }
      .holds .sign { color: var(--accent); }
      .violated .sign { color: var(--vermillion); }
      summary { display: block; cursor: pointer; }
      summary b { text-decoration: underline dotted var(--field); text-underline-offset: 0.25em; }
      .more > summary { display: list-item; min-block-size: 1.5rem; padding-block: var(--space-1); color: var(--quiet); }
      li p, p.verdict { color: var(--quiet); }
      p.verdict.stalled { padding-inline-start: var(--space-2); border-inline-start: 4px solid var(--vermillion); color: var(--ink); font-weight: 700; }
      .links { display: flex; flex-wrap: wrap; gap: 0 var(--space-3); }
      button, button:hover:not(:disabled) { padding: 0; border: 0; background: none; text-align: start; text-decoration: underline; text-underline-offset: 0.25em; }
      @media (pointer: fine) { button { min-block-size: 1.5rem; } }
      .fix { color: var(--accent); font-weight: 700; }
    `,
  ]
  static override readonly properties = {
    ...LabViewElement.properties,
    applyFix: { attribute: false },
  }

  /** Called when the user chooses the fix for a violated property. If it is not set, no fixes are offered. @internal */
  declare applyFix: ((propertyId: string) => void) | null
  readonly #language = new LocalizeController(this)
  readonly #labTexts = new LabTextsController(this, () => ({ lab: this.session?.lab, language: this.#language.code }))

  constructor() {
    super()
    this.applyFix = null
  }

  protected override render(): TemplateResult | typeof nothing {
    const { session } = this
    const { texts } = this.#labTexts
    if (session === null || texts === null) return nothing
    const { t } = this.#language
    const undecided = undecidedPropertiesOf(session, texts, t)
    const reasonOf = (report: PropertyReport) => undecided.find(({ id }) => id === report.id)?.reason
    const applies = ({ id }: PropertyReport) =>
      session.lab.properties.find(property => property.id === id)?.appliesTo?.(session.history.protocol.options) ?? true
    const reports = session.propertyReports.filter(report => applies(report) || report.verdict.type === 'violated')
    const guarantees = reports.filter(({ type }) => type !== 'reachability')
    const { scenario, mutant } = keyMomentsOf(session.run)
    // The property that a scenario is about stays in view after the reader has fixed it.
    const atStake = [...(scenario?.breaks ?? []), mutant?.breaks]
    const shown = guarantees.filter(
      (report, index) =>
        index < mainPropertiesMax ||
        report.verdict.type === 'violated' ||
        atStake.includes(report.id) ||
        reasonOf(report),
    )
    const folded = [...new Set([...guarantees, ...reports])].filter(report => !shown.includes(report))
    const renderList = (listed: readonly PropertyReport[]) =>
      html`<ol>${listed.map(report => this.#renderProperty(report, reasonOf(report), session, texts))}</ol>`
    return html`<section part="properties">
      <header><h3>${t('Properties')}</h3> <div part="summary">${this.#renderSummary(session, undecided)}</div></header>
      ${renderList(shown)}
      ${folded.length === 0 ? nothing : html`<details class="more"><summary>${t('{count, plural, one {1 more check} other {{count} more checks}}', { count: folded.length })}</summary>${renderList(folded)}</details>`}
    </section>`
  }

  #renderSummary(session: LabSession, undecided: readonly UndecidedProperty[]): TemplateResult | typeof nothing {
    const { t } = this.#language
    const count = session.violatedPropertyCount
    if (count === null) return nothing
    if (count > 0)
      return html`<button type="button" class="verdict violated" @click=${() => session.goToViolation()}>${t('{count, plural, one {1 property is violated} other {{count} properties are violated}}', { count })}</button>`
    const summary = undecided[0]?.summary
    if (summary !== undefined) return html`<p class="verdict unknown">${t(summary)}</p>`
    return renderVerdictWithoutViolation(session, t)
  }

  #renderProperty(
    report: PropertyReport,
    undecidedReason: string | undefined,
    session: LabSession,
    texts: LabTexts,
  ): TemplateResult {
    const { t } = this.#language
    const { id, type, verdict } = report
    return html`<li class=${verdict.type} part="property ${verdict.type}" data-property=${id}>
      <span class="sign" aria-hidden="true">${type === 'reachability' ? '·' : verdictSigns[verdict.type]}</span>
      <details>
        <summary><b>${texts.propertyTitles[id]}</b> (${t(kindMessages[type])}): ${undecidedReason ? t('undecided') : this.#statusOf(report, session)}</summary>
        <p>${texts.properties[id]}</p>
      </details>
      ${undecidedReason ? html`<p>${undecidedReason}</p>` : nothing}
      ${verdict.type === 'violated' ? html`<p part="evidence">${translatedEvidence(texts, verdict.explanation)}</p> ${this.#renderLinks(id, session, texts)}` : nothing}
    </li>`
  }

  #statusOf({ id, type, verdict }: PropertyReport, session: LabSession): string {
    const { t, code } = this.#language
    if (verdict.type === 'violated')
      return t('violated at {time}', { time: secondsText(violationOf(id, session)?.atMs ?? session.atMs, code) })
    if (type === 'reachability') return verdict.type === 'holds' ? t('seen in this run') : t('not seen so far')
    if (verdict.type === 'unknown') return t('pending', {}, 'property')
    return session.run.propertyVerdicts.isFinalAt(session.position) ? t('holds') : t('holds so far')
  }

  #renderLinks(id: string, session: LabSession, texts: LabTexts): TemplateResult {
    const { t } = this.#language
    const fix = this.applyFix === null ? undefined : fixFor(id, session.run)
    return html`<div class="links">
      ${fix ? html`<button type="button" class="fix" @click=${() => this.applyFix?.(id)}>${t('Fix it: {change}', { change: texts.t(fix.label) })}</button>` : nothing}
      <button type="button" @click=${() => session.goTo(violationOf(id, session)?.position ?? session.position)}>${t('Go to the violation')}</button>
    </div>`
  }
}

const violationOf = (id: string, { run }: LabSession) => violationsOf(run).find(({ property }) => property === id)
