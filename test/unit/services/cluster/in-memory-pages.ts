// Pages in one process that take part in a cluster, each with its own storage and a room on the in-memory network.

import { afterEach, beforeEach, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { ProtocolSchema } from '../../../../src/engine/core/protocol.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { Room } from '../../../../src/network/room/room.ts'
import type { RoomCluster } from '../../../../src/services/cluster/cluster.ts'
import { createCluster, joinCluster } from '../../../../src/services/cluster/open-cluster.ts'
import type { ClusterOptions, RunSettings } from '../../../../src/services/cluster/options.ts'
import { memoryStorage } from '../../../../src/storage/memory.ts'
import type { KeyValueStorage } from '../../../../src/storage/storage.ts'
import { advanceTimeUntilSettled } from '../../network/simulated-time.ts'
import { memoryDisk } from '../../storage/test-storage.ts'

type PageOptions<V extends ProtocolSchema, Node> = ClusterOptions<V, Node> & RunSettings

export interface ClusterPage<V extends ProtocolSchema = any, Node = any> {
  readonly room: Room
  readonly storage: KeyValueStorage
  readonly cluster: RoomCluster<V, Node>
  readonly warnings: string[]
}

export class InMemoryPages {
  readonly #network = new InMemoryNetwork()
  readonly #rooms: Room[] = []

  /** The first page creates a cluster, and the others join it as its initial participants. */
  start<V extends ProtocolSchema, Node>(
    names: readonly string[],
    options: PageOptions<V, Node>,
  ): Promise<ClusterPage<V, Node>[]> {
    const participants = names.map(peerId)
    return Promise.all(
      names.map((name, index) =>
        this.open(name, { participants, ...options }, index === 0 ? createCluster : joinCluster),
      ),
    )
  }

  /** Opens a page, and resolves once it is in a run. */
  async open<V extends ProtocolSchema, Node>(
    name: string,
    options: PageOptions<V, Node>,
    openCluster: typeof createCluster = joinCluster,
  ): Promise<ClusterPage<V, Node>> {
    const room = this.join(name)
    const { storage = memoryStorage(), protocol } = options
    const defaults = typeof protocol === 'function' ? { name: 'test' } : {}
    const cluster = await openCluster(room, { ...defaults, ...options, storage })
    const warnings: string[] = []
    cluster.on('warning', ({ subject, message }) => warnings.push(`${subject}: ${message}`))
    return { room, storage, cluster, warnings }
  }

  /** Separates these pages from all others, until the next call. */
  cut(...names: readonly string[]): void {
    this.#network.partition(names.map(peerId))
  }

  /** Joins the room without opening a cluster. */
  join(name: string, storage = memoryStorage()): Room {
    const room = new Room({ adapter: this.#network.adapter(peerId(name)), name, storage })
    this.#rooms.push(room)
    return room
  }

  async close(): Promise<void> {
    await Promise.all(this.#rooms.splice(0).map(room => room.leave()))
    this.cut()
  }
}

/** Runs every test in the file with fake timers, and closes its pages afterward. */
export function pagesWithFakeTimers(): InMemoryPages {
  const pages = new InMemoryPages()
  beforeEach(() => void vi.useFakeTimers())
  afterEach(async () => {
    await advanceTimeUntilSettled(pages.close())
    vi.useRealTimers()
  })
  return pages
}

/** As in IndexedDB, a save takes effect in order and is confirmed later. */
export function slowDisk(saveMs: number, disk = memoryDisk()): KeyValueStorage {
  const confirmLater = () => new Promise<void>(resolve => setTimeout(resolve, saveMs))
  return { ...disk, write: (table, changes) => disk.write(table, changes).then(confirmLater) }
}

/** For example `n1@ann n2@bob n3@ann(bot)`. */
export const nodePlacementOf = ({ cluster }: ClusterPage): string =>
  cluster.nodes.map(({ id, peer, isBot }) => `${id}@${peer}${isBot ? '(bot)' : ''}`).join(' ')
