// Checks that a history is checked against the given consistency, with the right exit code. The tests use three
// histories of a register.

import { expect, test } from 'vitest'
import { runCommand, temporaryFolder } from '../run-command.ts'

const files = temporaryFolder()
const history = (...events: readonly object[]): string =>
  [{ history: 1, model: 'cas-register', initial: 0 }, ...events].map(event => JSON.stringify(event)).join('\n')
const write = [
  { process: 0, type: 'invoke', f: 'write', value: 1 },
  { process: 0, type: 'ok', f: 'write', value: 1 },
]
const read = (value: number) => [
  { process: 1, type: 'invoke', f: 'read', value: null },
  { process: 1, type: 'ok', f: 'read', value },
]
const good = files.write('good.jsonl', history(...write, ...read(1)))
const stale = files.write('stale.jsonl', history(...write, ...read(0)))
const edn = files.write(
  'stale.edn',
  '{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}\n' +
    '{:process 1 :type :invoke :f :read :value nil}\n{:process 1 :type :ok :f :read :value 7}\n',
)

test('a consistent history exits with 0', async () => {
  expect(await runCommand('check', good)).toEqual({ code: 0, out: `${good}: holds\n`, err: '' })
})

test('a violation is printed with its evidence', async () => {
  const { code, out } = await runCommand('check', good, stale)
  expect(code).toBe(1)
  expect(out).toContain(`${stale}: violated, `)
  expect(out).toContain('the longest legal order ends with:\n  line 2: process 0 write 1 -> 1')
})

test('the evidence omits values that the history does not have', async () => {
  const reads = [1, 0].flatMap(value => [
    { process: 1, type: 'invoke', f: 'read' },
    { process: 1, type: 'ok', f: 'read', value },
  ])
  const { out } = await runCommand('check', files.write('bare.jsonl', history(...write, ...reads)))
  expect(out).toContain('line 4: process 1 read -> 1')
})

test('a stale read violates linearizability only', async () => {
  for (const consistency of ['sequential', 'causal', 'read-your-writes']) {
    expect((await runCommand('check', stale, '--consistency', consistency)).code).toBe(0)
  }
})

test('a Jepsen EDN history requires a model', async () => {
  expect((await runCommand('check', edn, '--model', 'cas-register')).code).toBe(1)
})

test('the JSON output has a verdict with evidence for each file', async () => {
  const { out } = await runCommand('check', good, stale, '--json')
  expect(JSON.parse(out)).toMatchObject([
    { file: good, consistency: 'linearizable', type: 'holds' },
    { file: stale, type: 'violated', evidence: { inexplicable: { f: 'read' } } },
  ])
})

const txn = (process: number, ...value: readonly unknown[]) => [
  { process, type: 'invoke', f: 'txn', value },
  { process, type: 'ok', f: 'txn', value },
]
const lists = (...events: readonly object[]): string =>
  [{ history: 1, model: 'list-append' }, ...events].map(event => JSON.stringify(event)).join('\n')
const outdated = files.write(
  'outdated.jsonl',
  lists(...txn(0, ['append', 'x', 1]), ...txn(1, ['append', 'x', 2]), ...txn(2, ['r', 'x', [1]])),
)

test('transactions are checked against the given isolation level, by default the strictest', async () => {
  const seen = files.write('seen.jsonl', lists(...txn(0, ['append', 'x', 1]), ...txn(1, ['r', 'x', [1]])))
  expect(await runCommand('check', seen)).toEqual({ code: 0, out: `${seen}: holds\n`, err: '' })
  const { code, out } = await runCommand('check', outdated)
  expect({ code, out }).toEqual({ code: 1, out: expect.stringContaining('line 6 did not see the 2') })
  expect((await runCommand('check', outdated, '--consistency', 'serializable')).code).toBe(0)
})

test('accepts keyword operations in an Elle EDN history', async () => {
  const text =
    '{:process 0 :type :invoke :f :txn :value [[:append 3 1] [:r 3 nil]]}\n' +
    '{:process 0 :type :ok :f :txn :value [[:append 3 1] [:r 3 [2]]]}\n'
  const { code, out } = await runCommand('check', files.write('elle.edn', text), '--model', 'list-append')
  expect({ code, out }).toEqual({ code: 1, out: expect.stringContaining('violated, internal: line 2 read [2] from 3') })
})

test('rejects invalid UTF-8 with its line number', async () => {
  const bytes = Buffer.from(history(...write, ...read(1)).replaceAll('1}', '"\u00ff"}'), 'latin1')
  const { code, err } = await runCommand('check', files.write('latin.jsonl', bytes))
  expect({ code, err }).toEqual({
    code: 2,
    err: expect.stringMatching(/^FILE: cannot read '.*': line 2 is not UTF-8\n$/),
  })
})

test('names an operation that the model does not support', async () => {
  const { code, err } = await runCommand('check', good, '--consistency', 'serializable')
  expect({ code, err }).toEqual({ code: 2, err: expect.stringContaining('--consistency: expected linearizable or') })
  const steps = files.write('steps.jsonl', lists({ process: 0, type: 'invoke', f: 'txn', value: [['r']] }))
  expect((await runCommand('check', steps)).err).toContain('line 2: key: expected a whole number or text, got nothing')
  expect((await runCommand('check', outdated, '--consistency', 'causal')).code).toBe(2)
})

test('a check that runs out of time is undecided', async () => {
  const clients = Array.from({ length: 400 }, (_, process) => [
    { process, type: 'invoke', f: 'cas', value: [process % 7, (process * 3) % 7] },
    { process, type: 'info', f: 'cas', value: [process % 7, (process * 3) % 7] },
  ])
  const reads = Array.from({ length: 2_000 }, (_, index) => [
    { process: 1_000 + index, type: 'invoke', f: 'cas', value: [index % 5, (index * 2) % 5] },
  ])
  const ends = reads.map(([asked]) => ({ ...asked, type: 'ok' }))
  const hard = files.write('hard.jsonl', history(...clients.flat(), ...reads.flat(), ...ends))
  const { code, out } = await runCommand('check', hard, '--time-limit', '1ms')
  expect({ code, out }).toEqual({ code: 3, out: expect.stringContaining('unknown, the time limit was reached') })
})
