// The Text view of the gossip activity says who sent the rumor to whom, as far as the replay has got.

import { expect, it } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { pictureAt } from '../../../../../src/services/activities/gossip/picture.ts'
import type { GossipReport } from '../../../../../src/services/activities/gossip/report.ts'
import { traceSpread } from '../../../../../src/services/activities/gossip/spread.ts'
import { describeGossip } from '../../../../../src/services/activities/gossip/text.ts'
import type { Scene } from '../../../../../src/services/activities/scene.ts'
import { stepsMax } from '../../../../../src/services/activities/text-view.ts'
import { sceneAmong, sceneOf, snapshotOf } from '../scenes.ts'
import { copy, sceneWith } from './copies.ts'

function textOf(scene: Scene<GossipReport>, position?: number) {
  const [spread, peers, protocol] = describeGossip(snapshotOf(scene, pictureAt(scene, traceSpread(scene), position)))
  return { spread, peers, protocol }
}

const repaired = sceneWith(
  {
    Elk: [copy(null, 0), copy('Fox', 3)],
    Fox: [copy('Elk', 1)],
    Owl: [copy('Fox', 2), copy('Yak', 901)],
    Yak: [copy('Elk', 900, 'anti-entropy')],
    Bee: [],
  },
  'Bee',
)

const crowd = (count: number, senderOf: (index: number) => number) =>
  sceneWith(
    Object.fromEntries(
      Array.from({ length: count }, (_, index) => [
        `p${index}`,
        [copy(index === 0 ? null : `p${senderOf(index)}`, index)],
      ]),
    ),
  )

it('lists every send, with its duplicates and repairs', () => {
  expect(textOf(repaired).spread).toMatchObject({
    text: 'Elk started the rumor “Hi”.',
    steps: [
      'Hop 1: Elk sends it to Fox.',
      'Hop 2: Fox sends it to Elk and Owl. Elk already has it, and ignores the duplicate.',
      'Anti-entropy: Elk compares rumors with Yak, and sends the missing one.',
      'Yak passes it on to Owl. Owl already has it, and ignores the duplicate.',
    ],
  })
})

it('says how each peer heard the rumor', () => {
  const { peers } = textOf(repaired)
  expect(peers?.text).toBe('4 of 5 peers know. The rumor has not reached Bee.')
  expect(peers?.table?.rows).toEqual([
    ['Elk', 'online', 'started it', '1'],
    ['Fox', 'online', 'from Elk, at hop 1', '0'],
    ['Owl', 'online', 'from Fox, at hop 2', '1'],
    ['Yak', 'online', 'from Elk, by anti-entropy', '0'],
    ['Bee', 'offline', 'not yet', '0'],
  ])
})

it('keeps pace with the replay', () => {
  const { spread, peers } = textOf(repaired, 1)
  expect(spread?.steps).toEqual(['Hop 1: Elk sends it to Fox.'])
  expect(peers?.text).toBe('2 of 5 peers know. The rumor has not reached Owl, Yak, and Bee.')
})

it('claims nothing about a peer that has sent no report', () => {
  const { peers } = textOf(sceneAmong(repaired.peers, new Map([...repaired.reports].slice(0, 4))))
  expect(peers?.text).toBe('4 of 5 peers know. Waiting to hear from Bee.')
})

it('introduces the peers and the protocol before the first rumor', () => {
  const { peers, protocol } = textOf(sceneWith({ Elk: [], Fox: [] }, 'Fox'))
  expect(peers?.table?.rows).toEqual([
    ['Elk', 'online'],
    ['Fox', 'offline'],
  ])
  expect(protocol?.text).toContain('pushes it once to a few random peers')
})

it('lists the mesh links of gossipsub', () => {
  const meshes = Object.entries({ Elk: ['Fox', 'Owl'], Fox: ['Elk'], Owl: [] })
  const reports = new Map(meshes.map(([name, mesh]) => [peerId(name), { newest: null, mesh: mesh.map(peerId) }]))
  expect(textOf(sceneOf(reports)).protocol?.table?.rows).toEqual([
    ['Elk', 'Fox and Owl'],
    ['Fox', 'Elk'],
    ['Owl', 'none'],
  ])
})

it('names 12 peers, and sums up each hop among more', () => {
  expect(textOf(crowd(12, () => 0)).spread?.steps).toEqual([expect.stringContaining('p9, p10, and p11.')])
  const { spread, peers } = textOf(crowd(13, index => (index - 1) >> 1))
  expect(spread?.steps?.[1]).toBe('Hop 2: Copies from p1 and p2 reach 4 new peers.')
  expect(peers).toEqual({ heading: 'Peers', text: '13 of 13 peers know.' })
})

it.for([
  [stepsMax, `Hop ${stepsMax}:`],
  [stepsMax + 1, '2 more steps follow.'],
] as const)('bounds the list of a rumor that takes %i hops', ([hops, last]) => {
  const { spread } = textOf(crowd(hops + 1, index => index - 1))
  expect(spread?.steps).toHaveLength(stepsMax)
  expect(spread?.steps?.at(-1)).toContain(last)
})
