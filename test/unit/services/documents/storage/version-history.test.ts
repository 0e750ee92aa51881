// Named versions of a document: saving, reading, and restoring them by a shared edit.

import { describe, expect, it } from 'vitest'
import { Map as YMap } from 'yjs'
import { openDocument } from '../../../../../src/services/documents/open-document.ts'
import { versionNameLengthMax, versionsMax } from '../../../../../src/services/documents/storage/version-history.ts'
import { eventually } from '../../../network/eventually.ts'
import { beforeWrites, memoryDisk } from '../../../storage/test-storage.ts'
import { encodedStateOf, InMemoryRooms, insertText, textOf } from '../in-memory-rooms.ts'

const openUnshared = (database = memoryDisk()) => openDocument(null, 'notes', { storage: database })

describe('a version', () => {
  it('can be read after a reload, without changing the document', async () => {
    const database = memoryDisk()
    const document = openUnshared(database)
    document.doc.getText('text').insert(0, 'first')
    const { id } = await document.versions.save('before lunch')
    document.doc.getText('text').insert(5, ' and second')
    const again = openUnshared(database)
    expect(await again.versions.list()).toMatchObject([{ id, name: 'before lunch', kind: 'saved' }])
    expect((await again.versions.read(id)).getText('text').toString()).toBe('first')
    await again.versions.remove(id)
    expect(await again.versions.list()).toEqual([])
    await expect(again.versions.read(id)).rejects.toThrow(`id: expected the id of a stored version, got ${id}`)
  })
  it('is subject to limits on name length and version count', async () => {
    const document = openUnshared()
    await expect(document.versions.save('x'.repeat(versionNameLengthMax + 1))).rejects.toThrow(
      'name: expected at most 200',
    )
    for (let count = 0; count < versionsMax; count++) await document.versions.save(`${count}`)
    await expect(document.versions.save('one more')).rejects.toThrow('versions: expected at most 100')
  })
  it('that was saved automatically is removed when the limit is reached', async () => {
    const document = openUnshared()
    const { id } = await document.versions.save('first')
    for (let count = 0; count < versionsMax + 5; count++) await document.versions.restore(id)
    expect(await document.versions.list()).toHaveLength(versionsMax)
    await document.versions.save('second')
    const versions = await document.versions.list()
    expect(versions).toHaveLength(versionsMax)
    expect(versions.filter(({ kind }) => kind === 'saved').map(({ name }) => name)).toEqual(['first', 'second'])
  })
})

describe('restoring a version', () => {
  it('reverts insertions and deletions in all types', async () => {
    const document = openUnshared()
    const { doc, versions } = document
    const nested = new YMap()
    doc.getText('text').insert(0, 'the old text')
    doc.getMap('map').set('nested', nested)
    nested.set('deep', 1)
    doc.getArray('list').push(['a', 'b'])
    const { id } = await versions.save('old')
    doc.getText('text').delete(4, 3)
    doc.getText('text').insert(4, 'new')
    doc.getMap('map').delete('nested')
    doc.getMap('map').set('other', true)
    doc.getArray('list').delete(0, 1)
    doc.getText('later').insert(0, 'a text that was not there')
    await versions.restore(id)
    expect(doc.getText('text').toString()).toBe('the old text')
    expect(doc.getMap('map').toJSON()).toEqual({ nested: { deep: 1 } })
    expect(doc.getArray('list').toJSON()).toEqual(['a', 'b'])
    expect(doc.getText('later').toString()).toBe('')
  })
  it('saves the replaced state, so that it can be restored', async () => {
    const document = openUnshared()
    document.doc.getText('text').insert(0, 'old')
    const { id } = await document.versions.save('old')
    document.doc.getText('text').insert(3, ' and new')
    await document.versions.restore(id)
    expect(document.doc.getText('text').toString()).toBe('old')
    const replaced = (await document.versions.list()).find(({ kind }) => kind === 'replaced')!
    expect(replaced.name).toBe('old')
    await document.versions.restore(replaced.id)
    expect(document.doc.getText('text').toString()).toBe('old and new')
  })
  it('is an edit that peers receive, and preserves their concurrent edits', async () => {
    const rooms = new InMemoryRooms()
    const database = memoryDisk()
    let hasStarted = false
    const hasArrived = () => eventually(() => textOf(ann)).toContain('BOB ')
    let versionCount = 0
    const slowDisk = beforeWrites(database, async table => {
      if (!table.endsWith('/versions') || ++versionCount === 1) return
      hasStarted = true
      await hasArrived()
    })
    const [ann, bob] = [rooms.join('ann', { storage: slowDisk }), rooms.join('bob')]
    insertText(ann, 'old')
    const { id } = await ann.document.versions.save('old')
    insertText(ann, ' and new', 3)
    await eventually(() => textOf(bob)).toBe('old and new')
    const restoring = ann.document.versions.restore(id)
    await eventually(() => hasStarted).toBe(true) // and waits for the store
    insertText(bob, 'BOB ')
    await restoring
    await eventually(() => [textOf(ann), textOf(bob)]).toEqual(['BOB old', 'BOB old'])
    expect(encodedStateOf(ann.document.doc)).toBe(encodedStateOf(bob.document.doc))
  })
  it('saved by another tab adds the edits that this tab lacks', async () => {
    const database = memoryDisk()
    const [one, other] = [openUnshared(database), openUnshared(database)]
    await Promise.all([one.loaded, other.loaded])
    one.doc.getText('text').insert(0, 'essay')
    const { id } = await one.versions.save('essay')
    other.doc.getText('text').insert(0, 'other')
    await other.versions.restore(id)
    expect(other.doc.getText('text').toString()).toBe('essay')
  })
  it('changes nothing if the version does not exist', async () => {
    const document = openUnshared()
    document.doc.getText('text').insert(0, 'text')
    await expect(document.versions.restore(77)).rejects.toThrow('id: expected the id of a stored version, got 77')
    expect(await document.versions.list()).toEqual([])
    expect(document.doc.getText('text').toString()).toBe('text')
  })
})
