// Members that are connected tell each other about their files. In a large room, the others have to ask for them by broadcast:
// when they begin to share files, and when a member appears, as it may only have seemed to have left.

import type { PeerId } from '../../engine/core/ids.ts'
import { Throttle } from '../../network/limits/throttle.ts'
import { viaOtherPeers } from '../../network/network-adapters/network-adapter.ts'
import { offerOf } from './file-views.ts'
import type { FilesChannel } from './messages.ts'
import { offersPerMemberMax } from './offer-limits.ts'
import type { FilesRoom } from './room-files.ts'
import type { SharedFile } from './shared-file.ts'

/** Between two requests of a page, and between two of its answers. */
export const repeatIntervalMs = 8000
/** Besides its owner, so many members repeat the offer of a file: those with the lowest ids. */
const repeatingSeeders = 2

export class DistantOffers {
  readonly #room: FilesRoom
  readonly #channel: FilesChannel
  readonly #files: () => Iterable<SharedFile>
  readonly #throttle = new Throttle<'request' | 'response', () => void>(repeatIntervalMs, broadcast => broadcast())

  constructor(room: FilesRoom, channel: FilesChannel, files: () => Iterable<SharedFile>) {
    this.#room = room
    this.#channel = channel
    this.#files = files
    room.on('peer-join', ({ id, route }) => {
      if (route !== viaOtherPeers) return
      this.#request()
      this.#connectIfReader(id)
    })
    room.onLeave(() => this.#throttle.clear())
    if ([...room.peers.values()].some(({ route }) => route === viaOtherPeers)) this.#request()
  }

  /** The own files first: a receiver lists only some. */
  respond(requester: PeerId): void {
    if (this.#room.peers.get(requester)?.route !== viaOtherPeers) return
    this.#connectIfReader(requester)
    this.#throttle.receive('response', () => {
      const complete = [...this.#files()].filter(({ file, isComplete }) => isComplete && file.readers === null)
      const own = complete.filter(({ offeredBy }) => offeredBy === null)
      const repeated = new Set([...own, ...complete.filter(file => this.#isRepeatingSeeder(file))])
      for (const file of [...repeated].slice(0, offersPerMemberMax)) void this.#channel.broadcast(offerOf(file))
    })
  }

  #request(): void {
    this.#throttle.receive('request', () => void this.#channel.broadcast({ type: 'requestOffers' }))
  }

  /** A private file is offered only over a connection, which any message opens. */
  #connectIfReader(peer: PeerId): void {
    const isUndelivered = ({ file, isWanted, members }: SharedFile) =>
      isWanted && file.readers?.includes(peer) && !members.get(peer)?.isComplete
    const file = [...this.#files()].find(isUndelivered)
    if (file !== undefined) void this.#channel.send(peer, offerOf(file))
  }

  #isRepeatingSeeder({ members }: SharedFile): boolean {
    const lower = [...members].filter(([peer, { isComplete }]) => isComplete && peer < this.#room.self)
    return lower.length < repeatingSeeders
  }
}
