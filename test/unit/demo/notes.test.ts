// The parts of Notes that need no browser: links, titles, the library, search, imports and backups.

import { readFileSync } from 'node:fs'
import { unzipSync, zipSync } from 'fflate'
import { describe, expect, test, vi } from 'vitest'
import { linkTo, type NoteAccess, newAccess, parseNoteLink } from '../../../demo/notes/access.ts'
import { titleOfMarkdown } from '../../../demo/notes/content.ts'
import { backUp, importFile, type Job, markdownBytesMax } from '../../../demo/notes/files.ts'
import { NoteLibrary, notesTable, readSaved, storageKeyOf, trashMs } from '../../../demo/notes/library.ts'
import { NoteSearch } from '../../../demo/notes/search.ts'
import { fromHex } from '../../../src/engine/core/bytes.ts'
import { english } from '../../../src/locales/translator.ts'
import { parseRoomLink } from '../../../src/network/room/link.ts'
import { openDocument } from '../../../src/services/documents/open-document.ts'
import type { SharedDocument } from '../../../src/services/documents/public-types.ts'
import { StorageError } from '../../../src/storage/storage.ts'
import { eventually } from '../network/eventually.ts'
import { beforeWrites, memoryDisk } from '../storage/test-storage.ts'

vi.mock('../../../src/network/discovery/site.ts', () => ({ siteOfPage: () => 'site', relaysOfPage: () => ['/relay'] }))
vi.stubGlobal('location', new URL('https://notes.example/demo/notes.html'))

async function edit(library: NoteLibrary, id: string, change: (document: SharedDocument) => unknown): Promise<void> {
  const document = openDocument(null, id, { storage: library.storage, storageKey: storageKeyOf(id) })
  await document.loaded
  await change(document)
  await document.close()
}

async function write(library: NoteLibrary, text: string, access: NoteAccess | null = null): Promise<string> {
  const { id } = await library.create('text', access)
  await edit(library, id, ({ doc }) => doc.getText('text').insert(0, text))
  await library.summarize(id, { title: titleOfMarkdown(text) })
  return id
}

const textOf = async (library: NoteLibrary, id: string) =>
  `${(await readSaved(library.storeOf(id))).doc.getText('text')}`

async function reloaded({ storage }: NoteLibrary): Promise<NoteLibrary> {
  const library = new NoteLibrary(storage)
  await library.refresh()
  return library
}

/** Every table with its entries. */
const dumpOf = async ({ storage }: NoteLibrary) =>
  await Promise.all((await storage.tables('')).map(async table => [table, await storage.read(table)]))

function libraryWithQuota() {
  const quota = { writesLeft: Number.POSITIVE_INFINITY }
  const storage = beforeWrites(memoryDisk(), (_, changes) => {
    // A full disk still allows deletions.
    if (changes.some(change => 'key' in change) && quota.writesLeft-- <= 0) throw new StorageError('full', 'no space')
  })
  return { library: new NoteLibrary(storage), quota }
}

test.each([
  ['intro\n\n## The **first** [heading](https://example.org) ##\n# Second', 'The first heading'],
  ['```sh\n# a comment\n```\n# After the code', 'After the code'],
  ['\n- [ ] buy milk_and_eggs\nmore', 'buy milk_and_eggs'],
  ['#\n', ''],
])('the title of %j is %j', (markdown, title) => {
  expect(titleOfMarkdown(markdown)).toBe(title)
})

describe('a link', () => {
  const access = newAccess()

  test('for editing restores the whole access, and one for viewing lacks the secret key', () => {
    expect(parseNoteLink(linkTo('board', access, 'edit'))).toMatchObject({ kind: 'board', access })
    const viewLink = linkTo('text', access, 'view')
    expect(viewLink).not.toContain(access.secret)
    expect(parseNoteLink(viewLink)).toMatchObject({ kind: 'text', access: { ...access, secret: '' } })
  })

  test.each(['edit', 'view'] as const)('to %s is rejected wherever it is cut short', right => {
    const link = linkTo('text', access, right)
    for (let length = link.indexOf('room=') + 6; length < link.length; length++)
      expect(() => parseNoteLink(link.slice(0, length)), link.slice(0, length)).toThrow(/link/)
  })

  test('to a new note has a room key and no password', () => {
    expect(parseRoomLink(linkTo('text', access, 'view'))).toMatchObject({ key: access.roomKey, hasPassword: false })
  })

  test('with someone else’s secret key is rejected', () => {
    expect(() => parseNoteLink(`${linkTo('text', access, 'view')}&secret=${newAccess().secret}`)).toThrow(/link/)
  })

  test('can add write permission to its note, but never takes it away', async () => {
    const library = new NoteLibrary(memoryDisk())
    const viewing = { ...access, secret: '' }
    const { id } = await library.follow('text', viewing)
    expect(await library.follow('text', access)).toMatchObject({ id, access })
    expect(await library.follow('text', viewing)).toMatchObject({ id, access })
  })

  test('that names a private note’s document, or a shared note’s room, gets an empty note of its own', async () => {
    const library = new NoteLibrary(memoryDisk())
    const privateId = await write(library, 'private')
    await write(library, 'shared', access)
    const before = library.notes
    for (const forged of [
      { ...newAccess(), document: storageKeyOf(privateId) },
      { ...access, roomKey: newAccess().roomKey },
      { ...access, roomKey: '', password: access.roomKey },
    ]) {
      const { id } = await library.follow('text', forged)
      expect(await textOf(library, id)).toBe('')
    }
    expect(before.map(({ id }) => library.get(id))).toEqual(before)
  })
})

// The release before room keys recorded this file. Never rewrite it.
describe('a note that was shared with a password', () => {
  const old: { id: string; link: string; entries: Record<string, string>; backup: string } = JSON.parse(
    readFileSync(`${import.meta.dirname}/note-with-password.json`, 'utf8'),
  )
  const linkOf = (library: NoteLibrary) => linkTo('text', library.get(old.id)!.access!, 'edit')

  test('keeps its link, which still leads to it after it is saved again', async () => {
    const storage = memoryDisk()
    const entries = Object.entries(old.entries).map(([key, hex]) => ({ key, value: fromHex(hex) }))
    await storage.write(notesTable, entries)
    const library = await reloaded(new NoteLibrary(storage))
    expect(linkOf(library)).toBe(old.link)
    await library.change(old.id, { deletedMs: null })
    expect(await (await reloaded(library)).follow('text', parseNoteLink(old.link)!.access)).toMatchObject({
      id: old.id,
      title: 'Agenda',
    })
  })

  test('is restored from its backup with the same link', async () => {
    const library = new NoteLibrary(memoryDisk())
    const job = { library, openDocOf: () => undefined, signal: new AbortController().signal, onProgress() {} }
    await importFile(new File([fromHex(old.backup) as BlobPart], 'notes.zip'), job)
    expect([await textOf(library, old.id), linkOf(library)]).toEqual(['# Agenda', old.link])
  })
})

describe('the library', () => {
  test('keeps a replaced link when a tab that missed the change edits or deletes the note', async () => {
    const library = new NoteLibrary(memoryDisk())
    const id = await write(library, 'text', newAccess())
    const stale = await reloaded(library)
    const access = newAccess()
    await library.change(id, { access })
    await stale.summarize(id, { title: 'new title' })
    await stale.change(id, { deletedMs: 1 })
    expect((await reloaded(library)).get(id)).toMatchObject({ access, title: 'new title' })
  })

  test('removes a deleted note and its history after 30 days', async () => {
    const library = new NoteLibrary(memoryDisk())
    const [old, recent] = [await write(library, 'old'), await write(library, 'recent')]
    await edit(library, old, ({ versions }) => versions.save('version'))
    await library.change(old, { deletedMs: Date.now() - trashMs - 1 })
    await library.change(recent, { deletedMs: Date.now() - trashMs + 60_000 })
    await library.purgeExpired()
    expect((await reloaded(library)).notes.map(({ id }) => id)).toEqual([recent])
    expect(JSON.stringify(await dumpOf(library))).not.toContain(old)
  })

  test('reports a note that it cannot read, and lists the others', async () => {
    const library = new NoteLibrary(memoryDisk())
    const [damaged, intact] = [await write(library, 'one'), await write(library, 'two')]
    await library.storage.write(notesTable, [{ key: `settings ${damaged}`, value: Uint8Array.of(99) }])
    await library.refresh()
    expect([library.loadError?.code, library.notes.map(({ id }) => id)]).toEqual(['newer', [intact]])
  })

  test('on a full disk, refuses to share, and saves a new note once there is space', async () => {
    const { library, quota } = libraryWithQuota()
    quota.writesLeft = 0
    const { id } = await library.create('text')
    await expect(library.change(id, { access: newAccess() })).rejects.toThrow('no space')
    quota.writesLeft = 1
    await library.summarize(id, { title: 'kept' })
    expect((await reloaded(library)).notes).toMatchObject([{ id, title: 'kept', access: null }])
  })
})

test('a search finds every word in any title or text, ignoring case and accents', async () => {
  const library = new NoteLibrary(memoryDisk())
  await write(library, '# Reunión\n\n- [ ] Test the QUÓRUM')
  await write(library, '# Reading list\n\nquorum systems')
  const search = new NoteSearch(library, () => {})
  const find = (query: string) => search.find(query, library.notes, english)
  await eventually(() => find('quorum').isComplete).toBe(true)
  expect(find('quorum').matches).toHaveLength(2)
  expect(find('reunion quorum').matches).toMatchObject([{ note: { title: 'Reunión' }, excerpt: 'Test the QUÓRUM' }])
  expect(find('paxos').matches).toEqual([])
})

describe('files', () => {
  const jobIn = (library: NoteLibrary, signal = new AbortController().signal): Job => ({
    library,
    openDocOf: () => undefined,
    signal,
    onProgress() {},
  })
  const bytesOfBackup = async (library: NoteLibrary) =>
    new Uint8Array(await (await backUp(jobIn(library), english)).file.arrayBuffer())
  const importInto = (library: NoteLibrary, bytes: Uint8Array | string, name = 'notes.zip') =>
    importFile(new File([bytes as BlobPart], name), jobIn(library))

  async function twoNotes() {
    const library = new NoteLibrary(memoryDisk())
    const access = newAccess()
    const [first, second] = [await write(library, '# Plan: A/B\n\nñ', access), await write(library, '# plan: a/b')]
    await edit(library, first, ({ versions }) => versions.save('agreed'))
    return { library, access, first, second, backup: await bytesOfBackup(library) }
  }

  test('a backup restores text, history and links on another device, and is readable without Notes', async () => {
    const { access, first, backup } = await twoNotes()
    const other = new NoteLibrary(memoryDisk())
    expect((await importInto(other, backup)).added).toHaveLength(2)
    expect((await reloaded(other)).get(first)).toMatchObject({ title: 'Plan: A/B', access })
    expect(await textOf(other, first)).toBe('# Plan: A/B\n\nñ')
    expect(await other.storeOf(first).listVersions()).toMatchObject([{ name: 'agreed' }])
    const readable = Object.entries(unzipSync(backup)).filter(([name]) => name.endsWith('.md'))
    expect(readable.map(([name]) => name.toLowerCase())).toEqual(['plan- a-b.md', 'plan- a-b (2).md'])
    expect(readable.map(([, bytes]) => new TextDecoder().decode(bytes)).sort()).toEqual([
      '# Plan: A/B\n\nñ',
      '# plan: a/b',
    ])
  })

  test('restoring never changes or shares a note that is here, and adds a differing one only once', async () => {
    const { library, first, backup } = await twoNotes()
    await library.change(first, { access: null })
    await edit(library, first, ({ doc }) => doc.getText('text').insert(0, 'secret '))
    const { added, ...counts } = await importInto(library, backup)
    expect(counts).toEqual({ presentCount: 1, copyCount: 1 })
    expect([await textOf(library, first), await textOf(library, added[0]!)]).toEqual([
      'secret # Plan: A/B\n\nñ',
      '# Plan: A/B\n\nñ',
    ])
    expect(library.notes.map(({ access }) => access)).toEqual([null, null, null])
    expect(await importInto(library, backup)).toEqual({ added: [], presentCount: 2, copyCount: 0 })
  })

  test('a backup cannot give consent to public servers', async () => {
    const [library, other] = [new NoteLibrary(memoryDisk()), new NoteLibrary(memoryDisk())]
    await write(library, 'text', { ...newAccess(), publicServers: 'allowed' })
    await importInto(other, await bytesOfBackup(library))
    expect(other.notes[0]!.access!.publicServers).toBe('ask')
  })

  test('a corrupt backup is rejected as a whole', async () => {
    const { second, backup } = await twoNotes()
    const { [`tabswarm/${second}`]: entry, ...rest } = unzipSync(backup)
    const flipped = entry!.map((byte, index) => (index === entry!.length - 8 ? byte ^ 1 : byte))
    const other = new NoteLibrary(memoryDisk())
    for (const corrupt of [
      backup.slice(0, -100),
      zipSync(rest),
      zipSync({ ...rest, [`tabswarm/${second}`]: flipped }),
      zipSync({}),
      'text',
    ])
      await expect(importInto(other, corrupt)).rejects.toMatchObject({ reason: 'damaged' })
    expect(await dumpOf(other)).toEqual([])
  })

  test('a restore that runs out of space leaves no partial note, and can be repeated', async () => {
    const { backup } = await twoNotes()
    for (let writes = 0; writes < 5; writes++) {
      const { library, quota } = libraryWithQuota()
      quota.writesLeft = writes
      await expect(importInto(library, backup)).rejects.toThrow('no space')
      const stored = (await library.storage.tables('documents/')).filter(table => !table.endsWith('/versions'))
      expect(stored).toHaveLength(library.notes.length)
      quota.writesLeft = Number.POSITIVE_INFINITY
      await importInto(library, backup)
      expect(library.notes).toHaveLength(2)
    }
  })

  test('a backup can be canceled', async () => {
    const { library } = await twoNotes()
    await expect(backUp(jobIn(library, AbortSignal.abort()), english)).rejects.toMatchObject({ name: 'AbortError' })
  })

  test('a Markdown file becomes a private note, unless it is binary or too large', async () => {
    const library = new NoteLibrary(memoryDisk())
    const { added } = await importInto(library, '\ufeff# Title\r\ntext', 'a.md')
    expect([library.notes[0]!.title, await textOf(library, added[0]!)]).toEqual(['Title', '# Title\ntext'])
    await expect(importInto(library, Uint8Array.of(0xff, 0xd8), 'a.md')).rejects.toMatchObject({ reason: 'notText' })
    await expect(importInto(library, 'a'.repeat(markdownBytesMax + 1), 'a.md')).rejects.toMatchObject({
      reason: 'tooLarge',
    })
    await importInto(library, 'a'.repeat(markdownBytesMax), 'a.md')
    expect(library.notes).toHaveLength(2)
  })
})
