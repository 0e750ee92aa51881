// Links in the text control a lab, even on a site whose router owns the hash.

import { LitElement } from 'lit'
import { expect, it, onTestFinished } from 'vitest'
import { UrlHashController } from '../../../../src/elements/lab/url-hash-controller.ts'

class Lab extends LitElement {
  readonly urlHash = new UrlHashController(this)
}
customElements.define('test-lab', Lab)

function click(href: string, pageHash: string) {
  const url = location.href
  history.replaceState(null, '', pageHash)
  const lab = document.body.appendChild(Object.assign(new Lab(), { id: 'box' }))
  onTestFinished(() => {
    lab.remove()
    history.replaceState(null, '', url)
  })
  let navigates = false
  const stayOnPage = (event: Event) => {
    navigates = !event.defaultPrevented
    event.preventDefault()
  }
  addEventListener('click', stayOnPage, { once: true })
  const anchor = document.body.appendChild(Object.assign(document.createElement('a'), { href }))
  anchor.click()
  anchor.remove()
  return { navigates, link: lab.urlHash.takeLink() }
}

it('takes a link to the lab without leaving the route', () => {
  const link = { type: 'text', fields: 'moment=two-leaders' }
  expect(click('#box?moment=two-leaders', '#/raft')).toEqual({ navigates: false, link })
})

it.for([
  ['#/gossip', '#/raft'],
  ['#other?moment=two-leaders', '#/raft'],
  ['/other.html#box?moment=two-leaders', '#/raft'],
  ['#box?moment=two-leaders', '#heading'],
] as const)('leaves a link to %s to the browser at %s', ([href, pageHash]) => {
  expect(click(href, pageHash)).toEqual({ navigates: true, link: null })
})
