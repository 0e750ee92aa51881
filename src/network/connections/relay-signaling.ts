// Sets up a room's relays: the WebSocket transport, and one signaling adapter per URL.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Semaphore } from '../async/semaphore.ts'
import type { DialRelay, Libp2pNodeOptions } from '../libp2p/node.ts'
import { multiaddrFromUrl, type WebSocketFactory, webSocketTransport } from '../libp2p/web-socket-transport.ts'
import type { NetworkAdapter } from '../network-adapters/network-adapter.ts'
import { relayAdapter } from '../network-adapters/relay.ts'
import { urlOfRoom } from '../network-adapters/relay-protocol.ts'
import type { SignalingAdapter } from '../webrtc/dialer.ts'

export interface RelaySignalingOptions {
  readonly self: PeerId
  readonly rendezvousId: string
  readonly relays: readonly string[]
  readonly openWebSocket: WebSocketFactory | undefined
  /** See password/signaling-protection.ts. */
  readonly throughServer: (adapter: NetworkAdapter) => NetworkAdapter
  readonly onStatus: (url: string, error: string | null) => void
}

export interface RelaySignaling {
  readonly transport: Libp2pNodeOptions['relayTransport']
  adapters(dialRelay: DialRelay): SignalingAdapter[]
}

export function relaySignaling(options: RelaySignalingOptions): RelaySignaling {
  const { self, rendezvousId, relays, openWebSocket, throughServer } = options
  const relayLocks = new Map<string, Semaphore>()
  return {
    transport: webSocketTransport(openWebSocket),
    adapters: dialRelay =>
      relays.map((url, index) => {
        const connect = (signal: AbortSignal) => dialRelay(multiaddrFromUrl(urlOfRoom(url, rendezvousId)), signal)
        const onStatus = (error: string | null) => options.onStatus(url, error)
        return {
          name: index === 0 ? 'relay' : `relay${index + 1}`,
          adapter: throughServer(relayAdapter({ self, connect, relayLocks, onStatus })),
        }
      }),
  }
}
