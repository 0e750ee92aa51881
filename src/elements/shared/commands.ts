// Performs an element's actions by name, for a `<button commandfor command>` and for the host of an iframe.

import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import { type Action, ActionError, checkParameters, SettingError } from '../../services/activities/definition.ts'
import { isElementName, loadElement } from '../element-loaders.ts'
import { dispatchError, likelyMeant, messageOf, suggestionFor, translatorOf } from './author-errors.ts'
import { sendCommand } from './frame-messages.ts'

const shownLengthMax = 40

const kebabCase = (name: string): string => name.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)

/** The message that follows a button whose command has failed. */
const messages = new Map<HTMLButtonElement, { readonly message: HTMLElement; readonly isMistake: boolean }>()
const latestLookups = new WeakMap<Element, Promise<unknown>>()
const runningCounts = new WeakMap<HTMLButtonElement, number>()

/** `command` is written like `--look-up`, `look-up` or `lookUp`. A `value` that is not an object is the first parameter, and `data` is a button's dataset. */
export async function performCommand(
  element: Element,
  command: string,
  value?: unknown,
  data: object = {},
): Promise<unknown> {
  // While the element loads, a later command must not overtake an earlier one.
  const lookup = Promise.allSettled([latestLookups.get(element)]).then(() => actionOf(element, command))
  latestLookups.set(element, lookup)
  const { name, action } = await lookup
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value)
  return await Reflect.get(element, name).call(
    element,
    isObject ? value : withValue(name, action, parametersIn(data, action), value ?? undefined),
  )
}

/** Rejects if the element has no such command, or if `value` and `data` do not suit it. */
export async function checkCommand(
  element: Element,
  command: string,
  value?: string,
  data: object = {},
): Promise<void> {
  const { name, action } = await actionOf(element, command)
  checkParameters(name, action, withValue(name, action, parametersIn(data, action), value))
}

/** Styles a button that the page has left unstyled, and reports its mistakes before anyone presses it. */
export async function prepareButton(button: HTMLButtonElement, target: Element | null): Promise<void> {
  if (target instanceof HTMLIFrameElement) return styleButtonsOf(target.id)
  if (target === null || !isElementName(target.localName)) return
  styleButtonsOf(target.id)
  try {
    const { name, action, parameters } = await requestOf(button, target)
    checkParameters(name, action, parameters)
  } catch (error) {
    await showError(button, target, error, true)
  }
}

export async function pressButton(button: HTMLButtonElement, target: Element | null): Promise<void> {
  for (const [other, { isMistake }] of messages) if (other === button || !isMistake) removeMessage(other)
  countRunning(button, 1)
  try {
    if (target === null) {
      const t = await translatorOf(button)
      throw new Error(t('No element on this page has the ID “{id}”.', { id: button.getAttribute('commandfor') }))
    }
    const command = button.getAttribute('command') ?? ''
    const value = button.getAttribute('value') ?? undefined
    const data = { ...button.dataset }
    reveal(target)
    if (target instanceof HTMLIFrameElement) await sendCommand(target, { command, value, data })
    else await performCommand(target, command, value, data)
  } catch (error) {
    // A reset ends the actions that were running, and the reader has asked for it.
    if ((error as Error).name !== 'AbortError') await showError(button, target ?? button, error, false)
  }
  countRunning(button, -1)
}

async function actionOf(element: Element, command: string): Promise<{ name: string; action: Action }> {
  if (isElementName(element.localName)) await loadElement(element.localName)
  // An element may load its declarations lazily.
  const actions: Readonly<Record<string, Action>> = (await Reflect.get(element.constructor, 'actions')) ?? {}
  const bare = command.replace(/^--/, '')
  const [name, action] = Object.entries(actions).find(([name]) => name === bare || kebabCase(name) === bare) ?? []
  if (name !== undefined && action !== undefined) return { name, action }
  const t = await translatorOf(element as HTMLElement)
  const known = Object.keys(actions).map(name => `--${kebabCase(name)}`)
  const problem = t('{element} has no command named “{name}”.', {
    element: `<${element.localName}>`,
    name: command.slice(0, shownLengthMax),
  })
  throw new RangeError(known.length === 0 ? problem : `${problem} ${suggestionFor(`--${bare}`, known, t)}`)
}

async function requestOf(button: HTMLButtonElement, target: Element) {
  const { name, action } = await actionOf(target, button.getAttribute('command') ?? '')
  const given = parametersIn(button.dataset, action)
  return { name, action, parameters: withValue(name, action, given, button.getAttribute('value') ?? undefined) }
}

/** Frameworks and analytics add data attributes of their own, so only one that resembles a parameter is a mistake. */
function parametersIn(data: object, { parameters }: Action): object {
  const isMeant = (key: string) => key in parameters || likelyMeant(key, Object.keys(parameters)) !== undefined
  return Object.fromEntries(Object.entries(data).filter(([key]) => isMeant(key)))
}

function withValue(name: string, { parameters }: Action, given: object, value: unknown): object {
  if (value === undefined) return given
  const [first] = Object.keys(parameters)
  if (first === undefined) throw new SettingError(msg('“{action}” takes no parameters.', { action: name }))
  return { [first]: value, ...given }
}

/** On a phone, the figure may be a screen away from its button. */
export function reveal(target: Element): void {
  const { top, bottom, height } = target.getBoundingClientRect()
  const visibleHeight = Math.min(bottom, innerHeight) - Math.max(top, 0)
  if (visibleHeight >= 0.75 * Math.min(height, innerHeight)) return
  const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches
  target.scrollIntoView({ block: 'nearest', behavior: isCalm ? 'instant' : 'smooth' })
}

function countRunning(button: HTMLButtonElement, change: number): void {
  const count = (runningCounts.get(button) ?? 0) + change
  runningCounts.set(button, count)
  button.ariaBusy = count > 0 ? 'true' : null
}

export const describeError = (error: unknown, t: Translator): string =>
  error instanceof SettingError ? t(error.text) : (error as Error).message

async function showError(
  button: HTMLButtonElement,
  source: Element,
  error: unknown,
  isMistake: boolean,
): Promise<void> {
  const t = await translatorOf(button)
  const text = describeError(error, t)
  removeMessage(button)
  const message = messageOf(text, 'span')
  // An action that is impossible at the moment is an ordinary part of the page, for the reader.
  if (error instanceof ActionError) message.style.cssText = 'display: block; margin: 0.5em 0; font-style: italic'
  messages.set(button, { message, isMistake })
  // Inside a paragraph, the message would split a sentence.
  const place = button.closest('p') ?? button
  place.after(message)
  dispatchError(source, text)
}

function removeMessage(button: HTMLButtonElement): void {
  messages.get(button)?.message.remove()
  messages.delete(button)
}

const styledIds = new Set<string>()

/** The rules have no specificity and skip a button with a class, so the page's own styles win. */
function styleButtonsOf(id: string): void {
  if (styledIds.has(id)) return
  styledIds.add(id)
  const buttons = `button[commandfor="${CSS.escape(id)}"]:not([class])`
  const sheet = new CSSStyleSheet()
  sheet.replaceSync(`
    :where(${buttons}) {
      padding: 0.05em 0.4em; border: 1px solid transparent; border-radius: 0.35em; background: #0084e022; color: color-mix(in oklab, currentColor 50%, #0090ff);
      font: inherit; font-weight: 600; line-height: 1.35; text-align: start; cursor: pointer;
    }
    :where(${buttons}:hover) { border-color: currentColor; }
    :where(${buttons}[aria-busy='true']) { border: 1px dashed; cursor: progress; }
    :where(${buttons})::before { content: '▶\\fe0e\\a0' / ''; font-size: 0.75em; }
  `)
  document.adoptedStyleSheets.push(sheet)
}
