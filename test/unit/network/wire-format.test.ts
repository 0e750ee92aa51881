// Fails if a wire format changes while the wire version stays the same. It does not use Vitest's snapshots, so `--update`
// cannot silence it.

// @module-tag ci

import { beforeAll, expect, test } from 'vitest'
import { wireVersion } from '../../../src/network/base/versions/greeting.ts'
import { collectWireFormats } from '../../support/wire-format/collect.ts'
import {
  changedFormats,
  readSnapshot,
  reasonNotToRecord,
  type WireSnapshot,
} from '../../support/wire-format/snapshot.ts'

let current: WireSnapshot

beforeAll(async () => {
  current = { version: wireVersion, formats: await collectWireFormats() }
}, 300_000)

test('the wire formats are those recorded for this wire version', () => {
  const recorded = readSnapshot()
  expect(reasonNotToRecord(recorded, current)).toBeNull()
  expect(recorded.version, 'Run `npm run wire-format` to record the new version').toBe(wireVersion)
})

test('a change can only be recorded under a higher version', () => {
  const changed = { version: wireVersion, formats: { ...current.formats, 'services/polls.ts ballot': '0' } }
  expect(reasonNotToRecord(current, changed)).toContain('- services/polls.ts ballot')
  expect(reasonNotToRecord(current, { ...changed, version: wireVersion + 1 })).toBeNull()
  expect(reasonNotToRecord(current, { ...current, version: wireVersion - 1 })).toContain('must not go back')
})

test('notices changes to variants, limits, names and protocols, but not a renamed schema', async () => {
  const edits: Record<string, [before: string | RegExp, after: string]> = {
    'network/discovery/message-forwarder.ts': ['requestNeighbors: {},', 'requestNeighbors: {}, ping: {},'],
    'network/discovery/nostr/envelope.ts': ['messagesPerEventMax = ', 'messagesPerEventMax = 1 + '],
    'network/app/join/host-connections.ts': ["'tabswarm hosts'", "'hosts'"],
    'protocols/raft/schemas.ts': [/\bmessages: \{/, 'messages: { ping: {},'],
    'services/chat.ts': ['textOf(', 'textOf(1 + '],
    'network/discovery/encrypted.ts': [/\bencryptedMessage\b/g, 'sealedMessage'],
  }
  const files = Object.keys(edits)
  const before = await collectWireFormats(files)
  const after = await collectWireFormats(files, (file, source) =>
    edits[file] ? source.replace(...edits[file]) : source,
  )
  const changed = changedFormats({ version: 1, formats: before }, { version: 1, formats: after })
  expect([...new Set(changed.map(name => name.split(' ')[0]))]).toEqual(files.slice(0, -1))
})
