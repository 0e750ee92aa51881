// `room.dht`: a Kademlia hash table in which each value is stored by the members whose IDs are closest to its key. The
// implementation loads with the first local or remote request.

import type { PeerId } from '../../engine/core/ids.ts'
import { bytesOf } from '../../engine/core/schema.ts'
import { deadline, raceWithSignal } from '../../network/async/deadline.ts'
import { loadOnce } from '../../network/async/load-once.ts'
import type { Channel, ChannelOptions } from '../../network/messaging/typed-channel.ts'
import type { NodeMembership } from '../reachability.ts'
import { slowestRoundTripMs } from '../reachability.ts'
import type { RoomKademlia } from './kademlia.ts'

/** Enough for an encoded value and the IDs of closer peers. */
export const dhtMessageBytesMax = 65_536
/** Allows for three hops that each run into an unresponsive peer. */
const dhtTimeoutMs = 10_000
/** A put queries eight members, three at a time, and then stores the value. */
const roundTripsPerOperation = 4

/** Thrown when a hash table operation is invalid, fails or times out. */
export class DhtError extends Error {
  override readonly name = 'DhtError'
}

export interface DhtOptions {
  readonly timeoutMs?: number
  readonly signal?: AbortSignal
}

/** The part of a room that the distributed hash table needs. */
export interface DhtRoom extends NodeMembership {
  channel(name: string, options: ChannelOptions<never, never, Uint8Array>): DhtChannel
}

export type DhtChannel = Pick<Channel<Uint8Array, Uint8Array>, 'send' | 'onMessage'>

/** A key-value store that is spread across the members of a room. It is available as `room.dht`. */
export class DistributedHashTable {
  readonly #room: DhtRoom
  readonly #open: () => Promise<RoomKademlia>

  constructor(room: DhtRoom) {
    this.#room = room
    const channel = room.channel('tabswarm lookup', {
      message: bytesOf(dhtMessageBytesMax),
      mayBeBroadcast: () => false,
      isTransient: () => true,
    })
    this.#open = loadOnce(async () => {
      const { RoomKademlia } = await import('./kademlia.ts')
      return new RoomKademlia(room, channel)
    })
    channel.onMessage((from, message) => {
      this.#open().then(
        kademlia => kademlia.receive(from, message),
        () => {}, // the message is lost, and the next local request reports the load error
      )
    })
  }

  /** Stores a value of up to 32 KiB, replacing any earlier value for the key. Resolves with the other peers that stored it. */
  async put(key: string, bytes: Uint8Array, options?: DhtOptions): Promise<readonly PeerId[]> {
    return await this.#runWithTimeout(options, kademlia => kademlia.put(key, bytes))
  }

  /** Resolves with the latest value for the key, or with null if the lookup finds none. */
  async get(key: string, options?: DhtOptions): Promise<Uint8Array | null> {
    return await this.#runWithTimeout(options, kademlia => kademlia.get(key))
  }

  /** Resolves with the other peers that are responsible for the key, closest first. */
  async closestPeers(key: string, options?: DhtOptions): Promise<readonly PeerId[]> {
    return await this.#runWithTimeout(options, kademlia => kademlia.closestPeers(key))
  }

  async #runWithTimeout<Response>(
    {
      timeoutMs = dhtTimeoutMs + roundTripsPerOperation * slowestRoundTripMs(this.#room),
      signal = new AbortController().signal,
    }: DhtOptions = {},
    run: (kademlia: RoomKademlia) => Promise<Response>,
  ): Promise<Response> {
    const timeout = deadline(timeoutMs, signal)
    try {
      return await raceWithSignal(timeout.signal, this.#open().then(run))
    } catch (error) {
      throw new DhtError(`lookup: ${(error as Error).message}`, { cause: error })
    } finally {
      timeout.clear()
    }
  }
}
