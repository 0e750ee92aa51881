// In a large room without a relay, all members must discover each other and their connections must settle. This test
// runs connection managers and message forwarders in simulated time, with a fixed dial latency.

// @module-tag full

import { expect, it, onTestFinished, vi } from 'vitest'
import { memberIds, type PeerId } from '../../../../../src/engine/core/ids.ts'
import { stayConnectedWithHosts } from '../../../../../src/network/app/join/host-connections.ts'
import { ConnectionManager } from '../../../../../src/network/connections/connection-manager.ts'
import { MessageForwarder } from '../../../../../src/network/discovery/message-forwarder.ts'
import { hostsAmong, lingerMs } from '../../../../../src/network/discovery/nostr/rendezvous-hosts.ts'
import { longSimulation } from '../../simulated-time.ts'

const members = new Map<PeerId, Member>()
let dialCount = 0

vi.mock('../../../../../src/network/transport/libp2p/dialer-transport.ts', () => ({
  isPeerAddress: () => true,
  peerStreamProtocol: '',
}))
vi.mock('../../../../../src/network/connections/peer-connector.ts', () => ({
  get PeerConnector() {
    return Connector
  },
}))

type ConnectorListener = { routeChanged(route: string | null): void }

class Connector {
  readonly connect: () => void
  readonly dialRequested = () => this.connect()
  readonly #listener: ConnectorListener
  #otherEnd: Connector | null = null
  #isClosed = false

  constructor({ self, dialer }: Member, peer: PeerId, listener: ConnectorListener) {
    this.#listener = listener
    const dial = () => {
      if (this.route !== null || this.#isClosed || !dialer.peers().includes(peer)) return
      members.get(peer)?.libp2p.handle.mock.lastCall?.[1]({ status: 'open', dialer: this }, { remotePeer: self })
    }
    this.connect = () => void (self < peer && this.route === null && setTimeout(dial, 300))
  }

  get route(): string | null {
    return this.#otherEnd && 'direct'
  }

  acceptStream({ dialer }: { dialer: Connector }): void {
    dialCount++
    this.#setOtherEnd(dialer)
    dialer.#setOtherEnd(this)
  }

  hangUp(): void {
    const other = this.#otherEnd
    this.#setOtherEnd(null)
    if (other !== null) other.#setOtherEnd(null)
  }

  disconnect(): void {
    const other = this.#otherEnd
    this.#isClosed = true
    this.#otherEnd = null
    if (other !== null) other.#setOtherEnd(null)
  }

  #setOtherEnd(other: Connector | null): void {
    this.#otherEnd = other
    this.#listener.routeChanged(this.route)
  }
}

/** Also the libp2p node of its connection manager. */
class Member {
  readonly self: PeerId
  readonly manager: ConnectionManager
  readonly isReachable = true
  readonly dialSemaphore = {}
  readonly libp2p = {
    handle: vi.fn(),
    unhandle() {},
    addEventListener() {},
    removeEventListener() {},
    getConnections: () => [],
  }
  readonly dialer = {
    open: vi.fn().mockReturnValue(() => {}),
    peers: () => [...new Set([...this.#forwarder.peers(), ...this.#onNostr])],
    requestDial: (peer: PeerId) => members.get(peer)?.dialer.open.mock.lastCall?.[0].dialRequested(this.self),
  }
  readonly #forwarder: MessageForwarder
  readonly #onNostr = new Set<PeerId>()
  #neighbors: readonly PeerId[] = []
  #reportTimer?: NodeJS.Timeout

  constructor(self: PeerId) {
    this.self = self
    this.#forwarder = new MessageForwarder(self, { receive() {}, peersChanged: () => this.#reportPeers() })
    const listener = { receive() {}, peersChanged: (peers: readonly PeerId[]) => this.#setNeighbors(peers) }
    this.manager = new ConnectionManager(this as never, listener, () => {}, new Set())
    const send = (to: PeerId) => this.manager.keepConnected(to) && members.get(to)!.manager.keepConnected(self)
    const room = { self, peers: members, channel: () => ({ send }), onLeave() {} }
    stayConnectedWithHosts(room as never, () => (members.has(self) ? this.#forwarder.peers() : []))
  }

  meetOnNostr(peer: PeerId): void {
    this.#onNostr.add(peer)
    this.#reportPeers()
    setTimeout(() => this.#onNostr.delete(peer), lingerMs)
  }

  #reportPeers(): void {
    clearTimeout(this.#reportTimer)
    this.#reportTimer = setTimeout(() => this.dialer.open.mock.lastCall![0].peersChanged(this.dialer.peers()))
  }

  #setNeighbors(peers: readonly PeerId[]): void {
    for (const peer of this.#neighbors) if (!peers.includes(peer)) this.#forwarder.removeNeighbor(peer)
    for (const peer of peers.filter(peer => !this.#neighbors.includes(peer))) {
      const receiver = members.get(peer)!.#forwarder
      const send = (bytes: Uint8Array) => void setTimeout(() => receiver.receive(this.self, bytes), 10)
      this.#forwarder.addNeighbor(peer, { send, forward() {} })
    }
    this.#neighbors = peers
  }
}

function expectToSettle(): void {
  vi.advanceTimersByTime(30_000)
  dialCount = 0
  vi.advanceTimersByTime(70_000)
  const discoveredCounts = new Set([...members.values()].map(({ dialer }) => dialer.peers().length))
  expect({ discoveredCounts, dialCount }).toEqual({ discoveredCounts: new Set([members.size - 1]), dialCount: 0 })
}

it('a class of 36 settles after all have joined, and after all hosts have left', {
  ...longSimulation,
}, () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  for (const id of memberIds(36).toReversed()) {
    const member = new Member(id)
    for (const host of hostsAmong(members.keys())) {
      member.meetOnNostr(host)
      members.get(host)!.meetOnNostr(id)
    }
    members.set(id, member)
    vi.advanceTimersByTime(1000)
  }
  expectToSettle()
  for (const host of hostsAmong(members.keys())) {
    members.get(host)!.manager.close()
    members.delete(host)
  }
  expectToSettle()
})
