// Edits travel in links and are saved in the browser. A link is untrusted, and must never overwrite saved work.

import { deflateRawSync } from 'node:zlib'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { Draft } from '../../../../demo/playground/draft.ts'
import { editsInFragment, fragmentOf, unpackedLengthMax } from '../../../../demo/playground/edits.ts'
import { openSavedEdits } from '../../../../demo/playground/saved-edits.ts'
import { type KeyValueStorage, StorageError } from '../../../../src/storage/storage.ts'
import { beforeWrites, memoryDisk, stubWebStorage } from '../../storage/test-storage.ts'

const pack = (text: string): string => deflateRawSync(text).toString('base64url')

let disk: KeyValueStorage
let saved: ReturnType<typeof openSavedEdits>

beforeEach(() => {
  stubWebStorage('sessionStorage')
  disk = memoryDisk()
  saved = openSavedEdits(async () => disk)
})
afterEach(() => void vi.unstubAllGlobals())

const raft = 'protocol=raft'
const [mine, theirs] = [{ 'raft/lab.ts': '// mine' }, { 'raft/lab.ts': '// theirs' }]
const savedEdits = async (id: string) => (await Draft.open(saved, id, null)).edits

test('edits survive a round trip through a link', async () => {
  const edits = { 'raft/log.ts': "const greeting = '¿Qué tal? 👋'\n".repeat(50), 'shared/a.ts': '' }
  const fragment = await fragmentOf(edits)
  expect(fragment).toMatch(/^#edits=[\w-]{1,200}$/)
  expect(await editsInFragment(fragment)).toEqual(edits)
  expect(await editsInFragment(await fragmentOf({}))).toBeNull()
})

test('a truncated, empty, oversized or ill-formed link is rejected', async () => {
  const packed = [pack('const some = "code"').slice(0, 9), '', '???', pack('!'.repeat(unpackedLengthMax + 1))]
  for (const code of packed) expect(await editsInFragment(`#code=${code}`), code).toBe('malformed')
  for (const json of ['{', '[]', '{"a.ts":1}', '{"../protocol.ts":""}', '{"__proto__":""}'])
    expect(await editsInFragment(`#edits=${pack(json)}`), json).toBe('malformed')
  expect(await editsInFragment(`#code=${pack('!'.repeat(unpackedLengthMax))}`)).not.toBe('malformed')
})

test('links from the single-file playground are still readable', async () => {
  expect(await editsInFragment(`#code=${pack('// old')}`)).toEqual({ 'protocol.ts': '// old' })
})

test('edits are saved per project, and a new tab finds them', async () => {
  const draft = await Draft.open(saved, raft, null)
  draft.update(mine)
  await saved.flush()
  stubWebStorage('sessionStorage')
  saved = openSavedEdits(async () => disk)
  expect([await savedEdits(raft), await savedEdits('starter=raft')]).toEqual([mine, {}])
  expect(await Draft.open(saved, raft, mine)).toMatchObject({ isUntrusted: false, hasConflict: false })
})

test('code from a link is saved only after the reader edits it', async () => {
  const draft = await Draft.open(saved, raft, theirs)
  expect([draft.isUntrusted, await savedEdits(raft)]).toEqual([true, {}])
  draft.update(mine)
  expect([draft.isUntrusted, await savedEdits(raft)]).toEqual([false, mine])
})

test('code from a link replaces saved edits only on request', async () => {
  const earlier = await Draft.open(saved, raft, null)
  earlier.update(mine)
  const draft = await Draft.open(saved, raft, theirs)
  const changed = { 'raft/lab.ts': '// theirs, changed' }
  draft.update(changed)
  expect([draft.isSaved, await savedEdits(raft)]).toEqual([false, mine])
  draft.replaceSaved()
  expect([draft.isSaved, await savedEdits(raft)]).toEqual([true, changed])
})

test('a full disk is reported, and editing still works', async () => {
  disk = beforeWrites(disk, () => Promise.reject(new StorageError('full', 'no space')))
  const draft = await Draft.open(saved, raft, null)
  draft.update(mine)
  await saved.flush()
  expect([draft.hasSaveFailed, draft.edits]).toEqual([true, mine])
})
