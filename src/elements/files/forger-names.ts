// The names that the forgers of the listed files had when they were first reported.

import type { PeerId } from '../../core/ids.ts'
import type { RoomFile } from '../../swarm/file-transfer/room-files.ts'
import type { Room, RoomPeer } from '../../swarm/room/room.ts'

/** Enough for a large class that leaves at once. */
const departedPeersMax = 256

export class ForgerNames {
  #names = new Map<PeerId, string>()
  /** Latest first. Files are reported with a delay, in which a forger can leave. */
  #departedPeers: readonly RoomPeer[] = []

  /** Empty if the forger had no name. */
  nameOf(forger: PeerId): string {
    return this.#names.get(forger) ?? ''
  }

  update(files: readonly RoomFile[], peers: Room['peers']): void {
    const latestNameOf = (id: PeerId) =>
      (peers.get(id) ?? this.#departedPeers.find(peer => peer.id === id))?.name.trim() ?? ''
    const forgers = files.flatMap(file => file.forgers)
    this.#names = new Map(forgers.map(id => [id, this.nameOf(id) || latestNameOf(id)]))
  }

  recordDeparture(peer: RoomPeer): void {
    this.#departedPeers = [peer, ...this.#departedPeers].slice(0, departedPeersMax)
  }
}
