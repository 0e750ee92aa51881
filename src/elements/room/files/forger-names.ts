// Remembers the name that each sender of a forged piece had when it was first reported.

import type { PeerId } from '../../../engine/core/ids.ts'
import { setAsLatest } from '../../../network/base/limits/least-recently-used.ts'
import type { Room, RoomPeer } from '../../../network/room/room.ts'
import type { RoomFile } from '../../../services/files/room-files.ts'

/** Enough for a large class that leaves at once. */
const departedPeersMax = 256

export class ForgerNames {
  #names = new Map<PeerId, string>()
  /** File changes are reported after a delay, by which time the forger may have left. */
  readonly #departedPeers = new Map<PeerId, RoomPeer>()

  /** Empty if the forger had no name. */
  nameOf(forger: PeerId): string {
    return this.#names.get(forger) ?? ''
  }

  update(files: readonly RoomFile[], peers: Room['peers']): void {
    const latestNameOf = (id: PeerId) => (peers.get(id) ?? this.#departedPeers.get(id))?.name.trim() ?? ''
    const forgers = files.flatMap(file => file.forgers)
    this.#names = new Map(forgers.map(id => [id, this.nameOf(id) || latestNameOf(id)]))
  }

  recordDeparture(peer: RoomPeer): void {
    setAsLatest(this.#departedPeers, peer.id, peer, departedPeersMax)
  }
}
