// Applies random changes to a log and to a plain list, to check that indices survive truncation and compaction.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  appendToLog,
  compactTo,
  createLog,
  emptyLog,
  entriesFrom,
  findEntry,
  lastIndex,
  truncateFrom,
} from '../../../../src/protocols/raft/log.ts'
import type { LogEntry } from '../../../../src/protocols/raft/schemas.ts'

const noOp = (term: number): LogEntry => ({ term, content: { type: 'noOp' } })

const change = fc.oneof(
  { weight: 4, arbitrary: fc.record({ append: fc.array(fc.nat(9).map(noOp), { maxLength: 20 }) }) },
  { weight: 1, arbitrary: fc.record({ cut: fc.nat(9) }) },
  { weight: 1, arbitrary: fc.record({ keep: fc.nat(40) }) },
)

test('[leader-append-only] a log behaves like a list of entries, and earlier versions stay unchanged', () => {
  fc.assert(
    fc.property(fc.array(change, { maxLength: 30 }), fc.nat(99), fc.nat(99), (changes, first, count) => {
      let log = emptyLog
      let [start, list]: [number, readonly LogEntry[]] = [0, []]
      for (const does of changes) {
        const [before, listed] = [log, list]
        if ('append' in does) {
          log = appendToLog(log, does.append)
          list = [...list, ...does.append]
        } else if ('cut' in does) {
          log = truncateFrom(log, Math.max(start, lastIndex(log) - does.cut) + 1)
          list = list.slice(0, Math.max(0, list.length - does.cut))
        } else {
          const dropped = Math.max(0, list.length - does.keep)
          log = compactTo(log, start + dropped)
          start += dropped
          list = list.slice(dropped)
        }
        expect(entriesFrom(before, before.compactedIndex + 1)).toEqual(listed)
        expect([log.compactedIndex, lastIndex(log)]).toEqual([start, start + list.length])
        expect(log).toEqual(createLog({ index: start, term: log.compactedTerm }, list))
      }
      const from = start + 1 + (first % (list.length + 1))
      expect(entriesFrom(log, from, count)).toEqual(list.slice(from - start - 1, from - start - 1 + count))
      expect(findEntry(log, from)).toBe(list[from - start - 1])
      expect(findEntry(log, start)).toBeUndefined()
    }),
  )
})
