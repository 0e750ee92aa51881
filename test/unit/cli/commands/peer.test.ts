// The `tabswarm peer` command refuses a link or an option that cannot work, before it touches the data directory.

import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { runCommand, temporaryFolder } from '../run-command.ts'

const files = temporaryFolder()
const data = ['--data', files.path('peer')]
const link = 'http://127.0.0.1:1/#room=team&site=notes'

test.each([
  ['no directory', [link], /^--data: expected/],
  ['a room name', ['team', ...data], /^LINK: This is not a room link/],
  ['a link without a relay', [link, ...data], /^LINK: The link names no relay/],
  ['a missing password', [`${link}&relay=/relay&protected=1`, ...data], /^LINK: .* Set TABSWARM_PASSWORD/],
  ['invalid permits', [link, ...data, '--permits', files.write('permits.json', '[{}]')], /^--permits: expected/],
])('refuses %s', async (_, args, message) => {
  expect(await runCommand('peer', ...args)).toEqual({ code: 2, out: '', err: expect.stringMatching(message) })
  expect(existsSync(files.path('peer'))).toBe(false)
})
