// Unmodified js-libp2p nodes, and members with a libp2p node of their own. All of them stop when the test ends.

import { gossipsub } from '@chainsafe/libp2p-gossipsub'
import { identify } from '@libp2p/identify'
import type { Stream } from '@libp2p/interface'
import { noise } from '@libp2p/noise'
import { ping } from '@libp2p/ping'
import { webSockets } from '@libp2p/websockets'
import { yamux } from '@libp2p/yamux'
import { createLibp2p, type Libp2p, type Libp2pOptions } from 'libp2p'
import { onTestFinished, vi } from 'vitest'
import { WebSocket } from 'ws'
import { concatBytes } from '../../../../../src/engine/core/bytes.ts'
import type { CommonJoinOptions } from '../../../../../src/network/app/join/join-room.ts'
import { libp2pNode } from '../../../../../src/network/app/libp2p/app-node.ts'
import { polyfillPromiseWithResolvers } from '../../../../../src/network/transport/libp2p/promise-with-resolvers-polyfill.ts'
import { joinRoom } from '../../../../../src/services/join-room.ts'

export const loopback = { listen: ['/ip4/127.0.0.1/tcp/0/ws'] }

export function stockOptions() {
  // Node 20 lacks both.
  polyfillPromiseWithResolvers()
  vi.stubGlobal('WebSocket', WebSocket)
  return {
    transports: [webSockets()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    services: { identify: identify(), ping: ping(), pubsub: gossipsub() },
  }
}

export async function startStockNode(
  options: Pick<Libp2pOptions, 'addresses' | 'privateKey' | 'connectionMonitor'> = {},
) {
  const node = await createLibp2p({ ...stockOptions(), ...options })
  onTestFinished(() => node.stop())
  return node
}

/** The member has the same services as a stock node, and listens on the loopback interface. */
export async function joinWithLibp2p(options: Omit<CommonJoinOptions, 'libp2p'> & { readonly room: string }) {
  const libp2p = libp2pNode({ ...stockOptions(), addresses: loopback })
  const room = await joinRoom({ storage: 'memory', ...options, libp2p })
  onTestFinished(() => room.leave())
  return room
}

export const echoProtocol = '/test/echo/1.0.0'

export const handleEcho = (node: Libp2p): Promise<void> =>
  node.handle(echoProtocol, async stream => {
    for await (const bytes of stream) stream.send(bytes)
    await stream.close()
  })

/** Sends the bytes, closes the writing side, and returns the whole response. */
export async function exchange(stream: Stream, bytes: Uint8Array): Promise<Uint8Array> {
  const chunks: Uint8Array[] = []
  const read = async () => {
    for await (const chunk of stream) chunks.push(chunk.subarray())
  }
  stream.send(bytes)
  await Promise.all([read(), stream.close()])
  return concatBytes(...chunks)
}

/** Subscribes, and returns a list that collects each message's author and text. */
export function collectMessages({ services }: Awaited<ReturnType<typeof startStockNode>>, topic: string): string[] {
  const messages: string[] = []
  services.pubsub.addEventListener('message', ({ detail }) => {
    if (detail.type === 'signed') messages.push(`${detail.from} ${new TextDecoder().decode(detail.data)}`)
  })
  services.pubsub.subscribe(topic)
  return messages
}
