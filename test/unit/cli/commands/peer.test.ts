// The `tabswarm peer` command refuses a link or an option that cannot work, before it touches the data directory.

import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { runCommand, temporaryFolder } from '../run-command.ts'

const files = temporaryFolder()
const data = ['--data', files.path('peer')]
const link = 'http://127.0.0.1:1/#room=team&site=notes'
const note = `${link}&relay=/relay&password=hunter2&secret=${'ab'.repeat(32)}`
const linksFile = files.write('links.txt', `# Agenda\r\n${note}\r\n\r\n${note.slice(0, -1)}\r\n`)

test.each([
  ['no directory', [link], /^--data: expected/],
  ['no link', data, /^LINK: expected at least one/],
  ['a room name', ['team', ...data], /^LINK: This is not a room link/],
  ['a link without a relay', [link, ...data], /^LINK: The link names no relay/],
  ['a missing password', [`${link}&relay=/relay&protected=1`, ...data], /^LINK: .* Set TABSWARM_PASSWORD/],
  ['invalid permits', [link, ...data, '--permits', files.write('permits.json', '[{}]')], /^--permits: expected/],
  ['a second link without a relay', [note, note.replace('&relay=/relay', ''), ...data], /^LINK 2: .* no relay/],
  ['a truncated key in a file', ['--links', linksFile, ...data], /links\.txt:4: The key in the link is damaged/],
  ['a link in place of a file', ['--links', note, ...data], /^--links: expected a file/],
  ['two passwords for one room', [note, note.replace('hunter2', 'hunter3'), ...data], /^LINK 2: .* another password/],
  ['a damaged owner', [note, `${note}&owner=x`, ...data], /^LINK 2: owner: expected/],
])('refuses %s', async (_, args, message) => {
  const result = await runCommand('peer', ...args)
  expect(result).toEqual({ code: 2, out: '', err: expect.stringMatching(message) })
  expect(result.err).not.toMatch(/hunter|abab/)
  expect(existsSync(files.path('peer'))).toBe(false)
})
