// Plays the Byzantine vote activity on a page's swarm, without a DOM.

// @module-tag ci

import { expect, it } from 'vitest'
import { voteActivity } from '../../../../../src/services/activities/vote/definition.ts'
import { VoteTour } from '../../../../../src/services/activities/vote/tour.ts'
import { expectCaption, follow, runExperiment, settle, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(voteActivity, VoteTour)

it('leads from an honest vote to one with too many traitors, and back', async () => {
  const tour = openPage()
  const { events } = follow(tour)
  await expectCaption(tour, 'with n = 4, f = 1')
  await runExperiment(tour, 'Hold a vote')
  await runExperiment(tour, /^Make \w+ a traitor$/)
  await runExperiment(tour, 'Add a second traitor')
  await expectCaption(tour, 'Safety is lost.')
  await runExperiment(tour, 'Make everyone honest')
  await until(() => events.length === 4)
  expect(events.map(([, { verdict }]) => verdict)).toEqual(['holds', 'holds', 'violated', 'holds'])
}, 60_000)

it('votes on the question in its settings, and asks another page for its ballot', async () => {
  const settings = { question: 'Zoo or sea?' }
  const first = openPage(settings)
  const second = openPage(settings)
  const { events } = follow(second)
  second.setShown(false)
  await until(() => first.session.voterCount === 5)
  await settle(first.session.perform('start', {}))
  await until(() => events.length > 0)
  await expect(second.session.perform('cast', { option: 'Park' })).rejects.toThrow('one of the options: Zoo, Sea.')
  await settle(second.session.perform('cast', { option: 'Sea' }))
  await until(() => events.length > 1)
  expect(events).toEqual([
    ['ballot-request', { chair: 'Elk' }],
    ['ballot-request', { chair: null }],
  ])
}, 60_000)

it('shows a newcomer the result of an earlier vote without replaying it', async () => {
  const first = openPage()
  await runExperiment(first, 'Hold a vote')
  await until(() => first.experiment?.label.endsWith('a traitor'))
  const second = openPage()
  const { captions, events } = follow(second)
  await until(() => second.session.snapshot?.picture.summary?.views.size === 5)
  expect([second.session.snapshot?.replay.isPlaying, events]).toEqual([false, []])
  expect(captions.at(-1)).toBe(first.caption)
  second.session.replayAgain()
  await until(() => second.session.snapshot?.replay.isPlaying)
}, 60_000)
