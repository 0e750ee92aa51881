// The <swarm-operations> element.

import { html, nothing, type TemplateResult } from 'lit'
import { msg } from '../../../engine/core/text.ts'
import type { LinearizabilityCheck, LinearizabilityVerdict } from '../../../lab/interactive/linearizability-check.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { RecordedOperation } from '../../../lab/recording/client-operations.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { DiagramElement } from '../view/diagram-element.ts'
import { ganttChartLayoutOf, renderClientNames, renderGanttChart } from './gantt-chart.ts'
import { LinearizabilityCheckController } from './linearizability-check-controller.ts'
import { type OperationStatus, operationStatusOf, operationStatusSigns, operationText } from './operation-text.ts'
import { operationsStyles } from './styles.ts'

const verdictSigns = { holds: '✓', violated: '✗', unknown: '?' } as const
/** Only the end of the linearization order is shown. */
const orderShownMax = 12
const pageSize = 25

const undecidedMessages = {
  memoryLimit: msg('the check reached its memory limit'),
  missingOperations: msg('earlier operations are not in the recording'),
}

const statusMessages = {
  answered: msg('answered'),
  refused: msg('refused'),
  unknown: msg('outcome unknown'),
  waiting: msg('pending'),
}

/**
 * Shows client operations as a Gantt chart and a table, and checks them for linearizability.
 *
 * @tag swarm-operations
 * @csspart operations
 * @csspart unknown
 * @csspart verdict
 */
export class SwarmOperations extends DiagramElement {
  static override readonly styles = [baseStyles, operationsStyles]
  static override readonly properties = {
    ...DiagramElement.properties,
    rowCount: { state: true },
  }

  declare private rowCount: number
  readonly #language = new LocalizeController(this)
  readonly #linearizabilityCheck = new LinearizabilityCheckController(this)

  /** When one of these changes, the chart scrolls to the evidence or to the end. */
  #shownVerdict: LinearizabilityVerdict | null = null
  #shownOperationCount = -1

  constructor() {
    super()
    this.rowCount = pageSize
  }

  protected override render(): TemplateResult | typeof nothing {
    const { session } = this
    if (session === null) return nothing
    const { t } = this.#language
    const check = this.#linearizabilityCheck.checkAt(session)
    const { operations } = check
    return html`<section part="operations">
      <header><h3>${t('Operations')}</h3><span class="quiet number">${operations.length}</span></header>
      ${
        operations.length === 0
          ? html`<p class="quiet">${t('No client has sent a request yet.')}</p>`
          : html`${this.#renderVerdict(check)} ${this.#renderGanttChart(session, check)} ${this.#renderList(check)}`
      }
    </section>`
  }

  protected override updated(): void {
    const scroll = this.renderRoot.querySelector('.scroll')
    const check = this.session === null ? null : this.#linearizabilityCheck.checkAt(this.session)
    if (
      scroll === null ||
      (this.#shownVerdict === check?.verdict && this.#shownOperationCount === check.operations.length)
    )
      return
    this.#shownVerdict = check?.verdict ?? null
    this.#shownOperationCount = check?.operations.length ?? 0
    const unexplainedBar = scroll.querySelector('.unexplained rect')
    const end = scroll.scrollWidth
    scroll.scrollLeft =
      unexplainedBar === null ? end : Number(unexplainedBar.getAttribute('x')) - scroll.clientWidth / 2
  }

  #renderVerdict({ verdict, model, operations }: LinearizabilityCheck): TemplateResult {
    const { t } = this.#language
    if (model === null)
      return html`<p class="quiet">${t('Linearizability is not checked, because these operations have no sequential specification.')}</p>`
    if (verdict !== null) return this.#renderFinalVerdict(verdict, operations)
    const { isStopped } = this.#linearizabilityCheck
    const turn = () => (isStopped ? this.#linearizabilityCheck.resume() : this.#linearizabilityCheck.stop())
    return html`<div class="verdict unknown" part="verdict unknown">
      <span class="sign" aria-hidden="true">?</span>
      <p role="status">${isStopped ? t('Linearizability is undecided: {why}.', { why: t('the check was stopped') }) : t('Checking linearizability…')}</p>
      <button type="button" @click=${turn}>${isStopped ? t('Continue the check') : t('Stop', {}, 'checker')}</button>
    </div>`
  }

  #renderFinalVerdict(verdict: LinearizabilityVerdict, operations: readonly RecordedOperation[]): TemplateResult {
    const { t } = this.#language
    const count = operations.filter(({ completion }) => completion?.outcome.type === 'answered').length
    return html`<div class="verdict ${verdict.type}" part="verdict ${verdict.type}">
      <span class="sign" aria-hidden="true">${verdictSigns[verdict.type]}</span>
      ${verdict.type === 'holds' ? html`<p role="status">${t('{count, plural, one {Linearizable: the answer is correct.} other {Linearizable: one order explains all {count} answers.}}', { count })}</p>` : nothing}
      ${verdict.type === 'unknown' ? html`<p role="status">${t('Linearizability is undecided: {why}.', { why: verdict.cause === 'malformed' ? verdict.reason : t(undecidedMessages[verdict.cause]) })}</p>` : nothing}
      ${verdict.type === 'violated' ? this.#renderEvidence(verdict, operations) : nothing}
    </div>`
  }

  #renderEvidence(
    { unexplainedOperation, linearizedPrefix }: Extract<LinearizabilityVerdict, { type: 'violated' }>,
    operations: readonly RecordedOperation[],
  ): TemplateResult {
    const { t } = this.#language
    const one = operations[unexplainedOperation]!
    const late = linearizedPrefix.slice(-orderShownMax)
    return html`<p role="status">${t('Not linearizable: no order explains {operation} by client {client}.', { operation: operationText(one, this.formatter), client: one.client })}</p>
      <button type="button" @click=${() => this.#goToOperation(one)}>${t('Go to the operation')}</button>
      ${
        linearizedPrefix.length === 0
          ? nothing
          : html`<p class="quiet">${t('{count, plural, one {One earlier operation can be explained:} other {{count} earlier operations can be explained in this order:}}', { count: linearizedPrefix.length })}</p>
          <ol>
            ${late.length < linearizedPrefix.length ? html`<li>…</li>` : nothing}
            ${late.map(index => html`<li>${operationText(operations[index]!, this.formatter)}</li>`)}
          </ol>`
      }`
  }

  #renderGanttChart({ atMs }: LabSession, { operations, verdict }: LinearizabilityCheck): TemplateResult {
    const { t } = this.#language
    const unexplainedIndex = verdict?.type === 'violated' ? verdict.unexplainedOperation : null
    const layout = ganttChartLayoutOf(operations, { atMs, widthLeast: this.width, unexplainedIndex })
    const statuses = [...new Set(operations.map(operationStatusOf))]
    const diagram = {
      ...layout,
      atMs,
      verdict,
      statusNames: {
        answered: t('answered'),
        refused: t('refused'),
        unknown: t('outcome unknown'),
        waiting: t('pending'),
      },
      formatter: this.formatter,
      onClick: (one: RecordedOperation) => this.#goToOperation(one),
    }
    return html`<div class="diagram">${renderClientNames(layout)}
        <div class="scroll" tabindex="0" role="region" aria-label=${t('Operations over time, one row per client')}>
          <svg width=${layout.width} height=${layout.height} aria-hidden="true">${renderGanttChart(diagram)}</svg>
        </div>
      </div>
      <p class="key">${statuses.map(status => html`<span><b>${operationStatusSigns[status]}</b> ${t(statusMessages[status])}</span>`)}
        ${layout.operations.length === operations.length ? nothing : html`<span>${t('{shown} of {count} operations are shown.', { shown: layout.operations.length, count: operations.length })}</span>`}</p>`
  }

  /** Accessible alternative to the chart, latest first. */
  #renderList({ operations, verdict }: LinearizabilityCheck): TemplateResult {
    const { t } = this.#language
    const unexplained = verdict?.type === 'violated' ? operations[verdict.unexplainedOperation] : undefined
    const rows = operations.slice(-this.rowCount).reverse()
    const word = (status: OperationStatus) => `${operationStatusSigns[status]} ${t(statusMessages[status])}`
    return html`<details>
      <summary>${t('Table')}</summary>
      <div class="table" tabindex="0" role="region" aria-label=${t('Table')}>
        <table>
          <thead><tr>${[t('Client'), t('Operation'), t('Invoked (ms)'), t('Completed (ms)'), t('Outcome')].map(head => html`<th scope="col">${head}</th>`)}</tr></thead>
          <tbody>
            ${rows.map(
              one => html`<tr class=${one === unexplained ? 'unexplained' : ''}>
                <td>${one.client}</td>
                <td><button type="button" @click=${() => this.#goToOperation(one)}>${one === unexplained ? '✗ ' : ''}${operationText(one, this.formatter)}</button></td>
                <td class="number">${this.formatter.number(one.invocation.atMs, 1)}</td>
                <td class="number">${one.completion === null ? '…' : this.formatter.number(one.completion.atMs, 1)}</td>
                <td>${word(operationStatusOf(one))}</td>
              </tr>`,
            )}
          </tbody>
        </table>
      </div>
      ${
        rows.length < operations.length
          ? html`<button type="button" @click=${() => (this.rowCount += pageSize)}>${t('Show earlier operations')}</button>`
          : nothing
      }
    </details>`
  }

  /** Seeks to the operation's completion, or to its invocation if it is still pending. */
  #goToOperation({ invocation, completion }: RecordedOperation): void {
    this.session?.goTo((completion?.index ?? invocation.index) + 1)
  }
}
