// PeerJS, whose own server introduces the tabs. Its `raw` serialization is its fastest.

import { type DataConnection, Peer } from 'peerjs'
import {
  broadcastByLoop,
  type MeasuredConnection,
  makeConnection,
  type OpenConnections,
  otherTabIndexes,
  sendWithBackpressure,
} from './measured-connection.ts'

export const openConnections: OpenConnections = async tab => {
  const { name, index, servers } = tab
  const idOf = (number: number) => `${name}-${number}`
  const peer = new Peer(idOf(index), {
    ...servers.peerjs,
    path: '/',
    config: { iceServers: [] },
  })
  const incoming = new Map<string, (connection: DataConnection) => void>()
  const arrivals = new Map(
    otherTabIndexes(tab).map(other => [
      other,
      new Promise<DataConnection>(resolve => incoming.set(idOf(other), resolve)),
    ]),
  )
  peer.on('connection', connection => incoming.get(connection.peer)?.(connection))
  await new Promise(resolve => peer.once('open', resolve))
  const opening = otherTabIndexes(tab).map(async other => {
    const isOffering = index < other
    return pathOver(isOffering ? peer.connect(idOf(other), { serialization: 'raw' }) : await arrivals.get(other)!)
  })
  return broadcastByLoop(await Promise.all(opening))
}

async function pathOver(connection: DataConnection): Promise<MeasuredConnection> {
  if (!connection.open) await new Promise<void>(resolve => connection.once('open', resolve))
  const path = makeConnection(sendWithBackpressure(connection.dataChannel, bytes => void connection.send(bytes)))
  connection.on('data', heard => path.hear(new Uint8Array(heard as ArrayBuffer)))
  return path
}
