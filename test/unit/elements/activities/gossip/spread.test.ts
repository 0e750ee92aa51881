// The path of a rumor is reconstructed from what each peer reports, even if reports are missing or inconsistent.

import { expect, it } from 'vitest'
import { resultCaption } from '../../../../../src/elements/activities/gossip/captions.ts'
import { traceSpread } from '../../../../../src/elements/activities/gossip/spread.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import type { GossipCopy, GossipReport } from '../../../../../src/services/activities/gossip/report.ts'
import { sceneOf } from '../frame/scenes.ts'

const copy = (from: string | null, atMs: number, via: GossipCopy['via'] = 'push'): GossipCopy => ({
  from: from === null ? null : peerId(from),
  via,
  atMs,
})

const reportOf = (copies: GossipCopy[]): GossipReport => ({
  newest: copies.length === 0 ? null : { id: 'id', text: 'Hi', copies },
  mesh: null,
})

const sceneWith = (copiesByPeer: Record<string, GossipCopy[]>, offline = '') =>
  sceneOf(new Map(Object.entries(copiesByPeer).map(([peer, copies]) => [peerId(peer), reportOf(copies)])), id => ({
    isOnline: id !== offline,
  }))

it('orders copies by hop, and puts a repair after the initial spread', () => {
  const { steps } = traceSpread(
    sceneWith({
      dan: [copy('ann', 900, 'anti-entropy')],
      cat: [copy('bob', 125), copy('dan', 910)],
      bob: [copy('ann', 110)],
      ann: [copy(null, 100), copy('bob', 122)],
    }),
  )!
  expect(steps.map(hop => hop.map(({ from, to, index }) => `${from} ${to} ${index}`))).toEqual([
    ['ann bob 0'],
    ['bob cat 0', 'bob ann 1'],
    ['ann dan 0'],
    ['dan cat 1'],
  ])
  expect(steps[1]![0]).toMatchObject({ hop: 2, sinceAuthorMs: 25 })
})

it('leaves out copies that do not lead back to the author', () => {
  const cycle = { bob: [copy('cat', 1)], cat: [copy('bob', 2)], eve: [] }
  expect(traceSpread(sceneWith({ ann: [copy(null, 0)], ...cycle }))).toMatchObject({ author: 'ann', steps: [] })
  expect(traceSpread(sceneWith(cycle))).toMatchObject({ author: null, steps: [] })
})

it.for([
  [[copy('bob', 2)], '', 'After 2 hops, all 3 peers know'],
  [[], '', 'No push has reached cat.'],
  [[], 'cat', 'cat is offline and missed the rumor.'],
  [[copy('bob', 900, 'anti-entropy')], '', 'cat missed the pushes, and got the rumor from bob by anti-entropy'],
] as const)('says how far the rumor got (%#)', ([copies, offline, expected]) => {
  const scene = sceneWith({ ann: [copy(null, 0)], bob: [copy('ann', 1)], cat: [...copies] }, offline)
  const settings = { version: 0, router: 'rumors', fanout: 2 } as const
  expect(resultCaption(traceSpread(scene)!, { ...scene, settings })).toContain(expected)
})
