// Peer connector over signaling adapters that can fail: choice of routes, retries and reported errors.

// @module-tag ci

import { setTimeout as delay } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { nextTask } from '../../../../src/network/base/async/sleep.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../src/network/base/identity/ed25519-key-pair.ts'
import { libp2pNetworkAdapter } from '../../../../src/network/connections/libp2p-network-adapter.ts'
import { directHeadStartMs } from '../../../../src/network/connections/peer-connector.ts'
import { peerSessions } from '../../../../src/network/connections/sessions/peer-sessions.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { multiaddrOf } from '../../../../src/network/transport/libp2p/dialer-transport.ts'
import { createLibp2pNode, type Libp2pNode } from '../../../../src/network/transport/libp2p/node.ts'
import {
  directRoute,
  type NetworkAdapter,
  type PeerRoute,
  viaTabs,
} from '../../../../src/network/transport/network-adapter.ts'
import { delayed } from '../discovery/delayed-adapter.ts'
import { eventually } from '../eventually.ts'

type Member = Awaited<ReturnType<typeof pair>>['members'][number]

async function pair(
  wrap: (adapter: NetworkAdapter, name: string) => NetworkAdapter,
  prepare = (_: Libp2pNode) => {},
  secondRoute = 'far',
) {
  const hubs = { near: new InMemoryNetwork(), [secondRoute]: new InMemoryNetwork() }
  const warnings: string[] = []
  const members = await Promise.all(
    [0, 1].map(async () => {
      const privateKey = await generateKeyPair()
      const self = peerIdOfKey(privateKey)
      const signalingAdapters = () =>
        Object.entries(hubs).map(([name, network]) => ({ name, adapter: wrap(network.adapter(self), name) }))
      const node = await createLibp2pNode({ privateKey, signalingAdapters })
      prepare(node)
      const links = libp2pNetworkAdapter({ node, onConnectError: (_, error) => warnings.push(error.message) })
      const adapter = { ...links, ...peerSessions(links) }
      const received: number[] = []
      const close = adapter.open({ receive: (_, bytes) => received.push(bytes[0]!), peersChanged: () => {} })
      return { node, adapter, received, close }
    }),
  )
  const dispose = async () => {
    for (const { adapter, close, node } of members) {
      close()
      await adapter.closed
      await node.stop()
    }
  }
  return { members, warnings, dispose }
}

/** Node has no WebRTC: a signaling adapter simulates the direct route. */
function standInForDirect({ dialer, transport }: Libp2pNode, carrier: PeerRoute): void {
  const routes = dialer.routesTo.bind(dialer)
  const reach = transport.dialRoute.bind(transport)
  dialer.routesTo = peer => routes(peer).map(route => (route === carrier ? directRoute : route))
  transport.dialRoute = async (peer, route, signal) => {
    const connection = await reach(peer, route === directRoute ? carrier : route, signal)
    return route === directRoute
      ? Object.assign(connection, { remoteAddr: multiaddrOf(peer, directRoute) })
      : connection
  }
}

describe('two routes that open at the same time', () => {
  it.each([
    { slowMs: 185, order: 'both open before either is greeted' },
    { slowMs: 400, order: 'one is replaced remotely before the other is greeted here' },
  ])('become one stream for both sides without losing a message: $order', async ({ slowMs }) => {
    const { members, dispose } = await pair(
      (adapter, name) => (name === 'near' ? delayed(adapter, slowMs) : adapter),
      node => standInForDirect(node, 'near'),
    )
    const [left, right] = members as [Member, Member]
    await eventually(() => members.map(({ adapter }) => adapter.peers().length)).toEqual([1, 1])
    const said = Array.from({ length: 100 }, (_, number) => number)
    for (const number of said) {
      left.adapter.send(right.adapter.self, Uint8Array.of(number))
      right.adapter.send(left.adapter.self, Uint8Array.of(number))
      await delay(10)
    }
    await eventually(() => members.map(({ received }) => received)).toEqual([said, said])
    await dispose()
  })
})

describe('while a direct route is still opening', () => {
  async function dialWithSilentDirectRoute(tunnelRoute: PeerRoute) {
    const triedMs = new Map<PeerRoute, number>()
    const members = await pair(
      (adapter, name) => (name === 'near' ? { ...adapter, send: () => undefined } : adapter),
      node => {
        standInForDirect(node, 'near')
        const { transport } = node
        const reach = transport.dialRoute.bind(transport)
        transport.dialRoute = (peer, route, signal) => {
          triedMs.set(route, performance.now())
          return reach(peer, route, signal)
        }
      },
      tunnelRoute,
    )
    return { ...members, triedMs }
  }

  it('a tunnel through a server is dialed at once, and carries messages', async () => {
    const { members, triedMs, dispose } = await dialWithSilentDirectRoute('relay')
    const [left, right] = members as [Member, Member]
    await eventually(() => members.map(({ adapter }) => adapter.peers().length)).toEqual([1, 1])
    left.adapter.send(right.adapter.self, Uint8Array.of(5))
    await eventually(() => right.received).toEqual([5])
    expect([...triedMs.keys()]).toEqual(['relay', directRoute])
    await dispose()
  })

  it('a tunnel between tabs waits for its head start, although other members come and go', async () => {
    const { members, triedMs, dispose } = await dialWithSilentDirectRoute(viaTabs)
    await eventually(() => [...triedMs.keys()]).toEqual([directRoute])
    for (const { adapter } of members) adapter.retryNow() // as when the members of the room change
    await eventually(() => [...triedMs.keys()]).toEqual([directRoute, viaTabs])
    expect(triedMs.get(viaTabs)! - triedMs.get(directRoute)!).toBeGreaterThan(0.9 * directHeadStartMs)
    await dispose()
  })
})

it('a network change retries a dial immediately, even if it has not failed yet', async () => {
  const failDials: ((error: Error) => void)[] = []
  const { members, dispose } = await pair(
    (adapter, name) => (name === 'near' ? adapter : { ...adapter, peers: () => [] }),
    ({ transport }) => {
      transport.dialRoute = () => new Promise((_, reject) => failDials.push(reject))
    },
  )
  await eventually(() => failDials.length).toBe(1)
  const failDial = () => failDials.at(-1)!(new Error('offline'))
  const goOnline = () => members.map(({ adapter }) => adapter.retryNow())
  for (const step of [failDial, goOnline, failDial, goOnline, goOnline, failDial, goOnline, failDial]) {
    step()
    await nextTask()
  }
  expect(failDials).toHaveLength(5)
  await dispose()
})

describe('two peers with two signaling adapters', () => {
  it('use the first', async () => {
    const { members, dispose } = await pair(adapter => adapter)
    const routes = () =>
      members.map(({ adapter }) =>
        adapter
          .peers()
          .map(peer => adapter.routeTo(peer))
          .join(),
      )
    await eventually(routes).toEqual(['near', 'near'])
    await dispose()
  })
  it('use the second when the first drops all messages, and report what was tried', async () => {
    const { members, warnings, dispose } = await pair((adapter, name) =>
      name === 'near' ? { ...adapter, send: () => undefined } : adapter,
    )
    const routes = () =>
      members.map(({ adapter }) =>
        adapter
          .peers()
          .map(peer => adapter.routeTo(peer))
          .join(),
      )
    await eventually(routes, { timeout: 12_000 }).toEqual(['far', 'far'])
    const [left, right] = members
    left!.adapter.send(right!.adapter.self, Uint8Array.of(5))
    await eventually(() => right!.received).toEqual([5])
    expect(warnings.every(warning => /near to \w+, looking for a path: no answer in time/.test(warning))).toBe(true)
    await dispose()
  }, 20_000)
  it('reconnect when a connection breaks', async () => {
    const { members, dispose } = await pair(adapter => adapter)
    const [left, right] = members
    await eventually(() => [left!.adapter.peers().length, right!.adapter.peers().length]).toEqual([1, 1])
    for (const connection of left!.node.libp2p.getConnections()) connection.abort(new Error('the cable was cut'))
    left!.adapter.send(right!.adapter.self, Uint8Array.of(6))
    await eventually(() => right!.received).toEqual([6])
    await dispose()
  })
})

it('refuses a link to a peer of another version that a server has introduced', async () => {
  let version = 0
  const { members, warnings, dispose } = await pair(
    adapter => adapter,
    node => Object.assign(node, { wireVersion: ++version }),
  )
  try {
    await eventually(() => warnings.join()).toContain('no greeting from')
    expect(members.map(({ adapter }) => adapter.peers())).toEqual([[], []])
  } finally {
    await dispose()
  }
})
