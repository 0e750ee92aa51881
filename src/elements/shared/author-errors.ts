// Tells a page's author about a mistake in the markup, at the place where they made it. Loads only if there is one.

import { loadTranslator } from '../../locales/load-translator.ts'
import type { Translator } from '../../locales/translator.ts'
import { english } from '../../locales/translator.ts'
import { languageOf } from './surroundings.ts'

const shownLengthMax = 40

export interface InvalidAttribute {
  readonly name: string
  readonly value: string
  readonly allowed: readonly string[]
}

/** Removes the message if `invalid` is null. */
export async function showInvalidAttribute(element: HTMLElement, invalid: InvalidAttribute | null): Promise<void> {
  const t = await translatorOf(element)
  element.shadowRoot!.querySelector('.author-error')?.remove()
  if (invalid === null) return
  const text = t('{attribute} is invalid, so it is ignored. Use {allowed}.', {
    attribute: `${invalid.name}="${invalid.value.slice(0, shownLengthMax)}"`,
    allowed: either(invalid.allowed, t),
  })
  element.shadowRoot!.prepend(messageOf(text))
}

/** The tag stays undefined, because it may be one of the page's own elements that has not loaded yet. */
export async function showUnknownElement(element: HTMLElement, known: readonly string[]): Promise<void> {
  const t = await translatorOf(element)
  const text = t('Tabswarm has no element named {name}. Use {allowed}.', {
    name: element.localName,
    allowed: either(known.toSorted(), t),
  })
  const message = messageOf(text)
  element.prepend(message)
  await customElements.whenDefined(element.localName)
  message.remove()
}

const translatorOf = (element: HTMLElement): Promise<Translator> =>
  loadTranslator(languageOf(element), 'ui').catch(() => english)

const either = (choices: readonly string[], { language }: Translator): string =>
  new Intl.ListFormat(language, { type: 'disjunction' }).format(choices)

/** A strict Content Security Policy allows styles that are set through the CSSOM. */
function messageOf(textContent: string): HTMLElement {
  const message = Object.assign(document.createElement('p'), { className: 'author-error', role: 'alert', textContent })
  message.style.cssText = `margin: 0 0 8px; padding: 8px 16px; border-inline-start: 4px solid #d55e00; background: #fdf0e7;
    color: #17202b; font: medium / 1.5 system-ui, sans-serif; text-align: start; overflow-wrap: anywhere`
  return message
}
