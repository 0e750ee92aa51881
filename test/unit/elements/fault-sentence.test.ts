// Tests the sentence that describes a fault.

import { expect, test } from 'vitest'
import { faultSentence } from '../../../src/elements/lab/event-log/trace-event-sentences.ts'
import { memberIds } from '../../../src/engine/core/ids.ts'
import { english } from '../../../src/locales/translator.ts'

const partitionOf = (count: number) => faultSentence({ type: 'partition', groups: [memberIds(count)] }, english)

test('a partition lists every node of a class-sized cluster, but truncates larger ones', () => {
  expect(partitionOf(128)).toContain('n128')
  expect(partitionOf(1000).length).toBeLessThan(1000)
})
