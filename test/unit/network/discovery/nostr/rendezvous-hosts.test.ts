// Which members of a connected room stay on the Nostr relays, and announce it. The relay is in memory, and time is simulated.

// @module-tag ci

import { afterEach, beforeEach, expect, it, type Mock, onTestFinished, vi } from 'vitest'
import { memberIds, type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { peerExpiryMs } from '../../../../../src/network/discovery/nostr/announcement-times.ts'
import { EnvelopeCodec } from '../../../../../src/network/discovery/nostr/envelope.ts'
import { type NostrAdapter, nostrAdapter } from '../../../../../src/network/discovery/nostr/network-adapter.ts'
import { hostsMax, lingerMs } from '../../../../../src/network/discovery/nostr/rendezvous-hosts.ts'
import { FakeSocket } from './fake-socket.ts'

interface Member {
  readonly id: PeerId
  readonly adapter: NostrAdapter
  readonly socket: FakeSocket
  readonly peersChanged: Mock
  /** The times of its announcements, except for answers. */
  readonly announcedMs: number[]
  /** How often it has connected with the relay. */
  joinCount(): number
}

const rendezvousId = '1'.repeat(64)

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

it('one member of each connected group announces it after five minutes, so that the groups find each other', async () => {
  const [left, right] = [await connectedPair(), await connectedPair()]
  const publishers = shareRelay([...left, ...right])
  vi.advanceTimersByTime(290_000)
  expect(publishers).toEqual([])
  vi.advanceTimersByTime(10_000)
  expect(publishers).toEqual([left[0].id, right[0].id])
  for (const [{ announcedMs }] of [left, right]) expect(announcedMs.at(-1)! - announcedMs.at(-2)!).toBe(300_000)
  await vi.waitFor(() => expect(left[0].adapter.peers()).toContain(right[0].id))
  await vi.waitFor(() => expect(right[0].adapter.peers()).toContain(left[0].id))
})

it('one member stays on the relays even if the lowest IDs do not use them, and is replaced when it leaves', async () => {
  const invited = memberIds(hostsMax).map(id => peerId(`0${id}`))
  const [first, second] = await connectedPair(invited)
  vi.advanceTimersByTime(lingerMs)
  expect([first.adapter.peers(), second.adapter.peers()]).toEqual([[second.id], []])
  second.adapter.setMembers(invited)
  expect(second.joinCount()).toBe(2)
})

it('a member that has not been heard for minutes is reported as soon as it announces itself again', async () => {
  const [first, second] = await connectedPair()
  await vi.advanceTimersByTimeAsync(peerExpiryMs)
  expect(first.adapter.peers()).toEqual([])
  first.peersChanged.mockClear()
  second.adapter.setMembers([])
  expect(first.peersChanged).toHaveBeenCalledWith([second.id])
})

/** They have met on a relay that others did not use. The lower id first. */
async function connectedPair(otherMembers: readonly PeerId[] = []): Promise<readonly [Member, Member]> {
  const [first, second] = [await join(), await join()]
  shareRelay([first, second])
  for (const { socket } of [first, second]) socket.emit('open')
  await vi.waitFor(() => expect([first.adapter.peers(), second.adapter.peers()]).toEqual([[second.id], [first.id]]))
  first.adapter.setMembers([second.id, ...otherMembers])
  second.adapter.setMembers([first.id, ...otherMembers])
  await vi.advanceTimersByTimeAsync(2000) // the other first announcements, and their answers
  return first.id < second.id ? [first, second] : [second, first]
}

/** Returns the list to which the author of each further announcement is added, except for answers. */
function shareRelay(members: readonly Member[]): PeerId[] {
  const publishers: PeerId[] = []
  for (const { id, socket, announcedMs } of members)
    socket.send = message => {
      const [type, event] = JSON.parse(`${message}`)
      if (type !== 'EVENT') return
      const envelope = new EnvelopeCodec(rendezvousId).decode(event)
      if (envelope?.type === 'announcement' && !envelope.isResponse) {
        publishers.push(id)
        announcedMs.push(performance.now())
      }
      for (const member of members) member.socket.emit('message', JSON.stringify(['EVENT', 'room', event]))
    }
  return publishers
}

async function join(): Promise<Member> {
  const privateKey = await generateKeyPair()
  const [id, socket] = [peerIdOfKey(privateKey), new FakeSocket()]
  const openWebSocket = vi.fn(() => socket)
  const adapter = nostrAdapter({
    self: id,
    privateKey,
    rendezvousId,
    relays: ['ws://127.0.0.1/'],
    openWebSocket,
    clockOffsetMs: Promise.resolve(0),
    onStatus: () => {},
  })
  const peersChanged = vi.fn()
  onTestFinished(adapter.open({ receive: () => {}, peersChanged }))
  await vi.waitFor(() => expect(openWebSocket).toHaveBeenCalled())
  return { id, adapter, socket, peersChanged, announcedMs: [], joinCount: () => openWebSocket.mock.calls.length }
}
