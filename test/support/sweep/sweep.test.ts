// A sweep reports a failure through its exit code and prints the seed. These tests run small sweeps of the ping lab.

// @module-tag full

import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { describe, expect, test } from 'vitest'
import { runSweepTask } from './task.ts'

const run = promisify(execFile)
const root = join(import.meta.dirname, '../../..')

describe('a sweep', { timeout: 60_000 }, () => {
  test('prints the kill table and succeeds if no property is violated', async () => {
    const { stdout } = await sweep('ping', '20')
    expect(stdout).toContain('20 seeds of ping with random faults: nothing broke')
    expect(stdout).toMatch(/^takesOldAnswers +fresh-responses +\d+ +A node accepts a pong from any earlier round/m)
    expect(stdout).toMatch(/^neverSuspects +eventually-perfect +\d+ /m)
  })

  test('compares the linearizability checker with exhaustive search', async () => {
    const { stdout } = await sweep('histories', '20')
    expect(stdout).toContain('20 histories of each kind: nothing broke')
  })

  test.each([
    [['pong'], 'lab: expected one of'],
    [['ping', 'many'], "seeds: expected a whole number of at least 1, got 'many'"],
  ])('with %j names the invalid argument', async (words, problem) => {
    await expect(sweep(...words)).rejects.toMatchObject({ code: 2, stderr: expect.stringContaining(problem) })
  })

  test('runs random faults, and searches for a seed that detects a mutant', async () => {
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
