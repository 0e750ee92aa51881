// The <swarm-consistency> element.

import { html, LitElement, type TemplateResult } from 'lit'
import { deepEqual } from '../../../engine/core/state-value.ts'
import { msg } from '../../../engine/core/text.ts'
import { renderHeading } from '../../embed/embed-button.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import {
  allowedBy,
  type ComparedModel,
  type ConsistencyModel,
  comparedModels,
  consistencyModels,
  examples,
  smallestSeparatingHistory,
} from './consistency-models.ts'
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

/**
 * Shows three clients' reads and writes over time, and which consistency models allow that history.
 *
 * @tag swarm-consistency
 * @csspart consistency
 */
export class SwarmConsistency extends LitElement {
  static override readonly styles = [baseStyles, consistencyStyles]
  readonly #language = new LocalizeController(this)
  readonly #lanes = new OperationLanes(this, examples.linearizable, withNextValue)
  #compared: readonly ComparedModel[] = ['sequential', 'causal']

  protected override render(): TemplateResult {
    const { t } = this.#language
    const allowed = allowedBy(this.#lanes.operations)
    return html`<section part="consistency" aria-labelledby="title">
      ${renderHeading(this, t('Consistency models'), t)}
      <p>${t('Three clients read and write two registers, x and y, which both start at 0. Each bar spans one operation, from request to response. The stronger a consistency model is, the fewer histories it allows.')}</p>
      ${this.#lanes.render(t, ({ key, value }) => ({ [key]: value }))}
      ${this.#renderComparison()}
      <ul class="models">${consistencyModels.map(name => this.#renderModel(name, allowed.has(name)))}${this.#renderEventual()}</ul>
      <p class="unseen" role="status">${t('{allowed} of {all} models allow this.', { allowed: allowed.size + 1, all: consistencyModels.length + 1 })}</p>
    </section>`
  }

  #renderComparison(): TemplateResult {
    const { t } = this.#language
    const titleOf = (name: ComparedModel) => (name === 'eventual' ? t('Eventual') : t(modelMessages[name].title))
    const history = smallestSeparatingHistory(this.#compared[0]!, this.#compared[1]!)
    const isShown = history !== null && deepEqual(this.#lanes.operations, history.operations)
    const choose = (index: number, { target }: Event) => {
      this.#compared = this.#compared.with(index, comparedModels[(target as HTMLSelectElement).selectedIndex]!)
      this.requestUpdate()
    }
    return html`<div class="comparison">
      ${this.#compared.map(
        (
          chosen,
          index,
        ) => html`<select aria-label=${t(choiceMessages[index]!)} @change=${(event: Event) => choose(index, event)}>
          ${comparedModels.map(name => html`<option .selected=${name === chosen}>${titleOf(name)}</option>`)}</select>`,
      )}
      <button type="button" ?disabled=${history === null} @click=${() => void ((this.#lanes.operations = history!.operations))}>${t('Show the smallest difference')}</button>
      <p aria-live="polite">${isShown ? t('“{allowing}” allows this, and “{forbidding}” forbids it. No shorter history tells them apart.', { allowing: titleOf(history.allowing), forbidding: titleOf(history.forbidding) }) : ''}</p>
    </div>`
  }

  #renderEventual(): TemplateResult {
    const { t } = this.#language
    return html`<li class="allowed">
      <span class="sign" role="img" aria-label=${t('allows this')}></span>
      <div><b>${t('Eventual')}</b> <span>${t('Once writes stop, all replicas converge. There is no deadline, so no finite history violates this.')}</span></div>
    </li>`
  }

  #renderModel(name: ConsistencyModel, isAllowed: boolean): TemplateResult {
    const { t } = this.#language
    const { title, description } = modelMessages[name]
    return html`<li class=${isAllowed ? 'allowed' : 'forbidden'}>
      <span class="sign" role="img" aria-label=${isAllowed ? t('allows this') : t('forbids this')}></span>
      <div><b>${t(title)}</b> <span>${t(description)}</span>
        <p aria-live="polite">${deepEqual(this.#lanes.operations, examples[name]) ? t(whyForbiddenMessages[name]) : ''}</p></div>
      <button type="button" aria-label=${t('What it forbids: {model}', { model: title })} @click=${() => void ((this.#lanes.operations = examples[name]))}>${t('What it forbids')}</button>
    </li>`
  }
}
