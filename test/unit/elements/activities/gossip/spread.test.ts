// The path of a message is reconstructed from what each peer reports, even if reports are missing or inconsistent.

import { expect, it } from 'vitest'
import { groupByHop, traceSpread } from '../../../../../src/elements/activities/gossip/spread.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import type { GossipCopy } from '../../../../../src/services/gossip/status.ts'

const copy = (from: string | null, atMs: number, via: GossipCopy['via'] = 'push'): GossipCopy => ({
  from: from === null ? null : peerId(from),
  via,
  atMs,
})

const trace = (copiesByPeer: Record<string, GossipCopy[]>) =>
  traceSpread(
    'id',
    new Map(Object.entries(copiesByPeer).map(([peer, copies]) => [peerId(peer), { newest: { id: 'id', copies } }])),
  )

it('orders copies by hop, and puts a repair after the initial spread', () => {
  const { arrivals } = trace({
    dan: [copy('ann', 900, 'anti-entropy')],
    cat: [copy('bob', 125), copy('dan', 910)],
    bob: [copy('ann', 110)],
    ann: [copy(null, 100), copy('bob', 122)],
  })
  expect(groupByHop(arrivals).map(hop => hop.map(({ from, to, index }) => `${from} ${to} ${index}`))).toEqual([
    ['ann bob 0'],
    ['bob cat 0', 'bob ann 1'],
    ['ann dan 0'],
    ['dan cat 1'],
  ])
  expect(arrivals[1]).toMatchObject({ hop: 2, sinceSenderMs: 15, sinceAuthorMs: 25 })
})

it('leaves out copies that do not lead back to the author', () => {
  const cycle = { bob: [copy('cat', 1)], cat: [copy('bob', 2)], eve: [] }
  expect(trace({ ann: [copy(null, 0)], ...cycle })).toMatchObject({ author: 'ann', arrivals: [] })
  expect(trace(cycle)).toMatchObject({ author: null, arrivals: [] })
})
