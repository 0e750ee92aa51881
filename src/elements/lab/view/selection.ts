// Selection and hover state shared by all views of a lab session, so that what is selected in one view is marked in the
// others.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { RecordedMessage } from '../../../lab/recording/message-history.ts'

/** A node, a message, or a trace event by its index. */
export interface SelectionTarget {
  readonly peer?: PeerId | null
  readonly message?: RecordedMessage | null
  readonly eventIndex?: number | null
}

export class LabSelection {
  readonly #listeners = new Set<() => void>()
  #selected: SelectionTarget = {}
  #hovered: SelectionTarget = {}

  get peer(): PeerId | null {
    return this.#selected.peer ?? null
  }

  get message(): RecordedMessage | null {
    return this.#selected.message ?? null
  }

  get eventIndex(): number | null {
    return this.#selected.eventIndex ?? null
  }

  /** What the pointer is over, in any view. */
  get hovered(): SelectionTarget {
    return this.#hovered
  }

  select(target: SelectionTarget): void {
    if (areSameTargets(this.#selected, target)) return
    this.#selected = target
    this.#notify()
  }

  hover(target: SelectionTarget): void {
    if (areSameTargets(this.#hovered, target)) return
    this.#hovered = target
    this.#notify()
  }

  /** Returns a function that unsubscribes. */
  watch(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  #notify(): void {
    for (const listener of this.#listeners) listener()
  }
}

const selections = new WeakMap<LabSession, LabSelection>()

/** One selection per session. */
export function selectionOf(session: LabSession): LabSelection {
  let selection = selections.get(session)
  if (selection === undefined) {
    selection = new LabSelection()
    selections.set(session, selection)
  }
  return selection
}

const areSameTargets = (left: SelectionTarget, right: SelectionTarget): boolean =>
  (left.peer ?? null) === (right.peer ?? null) &&
  (left.message ?? null) === (right.message ?? null) &&
  (left.eventIndex ?? null) === (right.eventIndex ?? null)
