// This helper opens chain sessions on the in-memory network, with fake timers.

import { afterEach, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { ChainSession, ChainSessionOptions } from '../../../../src/services/chains/chain-session.ts'
import { memoryStorage } from '../../../../src/storage/memory.ts'
import type { KeyValueStorage } from '../../../../src/storage/storage.ts'
import { advanceTimeUntilSettled } from '../../network/simulated-time.ts'
import { pagesWithFakeTimers } from '../cluster/in-memory-pages.ts'

export function chainPeers<Session extends ChainSession>(open: (options: ChainSessionOptions) => Promise<Session>) {
  const pages = pagesWithFakeTimers()
  const stores = new Map<string, KeyValueStorage>()
  const closers = new Map<string, () => Promise<void>>()
  /** The peers that have announced the widget, and those that share a page. */
  const [expected, local] = [new Set<string>(), new Set<string>()]
  const onChange = vi.fn()
  const onBlockMessage = vi.fn()

  /** A name that was used before is a reload: the peer keeps its disk. */
  function join(name: string, discoveryMs: number, loadingMs = 0): Promise<Session> {
    const [room, controller] = [pages.join(name), new AbortController()]
    const storage = stores.get(name) ?? memoryStorage()
    stores.set(name, storage)
    closers.set(name, () => {
      controller.abort()
      return room.leave()
    })
    const [isExpected, isLocal] = [(peer: string) => expected.has(peer), (peer: string) => local.has(peer)]
    const start = () =>
      open({ room, storage, signal: controller.signal, discoveryMs, isExpected, isLocal, onChange, onBlockMessage })
    return loadingMs === 0 ? start() : new Promise(resolve => setTimeout(resolve, loadingMs)).then(start)
  }

  async function close(...names: readonly string[]): Promise<void> {
    await advanceTimeUntilSettled(Promise.all(names.map(name => closers.get(name)!())))
    for (const name of names) closers.delete(name)
  }

  afterEach(async () => {
    await close(...closers.keys())
    for (const collection of [stores, expected, local]) collection.clear()
    vi.clearAllMocks()
  })

  return {
    onChange,
    onBlockMessage,
    expected,
    local,
    join,
    close,
    eraseDisk: (name: string) => stores.delete(name),
    cut: (...names: readonly string[]) => pages.cut(...names),
    /** Resolves once every peer has a node. The first one creates the run if there is none. */
    async open<const Names extends readonly string[]>(...names: Names) {
      const opening = names.map((name, index) => join(name, index === 0 ? 500 : 3000))
      const sessions = await advanceTimeUntilSettled(Promise.all(opening))
      await until(() => sessions.every(({ node }) => node !== undefined))
      return sessions as { [Index in keyof Names]: Session }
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

export function balanceOf(session: ChainSession, name: string): number {
  const owner = session.nodeOf(peerId(name))
  return session.wallet.accountsIn(session.node).find(account => account.owner === owner)?.amount ?? 0
}

export function pay({ cluster, wallet }: ChainSession, payee: ChainSession, amount: number) {
  const order = { payer: cluster.ownNode!, payee: payee.cluster.ownNode!, amount, fee: 0 }
  return advanceTimeUntilSettled(cluster.request(order.payer, wallet.requestFor(order)))
}
