// Records when each fault in a run started and ended. The space-time diagram draws these intervals as bands.

import type { TraceEvent } from '../../engine/trace/event.ts'
import type { ActiveFault } from '../../engine/trace/fault-reducer.ts'

export interface FaultInterval extends ActiveFault {
  /** The index of the event that started the fault. */
  readonly fromIndex: number
  /** Null while the fault is active. */
  readonly toIndex: number | null
}

type MutableInterval = { -readonly [Field in keyof FaultInterval]: FaultInterval[Field] }

export class FaultIntervals {
  readonly #all: MutableInterval[] = []
  readonly #open = new Map<ActiveFault, MutableInterval>()

  get all(): readonly FaultInterval[] {
    return this.#all
  }

  /** Call with an event and the faults that are active after it. */
  update({ index }: TraceEvent, activeFaults: readonly ActiveFault[]): void {
    const inForce = new Set(activeFaults)
    for (const [active, interval] of this.#open) {
      if (inForce.has(active)) continue
      interval.toIndex = index
      this.#open.delete(active)
    }
    for (const active of activeFaults) {
      if (this.#open.has(active)) continue
      const interval = { ...active, fromIndex: index, toIndex: null }
      this.#open.set(active, interval)
      this.#all.push(interval)
    }
  }
}
