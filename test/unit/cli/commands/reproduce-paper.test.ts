// Checks that our measurements and their standard errors are printed next to the published figures.

import { describe, expect, test } from 'vitest'
import { means, standardErrors } from '../../../../src/cli/commands/reproduce-paper.ts'
import { runCommand } from '../run-command.ts'

test('prints measured figures next to the published ones', async () => {
  const { code, out } = await runCommand('reproduce', 'gossip/demers', '--runs', '2')
  expect(code).toBe(0)
  expect(out).toMatch(/^variant push-feedback-counter, k 3, n 1000, fanout 1; 2 runs$/m)
  expect(out).toMatch(/^ {2}residue +0\.\d+ +[\d.]+ +0\.011$/m)
})

test('the JSON output has the fields `name`, `settings`, `runs`, `ours` and `paper`', async () => {
  const { out } = await runCommand(
    'reproduce',
    'gossip/demers',
    '--runs',
    '2',
    '--set',
    'n=50',
    '--set',
    'k=1',
    '--json',
  )
  expect(JSON.parse(out)).toEqual({
    name: 'gossip/demers',
    settings: { variant: 'push-feedback-counter', k: 1, n: 50, fanout: 1 },
    runs: 2,
    ours: expect.objectContaining({ residue: expect.any(Number), traffic: expect.any(Number) }),
    paper: {},
    errors: expect.objectContaining({ residue: expect.any(Number) }),
  })
})

test('prints no figures and exits with 3 if no run is measurable', async () => {
  const typed = ['reproduce', 'raft/elections', '--set', 'down=3', '--runs', '2']
  const { code, out } = await runCommand(...typed)
  expect({ code, out }).toEqual({
    code: 3,
    out: expect.stringContaining('some run gave no measurable result'),
  })
  const { out: json } = await runCommand(...typed, '--json')
  expect(JSON.parse(json)).toMatchObject({ runs: 2, ours: {}, paper: {}, errors: {} })
})

describe('statistics', () => {
  const runs = [1, 2, 3, 4, 5, 9].map(a => ({ a }))

  test('the standard error of a mean is s / sqrt(n), and a single run has none', () => {
    expect(means(runs)).toEqual({ a: 4 })
    expect(standardErrors(runs).a).toBeCloseTo(Math.sqrt((9 + 4 + 1 + 0 + 1 + 25) / 5 / 6), 12)
    expect(standardErrors(runs.slice(0, 1))).toEqual({})
  })

  test('a figure has no mean if it is missing from any run', () => {
    const torn = [{ a: 1, b: 2 }, { a: 3 }]
    expect(means(torn)).toEqual({ a: 2 })
    expect(standardErrors(torn)).toEqual({ a: 1 })
  })
})
