// `room.dht`: a Kademlia hash table in which each value is stored by the members whose IDs are closest to its key. The
// implementation loads with the first local or remote request.

import type { PeerId } from '../../engine/core/ids.ts'
import { bytesOf, type Schema } from '../../engine/core/schema.ts'
import { deadline, raceWithSignal } from '../../network/base/async/deadline.ts'
import { loadOnce } from '../../network/base/async/load-once.ts'
import { sleep } from '../../network/base/async/sleep.ts'
import type { Channel, ChannelOptions } from '../../network/messaging/typed-channel.ts'
import type { Room } from '../../network/room/room.ts'
import { type NodeMembership, reachablePeers, slowestRoundTripMs } from '../reachability.ts'
import type { RoomKademlia } from './kademlia.ts'

/** Enough for an encoded value and the IDs of closer peers. */
export const dhtMessageBytesMax = 65_536
/** Allows for three hops that each run into an unresponsive peer. */
const dhtTimeoutMs = 10_000
/** A put queries eight members, three at a time, and then stores the value. */
const roundTripsPerOperation = 4
/** How long it may take to find the other members, after joining the room or one of its relays. */
const searchMs = 3000
const searchPollMs = 20

/** Thrown when a hash table operation is invalid, fails or times out. */
export class DhtError extends Error {
  override readonly name = 'DhtError'
}

export interface DhtOptions {
  readonly timeoutMs?: number
  readonly signal?: AbortSignal
}

/** The part of a room that the distributed hash table needs. */
export interface DhtRoom extends Omit<NodeMembership, 'on'>, Pick<Room, 'on' | 'discovery' | 'beforeLeave'> {
  channel(name: string, options: ChannelOptions<never, never, Uint8Array>): DhtChannel
}

export type DhtChannel = Pick<Channel<Uint8Array, Uint8Array>, 'send' | 'onMessage'> & {
  describePayload?(schema: Schema<unknown>): void
}

/** A key-value store that is spread across the members of a room. It is available as `room.dht`. */
export class DistributedHashTable {
  readonly #room: DhtRoom
  readonly #open: () => Promise<RoomKademlia>
  #searchEndMs = performance.now() + searchMs

  /** @internal */
  constructor(room: DhtRoom) {
    this.#room = room
    const channel = room.channel('tabswarm lookup', {
      message: bytesOf(dhtMessageBytesMax),
      mayBeBroadcast: () => false,
      isTransient: () => true,
      reportsUndelivered: false,
    })
    this.#open = loadOnce(async () => {
      const { RoomKademlia } = await import('./kademlia.ts')
      const kademlia = new RoomKademlia(room, channel)
      room.beforeLeave(() => kademlia.handOver())
      return kademlia
    })
    room.on('relay-change', ({ isJoined }) => {
      if (isJoined) this.#searchEndMs = performance.now() + searchMs
    })
    channel.onMessage((from, message) => {
      this.#open().then(
        kademlia => kademlia.receive(from, message),
        () => {}, // the message is lost, and the next local request reports the load error
      )
    })
  }

  /**
   * Stores a value of up to 32 KiB, replacing any earlier value for the key. Resolves with the other peers that stored it.
   * Right after joining, it first waits up to three seconds to find one. The list is empty only if none is reachable.
   */
  async put(key: string, bytes: Uint8Array, options?: DhtOptions): Promise<readonly PeerId[]> {
    return await this.#runWithTimeout(options, async (kademlia, signal) => {
      await this.#waitForMoreThan(0, signal)
      const holders = await kademlia.put(key, bytes)
      if (holders.length === 0) this.#assertNotCutOff(`${key}: no peer stored the value`)
      return holders
    })
  }

  /**
   * Resolves with the latest value for the key, or with null if the lookup finds none. Right after joining, it keeps looking
   * for up to three seconds while members are still being found.
   */
  async get(key: string, options?: DhtOptions): Promise<Uint8Array | null> {
    return await this.#runWithTimeout(options, async (kademlia, signal) => {
      for (;;) {
        const [isFinal, count] = [!this.#isSearching, reachablePeers(this.#room).length]
        const value = await kademlia.get(key)
        if (value !== null) return value
        if (isFinal) break
        await this.#waitForMoreThan(count, signal)
      }
      this.#assertNotCutOff(`${key}: this peer does not have the value`)
      return null
    })
  }

  /** Resolves with the other peers that are responsible for the key, closest first. */
  async closestPeers(key: string, options?: DhtOptions): Promise<readonly PeerId[]> {
    return await this.#runWithTimeout(options, kademlia => kademlia.closestPeers(key))
  }

  get #isSearching(): boolean {
    return this.#room.discovery === 'connecting' || performance.now() < this.#searchEndMs
  }

  /** Waits until more than `count` members are reachable, or the search for them is over. */
  async #waitForMoreThan(count: number, signal: AbortSignal): Promise<void> {
    while (this.#isSearching && reachablePeers(this.#room).length <= count) {
      await sleep(searchPollMs, signal)
      signal.throwIfAborted()
    }
  }

  /** Unless this peer could have found the other members, an empty room proves nothing. */
  #assertNotCutOff(problem: string): void {
    if (this.#room.discovery !== 'online' && reachablePeers(this.#room).length === 0)
      throw new Error(`${problem}, and no other member is reachable`)
  }

  async #runWithTimeout<Response>(
    {
      timeoutMs = dhtTimeoutMs + roundTripsPerOperation * slowestRoundTripMs(this.#room),
      signal = new AbortController().signal,
    }: DhtOptions = {},
    run: (kademlia: RoomKademlia, signal: AbortSignal) => Promise<Response>,
  ): Promise<Response> {
    const timeout = deadline(timeoutMs, signal)
    try {
      return await raceWithSignal(
        timeout.signal,
        this.#open().then(kademlia => run(kademlia, timeout.signal)),
      )
    } catch (error) {
      throw new DhtError(`lookup: ${(error as Error).message}`, { cause: error })
    } finally {
      timeout.clear()
    }
  }
}
