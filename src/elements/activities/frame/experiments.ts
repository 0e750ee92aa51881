// The button next to the caption, which performs the next experiment on the real swarm.

import { html, type ReactiveController, type ReactiveControllerHost, type TemplateResult } from 'lit'
import type { Translator } from '../../../locales/translator.ts'

export interface Experiment {
  /** An instruction of up to about 25 characters, such as "Take Fox offline". */
  readonly label: string
  /**
   * Omit it while the swarm or the replay is still busy: the button then shows the label, but waits. It also waits until a
   * returned promise settles. The signal aborts when the experiment takes too long or the element is removed.
   */
  readonly run?: ((signal: AbortSignal) => unknown) | undefined
}

/** An experiment can get stuck if a peer that it waits for leaves. The button then offers whatever fits the new state. */
const timeoutMs = 30_000

export class ExperimentRunner implements ReactiveController {
  readonly #host: ReactiveControllerHost
  readonly #waiting = new Set<() => void>()
  #running: { readonly label: string; readonly stopped: AbortController } | null = null
  #failedLabel: string | null = null

  constructor(host: ReactiveControllerHost) {
    this.#host = host
    host.addController(this)
  }

  hostUpdated(): void {
    for (const check of [...this.#waiting]) check()
  }

  hostDisconnected(): void {
    this.#running?.stopped.abort()
  }

  waitFor(condition: () => boolean, signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const check = () => {
        if (!signal.aborted && !condition()) return
        this.#waiting.delete(check)
        signal.removeEventListener('abort', check)
        if (signal.aborted) reject(signal.reason)
        else resolve()
      }
      this.#waiting.add(check)
      signal.addEventListener('abort', check)
      this.#host.requestUpdate() // The first check follows an update too, so it sees what the caller has just done.
    })
  }

  /** Replaces the caption for a few seconds after an experiment has failed. */
  failureText(t: Translator): string | null {
    if (this.#failedLabel === null) return null
    return t('“{experiment}” did not finish. A peer may have left or gone offline.', { experiment: this.#failedLabel })
  }

  /** A busy button is not `disabled`, which would take the keyboard's focus away from it. */
  renderButton(next: Experiment): TemplateResult {
    const isBusy = this.#running !== null || next.run === undefined
    return html`<button type="button" class="next" part="next" aria-disabled=${isBusy} aria-busy=${isBusy}
      @click=${() => isBusy || this.#run(next)}>${this.#running?.label ?? next.label}</button>`
  }

  async #run({ label, run }: Experiment): Promise<void> {
    const stopped = new AbortController()
    const timer = setTimeout(() => stopped.abort(), timeoutMs)
    this.#running = { label, stopped }
    this.#failedLabel = null
    this.#host.requestUpdate()
    try {
      await Promise.race([run!(stopped.signal), new Promise((_, reject) => (stopped.signal.onabort = reject))])
    } catch (error) {
      if (!stopped.signal.aborted) console.warn(error)
      this.#showFailure(label)
    }
    clearTimeout(timer)
    this.#running = null
    this.#host.requestUpdate()
  }

  #showFailure(label: string): void {
    this.#failedLabel = label
    setTimeout(() => {
      this.#failedLabel = null
      this.#host.requestUpdate()
    }, 5000)
  }
}
