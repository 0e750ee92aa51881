// Goal: a sweep that finds something says so with its seed, and by its exit code. Method: small sweeps of ping.

import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { describe, expect, test } from 'vitest'
import { runSweepTask } from './task.ts'

const run = promisify(execFile)
const root = join(import.meta.dirname, '../../..')

describe('a sweep', { tags: ['ci'], timeout: 60_000 }, () => {
  test('prints the kill table and ends well where nothing breaks', async () => {
    const { stdout } = await sweep('ping', '20')
    expect(stdout).toContain('20 seeds of ping with random faults: nothing broke')
    expect(stdout).toMatch(/^takesOldAnswers +fresh-responses +\d+ +A node accepts a pong from any earlier round/m)
    expect(stdout).toMatch(/^neverSuspects +eventually-perfect +\d+ /m)
  })

  test('judges histories beside trying every order', async () => {
    const { stdout } = await sweep('histories', '20')
    expect(stdout).toContain('20 histories of each kind: nothing broke')
  })

  test.each([
    [['pong'], 'lab: expected one of'],
    [['ping', 'many'], "seeds: expected a whole number of at least 1, got 'many'"],
  ])('of %j names the argument that is wrong', async (words, problem) => {
    await expect(sweep(...words)).rejects.toMatchObject({ code: 2, stderr: expect.stringContaining(problem) })
  })

  test('runs random faults, and searches a seed that detects a mutant', async () => {
    expect(await runSweepTask({ type: 'random-faults', lab: 'ping', from: 1, to: 3 })).toEqual({
      type: 'random-faults',
      failures: [],
    })
    expect(await runSweepTask({ type: 'hunt', lab: 'ping', mutant: 'forgetsItsRound' })).toMatchObject({
      seed: expect.any(Number),
    })
  })
})

function sweep(...words: readonly string[]) {
  return run(process.execPath, [join(root, 'node_modules/tsx/dist/cli.mjs'), 'test/support/sweep/main.ts', ...words], {
    cwd: root,
  })
}
