// Runs a long computation on the main thread in time slices. Starting another one cancels the previous one.

import type { ReactiveController, ReactiveControllerHost } from 'lit'

/** Debounces the start, so that playing and scrubbing do not keep restarting the work. */
const idleBeforeStartMs = 150
/** Time on the main thread before yielding. */
const sliceMs = 8

/** Does one unit of work. Returns false when finished. */
export type SlicedWork = () => boolean

export class TimeSlicingController implements ReactiveController {
  readonly #host: ReactiveControllerHost
  #timer: ReturnType<typeof setTimeout> | null = null
  #work: SlicedWork | null = null

  constructor(host: ReactiveControllerHost) {
    this.#host = host
    host.addController(this)
  }

  hostDisconnected(): void {
    this.stop()
  }

  get isBusy(): boolean {
    return this.#timer !== null
  }

  start(work: SlicedWork, afterMs = idleBeforeStartMs): void {
    this.stop()
    this.#work = work
    this.#timer = setTimeout(() => this.#runSlice(), afterMs)
  }

  stop(): void {
    if (this.#timer !== null) clearTimeout(this.#timer)
    this.#timer = null
  }

  #runSlice(): void {
    const endsMs = performance.now() + sliceMs
    this.#timer = null
    while (this.#work?.() === true)
      if (performance.now() > endsMs) {
        this.#timer = setTimeout(() => this.#runSlice())
        return
      }
    this.#host.requestUpdate()
  }
}
