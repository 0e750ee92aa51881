// Versions of a document: saving, reading and thinning them, and restoring them by a shared edit.

import { describe, expect, it } from 'vitest'
import { Map as YMap } from 'yjs'
import { openDocument } from '../../../../../src/services/documents/open-document.ts'
import type { StoredVersion } from '../../../../../src/services/documents/storage/document-store.ts'
import {
  versionNameLengthMax,
  versionsMax,
  versionsToDrop,
} from '../../../../../src/services/documents/storage/version-history.ts'
import { StorageError } from '../../../../../src/storage/storage.ts'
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
    expect(await again.versions.list()).toMatchObject([{ id, name: 'before lunch', kind: 'edit' }])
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
  it('is not saved twice for the same state, and can be named later', async () => {
    const { doc, versions } = openUnshared()
    doc.getText('text').insert(0, 'text')
    const { id } = await versions.save()
    expect(await versions.save()).toMatchObject({ id, name: '' })
    await versions.rename(id, 'draft')
    doc.getText('text').delete(0, 1)
    await versions.save()
    expect(await versions.list()).toMatchObject([{ id, name: 'draft' }, { name: '' }])
  })
  it('without a name is removed when the limit is reached', async () => {
    const { doc, versions } = openUnshared()
    doc.getText('text').insert(0, 'text')
    const { id } = await versions.save('first')
    for (let count = 0; count < versionsMax; count++) {
      doc.getText('text').insert(0, 'more')
      await versions.restore(id)
    }
    const names = (await versions.list()).map(({ name }) => name)
    expect(names[0]).toBe('first')
    expect(names.length).toBeLessThanOrEqual(1 + versionsMax)
  })
})

describe('thinning', () => {
  const [minuteMs, hourMs, dayMs] = [60_000, 3_600_000, 86_400_000]
  const versionAt = (savedMs: number, fields: Partial<StoredVersion> = {}): StoredVersion => ({
    id: savedMs,
    name: '',
    kind: 'edit',
    savedMs,
    digest: `${savedMs}`,
    stateVector: new Uint8Array(),
    deletedTotal: 0,
    deletedLength: 0,
    ...fields,
  })
  const without = (dropped: readonly StoredVersion[], versions: readonly StoredVersion[]) =>
    versions.filter(version => !dropped.includes(version))

  it('keeps recent versions close together and old ones far apart', () => {
    let kept: StoredVersion[] = []
    const endMs = 3 * dayMs
    for (let nowMs = 0; nowMs <= endMs; nowMs += minuteMs) {
      kept.push(versionAt(nowMs))
      kept = without(versionsToDrop(kept, nowMs), kept)
    }
    expect(kept.length).toBeLessThan(versionsMax)
    expect([kept[0]!.savedMs, kept.at(-1)!.savedMs]).toEqual([0, endMs])
    for (const [index, { savedMs }] of kept.slice(1).entries()) {
      const earlierMs = kept[index]!.savedMs
      expect(savedMs - earlierMs).toBeLessThanOrEqual(Math.max(minuteMs, (endMs - earlierMs) / 8))
    }
  })
  it('spares a deletion and the version before it for a month, and a named version forever', () => {
    const versions = [
      versionAt(0),
      versionAt(1000),
      versionAt(2000),
      versionAt(3000, { kind: 'deletion' }),
      versionAt(4000, { name: 'kept' }),
      versionAt(hourMs),
    ]
    const keptAt = (nowMs: number) => without(versionsToDrop(versions, nowMs), versions).map(({ savedMs }) => savedMs)
    expect(keptAt(29 * dayMs)).toEqual([0, 2000, 3000, 4000, hourMs])
    expect(keptAt(31 * dayMs)).toEqual([0, 4000, hourMs])
  })
  it('drops the second of two versions that two tabs saved of the same state', () => {
    const versions = [versionAt(0), versionAt(1000, { digest: 'same' }), versionAt(1001, { digest: 'same' })]
    expect(versionsToDrop(versions, 1001)).toEqual([versions[2]])
  })
})

describe('reverting a version', () => {
  it.each([
    ['undoes its insertions and deletions, and keeps later edits', false, 'two three four'],
    ['can bring back only what it deleted', true, 'oops two three four'],
  ])('%s', async (_, keepsInsertions, expected) => {
    const { doc, versions } = openUnshared()
    const text = doc.getText('text')
    text.insert(0, 'one two three')
    await versions.save()
    text.delete(4, 4)
    text.insert(0, 'oops ')
    const { id, deletedLength } = await versions.save()
    expect(deletedLength).toBe(4)
    text.insert(text.length, ' four')
    text.delete(5, 4)
    await versions.revert(id, { keepsInsertions })
    expect(text.toString()).toBe(expected)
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
  it('can be undone without losing what was typed afterward', async () => {
    const { doc, versions } = openUnshared()
    const text = doc.getText('text')
    text.insert(0, 'old')
    const { id } = await versions.save('old')
    text.insert(3, ' and new')
    const restored = await versions.restore(id)
    expect([text.toString(), restored.kind]).toEqual(['old', 'restore'])
    text.insert(0, 'so ')
    await versions.revert(restored.id)
    expect(text.toString()).toBe('so old and new')
  })
  it('changes nothing if the replaced state cannot be saved', async () => {
    let isFull = false
    const { doc, versions } = openUnshared(
      beforeWrites(memoryDisk(), async () => {
        if (isFull) throw new StorageError('full', 'no space')
      }),
    )
    doc.getText('text').insert(0, 'old')
    const { id } = await versions.save()
    doc.getText('text').insert(3, ' and new')
    isFull = true
    await expect(versions.restore(id)).rejects.toThrow('no space')
    expect(doc.getText('text').toString()).toBe('old and new')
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
