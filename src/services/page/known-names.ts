// Remembers the names of a room's members, so that a view can still name a member that has left, even after a reload or
// in a tab that was opened later.

import type { PeerId } from '../../engine/core/ids.ts'
import { list, peer, record, textOf } from '../../engine/core/schema.ts'
import { setAsLatest } from '../../network/base/limits/least-recently-used.ts'
import type { Room } from '../../network/room/room.ts'
import { load, save } from './web-storage.ts'

export const nameLengthMax = 24
const savedNamesMax = 128
const savedNames = list(record({ peer, name: textOf(4 * nameLengthMax) }), savedNamesMax)
const key = 'tabswarm known names'

const loadNames = () => new Map(load('localStorage', key, savedNames)?.map(({ peer, name }) => [peer, name]))

export class KnownNames {
  readonly #room: Room
  readonly #known = loadNames()

  constructor(room: Room) {
    this.#room = room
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
      const saved = loadNames() // Other tabs add to it as well.
      setAsLatest(saved, peer, name, savedNamesMax)
      save(
        'localStorage',
        key,
        [...saved].map(([peer, name]) => ({ peer, name })),
      )
    }
  }
}
