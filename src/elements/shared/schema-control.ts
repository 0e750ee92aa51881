// Form controls derived from schemas: a number with its limits, a choice, a switch, or text.

import { html, type TemplateResult } from 'lit'
import { MalformedError } from '../../engine/core/byte-reader-writer.ts'
import { accepts } from '../../engine/core/codec.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Fields, Schema } from '../../engine/core/schema.ts'
import type { LocalizedFormatter } from '../../lab/localized-formatter.ts'
import type { Translator } from '../../locales/translator.ts'

export interface ControlContext {
  readonly formatter: LocalizedFormatter
  readonly t: Translator
  readonly members: readonly PeerId[]
}

/** Thrown for invalid input. The message names the field in the user's language. */
export class InvalidFieldError extends Error {
  override readonly name = 'InvalidFieldError'
}

/** Renders a labeled control. Values that have no dedicated control are edited as JSON. */
export function renderSchemaControl(
  name: string,
  { domain }: Schema<any>,
  value: unknown,
  { formatter, members }: ControlContext,
): TemplateResult {
  const label = formatter.name(name)
  const caption = html`<span class="field-name">${label}</span>`
  const number = (part: string, { low, high }: { readonly low: number; readonly high: number }, shown: unknown) =>
    html`<input type="number" name=${part} min=${low} max=${high} step="1" aria-label=${label} .value=${textOf(shown)} />`
  const select = (choices: readonly string[], nameOf: (choice: string) => string) =>
    html`<label>${caption} <select name=${name}>${choices.map(choice => html`<option value=${choice} .selected=${choice === value}>${nameOf(choice)}</option>`)}</select></label>`
  switch (domain?.type) {
    case 'boolean':
      return html`<label class="check"><input type="checkbox" role="switch" name=${name} .checked=${value === true} /> ${caption}</label>`
    case 'integer':
      return html`<label>${caption} ${number(name, domain, value)}</label>`
    case 'range': {
      const [low, high] = Array.isArray(value) ? value : []
      return html`<div class="field">${caption} <span class="with-button">${number(`${name}.0`, domain, low)} ${number(`${name}.1`, domain, high)}</span></div>`
    }
    case 'choice':
      return select(domain.choices, choice => formatter.value(choice, name))
    case 'peer':
      return select(members, peer => peer)
    case 'peers': {
      const chosen = Array.isArray(value) ? value : []
      return html`<fieldset><legend>${caption}</legend>${members.map(peer => html`<label><input type="checkbox" name=${name} value=${peer} .checked=${chosen.includes(peer)} /> ${peer}</label>`)}</fieldset>`
    }
    case 'bitmap': {
      const pixels = Array.from(textOf(value).padEnd(domain.height * domain.width, '0'))
      return html`<fieldset><legend>${caption}</legend><div>${pixels.map(
        (pixel, index) =>
          html`${index > 0 && index % domain.width === 0 ? html`<br />` : ''}<input type="checkbox" name=${name} value=${index} aria-label=${`${Math.floor(index / domain.width) + 1}, ${(index % domain.width) + 1}`} .checked=${pixel === '1'} />`,
      )}</div></fieldset>`
    }
    default:
      return html`<label>${caption} <input name=${name} autocomplete="off" spellcheck="false" .value=${textOf(value)} /></label>`
  }
}

/**
 * Reads the fields from their controls, keeping the value in `before` wherever the text is unchanged. Throws
 * `InvalidFieldError`.
 */
export function readSchemaControls(
  form: HTMLFormElement,
  fields: Fields,
  context: ControlContext,
  before: Readonly<Record<string, unknown>> = {},
): Readonly<Record<string, unknown>> {
  const read = ([name, schema]: [string, Schema<any>]) => {
    const typed = typedText(form, name, schema)
    const isUnchanged = Object.hasOwn(before, name) && typed === textOf(before[name])
    return [name, isUnchanged ? before[name] : parseTypedText(typed, name, schema, context)]
  }
  return Object.fromEntries(Object.entries(fields).map(read))
}

function typedText(form: HTMLFormElement, name: string, { domain }: Schema<any>): string {
  if (domain?.type === 'range') return `[${controlText(form, `${name}.0`)},${controlText(form, `${name}.1`)}]`
  if (domain?.type === 'bitmap') {
    const dark = new Set(new FormData(form).getAll(name))
    return Array.from({ length: domain.width * domain.height }, (_, index) => (dark.has(`${index}`) ? '1' : '0')).join(
      '',
    )
  }
  if (domain?.type === 'peers') return JSON.stringify(new FormData(form).getAll(name))
  return controlText(form, name)
}

function controlText(form: HTMLFormElement, name: string): string {
  const control = form.elements.namedItem(name) as HTMLInputElement | HTMLSelectElement
  return control instanceof HTMLInputElement && control.type === 'checkbox' ? `${control.checked}` : control.value
}

/** Throws `InvalidFieldError`. */
export function parseTypedText(
  typed: string,
  name: string,
  schema: Schema<any>,
  { formatter, t }: Pick<ControlContext, 'formatter' | 't'>,
): unknown {
  const { domain } = schema
  const isText =
    domain?.type === 'text' || domain?.type === 'choice' || domain?.type === 'peer' || domain?.type === 'bitmap'
  const value = isText ? typed : parseJsonOrText(typed.trim(), schema)
  try {
    return schema.check(value, name)
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error
    const field = formatter.name(name)
    if (domain?.type === 'range' && Array.isArray(value) && value[0] > value[1])
      throw new InvalidFieldError(t('{field}: the first number is greater than the second.', { field }))
    const hasLimits = domain?.type === 'integer' || domain?.type === 'range'
    throw new InvalidFieldError(
      hasLimits
        ? t('{field}: a whole number from {low} to {high} is needed.', {
            field,
            low: formatter.number(domain.low),
            high: formatter.number(domain.high),
          })
        : t('{field}: this value is not possible.', { field }),
    )
  }
}

/** Formats a value the way its field will parse it. */
const textOf = (value: unknown): string =>
  value === undefined ? '' : typeof value === 'string' ? value : JSON.stringify(value)

/** Parses `9` as a string if the schema accepts strings but not numbers. */
function parseJsonOrText(text: string, schema: Schema<any>): unknown {
  try {
    const value: unknown = JSON.parse(text)
    return !accepts(schema, value) && accepts(schema, text) ? text : value
  } catch {
    return text
  }
}
