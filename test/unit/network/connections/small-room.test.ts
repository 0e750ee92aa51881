// A small room stays a full mesh even when its members discover different sets of peers. Dials succeed instantly here.

import { expect, it, onTestFinished, vi } from 'vitest'
import { memberIds, peerId } from '../../../../src/engine/core/ids.ts'
import {
  ConnectionManager,
  connectionLifetimeMsMin,
  maintenanceIntervalMs,
} from '../../../../src/network/connections/connection-manager.ts'

vi.mock('../../../../src/network/connections/peer-connector.ts', () => ({
  peerStreamProtocol: '',
  PeerConnector: class {
    route: string | null = null
    readonly #routeChanged
    readonly connect
    readonly disconnect = () => this.#setRoute(null)

    constructor(node: { self: string }, peer: string, listener: { routeChanged(route: string | null): void }) {
      this.#routeChanged = listener.routeChanged
      this.connect = () => node.self < peer && this.#setRoute('direct')
    }

    #setRoute(route: string | null): void {
      if (this.route === route) return
      this.route = route
      this.#routeChanged(route)
    }
  },
}))

function openManager(self: string, peers: () => readonly string[]) {
  vi.useFakeTimers()
  const dialer = { open: vi.fn().mockReturnValue(() => {}), requestDial: vi.fn(), peers }
  const libp2p = {
    handle() {},
    unhandle() {},
    addEventListener() {},
    removeEventListener() {},
    getConnections: () => [],
  }
  const node = { self: peerId(self), dialer, libp2p, dialSemaphore: {} }
  const manager = new ConnectionManager(node as never, { receive() {}, peersChanged() {} }, () => {}, new Set())
  onTestFinished(() => {
    manager.close()
    vi.useRealTimers()
  })
  return { manager, dialer }
}

it('a newcomer requests a dial, with backoff, from a member that considers the room large', () => {
  const { dialer } = openManager('bob', () => ['ann', 'cleo'])
  dialer.open.mock.lastCall![0].peersChanged(dialer.peers())
  vi.advanceTimersByTime(2 * maintenanceIntervalMs)
  expect(dialer.requestDial.mock.calls).toEqual([['ann']])
  vi.advanceTimersByTime(100 * maintenanceIntervalMs)
  expect(dialer.requestDial).toHaveBeenCalledTimes(6)
})

it.each([
  { size: 13, unconnectedCount: 0 },
  { size: 14, unconnectedCount: 1 },
])('a newcomer that awaits its dial needs gossip only above 13 members ($size)', ({ size, unconnectedCount }) => {
  let discovered = memberIds(size - 2)
  const { manager, dialer } = openManager('ann', () => discovered)
  manager.selectNeighbors()
  discovered = memberIds(size - 1)
  dialer.open.mock.lastCall![0].peersChanged(discovered)
  expect(manager.peers()).toHaveLength(size - 2)
  expect(manager.unconnectedPeers()).toHaveLength(unconnectedCount)
})

it('a member stays connected to all others during and after connections from undiscovered IDs', () => {
  let discovered = memberIds(37)
  const [honest, idsOfEve] = [discovered.slice(0, 7), discovered.slice(7)]
  const { manager } = openManager('ann', () => discovered)
  for (const id of idsOfEve) manager.keepConnected(id)
  discovered = honest
  vi.advanceTimersByTime(connectionLifetimeMsMin)
  expect(manager.peers()).toEqual(expect.arrayContaining(honest))
  for (const id of idsOfEve) manager.connectors.get(id)!.disconnect()
  vi.advanceTimersByTime(maintenanceIntervalMs)
  expect(new Set(manager.peers())).toEqual(new Set(honest))
})
