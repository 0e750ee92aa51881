// Checks that the exploration finds the shortest counterexample and reports its bounds. The tests use ping and its
// mutants.

import { expect, test } from 'vitest'
import { runCommand } from '../run-command.ts'

test('the shortest counterexample of a mutant is found and printed', async () => {
  const { code, out } = await runCommand(
    'explore',
    'ping',
    '--nodes',
    '2',
    '--depth',
    '6',
    '--mutant',
    'takesOldAnswers',
  )
  expect(code).toBe(1)
  const lines = out.trimEnd().split('\n')
  expect(lines).toHaveLength(7)
  expect(lines[5]).toBe('[fresh-responses] n1 accepted a pong for round 1 during round 2')
  expect(lines[6]).toMatch(/^violated: \d+ states up to permutations of the nodes, \d+ steps between them$/)
})

test('finds a crash-dependent mutant when crashes are allowed', async () => {
  const typed = ['explore', 'ping', '--nodes', '2', '--depth', '6', '--mutant', 'forgetsItsRound']
  expect((await runCommand(...typed)).code).toBe(0)
  const { code, out } = await runCommand(...typed, '--crashes', '1', '--json')
  expect(code).toBe(1)
  expect(JSON.parse(out)).toMatchObject({ verdict: { type: 'violated', property: 'unique-rounds' }, depthAsked: 6 })
})

test('reaching the depth limit without a violation exits with 0', async () => {
  const { code, out } = await runCommand('explore', 'ping', '--nodes', '2', '--depth', '4')
  expect(code).toBe(0)
  expect(out).toMatch(
    /^nothing found: \d+ states up to permutations of the nodes, \d+ steps between them; the search ended at the depth it was given\nnot checked: false-positive; what properties say of the operations of clients, such as linearizability\n$/,
  )
})

test.each([
  ['--states', '100', 'there were too many states'],
  ['--time-limit', '1ms', 'the time was over'],
])('a search stopped by %s is undecided', async (option, value, why) => {
  const { code, out } = await runCommand('explore', 'ping', '--depth', '30', option, value)
  expect(code).toBe(3)
  expect(out).toContain(why)
})
