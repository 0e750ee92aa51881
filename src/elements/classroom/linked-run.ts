// Handles a share link in the instructor's URL. The run is offered rather than opened, because the site that opened a
// tab can change its URL.

import type { LitElement, ReactiveController } from 'lit'
import { shareLinkPrefix } from '../../services/page/page-link.ts'

/** The key is always 1, since a class's page holds a single lab. */
const linkStart = `${shareLinkPrefix}1&`

export class LinkedRun implements ReactiveController {
  readonly #host: LitElement
  #openedLink = ''
  readonly #onHashChange = () => {
    this.#openedLink = ''
    this.#host.requestUpdate()
  }

  constructor(host: LitElement) {
    this.#host = host
    host.addController(this)
  }

  hostConnected(): void {
    addEventListener('hashchange', this.#onHashChange)
  }

  hostDisconnected(): void {
    removeEventListener('hashchange', this.#onHashChange)
  }

  /** Null if the URL has no share link, or if its run has been opened. */
  get protocol(): string | null {
    return linkInUrl() === this.#openedLink ? null : new URLSearchParams(linkInUrl()).get('protocol')
  }

  /** Returns the link, and stops offering it. */
  take(): string {
    this.#openedLink = linkInUrl()
    this.#host.requestUpdate()
    return this.#openedLink
  }
}

const linkInUrl = (): string => (location.hash.startsWith(linkStart) ? location.hash.slice(linkStart.length) : '')
