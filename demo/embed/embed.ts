// Script of the iframe page, which shows one element and posts its height to the embedding page. The URL chooses the element.
// A downloaded file runs this script too, but has the element in its markup.

import type { LitElement } from 'lit'
import { loadElement } from '../../src/elements/autoloader.ts'
import { isElementName } from '../../src/elements/element-loaders.ts'
import { matchLanguage } from '../../src/locales/languages.ts'
import { siteMetaName, siteOfPage } from '../../src/network/discovery/site.ts'
import { linkFields } from '../../src/network/room/link.ts'
import { activities } from '../../src/services/activities/catalog.ts'
import { setLabFromUrl } from '../labs/lab-url-parameters.ts'

/** A URL cannot set `relays` or `meet`, or its author could make the page contact any server. */
const urlAttributes = ['theme', 'peers', 'no-invite', 'challenge', 'document', 'compact', 'slide']

const activityOf = ({ localName }: Element) =>
  Object.values(activities).find(({ kind }) => localName === `swarm-${kind}`)

function elementFromUrl(): HTMLElement {
  const parameters = new URL(location.href).searchParams
  const kind = (parameters.get('element') ?? 'lab').replace(/^swarm-/, '').replace(/[^a-z-]/g, '-')
  const element = document.createElement(`swarm-${kind.slice(0, 40)}`)
  const root = document.documentElement
  root.lang = matchLanguage(parameters.get('lang') ?? navigator.language)
  root.dataset.theme = parameters.get('theme') ?? ''
  const settings = Object.keys(activityOf(element)?.settings ?? {})
  for (const name of [...urlAttributes, ...settings])
    if (parameters.has(name)) element.setAttribute(name, parameters.get(name)!)
  if (kind === 'lab') setLabFromUrl(element)
  // The other elements follow the page's link by themselves.
  const room = linkFields(location.href).get('room')
  if (room !== null && ['editor', 'board'].includes(kind)) element.setAttribute('room', room)
  return element
}

/** Each frame or file is an exercise of its own. As part of a shared swarm, all but the first would get a single peer. */
function useOwnSwarm(element: Element): void {
  if (activityOf(element) === undefined) return
  const content = `${siteOfPage()} ${element.localName} ${element.getAttribute('peers') ?? ''}`
  const isPreview = new URL(location.href).searchParams.has('preview')
  const site = { name: siteMetaName, content: isPreview ? `${content} preview` : content }
  document.head.prepend(Object.assign(document.createElement('meta'), site))
}

/** Sent to any origin, because it contains only a number. */
function postHeight(): void {
  const height = Math.ceil(document.documentElement.getBoundingClientRect().height)
  parent.postMessage({ subject: 'lti.frameResize', height }, '*')
  parent.postMessage({ type: 'tabswarm-height', height }, '*')
}

/** The embedding page would jump with each height that the element has while it loads. */
async function untilDrawn(element: LitElement): Promise<void> {
  if (element.localName === 'swarm-lab') {
    await new Promise(resolve => {
      for (const name of ['swarm-run', 'swarm-error']) element.addEventListener(name, resolve, { once: true })
    })
    await loadElement('swarm-diagram')
  }
  if (isElementName(element.localName)) await loadElement(element.localName)
  await element.updateComplete
  await element.shadowRoot?.querySelector<LitElement>('swarm-diagram')?.updateComplete
}

const main = document.querySelector('main')!
const element = main.querySelector('h1 + *') ?? main.appendChild(elementFromUrl())
useOwnSwarm(element)
if (parent === window) document.documentElement.classList.add('standalone')
else void untilDrawn(element as LitElement).then(() => new ResizeObserver(postHeight).observe(document.documentElement))
