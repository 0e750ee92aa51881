// A relay on the loopback interface, and bare clients that speak its protocol. All are stopped when the test ends.

import { once } from 'node:events'
import type { PrivateKey, StreamMessageEvent } from '@libp2p/interface'
import { onTestFinished } from 'vitest'
import { WebSocket } from 'ws'
import type { PeerId } from '../../../src/engine/core/ids.ts'
import { LengthPrefixDecoder, withLengthPrefix } from '../../../src/network/base/encoding/length-prefix-framing.ts'
import { decodeOrNull, encodeWithSchema } from '../../../src/network/base/encoding/schema-codec.ts'
import { generateKeyPair } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import {
  type RelayServerMessage,
  relayClientMessage,
  relayMessageBytesMax,
  relayServerMessage,
  urlOfRoom,
} from '../../../src/network/discovery/relay-protocol.ts'
import { createLibp2pNode } from '../../../src/network/transport/libp2p/node.ts'
import {
  multiaddrFromUrl,
  relayProtocol,
  relayTransport,
} from '../../../src/network/transport/libp2p/relay-transport.ts'
import type { WebSocketLike } from '../../../src/network/transport/message-ports/web-socket.ts'
import { type Relay, type RelayOptions, startRelay } from '../../../src/server/server.ts'
import { framedGreeting } from '../network/framed-greeting.ts'

export async function startTestRelay(options: RelayOptions = {}): Promise<Relay> {
  const relay = await startRelay({ port: 0, host: '127.0.0.1', ...options })
  onTestFinished(() => relay.stop())
  return relay
}

export const roomUrl = ({ port }: Pick<Relay, 'port'>, roomId = '0'.repeat(64)): string =>
  urlOfRoom(`ws://127.0.0.1:${port}/relay`, roomId)

export async function dialRelay(
  url: string,
  privateKey?: PrivateKey,
  openSocket = (url: string) => new WebSocket(url),
) {
  const node = await createLibp2pNode({
    privateKey: privateKey ?? (await generateKeyPair()),
    signalingAdapters: () => [],
  })
  onTestFinished(() => node.stop())
  const dial = node.relayDialer(relayTransport(url => openSocket(url) as unknown as WebSocketLike))
  return {
    id: node.self,
    libp2p: node.libp2p,
    connection: await dial(multiaddrFromUrl(url), AbortSignal.timeout(30_000)),
  }
}

/** Resolves once the relay has confirmed the join, and rejects if it refuses. */
export async function joinRelay(url: string, privateKey?: PrivateKey) {
  let socket!: WebSocket
  const { id, connection } = await dialRelay(url, privateKey, url => (socket = new WebSocket(url)))
  const stream = await connection.newStream(relayProtocol)
  const received: RelayServerMessage[] = []
  const decoder = new LengthPrefixDecoder(relayMessageBytesMax)
  let count = 0
  stream.addEventListener('message', ({ data }: StreamMessageEvent) => {
    for (const bytes of decoder.push(data))
      if (count++ > 0) received.push(decodeOrNull(relayServerMessage, bytes, 'relay')!) // The first is the greeting.
  })
  if (stream.status === 'open') stream.send(framedGreeting('hello', id))
  while (stream.status === 'open' && received.length === 0)
    await Promise.race([once(stream, 'message'), once(stream, 'close')])
  if (received[0]?.type !== 'members') throw new Error(`the relay refused the join: ${received[0]?.type ?? 'closed'}`)
  return {
    id,
    socket,
    connection,
    stream,
    received,
    senders: () => received.flatMap(message => (message.type === 'message' ? [message.from] : [])),
    send(to: PeerId, length: number): void {
      const bytes = new Uint8Array(length)
      stream.send(withLengthPrefix(encodeWithSchema(relayClientMessage, { type: 'message', to, bytes })))
    },
  }
}
