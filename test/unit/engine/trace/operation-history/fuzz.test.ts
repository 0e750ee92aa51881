// Randomly corrupts history files in both formats. The parser must accept each file or report a line and field, and
// never crash or hang.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { linearizable } from '../../../../../src/engine/checkers/consistency/linearizable.ts'
import type { Model } from '../../../../../src/engine/checkers/models/model.ts'
import { models } from '../../../../../src/engine/checkers/models/models.ts'
import { verdictOf } from '../../../../../src/engine/checkers/time-slicing.ts'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import { MalformedHistoryError } from '../../../../../src/engine/trace/operation-history/malformed-error.ts'
import {
  type HistoryFormat,
  parseHistory,
  serializeHistory,
} from '../../../../../src/engine/trace/operation-history/serialization.ts'
import { type RandomHistoryKind, randomHistory } from '../../checkers/random-history.ts'

const seeds = Array.from({ length: 3000 }, (_, seed) => seed)
const all = [...models] as [RandomHistoryKind, Model][]
/** Typical causes of parser errors: unclosed brackets, quotes and escapes, huge numbers, names of object properties. */
const shards = [
  ...['{', '}', '[', ']', '(', ')', '"', '\\', ':', ',', ';', '#', '^', '\u0000', '\ud800', '\r', '\n', '#_', '#inst'],
  ...[
    'null',
    'nil',
    'NaN',
    '-',
    '1e999',
    '9007199254740993',
    '-0',
    '##Inf',
    'true',
    '""',
    '{}',
    '[]',
    '#{1 1}',
    '{:a}',
  ],
  ...[
    ':process',
    ':type',
    '"process"',
    '"type":"ok"',
    '__proto__',
    'constructor',
    '\\u12',
    '\\newline',
    ':ok',
    ':invoke',
  ],
  ...['['.repeat(3000), '#_'.repeat(3000), '"'.repeat(999), '0'.repeat(5000), '^'.repeat(3000)],
]

describe.each<HistoryFormat>(['json-lines', 'jepsen'])('%s', format => {
  test('a corrupted file is either checked or rejected with a line and field', () => {
    let refused = 0
    for (const seed of seeds) {
      const random = new SeededRandom(seed)
      const [kind, model] = all[seed % all.length]!
      const text = damaged(serializeHistory(randomHistory(random, kind, { keys: 2 }), format), random)
      try {
        verdictOf(linearizable(parseHistory(text), model))
      } catch (error) {
        if (!(error instanceof MalformedHistoryError))
          throw new Error(`seed ${seed}: ${JSON.stringify(text)}`, { cause: error })
        refused++
        expect(error.message, `seed ${seed}`).toMatch(/^line \d+: .+: expected .+$/)
        expect(error.message.length, `seed ${seed}`).toBeLessThan(500)
        expect(error.line, `seed ${seed}`).toBeLessThanOrEqual(text.split('\n').length)
      }
    }
    expect(refused).toBeGreaterThan(seeds.length / 2)
    expect(refused).toBeLessThan(seeds.length)
  })
})

function damaged(text: string, random: SeededRandom): string {
  let left = text
  for (let count = random.between(1, 3); count > 0; count--) {
    const start = random.between(0, left.length)
    const end = Math.min(left.length, start + random.between(0, 12))
    const piece = left.slice(start, end)
    const instead = random.pick([
      random.pick(shards),
      random.pick(shards),
      '',
      piece + piece,
      `${piece}${random.pick(shards)}`,
    ])
    left = left.slice(0, start) + instead + left.slice(end)
  }
  return left
}
