// Handles a share link in the instructor's URL. The run is offered rather than opened, because the site that opened a
// tab can change its URL.

import type { LitElement, ReactiveController } from 'lit'
import { openFromShareLink } from '../lab/session/open-from-share-link-or-trace.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'
import { shareLinkPrefix } from '../lab/url-hash-controller.ts'

/** The key is always 1, since the classroom's shadow root holds a single lab. */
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

  /** Opens the run in the host's lab. */
  async open(): Promise<void> {
    const link = linkInUrl()
    this.#openedLink = link
    this.#host.requestUpdate()
    await this.#host.updateComplete
    await this.#host.renderRoot.querySelector<SwarmLab>('swarm-lab')?.openSession(openFromShareLink(link))
  }
}

const linkInUrl = (): string => (location.hash.startsWith(linkStart) ? location.hash.slice(linkStart.length) : '')
