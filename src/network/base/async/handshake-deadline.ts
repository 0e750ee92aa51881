// Deadlines for handshakes that take several round trips. A dead path fails after one silent step, while a slow path
// gets as long as it needs: every answer restarts the deadline, slow answers lengthen it, and so do unanswered attempts.

import { backoffMs } from './backoff.ts'
import { startTimeout } from './unthrottled-timers.ts'

/** The accepting side cannot back off, so it always waits for `maxMs`. */
export const handshakeBackoff = { firstMs: 8000, maxMs: 16_000 } as const
/** No handshake lasts longer, even if the other side keeps it alive byte by byte. */
export const handshakeMsMax = 120_000

/** How long to wait for the next step, given the duration of an earlier one. */
export const stepTimeoutMs = (timeoutMsMin: number, measuredMs: number): number =>
  Math.min(Math.max(timeoutMsMin, 3 * measuredMs), handshakeMsMax)

export interface HandshakeSignal extends AbortSignal {
  /** Call this whenever the other side answers. */
  readonly progress?: () => void
}

export class HandshakeDeadline {
  readonly #controller = new AbortController()
  readonly signal: HandshakeSignal = Object.assign(this.#controller.signal, { progress: () => this.#progress() })
  readonly startedMs = performance.now()
  readonly #parent: AbortSignal | undefined
  #timeoutMs: number
  #answeredMs: number | null = null
  #cancelTimeout: (() => void) | null = null

  constructor(timeoutMs: number, parent?: AbortSignal) {
    this.#timeoutMs = timeoutMs
    this.#parent = parent
    this.#restart()
    parent?.addEventListener('abort', this.#followParent)
    if (parent?.aborted) this.#followParent()
  }

  get isAnswered(): boolean {
    return this.#answeredMs !== null
  }

  /** Clears the deadline once the handshake has settled. */
  async run<Result>(handshake: (signal: HandshakeSignal) => Promise<Result>): Promise<Result> {
    try {
      return await handshake(this.signal)
    } finally {
      this.clear()
    }
  }

  clear(): void {
    this.#cancelTimeout?.()
    this.#cancelTimeout = null
    this.#parent?.removeEventListener('abort', this.#followParent)
  }

  expire(): void {
    this.#controller.abort(new DOMException('no answer in time', 'TimeoutError'))
  }

  readonly #followParent = (): void => this.#controller.abort(this.#parent!.reason)

  #progress(): void {
    if (this.#cancelTimeout === null) return
    const nowMs = performance.now()
    this.#timeoutMs = stepTimeoutMs(this.#timeoutMs, nowMs - (this.#answeredMs ?? this.startedMs))
    this.#answeredMs = nowMs
    this.#restart()
  }

  #restart(): void {
    this.#cancelTimeout?.()
    const remainingMs = this.startedMs + handshakeMsMax - performance.now()
    this.#cancelTimeout = startTimeout(Math.min(this.#timeoutMs, remainingMs), () => this.expire())
  }
}

/** Creates the deadlines for successive attempts over one path. */
export class HandshakeAttempts {
  #latest: HandshakeDeadline | null = null
  /** How many attempts in a row, before the latest one, were given up without any answer. */
  unansweredCount = 0

  start(parent: AbortSignal): HandshakeDeadline {
    this.unansweredCount = this.#latest?.signal.aborted && !this.#latest.isAnswered ? this.unansweredCount + 1 : 0
    this.#latest = new HandshakeDeadline(backoffMs(this.unansweredCount + 1, handshakeBackoff), parent)
    return this.#latest
  }
}
