// A gossipsub topic among the members of a group. It is a separate instance from the one that carries a large room's
// broadcasts, so it works in a room of any size and can use a mesh small enough to see.

import type { PeerId } from '../../../engine/core/ids.ts'
import { bool, bytesOf, list, record } from '../../../engine/core/schema.ts'
import type { BroadcastCopies, GossipNetwork } from '../../../network/messaging/gossip/gossipsub.ts'
import { gossipRpcBytesMax, gossipRpcsMax } from '../../../network/messaging/messages.ts'
import type { RoomLike } from '../../../network/room/room-like.ts'
import { reachablePeers, watchReachability } from '../../reachability.ts'
import type { RoomGroup } from '../../room-group.ts'

const batch = record({ isFirst: bool, rpcs: list(bytesOf(gossipRpcBytesMax), gossipRpcsMax) })
/** Duplicates are reported for this many of the latest messages. */
const watchedMessagesMax = 4

export interface GossipsubTopicOptions {
  readonly name: string
  readonly meshDegree: number
  /** Called for every copy of a message, including duplicates. */
  received(bytes: Uint8Array, from: PeerId): void
  meshChanged(neighbors: readonly PeerId[]): void
  /** Closes the topic. */
  readonly signal: AbortSignal
}

export async function openGossipsubTopic(
  room: RoomLike,
  group: RoomGroup<any>,
  { name, meshDegree, received, meshChanged, signal }: GossipsubTopicOptions,
): Promise<Pick<GossipNetwork, 'publish'>> {
  const channel = group.channel(name, { message: batch })
  let watched: { bytes: Uint8Array; copies: BroadcastCopies; reportedCount: number }[] = []
  let mesh = ''
  const reportChanges = () => {
    if (signal.aborted) return
    for (const message of watched) {
      const senders = [message.copies.firstFrom, ...message.copies.duplicatesFrom]
      for (const from of senders.slice(message.reportedCount)) received(message.bytes, from)
      message.reportedCount = senders.length
    }
    const neighbors = [...network.meshNeighbors()].sort()
    if (neighbors.join() !== mesh) meshChanged(neighbors)
    mesh = neighbors.join()
  }
  const network: GossipNetwork = await room.openGossipsub(
    {
      send: (to, rpcs) => void channel.send(to, rpcs).catch(() => {}), // An oversized batch is lost like any other.
      hasMet: author => author === room.self || room.peers.has(author),
      shouldForward: () => true,
      received: (_, bytes, copies) => {
        watched = [...watched, { bytes, copies, reportedCount: 0 }].slice(-watchedMessagesMax)
        reportChanges()
      },
      changed: reportChanges,
    },
    { name, meshDegree },
  )
  const stops = [
    channel.onMessage((from, rpcs) => network.receive(from, rpcs)),
    watchReachability(group, (id, isReachable) => (isReachable ? network.connected(id) : network.disconnected(id))),
  ]
  const close = () => {
    for (const stop of stops) stop()
    void network.close()
  }
  if (signal.aborted) close()
  else {
    signal.addEventListener('abort', close)
    for (const id of reachablePeers(group)) network.connected(id)
  }
  return network
}
