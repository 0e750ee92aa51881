// Checks that the mutation test reports correct results. The tests use all mutants of ping, and one with too few seeds.

import { expect, test } from 'vitest'
import ping from '../../../../src/protocols/ping/lab.ts'
import { runCommand } from '../run-command.ts'

test('each mutant is printed with the property that it violates and the seed that showed it', async () => {
  const { code, out } = await runCommand('mutants', 'ping')
  expect(code).toBe(0)
  for (const { name, breaks } of ping.mutants) expect(out).toMatch(new RegExp(`^ping +${name} +${breaks} +\\d+ `, 'm'))
})

test('reports a surviving mutant and exits with 1', async () => {
  const { code, out } = await runCommand('mutants', 'ping', '--seeds', '1', '--json')
  expect(code).toBe(1)
  const kills = JSON.parse(out) as { mutant: string; seed: number | null }[]
  expect(kills.find(({ mutant }) => mutant === 'takesOldAnswers')).toMatchObject({
    breaks: 'fresh-responses',
    seed: null,
  })
})
