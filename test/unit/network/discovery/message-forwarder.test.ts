// Forwarding between the neighbors of a peer, one of which lies about its own.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { MessageForwarder, responseTimeoutMs } from '../../../../src/network/discovery/message-forwarder.ts'
import { adapterPeersMax } from '../../../../src/network/transport/network-adapter.ts'

const [ann, bob, eve, host] = [peerId('ann'), peerId('bob'), peerId('eve'), peerId('host')] as const
const invented = Array.from({ length: adapterPeersMax }, (_, number) => peerId(`invented${number}`))

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** Ann is connected with Eve and the host, Bob with the host only. Eve announces others as well, without a connection. */
function connectWithLiar(announced: readonly PeerId[]) {
  const received: string[] = []
  const create = (self: PeerId) =>
    new MessageForwarder(self, {
      receive: (from, bytes) => received.push(`${self} from ${from}: ${bytes}`),
      peersChanged: () => {},
    })
  const peers = new Map([ann, bob, eve, host].map(id => [id, create(id)]))
  const addNeighbor = (id: PeerId, neighbor: PeerId) => {
    const send = (bytes: Uint8Array) => void peers.get(neighbor)?.receive(id, bytes)
    peers.get(id)!.addNeighbor(neighbor, { send: bytes => void send(bytes), forward: send })
  }
  for (const peer of announced) peers.get(eve)!.addNeighbor(peer, { send: () => undefined, forward: () => {} })
  for (const [left, right] of [
    [ann, eve],
    [ann, host],
    [bob, host],
  ] as const) {
    addNeighbor(left, right)
    addNeighbor(right, left)
  }
  vi.runAllTimers() // many changes are announced later
  return { peers, received }
}

it('tries another neighbor when the first forwards nothing', () => {
  const { peers, received } = connectWithLiar([bob])
  const send = (from: PeerId, to: PeerId, ...bytes: number[]) => peers.get(from)!.send(to, Uint8Array.from(bytes))
  send(ann, bob, 1)
  expect(received).toEqual([])
  vi.advanceTimersByTime(responseTimeoutMs + 1)
  send(ann, bob, 2)
  send(bob, ann, 3)
  vi.advanceTimersByTime(responseTimeoutMs + 1)
  send(ann, bob, 4)
  expect(received).toEqual(['bob from ann: 2', 'ann from bob: 3', 'bob from ann: 4'])
})

it('lists a limited number of peers, starting with its neighbors', () => {
  const { peers } = connectWithLiar(invented)
  expect(peers.get(ann)!.peers()).toHaveLength(adapterPeersMax)
  expect(peers.get(ann)!.peers()).toEqual(expect.arrayContaining([eve, host]))
})

it('batches announcements of many departures, and still announces the next newcomer', () => {
  let sentBytes = 0
  const counting = { send: (bytes: Uint8Array) => void (sentBytes += bytes.length), forward: () => {} }
  const ofAnn = new MessageForwarder(ann, { receive: () => {}, peersChanged: () => {} })
  const ofHost = new MessageForwarder(host, { receive: () => {}, peersChanged: () => {} })
  ofAnn.addNeighbor(host, { send: () => undefined, forward: () => {} })
  ofHost.addNeighbor(ann, { send: bytes => void ofAnn.receive(host, bytes), forward: () => {} })
  for (let round = 0; round < 2; round++) {
    for (const peer of invented.slice(0, 120)) ofHost.addNeighbor(peer, counting)
    for (const peer of invented.slice(0, 120)) ofHost.removeNeighbor(peer)
  }
  ofHost.addNeighbor(bob, counting)
  vi.advanceTimersByTime(4000)
  expect(sentBytes).toBeLessThan(1_000_000)
  expect(ofAnn.peers()).toEqual([host, bob])
})
