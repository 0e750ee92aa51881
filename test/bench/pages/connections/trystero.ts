// Trystero, whose tabs find each other on a relay of nostr.

import { joinRoom } from 'trystero'
import {
  broadcastByLoop,
  type MeasuredConnection,
  makeConnection,
  type OpenConnections,
} from './measured-connection.ts'

export const openConnections: OpenConnections = async ({ name, count, servers, onLeave }) => {
  const room = joinRoom({ appId: 'bench', relayConfig: { urls: [servers.nostr] }, rtcConfig: { iceServers: [] } }, name)
  const paths = new Map<string, MeasuredConnection>()
  const pathTo = (peer: string): MeasuredConnection => {
    const path = paths.get(peer) ?? makeConnection(bytes => messages.send(bytes, { target: peer }))
    paths.set(peer, path)
    return path
  }
  const messages = room.makeAction<Uint8Array<ArrayBuffer>>('word', {
    onMessage: (bytes, { peerId }) => pathTo(peerId).hear(bytes),
  })
  room.onPeerLeave = () => onLeave?.()
  const joined = new Set<string>()
  await new Promise<void>(resolve => {
    room.onPeerJoin = peer => {
      if (joined.add(peer).size === count - 1) resolve()
    }
  })
  return { ...broadcastByLoop([...joined].map(pathTo)), toAll: bytes => void messages.send(bytes) }
}
