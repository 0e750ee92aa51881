// Faults that the network view injects between a live lab's peers reach the nodes that those peers run, and the other way around.

// @module-tag ci

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { Fault } from '../../../../src/engine/faults/fault.ts'
import { isLinkCut, linkConditionsOf } from '../../../../src/engine/faults/network-conditions.ts'
import type { Lab } from '../../../../src/lab/define-lab.ts'
import raft from '../../../../src/protocols/raft/lab.ts'
import { LiveLabSession } from '../../../../src/services/live-lab/live-lab-session.ts'
import { PeerFaults } from '../../../../src/services/live-lab/peer-faults.ts'
import { SameBrowserPeers } from '../../../../src/services/page/same-browser-peers.ts'
import { advanceTimeUntilSettled as settle } from '../../network/simulated-time.ts'
import { pagesWithFakeTimers } from '../cluster/in-memory-pages.ts'

const pages = pagesWithFakeTimers()
const wait = () => vi.advanceTimersByTimeAsync(1500)
const ann = peerId('ann')
const bob = peerId('bob')
const n1 = peerId('n1')
const n2 = peerId('n2')

// A real BroadcastChannel ignores fake timers.
beforeEach(() => void vi.spyOn(SameBrowserPeers.prototype, 'has').mockReturnValue(true))
afterEach(() => void vi.restoreAllMocks())

async function openTab(name: string, lab: Lab, attributes = {}) {
  const options = { lab, room: pages.join(name), attributes, isPrivate: true, onChange() {}, onError: expect.fail }
  const live = await settle(LiveLabSession.open(options))
  await wait()
  return { live, faults: new PeerFaults(live) }
}

/** Ann runs n1, n3 and n5, and Bob runs n2 and n4. */
async function openTwoTabs(lab: Lab = raft) {
  return { here: await openTab(ann, lab), there: await openTab(bob, lab) }
}

const conditionsIn = ({ session: { history } }: LiveLabSession) => history.networkConditionsAt(history.length)

/** The links that are cut in the lab's recording, such as "12" for the one from n1 to n2. */
function cutLinksIn(live: LiveLabSession): string {
  const { members } = live.cluster
  const cutFrom = (from: (typeof members)[number]) =>
    members.filter(to => to !== from && isLinkCut(conditionsIn(live), from, to)).map(to => `${from[1]}${to[1]}`)
  return members.flatMap(cutFrom).sort().join(' ')
}

test('cutting a link cuts those between the nodes at its ends, in every tab, until it is mended', async () => {
  const { here, there } = await openTwoTabs()
  const onChange = vi.fn()
  there.faults.subscribe(onChange)
  here.faults.inject({ type: 'cut', from: ann, to: bob })
  await wait()
  expect(cutLinksIn(there.live)).toBe('12 14 32 34 52 54')
  expect(there.faults.injected).toEqual([{ type: 'cut', from: ann, to: bob }])
  expect(onChange).toHaveBeenCalled()
  there.faults.inject({ type: 'mend', from: ann, to: bob })
  await wait()
  expect([cutLinksIn(here.live), here.faults.injected]).toEqual(['', []])
})

test('a peer that is taken offline can neither send nor receive', async () => {
  const { here } = await openTwoTabs()
  here.faults.inject({ type: 'cut', from: bob, to: null })
  await wait()
  expect(cutLinksIn(here.live)).toBe('12 14 21 23 24 25 32 34 41 42 43 45 52 54')
  expect(here.faults.injected).toEqual([{ type: 'cut', from: bob, to: null }])
  here.faults.inject({ type: 'mend', from: bob, to: null })
  await wait()
  expect(cutLinksIn(here.live)).toBe('')
})

test('a partition keeps each tab’s nodes together, and ending it keeps the other faults', async () => {
  const { here } = await openTwoTabs()
  const loss = { type: 'loss', perMille: 100, from: ann, to: bob } as const
  here.faults.inject(loss)
  here.faults.inject({ type: 'partition', groups: [[ann], [bob]] })
  await wait()
  expect(cutLinksIn(here.live)).toBe('12 14 21 23 25 32 34 41 43 45 52 54')
  expect(here.faults.active.sideOf(bob)).toBe(1)
  here.faults.inject({ type: 'partition', groups: [[ann, bob]] })
  await wait()
  expect([cutLinksIn(here.live), here.faults.injected]).toEqual(['', [loss]])
  expect(linkConditionsOf(conditionsIn(here.live), n1, n2).lossPerMille).toBe(100)
})

test('removing a delay restores the latency that the lab adds by itself', async () => {
  const { here } = await openTwoTabs({ ...raft, onRealPeers: { ...raft.onRealPeers, latencyMs: () => [20, 40] } })
  for (const ms of [500, 0]) here.faults.inject({ type: 'delay', lowMs: ms, highMs: ms, from: ann, to: bob })
  await wait()
  expect(linkConditionsOf(conditionsIn(here.live), n1, n2)).toMatchObject({ lowMs: 20, highMs: 40 })
  expect(here.faults.injected).toEqual([])
})

test.each<Fault>([
  { type: 'cut', from: n1, to: n2 },
  { type: 'partition', groups: [[n1], ['n2', 'n3', 'n4', 'n5'].map(peerId)] },
])('a $type that affects only some of a tab’s nodes is not shown on the link between the tabs', async fault => {
  const { here } = await openTwoTabs()
  here.live.session.perform({ type: 'fault', fault })
  await wait()
  expect(cutLinksIn(here.live)).toContain('12')
  expect(here.faults.injected).toEqual([])
})

test('a fault that would exceed the run’s limit is refused as a whole', async () => {
  const here = await openTab(ann, raft, { nodes: '16' })
  await openTab(bob, raft)
  here.faults.inject({ type: 'cut', from: ann, to: bob })
  here.faults.inject({ type: 'cut', from: bob, to: ann })
  here.faults.inject({ type: 'loss', perMille: 100, from: ann, to: bob })
  expect(() => here.faults.inject({ type: 'loss', perMille: 100, from: bob, to: ann })).toThrow(RangeError)
  expect(here.live.cluster.networkFaults).toHaveLength(3 * 8 * 8)
})
