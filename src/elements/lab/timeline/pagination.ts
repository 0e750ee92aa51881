// Pagination of the event list.

import type { LabSession } from '../../../lab/interactive/session.ts'

export const pageSize = 40

export interface Page {
  readonly start: number
  readonly end: number
  /** Null on the first page. */
  readonly previousStart: number | null
  readonly nextStart: number | null
}

/** `from`: index of the first event, or null for a page around the current position. */
export function pageAt({ history, position }: Pick<LabSession, 'history' | 'position'>, from: number | null): Page {
  const last = Math.max(0, history.length - pageSize)
  const first = Math.max(0, Math.min(from ?? position - pageSize / 2, last))
  return {
    start: first,
    end: Math.min(history.length, first + pageSize),
    previousStart: first === 0 ? null : Math.max(0, first - pageSize),
    nextStart: first === last ? null : Math.min(last, first + pageSize),
  }
}
