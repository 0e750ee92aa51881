// Our rooms, by the function that a page calls.

import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { joinRoom } from '../../../../src/services/join-room.ts'
import { type MeasuredConnection, makeConnection, type OpenConnections } from './measured-connection.ts'

export const openConnections: OpenConnections = async ({ name, count, remoteRoute, joinOptions, onLeave }) => {
  const room = await joinRoom({ room: name, storage: 'memory', ...joinOptions })
  const paths = new Map<PeerId, MeasuredConnection>()
  const pathTo = (peer: PeerId): MeasuredConnection => {
    const path = paths.get(peer) ?? makeConnection(bytes => room.send(peer, bytes))
    paths.set(peer, path)
    return path
  }
  room.on('message', ({ from, message }) => pathTo(from).hear(message as Uint8Array))
  room.on('peer-leave', () => onLeave?.())
  const untilConnected = (route: string) =>
    new Promise<void>(resolve => {
      const check = () => {
        const connected = [...room.peers.values()].filter(peer => route === 'any' || peer.route === route)
        if (connected.length === count - 1) resolve()
      }
      room.on('peer-join', check)
      room.on('peer-change', check)
      check()
    })
  // A route can start on the relay, so a comparison with data channels has to wait until it is direct.
  await untilConnected(remoteRoute ?? ('RTCPeerConnection' in window ? 'direct' : 'tabs'))
  return {
    each: [...room.peers.keys()].map(pathTo),
    toAll: bytes => void room.broadcast(bytes),
    untilDirect: () => untilConnected('direct'),
    async sendFile(file) {
      const id = await room.files.share(file)
      await new Promise<void>(resolve => {
        room.files.subscribe(files => files.some(other => other.id === id && other.copies === 2) && resolve())
      })
    },
    receiveFiles() {
      room.files.subscribe(files => {
        for (const { id, status } of files) if (status === 'offered') void room.files.download(id)
      })
    },
  }
}
