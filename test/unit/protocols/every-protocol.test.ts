// Runs every protocol once. The acceptance suite is too slow for `npm test`, so this only checks that each protocol has it.

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { contractTestOf } from '../../../src/cli/commands/new-protocol.ts'
import { protocolNames } from '../../../src/cli/protocol-loader.ts'
import { openingScenarioOf } from '../../../src/lab/define-lab.ts'
import { labFolders } from './all-labs.ts'
import { runAndCollectFailures } from './run-many-seeds.ts'

test('there are protocols to test', () => {
  expect(protocolNames()).toContain('ping')
})

test.each(labFolders)('$folder runs its default scenario with the declared verdicts', ({ lab }) => {
  const failures: string[] = []
  runAndCollectFailures({ lab, seed: 1, scenario: openingScenarioOf(lab).name }, failures)
  expect(failures).toEqual([])
})

test.each(protocolNames())('%s has the test file that runs its acceptance suite', name => {
  const path = join(import.meta.dirname, name, 'contract.test.ts')
  expect(existsSync(path) ? readFileSync(path, 'utf8') : 'missing', path).toBe(contractTestOf(name))
})
