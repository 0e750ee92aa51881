// Runs the playground's tasks in a sandboxed iframe, which also shows the lab. An iframe that stops answering is restarted.

import { type SandboxCommand, type SandboxReport, sandboxReport, type TaskReport } from './messages.ts'
import { SandboxFrame } from './sandbox-frame.ts'

/** A run usually takes less than a second. This leaves plenty of room for a slow machine. */
const silenceMaxMs = 30_000

export class Sandbox {
  readonly #frame = new SandboxFrame<SandboxCommand, SandboxReport>(
    new URL('playground-sandbox.html', location.href),
    sandboxReport,
    report => this.#receive(report),
  )
  readonly element = this.#frame.element
  readonly #onReport: (report: TaskReport) => void
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(onReport: (report: TaskReport) => void) {
    this.#onReport = onReport
    new MutationObserver(() => this.#sendTheme()).observe(document.documentElement, { attributeFilter: ['data-theme'] })
  }

  send(command: Exclude<SandboxCommand, { readonly type: 'theme' }>): void {
    this.#frame.send(command)
    this.#stopTimer()
    if (command.type !== 'cancel') this.#expectReport()
  }

  /** Discards whatever earlier code left behind. */
  restart(): void {
    this.#stopTimer()
    this.element.style.blockSize = ''
    this.#frame.restart()
  }

  #receive(report: SandboxReport): void {
    if (report.type === 'height') {
      this.element.style.blockSize = `${Math.min(report.height, heightMax)}px`
      return
    }
    if (report.type === 'ready') this.#sendTheme()
    const isWorking = report.type === 'ready' || report.type === 'progress' || report.type === 'heartbeat'
    if (isWorking && this.#timer === undefined) return // No task is running, so no further report will come.
    this.#stopTimer()
    if (isWorking) this.#expectReport()
    if (report.type !== 'ready' && report.type !== 'heartbeat') this.#onReport(report)
  }

  /** Not every browser passes a page's color scheme on to its iframes. */
  #sendTheme(): void {
    this.#frame.send({ type: 'theme', colorScheme: getComputedStyle(this.element).colorScheme })
  }

  #stopTimer(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
  }

  /** The meter cannot interrupt a built-in function, such as a slow regular expression, so we also need a timeout. */
  #expectReport(): void {
    this.#timer = setTimeout(() => {
      this.restart()
      this.#onReport({ type: 'failed', problem: { reason: 'noAnswer', detail: '', file: null, line: null } })
    }, silenceMaxMs)
  }
}

/** Untrusted code could otherwise make the page arbitrarily tall. */
const heightMax = 5_000
