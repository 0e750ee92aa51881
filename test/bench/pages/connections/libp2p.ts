// Stock libp2p: a reservation at a circuit relay, and from there a WebRTC connection that it agrees on.

import { circuitRelayTransport } from '@libp2p/circuit-relay-v2'
import { identify } from '@libp2p/identify'
import type { Stream } from '@libp2p/interface'
import { noise } from '@libp2p/noise'
import { webRTC } from '@libp2p/webrtc'
import { webSockets } from '@libp2p/websockets'
import { yamux } from '@libp2p/yamux'
import { multiaddr } from '@multiformats/multiaddr'
import { createLibp2p, type Libp2p } from 'libp2p'
import { LengthPrefixDecoder, withLengthPrefix } from '../../../../src/network/base/encoding/length-prefix-framing.ts'
import {
  broadcastByLoop,
  type MeasuredConnection,
  makeConnection,
  type OpenConnections,
  pollUntil,
} from './measured-connection.ts'

const protocol = '/bench/1.0.0'
const wordBytesMax = 1_048_576
const dialMs = 4000

export const openConnections: OpenConnections = async ({ name, index, count, servers }) => {
  const paths: MeasuredConnection[] = []
  let ready: () => void
  const areOpen = new Promise<void>(resolve => {
    ready = resolve
  })
  const take = (stream: Stream) => {
    paths.push(pathOver(stream))
    if (paths.length === count - 1) ready()
  }
  const libp2p = await createLibp2p({
    addresses: { listen: ['/p2p-circuit', '/webrtc'] },
    transports: [webSockets(), webRTC({ rtcConfiguration: { iceServers: [] } }), circuitRelayTransport()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    connectionGater: { denyDialMultiaddr: () => false },
    services: { identify: identify() },
  })
  await libp2p.handle(protocol, take)
  await libp2p.dial(multiaddr(servers.circuit))
  // The reservation is there long before the event that says so.
  const ownAddress = () =>
    libp2p
      .getMultiaddrs()
      .map(String)
      .find(address => address.includes('/p2p-circuit/webrtc'))
  await pollUntil(() => ownAddress() !== undefined)
  const own = ownAddress()
  // The tabs tell each other their addresses; the lower index dials.
  const addresses = new BroadcastChannel(name)
  const dialled = new Set<number>()
  const tell = (isResponse: boolean) => addresses.postMessage({ index, own, isResponse })
  addresses.onmessage = async ({ data }) => {
    if (!data.isResponse) tell(true)
    if (index > data.index || dialled.has(data.index)) return
    dialled.add(data.index)
    take(await streamTo(libp2p, data.own))
  }
  tell(false)
  await areOpen
  return broadcastByLoop(paths)
}

/** Now and then a dial waits for a channel that the other side has already closed, until it is given up. */
async function streamTo(libp2p: Libp2p, address: string): Promise<Stream> {
  for (;;) {
    try {
      const signal = AbortSignal.timeout(dialMs)
      const connection = await libp2p.dial(multiaddr(address), { signal })
      return await connection.newStream(protocol, { signal })
    } catch {
      // again, as a page would
    }
  }
}

function pathOver(stream: Stream): MeasuredConnection {
  const deframer = new LengthPrefixDecoder(wordBytesMax)
  const path = makeConnection(bytes => (stream.send(withLengthPrefix(bytes)) ? undefined : stream.onDrain()))
  stream.addEventListener('message', ({ data }) => {
    for (const message of deframer.push(data)) path.hear(message)
  })
  return path
}
