// Resolves the relay that a page names.

import { expect, it, onTestFinished } from 'vitest'
import { relayMetaName, relaysOfPage } from '../../../../src/network/discovery/site.ts'

function addToHead(tag: string, attributes: object): void {
  const element = document.head.appendChild(Object.assign(document.createElement(tag), attributes))
  onTestFinished(() => element.remove())
}

it('finds the same relay after a client-side router has changed the URL', () => {
  const served = location.href
  addToHead('meta', { name: relayMetaName, content: 'relay' })
  history.pushState(null, '', '/lots/42')
  onTestFinished(() => history.replaceState(null, '', served))
  expect(relaysOfPage()).toEqual([new URL('relay', served).href])
})

it('resolves the relay against a base element', () => {
  addToHead('meta', { name: relayMetaName, content: 'relay' })
  addToHead('base', { href: 'https://example.org/app/' })
  expect(relaysOfPage()).toEqual(['https://example.org/app/relay'])
})
