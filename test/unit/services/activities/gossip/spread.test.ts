// The path of a rumor is reconstructed from what each peer reports, even if reports are missing or inconsistent.

import { expect, it } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { captionOf } from '../../../../../src/services/activities/gossip/captions.ts'
import { pictureAt } from '../../../../../src/services/activities/gossip/picture.ts'
import type { GossipReport } from '../../../../../src/services/activities/gossip/report.ts'
import { traceSpread } from '../../../../../src/services/activities/gossip/spread.ts'
import type { Scene } from '../../../../../src/services/activities/scene.ts'
import { sceneAmong } from '../scenes.ts'
import { copy, sceneWith } from './copies.ts'

/** Every moment of the replay. The last one follows its end. */
function replayOf(scene: Scene<GossipReport>) {
  const spread = traceSpread(scene)
  return Array.from({ length: spread!.steps.length + 2 }, (_, position) => {
    const picture = pictureAt(scene, spread, position)
    return { ...picture, caption: captionOf(picture, scene, { router: 'rumors', repair: 'anti-entropy', fanout: 2 }) }
  })
}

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
  [
    [copy('bob', 2, 'anti-entropy'), copy('ann', 3)],
    '',
    'cat got the rumor from bob by anti-entropy just before a push',
  ],
] as const)('says how far the rumor got (%#)', ([copies, offline, expected]) => {
  const scene = sceneWith({ ann: [copy(null, 0)], bob: [copy('ann', 1)], cat: [...copies] }, offline)
  expect(replayOf(scene).at(-1)!.caption).toContain(expected)
})

it('does not say that a peer missed the pushes when anti-entropy only brought it a duplicate', () => {
  const moments = replayOf(sceneWith({ ann: [copy(null, 0)], fox: [copy('ann', 1), copy('ann', 5, 'anti-entropy')] }))
  expect(moments.map(({ caption, standings }) => [caption.split('.')[0], standings.get(peerId('fox'))])).toEqual([
    ['You start a rumor', { type: 'waiting' }],
    ['Hop 1 reaches fox', { type: 'pushed', hop: 1 }],
    ['After one hop, all 2 peers know', { type: 'pushed', hop: 1 }],
  ])
})

it('claims nothing about a peer that has sent no report', () => {
  const { peers, reports } = sceneWith({ ann: [copy(null, 0)], bob: [copy('ann', 1)], cat: [] })
  const { caption, standings } = replayOf(sceneAmong(peers, new Map([...reports].slice(0, 2)))).at(-1)!
  expect([caption, standings.get(peerId('cat'))]).toEqual(['Waiting to hear from cat.', { type: 'silent' }])
})
