// A relay in simulated time. Each client has a socket that can be slow, stall, or die silently until it is probed.

import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { keepAliveIntervalMs } from '../../../../src/network/discovery/relay-liveness.ts'
import type { NetworkAdapter } from '../../../../src/network/transport/network-adapter.ts'
import { type PathConditions, SimulatedPipe } from '../simulated-pipe.ts'

export interface RelayPath {
  conditions(): PathConditions
  isUp(): boolean
  /** A socket works only as long as this stays the same. */
  address(): number
}

const reconnectMs = 1000

export class SimulatedRelay {
  readonly network = new InMemoryNetwork()
  /** The total size of the messages that clients have sent each other. */
  carriedBytes = 0
  readonly #reconnectors = new Set<() => void>()

  /** Closes every socket, which loses what is in flight. */
  restart(): void {
    for (const reconnect of this.#reconnectors) reconnect()
  }

  adapter(self: PeerId, path: RelayPath): NetworkAdapter {
    const inner = this.network.adapter(self)
    let peers: readonly PeerId[] = []
    let socket: { address: number; uplink: SimulatedPipe; close(): void } | null = null
    let reconnect = () => {}
    const works = () => path.isUp() && socket?.address === path.address()
    const carry = (pipe: SimulatedPipe, byteCount: number, arrive: () => void) =>
      works() && pipe.isEmpty && path.conditions().delayMs === 0 ? arrive() : pipe.send(byteCount, arrive)
    const probe = () => socket !== null && path.isUp() && !works() && reconnect()
    return {
      ...inner,
      peers: () => peers,
      send: (to, bytes) => void (socket && carry(socket.uplink, bytes.length, () => inner.send(to, bytes))),
      probe,
      open: listener => {
        let timer: ReturnType<typeof setTimeout> | undefined
        const connect = () => {
          const [uplink, downlink] = [
            new SimulatedPipe(path.conditions, works),
            new SimulatedPipe(path.conditions, works),
          ]
          const closeInner = inner.open({
            receive: (from, bytes) => {
              this.carriedBytes += bytes.length
              carry(downlink, bytes.length, () => listener.receive(from, bytes))
            },
            peersChanged: changed => carry(downlink, 0, () => listener.peersChanged((peers = changed))),
          })
          const close = () => {
            for (const pipe of [uplink, downlink]) pipe.close()
            closeInner()
          }
          socket = { address: path.address(), uplink, close }
        }
        const disconnect = () => {
          clearTimeout(timer)
          socket?.close()
          socket = null
          peers = []
        }
        reconnect = () => {
          disconnect()
          listener.peersChanged([])
          timer = setTimeout(connect, reconnectMs)
        }
        this.#reconnectors.add(reconnect)
        connect()
        const keepAlive = setInterval(probe, 2 * keepAliveIntervalMs)
        return () => {
          clearInterval(keepAlive)
          this.#reconnectors.delete(reconnect)
          disconnect()
        }
      },
    }
  }
}
