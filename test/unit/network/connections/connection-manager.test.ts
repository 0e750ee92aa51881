// Which connections the connection manager opens, keeps and closes. Fake ports stand in for WebRTC connections.

// @module-tag ci

import { afterEach, describe, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../src/network/base/identity/ed25519-key-pair.ts'
import { maintenanceIntervalMs, onDemandIdleTimeoutMs } from '../../../../src/network/connections/connection-manager.ts'
import { libp2pNetworkAdapter } from '../../../../src/network/connections/libp2p-network-adapter.ts'
import { largeRoomNeighborsMax, neighborsOf } from '../../../../src/network/connections/topology.ts'
import { unusedConnectionsMax, unusedLifetimeMs } from '../../../../src/network/connections/unused-connections.ts'
import { connectTimeoutMs } from '../../../../src/network/messaging/outbox.ts'
import { multiaddrOf } from '../../../../src/network/transport/libp2p/dialer-transport.ts'
import { createLibp2pNode } from '../../../../src/network/transport/libp2p/node.ts'
import {
  BufferedPortListener,
  type Port,
  type PortListener,
} from '../../../../src/network/transport/message-ports/message-port.ts'
import { directRoute, fullMeshNeighborsMax, roomMembersMax } from '../../../../src/network/transport/network-adapter.ts'
import { frame } from '../../../security/muxer-frame.ts'

const newPeer = async () => peerIdOfKey(await generateKeyPair())
const [bob, eve] = [await newPeer(), await newPeer()]
const crowd = await Promise.all(Array.from({ length: roomMembersMax }, newPeer))

let leave: () => void
afterEach(() => {
  leave()
  vi.useRealTimers()
  vi.restoreAllMocks()
})

class DirectPort implements Port {
  readonly bufferedBytes = 0
  isOpen = true
  readonly #listener = new BufferedPortListener()

  send(): void {}

  listen(listener: PortListener): void {
    this.#listener.listen(listener)
  }

  close(): void {
    this.isOpen = false
    this.#listener.closed()
  }

  openStream(): void {
    this.#listener.message(frame('open'))
  }
}

async function joinRoom() {
  const node = await createLibp2pNode({ privateKey: await generateKeyPair(), signalingAdapters: () => [] })
  vi.useFakeTimers()
  const open = vi.spyOn(node.dialer, 'open')
  const adapter = libp2pNetworkAdapter({ node })
  const close = adapter.open({ receive() {}, peersChanged() {} })
  leave = () => {
    close()
    for (const connection of node.libp2p.getConnections()) connection.abort(new Error('the test has ended'))
    void node.stop()
  }
  const dial = async (peer: PeerId, stream?: 'with a stream') => {
    const port = new DirectPort()
    open.mock.lastCall![0].accepted(peer, directRoute, port)
    await vi.advanceTimersByTimeAsync(0)
    if (stream !== undefined) port.openStream()
    await vi.advanceTimersByTimeAsync(0)
    return port
  }
  const { dialRequested, peersChanged } = open.mock.lastCall![0]
  return { adapter, dial, node, requestDial: dialRequested, reportPeers: peersChanged }
}

const openCount = (ports: readonly DirectPort[]): number => ports.filter(({ isOpen }) => isOpen).length

it("connections without a stream time out, while members' connections stay open", async () => {
  const { adapter, dial } = await joinRoom()
  const [idle, used] = [await dial(eve), await dial(bob, 'with a stream')]
  await vi.advanceTimersByTimeAsync(unusedLifetimeMs - 1)
  expect(idle.isOpen).toBe(true)
  await vi.advanceTimersByTimeAsync(maintenanceIntervalMs + 1)
  expect([idle.isOpen, used.isOpen]).toEqual([false, true])
  expect(adapter.peers()).toEqual([bob])
})

it('a tunnel whose stream never arrives is closed, so it cannot lock its peer out', async () => {
  const { dial, node } = await joinRoom()
  const port = await dial(bob)
  Object.assign(node.libp2p.getConnections()[0]!, { remoteAddr: multiaddrOf(bob, 'relay') })
  await vi.advanceTimersByTimeAsync(unusedLifetimeMs + maintenanceIntervalMs)
  expect(port.isOpen).toBe(false)
})

it("a peer that keeps dialing loses its own connections, not another peer's", async () => {
  const { adapter, dial } = await joinRoom()
  const honest = await dial(bob)
  const hostile = []
  for (let count = 0; count < unusedConnectionsMax + 10; count++) hostile.push(await dial(eve))
  expect(openCount(hostile)).toBe(unusedConnectionsMax - 1)
  honest.openStream()
  await vi.advanceTimersByTimeAsync(0)
  expect(adapter.peers()).toEqual([bob])
})

it("a banned peer's connection is closed immediately", async () => {
  const { adapter, dial } = await joinRoom()
  await dial(eve, 'with a stream')
  const spare = await dial(eve)
  adapter.ban(eve)
  expect(spare.isOpen).toBe(false)
  expect((await dial(eve)).isOpen).toBe(false)
})

it('a peer that was banned without a connection cannot open one, even after the page was restored from the cache', async () => {
  const { adapter, dial } = await joinRoom()
  adapter.ban(eve)
  expect((await dial(eve)).isOpen).toBe(false)
  adapter.suspend()
  adapter.resume()
  expect([(await dial(eve)).isOpen, (await dial(bob)).isOpen]).toEqual([false, true])
})

it('a banned peer keeps its place in the topology, so others do not close connections that this page needs', async () => {
  const { adapter, node, reportPeers } = await joinRoom()
  const discovered = [...crowd.slice(0, fullMeshNeighborsMax), eve]
  vi.spyOn(node.dialer, 'peers').mockReturnValue(discovered)
  adapter.ban(eve)
  reportPeers(discovered)
  await vi.advanceTimersByTimeAsync(maintenanceIntervalMs)
  const neighbors = neighborsOf(node.self, discovered)
  expect(adapter.unconnectedPeers()).toEqual(discovered.filter(peer => peer !== eve && !neighbors.has(peer)))
  expect(adapter.keepConnected(eve)).toBe(false)
})

/** This page has written to all of the crowd, and is connected with them. */
async function joinFullRoom() {
  const room = await joinRoom()
  const discovered = vi.spyOn(room.node.dialer, 'peers').mockReturnValue([...crowd, bob])
  const ports = []
  for (const peer of crowd) {
    expect(room.adapter.keepConnected(peer)).toBe(true)
    ports.push(await room.dial(peer, 'with a stream'))
  }
  return { ...room, discovered, ports }
}

it('a discovered peer can connect even when all slots are taken', async () => {
  const { adapter, dial, ports } = await joinFullRoom()
  expect(adapter.keepConnected(bob)).toBe(true)
  await dial(bob, 'with a stream')
  expect(adapter.peers()).toContain(bob)
  expect(openCount(ports)).toBe(crowd.length)
})

it('unreachable peers in the dial queue do not make a message to another peer time out', async () => {
  const { adapter, node, requestDial } = await joinRoom()
  const silent = Array.from({ length: 30 }, (_, number) => peerId(`silent${number}`))
  const honest = peerId('honest') // above the id of this page, which therefore dials
  vi.spyOn(node.dialer, 'peers').mockReturnValue([...silent, honest])
  vi.spyOn(node.dialer, 'routesTo').mockReturnValue([directRoute, 'relay'])
  const dialRoute = vi.spyOn(node.transport, 'dialRoute').mockReturnValue(new Promise(() => {}))
  for (const peer of silent) requestDial(peer)
  adapter.keepConnected(honest)
  await vi.advanceTimersByTimeAsync(connectTimeoutMs / 2)
  expect(dialRoute.mock.calls.filter(([peer]) => peer === honest).map(([, route]) => route)).toEqual(['relay'])
})

async function joinWithDecliningPeer() {
  const room = await joinRoom()
  const declining = peerId('declining') // above the id of this page, which therefore dials
  vi.spyOn(room.node.dialer, 'peers').mockReturnValue([declining])
  vi.spyOn(room.node.dialer, 'routesTo').mockReturnValue([directRoute])
  const dialRoute = vi.spyOn(room.node.transport, 'dialRoute').mockRejectedValue(new Error('declined'))
  return { ...room, declining, dialRoute }
}

it.each(['its requests', 'changes of the discovered peers'])(
  'a peer that declines every dial is dialed at most about once a second, despite %s',
  async cause => {
    const { declining, dialRoute, reportPeers, requestDial } = await joinWithDecliningPeer()
    for (let atMs = 0; atMs < 10_000; atMs += 50) {
      if (cause === 'its requests') requestDial(declining)
      else reportPeers([declining])
      await vi.advanceTimersByTimeAsync(50)
    }
    expect(dialRoute.mock.calls.length).toBeGreaterThan(1)
    expect(dialRoute.mock.calls.length).toBeLessThanOrEqual(10)
  },
)

it('a long-unreachable peer is dialed immediately when it asks', async () => {
  const { adapter, declining, dialRoute, requestDial } = await joinWithDecliningPeer()
  adapter.keepConnected(declining)
  await vi.advanceTimersByTimeAsync(25_000)
  dialRoute.mockClear()
  requestDial(declining)
  await vi.advanceTimersByTimeAsync(0)
  expect(dialRoute).toHaveBeenCalledOnce()
})

describe('a tunneled peer whose WebRTC dials fail', () => {
  async function joinWithTunnel({ isDialer }: { isDialer: boolean }) {
    const ids = [bob, eve, ...crowd].toSorted()
    let room = await joinRoom()
    // Retry in the rare case that this page's random ID is the lowest or the highest of all.
    while (room.node.self < ids[0]! || room.node.self > ids.at(-1)!) {
      leave()
      vi.useRealTimers()
      room = await joinRoom()
    }
    const { node, adapter, dial, reportPeers } = room
    const peer = isDialer ? ids.at(-1)! : ids[0]!
    const port = await dial(peer)
    Object.assign(node.libp2p.getConnections()[0]!, { remoteAddr: multiaddrOf(peer, 'relay') })
    port.openStream()
    await vi.advanceTimersByTimeAsync(0)
    vi.spyOn(node.dialer, 'peers').mockReturnValue([peer])
    vi.spyOn(node.dialer, 'routesTo').mockReturnValue([directRoute, 'relay'])
    const dialRoute = vi.spyOn(node.transport, 'dialRoute').mockRejectedValue(new Error('unreachable'))
    reportPeers([peer])
    const idleFor = async (minutes: number) => {
      for (let count = 0; count < 6 * minutes; count++) {
        reportPeers([peer])
        await vi.advanceTimersByTimeAsync(10_000)
      }
      expect(adapter.routeTo(peer)).toBe('relay')
      return dialRoute.mock.calls.splice(0).length
    }
    return { ...room, peer, dialRoute, idleFor }
  }

  it('is redialed at doubling intervals, up to half an hour', async () => {
    const { idleFor } = await joinWithTunnel({ isDialer: true })
    expect([await idleFor(1), await idleFor(39), await idleFor(60)]).toEqual([7, 6, 2])
  })

  it('is redialed at once when our network changes, and the backoff starts over', async () => {
    const { adapter, dialRoute, idleFor } = await joinWithTunnel({ isDialer: true })
    await idleFor(10)
    adapter.retryNow()
    await vi.advanceTimersByTimeAsync(0)
    expect(dialRoute).toHaveBeenCalledOnce()
    expect(await idleFor(1)).toBe(7)
  })

  it('is redialed at once when it asks', async () => {
    const { peer, requestDial, dialRoute, idleFor } = await joinWithTunnel({ isDialer: true })
    await idleFor(10)
    requestDial(peer)
    await vi.advanceTimersByTimeAsync(0)
    expect(dialRoute).toHaveBeenCalledOnce()
  })

  it('is asked to redial when our network changes, if it is the one that dials', async () => {
    const { adapter, node, peer, idleFor } = await joinWithTunnel({ isDialer: false })
    const requestDial = vi.spyOn(node.dialer, 'requestDial')
    await idleFor(1)
    expect(requestDial).not.toHaveBeenCalled()
    adapter.retryNow()
    expect(requestDial).toHaveBeenCalledExactlyOnceWith(peer)
  })
})

it('a queued dial does not open a second tunnel while the first is opening', async () => {
  const { adapter, node } = await joinRoom()
  const peers = Array.from({ length: 12 }, (_, number) => peerId(`silent${number}`))
  vi.spyOn(node.dialer, 'peers').mockReturnValue(peers)
  vi.spyOn(node.dialer, 'routesTo').mockReturnValue([directRoute, 'relay'])
  const dialRoute = vi.spyOn(node.transport, 'dialRoute').mockReturnValue(new Promise(() => {}))
  for (const peer of peers) adapter.keepConnected(peer)
  await vi.advanceTimersByTimeAsync(2 * connectTimeoutMs)
  const routesTo = (peer: PeerId) => dialRoute.mock.calls.flatMap(([to, route]) => (to === peer ? [route] : []))
  expect(routesTo(peers.at(-1)!)).toEqual(['relay', directRoute])
})

it('undiscovered peers are evicted only to make room for a discovered one', async () => {
  const { adapter, dial, discovered, ports } = await joinFullRoom()
  discovered.mockReturnValue([crowd.at(-1)!, bob])
  expect((await dial(eve, 'with a stream')).isOpen).toBe(false)
  await dial(bob, 'with a stream')
  await vi.advanceTimersByTimeAsync(maintenanceIntervalMs)
  expect(adapter.peers()).toEqual([...crowd.toSpliced(-2, 1), bob])
  expect(openCount(ports)).toBe(crowd.length - 1)
})

it('an instructor stays connected to a full class while sending, and only to neighbors afterward', async () => {
  const { adapter, discovered } = await joinFullRoom()
  discovered.mockReturnValue(crowd)
  await vi.advanceTimersByTimeAsync(onDemandIdleTimeoutMs / 2)
  for (const peer of crowd) adapter.keepConnected(peer)
  await vi.advanceTimersByTimeAsync(onDemandIdleTimeoutMs - 1)
  expect(adapter.peers()).toEqual(crowd)
  await vi.advanceTimersByTimeAsync(maintenanceIntervalMs + 1)
  expect(adapter.peers().length).toBeLessThanOrEqual(largeRoomNeighborsMax)
})
