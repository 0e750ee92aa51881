// Guarantee: a link or file never runs as code, and invalid input gets a clear error. The tests open links and traces
// the way the page and the CLI do.

import { expect, it } from 'vitest'
import { resultOf } from '../../../src/engine/checkers/time-slicing.ts'
import { memberIds } from '../../../src/engine/core/ids.ts'
import { parseJepsenHistory } from '../../../src/engine/trace/operation-history/jepsen-format.ts'
import { parseShareLink, sessionFromShareLink } from '../../../src/lab/interactive/share-link.ts'
import { parseRecordedRun, traceNodesMax } from '../../../src/lab/recorded-run.ts'
import { traceHeaderOf } from '../../../src/lab/trace-header-from-experiment.ts'
import raft from '../../../src/protocols/raft/lab.ts'
import { runCommand, temporaryFolder } from '../../unit/cli/run-command.ts'

const experiment = { lab: raft, seed: 1 }
const folder = temporaryFolder()
const yearsMs = 9e15

const traceText = (header: object, events: readonly object[] = []): string =>
  [
    { ...traceHeaderOf(experiment), ...header },
    ...events.map((event, index) => ({ index, atMs: 0, cause: null, ...event })),
  ]
    .map(line => `${JSON.stringify(line)}\n`)
    .join('')

it('a link to a step that never happens is refused, even though its clients would wait forever', () => {
  const faults = memberIds(5).map(node => ({ atMs: 0, fault: { type: 'leave', node } }))
  const link = parseShareLink(`v=1&step=1000&inputs=${JSON.stringify({ faults, plannedEndMs: yearsMs })}`)
  expect(() => resultOf(sessionFromShareLink(experiment, link))).toThrow('link.step: expected at most')
})

it("a link's error quotes only the start of a long field name", () => {
  expect(() => parseShareLink(`v=1&step=0&inputs={"${'x'.repeat(400)}":1}`)).toThrow(/inputs\.x{40}: no such field/)
})

it('a page refuses a trace with more nodes than it can show', async () => {
  const text = traceText({ nodes: memberIds(traceNodesMax + 1) })
  await expect(parseRecordedRun(text, async () => raft)).rejects.toThrow('line 1: nodes: expected at most')
})

it('a replay stops at the first difference, whatever duration the header claims', async () => {
  const { code, out } = await runCommand('replay', folder.write('long.jsonl', traceText({ durationMs: yearsMs })))
  expect([code, out]).toEqual([1, expect.stringContaining('another run from #0 on')])
})

it("a Byzantine node's malformed message is refused with its line number", async () => {
  const text = traceText({}, [
    { type: 'fault', fault: { type: 'byzantine', node: 'n1', actions: [] } },
    { type: 'lost', from: 'n1', to: 'n2', message: null, reason: 'cut' },
  ])
  const { err } = await runCommand('print', folder.write('null.jsonl', text))
  expect(err).toContain('line 3: message: expected record')
})

it('control characters in a file do not reach the terminal, in output or in errors', async () => {
  const name = '\u001b]52;c;bHM=\u0007\u009b2J'
  const escaped = '\\u001b]52;c;bHM=\\u0007\\u009b2J'
  const invoked = { type: 'invoked', client: name, operation: { f: 'read', value: null } }
  const { out } = await runCommand('print', folder.write('client.jsonl', traceText({}, [invoked])))
  const { err } = await runCommand('print', folder.write('protocol.jsonl', traceText({ protocol: name })))
  expect([out, err]).toEqual([expect.stringContaining(escaped), expect.stringContaining(escaped)])
})

it('a name in a trace cannot inject lines into the output or forms into a Jepsen history', async () => {
  const f = 'read, :value #=(run)}\n{:f :write'
  const invoked = { type: 'invoked', client: 'c1\n#1  forged', operation: { f, value: null } }
  const path = folder.write('lines.jsonl', traceText({}, [invoked]))
  const outputs = [
    await runCommand('print', path),
    await runCommand('export', path, '--shiviz'),
    await runCommand('export', path, '--jepsen'),
  ].map(({ out }) => out.trimEnd())
  expect(outputs.map(out => out.split('\n').length)).toEqual([2, 2, 1])
  expect(parseJepsenHistory(outputs[2]!).operations).toMatchObject([{ f }])
})

it('a trace that completes an operation which nobody invoked is not exported', async () => {
  const operation = { f: 'read', value: null }
  const completed = { type: 'completed', client: 'c1', operation, outcome: { type: 'refused', reason: '' } }
  const { err } = await runCommand('export', folder.write('completed.jsonl', traceText({}, [completed])), '--jepsen')
  expect(err).toContain('expected an invocation by process c1')
})
