// Reactive controller that checks linearizability of the operations up to the current position, in time slices.

import type { ReactiveController, ReactiveControllerHost } from 'lit'
import { LinearizabilityCheck } from '../../../lab/interactive/linearizability-check.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { countPrefixWhere } from '../../../lab/recording/binary-search.ts'
import { TimeSlicingController } from '../../shared/time-slicing-controller.ts'

export class LinearizabilityCheckController implements ReactiveController {
  readonly #host: ReactiveControllerHost
  readonly #timeSlicing: TimeSlicingController
  #history: LabSession['history'] | null = null
  #checkedEventCount = -1
  #check: LinearizabilityCheck | null = null
  #isStopped = false

  constructor(host: ReactiveControllerHost) {
    this.#host = host
    this.#timeSlicing = new TimeSlicingController(host)
    host.addController(this)
  }

  hostDisconnected(): void {
    this.#history = null // so that the check starts again on reconnection
  }

  get isStopped(): boolean {
    return this.#isStopped
  }

  /** Starts a new check if an operation was invoked or completed since the last one. */
  checkAt({ history, position }: LabSession): LinearizabilityCheck {
    const begun = countPrefixWhere(history.operations, one => one.invocation.index < position)
    const ended = history.operations
      .slice(0, begun)
      .filter(one => one.completion !== null && one.completion.index < position).length
    if (this.#check !== null && history === this.#history && begun + ended === this.#checkedEventCount)
      return this.#check
    this.#history = history
    this.#checkedEventCount = begun + ended
    this.#check = new LinearizabilityCheck(history, position)
    this.#isStopped = false
    const check = this.#check
    this.#timeSlicing.start(() => check.advance())
    return check
  }

  stop(): void {
    this.#timeSlicing.stop()
    this.#isStopped = true
    this.#host.requestUpdate()
  }

  resume(): void {
    const check = this.#check
    this.#isStopped = false
    this.#timeSlicing.start(() => check?.advance() === true, 0)
    this.#host.requestUpdate()
  }
}
