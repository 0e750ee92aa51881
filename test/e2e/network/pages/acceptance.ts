// Test page that runs the acceptance suite of network adapters over real data channels.

import { generateKeyPair, peerIdOfKey } from '../../../../src/network/base/identity/ed25519-key-pair.ts'
import {
  type Libp2pNetworkAdapter,
  libp2pNetworkAdapter,
} from '../../../../src/network/connections/libp2p-network-adapter.ts'
import { peerSessions } from '../../../../src/network/connections/sessions/peer-sessions.ts'
import { broadcastChannelAdapter } from '../../../../src/network/discovery/broadcast-channel.ts'
import { createLibp2pNode, type Libp2pNode } from '../../../../src/network/transport/libp2p/node.ts'
import { directRoute } from '../../../../src/network/transport/network-adapter.ts'
import { type AdapterTestRoom, adapterAcceptance } from '../../../unit/network/transport/network-adapter.acceptance.ts'

type Kind = 'direct' | 'carried'

declare global {
  interface Window {
    claims: readonly string[]
    runClaim(kind: Kind, claim: string): Promise<string>
    moveWhileTalking(): Promise<{ routes: string[]; received: number[] }>
  }
}

window.claims = adapterAcceptance.map(({ claim }) => claim)

window.runClaim = async (kind, claim) => {
  const { adapters, room } = makeRoom(kind)
  await adapterAcceptance.find(check => check.claim === claim)!.run(room)
  const routes = adapters.flatMap(adapter => adapter.peers().map(peer => adapter.routeTo(peer)))
  await room.dispose()
  return routes.join()
}

/** Hides WebRTC until the two peers use a tunnel, then makes it available while one of them sends numbers. */
window.moveWhileTalking = async () => {
  const { room, adapters: links } = makeRoom('direct')
  const hidden = window.RTCPeerConnection
  Reflect.deleteProperty(window, 'RTCPeerConnection')
  const withSessions = async () => peerSessions((await room.adapter()) as Libp2pNetworkAdapter)
  const adapters = [await withSessions(), await withSessions()] as const
  const routes: string[] = []
  const received: number[] = []
  let said = 0
  const isDirect = new Promise<void>(resolve => {
    for (const adapter of adapters) {
      adapter.open({
        receive: (_, bytes) => received.push(new DataView(bytes.buffer, bytes.byteOffset).getUint32(0)),
        peersChanged(peers) {
          const route = peers.map(peer => adapter.routeTo?.(peer)).join()
          if (adapter === adapters[0] && route !== '' && route !== routes.at(-1)) routes.push(route)
          if (routes.length > 0 && !window.RTCPeerConnection) {
            window.RTCPeerConnection = hidden
            for (const link of links) link.retryNow()
          }
          if (route === directRoute) resolve()
        },
      })
    }
  })
  const talk = setInterval(() => {
    const number = new Uint8Array(4)
    const [left, right] = adapters
    if (left.peers().length === 0) return
    new DataView(number.buffer).setUint32(0, said++)
    left.send(right.self, number)
  }, 1)
  await isDirect
  for (const target = said + 150; said < target; ) await new Promise(resolve => setTimeout(resolve, 10))
  clearInterval(talk)
  while (received.length < said) await new Promise(resolve => setTimeout(resolve, 10))
  await room.dispose()
  return { routes, received }
}

function makeRoom(kind: Kind): { adapters: Libp2pNetworkAdapter[]; room: AdapterTestRoom } {
  const channel = `acceptance ${crypto.randomUUID()}`
  const nodes: Libp2pNode[] = []
  const adapters: Libp2pNetworkAdapter[] = []
  if (kind === 'carried') Reflect.deleteProperty(window, 'RTCPeerConnection')
  return {
    adapters,
    room: {
      async adapter() {
        const privateKey = await generateKeyPair()
        const tabs = broadcastChannelAdapter({ channel, self: peerIdOfKey(privateKey) })
        const node = await createLibp2pNode({ privateKey, signalingAdapters: () => [{ name: 'tabs', adapter: tabs }] })
        nodes.push(node)
        const adapter = libp2pNetworkAdapter({ node })
        adapters.push(adapter)
        return adapter
      },
      async dispose() {
        for (const node of nodes) await node.stop()
      },
    },
  }
}
