// Goal: no member can damage the documents of others, or keep them from it. Method: a peer that sends any message of the
// protocol, in any order.

import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { Doc, encodeStateAsUpdate } from 'yjs'
import { ByteWriter } from '../../src/engine/core/byte-reader-writer.ts'
import { fromHex } from '../../src/engine/core/bytes.ts'
import { peerId } from '../../src/engine/core/ids.ts'
import { syncRequestRate, syncResponseTimeoutMs, syncTransferTimeoutMs } from '../../src/services/documents/limits.ts'
import { syncMessages } from '../../src/services/documents/network/chunking.ts'
import { documentsChannelName } from '../../src/services/documents/network/document-mux.ts'
import { type DocumentMessage, muxedMessage } from '../../src/services/documents/network/messages.ts'
import { emptyStateDigest } from '../../src/services/documents/sync/state-digest.ts'
import { eventually } from '../unit/network/eventually.ts'
import { encodedStateOf, InMemoryRooms, insertText, textOf } from '../unit/services/documents/in-memory-rooms.ts'
import {
  ann,
  attackStoredDocument,
  documentId,
  heartbeat,
  joinMaliciousPeer,
  update,
} from './malicious-document-peer.ts'

function updateOf(edit: (doc: Doc) => void): Uint8Array {
  const doc = new Doc()
  edit(doc)
  return encodeStateAsUpdate(doc)
}

describe('a peer is disconnected, and the document stays unchanged, when it sends', () => {
  const expectDisconnected = async (messages: DocumentMessage | readonly DocumentMessage[], reason: RegExp) => {
    const { member, send, before } = await joinMaliciousPeer()
    for (const message of [messages].flat()) await send(message as DocumentMessage)
    await eventually(() => member.room.peers.size).toBe(0)
    expect(member.warnings).toMatchObject([{ is: 'security', peer: 'eve', message: expect.stringMatching(reason) }])
    expect(encodedStateOf(member.document.doc)).toBe(before)
    expect(member.document.status).toMatchObject({ peerCount: 0, sync: 'alone' })
  }
  it('bytes that are not an update', () => expectDisconnected(update(Uint8Array.of(1, 2, 3)), /^update\./))
  it('a truncated update after valid edits', () => {
    const valid = updateOf(doc => doc.getText('text').insert(0, 'taken over'))
    return expectDisconnected(update(valid.subarray(0, -1)), /^update\./)
  })
  it('an edit that refers to itself', () =>
    expectDisconnected(
      update(fromHex('0101010084010004' + '6576696c' + '00')),
      /^update.origin: unexpected clock 0, which is not before 0/,
    ))
  it('an invalid state vector', () =>
    expectDisconnected({ type: 'sync', step: 'stateVector', bytes: Uint8Array.of(9, 9) }, /^state vector: /))
  it('an invalid awareness update', () =>
    expectDisconnected({ type: 'awareness', bytes: Uint8Array.of(9) }, /^awareness: /))
  it('the presence of several clients', () => {
    const bytes = new ByteWriter()
    bytes.varUint(2)
    return expectDisconnected({ type: 'awareness', bytes: bytes.finish() }, /expected one client, got 2/)
  })
  const chunk = { type: 'chunk', transfer: 1, step: 'update' } as const
  it('chunks that are empty or exceed the announced size', async () => {
    await expectDisconnected(
      { ...chunk, at: 0, size: 5, bytes: new Uint8Array(10) },
      /^chunk.bytes: expected 5 in total/,
    )
    await expectDisconnected({ ...chunk, at: 0, size: 5, bytes: new Uint8Array() }, /^chunk.bytes: expected 5 in total/)
  })
  it('a new edit in the name of the receiver', async () => {
    const { member, send, before } = await joinMaliciousPeer()
    const forged = new Doc()
    forged.clientID = member.document.doc.clientID
    forged.getText('text').insert(0, 'x'.repeat(1000)) // uses up the clock of the next thousand edits
    await send(update(encodeStateAsUpdate(forged)))
    await eventually(() => member.room.peers.size).toBe(0)
    expect(member.warnings).toMatchObject([{ is: 'security', message: expect.stringMatching(/this participant/) }])
    expect(encodedStateOf(member.document.doc)).toBe(before)
  })
})

it.each([
  ['keeps the document open', []],
  ['closes and opens the document between them', [{ type: 'closed' }, heartbeat]],
] as const)('requests above the rate are ignored, without a ban, if their sender %s', async (_, between) => {
  const { member, eve, post } = await attackStoredDocument()
  onTestFinished(() => void vi.useRealTimers())
  let responseCount = 0
  eve.channel(documentsChannelName, { message: muxedMessage }).onMessage((_, { message }) => {
    if (message.type === 'sync' && message.step === 'missing') responseCount++
  })
  for (let count = 0; count < 2 * syncRequestRate.capacity; count++) {
    for (const message of between) await post(message)
    await post({ type: 'sync', step: 'stateVector', bytes: Uint8Array.of(0) })
    await vi.advanceTimersByTimeAsync(2)
  }
  expect(responseCount).toBe(syncRequestRate.capacity)
  expect(member.room.peers.size).toBe(1)
})

describe('a malicious peer', () => {
  it('cannot change the presence of another peer', async () => {
    const { member, send, rooms } = await joinMaliciousPeer()
    const bob = rooms.join('bob')
    bob.document.awareness.setLocalState({ name: 'Bob' })
    const { clientID } = bob.document.awareness
    const shown = () => member.document.awareness.getStates().get(clientID)
    await eventually(shown).toEqual({ name: 'Bob' })
    await send(presenceOf(clientID, 99, 'Not Bob'))
    bob.document.awareness.setLocalState({ name: 'Bob', cursor: 3 })
    await eventually(shown).toEqual({ name: 'Bob', cursor: 3 })
  })
  it('is ignored before its first heartbeat', async () => {
    const rooms = new InMemoryRooms()
    const member = rooms.join('ann')
    const room = rooms.room('eve')
    const channel = room.channel(documentsChannelName, { message: muxedMessage })
    await eventually(() => room.peers.size).toBe(1)
    const bytes = updateOf(doc => doc.getText('text').insert(0, 'evil'))
    await channel.send(ann, { document: documentId, message: update(bytes) })
    const bob = rooms.join('bob')
    insertText(bob, 'good')
    await eventually(() => textOf(member)).toBe('good')
  })
  it('cannot exhaust the memory with updates that depend on missing ones', async () => {
    const { member, send } = await joinMaliciousPeer()
    const doc = new Doc()
    const tails: Uint8Array[] = []
    doc.getText('text').insert(0, 'never sent')
    doc.on('update', tail => tails.push(tail))
    for (let count = 0; count < 40; count++) doc.getText('text').insert(count, 'x'.repeat(200_000))
    for (const tail of tails) await send(update(tail))
    insertText(member, 'still ')
    expect(textOf(member)).toBe('still precious')
    await eventually(() => member.document.doc.store.pendingStructs?.update.length ?? 0).toBeLessThan(5_000_000)
    expect(member.document.export().length).toBeLessThan(5_000_000)
  })
  it('cannot use up the clock of a third member with a new edit in its name', async () => {
    const { member, rooms, send } = await joinMaliciousPeer(fromHex(emptyStateDigest))
    const bob = rooms.join('bob')
    const { clientID } = bob.document.doc
    await eventually(() => [textOf(bob), member.document.mayWrite(clientID)]).toEqual(['precious', true])
    const forged = updateOf(doc => Object.assign(doc, { clientID }).getText('text').insert(0, 'x'.repeat(1000)))
    await send(update(forged))
    insertText(bob, 'still ')
    await eventually(() => textOf(member)).toBe('still precious')
  })
  it('cannot have others disconnected by claiming their clients, and their edits arrive', async () => {
    const { member, rooms, send } = await joinMaliciousPeer(fromHex(emptyStateDigest)) // nobody asks her for edits
    const bob = rooms.join('bob')
    await eventually(() => textOf(bob)).toBe('precious')
    rooms.hub.partition([peerId('bob')])
    await eventually(() => member.document.status.peerCount).toBe(1)
    await send(presenceOf(bob.document.awareness.clientID, 1, 'Eve'))
    rooms.hub.heal()
    await eventually(() => member.document.status.peerCount).toBe(2)
    insertText(bob, 'still ')
    await eventually(() => textOf(member)).toBe('still precious')
    expect(member.room.peers.size).toBe(2)
    expect(member.warnings).toEqual([])
  })
  it('that changes its presence thousands of times makes no editor draw as often, and its latest one is shown', async () => {
    const { member, send } = await joinMaliciousPeer()
    const changes = vi.fn()
    member.document.awareness.on('change', changes)
    for (let clock = 1; clock <= 3000; clock++) await send(presenceOf(7, clock, `Eve ${clock}`))
    await eventually(() => member.document.awareness.getStates().get(7)).toEqual({ name: 'Eve 3000' })
    expect(changes.mock.calls.length).toBeLessThan(100)
  })
  it('that sends a document forever, a byte at a time, keeps nobody from getting it from others', async () => {
    vi.useFakeTimers()
    const rooms = new InMemoryRooms()
    const eve = rooms.room('eve') // the first, and so the nearest
    const bob = rooms.join('bob')
    insertText(bob, 'lesson')
    const channel = eve.channel(documentsChannelName, { message: muxedMessage })
    const newcomer = rooms.join('ann')
    const send = (message: DocumentMessage) => channel.send(ann, { document: documentId, message })
    const chunk = { type: 'chunk', transfer: 1, step: 'missing', size: 1_000_000, bytes: new Uint8Array(1) } as const
    await vi.advanceTimersByTimeAsync(1)
    for (let at = 0; at * 1000 <= syncTransferTimeoutMs; at++) {
      await send({ ...heartbeat, stateDigest: Uint8Array.of(at, 1) })
      await send({ ...chunk, at })
      await vi.advanceTimersByTimeAsync(1000)
    }
    expect(textOf(newcomer)).toBe('lesson')
  })
})

it('a participant that asks for the document again and again, and reads none of it, is sent it once', async () => {
  const rooms = new InMemoryRooms(adapter => ({
    ...adapter,
    send(to, bytes) {
      adapter.send(to, bytes)
      return to === 'eve' ? new Promise(() => {}) : undefined
    },
  }))
  const member = rooms.join('ann')
  insertText(member, 'x'.repeat(1_000_000))
  const eve = rooms.room('eve')
  const channel = eve.channel(documentsChannelName, { message: muxedMessage })
  const transfers = new Set<number>()
  channel.onMessage((_, { message }) => void (message.type === 'chunk' && transfers.add(message.transfer)))
  await eventually(() => eve.peers.size).toBe(1)
  await channel.send(ann, { document: documentId, message: heartbeat })
  await eventually(() => member.document.status.peerCount).toBe(1)
  for (let client = 0; client < syncRequestRate.capacity; client++) {
    const bytes = Uint8Array.of(1, client, 1) // each request needs another encoding of the document
    await channel.send(ann, { document: documentId, message: { type: 'sync', step: 'stateVector', bytes } })
  }
  await eventually(() => transfers.size).toBe(1)
  const bob = rooms.join('bob')
  await eventually(() => textOf(bob).length).toBe(1_000_000)
  expect(transfers.size).toBe(1)
})

it('many participants that are nearest and answer nothing do not keep a newcomer waiting for each of them', async () => {
  vi.useFakeTimers()
  const rooms = new InMemoryRooms()
  for (let number = 0; number < 10; number++) {
    const eve = rooms.room(`eve ${number}`)
    const channel = eve.channel(documentsChannelName, { message: muxedMessage })
    eve.on('peer-join', ({ id }) => void channel.send(id, { document: documentId, message: heartbeat }))
  }
  const bob = rooms.join('bob')
  insertText(bob, 'lesson')
  await vi.advanceTimersByTimeAsync(1000)
  const newcomer = rooms.join('ann')
  await vi.advanceTimersByTimeAsync(syncResponseTimeoutMs / 2)
  vi.spyOn(crypto, 'getRandomValues').mockImplementation(array => {
    ;(array as Uint32Array).fill(9) // after the nine other attackers comes Bob
    return array
  })
  await vi.advanceTimersByTimeAsync(2 * syncResponseTimeoutMs)
  vi.restoreAllMocks()
  expect(textOf(newcomer)).toBe('lesson')
})

it('a participant that closes and opens the document thousands of times does not have the status shown as often', async () => {
  const { member, send } = await joinMaliciousPeer()
  let statusCount = 0
  member.document.on('status', () => statusCount++)
  for (let count = 0; count < 2000; count++) {
    await send({ type: 'closed' })
    await send(heartbeat)
  }
  expect(statusCount).toBeGreaterThan(0)
  expect(statusCount).toBeLessThan(2000)
})

it('a participant that is nearest, and always claims another state, does not hide the document from a newcomer', async () => {
  vi.useFakeTimers()
  const rooms = new InMemoryRooms()
  const eve = rooms.room('eve')
  const channel = eve.channel(documentsChannelName, { message: muxedMessage })
  const bob = rooms.join('bob')
  insertText(bob, 'lesson')
  let claims = 0
  channel.onMessage(async (from, { message }) => {
    if (from !== ann || message.type !== 'sync' || message.step !== 'stateVector') return
    await channel.send(ann, {
      document: documentId,
      message: { ...heartbeat, stateDigest: Uint8Array.of(++claims, 1) },
    })
    const bytes = updateOf(doc => doc.getMap('claims').set(`${claims}`, claims)) // it answers each request with something new
    await channel.send(ann, { document: documentId, message: { type: 'sync', step: 'missing', bytes } })
  })
  eve.on('peer-join', ({ id }) => void channel.send(id, { document: documentId, message: heartbeat }))
  const newcomer = rooms.join('ann')
  await vi.advanceTimersByTimeAsync(5000)
  expect(claims).toBeGreaterThan(0)
  expect(textOf(newcomer)).toBe('lesson')
})

it('a participant that changes a large document, and asks for its state each time, does not keep pages busy', async () => {
  const { member, send } = await joinMaliciousPeer()
  const { doc } = member.document
  async function cpuUsOfEditsIn(map: string): Promise<number> {
    const edits = Array.from({ length: 400 }, (_, number) => updateOf(doc => doc.getMap(map).set('a', number)))
    const cpuBefore = process.cpuUsage()
    for (const edit of edits) {
      await send(update(edit))
      await send({ ...heartbeat, expectsReply: true })
    }
    await eventually(() => doc.getMap(map).size).toBe(1)
    return process.cpuUsage(cpuBefore).user
  }
  const whileSmallUs = await cpuUsOfEditsIn('before')
  const large = updateOf(doc =>
    doc.transact(() => {
      for (let number = 0; number < 100_000; number++) doc.getArray('a').insert(0, [number])
    }),
  )
  for (const chunk of syncMessages('update', large, 1)) await send(chunk)
  await eventually(() => doc.getArray('a').length).toBe(100_000)
  expect((await cpuUsOfEditsIn('after')) / whileSmallUs).toBeLessThan(2.5) // 5 with a digest for each edit
})

function presenceOf(client: number, clock: number, name: string): DocumentMessage {
  const bytes = new ByteWriter()
  for (const number of [1, client, clock]) bytes.varUint(number)
  bytes.text(JSON.stringify({ name }))
  return { type: 'awareness', bytes: bytes.finish() }
}
