// Goal: a response that arrives after its request was repeated does not hide the edits in between. Method: rooms in memory with slow
// links, in simulated time.

import { expect, it, onTestFinished, vi } from 'vitest'
import { newDocumentKeys } from '../../../src/documents/write-permission.ts'
import { sleep } from '../../../src/swarm/async/sleep.ts'
import { InMemoryRooms, insertText, textOf } from '../in-memory-rooms.ts'

const [length, bytesPerMs] = [3_500_000, 100]

it('a reader gets an edit that was made during a download of more than half a minute', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const rooms = new InMemoryRooms(adapter => {
    let queue = Promise.resolve()
    return {
      ...adapter,
      send: (to, bytes) =>
        (queue = queue.then(() => sleep(bytes.length / bytesPerMs)).then(() => adapter.send(to, bytes))),
    }
  })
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
