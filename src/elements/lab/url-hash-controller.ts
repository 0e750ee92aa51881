// Links to a lab in the URL hash, which is never sent to a server: share links, and links in the text around the lab. The
// hash names the lab, so that several labs on a page have separate links. A lab with `links="off"` ignores them.

import type { LitElement, ReactiveController } from 'lit'
import { linkFields } from '../../network/room/link.ts'

export const shareLinkPrefix = '#swarm-lab='

/** `text`: a link in the text of the page, such as `#lab?moment=two-leaders` for the lab with `id="lab"`. */
export interface LabLink {
  readonly type: 'share' | 'text'
  readonly fields: string
}

export class UrlHashController implements ReactiveController {
  readonly #host: LitElement
  #isUnread = true
  readonly #onHashChange = () => {
    this.#isUnread = true
    if (this.#link?.type === 'text') this.#host.scrollIntoView({ block: 'nearest' }) // it loads only when visible
    this.#host.requestUpdate()
  }
  /** A second click on the same link does not change the hash. */
  readonly #onClick = (event: Event) => {
    const link = event.composedPath().find(target => target instanceof HTMLAnchorElement)
    if (link?.href === location.href && this.#link !== null) this.#onHashChange()
  }

  constructor(host: LitElement) {
    this.#host = host
    host.addController(this)
  }

  hostConnected(): void {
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
    return this.#link
  }

  urlWithShareLink(link: string): string {
    return `${location.href.replace(/#.*$/s, '')}${shareLinkPrefix}${this.#labKey}&${link}`
  }

  get #link(): LabLink | null {
    if (this.#host.getAttribute('links') === 'off' || linkFields(location.href).has('room')) return null
    const { hash } = location
    const [shareStart, textStart] = [`${shareLinkPrefix}${this.#labKey}&`, `#${encodeURIComponent(this.#host.id)}?`]
    if (hash.startsWith(shareStart)) return { type: 'share', fields: hash.slice(shareStart.length) }
    if (this.#host.id !== '' && hash.startsWith(textStart))
      return { type: 'text', fields: hash.slice(textStart.length) }
    return null
  }

  /** The element's ID, or its one-based index among the page's labs. */
  get #labKey(): string {
    const labs = (this.#host.getRootNode() as Document | ShadowRoot).querySelectorAll(this.#host.localName)
    return this.#host.id === '' ? `${[...labs].indexOf(this.#host) + 1}` : encodeURIComponent(this.#host.id)
  }
}
