// Checks hybrid logical clock readings after local events and messages, including when the physical clock jumps back.

import { peerId } from '../../src/engine/core/ids.ts'
import { clocks } from '../../src/protocols/clocks/protocol.ts'
import type { Timestamp } from '../../src/protocols/clocks/schemas.ts'
import { SteppedNode } from '../unit/protocols/stepped-node.ts'
import { count, type Format, listOf, objectOf, oneOf, optional, parseJson } from './format.ts'
import { type CaseResult, compareValues, defineTopic } from './topic.ts'

interface ClockStep {
  readonly pt: number
  readonly op: 'now' | 'recv'
  readonly remote: readonly number[]
  readonly expect: readonly number[]
}

const [self, other] = [peerId('n1'), peerId('n2')]

function checkHybridClock(steps: readonly ClockStep[]): CaseResult[] {
  const node = new SteppedNode(clocks({ clock: 'hybrid' }), self, [other])
  return steps.flatMap(({ pt, op, remote: [time = 0, logical = 0], expect }, index) => {
    node.nowMs = pt
    const reading = { timestamp: { time, count: logical } satisfies Timestamp, vector: new Map([[other, index + 1]]) }
    if (op === 'now') node.request({ type: 'work' })
    else
      node.receiveMessage(other, { type: 'messages', ...reading, messages: [{ author: other, text: '', ...reading }] })
    const { timestamp } = node.state.saved
    return expect.length === 0
      ? []
      : [compareValues(`step ${index + 1}: ${op} at ${pt}`, expect, [timestamp.time, timestamp.count])]
  })
}

const reading: Format<readonly number[]> = listOf(count)
const step = objectOf({
  pt: count,
  op: oneOf('now', 'recv'),
  remote: optional(reading, []),
  expect: optional(reading, []),
})

export const hybridClocks = defineTopic<ClockStep>({
  files: /^clocks\/hlc.*\.json$/,
  parse: contents => parseJson(contents.toString(), objectOf({ hlc: objectOf({ steps: listOf(step) }) })).hlc.steps,
  check: checkHybridClock,
})
