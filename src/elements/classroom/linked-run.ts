// The run of a share link in the URL of the lecturer's page. It is only offered, as the site that has opened a tab can change its URL.

import type { LitElement, ReactiveController } from 'lit'
import { openFromShareLink } from '../lab/session/open-from-share-link-or-trace.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'
import { shareLinkPrefix } from '../lab/url-hash-controller.ts'

/** The lab of a class is the only one in its shadow root. */
const linkStart = `${shareLinkPrefix}1&`

export class LinkedRun implements ReactiveController {
  readonly #host: LitElement
  readonly #onHashChange = () => this.#host.requestUpdate()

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

  /** Null without a link. */
  get protocol(): string | null {
    return new URLSearchParams(linkInUrl()).get('protocol')
  }

  /** Shows the run in the lab that the host renders next, and removes the link from the URL, which ends the offer. */
  async open(): Promise<void> {
    const link = linkInUrl()
    history.replaceState(history.state, '', location.href.replace(/#.*$/s, ''))
    this.#host.requestUpdate()
    await this.#host.updateComplete
    await this.#host.renderRoot.querySelector<SwarmLab>('swarm-lab')?.openSession(openFromShareLink(link))
  }
}

const linkInUrl = (): string => (location.hash.startsWith(linkStart) ? location.hash.slice(linkStart.length) : '')
