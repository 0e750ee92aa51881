// These rooms run real peer sessions on a virtual clock, over links that can be slow or go silent.

import { onTestFinished, vi } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { Room } from '../../../src/network/room/room.ts'
import { SimulatedLinks } from '../network/connections/sessions/simulated-links.ts'
import { advanceTimeUntilSettled } from '../network/simulated-time.ts'

/** By this time a silent peer is unreachable, but far from leaving. */
export const detectionMs = 8000

export const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)

export async function impairedRooms<const Names extends readonly string[]>(names: Names, roundTripMs = 20) {
  vi.useFakeTimers()
  const links = new SimulatedLinks()
  links.delayMs = () => roundTripMs / 2
  const rooms = names.map(name => new Room({ adapter: links.adapter(peerId(name)), name }))
  onTestFinished(async () => {
    await advanceTimeUntilSettled(Promise.all(rooms.map(room => room.leave())))
    vi.useRealTimers()
  })
  await wait(5 * roundTripMs)
  return { links, rooms: rooms as { [Index in keyof Names]: Room } }
}
