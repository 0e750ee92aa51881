// Two groups of one room that have missed each other on the Nostr relays. The relay is in memory, and time is simulated.

import { expect, it, onTestFinished, vi } from 'vitest'
import type { PeerId } from '../../../src/core/ids.ts'
import { generateKeyPair, peerIdOfKey } from '../../../src/swarm/identity/ed25519-key-pair.ts'
import { type NostrAdapter, nostrAdapter } from '../../../src/swarm/nostr/network-adapter.ts'
import { FakeSocket } from './fake-socket.ts'

interface Member {
  readonly id: PeerId
  readonly adapter: NostrAdapter
  readonly socket: FakeSocket
}

it('one member of each connected group announces it after five minutes, so that the groups find each other', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const [left, right] = [await connectedPair(), await connectedPair()]
  const members = [...left, ...right]
  for (const { socket } of members) socket.emit('open')
  vi.advanceTimersByTime(1500) // the first announcements are lost
  const publishers: PeerId[] = []
  for (const { id, socket } of members)
    socket.send = message => {
      publishers.push(id)
      const [, event] = JSON.parse(`${message}`)
      for (const member of members) member.socket.emit('message', JSON.stringify(['EVENT', 'room', event]))
    }
  vi.advanceTimersByTime(299_999)
  expect(publishers).toEqual([])
  vi.advanceTimersByTime(1)
  expect(publishers).toEqual([left[0].id, right[0].id])
  await vi.waitFor(() => expect(left[0].adapter.peers()).toContain(right[0].id))
  await vi.waitFor(() => expect(right[0].adapter.peers()).toContain(left[0].id))
})

/** The lower id first. */
async function connectedPair(): Promise<readonly [Member, Member]> {
  const [first, second] = [await join(), await join()]
  first.adapter.setMembers([second.id])
  second.adapter.setMembers([first.id])
  return first.id < second.id ? [first, second] : [second, first]
}

async function join(): Promise<Member> {
  const privateKey = await generateKeyPair()
  const [id, socket] = [peerIdOfKey(privateKey), new FakeSocket()]
  const openWebSocket = vi.fn(() => socket)
  const adapter = nostrAdapter({
    self: id,
    privateKey,
    rendezvousId: '1'.repeat(64),
    relays: ['ws://127.0.0.1/'],
    openWebSocket,
    clockOffsetMs: Promise.resolve(0),
    onStatus: () => {},
  })
  onTestFinished(adapter.open({ receive: () => {}, peersChanged: () => {} }))
  await vi.waitFor(() => expect(openWebSocket).toHaveBeenCalled())
  return { id, adapter, socket }
}
