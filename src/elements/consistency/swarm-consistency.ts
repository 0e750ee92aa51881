// The element <swarm-consistency>: what three clients read and write over time, and which consistency models allow it.

import { html, LitElement, type TemplateResult } from 'lit'
import { deepEqual } from '../../core/state-value.ts'
import { en } from '../../locales/consistency/en.ts'
import { loadConsistencyTexts } from '../../locales/consistency/load-texts.ts'
import { baseStyles } from '../base-styles.ts'
import { LocalizeController } from '../localize-controller.ts'
import { allowedBy, type ConsistencyModel, consistencyModels, examples } from './consistency-models.ts'
import { withNextValue } from './operation-changes.ts'
import { OperationLanes } from './operation-lanes.ts'
import { consistencyStyles } from './styles.ts'

export class SwarmConsistency extends LitElement {
  static override readonly styles = [baseStyles, consistencyStyles]
  readonly #language = new LocalizeController(this, en, loadConsistencyTexts)
  readonly #lanes = new OperationLanes(this, examples.linearizable, withNextValue)

  protected override render(): TemplateResult {
    const { texts } = this.#language
    const allowed = allowedBy(this.#lanes.operations)
    return html`<section part="consistency" aria-labelledby="title">
      <h3 id="title">${texts.title}</h3>
      <p>${texts.introduction}</p>
      ${this.#lanes.render(texts, ({ key, value }) => ({ [key]: value }))}
      <ul class="models">${consistencyModels.map(name => this.#renderModel(name, allowed.has(name)))}${this.#renderEventual()}</ul>
      <p class="unseen" role="status">${texts.allowedCount(allowed.size + 1, consistencyModels.length + 1)}</p>
    </section>`
  }

  /** A liveness property: no finite history breaks it, so it has neither a check nor an example. */
  #renderEventual(): TemplateResult {
    const { allowed, eventual } = this.#language.texts
    return html`<li class="allowed">
      <span class="sign" role="img" aria-label=${allowed}></span>
      <div><b>${eventual.title}</b> <span>${eventual.says}</span></div>
    </li>`
  }

  #renderModel(name: ConsistencyModel, isAllowed: boolean): TemplateResult {
    const { texts } = this.#language
    const { title, says } = texts.models[name]
    return html`<li class=${isAllowed ? 'allowed' : 'forbidden'}>
      <span class="sign" role="img" aria-label=${isAllowed ? texts.allowed : texts.forbidden}></span>
      <div><b>${title}</b> <span>${says}</span>
        <p aria-live="polite">${deepEqual(this.#lanes.operations, examples[name]) ? texts.whyForbidden[name] : ''}</p></div>
      <button type="button" aria-label=${texts.showExampleOf(title)} @click=${() => void ((this.#lanes.operations = examples[name]))}>${texts.showExample}</button>
    </li>`
  }
}
