// Edits reach every peer that has the document open, including peers that join late or miss a message.

// @module-tag ci

import { describe, expect, it, vi } from 'vitest'
import { Doc, encodeStateAsUpdate, mergeUpdates } from 'yjs'
import { ByteWriter } from '../../../../../src/engine/core/byte-reader-writer.ts'
import { decodeOrNull } from '../../../../../src/network/base/encoding/schema-codec.ts'
import type { RoomNetworkAdapter } from '../../../../../src/network/connections/sessions/room-network-adapter.ts'
import { roomMessage } from '../../../../../src/network/messaging/messages.ts'
import { documentHeartbeatIntervalMs, openDocumentsPerPeerMax } from '../../../../../src/services/documents/limits.ts'
import {
  compactUpdatesChannelName,
  documentResponse,
  documentsChannelName,
  muxedMessage,
} from '../../../../../src/services/documents/network/messages.ts'
import { openDocument } from '../../../../../src/services/documents/open-document.ts'
import { storeOpenTimeoutMs } from '../../../../../src/services/documents/storage/persistence.ts'
import { delayed } from '../../../network/discovery/delayed-adapter.ts'
import { eventually } from '../../../network/eventually.ts'
import { beforeReads, memoryDisk } from '../../../storage/test-storage.ts'
import { encodedStateOf, InMemoryRooms, insertText, type RoomDocument, textOf } from '../in-memory-rooms.ts'
import { bytesOf } from '../raw-updates.ts'
import { notesIn } from '../storage/stored-updates.ts'

/** The room's default for a reachable peer that does not respond. */
const diffTimeoutMs = 10_000

type SeenMessage = { readonly type: string; readonly bytes?: Uint8Array }

function documentMessageIn(bytes: Uint8Array): SeenMessage | null {
  const frame = decodeOrNull(roomMessage, bytes, 'room')
  if (frame?.type === 'response') {
    const diff = decodeOrNull(documentResponse, frame.bytes, 'response')
    return diff && { type: 'diff', bytes: diff.bytes }
  }
  if (frame?.type !== 'message' && frame?.type !== 'background') return null
  if (frame.channel === compactUpdatesChannelName) return { type: 'update' }
  return frame.channel === documentsChannelName ? decodeOrNull(muxedMessage, frame.bytes, 'message')!.message : null
}

/** Records the messages between documents, and drops some of them. */
function recordMessages(isDropped: (from: string, to: string, message: SeenMessage) => boolean = () => false) {
  const sent: { readonly from: string; readonly to: string; readonly message: SeenMessage }[] = []
  const wrap = (adapter: RoomNetworkAdapter): RoomNetworkAdapter => ({
    ...adapter,
    send(to, bytes) {
      const decoded = documentMessageIn(bytes)
      if (decoded !== null) {
        if (isDropped(adapter.self, to, decoded)) return
        sent.push({ from: adapter.self, to, message: decoded })
      }
      return adapter.send(to, bytes)
    },
  })
  const count = (predicate: (message: SeenMessage) => boolean) =>
    sent.filter(({ message }) => predicate(message)).length
  return { sent, wrap, count }
}

const isUpdate = ({ type }: SeenMessage) => type === 'update'
const isResponse = ({ type }: SeenMessage) => type === 'diff'
const allSynced = (...members: RoomDocument[]) => eventually(() => members.map(({ document }) => document.status.sync))

describe('an edit', () => {
  it('is sent once to every peer that has the document open, and not forwarded', async () => {
    const { wrap, count } = recordMessages()
    const rooms = new InMemoryRooms(wrap)
    const members = ['ann', 'bob', 'eve'].map(name => rooms.join(name))
    await allSynced(...members).toEqual(['synced', 'synced', 'synced'])
    insertText(members[0]!, 'hello')
    await eventually(() => members.map(textOf)).toEqual(['hello', 'hello', 'hello'])
    expect(count(isUpdate)).toBe(2)
  })
  it('does not go to members that do not have the document open', async () => {
    const { wrap, sent } = recordMessages()
    const rooms = new InMemoryRooms(wrap)
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    rooms.room('eve')
    await allSynced(ann, bob).toEqual(['synced', 'synced'])
    await eventually(() => ann.room.peers.size).toBe(2)
    const receivers = () => sent.filter(({ message }) => isUpdate(message)).map(({ to }) => to)
    insertText(ann, 'a')
    await eventually(() => textOf(bob)).toBe('a')
    expect(receivers()).toEqual(['bob'])
  })
  it('is sent within the same task, and those that follow in the same frame are sent together', async () => {
    const { wrap, count } = recordMessages()
    const rooms = new InMemoryRooms(wrap)
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    await allSynced(ann, bob).toEqual(['synced', 'synced'])
    vi.useFakeTimers() // on a busy machine, fifty edits take many frames
    insertText(ann, 'a')
    await Promise.resolve()
    expect(count(isUpdate)).toBe(1)
    for (let edits = 0; edits < 50; edits++) {
      insertText(ann, 'b')
      await Promise.resolve()
    }
    await vi.advanceTimersByTimeAsync(100)
    expect([textOf(bob).length, count(isUpdate)]).toEqual([51, 2])
  })
  it('made by an observer in response to a remote edit is sent like any local edit', async () => {
    const rooms = new InMemoryRooms()
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    await allSynced(ann, bob).toEqual(['synced', 'synced'])
    const text = bob.document.doc.getText('text')
    text.observe(() => {
      if (!text.toString().endsWith('!')) text.insert(text.length, '!')
    })
    insertText(ann, 'hello')
    await eventually(() => textOf(ann)).toBe('hello!')
    insertText(ann, 'oh ')
    await eventually(() => textOf(bob)).toBe('oh hello!')
    expect(encodedStateOf(ann.document.doc)).toBe(encodedStateOf(bob.document.doc))
  })
  it('is applied even if an observer throws, and its sender stays connected', async () => {
    const rooms = new InMemoryRooms()
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    await allSynced(ann, bob).toEqual(['synced', 'synced'])
    const failures: unknown[] = []
    const recordError = (error: unknown) => failures.push(error)
    const otherListeners = process.rawListeners('uncaughtException')
    process.removeAllListeners('uncaughtException').on('uncaughtException', recordError)
    bob.document.doc.getText('text').observe(() => {
      throw new Error('of this page')
    })
    insertText(ann, 'hello')
    await eventually(() => failures).toEqual([new Error('of this page')])
    process.removeListener('uncaughtException', recordError)
    for (const other of otherListeners) process.on('uncaughtException', other as NodeJS.UncaughtExceptionListener)
    expect(textOf(bob)).toBe('hello')
    expect(bob.document.status.peerCount).toBe(1)
  })
  it('that is concurrent with others leads to the same encoded state at every peer', async () => {
    const rooms = new InMemoryRooms()
    const members = ['ann', 'bob', 'eve'].map(name => rooms.join(name))
    for (const [index, member] of members.entries()) for (const letter of 'abc') insertText(member, `${index}${letter}`)
    await eventually(() => new Set(members.map(({ document }) => encodedStateOf(document.doc))).size).toBe(1)
    expect(textOf(members[0]!)).toHaveLength(18)
  })
  it('that is too large for a message is fetched, with progress events', async () => {
    const rooms = new InMemoryRooms()
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    await allSynced(ann, bob).toEqual(['synced', 'synced'])
    const progress: number[] = []
    bob.document.on('status-change', status => status.progress !== null && progress.push(status.progress))
    insertText(ann, 'x'.repeat(1_000_000))
    await eventually(() => textOf(bob).length).toBe(1_000_000)
    expect(progress.length).toBeGreaterThan(5)
    expect(progress).toEqual(progress.toSorted((left, right) => left - right))
  })
})

describe('a peer that joins later', () => {
  it('downloads the document only from the first peer that answers', async () => {
    vi.useFakeTimers()
    const { wrap, sent } = recordMessages()
    const rooms = new InMemoryRooms(adapter => wrap(adapter.self === 'ann' ? delayed(adapter, 50) : adapter))
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    insertText(ann, 'written before')
    await vi.advanceTimersByTimeAsync(1000)
    expect(textOf(bob)).toBe('written before')
    const eve = rooms.join('eve')
    await vi.advanceTimersByTimeAsync(5000)
    expect(textOf(eve)).toBe('written before')
    const responses = sent.filter(({ to, message }) => to === 'eve' && isResponse(message))
    expect(responses.map(({ from }) => from)).toEqual(['bob'])
  })
  it('gets the stored update verbatim, or a fresh encoding after an edit', async () => {
    const { wrap, sent } = recordMessages()
    const rooms = new InMemoryRooms(wrap)
    const typed: Uint8Array[] = []
    const past = new Doc()
    past.on('update', update => typed.push(update))
    for (const [at, letter] of [...'kpt'].entries()) past.getText('text').insert(at, letter)
    const stored = mergeUpdates(typed) // has an item for each letter
    expect(stored.length).toBeGreaterThan(encodedStateOf(past).length / 2)
    const database = memoryDisk()
    await notesIn(database).append(stored)
    const ann = rooms.join('ann', { storage: database })
    await ann.document.loaded
    const responses = () => sent.flatMap(({ message }) => (isResponse(message) ? [message.bytes] : []))
    await allSynced(rooms.join('bob')).toEqual(['synced'])
    expect(responses()).toEqual([stored])
    insertText(ann, 'S')
    const eve = rooms.join('eve')
    await eventually(() => textOf(eve)).toBe('Skpt')
    expect(responses().at(-1)).not.toEqual(stored)
    expect(encodedStateOf(eve.document.doc)).toBe(encodedStateOf(ann.document.doc))
  })
  it('does not request what it has stored', async () => {
    const { wrap, sent } = recordMessages()
    const rooms = new InMemoryRooms(wrap)
    const database = memoryDisk()
    const storage = database
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob', { storage })]
    insertText(ann, 'x'.repeat(10_000))
    await eventually(() => textOf(bob).length).toBe(10_000)
    await bob.document.close()
    insertText(ann, 'new')
    sent.length = 0
    const again = rooms.open(bob.room, { storage })
    await eventually(() => textOf(again).length).toBe(10_003)
    const bytes = sent.flatMap(({ to, message }) =>
      to === 'bob' && isResponse(message) ? [message.bytes!.length] : [],
    )
    expect(bytes).not.toEqual([])
    expect(bytes.reduce((sum, length) => sum + length, 0)).toBeLessThan(100)
  })
  it('is asked for its own edits', async () => {
    const rooms = new InMemoryRooms()
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    insertText(ann, 'here ')
    await eventually(() => textOf(bob)).toBe('here ')
    const eve = rooms.join('eve')
    insertText(eve, 'there ')
    await eventually(() => new Set([ann, bob, eve].map(textOf)).size).toBe(1)
    expect(textOf(bob)).toHaveLength(11)
  })
  it('requests the document from another peer after a timeout', async () => {
    vi.useFakeTimers()
    const { wrap } = recordMessages((from, to, message) => from === 'ann' && to === 'eve' && isResponse(message))
    const rooms = new InMemoryRooms(wrap)
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    insertText(ann, 'text')
    await vi.advanceTimersByTimeAsync(100)
    expect(textOf(bob)).toBe('text')
    const eve = rooms.join('eve')
    await vi.advanceTimersByTimeAsync(diffTimeoutMs - 100)
    expect(textOf(eve)).toBe('')
    await vi.advanceTimersByTimeAsync(200)
    expect(textOf(eve)).toBe('text')
  })
  it('gets the document even if its own store never loads', async () => {
    vi.useFakeTimers()
    const rooms = new InMemoryRooms()
    insertText(rooms.join('ann'), 'text')
    const storage = beforeReads(memoryDisk(), () => new Promise(() => {}))
    const { doc } = openDocument(rooms.room('bob'), 'notes', { storage })
    await vi.advanceTimersByTimeAsync(storeOpenTimeoutMs + 100)
    expect(doc.getText('text').toString()).toBe('text')
  })
  it('gets the document from a store that has an edit whose dependencies were lost', async () => {
    const database = memoryDisk()
    await notesIn(database).append(bytesOf(1, 1, 7, 5, 4, 1, 'x', 'later', 0))
    const rooms = new InMemoryRooms()
    insertText(rooms.join('ann', { storage: database }), 'text')
    const bob = rooms.join('bob')
    await eventually(() => [textOf(bob), bob.document.status.sync]).toEqual(['text', 'synced'])
  })
})

describe('a lost message', () => {
  it('leaves the status at syncing until a retry succeeds', async () => {
    vi.useFakeTimers()
    let isDropping = false
    const { wrap } = recordMessages((_, __, message) => isDropping && (isUpdate(message) || isResponse(message)))
    const rooms = new InMemoryRooms(wrap)
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    await vi.advanceTimersByTimeAsync(100)
    isDropping = true
    insertText(ann, 'lost')
    await vi.advanceTimersByTimeAsync(1.5 * diffTimeoutMs)
    expect([textOf(bob), bob.document.status.sync]).toEqual(['', 'syncing'])
    isDropping = false
    await vi.advanceTimersByTimeAsync(diffTimeoutMs)
    expect([textOf(bob), bob.document.status.sync]).toEqual(['lost', 'synced'])
  })
  it.each(['insertion', 'deletion'])('carrying one %s is repaired even if edits never pause', async edit => {
    vi.useFakeTimers()
    let isDropping = false
    const { wrap } = recordMessages((_, __, message) => isDropping && isUpdate(message))
    const rooms = new InMemoryRooms(wrap)
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    insertText(ann, 'text')
    await vi.advanceTimersByTimeAsync(100)
    isDropping = true
    if (edit === 'insertion') insertText(ann, 'lost ')
    else ann.document.doc.getText('text').delete(0, 2)
    await vi.advanceTimersByTimeAsync(100)
    isDropping = false
    // A lost insertion leaves a gap that the next edit reveals. A lost deletion has to wait for anti-entropy.
    for (let ms = 0; ms < (edit === 'insertion' ? 4000 : documentHeartbeatIntervalMs); ms += 200) {
      ann.document.doc.getText('other').insert(0, 'x')
      await vi.advanceTimersByTimeAsync(200)
    }
    expect(textOf(bob)).toBe(textOf(ann))
  })
  it('is requested even if the state vector is too large for one message', {}, async () => {
    const rooms = new InMemoryRooms()
    const members = ['ann', 'bob'].map(name => rooms.join(name))
    const edits = updateOfClients(40_000)
    for (const member of members) {
      member.document.import(edits)
      insertText(member, member.room.self)
    }
    await eventually(() => members.map(textOf).map(text => text.length)).toEqual([6, 6])
  })
  it('is detected when edits pause, and its update is requested', async () => {
    let isDropping = false
    const { wrap } = recordMessages((_, to, message) => isDropping && to === 'bob' && isUpdate(message))
    const rooms = new InMemoryRooms(wrap)
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    await allSynced(ann, bob).toEqual(['synced', 'synced'])
    isDropping = true
    insertText(ann, 'lost')
    await Promise.resolve()
    isDropping = false
    await eventually(() => textOf(bob)).toBe('lost')
  })
  it('is also detected if it was a deletion, which leaves no gap in the clocks', async () => {
    let isDropping = false
    const { wrap } = recordMessages((_, to, message) => isDropping && to === 'bob' && isUpdate(message))
    const rooms = new InMemoryRooms(wrap)
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    insertText(ann, 'text')
    await eventually(() => textOf(bob)).toBe('text')
    isDropping = true
    ann.document.doc.getText('text').delete(0, 2)
    await eventually(() => textOf(bob)).toBe('xt')
  })
})

describe('a peer', () => {
  it('is counted in the status of the others while it has the document open', async () => {
    const rooms = new InMemoryRooms()
    const ann = rooms.join('ann')
    const statuses: string[] = []
    ann.document.on('status-change', ({ sync, peerCount }) => statuses.push(`${sync} ${peerCount}`))
    expect(ann.document.status.sync).toBe('alone')
    const bob = rooms.join('bob')
    await eventually(() => statuses.at(-1)).toBe('synced 1')
    await bob.document.close()
    await eventually(() => statuses.at(-1)).toBe('alone 0')
    expect(ann.room.peers.size).toBe(1) // it left the document, not the room
  })
  it('that opens the document again gets the edits made meanwhile', async () => {
    const rooms = new InMemoryRooms()
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    await allSynced(ann, bob).toEqual(['synced', 'synced'])
    await bob.document.close()
    insertText(ann, 'meanwhile')
    const again = rooms.open(bob.room)
    await eventually(() => textOf(again)).toBe('meanwhile')
    insertText(again, 'and ')
    await eventually(() => textOf(ann)).toBe('and meanwhile')
  })
  it('that leaves the room reports it in its status, and can still edit the document', async () => {
    const rooms = new InMemoryRooms()
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    await allSynced(ann, bob).toEqual(['synced', 'synced'])
    const statuses: string[] = []
    ann.document.on('status-change', ({ sync, peerCount }) => statuses.push(`${sync} ${peerCount}`))
    await ann.room.leave()
    expect(statuses).toEqual(['alone 0'])
    insertText(ann, 'alone')
    expect(textOf(ann)).toBe('alone')
    await eventually(() => bob.document.status.sync).toBe('alone')
  })
  it('can have several documents open, which are independent', async () => {
    const rooms = new InMemoryRooms()
    const [ann, bob] = [rooms.room('ann'), rooms.room('bob')]
    const [annNotes, annDrawing] = [rooms.open(ann), rooms.open(ann, {}, 'drawing')]
    const [bobDrawing, bobNotes] = [rooms.open(bob, {}, 'drawing'), rooms.open(bob)]
    insertText(annNotes, 'notes')
    insertText(bobDrawing, 'drawing')
    await eventually(() => [bobNotes, annDrawing].map(textOf)).toEqual(['notes', 'drawing'])
    expect([annNotes, bobDrawing].map(textOf)).toEqual(['notes', 'drawing'])
    expect(() => rooms.open(ann)).toThrow('already open in this room')
  })
  it('never applies an edit to another document, even if it missed that the sender switched documents', async () => {
    vi.useFakeTimers()
    let isDropping = false
    const { wrap, count } = recordMessages((from, _, message) => isDropping && from === 'ann' && !isUpdate(message))
    const rooms = new InMemoryRooms(wrap)
    const [annsNotes, notes] = [rooms.join('ann'), rooms.join('bob')]
    await vi.advanceTimersByTimeAsync(100)
    isDropping = true
    await annsNotes.document.close()
    const [annsPad, pad] = [annsNotes, notes].map(({ room }) => rooms.open(room, {}, 'pad'))
    await vi.advanceTimersByTimeAsync(documentHeartbeatIntervalMs + 100)
    insertText(annsPad!, 'pad')
    await vi.advanceTimersByTimeAsync(100)
    expect([count(isUpdate), textOf(notes)]).toEqual([1, ''])
    isDropping = false
    await vi.advanceTimersByTimeAsync(2000)
    expect([textOf(notes), textOf(pad!)]).toEqual(['', 'pad'])
  })
  it('keeps documents separate when two copies of this package open them', async () => {
    const rooms = new InMemoryRooms()
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    const bobsDrawing = rooms.open(bob.room, {}, 'drawing')
    vi.resetModules()
    const copy = await import('../../../../../src/services/documents/open-document.ts')
    const drawing = copy.openDocument(ann.room, 'drawing', { storage: 'memory' })
    await eventually(() => [ann.document, drawing].map(({ status }) => status.sync)).toEqual(['synced', 'synced'])
    insertText(ann, 'notes')
    drawing.doc.getText('text').insert(0, 'drawing')
    await eventually(() => [bob, bobsDrawing].map(textOf)).toEqual(['notes', 'drawing'])
    await drawing.close()
  })
  it('that imports edits of others passes them on', async () => {
    const rooms = new InMemoryRooms()
    const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
    await allSynced(ann, bob).toEqual(['synced', 'synced'])
    const other = new Doc()
    other.getText('text').insert(0, 'imported')
    ann.document.import(encodeStateAsUpdate(other))
    await eventually(() => textOf(bob), { timeout: 5000 }).toBe('imported')
    expect(bob.warnings).toEqual([])
  })
})

/** One deleted letter of each. */
function updateOfClients(count: number): Uint8Array {
  const update = new ByteWriter()
  update.varUint(count)
  for (let client = 0; client < count; client++)
    for (const number of [1, 2 ** 48 - client, 0, 0, 1]) update.varUint(number)
  update.varUint(0)
  return update.finish()
}

it('shares the maximum number of documents per room, and refuses one more', async () => {
  const rooms = new InMemoryRooms()
  const [ann, bob] = [rooms.room('ann'), rooms.room('bob')]
  const names = Array.from({ length: openDocumentsPerPeerMax }, (_, index) => `notes ${index}`)
  for (const name of names) insertText(rooms.open(ann, {}, name), name)
  const copies = names.map(name => rooms.open(bob, {}, name))
  await eventually(() => copies.map(textOf)).toEqual(names)
  expect(() => rooms.open(ann, {}, 'further')).toThrow('128 are open')
})

it('refuses oversized presence and keeps the previous value', () => {
  const { awareness } = new InMemoryRooms().join('ann').document
  awareness.setLocalState({ name: 'Ann' })
  expect(() => awareness.setLocalStateField('avatar', 'x'.repeat(70_000))).toThrow('awareness: expected at most')
  expect(awareness.getLocalState()).toEqual({ name: 'Ann' })
})

it('an edit after closing is not reported as saved', async () => {
  const member = new InMemoryRooms().join('ann', { storage: memoryDisk() })
  expect(await member.document.flush()).toBe(true)
  await member.document.close()
  insertText(member, 'late')
  expect(await member.document.flush()).toBe(false)
})
