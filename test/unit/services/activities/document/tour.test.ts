// Plays the document activity on a page's swarm, without a DOM.

// @module-tag ci

import { expect, it } from 'vitest'
import { documentActivity } from '../../../../../src/services/activities/document/definition.ts'
import { DocumentTour } from '../../../../../src/services/activities/document/tour.ts'
import { expectCaption, follow, openTabs, runExperiment, settle, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(documentActivity, DocumentTour)

async function mergeConflict(tour: DocumentTour, firstStep: string, name = 'Fox'): Promise<void> {
  await runExperiment(tour, firstStep)
  await expectCaption(tour, `${name} is offline, so the history forks here.`)
  await runExperiment(tour, 'Edit your replica')
  await expectCaption(tour, 'The replicas have diverged.')
  await runExperiment(tour, `Edit ${name}’s replica`)
  await expectCaption(tour, 'Neither side has seen the other’s edits')
  await runExperiment(tour, `Reconnect ${name}`)
}

it('leads through an edit and two kinds of conflict', async () => {
  const tour = openPage()
  const { events } = follow(tour)
  await runExperiment(tour, 'Type a word')
  await expectCaption(tour, 'Your edit changed your own replica first')
  await mergeConflict(tour, 'Take Fox offline')
  await expectCaption(tour, 'inserted at the same position')
  expect(events).toEqual([['merge', { peers: ['Fox'], text: tour.session.actor.text }]])
  await mergeConflict(tour, 'Try another conflict')
  await expectCaption(tour, 'Both sides replaced the same text.')
  expect(new Set([...tour.session.models.values()].map(({ text }) => text)).size).toBe(1)
})

it.each([
  [0, 'Fox'],
  [2, 'Elk'],
])('edits both sides from tab %i of four, taking %s offline in its own tab', async (shown, name) => {
  const tabs = await openTabs(openPage, 4)
  const tour = tabs[shown]!
  for (const tab of tabs) tab.setShown(tab === tour)
  await runExperiment(tour, 'Type a word')
  await mergeConflict(tour, `Take ${name} offline`, name)
  await expectCaption(tour, 'inserted at the same position')
  await mergeConflict(tour, 'Try another conflict', name)
  await expectCaption(tour, 'Both sides replaced the same text.')
  expect(new Set(tabs.map(({ session }) => session.actor.text)).size).toBe(1)
  expect(tour.swarm.view.members).toHaveLength(4)
})

it('shows a newcomer the text, and not an earlier edit or merge', async () => {
  const first = openPage()
  await runExperiment(first, 'Type a word')
  await mergeConflict(first, 'Take Fox offline')
  await expectCaption(first, 'inserted at the same position')
  const second = openPage({}, { isOwn: false })
  const { captions, events } = follow(second)
  await until(
    () => second.session.snapshot?.scene.reports.size === 5 && second.session.snapshot.picture.history?.isInSync,
  )
  expect(second.session.snapshot?.caption).toContain('Each peer has its own replica')
  expect([captions.filter(caption => /inserted|edited|connected again/.test(caption)), events]).toEqual([[], []])

  await settle(first.session.perform('insert', { text: 'news' }, 'Owl'))
  await expectCaption(second, 'Owl edited the text')
})

it('emits a merge without waiting for its replay', async () => {
  const tour = openPage()
  const { events } = follow(tour)
  await runExperiment(tour, 'Type a word')
  await mergeConflict(tour, 'Take Fox offline')
  expect([tour.session.snapshot?.replay.isPlaying, events]).toEqual([
    true,
    [['merge', { peers: ['Fox'], text: tour.session.actor.text }]],
  ])
})
