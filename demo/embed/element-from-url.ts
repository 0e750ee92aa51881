// Creates the element that the iframe page's URL describes.

import type { LitElement } from 'lit'
import { isElementName, loadElement } from '../../src/elements/element-loaders.ts'
import { forbiddenParameterText } from '../../src/elements/embed/frame-texts.ts'
import { matchLanguage } from '../../src/locales/languages.ts'
import { linkFields } from '../../src/network/room/link.ts'
import { activities } from '../../src/services/activities/catalog.ts'
import { type ActivityDefinition, settingsIn } from '../../src/services/activities/definition.ts'
import { convertOldLink } from '../../src/services/page/old-links.ts'
import { runAttributes, setLabFromUrl } from '../labs/lab-url-parameters.ts'

/**
 * A URL can set these, and an element's declared settings. It cannot set `relays` or `meet`, or its author could make the page
 * contact any server.
 */
const harmlessAttributes = ['peers', 'no-invite', 'no-embed', 'challenge', 'document', 'compact', 'heading', 'keys']
const labParameters = [...runAttributes, 'lab', 'run-on', 'moment', 'random-faults']
/** `preview` is the Embed dialog's, `storm` is in older links, and other sites add the rest to links that they track. */
const unlistedParameters = ['preview', 'storm', 'fbclid', 'gclid', 'msclkid']

export const activityOf = (tag: string): ActivityDefinition | undefined =>
  Object.values(activities).find(({ kind }) => tag === `swarm-${kind}`)

export async function elementFromUrl(): Promise<HTMLElement> {
  const parameters = convertOldLink(location.href).searchParams
  const kind = (parameters.get('element') ?? 'lab').replace(/^swarm-/, '').replace(/[^a-z-]/g, '-')
  const tag = `swarm-${kind.slice(0, 40)}`
  const root = document.documentElement
  root.lang = matchLanguage(parameters.get('lang') ?? navigator.language)
  root.dataset.theme = parameters.get('theme') ?? ''
  if (!isElementName(tag)) return document.createElement(tag) // The autoloader explains this.

  await loadElement(tag)
  const element = document.createElement(tag)
  const attributes = urlAttributesOf(element)
  for (const name of attributes) if (parameters.has(name)) element.setAttribute(name, parameters.get(name)!)
  if (kind === 'lab') setLabFromUrl(element)
  // The other elements follow the page's link by themselves.
  const room = linkFields(location.href).get('room')
  if (room !== null && ['editor', 'board'].includes(kind)) element.setAttribute('room', room)
  const hasCaption = kind === 'lab' || activityOf(tag) !== undefined
  const textContent = parameters.get('caption')
  if (hasCaption && textContent)
    element.append(Object.assign(document.createElement('p'), { slot: 'caption', textContent }))

  const known = [
    'element',
    'lang',
    ...attributes,
    ...(hasCaption ? ['caption'] : []),
    ...(kind === 'lab' ? labParameters : []),
  ]
  const unknown = [...new Set(parameters.keys())].filter(name => ![...known, ...unlistedParameters].includes(name))
  if (unknown.length > 0) void reportParameters(element, unknown, known)
  return element
}

function urlAttributesOf(element: HTMLElement): readonly string[] {
  const { observedAttributes, inputs = {} } = element.constructor as typeof LitElement & { readonly inputs?: object }
  const activity = activityOf(element.localName)
  const settings = activity === undefined ? Object.keys(inputs) : settingsIn(activity, 'page').map(([name]) => name)
  return ['theme', 'slide', ...harmlessAttributes.filter(name => observedAttributes.includes(name)), ...settings]
}

/** These never become attributes, because one such as `onclick` would run as code. */
async function reportParameters(
  element: HTMLElement,
  names: readonly string[],
  known: readonly string[],
): Promise<void> {
  const errors = await import('../../src/elements/shared/author-errors.ts')
  const t = await errors.translatorOf(document.body)
  const { observedAttributes } = element.constructor as typeof LitElement
  const texts = names.flatMap(name =>
    observedAttributes.includes(name)
      ? t(forbiddenParameterText(name))
      : errors.unknownAttributeTexts(element, name, known, t),
  )
  for (const text of texts) {
    document.querySelector('main')!.before(errors.messageOf(text))
    errors.dispatchError(element, text)
  }
}
