// Tells a page's author about a mistake in the markup, at the place where they made it. Loads only if there is one.

import { loadTranslator } from '../../locales/load-translator.ts'
import type { Translator } from '../../locales/translator.ts'
import { english } from '../../locales/translator.ts'
import { languageOf } from './surroundings.ts'

const shownLengthMax = 40

/** Attributes that frameworks and site generators put on any element. */
const foreignAttributes =
  /[^a-z-]|^(x|v|ng|hx|up|q|phx|wire)-|^(classname|contenteditable|accesskey|markdown|key|ref|scoped)$/

interface SuspectAttribute {
  readonly name: string
  readonly value: string
  /** Undefined for a boolean attribute, and for one that the element does not have. */
  readonly allowed: readonly string[] | undefined
}

/** Replaces the element's previous messages. `known` lists the attributes that it has. */
export async function showAttributeErrors(
  element: HTMLElement,
  suspects: readonly SuspectAttribute[],
  known: readonly string[],
): Promise<void> {
  const t = await translatorOf(element)
  const textOf = ({ name, value, allowed }: SuspectAttribute): string[] => {
    const attribute = `${name}="${value.slice(0, shownLengthMax)}"`
    if (known.includes(name))
      return allowed === undefined
        ? [t('{attribute} turns the setting on. To turn it off, remove the attribute.', { attribute })]
        : [t('{attribute} is invalid, so it is ignored. Use {allowed}.', { attribute, allowed: either(allowed, t) })]
    return unknownAttributeTexts(element, name, known, t)
  }
  const texts = suspects.flatMap(textOf)
  for (const old of element.shadowRoot!.querySelectorAll('.author-error')) old.remove()
  element.shadowRoot!.prepend(...texts.map(text => messageOf(text)))
  for (const text of texts) dispatchError(element, text)
}

/** Empty if the attribute is probably another tool's. */
export function unknownAttributeTexts(
  element: Element,
  name: string,
  known: readonly string[],
  t: Translator,
): string[] {
  if (foreignAttributes.test(name)) return []
  const problem = t('{element} has no attribute named “{name}”.', {
    element: `<${element.localName}>`,
    name: name.slice(0, shownLengthMax),
  })
  return [`${problem} ${suggestionFor(name, known, t)}`]
}

/** Names the word that the author probably meant, or else all that are possible. */
export function suggestionFor(word: string, known: readonly string[], t: Translator): string {
  const name = likelyMeant(word, known)
  if (name !== undefined) return t('Did you mean “{name}”?', { name })
  return t('Use {allowed}.', { allowed: either([...new Set(known)].sort(), t) })
}

/** The known word that a typo or two would turn into this one. */
export const likelyMeant = (word: string, known: readonly string[]): string | undefined =>
  known
    .map(name => ({ name, distance: editDistance(word.slice(0, shownLengthMax).toLowerCase(), name.toLowerCase()) }))
    .filter(({ name, distance }) => distance <= Math.min(2, name.length / 3))
    .sort((one, other) => one.distance - other.distance)[0]?.name

/** The Levenshtein distance. */
function editDistance(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, index) => index)
  for (const letter of one) {
    const next = [row[0]! + 1]
    for (let index = 0; index < other.length; index++)
      next.push(Math.min(next[index]! + 1, row[index + 1]! + 1, row[index]! + (letter === other[index] ? 0 : 1)))
    row = next
  }
  return row.at(-1)!
}

export const dispatchError = (element: Element, message: string): boolean =>
  element.dispatchEvent(new CustomEvent('swarm-error', { detail: { message }, bubbles: true, composed: true }))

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

export const translatorOf = (element: HTMLElement): Promise<Translator> =>
  loadTranslator(languageOf(element), 'ui').catch(() => english)

const either = (choices: readonly string[], { language }: Translator): string =>
  new Intl.ListFormat(language, { type: 'disjunction' }).format(choices)

/** A strict Content Security Policy allows styles that are set through the CSSOM. */
export function messageOf(textContent: string, tag: 'p' | 'span' = 'p'): HTMLElement {
  const message = Object.assign(document.createElement(tag), { className: 'author-error', role: 'alert', textContent })
  message.style.cssText = `display: block; margin: 8px 0; padding: 8px 16px; border-inline-start: 4px solid #d55e00; background: #fdf0e7;
    color: #17202b; font: medium / 1.5 system-ui, sans-serif; text-align: start; overflow-wrap: anywhere`
  return message
}
