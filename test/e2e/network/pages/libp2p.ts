// A test page that joins a room with stock libp2p services and transports, and echoes whatever its members send.

import { gossipsub } from '@chainsafe/libp2p-gossipsub'
import { identify } from '@libp2p/identify'
import { noise } from '@libp2p/noise'
import { peerIdFromString } from '@libp2p/peer-id'
import { byteStream } from '@libp2p/utils'
import { webSockets } from '@libp2p/websockets'
import { yamux } from '@libp2p/yamux'
import { multiaddr } from '@multiformats/multiaddr'
import { libp2pNode } from '../../../../src/network/app/libp2p/app-node.ts'
import { joinRoom } from '../../../../src/services/join-room.ts'

declare global {
  interface Window {
    libp2pPage: ReturnType<typeof open>
  }
}

const protocol = '/test/echo/1.0.0'

async function open() {
  const room = await joinRoom({
    room: 'libp2p',
    password: 'correct horse',
    libp2p: libp2pNode({
      transports: [webSockets()],
      connectionEncrypters: [noise()],
      streamMuxers: [yamux()],
      connectionGater: { denyDialMultiaddr: () => false }, // Browsers refuse loopback addresses by default.
      services: { identify: identify(), pubsub: gossipsub() },
    }),
  })
  const { libp2p } = room
  const { pubsub } = libp2p.services
  await libp2p.handle(protocol, async stream => {
    for await (const bytes of stream) stream.send(bytes)
  })
  const messages: string[] = []
  pubsub.addEventListener('message', ({ detail }) => messages.push(new TextDecoder().decode(detail.data)))
  pubsub.subscribe('news')
  return {
    messages,
    routes: () => [...room.peers.values()].map(({ route }) => route),
    subscriberCount: () => pubsub.getSubscribers('news').length,
    dial: async (address: string) => void (await libp2p.dial(multiaddr(address))),
    publish: async (text: string) => void (await pubsub.publish('news', new TextEncoder().encode(text))),
    /** Returns whether the other member echoed the bytes unchanged. */
    async echo(length: number) {
      const [member] = room.peers.keys()
      const stream = byteStream(await libp2p.dialProtocol(peerIdFromString(member!), protocol))
      const sent = Uint8Array.from({ length }, (_, index) => index % 251)
      const [echoed] = await Promise.all([stream.read({ bytes: length }), stream.write(sent)])
      return echoed.subarray().every((byte, index) => byte === sent[index])
    },
  }
}

window.libp2pPage = open()
