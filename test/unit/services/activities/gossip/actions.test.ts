// Steers the gossip activity as a page's author does.

// @module-tag ci

import { expect, it, vi } from 'vitest'
import { gossipActivity } from '../../../../../src/services/activities/gossip/definition.ts'
import { GossipTour } from '../../../../../src/services/activities/gossip/tour.ts'
import { act, expectCaption, follow, settle, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(gossipActivity, GossipTour)

it.for([1, 2, 3])('reports a spread in which each reached peer pushes to %i others', async fanout => {
  const tour = openPage()
  const { events } = follow(tour)
  const outcome = await act(tour, 'spread', { text: 'Hi', fanout, repair: 'none' })
  const { reached } = outcome
  expect(reached).toBeGreaterThan(fanout)
  expect(outcome).toMatchObject({ text: 'Hi', author: 'Elk', missed: 4 - reached, messages: fanout * reached })
  expect(outcome.duplicates).toBe(outcome.messages - (reached - 1))
  expect(events).toEqual([['rumor', outcome]])
})

it('reports a spread that a partition stops, and repairs it only with anti-entropy', async () => {
  const tour = openPage({ repair: 'none', fanout: 3 })
  const { events } = follow(tour)
  await act(tour, 'partition', { peers: '3, 4' })
  const outcome = await act(tour, 'spread')
  expect(outcome).toMatchObject({ reached: 2, missed: 2, hops: 1, messages: 2 })
  await act(tour, 'heal')
  await vi.advanceTimersByTimeAsync(20_000)
  await expectCaption(tour, 'The rumor has died out, and 2 of 4 peers know it.')
  const namesOf = (role: string) => tour.session.peersNamed(role).map(id => tour.swarm.nameOf(id))
  expect(['author', 'informed', 'uninformed'].map(namesOf)).toEqual([['Elk'], ['Elk', 'Fox'], ['Owl', 'Yak']])

  await act(tour, 'configure', { repair: 'anti-entropy' })
  await until(() => namesOf('informed').length === 4)
  await expectCaption(tour, 'by anti-entropy')
  expect(events).toEqual([['rumor', outcome]])
})

it('waits for pushes on slow links', async () => {
  const tour = openPage({ repair: 'none', fanout: 3 })
  await act(tour, 'delay', { ms: 1500 })
  expect(await act(tour, 'spread')).toMatchObject({ reached: 4, messages: 12 })
})

it('resolves each of several rumors that start at once', async () => {
  const { session } = openPage({ repair: 'none', fanout: 3 })
  const outcomes = await settle(Promise.all(['Fox', 'Owl'].map(peer => session.perform('spread', {}, peer))))
  expect(outcomes).toMatchObject([{ reached: 4 }, { reached: 4 }])
})

it('starts with the author’s rumor, and then suggests others', async () => {
  const tour = openPage({ rumor: 'n7 has crashed', autoplay: true })
  await expectCaption(tour, 'You start a rumor.')
  expect(tour.session.snapshot?.picture.spread?.text).toBe('n7 has crashed')
  expect((await act(tour, 'spread')).text).not.toBe('n7 has crashed')
})
