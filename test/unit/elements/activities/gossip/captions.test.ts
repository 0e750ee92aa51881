// These tests check that the times in the gossip caption account for the slowest copy, which the graph's legend shows.

import { expect, test } from 'vitest'
import { resultCaption } from '../../../../../src/elements/activities/gossip/captions.ts'
import { traceSpread } from '../../../../../src/elements/activities/gossip/spread.ts'
import { type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { english } from '../../../../../src/locales/translator.ts'

const [ann, bob, cat] = [peerId('ann'), peerId('bob'), peerId('cat')]
const copy = (from: PeerId | null, atMs: number) => ({ from, via: 'push', atMs }) as const

test.for([
  [581, 'Reaching them took 282 ms, and the last duplicate arrived after 581 ms.'],
  [200, 'That took 282 ms.'],
] as const)('the caption accounts for a duplicate that arrives after %i ms', ([duplicateMs, expected]) => {
  const copies = new Map([
    [ann, [copy(null, 0), copy(bob, duplicateMs)]],
    [bob, [copy(ann, 100)]],
    [cat, [copy(bob, 282)]],
  ])
  const spread = traceSpread('1', new Map([...copies].map(([id, copies]) => [id, { newest: { id: '1', copies } }])))
  const caption = resultCaption('Hi', spread, {
    t: english,
    settings: { version: 0, router: 'rumors', fanout: 2 },
    members: [ann, bob, cat].map(id => ({
      id,
      name: id,
      color: 0,
      place: 'page',
      host: '',
      isOnline: true,
      widgets: [],
    })),
    listOf: String,
    departuresText: () => '',
  })
  expect(caption).toContain(expected)
})
