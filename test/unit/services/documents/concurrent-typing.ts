// Measures the convergence of peers that type concurrently over a slow network, in simulated or real time.

import { type Doc, encodeStateAsUpdate, type Text } from 'yjs'
import { toHex } from '../../../../src/engine/core/bytes.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import type { RoomNetworkAdapter } from '../../../../src/network/connections/sessions/room-network-adapter.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { Room } from '../../../../src/network/room/room.ts'
import { openDocument } from '../../../../src/services/documents/open-document.ts'
import { batchIntervalMs } from '../../../../src/services/documents/sync/overlay.ts'

export const typistCount = 30
const keyEveryMs = 50
const networkTickMs = 5
const timeoutMs = 20_000

export interface ConvergenceResult {
  /** The time from the last key until all documents are equal. */
  readonly tookMs: number
  readonly characters: number
  /** The number of different documents at the last key. */
  readonly differing: number
}

/** `wait` can advance a simulated clock. */
export async function measureConvergence({
  seed,
  keysEach = 40,
  wait = pause,
}: {
  seed: number
  keysEach?: number
  wait?: typeof pause
}): Promise<ConvergenceResult> {
  const random = new SeededRandom(seed)
  const network = new InMemoryNetwork()
  const withDelays = delayMessages(random)
  const rooms = Array.from(
    { length: typistCount },
    (_, index) => new Room({ adapter: withDelays(network.adapter(peerId(`peer${index}`))) }),
  )
  const documents = rooms.map(room => openDocument(room, 'text', { storage: 'memory', history: true }))
  for (const [index, { authors }] of documents.entries())
    authors.identify({ id: `${index}`, name: `${index}`, color: 0 })
  while (documents.some(({ status }) => status.peerCount < typistCount - 1)) await wait(100)
  for (let key = 0; key < keysEach; key++) {
    for (const { doc } of documents) type(doc.getText('text'), random)
    await wait(keyEveryMs)
  }
  const lastKeyMs = performance.now()
  const differing = () => new Set(documents.map(({ doc }) => bytesOf(doc))).size
  const convergence = { differing: differing(), characters: documents[0]!.doc.getText('text').length }
  while (differing() > 1 && performance.now() < lastKeyMs + timeoutMs) await wait(batchIntervalMs)
  const tookMs = performance.now() - lastKeyMs
  // The rooms leave first, or closing would wait for replies while the simulated clock stands still.
  await Promise.all(rooms.map(room => room.leave()))
  await Promise.all(documents.map(document => document.close()))
  return { ...convergence, tookMs }
}

/** Each route has a constant delay, and keeps the order of its messages. Messages due at the same time share a timer. */
function delayMessages(random: SeededRandom): (adapter: RoomNetworkAdapter) => RoomNetworkAdapter {
  const due = new Map<number, (() => void)[]>()
  const deliverAt = (atMs: number, deliver: () => void) => {
    const waiting = due.get(atMs) ?? []
    if (waiting.length === 0) {
      setTimeout(() => {
        due.delete(atMs)
        for (const deliver of waiting) deliver()
      }, atMs - performance.now())
    }
    waiting.push(deliver)
    due.set(atMs, waiting)
  }
  return adapter => {
    const routes = new Map<string, number>()
    return {
      ...adapter,
      send(to, bytes) {
        const delayMs = routes.get(to) ?? random.between(20, 150)
        routes.set(to, delayMs)
        deliverAt(Math.ceil((performance.now() + delayMs) / networkTickMs) * networkTickMs, () =>
          adapter.send(to, bytes),
        )
      },
    }
  }
}

function type(text: Text, random: SeededRandom): void {
  if (random.chance(0.2) && text.length > 0) text.delete(random.between(0, text.length - 1), 1)
  else text.insert(random.between(0, text.length), random.pick(['a', 'b', 'c', ' ']))
}

const bytesOf = (doc: Doc): string => toHex(encodeStateAsUpdate(doc))

const pause = (ms: number): Promise<void> => new Promise(resolve => setTimeout(resolve, ms))
