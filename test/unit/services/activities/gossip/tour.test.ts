// Plays the gossip activity on a page's swarm, without a DOM.

// @module-tag ci

import { expect, it, onTestFinished, vi } from 'vitest'
import { gossipActivity } from '../../../../../src/services/activities/gossip/definition.ts'
import { GossipTour } from '../../../../../src/services/activities/gossip/tour.ts'
import { closePage, expectCaption, follow, runExperiment, settle, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(gossipActivity, GossipTour)
/** Anti-entropy runs at random moments, and now and then overtakes a push. */
const everyoneKnows = /^After .*, all \d peers know\.|just before a push arrived/

it('leads through a missed rumor, its repair and gossipsub, and then starts over', async () => {
  const tour = openPage({ fanout: 3 })
  const { events } = follow(tour)
  await expectCaption(tour, 'pushes it to 3 random peers')
  await runExperiment(tour, 'Spread a rumor')
  await expectCaption(tour, 'You start a rumor.')
  await expectCaption(tour, everyoneKnows)
  expect(events).toMatchObject([['rumor', { text: 'The exam is on Friday', author: 'Elk' }]])

  await runExperiment(tour, 'Take Fox offline')
  await expectCaption(tour, 'Fox is offline, and will not hear the next rumor.')
  await runExperiment(tour, 'Spread another rumor')
  await expectCaption(tour, 'Fox is offline and missed the rumor.')
  await runExperiment(tour, 'Reconnect Fox')
  await expectCaption(tour, /^Fox missed the pushes, and got the rumor from .* by anti-entropy/)

  await runExperiment(tour, 'Try gossipsub')
  await expectCaption(tour, 'all 4 peers know. Gossipsub forwards only along the bold mesh links')
  await runExperiment(tour, 'Back to rumor mongering')
  await runExperiment(tour, 'Take Fox offline')
})

it('spreads exactly one rumor by itself with autoplay', async () => {
  const tour = openPage({ autoplay: true })
  await runExperiment(tour, 'Take Fox offline')
  expect(tour.session.actor.rumors.map(({ text }) => text)).toEqual(['The exam is on Friday'])
})

it('holds autoplay back until the activity is in view', async () => {
  const tour = openPage({ autoplay: true })
  tour.setWatched(false)
  await until(() => tour.session.isReady)
  await vi.advanceTimersByTimeAsync(5000)
  expect(tour.session.actor.rumors).toEqual([])
  tour.setWatched(true)
  await until(() => tour.session.actor.rumors.length === 1)
})

it('tells a newcomer how it caught up, and not how the rumor started', async () => {
  const first = openPage({ autoplay: true, fanout: 3 })
  await runExperiment(first, 'Take Fox offline')
  await runExperiment(first, 'Spread another rumor')
  await runExperiment(first, 'Reconnect Fox')
  await expectCaption(first, 'Fox missed the pushes')

  const second = openPage({}, { isOwn: false })
  const { captions, events } = follow(second)
  await expectCaption(second, /^(?!Fox )\w+ missed the pushes/)
  await until(() => second.experiment?.isBusy === false)
  expect(captions.filter(caption => /starts a rumor|Hop \d|Fox missed/.test(caption))).toEqual([])
  expect(events).toEqual([])

  const spreading = first.session.perform('spread', { text: 'News' }, 'Owl')
  await expectCaption(second, 'Owl starts a rumor.')
  await settle(spreading)
  await until(() => events.length > 0)
  expect(events).toMatchObject([['rumor', { text: 'News', author: 'Owl' }]])
})

it.each([true, false])('starts a new visit without the rumor of the last one, with autoplay: %s', async autoplay => {
  const earlier = openPage({ autoplay: true })
  await until(() => earlier.experiment?.label === 'Take Fox offline' && !earlier.experiment.isBusy)
  closePage(earlier)
  await vi.advanceTimersByTimeAsync(60_000)

  const tour = openPage({ autoplay }, { isNewVisit: true })
  const { captions, events } = follow(tour)
  if (!autoplay) await runExperiment(tour, 'Spread a rumor')
  await until(() => events.length > 0)
  expect(captions[0]).toContain('pushes it to 2 random peers')
  expect(events).toMatchObject([['rumor', { text: 'Free pizza at noon' }]])
  expect(tour.session.actor.rumors.map(({ text }) => text)).toEqual(['The exam is on Friday', 'Free pizza at noon'])
})

it('does not say that a peer missed the rumor because it moved to another tab', async () => {
  const first = openPage({ autoplay: true, fanout: 3 })
  await expectCaption(first, everyoneKnows)
  const second = openPage()
  const followed = [follow(first), follow(second)]
  await expectCaption(first, 'Fox now runs in Tab 2.')
  await expectCaption(first, everyoneKnows)
  await expectCaption(second, 'Every peer knows the newest rumor.')
  expect(
    followed.flatMap(({ captions }) => captions).filter(caption => /missed|starts a rumor|Hop \d/.test(caption)),
  ).toEqual([])
})

it('does not replay what other pages did while the activity was hidden', async () => {
  const first = openPage({ fanout: 6 })
  const second = openPage({}, { isOwn: false })
  await until(() => [first, second].every(({ session }) => session.snapshot?.scene.reports.size === 5))
  second.setShown(false)
  await runExperiment(first, 'Spread a rumor')
  await expectCaption(first, everyoneKnows)
  const { captions } = follow(second)
  second.setShown(true)
  await until(() => second.session.snapshot?.picture.spread?.holders.size === 5 && !second.experiment?.isBusy)
  expect(captions.filter(caption => /starts a rumor|No push has reached/.test(caption))).toEqual([])
})

it('shares a changed setting with the other pages', async () => {
  const first = openPage()
  const second = openPage()
  await until(() => first.session.isReady && second.session.isReady)
  second.session.configure({ fanout: 5 })
  await expectCaption(first, 'pushes it to 5 random peers')
  expect(first.session.settings.fanout).toBe(5)
})

it('holds an early action until the peers have connected', async () => {
  const { session } = openPage({ fanout: 3 })
  await settle(session.perform('spread', { text: 'Early' }))
  expect(session.actor.rumors).toMatchObject([{ text: 'Early', told: { length: 3 } }])
})

it('rejects an action with a bad parameter or an unknown peer', async () => {
  const { session } = openPage()
  await expect(session.perform('spread', { text: 'x'.repeat(5000) })).rejects.toThrow(
    'The value of “text” is too long.',
  )
  await expect(settle(session.perform('spread', { text: 'Hi' }, 'Cat'))).rejects.toThrow(
    'No peer is named “Cat”. Use a number from 1 to 4, or one of these: Elk, Fox, Owl, Yak,',
  )
})

it('rejects an action if no peer can join', async () => {
  vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => void vi.restoreAllMocks())
  const { session } = openPage({}, { join: () => Promise.reject(new Error('no storage')) })
  await expect(settle(session.perform('spread', { text: 'Hi' }))).rejects.toThrow('no storage')
})

it('does not offer to heal another visitor’s partition in a public swarm', async () => {
  const first = openPage({}, { isPublic: true })
  const second = openPage({}, { isPublic: true, isOwn: false })
  await until(() => second.session.snapshot?.scene.reports.size === 5)
  const { id } = first.swarm.peers[1]!
  first.partition([id])
  await until(() => second.session.snapshot?.scene.peers.get(id)?.isOnline === false)
  expect([first.experiment?.label, second.experiment?.label]).toEqual(['Heal the partition', 'Spread a rumor'])
})

it('offers to remove the link faults that keep a step waiting', async () => {
  const tour = openPage({ autoplay: false })
  for (const label of ['Spread a rumor', 'Take Fox offline', 'Spread another rumor']) await runExperiment(tour, label)
  await until(() => tour.experiment?.label === 'Reconnect Fox' && !tour.experiment.isBusy)
  tour.swarm.faults.inject({ type: 'loss', perMille: 1000, from: null, to: null })
  await runExperiment(tour, 'Reconnect Fox')
  await expectCaption(tour, 'The tour is stuck, perhaps because of an injected fault: all ↔ all loses 100%.')
  await runExperiment(tour, 'Remove the link faults')
  await until(() => tour.experiment?.label === 'Try gossipsub' && !tour.experiment.isBusy)
})

it('offers to remove the link faults when a step has had no effect', async () => {
  const tour = openPage({ autoplay: false })
  await until(() => tour.session.isReady)
  const [from = null, to = null] = tour.swarm.peers.map(({ id }) => id)
  tour.swarm.faults.inject({ type: 'cut', from, to })
  await settle(tour.runExperiment({ label: 'Spread a rumor', run() {} }))
  await expectCaption(tour, 'The tour is stuck, perhaps because of an injected fault: Elk ↔ Fox cut.')
  expect(tour.alternatives.map(({ label }) => label)).toEqual(['Spread a rumor'])
  await runExperiment(tour, 'Remove the link faults')
  expect(tour.injectedFaults).toEqual([])
})

it('ignores a partition that cuts off nobody in this activity', async () => {
  const first = openPage()
  const second = openPage({}, { isOwn: false })
  await until(() => first.session.snapshot?.scene.reports.size === 5)
  const { id, name } = second.swarm.peers[0]!
  first.partition([id])
  await expectCaption(first, `cannot reach ${name}.`)
  second.close()
  await runExperiment(first, 'Spread a rumor')
})
