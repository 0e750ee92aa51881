// Redraws an element whenever its class changes.

import type { ReactiveController, ReactiveControllerHost } from 'lit'
import type { JoinedClass } from '../../services/classroom/joined-class.ts'

export class ClassController implements ReactiveController {
  readonly #host: ReactiveControllerHost
  readonly #joined: () => JoinedClass | null
  #followed: JoinedClass | null = null
  #unsubscribe: (() => void) | undefined

  constructor(host: ReactiveControllerHost, joined: () => JoinedClass | null) {
    this.#joined = joined
    this.#host = host
    host.addController(this)
  }

  hostConnected(): void {
    this.#host.requestUpdate()
  }

  hostUpdate(): void {
    const joined = this.#joined()
    if (joined === this.#followed) return
    this.#unsubscribe?.()
    this.#followed = joined
    this.#unsubscribe = joined?.subscribe(() => this.#host.requestUpdate())
  }

  hostDisconnected(): void {
    this.#unsubscribe?.()
    this.#followed = null
  }
}
