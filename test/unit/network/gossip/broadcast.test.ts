// Broadcaster of a room, with a gossip network that only counts how often it is used.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import {
  Broadcaster,
  type BroadcasterOptions,
  failureCheckIntervalMs,
  newcomerPeriodMs,
} from '../../../../src/network/gossip/broadcast.ts'
import type { GossipListener, GossipNetwork } from '../../../../src/network/gossip/gossipsub.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const [ann, bob, eve] = [peerId('ann'), peerId('bob'), peerId('eve')]

const gossip = {
  subscribers: () => new Set(),
  connected: () => {},
  disconnected: () => {},
  close: async () => {},
} as unknown as GossipNetwork

const options: Omit<BroadcasterOptions, 'self'> = {
  profile: () => ({ name: '', presence: '' }),
  now: () => performance.now(),
  openGossip: async () => gossip,
  send: () => undefined,
  hasMet: () => true,
  accepts: () => true,
  received: () => {},
  peerFailed: () => {},
  failed: () => {},
}

it('checks for silent members while some are not connected, and stops when all are', async () => {
  const now = vi.fn(() => performance.now())
  const broadcaster = new Broadcaster({ ...options, self: bob, now, openGossip: async () => gossip })
  const checksInTenIntervals = async () => {
    now.mockClear()
    await vi.advanceTimersByTimeAsync(10 * failureCheckIntervalMs)
    return now.mock.calls.length
  }
  broadcaster.setUnconnectedPeers([ann], [])
  expect(await checksInTenIntervals()).toBeGreaterThanOrEqual(9)
  broadcaster.setUnconnectedPeers([], [])
  broadcaster.peerConnected(ann, { session: 1, number: 0 })
  await checksInTenIntervals()
  expect(await checksInTenIntervals()).toBe(0)
  broadcaster.setUnconnectedPeers([ann], [])
  expect(await checksInTenIntervals()).toBeGreaterThanOrEqual(9)
  await broadcaster.close()
})

/** A member that is connected with nobody: all that it hears and says passes through Eve. */
async function joinBehindEve(self: PeerId) {
  const [signed, received]: [Uint8Array[], number[][]] = [[], []]
  const profile = { name: `${self}`, presence: '' }
  const namesHeard: string[] = []
  let listener!: GossipListener
  const broadcaster = new Broadcaster({
    ...options,
    self,
    profile: () => profile,
    received(_, message) {
      if ('bytes' in message) received.push([...message.bytes])
      else if (message.type === 'heartbeat') namesHeard.push(message.name)
    },
    openGossip: async opened => {
      listener = opened
      const publish = async (bytes: Uint8Array) => void signed.push(bytes)
      return { ...gossip, subscribers: () => new Set([eve]), publish } as unknown as GossipNetwork
    },
  })
  broadcaster.setUnconnectedPeers(
    [ann, bob].filter(peer => peer !== self),
    [],
  )
  await vi.advanceTimersByTimeAsync(failureCheckIntervalMs)
  const say = (number: number) =>
    void broadcaster.send({ type: 'broadcast', channel: '', bytes: Uint8Array.of(number) })
  const hear = (author: PeerId, bytes: Uint8Array) =>
    listener.received(author, bytes, { firstFrom: eve, duplicatesFrom: new Set() })
  const forwards = (author: PeerId, bytes: Uint8Array) => listener.shouldForward(author, bytes)
  const rename = (name: string) => {
    profile.name = name
    broadcaster.sendProfile()
  }
  const setPresent = (peers: readonly PeerId[]) => broadcaster.setUnconnectedPeers(peers, [])
  return { say, hear, forwards, rename, setPresent, signed, received, namesHeard, close: () => broadcaster.close() }
}

it('a newcomer ignores broadcasts from before it joined, and receives all new ones', async () => {
  const annsPage = await joinBehindEve(ann)
  annsPage.say(1)
  annsPage.say(2)
  const earlier = annsPage.signed.splice(0)
  const bobsPage = await joinBehindEve(bob)
  for (const bytes of bobsPage.signed) annsPage.hear(bob, bytes) // the heartbeat of the newcomer
  for (const bytes of earlier) bobsPage.hear(ann, bytes)
  annsPage.say(3)
  for (const bytes of annsPage.signed.splice(0)) bobsPage.hear(ann, bytes)
  await vi.advanceTimersByTimeAsync(newcomerPeriodMs + 1)
  annsPage.say(4)
  for (const bytes of [...earlier, ...annsPage.signed]) bobsPage.hear(ann, bytes)
  expect(bobsPage.received).toEqual([[3], [4]])
  await Promise.all([annsPage.close(), bobsPage.close()])
})

it('replayed heartbeats neither bring a member back nor revert its name', async () => {
  const annsPage = await joinBehindEve(ann)
  const eldest = annsPage.signed.splice(0)
  annsPage.rename('an')
  const earlier = annsPage.signed.splice(0)
  const bobsPage = await joinBehindEve(bob)
  const hearAll = (heartbeats: readonly Uint8Array[]) => {
    for (const bytes of heartbeats) bobsPage.hear(ann, bytes)
  }
  for (const bytes of bobsPage.signed) annsPage.hear(bob, bytes)
  annsPage.rename('anna')
  const latest = annsPage.signed.splice(0)
  bobsPage.setPresent([])
  hearAll(eldest)
  expect(bobsPage.namesHeard).toEqual([])
  bobsPage.setPresent([ann])
  hearAll(latest)
  hearAll(earlier)
  expect(bobsPage.namesHeard).toEqual(['anna'])
  await Promise.all([annsPage.close(), bobsPage.close()])
})

it('a broadcast is forwarded once, however often another member repeats it', async () => {
  const [annsPage, bobsPage] = [await joinBehindEve(ann), await joinBehindEve(bob)]
  annsPage.say(1)
  const bytes = annsPage.signed.at(-1)!
  expect(bobsPage.forwards(ann, bytes)).toBe(true)
  bobsPage.hear(ann, bytes)
  expect(bobsPage.forwards(ann, bytes)).toBe(false)
  await Promise.all([annsPage.close(), bobsPage.close()])
})
