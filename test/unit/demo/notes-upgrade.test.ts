// Notes opens the Chromium profiles that were recorded from earlier releases.

import { beforeEach, describe, expect, test } from 'vitest'
import type { Doc } from 'yjs'
import { displayedTitle, markdownOf } from '../../../demo/notes/content.ts'
import { copyEarlierDocuments } from '../../../demo/notes/earlier-documents.ts'
import { type Note, NoteLibrary, readSaved, storageKeyOf } from '../../../demo/notes/library.ts'
import manifest from '../../../package.json' with { type: 'json' }
import { english } from '../../../src/locales/translator.ts'
import { openDocument } from '../../../src/services/documents/open-document.ts'
import { type KeyValueStorage, StorageError } from '../../../src/storage/storage.ts'
import { restoreProfile } from '../storage/browser-profile.ts'
import { openTab } from '../storage/old-browser.ts'
import { recordedProfile, recordedProfileNames } from '../storage/recorded-profiles.ts'
import { beforeWrites, stubBrowserProfile } from '../storage/test-storage.ts'

async function visitNotes(storage?: KeyValueStorage): Promise<NoteLibrary> {
  const library = new NoteLibrary(storage ?? (await openTab()))
  await library.refresh()
  await copyEarlierDocuments(library)
  await library.refresh()
  expect(library.loadError).toBeNull()
  return library
}

const titlesIn = ({ notes }: NoteLibrary) => notes.map(note => displayedTitle(note, english)).sort()

async function readNote({ storage }: NoteLibrary, note: Note) {
  const document = openDocument(null, note.id, { storage, storageKey: storageKeyOf(note.id) })
  await document.loaded
  const contentOf = (doc: Doc) => markdownOf(note.kind, doc, english)
  const versions = []
  for (const { id, name } of await document.versions.list())
    if (name !== '') versions.push({ name, content: contentOf(await document.versions.read(id)) })
  const content = contentOf(document.doc)
  await document.close()
  return { kind: note.kind, title: displayedTitle(note, english), access: note.access, content, versions }
}

beforeEach(stubBrowserProfile)

test('the current release has a profile, which `npm run record-profile` records', () => {
  expect(recordedProfileNames().map(name => name.replace(/-[0-9a-f]{8}$/, ''))).toContain(manifest.version)
})

describe.each(recordedProfileNames())('the profile %s', name => {
  const profile = recordedProfile(name)
  const titles = profile.notes.map(({ title }) => title).sort()
  beforeEach(() => restoreProfile(profile))

  test('has each of its notes once, with its content and its named versions', async () => {
    const library = await visitNotes()
    expect(titlesIn(library)).toEqual(titles)
    const notes = await Promise.all(library.notes.map(note => readNote(library, note)))
    for (const { kind, title, content: line, version } of profile.notes) {
      const content = expect.stringContaining(line)
      const versions = version === undefined ? [] : [{ name: version, content }]
      expect(notes).toContainEqual({ kind, title, access: null, content, versions })
    }
  })

  test('has the same notes if two tabs open it at once', async () => {
    await Promise.all([visitNotes(), visitNotes()])
    expect(titlesIn(await visitNotes())).toEqual(titles)
  })

  test('never gets back the notes that the user deletes', async () => {
    const library = await visitNotes()
    for (const { id } of library.notes) await library.purge(id)
    expect(titlesIn(await visitNotes())).toEqual([])
  })
})

describe.each(['0.1.0-9b8f9dc2', '9b8f9dc2-then-a4aae48c'])('the documents in the profile %s', name => {
  const profile = recordedProfile(name)
  const titles = profile.notes.map(({ title }) => title).sort()
  beforeEach(() => restoreProfile(profile))

  test('become notes on a later visit if the disk fills up after they have been migrated', async () => {
    const full = beforeWrites(await openTab(), () => Promise.reject(new StorageError('full', 'No space.')))
    await expect(visitNotes(full)).rejects.toThrow('No space.')
    expect(titlesIn(await visitNotes())).toEqual(titles)
  })

  test('stay independent of an embedded editor that has opened one first', async () => {
    const embedded = openDocument(null, 'notes', { storage: await openTab() })
    await embedded.loaded
    const library = await visitNotes()
    expect(titlesIn(library)).toEqual(titles)
    embedded.doc.getText('text').insert(0, 'Embedded ')
    await embedded.close()
    const texts = await Promise.all(library.notes.map(({ id }) => readSaved(library.storeOf(id))))
    expect(texts.map(({ doc }) => `${doc.getText('text')}`)).toContain('# Essay\n\nQuorums overlap.')

    for (const { id } of library.notes) await library.purge(id)
    const reopened = openDocument(null, 'notes', { storage: await openTab() })
    await reopened.loaded
    expect(`${reopened.doc.getText('text')}`).toBe('Embedded # Essay\n\nQuorums overlap.')
    await reopened.close()
  })
})
