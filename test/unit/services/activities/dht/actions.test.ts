// Steers the DHT activity as a page's author does.

// @module-tag ci

import { expect, it, vi } from 'vitest'
import { checkParameters, parseSetting } from '../../../../../src/services/activities/definition.ts'
import { dhtActivity } from '../../../../../src/services/activities/dht/definition.ts'
import { bitsOf, byDistance } from '../../../../../src/services/activities/dht/report.ts'
import { DhtTour } from '../../../../../src/services/activities/dht/tour.ts'
import { act, closePage, expectCaption, follow, runExperiment, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(dhtActivity, DhtTour)
const entries = { exam: 'June 12', room: 'B4' }

async function openSixPeers(replicas = 2) {
  const tour = openPage({ entries, replicas })
  await until(() => tour.swarm.canAddPeer)
  tour.swarm.addPeer()
  tour.swarm.addPeer()
  return tour
}

const lookUp = (tour: DhtTour, key = 'exam') => act(tour, 'lookUp', { key })
const holdersOf = ({ session }: DhtTour, key = 'exam') =>
  [...session.models.values()].filter(model => model.storedValue(key) !== null).map(({ self }) => self)
const idsOf = ({ swarm }: DhtTour) => swarm.peers.map(({ id }) => id)

it.for([1, 2, 3, 4])('stores the entries quietly on the %i closest peers, before any action', async replicas => {
  const tour = await openSixPeers(replicas)
  const { events } = follow(tour)
  const result = await lookUp(tour, 'room')
  expect(result).toMatchObject({ key: 'room', value: 'B4' })
  expect(result.hops).toBeGreaterThan(0)
  for (const key of Object.keys(entries))
    expect(holdersOf(tour, key).sort()).toEqual(byDistance(idsOf(tour), key).slice(0, replicas).sort())
  await until(() => events.length > 0)
  expect(events).toEqual([['lookup', result]])
})

it('starts the tour with a lookup of the first entry', async () => {
  const tour = openPage({ entries })
  await expectCaption(tour, '“exam” is stored on')
  await runExperiment(tour, /^Look it up/)
  await expectCaption(tour, 'found “exam” = “June 12”')
})

it('gets closer with each hop, and needs a referral whenever the IDs allow one', async () => {
  const tour = await openSixPeers()
  const { hops } = await lookUp(tour)
  await expectCaption(tour, 'found “exam”')
  const { focus, steps } = tour.session.snapshot!.picture
  const path = [focus!.caller, ...steps.flatMap(({ type, to }) => (type === 'hop' ? to : []))]
  expect(path).toEqual(byDistance(path, 'exam').reverse())
  // The farthest peer knows one peer of the key's branch. That has no replica if the branch has more than two.
  const [closest, ...others] = byDistance(idsOf(tour), 'exam').map(bitsOf) as [string, ...string[]]
  const sharedBits = others.map(bits => [...bits].findIndex((bit, index) => bit !== closest[index]))
  const branchSize = 1 + sharedBits.filter(count => count > Math.min(...sharedBits)).length
  expect(hops > 1).toBe(branchSize > 2)
})

it('survives one crash after another, because the remaining replica is copied', async () => {
  const tour = await openSixPeers()
  for (let crashes = 0; crashes < 3; crashes++) {
    await act(tour, 'crash', { peer: 'closest' })
    await expectCaption(tour, '“exam” has lost its replica')
    expect(await lookUp(tour)).toMatchObject({ value: 'June 12' })
    await until(() => holdersOf(tour).length === 2)
  }
})

it('loses a value while both of its holders are down', async () => {
  const tour = await openSixPeers()
  await act(tour, 'crash', { peer: 'holders' })
  await expectCaption(tour, 'No online peer has a replica of “exam” now')
  expect(await lookUp(tour)).toMatchObject({ value: null, hops: null, holder: null })
  await expectCaption(tour, 'could not reach its replicas')
  await act(tour, 'restart', { peer: 'all' })
  await expectCaption(tour, 'back online')
  expect(await lookUp(tour)).toMatchObject({ value: 'June 12' })
})

it('keeps a changed entry when another tab opens, and after a reload', async () => {
  const first = openPage({ entries })
  const { events } = follow(first)
  const stored = await act(first, 'store', { key: 'exam', value: 'June 19' })
  expect(stored.holders).toHaveLength(2)
  expect(stored.holders).not.toContain(stored.caller)
  const second = openPage({ entries })
  expect(await lookUp(second)).toMatchObject({ value: 'June 19' })
  expect(events[0]).toEqual(['store', stored])
  for (const tour of [second, first]) closePage(tour)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(await lookUp(openPage({ entries }, { isNewVisit: true }))).toMatchObject({ value: 'June 19' })
})

it('queues the requests of a busy peer, and reports each one', async () => {
  const tour = openPage({ entries })
  const { events } = follow(tour)
  const results = Promise.all(['exam', 'room', 'lab'].map(key => tour.session.perform('lookUp', { key }, 'Fox')))
  await until(() => events.length === 3)
  expect((await results).map(({ value }) => value)).toEqual(['June 12', 'B4', null])
  expect(await act(tour, 'lookUp', { key: 'exam', peer: 'caller' })).toMatchObject({ caller: 'Fox' })
})

it('explains what is wrong with the entries or a key', async () => {
  const parse = (json: string) => () => parseSetting('entries', dhtActivity.settings.entries, json)
  for (const json of ['exam: June', '["exam"]', '{"exam": 12}']) expect(parse(json)).toThrow('must be a JSON object')
  for (const key of ['', 'k'.repeat(65)]) expect(parse(`{"${key}": "x"}`)).toThrow('keys of 1 to 64 bytes')
  expect(parse(`{"${'k'.repeat(64)}": "x"}`)).not.toThrow()
  expect(() => checkParameters('lookUp', dhtActivity.actions.lookUp, { key: 'k'.repeat(65) })).toThrow('too long')
  await expect(lookUp(openPage(), '')).rejects.toThrow('The key must not be empty.')
})
