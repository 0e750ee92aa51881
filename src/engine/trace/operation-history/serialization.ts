// Reads and writes operation histories in either our JSON Lines format or Jepsen's EDN.

import type { OperationHistory } from './history.ts'
import { parseJepsenHistory, serializeJepsenHistory } from './jepsen-format.ts'
import { parseJsonLinesHistory, serializeJsonLinesHistory } from './json-lines-format.ts'
import { MalformedHistoryError } from './malformed-error.ts'

const historyTextLengthMax = 1 << 28

/** Some editors add this at the start of a file. */
const byteOrderMark = '\ufeff'

export type HistoryFormat = 'json-lines' | 'jepsen'

/** Detects the format. Throws a `MalformedHistoryError` that names the line and field. */
export function parseHistory(text: string): OperationHistory {
  if (text.length > historyTextLengthMax) {
    throw new MalformedHistoryError(1, 'history', `at most ${historyTextLengthMax} characters`, text.length)
  }
  const withoutByteOrderMark = text.startsWith(byteOrderMark) ? text.slice(byteOrderMark.length) : text
  const format = detectFormat(withoutByteOrderMark)
  return format === 'jepsen' ? parseJepsenHistory(withoutByteOrderMark) : parseJsonLinesHistory(withoutByteOrderMark)
}

export function serializeHistory(history: OperationHistory, format: HistoryFormat): string {
  return format === 'jepsen' ? serializeJepsenHistory(history) : serializeJsonLinesHistory(history)
}

/**
 * EDN starts with `[`, `(`, `{:`, `#jepsen.history.Op{`, `^` or a comment. An empty file is rejected as a likely
 * mistake.
 */
function detectFormat(text: string): HistoryFormat {
  if (text.trim() === '') throw new MalformedHistoryError(1, 'history', 'a header or an event', undefined)
  return /^[\s,]*(?:[[(#;^]|\{[\s,]*:)/.test(text) ? 'jepsen' : 'json-lines'
}
