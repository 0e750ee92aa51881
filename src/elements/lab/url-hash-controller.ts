// Links to a lab in the URL hash, which is never sent to a server: share links, and links in the text around the lab. The
// hash names the lab, so that several labs on a page have separate links. A share link follows the page's own
// anchor or route, so that it opens on the same slide. A lab with `links="off"` ignores them.

import type { LitElement, ReactiveController } from 'lit'
import { linkFields, splitFragment } from '../../network/room/link.ts'
import { openedUrl } from '../../services/page/page-link.ts'
import { slideSelector } from '../shared/surroundings.ts'

/** `text`: a link in the text of the page, such as `#lab?moment=two-leaders` for the lab with `id="lab"`. */
export interface LabLink {
  readonly type: 'share' | 'text'
  readonly fields: string
}

const isOnThisPage = ({ href }: HTMLAnchorElement): boolean => href.split('#')[0] === location.href.split('#')[0]

export class UrlHashController implements ReactiveController {
  readonly #host: LitElement
  #isUnread = true
  /** Read instead of the page's URL. A deck rewrites the hash long before the lab's slide, and a router needs it for itself. */
  #pendingUrl: string | null = null
  readonly #onHashChange = () => {
    this.#isUnread = true
    if (this.#link !== null) this.scrollToLab() // It loads only when it is visible.
    this.#host.requestUpdate()
  }
  readonly #onClick = (event: Event) => {
    const link = event.composedPath().find(target => target instanceof HTMLAnchorElement)
    if (link === undefined) return
    // A hash router would take a link in the text for another page.
    if (location.hash.startsWith('#/') && isOnThisPage(link) && this.#linkIn(link.href)?.type === 'text') {
      event.preventDefault()
      this.#pendingUrl = link.href
      this.#onHashChange()
    }
    // A second click on the same link does not change the hash.
    if (link.href === location.href && this.#link !== null) this.#onHashChange()
  }

  constructor(host: LitElement) {
    this.#host = host
    host.addController(this)
  }

  hostConnected(): void {
    if (!this.#host.hasUpdated && this.#host.closest(slideSelector)) this.#pendingUrl = openedUrl()
    window.addEventListener('hashchange', this.#onHashChange)
    window.addEventListener('click', this.#onClick)
    this.#onHashChange()
  }

  hostDisconnected(): void {
    window.removeEventListener('hashchange', this.#onHashChange)
    window.removeEventListener('click', this.#onClick)
  }

  /** Returns this lab's link from the URL once. Returns null if there is none or it has already been taken. */
  takeLink(): LabLink | null {
    if (!this.#isUnread) return null
    this.#isUnread = false
    const link = this.#link
    this.#pendingUrl = null
    return link
  }

  /** Does nothing if the lab starts in the upper half of the window, or if a deck decides what is shown. */
  scrollToLab(): void {
    const { top } = this.#host.getBoundingClientRect()
    if ((top < 0 || top > innerHeight / 2) && !this.#host.closest(slideSelector)) this.#host.scrollIntoView()
  }

  urlWithShareLink(link: string): string {
    const { route } = splitFragment(location.href)
    return Object.assign(new URL(location.href), { hash: `${route && `${route}?`}${this.#shareStart}${link}` }).href
  }

  get #link(): LabLink | null {
    return this.#linkIn(this.#pendingUrl ?? location.href)
  }

  #linkIn(url: string): LabLink | null {
    if (this.#host.getAttribute('links') === 'off' || linkFields(url).has('room')) return null
    const { route } = splitFragment(url)
    const fields = new URL(url).hash.slice(route === '' ? 1 : route.length + 2)
    if (fields.startsWith(this.#shareStart)) return { type: 'share', fields: fields.slice(this.#shareStart.length) }
    const isTextLink = route !== '' && route === encodeURIComponent(this.#host.id) && fields !== ''
    return isTextLink && !linkFields(url).has('swarm-lab') ? { type: 'text', fields } : null
  }

  get #shareStart(): string {
    return `swarm-lab=${this.#labKey}&`
  }

  /** The element's ID, or its one-based index among the page's labs. */
  get #labKey(): string {
    const labs = (this.#host.getRootNode() as Document | ShadowRoot).querySelectorAll(this.#host.localName)
    return this.#host.id === '' ? `${[...labs].indexOf(this.#host) + 1}` : encodeURIComponent(this.#host.id)
  }
}
