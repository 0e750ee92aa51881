// Goal: links and traces outlive the names in them. Method: each fixture is a share link and a trace of one run, saved before its
// lab's names changed. Never regenerate them.

import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { loadTraceFile } from '../../../src/cli/trace-file.ts'
import { loadLab } from '../../../src/elements/lab/protocol-loaders.ts'
import { openFromShareLink } from '../../../src/elements/lab/session/open-from-share-link-or-trace.ts'
import { withCurrentNames } from '../../../src/lab/former-names.ts'
import { parseRecordedRun } from '../../../src/lab/recorded-run.ts'
import { registerLab } from '../../../src/lab/registered-labs.ts'

const pathOf = (file: string) => fileURLToPath(new URL(`fixtures/former-names/${file}`, import.meta.url))
const read = (file: string) => readFileSync(pathOf(file), 'utf8').trim()
const requested = (request: object) => ({ action: { request } })

describe.each([
  ['leader-follower', { manualActions: [requested({ type: 'write', author: 'essays' })] }],
  ['sharding', { manualActions: [requested({ type: 'upload', key: 'photos' })] }],
  [
    'failure-models',
    {
      manualActions: [
        { action: { fault: { actions: [{ value: 'send' }] } } },
        requested({ type: 'broadcast', reason: 'siren' }),
      ],
    },
  ],
  ['search', { mutant: 'keepsNeighbors', options: { neighborCount: 1 } }],
  ['termination', { options: { method: 'naive' }, manualActions: [requested({ type: 'sendWork' })] }],
])('%s', (name, header) => {
  test('replays a trace with former names', async () => {
    expect((await parseRecordedRun(read(`${name}.jsonl`), loadLab)).header).toMatchObject(header)
  })

  test('restores the recorded run from a link with former names', async () => {
    const { run } = (await openFromShareLink(read(`${name}.txt`))).session
    const { events } = (await loadTraceFile(pathOf(`${name}.jsonl`))).trace
    expect(run.header).toMatchObject(header)
    expect(run.history.events.slice(0, events.length)).toEqual(events)
  })
})

test('renames the fields of an edited message', () => {
  const edit = { type: 'corrupt', message: { type: 'copy', essays: [] } }
  expect(withCurrentNames('leader-follower', edit).message).toEqual({ type: 'copy', entries: [] })
})

test('renames the message and the field that a Byzantine action targets, but not the text that it claims', () => {
  const claim = { type: 'claim', message: 'notes', field: 'notes.0.text', value: 'notes' }
  expect(withCurrentNames('clocks', claim)).toEqual({ ...claim, message: 'messages', field: 'messages.0.text' })
})

test('leaves everything outside a protocol’s values unchanged', () => {
  const saved = { type: 'notes', notes: 1, scenario: 'notes', walkthrough: { title: 'notes' }, mutant: 'constructor' }
  expect(withCurrentNames('clocks', saved)).toEqual(saved)
})

test('does not overflow the stack on deeply nested input', () => {
  const nested: unknown = JSON.parse('['.repeat(50_000) + ']'.repeat(50_000))
  expect(() => withCurrentNames('clocks', { options: nested, faults: nested })).not.toThrow()
})

test('keeps the names of a registered lab that replaces a built-in one', async () => {
  registerLab({ ...(await loadLab('search'))!, name: 'chord' })
  expect(withCurrentNames('chord', { mutant: 'knowsOnlyNeighbours' })).toEqual({ mutant: 'knowsOnlyNeighbours' })
})
