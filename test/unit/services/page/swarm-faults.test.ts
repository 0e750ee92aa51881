// Who may inject faults into a page's swarm, and how they reach the other pages.

import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { record } from '../../../../src/engine/core/schema.ts'
import { english } from '../../../../src/locales/translator.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { defaultSettingsOf } from '../../../../src/services/activities/definition.ts'
import { gossipActivity } from '../../../../src/services/activities/gossip/definition.ts'
import { GossipTour } from '../../../../src/services/activities/gossip/tour.ts'
import { PageSwarm } from '../../../../src/services/page/swarm.ts'
import { SwarmFaults } from '../../../../src/services/page/swarm-faults.ts'
import { networkFaultsMax } from '../../../../src/services/shared-faults.ts'
import { join, leaveRooms } from '../../network/room/in-memory-rooms.ts'

const ann = peerId('ann')
const bob = peerId('bob')
const cyd = peerId('cyd')
const wait = (ms = 200) => vi.advanceTimersByTimeAsync(ms)
let network: InMemoryNetwork

beforeEach(() => {
  vi.useFakeTimers()
  network = new InMemoryNetwork()
})
afterEach(leaveRooms)

async function openPage(name: string, isPrivate: boolean) {
  const room = join(network, peerId(name))
  const faults = new SwarmFaults(isPrivate)
  faults.add(room)
  await wait()
  return { room, faults }
}

describe('a private swarm', () => {
  it('applies any member’s faults on every page, including a latecomer’s, until anyone heals them', async () => {
    const first = await openPage('ann', true)
    const second = await openPage('bob', true)
    first.faults.inject({ type: 'cut', from: bob, to: cyd })
    const late = await openPage('cyd', true)
    const areCut = () => [first, second, late].map(({ faults }) => faults.active.isCut(bob, cyd))
    expect(areCut()).toEqual([true, true, true])
    late.faults.inject({ type: 'heal' })
    await wait()
    expect(areCut()).toEqual([false, false, false])
  })

  it('keeps a peer offline when it restarts', async () => {
    const first = await openPage('ann', true)
    const second = await openPage('bob', true)
    second.faults.setOnline(bob, false)
    await wait()
    expect(first.faults.active.isOffline(bob)).toBe(true)
    await second.room.leave()
    await wait()
    const reloaded = await openPage('bob', true)
    expect([first, reloaded].map(({ faults }) => faults.active.isOffline(bob))).toEqual([true, true])
  })
})

describe.each([true, false])('the list of injected faults (private: %s)', isPrivate => {
  it('leaves out what has been undone', async () => {
    const { faults } = await openPage('ann', isPrivate)
    const delay = { type: 'delay', from: ann, to: bob, lowMs: 5, highMs: 5 } as const
    faults.inject(delay)
    faults.setOnline(ann, false)
    faults.inject({ type: 'partition', groups: [[], [ann]] })
    expect(faults.injected).toHaveLength(3)
    faults.setOnline(ann, true)
    faults.inject({ type: 'partition', groups: [[], []] })
    expect(faults.injected).toEqual([delay])
  })

  it('counts only the faults in effect toward its limit', async () => {
    const { faults } = await openPage('ann', isPrivate)
    const link = (index: number) => ({ from: ann, to: peerId(`peer${index}`) })
    faults.inject({ type: 'partition', groups: [[], []] })
    faults.inject({ type: 'cut', ...link(-1) })
    faults.inject({ type: 'mend', ...link(-1) })
    for (let index = 0; index < networkFaultsMax; index++) faults.inject({ type: 'cut', ...link(index) })
    expect(() => faults.inject({ type: 'cut', ...link(-1) })).toThrow()
    expect(faults.injected).toHaveLength(networkFaultsMax)
  })
})

describe('a public swarm', () => {
  it('drops the faults of a peer that its page removes, and keeps the others', async () => {
    const { faults } = await openPage('ann', false)
    faults.add(join(network, bob))
    const other = await openPage('cyd', false)
    faults.inject({ type: 'crash', node: bob, disk: 'synced' })
    faults.inject({ type: 'partition', groups: [[], [bob]] })
    faults.setOnline(bob, false)
    faults.setOnline(ann, false)
    await wait()
    faults.remove(bob)
    await wait()
    expect(faults.injected).toEqual([{ type: 'cut', from: ann, to: null }])
    expect([faults, other.faults].map(({ active }) => active.isOffline(bob))).toEqual([false, false])
  })

  it('lets a page disturb only its own peers and their links, whatever it claims', async () => {
    const first = await openPage('ann', false)
    const hostile = await openPage('eve', true)
    const second = await openPage('bob', false)
    expect(second.faults.inject({ type: 'crash', node: ann, disk: 'synced' })).toBe(false)
    expect(second.faults.mayInject({ type: 'cut', from: ann, to: null })).toBe(false)
    hostile.faults.inject({ type: 'crash', node: ann, disk: 'synced' })
    second.faults.inject({ type: 'cut', from: null, to: null })
    await wait()
    const { active } = first.faults
    expect([active.isOffline(ann), active.isCut(ann, cyd), active.isOffline(bob)]).toEqual([false, false, true])
  })

  it('lets only its own page bring a peer back, which a reload does too', async () => {
    const first = await openPage('ann', false)
    const second = await openPage('bob', false)
    second.faults.setOnline(bob, false)
    await wait()
    first.faults.inject({ type: 'heal' })
    await wait()
    expect(first.faults.active.isOffline(bob)).toBe(true)
    await second.room.leave()
    await openPage('bob', false)
    expect(first.faults.active.isOffline(bob)).toBe(false)
  })
})

describe('an app’s room that shows an activity', () => {
  async function show(name: string) {
    const room = join(network, peerId(name))
    const swarm = new PageSwarm(null, ['Elk']).borrow(room)
    const tour = new GossipTour(swarm, { settings: defaultSettingsOf(gossipActivity, 'page'), t: english })
    tour.setShown(true)
    onTestFinished(() => {
      tour.close()
      swarm.close()
    })
    await wait()
    await vi.dynamicImportSettled()
    await wait(1000)
    return { room, swarm, session: tour.session, model: () => [...tour.session.models.values()][0] }
  }

  it('ignores fault commands from its members', async () => {
    const first = await show('ann')
    await show('bob')
    const hostile = await openPage('eve', true)
    hostile.faults.inject({ type: 'partition', groups: [[ann], [bob]] })
    hostile.faults.inject({ type: 'crash', node: ann, disk: 'lost' })
    await wait()
    expect([first.model()?.neighbors, first.room.peers.has(bob)]).toEqual([[bob], true])
  })

  it('keeps its own traffic and the reports flowing while a peer is offline in the activity', async () => {
    const first = await show('ann')
    const second = await show('bob')
    second.swarm.setOnline({ id: bob }, false)
    void second.model()?.send('Hello')
    const received = vi.fn()
    first.room.channel('app', { message: record({}) }).onMessage(received)
    void second.room.channel('app', { message: record({}) }).broadcast({})
    await wait(10_000)
    expect(first.swarm.view.members.map(({ id, isOnline }) => [id, isOnline]).sort()).toEqual([
      [ann, true],
      [bob, false],
    ])
    expect([first.model()?.rumors, first.session.snapshot?.scene.reports.get(bob)?.newest?.text]).toEqual([[], 'Hello'])
    expect(received).toHaveBeenCalledOnce()
    second.swarm.setOnline({ id: bob }, true)
    await wait(10_000)
    expect(first.model()?.rumors).toMatchObject([{ text: 'Hello' }])
  })

  it('closes a crashed peer’s model, and opens a new one when it restarts', async () => {
    const first = await show('ann')
    const second = await show('bob')
    second.swarm.faults.inject({ type: 'crash', node: bob, disk: 'synced' })
    await wait()
    expect([first.model()?.neighbors, second.model()]).toEqual([[], undefined])
    second.swarm.faults.inject({ type: 'restart', node: bob })
    await wait()
    await vi.dynamicImportSettled()
    await wait(1000)
    expect([first.model()?.neighbors, second.model()?.neighbors]).toEqual([[bob], [ann]])
  })
})
