// Remembers the names of a room's members, so that a view can still name a member that has left, even after a reload.

import type { PeerId } from '../../engine/core/ids.ts'
import { list, peer, record, textOf } from '../../engine/core/schema.ts'
import type { Room } from '../../network/room/room.ts'
import { load, save } from './web-storage.ts'

export const nameLengthMax = 24
const savedNamesMax = 128
const savedNames = list(record({ peer, name: textOf(4 * nameLengthMax) }), savedNamesMax)

export class KnownNames {
  readonly #room: Room
  readonly #key: string
  readonly #known = new Map<PeerId, string>()

  constructor(room: Room) {
    this.#room = room
    this.#key = `tabswarm names seen by ${room.self}`
    for (const { peer, name } of load('sessionStorage', this.#key, savedNames) ?? []) this.#known.set(peer, name)
  }

  nameOf(peer: PeerId): string | undefined {
    this.remember(peer)
    return this.#known.get(peer)
  }

  /** Saves the member's current name, if it is in the room. */
  remember(peer: PeerId): void {
    const current = peer === this.#room.self ? this.#room.name : this.#room.peers.get(peer)?.name
    const name = current?.trim().slice(0, nameLengthMax)
    if (name && name !== this.#known.get(peer)) {
      this.#known.set(peer, name)
      const latest = [...this.#known].slice(-savedNamesMax).map(([peer, name]) => ({ peer, name }))
      save('sessionStorage', this.#key, latest)
    }
  }
}
