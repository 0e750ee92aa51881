// Computes the happens-before relation (Lamport 1978) between one event and the rest of a trace.

import type { TraceEvent } from '../../../engine/trace/event.ts'
import { hostOf } from '../../../engine/trace/vector-clock.ts'

/** `neither`: the two events are concurrent. */
export type CausalRelation = 'past' | 'itself' | 'future' | 'neither'

type HasCause = Pick<TraceEvent, 'index' | 'cause'>

export class HappensBefore {
  readonly #index: number
  readonly #past: ReadonlySet<number>
  readonly #future: ReadonlySet<number>

  /** One pass backwards and one forwards. An event's index is its position in `events`. */
  constructor(events: readonly TraceEvent[], index: number) {
    this.#index = index
    this.#past = causalPastOf(events, index)
    this.#future = causalFutureOf(events, index)
  }

  relationTo(index: number): CausalRelation {
    if (index === this.#index) return 'itself'
    if (this.#past.has(index)) return 'past'
    return this.#future.has(index) ? 'future' : 'neither'
  }
}

/** Once one of a host's events is in the causal past, so are all of that host's earlier events. */
function causalPastOf(events: readonly TraceEvent[], from: number): ReadonlySet<number> {
  const past = new Set<number>()
  const causes = new Set<number>()
  const hosts = new Set<string>()
  for (let index = from; index >= 0; index--) {
    const event = events[index]!
    const host = hostOf(event)
    const isPast = index === from || causes.has(index) || (host !== null && hosts.has(host))
    if (!isPast) continue
    past.add(index)
    addCause(event, causes)
    if (host !== null) hosts.add(host)
  }
  return past
}

function addCause({ cause }: HasCause, causes: Set<number>): void {
  if (cause !== null) causes.add(cause)
}

function causalFutureOf(events: readonly TraceEvent[], from: number): ReadonlySet<number> {
  const future = new Set<number>([from])
  const hosts = new Set<string>()
  for (let index = from; index < events.length; index++) {
    const event = events[index]!
    const host = hostOf(event)
    const isFuture =
      index === from || (host !== null && hosts.has(host)) || (event.cause !== null && future.has(event.cause))
    if (!isFuture) continue
    future.add(index)
    if (host !== null) hosts.add(host)
  }
  return future
}
