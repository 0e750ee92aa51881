// This helper opens chain models on the in-memory network, with fake timers.

import { afterEach, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { Subroom } from '../../../../../src/network/app/subroom/subroom.ts'
import type { ChainModel, ChainOptions } from '../../../../../src/services/activities/chains/chain-model.ts'
import { SwarmFaults } from '../../../../../src/services/page/swarm-faults.ts'
import { memoryStorage } from '../../../../../src/storage/memory.ts'
import type { KeyValueStorage } from '../../../../../src/storage/storage.ts'
import { advanceTimeUntilSettled } from '../../../network/simulated-time.ts'
import { pagesWithFakeTimers } from '../../cluster/in-memory-pages.ts'

export function chainPeers<Model extends ChainModel>(open: (options: ChainOptions) => Promise<Model>) {
  const pages = pagesWithFakeTimers()
  const stores = new Map<string, KeyValueStorage>()
  const closers = new Map<string, () => Promise<void>>()
  /** The peers that have announced the activity. */
  const expected = new Set<string>()
  const faultsByPeer = new Map<PeerId, SwarmFaults>()
  const onChange = vi.fn()

  /** A name that was used before is a reload: the peer keeps its disk. */
  function join(name: string, discoveryMs: number, { loadingMs = 0, group = '' } = {}): Promise<Model> {
    const [room, controller] = [pages.join(name), new AbortController()]
    const storage = stores.get(name) ?? memoryStorage()
    stores.set(name, storage)
    closers.set(name, () => {
      controller.abort()
      return room.leave()
    })
    const isExpected = (peer: string) => expected.has(peer)
    const faults = new SwarmFaults(true)
    const subroom = new Subroom(room, group)
    faults.subscribe(() => subroom.update({ faults: faults.active }))
    faults.add(room)
    faultsByPeer.set(room.self, faults)
    const start = () =>
      open({ room: subroom, faults, storage, signal: controller.signal, discoveryMs, isExpected, onChange })
    return loadingMs === 0 ? start() : new Promise(resolve => setTimeout(resolve, loadingMs)).then(start)
  }

  async function close(...names: readonly string[]): Promise<void> {
    await advanceTimeUntilSettled(Promise.all(names.map(name => closers.get(name)!())))
    for (const name of names) closers.delete(name)
  }

  afterEach(async () => {
    await close(...closers.keys())
    for (const collection of [stores, expected]) collection.clear()
    vi.clearAllMocks()
  })

  return {
    onChange,
    expected,
    join,
    close,
    diskOf: (name: string) => stores.get(name)!,
    /** An empty list heals the partition. */
    partition: ({ cluster }: Model, cutOff: readonly PeerId[]) =>
      faultsByPeer.get(cluster.self)!.inject({ type: 'partition', groups: [[], cutOff] }),
    eraseDisk: (name: string) => stores.delete(name),
    cut: (...names: readonly string[]) => pages.cut(...names),
    /** Resolves once every peer has a node. The first one starts the chain if there is none. */
    async open<const Names extends readonly string[]>(...names: Names) {
      const opening = names.map((name, index) => join(name, index === 0 ? 500 : 3000))
      const models = await advanceTimeUntilSettled(Promise.all(opening))
      await until(() => models.every(({ node }) => node !== undefined))
      return models as { [Index in keyof Names]: Model }
    },
  }
}

/** Advances fake time until the condition holds. The default limit is far beyond any plausible run of bad luck. */
export async function until(condition: () => boolean, timeoutMs = 120_000): Promise<void> {
  for (let elapsedMs = 0; !condition(); elapsedMs += 100) {
    if (elapsedMs > timeoutMs) throw new Error(`Still false after ${timeoutMs} ms: ${condition}`)
    await vi.advanceTimersByTimeAsync(100)
  }
}

/** The named peer's balance on this model's chain. */
export function balanceOf(model: ChainModel, name: string): number {
  const owner = model.nodeOf(peerId(name))
  return model.wallet.accountsIn(model.node).find(account => account.owner === owner)?.amount ?? 0
}

export const pay = (payer: ChainModel, payee: ChainModel, amount: number): Promise<unknown> =>
  advanceTimeUntilSettled(payer.pay(payee.cluster.self, amount))
