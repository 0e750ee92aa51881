// Goal: the members of a small room stay connected with each other, whatever ids do that are no longer discovered. Method: a
// connection manager whose connections open at once, in simulated time.

import { expect, it, onTestFinished, vi } from 'vitest'
import { memberIds, peerId } from '../../src/core/ids.ts'
import {
  ConnectionManager,
  connectionLifetimeMsMin,
  maintenanceIntervalMs,
} from '../../src/swarm/connections/connection-manager.ts'

vi.mock('../../src/swarm/connections/peer-connector.ts', () => ({
  peerStreamProtocol: '',
  PeerConnector: class {
    route: string | null = null
    readonly #routeChanged
    readonly connect = () => this.#setRoute('direct')
    readonly disconnect = () => this.#setRoute(null)

    constructor(_node: unknown, _peer: unknown, listener: { routeChanged(route: string | null): void }) {
      this.#routeChanged = listener.routeChanged
    }

    #setRoute(route: string | null): void {
      if (this.route === route) return
      this.route = route
      this.#routeChanged(route)
    }
  },
}))

it('a member is connected with all others while undiscovered ids keep their connections, and afterwards', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  let discovered = memberIds(37)
  const [honest, idsOfEve] = [discovered.slice(0, 7), discovered.slice(7)]
  const dialer = { open: vi.fn(), peers: () => discovered }
  const libp2p = { handle() {}, addEventListener() {}, getConnections: () => [] }
  const node = { self: peerId('ann'), dialer, libp2p, dialSemaphore: {} }
  const manager = new ConnectionManager(node as never, { receive() {}, peersChanged() {} }, () => {}, new Set())
  for (const id of idsOfEve) manager.keepConnected(id)
  discovered = honest
  vi.advanceTimersByTime(connectionLifetimeMsMin)
  expect(manager.peers()).toEqual(expect.arrayContaining(honest))
  for (const id of idsOfEve) manager.connectors.get(id)!.disconnect()
  vi.advanceTimersByTime(maintenanceIntervalMs)
  expect(new Set(manager.peers())).toEqual(new Set(honest))
})
