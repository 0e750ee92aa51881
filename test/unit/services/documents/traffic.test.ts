// What a document costs in a large room, with the whole network stack on a virtual clock and every link through the relay.
// `npm run bench document-traffic` prints the measured figures.

// @module-tag ci

import { createHash } from 'node:crypto'
import { describe, expect, it, vi } from 'vitest'
import { openDocument } from '../../../../src/services/documents/open-document.ts'
import type { SharedDocument } from '../../../../src/services/documents/public-types.ts'
import { isEndurance } from '../../../support/tiers.ts'
import { SimulatedClass, type SimulatedPage } from '../../network/room/simulated-class.ts'

const benchmarkSizes = process.env.TABSWARM_ROOM_SIZES?.split(',').map(Number)
const timeout = 3_600_000
const settleMs = 5000
/** Longer than the heartbeat interval, so that periodic traffic counts. */
const idleMs = 35_000
/** Per member. This is also the target for a room without a document. */
const idleBytesPerSecondMax = 500
/** Every fifth member has this connection. */
const slowLink = { delayMs: 150, bytesPerSecond: 200_000 }

class RelayedRoom extends SimulatedClass {
  readonly documents: SharedDocument[] = []
  #countedBytes = 0

  constructor() {
    super('relay')
    vi.stubGlobal('RTCPeerConnection', undefined)
  }

  async enter(): Promise<SimulatedPage> {
    const index = this.pages.size
    if (index % 5 === 4) this.webRtc.conditions.set(`computer${index}`, slowLink)
    return await this.join(new Uint8Array(createHash('sha256').update(`${index}`).digest()), `Student ${index}`)
  }

  open({ room }: SimulatedPage): SharedDocument {
    const document = openDocument(room, 'notes', { storage: 'memory' })
    this.documents.push(document)
    return document
  }

  /** Advances the clock, and returns the traffic since the previous call. */
  async bytesAfter(ms: number): Promise<number> {
    await this.clock.advance(ms)
    const bytes = this.relay.carriedBytes - this.#countedBytes
    this.#countedBytes += bytes
    return bytes
  }

  /** A room that leaves first does not wait for its document's edits to be confirmed. */
  async close(): Promise<void> {
    for (const page of [...this.pages]) await this.leave(page)
    await this.clock.advanceUntilSettled(Promise.all(this.documents.map(document => document.close())))
  }
}

const setKey = ({ doc }: SharedDocument): void => void doc.getMap('keys').set(`${doc.clientID}`, true)

interface Scenario {
  readonly arrivalIntervalMs: number
  /** Whether members edit before they have met anyone, or once everyone has the document open. */
  readonly editsAtOnce: boolean
}

async function measure(size: number, { arrivalIntervalMs, editsAtOnce }: Scenario, hasDocument: boolean) {
  const room = new RelayedRoom()
  while (room.pages.size < size) {
    await room.clock.advance(arrivalIntervalMs)
    const page = await room.enter()
    const document = hasDocument ? room.open(page) : null
    if (document !== null && editsAtOnce) setKey(document)
  }
  let busyBytes = 0
  if (!editsAtOnce) {
    busyBytes += await room.bytesAfter(2 * settleMs)
    for (const document of room.documents) setKey(document)
  }
  busyBytes += await room.bytesAfter(settleMs)
  const states = room.documents.map(({ doc, status, awareness }) => ({
    keyCount: doc.getMap('keys').size,
    peerCount: status.peerCount,
    sync: status.sync,
    presenceCount: awareness.getStates().size,
  }))
  const idleBytesPerSecond = (1000 * (await room.bytesAfter(idleMs))) / idleMs / size
  await room.close()
  return { busyBytes, idleBytesPerSecond, states }
}

describe.each(benchmarkSizes ?? (isEndurance ? [14, 30, 100] : [14]))('in a room of %i', { timeout }, size => {
  it.each<[string, Scenario]>([
    ['arrive together', { arrivalIntervalMs: 0, editsAtOnce: true }],
    ['arrive one by one', { arrivalIntervalMs: 1500, editsAtOnce: true }],
    ['edit after they have met', { arrivalIntervalMs: 0, editsAtOnce: false }],
  ])('a document at most triples the traffic of joining if its members %s', async (title, scenario) => {
    const without = await measure(size, scenario, false)
    const { busyBytes, idleBytesPerSecond, states } = await measure(size, scenario, true)
    if (benchmarkSizes !== undefined)
      process.stdout.write(
        `${size} members ${title}: ${(without.busyBytes / 1e6).toFixed(2)} MB without a document, ` +
          `${(busyBytes / without.busyBytes).toFixed(2)} times that with one; ` +
          `then ${without.idleBytesPerSecond.toFixed(0)} and ${idleBytesPerSecond.toFixed(0)} B/s per member\n`,
      )
    expect(busyBytes).toBeLessThan(3 * without.busyBytes)
    expect(states).toEqual(
      Array(size).fill({ keyCount: size, peerCount: size - 1, sync: 'synced', presenceCount: size }),
    )
    expect(idleBytesPerSecond).toBeLessThan(idleBytesPerSecondMax)
  })
})
