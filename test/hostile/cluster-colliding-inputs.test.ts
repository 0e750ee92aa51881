// Goal: a request or message whose keys collide gets the log of no honest page rejected. Method: pages in memory, on which the keys
// of a large version vector count as colliding.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { encode, schemasOf } from '../../src/core/codec.ts'
import { peerId } from '../../src/core/ids.ts'
import type { Lab } from '../../src/lab/define-lab.ts'
import quorumStore from '../../src/protocols/quorum-store/lab.ts'
import { CollisionError, CollisionGuard } from '../../src/swarm/encoding/collision-guard.ts'
import { InMemoryPages } from '../swarm/cluster/in-memory-pages.ts'
import { advanceTimeUntilSettled as settled } from '../swarm/simulated-time.ts'
import { clusterOptionsOf, epoch, joinEve, openWithProtocol } from './class-pages.ts'

const pages = new InMemoryPages()
beforeEach(() => void vi.useFakeTimers())
afterEach(async () => {
  await settled(pages.close())
  vi.useRealTimers()
  vi.restoreAllMocks()
})

const protocol = (quorumStore as Lab).protocol({})
const largeContext = new Map(Array.from({ length: 500 }, (_, index) => [`colliding ${index}`, 1]))

/** The first check of the keys may pass, as its limit is one of time. */
async function attack(passesFirstCheck: boolean) {
  const open = (name: string) => openWithProtocol(pages, name, protocol, 3)
  const [lecturer, ann, bob] = [await open('lecturer'), await open('ann'), await open('bob')]
  await vi.advanceTimersByTimeAsync(12_000)
  let firstGuard: CollisionGuard | undefined
  vi.spyOn(CollisionGuard.prototype, 'time').mockImplementation(function (this: CollisionGuard, key, insert) {
    if (key !== 'colliding 0') return insert()
    firstGuard ??= this
    if (!passesFirstCheck || this !== firstGuard) throw new CollisionError()
  })
  const { channel } = await joinEve(pages)
  const node = lecturer.nodeOf('ann')
  const put = (context: ReadonlyMap<string, number>) => {
    const request = { type: 'put', client: 'e', key: 'k', value: 'v', consistency: 'one', context }
    const bytes = encode(schemasOf(protocol.vocabulary).request, request)
    return settled(channel.ask(peerId('ann'), { type: 'request', epoch, node, bytes }))
  }
  const reply = await put(largeContext)
  const { workload } = quorumStore.scenarios.find(({ name }) => name === quorumStore.baseScenario)!
  ann.cluster.startLoad(workload!) // the copy for a newcomer then has later entries of her log
  await vi.advanceTimersByTimeAsync(3000)
  const newcomer = await settled(
    pages.open('cat', { ...clusterOptionsOf('cat', { nodes: 3 }), protocol: () => protocol, isObserver: true }),
  )
  const before = lecturer.cluster.events.length
  await put(new Map())
  await vi.advanceTimersByTimeAsync(5000)
  const hasLaterSteps = lecturer.cluster.events
    .slice(before)
    .some(event => event.type === 'step' && event.node === node)
  const runsOn = [lecturer, newcomer].map(({ cluster }) => cluster.livenessCore.includes(node))
  return { reply, hasLaterSteps, runsOn, troubles: [lecturer, ann, bob, newcomer].flatMap(({ troubles }) => troubles) }
}

it('the request is refused, and the recording goes on', async () => {
  const { reply, hasLaterSteps, troubles } = await attack(false)
  expect(reply).toMatchObject({ reason: 'request: its keys collide' })
  expect(hasLaterSteps).toBe(true)
  expect(troubles).toEqual([])
})

it('a request that is noticed only in the log ends the recording of its node, also for newcomers, and other pages drop its copies', async () => {
  const { hasLaterSteps, runsOn, troubles } = await attack(true)
  expect(runsOn).toEqual([false, false])
  expect(hasLaterSteps).toBe(false)
  expect(troubles).not.toEqual([])
  for (const trouble of troubles) expect(trouble).toContain('message: its keys collide')
})
