// Provides a lab's session to the views inside it, and updates them when the lab opens another run.

import type { LitElement } from 'lit'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { LabSessionRequestEvent } from './base-element.ts'

export class SessionProvider {
  readonly #callbacks = new Set<LabSessionRequestEvent['callback']>()

  constructor(host: LitElement & { readonly session: LabSession | null }) {
    host.addEventListener('swarm-session-request', event => {
      const { callback } = event as LabSessionRequestEvent
      event.stopPropagation()
      this.#callbacks.add(callback)
      callback(host.session)
    })
  }

  provide(session: LabSession): void {
    for (const callback of this.#callbacks) callback(session)
  }
}
