// The steps and captions that every tour shares: opening a tab, closing one and reopening it.

import { expect, it, vi } from 'vitest'
import { gossipActivity } from '../../../../src/services/activities/gossip/definition.ts'
import { GossipTour } from '../../../../src/services/activities/gossip/tour.ts'
import { closePage, expectCaption, follow, runExperiment, settle, swarmPages, until } from './swarm-pages.ts'

const openPage = swarmPages(gossipActivity, GossipTour)

/** A tab whose "Open a tab" opens another one like it, which the swarm may close. */
function openTab(opened: GossipTour[], settings: { fanout?: number } = {}, isClosable = false): GossipTour {
  const open = () => void opened.push(openTab(opened, settings, true))
  const tour: GossipTour = openPage(settings, {}, { open, ...(isClosable && { close: () => closePage(tour) }) })
  return tour
}

/** Performs the activity's own experiments until the tour offers a step with this label. */
async function playUntil(tour: GossipTour, label: RegExp): Promise<void> {
  for (let step = 0; step < 12; step++) {
    await until(() => tour.experiment?.isBusy === false)
    if (label.test(tour.experiment!.label)) return
    await settle(tour.runExperiment())
  }
  expect(tour.experiment?.label).toMatch(label)
}

it('opens a tab, closes it and reopens it, and says what happened each time', async () => {
  const opened: GossipTour[] = []
  const tour = openTab(opened, { fanout: 3 }) // With less, the random pushes can really miss Fox.
  const { captions } = follow(tour)
  await runExperiment(tour, 'Spread a rumor')
  await runExperiment(tour, 'Open a tab')
  await expectCaption(tour, 'Fox now runs in Tab 2.')
  await expectCaption(opened[0]!, 'Fox has moved to this tab')
  expect(tour.connectionInCaption).toBe(opened[0]!.swarm.peers[0]!.id)
  expect(captions.slice(captions.indexOf('Fox is moving to another tab.')).join()).not.toContain('missed')

  await playUntil(tour, /^Now close/)
  await runExperiment(tour, 'Now close Tab 2')
  await expectCaption(tour, /^Fox’s tab has left\. \w/)
  await playUntil(tour, /^Reopen/)
  await runExperiment(tour, 'Reopen Fox')
  await expectCaption(tour, 'Fox is back')
  expect(opened[1]!.swarm.peers.map(({ name }) => name)).toEqual(['Fox'])
})

it('goes on with the activity when the step is skipped', async () => {
  const opened: GossipTour[] = []
  const tour = openTab(opened)
  await playUntil(tour, /^Open a tab/)
  await settle(tour.runExperiment(tour.alternatives.find(({ label }) => label === 'Skip')))
  await runExperiment(tour, 'Take Fox offline')
  expect([opened, tour.alternatives]).toEqual([[], []])
})

it('says so when the browser blocks the new tab', async () => {
  const tour = openPage({}, {}, { open: vi.fn() })
  await playUntil(tour, /^Open a tab/)
  await settle(tour.runExperiment())
  await expectCaption(tour, 'Allow pop-ups')
  expect(tour.alternatives.map(({ label }) => label)).toEqual(['Skip'])
})

it('asks the visitor to close a tab that the swarm did not open', async () => {
  const first = openTab([])
  await until(() => first.session.isSettled)
  const second = openTab([])
  await playUntil(second, /^Now close Tab 1/)
  await settle(second.runExperiment())
  await expectCaption(second, 'Only you can close Tab 1, where Elk runs.')
  closePage(first)
  await expectCaption(second, 'Elk’s tab has left.')
  await until(() => second.swarm.peers.length === 3)
})

it('does not offer to reopen a tab that the visitor has closed', async () => {
  const opened: GossipTour[] = []
  const tour = openTab(opened)
  await playUntil(tour, /^Open a tab/)
  await settle(tour.runExperiment())
  closePage(opened[0]!)
  await expectCaption(tour, 'Fox’s tab has left.')
  const labels = new Set<string | undefined>()
  tour.session.subscribe(() => labels.add(tour.experiment?.label))
  await playUntil(tour, /^Back to rumor mongering/)
  expect([...labels].join()).not.toMatch(/Reopen|Now close/)
})
