// A compact notation for histories in tests.

import {
  type HistoryEvent,
  type HistoryValue,
  type OperationHistory,
  pairHistoryEvents,
} from '../../../../src/engine/trace/operation-history/history.ts'

export type Events = readonly (HistoryEvent | readonly HistoryEvent[])[]

export function historyOf(...events: Events): OperationHistory {
  return pairHistoryEvents(events.flat(), { model: null })
}

/**
 * An operation that returns before anything else is invoked: `call('a', 'write', 1)`; with a key, `call('a', 'x write',
 * 1)`.
 */
export function call(process: string, f: string, value: HistoryValue, result?: boolean): HistoryEvent[] {
  return [invoke(process, f, value), ok(process, f, value, result)]
}

export function invoke(process: string, f: string, value: HistoryValue = null): HistoryEvent {
  return { process, type: 'invoke', ...named(f), value }
}

export function ok(process: string, f: string, value: HistoryValue = null, result?: boolean): HistoryEvent {
  return { process, type: 'ok', ...named(f), value, ...(result === undefined ? {} : { result }) }
}

export function fail(process: string, f: string): HistoryEvent {
  return { process, type: 'fail', ...named(f), value: null }
}

/** The outcome stays unknown. */
export function info(process: string, f: string): HistoryEvent {
  return { process, type: 'info', ...named(f), value: null }
}

function named(text: string): Pick<HistoryEvent, 'f' | 'key'> {
  const [first, second] = text.split(' ')
  return second === undefined ? { f: first! } : { key: first!, f: second }
}
