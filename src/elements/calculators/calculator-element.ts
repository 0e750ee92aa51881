// The base class of the calculators. Each input has a property of the same name, which an author sets as an attribute and the
// reader changes with a control. The Embed dialog gets the current values.

import {
  css,
  html,
  LitElement,
  nothing,
  type PropertyDeclarations,
  type PropertyValues,
  type TemplateResult,
} from 'lit'
import type { Text } from '../../engine/core/text.ts'
import { openEmbedDialog } from '../embed/embed-button.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { LocalizeController } from '../shared/localize-controller.ts'
import { isSingleFile } from '../shared/site-url.ts'
import { ancestorsOf } from '../shared/surroundings.ts'
import { attributesOfInputs, type Inputs, readInputs, type ValuesOf } from './inputs.ts'

export const calculatorStyles = [
  baseStyles,
  css`.problem { padding-inline-start: var(--space-2); border-inline-start: 4px solid var(--vermillion); overflow-wrap: anywhere; }`,
]

/** @fires {CustomEvent} swarm-error - An attribute is invalid. `detail.message` says what is allowed. */
export abstract class CalculatorElement<Its extends Inputs> extends LitElement {
  static override readonly properties: PropertyDeclarations = {
    noEmbed: { type: Boolean, attribute: 'no-embed' },
  }

  /** The iframe page accepts these as URL parameters. */
  static readonly inputs: Inputs = {}

  /** Hides the Embed button. */
  declare noEmbed: boolean
  protected readonly language = new LocalizeController(this)
  readonly #inputs = (this.constructor as typeof CalculatorElement).inputs as Its
  protected values = readInputs(this.#inputs, () => null).values
  #problems: readonly Text[] = []

  constructor() {
    super()
    this.noEmbed = false
    for (const name of Object.keys(this.#inputs)) Reflect.set(this, name, null)
  }

  /** What the Embed dialog publishes. */
  protected get embeddedValues(): ValuesOf<Its> {
    return this.values
  }

  protected change(changes: Partial<ValuesOf<Its>>): void {
    for (const [name, value] of Object.entries(changes)) Reflect.set(this, name, this.#inputs[name]!.format(value))
  }

  protected override willUpdate(changes: PropertyValues): void {
    if (!Object.keys(this.#inputs).some(name => changes.has(name))) return
    const { values, problems } = readInputs(this.#inputs, name => Reflect.get(this, name))
    const known = this.#problems.map(problem => JSON.stringify(problem))
    this.values = values
    this.#problems = problems
    for (const problem of problems) if (!known.includes(JSON.stringify(problem))) void this.#report(problem)
  }

  async #report(problem: Text): Promise<void> {
    const [{ dispatchError }] = await Promise.all([import('../shared/author-errors.ts'), this.language.loaded])
    dispatchError(this, this.language.t(problem))
  }

  /** The title, the Embed button, and a message for each invalid input. */
  protected renderHeading(title: string): TemplateResult {
    const { t } = this.language
    const embed = () =>
      openEmbedDialog(this, {
        kind: 'calculator',
        title,
        attributes: attributesOfInputs(this.#inputs, this.embeddedValues),
      })
    // A lab that hides its own button also hides those of the calculators in its panels.
    const isHidden = isSingleFile || this.noEmbed || ancestorsOf(this).some(one => one.hasAttribute('no-embed'))
    return html`${this.#problems.map(problem => html`<p class="problem" role="alert">${t(problem)}</p>`)}
      <div class="heading"><h3 id="title">${title}</h3>
        ${isHidden ? nothing : html`<button type="button" aria-haspopup="dialog" @click=${embed}>${t('Embed')}</button>`}</div>`
  }
}
