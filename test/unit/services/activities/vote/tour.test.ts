// Plays the Byzantine vote activity on a page's swarm, without a DOM.

// @module-tag ci

import { beforeEach, expect, it, vi } from 'vitest'
import { voteActivity } from '../../../../../src/services/activities/vote/definition.ts'
import { VoteTour, voteTourRequest } from '../../../../../src/services/activities/vote/tour.ts'
import { shareVerifications } from '../../voting/in-memory-votes.ts'
import { closePage, expectCaption, follow, openTabs, runExperiment, settle, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(voteActivity, VoteTour)
beforeEach(shareVerifications)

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

/** Elk, Fox, Owl and Yak, each in a tab of its own. Only the one at `shown` is in sight. */
async function openFourTabs(shown: number): Promise<VoteTour[]> {
  const tabs = await openTabs(openPage, 4)
  for (const [index, tab] of tabs.entries()) tab.setShown(index === shown)
  return tabs
}

it.each([0, 2])(
  'leads through the same votes from tab %i of four, with its button alone',
  async shown => {
    const tabs = await openFourTabs(shown)
    const tour = tabs[shown]!
    const { events } = follow(tour)
    const others = tabs.filter(tab => tab !== tour).map(follow)
    await runExperiment(tour, 'Hold a vote')
    await runExperiment(tour, /^Make \w+ a traitor$/)
    await expectCaption(tour, 'sent conflicting proposals')
    await runExperiment(tour, 'Add a second traitor')
    await runExperiment(tour, 'Make everyone honest')
    await until(() => events.length === 4)
    expect(events.map(([, { verdict }]) => verdict)).toEqual(['holds', 'holds', 'violated', 'holds'])
    expect(tour.swarm.view.members).toHaveLength(4)
    expect(others.flatMap(({ events }) => events).filter(([name]) => name === 'ballot-request')).toEqual([])
  },
  60_000,
)

it('admits that two traitors have failed because an honest replica was slow, and lets them try again', async () => {
  const [tour] = (await openFourTabs(0)) as [VoteTour]
  await runExperiment(tour, 'Hold a vote')
  await runExperiment(tour, /^Make \w+ a traitor$/)
  await until(() => tour.experiment?.label === 'Add a second traitor' && !tour.experiment.isBusy)
  const [elk] = tour.swarm.view.members
  tour.swarm.faults.inject({ type: 'delay', from: elk!.id, to: null, lowMs: 2000, highMs: 2000 })
  await runExperiment(tour, 'Add a second traitor')
  await expectCaption(tour, 'they failed to split the honest replicas this time')
  expect(tour.alternatives.map(({ label }) => label)).toEqual(['Make everyone honest'])
  tour.swarm.faults.clear()
  await runExperiment(tour, 'Let them try again')
  await expectCaption(tour, 'Safety is lost.')
}, 60_000)

it('lets another tab chair the vote if a cut link would leave out a voter', async () => {
  const [tour] = (await openFourTabs(0)) as [VoteTour]
  const [elk, fox] = tour.swarm.view.members
  tour.swarm.faults.inject({ type: 'cut', from: elk!.id, to: fox!.id })
  await runExperiment(tour, 'Hold a vote')
  await expectCaption(tour, /^(Elk|Fox)’s [A-Z-]+ never reached (Fox|Elk)/)
  expect(tour.session.snapshot?.picture.summary?.vote.counts).toEqual([3, 1])
}, 60_000)

it('offers to vote in the other tabs once a person has started a vote', async () => {
  const [tour] = (await openFourTabs(0)) as [VoteTour]
  await until(() => tour.session.voterCount === 4)
  await settle(tour.session.perform('start', {}))
  await runExperiment(tour, 'Vote for Tabs')
  await expectCaption(tour, 'The vote is waiting for Fox, Owl, and Yak.')
  await runExperiment(tour, 'Vote in the other tabs')
  await expectCaption(tour, 'signed the result')
}, 60_000)

/** Owl is a traitor, and Yak's tab closes before anyone has voted. Returns Elk's tour. */
async function loseReplicaBesideTraitor(): Promise<VoteTour> {
  const tabs = await openFourTabs(0)
  const [tour, , owl, yak] = tabs as [VoteTour, VoteTour, VoteTour, VoteTour]
  await settle(owl.session.perform('setTraitor', { isTraitor: true }))
  await until(() => tour.session.voterCount === 4 && tour.session.actor.isTraitor(owl.session.actor.id))
  await settle(tour.session.perform('start', {}))
  await until(() => tabs.every(({ session }) => session.actor.canCast))
  closePage(yak)
  await expectCaption(tour, 'Yak’s tab has left. Traitors and missing replicas together now exceed f = 1')
  await runExperiment(tour, 'Vote for Tabs')
  await expectCaption(tour, 'Without Yak, and with a traitor, 2 replicas are faulty.')
  await until(() => tour.experiment?.label === 'Reopen Yak')
  return tour
}

it('offers to reopen a replica that a vote with a traitor needs', async () => {
  const tour = await loseReplicaBesideTraitor()
  vi.spyOn(tour.swarm, 'openTab').mockImplementation(() => void openPage())
  await runExperiment(tour, 'Reopen Yak')
  await runExperiment(tour, 'Vote in the other tabs')
  await until(() => tour.session.snapshot?.picture.summary?.verdict.type === 'holds')
}, 60_000)

it('can replace that vote with a new one', async () => {
  const tour = await loseReplicaBesideTraitor()
  expect(tour.alternatives.map(({ label }) => label)).toEqual(['Start a new vote'])
  await settle(tour.runExperiment(tour.alternatives[0]))
  await until(() => tour.session.snapshot?.picture.summary?.verdict.type === 'holds')
}, 60_000)

it('leaves the ballot of another device to its person, even if that device is asked for it', async () => {
  const tour = openPage()
  const phone = openPage({}, { isOwn: false })
  await until(() => tour.session.voterCount === 5)
  await runExperiment(tour, 'Hold a vote')
  await expectCaption(tour, 'To count without them, choose “End voting now”.')
  const { id, instance } = phone.session.actor
  const channel = tour.swarm.peers[0]!.room.channel(`${instance} tour`, { request: voteTourRequest })
  await expect(settle(channel.request(id, { type: 'cast', choice: 1 }))).rejects.toThrow('only this browser')
  await runExperiment(phone, 'Vote for Tabs')
  await expectCaption(tour, 'signed the result')
  expect(tour.session.snapshot?.picture.summary?.vote.counts).toEqual([4, 1])
}, 60_000)

it('votes on the question in its settings, and asks another device for its ballot', async () => {
  const settings = { question: 'Zoo or sea?' }
  const first = openPage(settings)
  const second = openPage(settings, { isOwn: false })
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
  const second = openPage({}, { isOwn: false })
  const { events } = follow(second)
  await until(() => second.session.snapshot?.picture.summary?.views.size === 5)
  expect([second.session.snapshot?.replay.isPlaying, events]).toEqual([false, []])
  expect(second.session.snapshot?.caption).toBe(first.session.snapshot?.caption)
  second.session.replayAgain()
  await until(() => second.session.snapshot?.replay.isPlaying)
}, 60_000)

it('replaces an open vote that has left this tab out, in all of the browser’s tabs', async () => {
  const tabs = await openFourTabs(3)
  const [first, , , last] = tabs as [VoteTour, VoteTour, VoteTour, VoteTour]
  await until(() => first.session.voterCount === 4)
  first.session.actor.setInvited(last.session.actor.id, false)
  await settle(first.session.perform('start', {}))
  await runExperiment(last, 'Start a new vote')
  await until(() => last.session.snapshot?.picture.summary?.verdict.type === 'holds')
  expect(last.session.snapshot?.picture.summary?.vote.replicas).toHaveLength(4)
}, 60_000)

it('keeps the visitor’s ballots when it makes everyone honest', async () => {
  const tabs = await openTabs(openPage, 4)
  const [first] = tabs as [VoteTour]
  const voters = tabs.map(({ session }) => session.actor)
  await until(() => first.session.voterCount === 4)
  const traitors = voters.slice(1, 3).map(({ id }) => id)
  await settle(first.session.actor.start(first.session.firstQuestion, traitors))
  await until(() => voters.every(({ canCast }) => canCast))
  for (const voter of voters) void voter.cast(1)
  await runExperiment(first, 'Make everyone honest')
  await until(() => first.session.snapshot?.picture.summary?.verdict.type === 'holds')
  expect(first.session.snapshot?.picture.summary?.vote.counts).toEqual([0, 4])
}, 60_000)

it('casts the ballot of a tab that could not be prepared for the vote', async () => {
  const tabs = await openFourTabs(0)
  const [first, , , last] = tabs as [VoteTour, VoteTour, VoteTour, VoteTour]
  await until(() => first.session.voterCount === 4)
  const prepare = vi.spyOn(last.session.actor, 'castInNextVote').mockImplementation(() => {
    throw new Error('not ready')
  })
  await runExperiment(first, 'Hold a vote')
  await until(() => first.session.snapshot?.picture.summary?.verdict.type === 'holds')
  expect(prepare).toHaveBeenCalledOnce()
  expect(first.session.snapshot?.picture.summary?.vote.counts).toEqual([3, 1])
}, 60_000)
