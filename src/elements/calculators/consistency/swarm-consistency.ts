// The <swarm-consistency> element.

import { html, type TemplateResult } from 'lit'
import { deepEqual } from '../../../engine/core/state-value.ts'
import { msg } from '../../../engine/core/text.ts'
import { CalculatorElement, calculatorStyles } from '../calculator-element.ts'
import {
  allowedBy,
  type ComparedModel,
  type ConsistencyModel,
  comparedModels,
  consistencyModels,
  examples,
  smallestSeparatingHistory,
} from './consistency-models.ts'
import { comparedModelsInput, registerHistoryInput } from './history-inputs.ts'
import { withNextValue } from './operation-changes.ts'
import { OperationLanes } from './operation-lanes.ts'
import { consistencyStyles } from './styles.ts'

const modelMessages = {
  linearizable: {
    title: msg('Linearizable'),
    description: msg('The system behaves like a single copy: a read sees every write that completed before it began.'),
  },
  sequential: {
    title: msg('Sequential'),
    description: msg('All clients agree on one order of operations, but it need not match real time.'),
  },
  causal: {
    title: msg('Causal'),
    description: msg(
      'Every client sees a cause before its effect. Clients may see concurrent writes in different orders.',
    ),
  },
  readYourWrites: {
    title: msg('Read your writes'),
    description: msg('A client always sees its own earlier writes.'),
  },
  monotonicReads: {
    title: msg('Monotonic reads'),
    description: msg('Once a client has read a value, it never reads an older one.'),
  },
  monotonicWrites: {
    title: msg('Monotonic writes'),
    description: msg('A client’s writes become visible in the order it made them.'),
  },
  writesFollowReads: {
    title: msg('Writes follow reads'),
    description: msg('Anyone who sees a client’s write also sees what that client had read before it.'),
  },
}

const choiceMessages = [msg('First model'), msg('Second model')]

const whyForbiddenMessages = {
  linearizable: msg('Ana’s write completed before Ben’s read began, yet he reads the stale value 0.'),
  sequential: msg('Ana sees 1 and then 2, while Ben sees 2 and then 1. No single order explains both.'),
  causal: msg('Ben writes 2 and then reads 1, so in his order 1 overwrote 2. He cannot read 2 again.'),
  readYourWrites: msg('Ana writes 1 but then reads 0, missing her own write.'),
  monotonicReads: msg('Ben reads 1 and then the older value 0.'),
  monotonicWrites: msg('Ana writes x and then y. Ben sees her second write but not her first.'),
  writesFollowReads: msg('Ben reads x = 1 and then writes y. Cleo sees his write but still reads x = 0.'),
}

const inputs = { history: registerHistoryInput, compare: comparedModelsInput }

/**
 * Shows three clients' reads and writes over time, and which consistency models allow that history.
 *
 * @tag swarm-consistency
 * @csspart consistency
 */
export class SwarmConsistency extends CalculatorElement<typeof inputs> {
  static override readonly inputs = inputs
  static override readonly styles = [calculatorStyles, consistencyStyles]
  static override readonly properties = { history: { type: String }, compare: { type: String } }

  /** Up to 8 operations, such as `Ana write x=1 2-6; Ben read x=0 10-14`. */
  declare history: string | null
  /** The two models that are selected for comparison. Defaults to `sequential, causal`. */
  declare compare: string | null
  readonly #lanes = new OperationLanes(history => this.change({ history }), withNextValue)

  protected override render(): TemplateResult {
    const { t } = this.language
    const allowed = allowedBy(this.values.history)
    return html`<section part="consistency" aria-labelledby="title">
      ${this.renderHeading(t('Consistency models'))}
      <p>${t('Three clients read and write two registers, x and y, which both start at 0. Each bar spans one operation, from request to response. The stronger a consistency model is, the fewer histories it allows.')}</p>
      ${this.#lanes.render(t, this.values.history, ({ key, value }) => ({ [key]: value }))}
      ${this.#renderComparison()}
      <ul class="models">${consistencyModels.map(name => this.#renderModel(name, allowed.has(name)))}${this.#renderEventual()}</ul>
      <p class="unseen" role="status">${t('{allowed} of {all} models allow this.', { allowed: allowed.size + 1, all: consistencyModels.length + 1 })}</p>
    </section>`
  }

  #renderComparison(): TemplateResult {
    const { t } = this.language
    const titleOf = (name: ComparedModel) => (name === 'eventual' ? t('Eventual') : t(modelMessages[name].title))
    const history = smallestSeparatingHistory(this.values.compare[0]!, this.values.compare[1]!)
    const isShown = history !== null && deepEqual(this.values.history, history.operations)
    const choose = (index: number, { target }: Event) =>
      this.change({
        compare: this.values.compare.with(index, comparedModels[(target as HTMLSelectElement).selectedIndex]!),
      })
    return html`<div class="comparison">
      ${this.values.compare.map(
        (
          chosen,
          index,
        ) => html`<select aria-label=${t(choiceMessages[index]!)} @change=${(event: Event) => choose(index, event)}>
          ${comparedModels.map(name => html`<option .selected=${name === chosen}>${titleOf(name)}</option>`)}</select>`,
      )}
      <button type="button" ?disabled=${history === null} @click=${() => this.change({ history: history!.operations })}>${t('Show the smallest difference')}</button>
      <p aria-live="polite">${isShown ? t('“{allowing}” allows this, and “{forbidding}” forbids it. No shorter history tells them apart.', { allowing: titleOf(history.allowing), forbidding: titleOf(history.forbidding) }) : ''}</p>
    </div>`
  }

  #renderEventual(): TemplateResult {
    const { t } = this.language
    return html`<li class="allowed">
      <span class="sign" role="img" aria-label=${t('allows this')}></span>
      <div><b>${t('Eventual')}</b> <span>${t('Once writes stop, all replicas converge. There is no deadline, so no finite history violates this.')}</span></div>
    </li>`
  }

  #renderModel(name: ConsistencyModel, isAllowed: boolean): TemplateResult {
    const { t } = this.language
    const { title, description } = modelMessages[name]
    return html`<li class=${isAllowed ? 'allowed' : 'forbidden'}>
      <span class="sign" role="img" aria-label=${isAllowed ? t('allows this') : t('forbids this')}></span>
      <div><b>${t(title)}</b> <span>${t(description)}</span>
        <p aria-live="polite">${deepEqual(this.values.history, examples[name]) ? t(whyForbiddenMessages[name]) : ''}</p></div>
      <button type="button" aria-label=${t('What it forbids: {model}', { model: title })} @click=${() => this.change({ history: examples[name] })}>${t('What it forbids')}</button>
    </li>`
  }
}
