// Compares printed traces with golden files in test/unit/stories, so that behavior changes show up in review. Update
// them with `npx vitest run test/unit/engine/trace/printer -u`.

import { expect, test } from 'vitest'
import type { TraceEvent } from '../../../../src/engine/trace/event.ts'
import { formatTraceEvent, formatTraceTitle, TracePrinter } from '../../../../src/engine/trace/printer.ts'
import { formatValue } from '../../../../src/engine/trace/value-formatter.ts'
import type { Experiment } from '../../../../src/lab/experiment.ts'
import ping from '../../../../src/protocols/ping/lab.ts'
import { recordExperiment } from './record-trace.ts'

function storyOf(experiment: Experiment): string {
  const { trace } = recordExperiment(experiment)
  const printer = new TracePrinter(trace.header, experiment.lab.protocol({}))
  return [formatTraceTitle(trace.header), ...trace.events.map(event => printer.formatLine(event)), ''].join('\n')
}

test.each([
  ['ping-calm', { lab: ping, seed: 1, durationMs: 520 }],
  [
    'ping-closed-lid',
    { lab: ping, seed: 1, scenario: 'closed-lid', durationMs: 5_600, options: { intervalMs: 1_000 } },
  ],
  [
    'ping-crash-while-saving',
    {
      lab: ping,
      seed: 5,
      nodeCount: 2,
      durationMs: 900,
      saveMs: [3, 8],
      faults: [
        { atMs: 505, fault: { type: 'crash', node: 'n1' as never, disk: 'synced' } },
        { atMs: 600, fault: { type: 'restart', node: 'n1' as never } },
      ],
    },
  ],
] as const)('%s matches its golden file', async (name, experiment) => {
  await expect(storyOf(experiment)).toMatchFileSnapshot(`../../stories/${name}.txt`)
})

test('a change of role is printed', () => {
  const event = { type: 'step', index: 0, atMs: 0, cause: null, node: 'n1', effects: [] } as never as TraceEvent
  const start = { ...event, input: { type: 'start', durable: undefined, random: [1, 2, 3, 4] } } as TraceEvent
  const timer = { ...event, input: { type: 'timer', timer: { type: 'election' } } } as TraceEvent
  const protocol = {
    schema: {},
    start: () => ({ role: { type: 'follower' } }),
    onTimer: { election: (node: any) => void (node.role = { type: 'candidate' }) },
  }
  const printer = new TracePrinter({ nodes: ['n1'], backend: 'simulated' } as never, protocol as never)
  expect(printer.formatLine(start)).toMatch(/n1 {2}starts; is follower$/)
  expect(printer.formatLine(timer)).toMatch(/n1 {2}handles timer election; becomes candidate$/)
  expect(printer.formatLine(timer)).toMatch(/election$/)
})

test('distinct long messages are printed separately', () => {
  const send = (to: string, end: string) => ({ type: 'send', to, message: { type: 'put', text: 'a'.repeat(70) + end } })
  const effects = [send('n2', 'x'), send('n3', 'x'), send('n4', 'y')]
  const event = { type: 'step', index: 0, atMs: 0, cause: null, node: 'n1', effects }
  const line = formatTraceEvent({ ...event, input: { type: 'peers', peers: [] } } as never)
  expect(line.match(/ to n.*?(?=;|$)/g)).toEqual([' to n2, n3', ' to n4'])
})

test.each([
  [{ type: 'invoked', client: 'c1', operation: { f: 'put', key: 'x', value: 3 } }, 'c1  invokes put x 3'],
  [
    {
      type: 'completed',
      client: 'c1',
      operation: { f: 'get', value: null },
      outcome: { type: 'answered', response: 3 },
      cause: 7,
    },
    'c1  gets answer 3 to get (#7)',
  ],
  [
    { type: 'lost', from: 'n1', to: 'n2', message: { type: 'vote', term: 2 }, reason: 'cut', cause: 4 },
    '--  vote(term: 2) from n1 to n2 is lost: cut (#4)',
  ],
  [
    { type: 'intervention', verb: 'delay', node: 'n2', from: 'n1', target: { type: 'vote', term: 2 } },
    '--  user delays vote(term: 2) from n1 to n2',
  ],
  [
    { type: 'intervention', verb: 'deliver', node: 'n2', from: null, target: { type: 'election' } },
    '--  user delivers election of n2',
  ],
])('%o is printed as a sentence', (event, words) => {
  expect(formatTraceEvent({ cause: null, ...event } as never)).toBe(words)
})

test('values are printed compactly, with a length limit', () => {
  expect(formatValue({ log: [{ term: 1 }], voted: null, peers: new Set(['n2']), at: new Map([['n2', 4]]) })).toBe(
    '{log: [{term: 1}], voted: null, peers: {n2}, at: {n2 → 4}}',
  )
  expect(formatValue(['two words', '3', ''])).toBe('["two words", "3", ""]')
  expect(formatValue(new Uint8Array(20))).toBe('0x0000000000000000… (20 bytes)')
  expect(formatValue(Array(50).fill(0))).toBe(`[${'0, '.repeat(12)}… 38 more]`)
  expect(formatValue('é'.repeat(70))).toBe(`"${'é'.repeat(60)}…"`)
})
