// Only one process can use an always-on peer's directory.

import { mkdirSync, readdirSync } from 'node:fs'
import { expect, it } from 'vitest'
import { lockDirectory } from '../../../../src/server/peer/directory-lock.ts'
import { temporaryFolder } from '../../cli/run-command.ts'

const files = temporaryFolder()

it.each([
  ['short', ''],
  ['long', 'x'.repeat(150)],
])('a directory with a %s path has one holder at a time', async (_, suffix) => {
  const path = files.path(`locked${suffix}`)
  mkdirSync(path)
  const racers = (await Promise.all([1, 2, 3].map(() => lockDirectory(path)))).filter(release => release !== null)
  expect(racers.length).toBeLessThanOrEqual(1)
  await racers[0]?.()
  const release = await lockDirectory(path)
  expect(await lockDirectory(path)).toBeNull()
  await release!()
  expect(readdirSync(path)).toEqual([])
})
