// Edits that wait for a slow link survive the closing of their document, and do not overload the room.

// @module-tag ci

import { beforeEach, describe, expect, it, vi } from 'vitest'
import { sleep } from '../../../../../src/network/base/async/sleep.ts'
import { messageBudgetBytes } from '../../../../../src/network/base/limits/unsent-bytes.ts'
import { viaOtherPeers } from '../../../../../src/network/transport/network-adapter.ts'
import { drainTimeoutMs } from '../../../../../src/services/documents/limits.ts'
import { updateBytesMax } from '../../../../../src/services/documents/network/messages.ts'
import { newDocumentKeys } from '../../../../../src/services/documents/write-permission.ts'
import { advanceTimeUntilSettled } from '../../../network/simulated-time.ts'
import { InMemoryRooms, insertText, textOf } from '../in-memory-rooms.ts'

const largeText = 'x'.repeat(4 * updateBytesMax)

beforeEach(() => void vi.useFakeTimers())

function roomsWithLinksOf(bytesPerMs: number) {
  const unsent = { bytes: 0, bytesMax: 0 }
  const rooms = new InMemoryRooms(adapter => {
    let queue = Promise.resolve()
    return {
      ...adapter,
      send(to, bytes) {
        unsent.bytes += bytes.length
        unsent.bytesMax = Math.max(unsent.bytesMax, unsent.bytes)
        queue = queue.then(async () => {
          await sleep(bytes.length / bytesPerMs)
          unsent.bytes -= bytes.length
          await adapter.send(to, bytes)
        })
        return queue
      },
    }
  })
  return { rooms, unsent }
}

async function writerAndReader(bytesPerMs = 1000) {
  const { rooms } = roomsWithLinksOf(bytesPerMs)
  const { secretKey, publicKey: owner } = newDocumentKeys()
  const options = { owner, permit: { secretKey } }
  const [ann, bob] = [rooms.join('ann', options), rooms.join('bob', { owner })]
  await vi.advanceTimersByTimeAsync(2000)
  return { ann, bob, join: (name: string) => rooms.join(name, { owner }), reopen: () => rooms.open(ann.room, options) }
}

it('a reader gets an edit that was made during a download of more than half a minute', async () => {
  const length = 3_500_000
  const { rooms } = roomsWithLinksOf(100)
  const { secretKey, publicKey: owner } = newDocumentKeys()
  const ann = rooms.join('ann', { owner, permit: { secretKey } })
  insertText(ann, 'x'.repeat(length))
  await vi.advanceTimersByTimeAsync(5000)
  const bob = rooms.join('bob', { owner })
  await vi.advanceTimersByTimeAsync(5000)
  insertText(ann, 'edit')
  await vi.advanceTimersByTimeAsync(60_000)
  expect([bob.document.status.sync, textOf(bob).length]).toEqual(['synced', length + 4])
})

it('a newcomer can open many large documents at once without being mistaken for a stalled reader', async () => {
  const { rooms, unsent } = roomsWithLinksOf(5000)
  const names = Array.from({ length: 40 }, (_, number) => `document ${number}`)
  const text = 'x'.repeat(250_000)
  const ann = rooms.room('ann')
  for (const name of names) insertText(rooms.open(ann, {}, name), text)
  const bob = rooms.room('bob')
  await vi.advanceTimersByTimeAsync(2000)
  const documents = names.map(name => rooms.open(bob, {}, name))
  await vi.advanceTimersByTimeAsync(5000)
  expect(documents.filter(document => textOf(document) === text)).toHaveLength(names.length)
  expect(unsent.bytesMax).toBeLessThan(messageBudgetBytes / 2)
})

it('a small document does not wait for large ones', async () => {
  const { rooms } = roomsWithLinksOf(500)
  const [ann, bob] = [rooms.room('ann'), rooms.room('bob')]
  const texts = [...Array.from({ length: 8 }, () => largeText), 'small']
  for (const [index, text] of texts.entries()) insertText(rooms.open(ann, {}, `${index}`), text)
  await vi.advanceTimersByTimeAsync(2000)
  const documents = texts.map((_, index) => rooms.open(bob, {}, `${index}`))
  await vi.advanceTimersByTimeAsync(5000)
  expect(textOf(documents.at(-1)!)).toBe('small')
})

it.each(['closing', 'giving up the permit'])(
  'edits made after %s stay private while a large one is fetched',
  async how => {
    const { ann, bob } = await writerAndReader()
    insertText(ann, largeText)
    if (how === 'closing') void ann.document.close()
    else ann.document.setPermit(null)
    insertText(ann, 'private')
    await vi.advanceTimersByTimeAsync(15_000)
    expect(textOf(bob).length).toBe(largeText.length)
  },
)

describe("a writer's last edit arrives", () => {
  it('if it is large, and the document is closed at once', async () => {
    const { ann, bob } = await writerAndReader()
    insertText(ann, largeText)
    await advanceTimeUntilSettled(ann.document.close())
    await vi.advanceTimersByTimeAsync(100)
    expect([bob.document.status.sync, textOf(bob).length]).toEqual(['alone', largeText.length])
  })
  it('if it is large, and the permit is removed at once', async () => {
    const { ann, bob } = await writerAndReader()
    insertText(ann, largeText)
    ann.document.setPermit(null)
    await vi.advanceTimersByTimeAsync(5000)
    expect([bob.document.status.writerCount, textOf(bob).length]).toEqual([0, largeText.length])
  })
  it('if it restores a version, and the document is closed at once', async () => {
    const { ann, bob } = await writerAndReader()
    insertText(ann, 'original')
    const { id } = await ann.document.versions.save('original')
    ann.document.doc.getText('text').delete(0, 4)
    await vi.advanceTimersByTimeAsync(2000)
    await ann.document.versions.restore(id)
    await advanceTimeUntilSettled(ann.document.close())
    await vi.advanceTimersByTimeAsync(100)
    expect(textOf(bob)).toBe('original')
  })
  it.each(['link', viaOtherPeers])(
    'if it follows a large one that takes seconds, and another reader has the route %s',
    async route => {
      const { ann, bob, join } = await writerAndReader(500)
      const { self: cyd } = join('cyd').room
      await vi.advanceTimersByTimeAsync(2000)
      const peers = new Map(ann.room.peers)
      Object.defineProperty(ann.room, 'peers', { value: peers.set(cyd, { ...peers.get(cyd)!, route }) })
      for (const text of [largeText + largeText, 'end']) {
        insertText(ann, text)
        await vi.advanceTimersByTimeAsync(100)
      }
      await advanceTimeUntilSettled(ann.document.close())
      await vi.advanceTimersByTimeAsync(100)
      expect(textOf(bob).length).toBe(2 * largeText.length + 3)
    },
  )
})

it('a document that is opened again while its last edit is being sent stays open for the others', async () => {
  const { ann, bob, reopen } = await writerAndReader()
  insertText(ann, largeText)
  void ann.document.close()
  reopen()
  await vi.advanceTimersByTimeAsync(5000)
  expect(bob.document.status.writerCount).toBe(1)
})

it('a slow reader delays closing only for a bounded time', async () => {
  const { ann } = await writerAndReader(10)
  insertText(ann, largeText)
  const startMs = performance.now()
  await advanceTimeUntilSettled(ann.document.close())
  expect(performance.now() - startMs).toBe(drainTimeoutMs)
})
