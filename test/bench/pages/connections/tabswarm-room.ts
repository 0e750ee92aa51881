// Our rooms, by the function that a page calls.

import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { joinRoom } from '../../../../src/services/join-room.ts'
import { type MeasuredConnection, makeConnection, type OpenConnections } from './measured-connection.ts'

export const openConnections: OpenConnections = async ({ name, count, remoteRoute, onLeave }) => {
  const room = await joinRoom({ room: name, storage: 'memory' })
  const paths = new Map<PeerId, MeasuredConnection>()
  const pathTo = (peer: PeerId): MeasuredConnection => {
    const path = paths.get(peer) ?? makeConnection(bytes => room.send(peer, bytes))
    paths.set(peer, path)
    return path
  }
  room.on('message', ({ from, message }) => pathTo(from).hear(message as Uint8Array))
  room.on('peer-leave', () => onLeave?.())
  const route = remoteRoute ?? ('RTCPeerConnection' in window ? 'direct' : 'tabs')
  await new Promise<void>(resolve => {
    const look = () => {
      const there = [...room.peers.values()].filter(peer => peer.route === route)
      if (there.length === count - 1) resolve()
    }
    room.on('peer-join', look)
    room.on('peer-change', look)
    look()
  })
  return {
    each: [...room.peers.keys()].map(pathTo),
    toAll: bytes => void room.broadcast(bytes),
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
