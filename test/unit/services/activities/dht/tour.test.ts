// Plays the DHT activity on a page's swarm, without a DOM.

// @module-tag ci

import { assert, expect, it, vi } from 'vitest'
import { english } from '../../../../../src/locales/translator.ts'
import { dhtActivity } from '../../../../../src/services/activities/dht/definition.ts'
import { DhtTour } from '../../../../../src/services/activities/dht/tour.ts'
import { closePage, expectCaption, follow, runExperiment, settle, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(dhtActivity, DhtTour)

it('leads through a lookup, a lost replica and its return, and then starts over', async () => {
  const tour = openPage()
  const { events } = follow(tour)
  await expectCaption(tour, 'In a DHT, the peers whose IDs are closest')
  await runExperiment(tour, /store a value$/i)
  await expectCaption(tour, 'Any peer can now look it up.')
  await runExperiment(tour, /^Look it up/)
  await expectCaption(tour, /^\w+ knows only .*\. To look up/)
  await expectCaption(tour, /^\w+ did not know \w+, but \w+ did\./)
  await expectCaption(tour, /found .* = “Friday 10:00” on \w+ in 2 hops, because \w+ knew only/)
  expect(events).toMatchObject([
    ['store', {}],
    ['lookup', { key: tour.session.snapshot?.picture.key, value: 'Friday 10:00' }],
  ])

  await runExperiment(tour, /^Take .* offline$/)
  await expectCaption(tour, 'has lost its replica')
  await runExperiment(tour, /^Look it up/)
  await expectCaption(tour, 'A value survives as long as one replica does.')
  await runExperiment(tour, /^Reconnect/)
  await expectCaption(tour, 'back online')
  await runExperiment(tour, /^(Store another value|Add a peer and store a value)$/)
})

it('tells a newcomer where a value is, and not about an earlier lookup', async () => {
  const first = openPage()
  await settle(first.session.perform('store', { key: 'exam', value: 'Friday' }))
  await settle(first.session.perform('lookUp', { key: 'exam' }, 'Owl'))
  await expectCaption(first, 'The lookup found “exam”')
  const second = openPage()
  const { captions, events } = follow(second)
  await expectCaption(second, /“exam” (is stored|now belongs) on/)
  await until(() => second.experiment?.isBusy === false)
  expect([captions.filter(caption => /looks up|found/.test(caption)), events]).toEqual([[], []])

  await settle(first.session.perform('lookUp', { key: 'missing' }, 'Yak'))
  await expectCaption(second, '“missing” was not found.')
  expect(events).toEqual([['lookup', { caller: 'Yak', key: 'missing', value: null, hops: null, holder: null }]])
})

it('shows a referral without adding a peer, once every peer has a tab of its own', async () => {
  const tours = [openPage()]
  for (const count of [3, 2, 1]) {
    await until(() => tours.every(({ session }) => session.isReady))
    tours.push(openPage())
    await until(() => tours[0]?.swarm.peers.length === count)
  }
  await until(() => tours.every(({ session }) => session.isReady && session.actor.peers.length === 3))
  // IDs are random, and a peer can happen to know all three others.
  const [tour] = tours.toSorted(
    (a, b) => a.session.actor.report.contacts.length - b.session.actor.report.contacts.length,
  )
  assert(tour)
  await runExperiment(tour, 'Store a value')
  await runExperiment(tour, 'Look it up')
  await expectCaption(tour, /in 2 hops, because \w+ knew only|A lookup from \w+, which|needed a referral/)
  expect(tour.swarm.view.members).toHaveLength(4)
})

it('offers to heal a partition that another activity has left behind', async () => {
  const tour = openPage()
  await until(() => tour.session.isReady)
  tour.partition(tour.swarm.peers.slice(2).map(({ id }) => id))
  await expectCaption(tour, 'The network is partitioned: Elk and Fox cannot reach Owl and Yak.')
  const peers = tour.directory(english)
  expect(peers.members.map(({ id }) => peers.noteOf(id))).toEqual(['you', '', 'partitioned', 'partitioned'])
  await runExperiment(tour, 'Heal the partition')
  await runExperiment(tour, /store a value$/i)
  await expectCaption(tour, 'Any peer can now look it up.')
})

it('emits an event for each of several concurrent lookups', async () => {
  const tour = openPage()
  const { events } = follow(tour)
  const callers = ['Fox', 'Owl', 'Yak']
  await settle(Promise.all(callers.map(caller => tour.session.perform('lookUp', { key: 'exam' }, caller))))
  await until(() => tour.experiment?.isBusy === false && events.length > 0)
  expect(events.map(([, { caller }]) => caller).sort()).toEqual(callers)
})

it('begins a new visit by storing another value, although the peers still have the last one', async () => {
  const earlier = openPage()
  await settle(earlier.session.perform('store', { key: 'exam', value: 'Monday' }))
  closePage(earlier)
  await vi.advanceTimersByTimeAsync(60_000)

  const tour = openPage({}, { isNewVisit: true })
  await expectCaption(tour, /^In a DHT, the peers whose IDs are closest/)
  await runExperiment(tour, /tore a value$/)
  await expectCaption(tour, /^“(?!exam”).*” is stored on/)
  await settle(tour.session.perform('lookUp', { key: 'exam' }))
  await expectCaption(tour, 'found “exam” = “Monday”')
})
