// The node that answers stock libp2p nodes at the relay's multiaddr. It has the relay's key, but only identify and ping,
// so a visitor can neither join a room nor learn about one.

import { identify } from '@libp2p/identify'
import type { PrivateKey } from '@libp2p/interface'
import { ping } from '@libp2p/ping'
import type { Libp2p } from 'libp2p'
import type { WebSocket } from 'ws'
import { HandshakeDeadline } from '../network/base/async/handshake-deadline.ts'
import { TokenBucket } from '../network/base/limits/rate-limiter.ts'
import { ed25519Noise } from '../network/transport/libp2p/internals/ed25519-noise.ts'
import { upgradeWithTimeout } from '../network/transport/libp2p/internals/upgrade-timeout.ts'
import { visitorMuxer } from '../network/transport/libp2p/internals/visitor-muxer.ts'
import { StockConnection } from '../network/transport/libp2p/stock-connection.ts'
import type { RelayLimits } from './limits.ts'
import { createAcceptingNode, linkOfWebSocket, multiaddrOfClient } from './relay-node.ts'

/** Enough for about ten pings a second. Stock services buffer whatever they are sent, so this bounds their memory. */
export const visitorByteRate = { perSecond: 4096, capacity: 131_072 } as const

interface VisitorNode {
  readonly libp2p: Libp2p
  readonly accept: (socket: WebSocket, address: string | null) => void
}

export async function createVisitorNode(privateKey: PrivateKey, limits: RelayLimits): Promise<VisitorNode> {
  const { libp2p, upgrader, log } = await createAcceptingNode(privateKey, {
    connectionEncrypters: [ed25519Noise],
    streamMuxers: [visitorMuxer],
    // Identifying a visitor would mean parsing a key of its choice; see transport/libp2p/internals/ed25519-noise.ts.
    services: { identify: identify({ runOnConnectionOpen: false }), ping: ping() },
  })
  return {
    libp2p,
    accept(socket, address) {
      const rate = new TokenBucket({ ...visitorByteRate, nowMs: performance.now() })
      socket.on('message', (data: ArrayBuffer) => {
        if (!rate.take(data.byteLength, performance.now())) socket.terminate()
      })
      const { port } = linkOfWebSocket(socket)
      const connection = new StockConnection({
        port,
        remoteAddr: multiaddrOfClient(address),
        direction: 'inbound',
        log,
      })
      new HandshakeDeadline(limits.joinTimeoutMs)
        .run(signal => upgradeWithTimeout(connection, signal, options => upgrader.upgradeInbound(connection, options)))
        .catch(() => {}) // A failed upgrade closes the connection.
    },
  }
}
