// In-memory peers of a room that has an owner. Each keeps its saved roster when it joins again.

import { vi } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { parseOwner } from '../../../../../src/network/app/join/ownership.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import type { RoomOptions } from '../../../../../src/network/room/room.ts'
import { type OwnerKey, ownerKey } from '../../../../../src/network/room/roster/owner-key.ts'
import { Table } from '../../../../../src/storage/memory.ts'
import { type KeyValueStorage, type StorageEntry, StorageError } from '../../../../../src/storage/storage.ts'
import { join } from '../in-memory-rooms.ts'

export const key = ownerKey('0123456789ABCDEFGHJK')

export const settle = () => vi.advanceTimersByTimeAsync(500)

export class OwnedRoom {
  readonly network = new InMemoryNetwork()
  #isCreated = false
  readonly savedRosters = new Map<string, readonly StorageEntry[]>()
  readonly withFullStorage = new Set<string>()

  async join(name: string, owner: OwnerKey | string = key.id, options: Partial<RoomOptions> = {}) {
    const storage: KeyValueStorage = {
      isPersistent: true,
      read: async (_, range) => this.#tableOf(name).read(range),
      write: async (_, changes) => {
        if (this.withFullStorage.has(name)) throw new StorageError('full', 'There is no space.')
        const table = this.#tableOf(name)
        table.apply(changes)
        this.savedRosters.set(name, table.read())
      },
      tables: async () => ['rosters/room'],
    }
    const adapter = options.adapter ?? this.network.adapter(peerId(name))
    const owned = await parseOwner(owner).open({ adapter, roomId: 'room', storage })
    if (owner === key && !this.#isCreated) owned.roster.setAdmission('open')
    this.#isCreated ||= owner === key
    return Object.assign(join(this.network, peerId(name), { name, ...options, ...owned }), { roster: owned.roster })
  }

  #tableOf(name: string): Table {
    const table = new Table()
    table.apply(this.savedRosters.get(name) ?? [])
    return table
  }

  /** Joins the owner and these members, and waits until they have met. */
  async start<const Names extends readonly string[]>(...names: Names) {
    const owner = await this.join('host', key)
    const members = await Promise.all(names.map(name => this.join(name)))
    await vi.advanceTimersByTimeAsync(1500)
    return [owner, ...members] as unknown as [typeof owner, ...{ [Index in keyof Names]: typeof owner }]
  }
}

export const peersOf = ({ peers }: { readonly peers: ReadonlyMap<string, unknown> }): string[] =>
  [...peers.keys()].sort()
