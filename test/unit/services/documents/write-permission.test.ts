// Documents with an owner: edits are accepted only from peers that prove their write permission.

import { describe, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import {
  createWriterProof,
  documentIdOf,
  grantWriting,
  mayWrite,
  newDocumentKeys,
  PermissionError,
} from '../../../../src/services/documents/write-permission.ts'
import { eventually } from '../../network/eventually.ts'
import { InMemoryRooms, insertText, type RoomDocument, textOf } from './in-memory-rooms.ts'

const [ann, bob] = [peerId('ann'), peerId('bob')] as const
const owner = newDocumentKeys()
const writer = newDocumentKeys()
const grant = grantWriting({ name: 'notes', secretKey: owner.secretKey, writerKey: writer.publicKey })
const identity = { name: 'notes', owner: owner.publicKey }
const ownerOptions = { owner: owner.publicKey, permit: { secretKey: owner.secretKey } }
const writerOptions = { owner: owner.publicKey, permit: { secretKey: writer.secretKey, grant } }
const readerOptions = { owner: owner.publicKey }

describe('a writer proof', () => {
  const writerProof = createWriterProof(identity, ann, { secretKey: writer.secretKey, grant })
  it('is valid only for the peer for which it was created', () => {
    expect(mayWrite(identity, ann, writerProof)).toBe(true)
    expect(mayWrite(identity, bob, writerProof)).toBe(false)
    expect(mayWrite(identity, ann, null)).toBe(false)
  })
  it('is valid only for one document of one owner', () => {
    expect(mayWrite({ ...identity, name: 'other' }, ann, writerProof)).toBe(false)
    expect(mayWrite({ ...identity, owner: newDocumentKeys().publicKey }, ann, writerProof)).toBe(false)
  })
  it('is invalid if any byte was changed', () => {
    for (const field of ['writer', 'grant', 'proof'] as const) {
      const changed = writerProof[field].slice()
      changed[7]! ^= 1
      expect(mayWrite(identity, ann, { ...writerProof, [field]: changed })).toBe(false)
      expect(mayWrite(identity, ann, { ...writerProof, [field]: changed.subarray(1) })).toBe(false)
    }
  })
  it('requires a grant for everyone but the owner', () => {
    expect(mayWrite(identity, ann, createWriterProof(identity, ann, { secretKey: owner.secretKey }))).toBe(true)
    expect(() => createWriterProof(identity, ann, { secretKey: writer.secretKey })).toThrow(PermissionError)
  })
  it('is invalid if another writer signed the grant', () => {
    const friend = newDocumentKeys()
    const forged = grantWriting({ name: 'notes', secretKey: writer.secretKey, writerKey: friend.publicKey })
    expect(() => createWriterProof(identity, ann, { secretKey: friend.secretKey, grant: forged })).toThrow(
      'that the owner signed',
    )
  })
  it('names the field that is not hexadecimal', () => {
    expect(() => createWriterProof(identity, ann, { secretKey: 'ab' })).toThrow(
      'permit.secretKey: expected 64 hexadecimal digits',
    )
    expect(() => createWriterProof(identity, ann, { secretKey: writer.secretKey, grant: 'x' })).toThrow(
      'permit.grant: expected 128',
    )
    expect(() => documentIdOf({ name: 'notes', owner: '<script>' })).toThrow('owner: expected 64 hexadecimal digits')
  })
})

describe('in a room', () => {
  const synced = (...members: RoomDocument[]) => eventually(() => members.map(({ document }) => document.status.sync))
  it('the owner and writers can edit, and readers receive the edits', async () => {
    const rooms = new InMemoryRooms()
    const members = [ownerOptions, writerOptions, readerOptions].map((options, index) =>
      rooms.join(`peer${index}`, options),
    )
    expect(members.map(({ document }) => document.status.canWrite)).toEqual([true, true, false])
    insertText(members[0]!, 'owner ')
    insertText(members[1]!, 'writer ')
    await eventually(() => members.map(member => textOf(member).length)).toEqual([13, 13, 13])
  })
  it('every peer knows which participants may write', async () => {
    const rooms = new InMemoryRooms()
    const members = [ownerOptions, writerOptions, readerOptions].map((options, index) =>
      rooms.join(`peer${index}`, options),
    )
    for (const { document } of members) document.awareness.setLocalStateField('name', 'known')
    const clients = members.map(({ document }) => document.awareness.clientID)
    await eventually(() => members.map(({ document }) => document.status.writerCount)).toEqual([1, 1, 2])
    await eventually(() => members.map(({ document }) => clients.map(client => document.mayWrite(client)))).toEqual(
      Array(3).fill([true, true, false]),
    )
    expect(members[0]!.document.mayWrite(-1)).toBe(false)
  })
  it("a reader's edits are not shared, and the reader is warned", async () => {
    const rooms = new InMemoryRooms()
    const [member, reader] = [rooms.join('ann', ownerOptions), rooms.join('bob', readerOptions)]
    insertText(member, 'text')
    await eventually(() => textOf(reader)).toBe('text')
    insertText(reader, 'mine, not ')
    expect(reader.warnings).toEqual([{ type: 'unshared' }])
    insertText(member, 'the ')
    await eventually(() => textOf(reader)).toContain('the ')
    const late = rooms.join('eve', readerOptions)
    await synced(late).toEqual(['synced'])
    expect([member, late].map(textOf)).toEqual(['the text', 'the text'])
  })
  it('a new peer does not accept the document from a reader', async () => {
    const rooms = new InMemoryRooms()
    const [member, reader] = [rooms.join('ann', ownerOptions), rooms.join('bob', readerOptions)]
    insertText(member, 'true')
    await eventually(() => textOf(reader)).toBe('true')
    insertText(reader, 'not ')
    await member.document.close()
    const late = rooms.join('eve', readerOptions)
    await synced(late).toEqual(['synced'])
    expect(textOf(late)).toBe('')
    const again = rooms.join('dora', writerOptions) // her store is empty, and no writer is present
    insertText(again, 'new')
    await eventually(() => textOf(late)).toBe('new')
  })
  it('a document without an owner is independent of one with an owner and the same name', async () => {
    const rooms = new InMemoryRooms()
    const [owned, open] = [rooms.join('ann', ownerOptions), rooms.join('bob')]
    const shared = rooms.open(owned.room)
    insertText(open, 'anyone')
    await eventually(() => textOf(shared)).toBe('anyone')
    expect(owned.document.status.sync).toBe('alone')
    expect(textOf(owned)).toBe('')
  })
})

describe('the permit of an open document', () => {
  it('can be removed and set again, and neither edits nor presence are lost', async () => {
    vi.useFakeTimers()
    const rooms = new InMemoryRooms()
    const [author, reader] = [rooms.join('ann', ownerOptions), rooms.join('bob', readerOptions)]
    const seenByReader = async () => {
      await vi.advanceTimersByTimeAsync(2000)
      const { status, awareness } = reader.document
      return [textOf(reader), status.writerCount, awareness.getStates().get(author.document.doc.clientID)?.name]
    }
    author.document.awareness.setLocalStateField('name', 'Ann')
    expect(await seenByReader()).toEqual(['', 1, 'Ann'])
    insertText(author, 'before')
    author.document.setPermit(null)
    insertText(author, 'after ')
    expect(await seenByReader()).toEqual(['before', 0, 'Ann'])
    author.document.setPermit(writerOptions.permit)
    expect(await seenByReader()).toEqual(['after before', 1, 'Ann'])
    expect([author.warnings, reader.warnings]).toEqual([[{ type: 'unshared' }], []])
  })
  it('is not replaced by an invalid one, and can be removed after leaving the room', async () => {
    const { document, room } = new InMemoryRooms().join('ann', ownerOptions)
    expect(() => document.setPermit({ secretKey: writer.secretKey })).toThrow(PermissionError)
    expect(document.mayWrite(document.doc.clientID)).toBe(true)
    await room.leave()
    document.setPermit(null)
    expect(document.status.canWrite).toBe(false)
  })
})
