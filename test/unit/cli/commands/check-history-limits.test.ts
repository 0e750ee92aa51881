// Checks that a history with too many possible orders stays within the checker's limits, in a process with a small
// heap.

// @module-tag full

import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { temporaryFolder } from '../run-command.ts'

const root = join(import.meta.dirname, '../../../..')
const files = temporaryFolder()

/** Each of eight values is changed to each other one concurrently: an Euler circuit, while the read saw another end. */
function tangled(): string {
  const values = Array.from({ length: 8 }, (_, value) => value)
  const steps = values.flatMap(from => values.filter(to => to !== from).map(to => [from, to]))
  const swaps = steps.map((value, process) => ({ process, f: 'cas', value }))
  const alone = (process: string, f: string, value: number, asked: number | null) => [
    { process, f, type: 'invoke', value: asked },
    { process, f, type: 'ok', value },
  ]
  const events = [
    ...alone('writer', 'write', 0, 0),
    ...swaps.map(one => ({ ...one, type: 'invoke' })),
    ...swaps.map(one => ({ ...one, type: 'ok' })),
    ...alone('reader', 'read', 1, null),
  ]
  return [{ history: 1, model: 'cas-register' }, ...events].map(event => JSON.stringify(event)).join('\n')
}

test('the check gives up before it exhausts a small heap', {
  timeout: 60_000,
}, async () => {
  const main = join(root, 'src/cli/main.ts')
  const typed = ['--max-old-space-size=64', '--import', 'tsx', main, 'check', files.write('tangled.jsonl', tangled())]
  const { code, out } = await new Promise<{ code: number | null; out: string }>(resolve => {
    const child = spawn(process.execPath, typed, { cwd: root })
    let out = ''
    child.stdout.on('data', chunk => (out += chunk))
    child.on('close', code => resolve({ code, out }))
  })
  expect({ code, out }).toEqual({ code: 3, out: expect.stringContaining('unknown, the memory limit was reached') })
})
