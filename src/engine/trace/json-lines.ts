// Reads and writes traces as JSON Lines: a header line followed by one line per event.

import { MalformedError } from '../core/byte-reader-writer.ts'
import type { ProtocolSchema } from '../core/protocol.ts'
import type { TraceEvent } from './event.ts'
import { traceEventValidator } from './event-validator.ts'
import { fromJson, toJson } from './extended-json.ts'
import { validateTraceHeader } from './header-validator.ts'
import { MalformedTraceError, malformedTraceErrorOnLine } from './malformed-error.ts'
import { manualActionsValidator } from './manual-actions.ts'
import type { Trace, TraceHeader } from './trace.ts'

/** Large enough for a step that broadcasts to 100,000 nodes. */
export const traceLineLengthMax = 1 << 24
const traceLinesMax = 10_000_000

export const serializeTraceHeader = (header: TraceHeader): string => toJsonLine(header)
export const serializeTraceEvent = (event: TraceEvent): string => toJsonLine(event)

export function serializeTrace({ header, events }: Trace): string {
  return [toJsonLine(header), ...events.map(toJsonLine)].join('')
}

/** Rewrites a line that an earlier version of the named protocol may have recorded. */
type Migration = <T>(protocol: string, line: T) => T
const unchanged: Migration = (_protocol, line) => line

/** Parses only the header, which names the protocol whose schema is needed to parse the rest. */
export function parseTraceHeader(text: string, migrate = unchanged): TraceHeader {
  for (const { line, json } of parseLines(text)) {
    const header = withLineInErrors(line, () => validateTraceHeader(json))
    return migrate(header.protocol, header)
  }
  throw new MalformedTraceError(1, 'trace', 'expected a header, got nothing')
}

/** Throws a `MalformedTraceError` that names the line and field. */
export function parseTrace<V extends ProtocolSchema>(text: string, schema: V, migrate = unchanged): Trace<V> {
  const header = parseTraceHeader(text, migrate)
  const validate = traceEventValidator(schema)
  const events: TraceEvent<V>[] = []
  for (const { line, json } of parseLines(text)) {
    if (line > 1)
      events.push(withLineInErrors(line, () => validateOrder(validate(migrate(header.protocol, json)), events.at(-1))))
  }
  withLineInErrors(1, () => manualActionsValidator(schema).check(header.manualActions, 'manualActions'))
  return { header, events }
}

function validateOrder<Event extends TraceEvent>(event: Event, previous: TraceEvent | undefined): Event {
  const { index, cause } = event
  if (previous !== undefined && index !== previous.index + 1)
    throw new MalformedError(`index: expected ${previous.index + 1}, got ${index}`)
  if (cause !== null && cause >= index) throw new MalformedError(`cause: expected an earlier event, got ${cause}`)
  return event
}

const toJsonLine = (value: object): string => `${JSON.stringify(toJson(value))}\n`

function* parseLines(text: string): Generator<{ readonly line: number; readonly json: unknown }> {
  let line = 0
  for (let from = 0; from < text.length; ) {
    const end = text.indexOf('\n', from)
    const to = end < 0 ? text.length : end
    line++
    if (line > traceLinesMax) throw new MalformedTraceError(line, 'trace', `expected at most ${traceLinesMax} lines`)
    if (to - from > traceLineLengthMax) {
      throw new MalformedTraceError(line, 'line', `expected at most ${traceLineLengthMax} characters, got ${to - from}`)
    }
    const source = text.slice(from, to)
    yield { line, json: withLineInErrors(line, () => fromJson(parseJson(source))) }
    from = to + 1
  }
}

function parseJson(source: string): unknown {
  try {
    return JSON.parse(source)
  } catch {
    throw new MalformedError('line: expected JSON')
  }
}

function withLineInErrors<T>(line: number, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw error instanceof MalformedError ? malformedTraceErrorOnLine(line, error) : error
  }
}
