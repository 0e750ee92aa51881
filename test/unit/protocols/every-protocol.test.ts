// Checks that every protocol runs the acceptance suite, by comparing its test file with the one that `npm run new`
// writes.

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { contractTestOf } from '../../../src/cli/commands/new-protocol.ts'
import { protocolNames } from '../../../src/cli/protocol-loader.ts'

test('there are protocols to test', () => {
  expect(protocolNames()).toContain('ping')
})

test.each(protocolNames())('%s has the test file that runs its acceptance suite', name => {
  const path = join(import.meta.dirname, name, 'contract.test.ts')
  expect(existsSync(path) ? readFileSync(path, 'utf8') : 'missing', path).toBe(contractTestOf(name))
})
