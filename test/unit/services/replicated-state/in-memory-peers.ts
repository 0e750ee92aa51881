// Peers in one process that share a replicated state, each with a disk that survives closing it.

import { afterEach, beforeEach, expect, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { Room } from '../../../../src/network/room/room.ts'
import { createState, joinState } from '../../../../src/services/replicated-state/open-state.ts'
import type {
  JoinReplicatedStateOptions,
  ReplicatedState,
} from '../../../../src/services/replicated-state/public-types.ts'
import { memoryStorage } from '../../../../src/storage/memory.ts'
import type { KeyValueStorage } from '../../../../src/storage/storage.ts'
import { advanceTimeUntilSettled } from '../../network/simulated-time.ts'

/** As in IndexedDB, a save takes effect in order and is confirmed later. */
export function slowStorage(saveMs: number): KeyValueStorage {
  const memory = memoryStorage()
  return {
    ...memory,
    isPersistent: true,
    async write(table, changes) {
      await memory.write(table, changes)
      await new Promise(resolve => setTimeout(resolve, saveMs))
    },
  }
}

export async function copyOf(storage: KeyValueStorage): Promise<KeyValueStorage> {
  const copy = slowStorage(5)
  for (const table of await storage.tables('')) void copy.write(table, await storage.read(table))
  return copy
}

export const failureOf = (call: Promise<unknown>) =>
  advanceTimeUntilSettled(call.then(() => expect.unreachable()).catch(error => error))
export const untilRecoverable = (...states: List[]) =>
  until(() => states.every(({ status }) => status.canRecover), 25_000)
export const range = (length: number) => Array.from({ length }, (_, index) => index)

/** Appends the command to a list, so that a lost, repeated or reordered command shows. */
export const append = (state: unknown[], command: unknown) => ({ state: [...state, command], result: state.length })

export type List = ReplicatedState<unknown[], unknown, number>
type Options = Partial<JoinReplicatedStateOptions<unknown[], any, number>>

export async function until(condition: () => boolean, withinMs = 10_000): Promise<void> {
  for (let ms = 0; ms < withinMs && !condition(); ms += 10) await vi.advanceTimersByTimeAsync(10)
  expect(condition(), `${condition}`).toBe(true)
}

export class Peers {
  readonly network = new InMemoryNetwork()
  readonly rooms = new Map<string, Room>()
  readonly states = new Map<string, List>()
  /** Messages for which this returns true are lost without notice. */
  drops: (from: string, to: string) => boolean = () => false
  /** Peers whose rooms have a relay. The test reports its status through `relayChanged`. */
  readonly withRelay = new Set<string>()
  id = ''
  readonly storages = new Map<string, KeyValueStorage>()
  readonly wireVersions = new Map<string, number>()

  /** The first peer creates the state. Resolves once the voters have settled. */
  async start<const Names extends string[]>(...names: Names) {
    for (const name of names) await advanceTimeUntilSettled(this.open(name))
    await this.settle()
    return names.map(name => this.states.get(name)!) as { [Index in keyof Names]: List }
  }

  async open(name: string, options: Options = {}): Promise<List> {
    if (!this.storages.has(name)) this.storages.set(name, slowStorage(5))
    const all = { reducer: append, storage: this.storages.get(name)!, voter: 'auto' as const, ...options }
    const room = this.roomOf(name)
    const state = await (this.id === '' ? createState(room, { ...all, initial: [] }) : joinState(room, this.id, all))
    this.id = state.id
    this.states.set(name, state)
    return state
  }

  roomOf(name: string): Room {
    if (this.rooms.has(name)) return this.rooms.get(name)!
    const adapter = this.network.adapter(peerId(name), { wireVersion: this.wireVersions.get(name) })
    const send: typeof adapter.send = (to, bytes) => (this.drops(name, to) ? undefined : adapter.send(to, bytes))
    const [suspend, resume] = [() => this.network.partition([peerId(name)]), () => this.network.heal()]
    const usesRelays = this.withRelay.has(name)
    this.rooms.set(name, new Room({ adapter: { ...adapter, send, suspend, resume }, name, usesRelays }))
    return this.rooms.get(name)!
  }

  /** Closes the tabs at the same instant, without a handover. */
  async close(...names: string[]): Promise<void> {
    const leaving = names.map(name => this.rooms.get(name)!.leave())
    for (const name of names) {
      this.rooms.delete(name)
      this.states.delete(name)
    }
    await advanceTimeUntilSettled(Promise.all(leaving))
  }

  settle(): Promise<unknown> {
    return vi.advanceTimersByTimeAsync(2500)
  }

  withRole(role: string): string[] {
    return [...this.states].flatMap(([name, { status }]) => (status.role === role ? [name] : []))
  }
}

/** Gives every test in the file fake timers and new peers. */
export function peersWithFakeTimers(use: (peers: Peers) => void): void {
  let peers: Peers
  beforeEach(() => {
    vi.useFakeTimers()
    peers = new Peers()
    use(peers)
  })
  afterEach(async () => {
    await peers.close(...peers.rooms.keys())
    await vi.advanceTimersByTimeAsync(100)
    expect(vi.getTimerCount(), 'timers left running').toBe(0)
    vi.useRealTimers()
  })
}
