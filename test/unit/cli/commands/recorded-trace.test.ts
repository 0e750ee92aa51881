// Tests replaying, printing and exporting a trace, using intact and corrupted copies of one run.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parseHistory } from '../../../../src/engine/trace/operation-history/serialization.ts'
import { findCausalityViolation, parseShiVizLog } from '../../engine/trace/shiviz-parser.ts'
import { runCommand, temporaryFolder } from '../run-command.ts'

const files = temporaryFolder()
const path = files.path('run.jsonl')
await runCommand('simulate', 'ping', '--scenario', 'closed-lid', '--seed', '3', '--faults', 'random', '--trace', path)
const text = readFileSync(path, 'utf8')

test('replay confirms that the recorded inputs and the seed both reproduce the run', async () => {
  const { code, out } = await runCommand('replay', path)
  expect(code).toBe(0)
  expect(out).toMatch(/^every node has the recorded effects\nthe seed gives the same run, digest [0-9a-f]{16}\n$/)
})

test('replay shows node states at a given event', async () => {
  const { out } = await runCommand('replay', path, '--to', '12', '--json')
  const { nodes, divergence } = JSON.parse(out)
  expect(divergence).toBeNull()
  expect(Object.keys(nodes)).toEqual(['n1', 'n2', 'n3'])
  expect(nodes.n1).toMatchObject({ sequenceNumber: expect.any(Number), alive: { $set: expect.any(Array) } })
  expect((await runCommand('replay', path, '--to', '12', '--node', 'n2')).out).toMatch(
    /\nn2 {2}\{sequenceNumber: \d+, alive: \{.*\}\}\n$/,
  )
})

test('replay reports where a node diverges', async () => {
  const index = text.split('\n').findIndex(line => line.includes('"type":"pong","sequenceNumber":1'))
  const lines = text.split('\n')
  const changed = lines.with(
    index,
    lines[index]!.replace('"type":"pong","sequenceNumber":1', '"type":"pong","sequenceNumber":8'),
  )
  const { code, out } = await runCommand('replay', files.write('changed.jsonl', changed.join('\n')))
  expect(code).toBe(1)
  expect(out).toMatch(
    /^at #\d+ n\d diverges\n {2}recorded: send n\d pong\(sequenceNumber: 8\)\n {2}now: {6}send n\d pong\(sequenceNumber: 1\)\n$/,
  )
})

test.each([
  ['another seed', text.replace('"seed":3', '"seed":4'), /the seed gives another run from #\d+ on\n {2}recorded: /],
  [
    'an altered random state',
    text.replace(/"random":\[-?\d+/, '"random":[7'),
    /the seed gives another run from #0 on\n {2}recorded: .*"random":\[7,.*\n {2}now: {6}.*"random":\[-?\d\d/,
  ],
  [
    'a missing ending',
    `${text.split('\n').slice(0, 20).join('\n')}\n`,
    /the seed gives another run from #19 on\n {2}recorded: nothing more/,
  ],
])('replay finds %s', async (name, changed, expectedError) => {
  const { code, out } = await runCommand('replay', files.write(`${name}.jsonl`, changed))
  expect(code).toBe(1)
  expect(out).toMatch(expectedError)
})

test.each([
  ['another protocol', '"protocol":"ping"', '"protocol":"tennis"', 'TRACE: line 1: protocol: expected one of'],
  ['another scenario', '"scenario":"closed-lid"', '"scenario":"rain"', 'TRACE: line 1: scenario: expected one of calm'],
  ['an unknown option', '"options":{}', '"options":{"pace":1}', 'TRACE: line 1: options.pace: no such option'],
  [
    'a wrong option',
    '"options":{}',
    '"options":{"intervalMs":0}',
    'TRACE: line 1: options.intervalMs: expected 1 to 60000, got 0',
  ],
])('a trace of %s is refused', async (name, piece, by, expectedError) => {
  const { code, err } = await runCommand('print', files.write(`${name}.jsonl`, text.replace(piece, by)))
  expect(code).toBe(2)
  expect(err).toContain(expectedError)
})

test('print writes one line per event', async () => {
  const { code, out } = await runCommand('print', path)
  expect(code).toBe(0)
  expect(out.trimEnd().split('\n')).toHaveLength(text.trimEnd().split('\n').length)
  expect(JSON.parse((await runCommand('print', path, '--json')).out).lines[0]).toContain('n1  starts')
})

test('export --shiviz gives causally valid clocks', async () => {
  const { code, out } = await runCommand('export', path, '--shiviz')
  expect(code).toBe(0)
  const events = parseShiVizLog(out)
  expect(findCausalityViolation(events)).toBeNull()
  const json = JSON.parse((await runCommand('export', path, '--shiviz', '--json')).out)
  expect(json).toHaveLength(events.length)
})

test('export --jepsen gives the client operations in both formats', async () => {
  const client = (type: string, index: number, more: object): string =>
    JSON.stringify({ type, client: 'c1', operation: { f: 'write', value: 3 }, ...more, index, atMs: 1, cause: null })
  const [header] = text.split('\n')
  const ended = { outcome: { type: 'answered', response: { $undefined: true } } }
  const trace = files.write(
    'clients.jsonl',
    [header, client('invoked', 0, {}), client('completed', 1, ended)].join('\n'),
  )
  const { out } = await runCommand('export', trace, '--jepsen')
  expect(out).toBe('{:process 0, :type :invoke, :f :write, :value 3}\n{:process 0, :type :ok, :f :write, :value 3}\n')
  const lines = (await runCommand('export', trace, '--jepsen', '--json')).out
  expect(parseHistory(lines).operations).toMatchObject([{ process: 0, f: 'write', completion: { type: 'ok' } }])
})
