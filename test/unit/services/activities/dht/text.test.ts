// The Text view of the DHT activity lists an operation's requests and replies, the key's replicas and the routing tables.

import { expect, it } from 'vitest'
import { byDistance, type DhtOperation } from '../../../../../src/services/activities/dht/report.ts'
import { type Focus, storyOf } from '../../../../../src/services/activities/dht/story.ts'
import { describeDht } from '../../../../../src/services/activities/dht/text.ts'
import { sceneOf, snapshotOf } from '../scenes.ts'
import { lookupAmong } from './lookups.ts'

const lookup = lookupAmong(5)
const sorted = byDistance(lookup.story.named, 'exam')
const names = ['Fox', 'Owl', 'Yak', 'Bee', 'Elk']
const distances = sorted.map(peer => lookup.story.ids.distance(peer, 'exam'))
const { caller, operation } = lookup.story.focus as Focus

function textOf(subject: DhtOperation | string, position = Infinity, offline = '') {
  const scene = sceneOf(lookup.scene.reports, id => {
    const name = names[sorted.indexOf(id)] ?? ''
    return { name, isOnline: name !== offline }
  })
  const story = storyOf(scene, typeof subject === 'string' ? subject : { caller, operation: subject }, 2)
  const [requests, placement, routing] = describeDht(snapshotOf(scene, story, position))
  return { requests, placement, routing }
}

it('says whom the asker knew, and lists each request with its reply', () => {
  const { requests } = textOf(operation)
  expect(requests?.text).toContain('Elk looks up “exam”. Its routing table holds Yak.')
  expect(requests?.steps).toEqual([
    `Hop 1: Elk sends FIND_VALUE to Yak, at distance ${distances[2]}. Yak has no replica, and replies with its closest contacts: Fox and Owl.`,
    `Hop 2: Elk sends FIND_VALUE to Fox, at distance ${distances[0]}. Fox returns its replica.`,
    `Elk also sends FIND_VALUE to Owl, at distance ${distances[1]}, in case it has a newer value. Owl returns its replica.`,
    'The lookup found “Friday” on Fox, in 2 hops.',
  ])
})

it('keeps pace with the replay', () => {
  expect(textOf(operation, 0).requests?.steps).toEqual([expect.stringMatching(/^Hop 1/)])
})

it('lists the search and the STORE requests of a put', () => {
  const stores = operation.calls.slice(1).map(call => ({ ...call, type: 'STORE' as const }))
  const { requests } = textOf({ ...operation, type: 'put', calls: [...operation.calls.slice(0, 1), ...stores] })
  expect(requests?.steps?.slice(1)).toEqual([
    `Elk sends STORE to Fox, at distance ${distances[0]}. Fox stores a replica.`,
    `Elk sends STORE to Owl, at distance ${distances[1]}. Owl stores a replica.`,
    '“exam” = “Friday” is stored on Fox and Owl.',
  ])
})

it('reports a request that got no reply', () => {
  const calls = operation.calls.slice(0, 1).map(call => ({ ...call, tookMs: null }))
  expect(textOf({ ...operation, calls, source: null, value: null, hasFailed: true }).requests?.steps).toEqual([
    expect.stringMatching(/Yak does not reply\.$/),
    expect.stringContaining('failed'),
  ])
})

it('sorts the peers by distance, and says which have a replica', () => {
  const { placement } = textOf(operation, Infinity, 'Fox')
  expect(placement?.text).toContain('closest peers that are online: Owl and Yak.')
  expect(
    placement?.table?.rows.map(([name, where, , distance, replica]) => [name, where, Number(distance), replica]),
  ).toEqual([
    ['Fox', 'offline', distances[0], 'old copy'],
    ['Owl', 'online', distances[1], 'yes'],
    ['Yak', 'online', distances[2], 'no'],
    ['Bee', 'online', distances[3], 'no'],
    ['Elk', 'online', distances[4], 'no'],
  ])
})

it('shows who knows whom before the first operation', () => {
  expect(textOf('exam').routing?.table?.rows.at(-1)).toEqual(['Elk', 'Yak', 'Fox, Owl, and Bee'])
})

it('lists only the peers that play a part in a large swarm', () => {
  const { scene, story } = lookupAmong(300)
  const [, placement, routing] = describeDht(snapshotOf(scene, story, Infinity))
  expect(placement?.text).toContain('leave out 296 other peers')
  expect([placement?.table?.rows.length, routing?.table?.rows.length]).toEqual([4, 4])
  expect(routing?.table?.rows.at(-1)?.[2]).toMatch(/and 293 others$/)
})
