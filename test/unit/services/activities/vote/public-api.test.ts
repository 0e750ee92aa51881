// Steers the Byzantine vote as a page's author does.

// @module-tag ci

import { beforeEach, expect, it, vi } from 'vitest'
import { voteActivity } from '../../../../../src/services/activities/vote/definition.ts'
import { VoteTour } from '../../../../../src/services/activities/vote/tour.ts'
import { shareVerifications } from '../../voting/in-memory-votes.ts'
import { act, expectCaption, follow, settle, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(voteActivity, VoteTour)
beforeEach(shareVerifications)
vi.setConfig({ testTimeout: 60_000 })

function openFigure(settings = {}): VoteTour {
  const tour = openPage({ question: 'Zoo or sea?', ballots: 'Sea, Zoo, sea, Sea', ...settings })
  tour.session.isFigure = true
  return tour
}

const namesOf = ({ session, swarm }: VoteTour, role: string) => session.peersNamed(role).map(id => swarm.nameOf(id))
const options = ['Zoo', 'Sea']

it('starts with the author’s traitors and ballots, and holds each vote without a person', async () => {
  const tour = openFigure({ traitors: 'Owl' })
  const { events, captions } = follow(tour)
  expect(await act(tour, 'holdVote')).toMatchObject({ verdict: 'holds', traitors: ['Owl'] })
  expect(namesOf(tour, 'primary')).toEqual(['Owl'])
  const split = await act(tour, 'holdVote', { traitors: 'traitors, 4' })
  expect(split).toEqual({ verdict: 'violated', winner: null, options, tally: [], traitors: ['Owl', 'Yak'] })
  expect(namesOf(tour, 'honest')).toEqual(['Elk', 'Fox'])
  const honest = await act(tour, 'holdVote', { traitors: '' })
  expect(honest).toEqual({ verdict: 'holds', winner: 'Sea', options, tally: [1, 3], traitors: [] })
  expect(events.slice(1).map(([, detail]) => detail)).toEqual([split, honest])
  expect(captions.join(' ')).not.toMatch(/\byour?\b|Pick|choose/i)
})

it('casts the visitor’s ballot too, and reports a tie', async () => {
  const tour = openPage({ question: 'Zoo or sea?' })
  expect(await act(tour, 'holdVote', { ballots: 'Sea, Zoo' })).toMatchObject({ winner: null, tally: [2, 2] })
})

it('goes on without one crashed peer, stalls without two, and finishes once they are back', async () => {
  const tour = openFigure()
  const { events } = follow(tour)
  expect(await act(tour, 'holdVote', { crashed: 'Elk' })).toMatchObject({ verdict: 'holds', tally: [1, 2] })
  expect(await act(tour, 'holdVote', { crashed: 'Owl, Yak' })).toMatchObject({ verdict: 'stalled' })
  await expectCaption(tour, /Without (Owl and Yak|Yak and Owl), the honest replicas cannot form a quorum of 3/)
  await vi.advanceTimersByTimeAsync(60_000) // The ballots time out.
  await act(tour, 'restart', { peer: 'all' })
  await until(() => events.length === 3)
  expect(events[2]?.[1]).toMatchObject({ verdict: 'holds', tally: [1, 3] })
})

it('keeps a peer that was crashed earlier on the roll, and replaces it as the primary', async () => {
  const tour = openFigure()
  await act(tour, 'holdVote')
  const [primary] = namesOf(tour, 'primary')
  await act(tour, 'crash', { peer: 'primary' })
  expect(await act(tour, 'holdVote', { ballots: 'Zoo' })).toMatchObject({ verdict: 'holds', tally: [3, 0] })
  expect(tour.injectedFaults.map(({ label }) => label)).toEqual([`${primary} is offline`])
  expect(namesOf(tour, 'backups')).toContain(primary)
})

it('decides on a partition’s larger side, and on neither of two halves', async () => {
  const tour = openFigure()
  await act(tour, 'partition', { peers: 'Fox, Owl, Yak' })
  expect(await act(tour, 'holdVote')).toMatchObject({ verdict: 'holds', tally: [1, 2] })
  await act(tour, 'partition', { peers: 'Owl, Yak' })
  expect(await act(tour, 'holdVote')).toMatchObject({ verdict: 'stalled' })
  const { events } = follow(tour)
  await act(tour, 'heal')
  await until(() => events.length > 0)
  expect(events).toEqual([['verdict', expect.objectContaining({ verdict: 'holds', tally: [1, 3] })]])
})

it('replaces a stalled vote without finishing it, and a running one with an AbortError', async () => {
  const tour = openFigure()
  await act(tour, 'holdVote', { crashed: 'Elk, Fox' })
  const { events } = follow(tour)
  const hold = (ballots: string) => tour.session.perform('holdVote', { ballots })
  const [first, second] = await settle(Promise.allSettled([hold('Sea'), hold('Zoo')]))
  expect(first).toMatchObject({ reason: { name: 'AbortError' } })
  expect(second).toMatchObject({ value: { tally: [4, 0] } })
  expect(events).toHaveLength(1)
})

it.each([
  [{ ballots: 'Zoo, Park' }, '“Park” is not one of the options: Zoo, Sea.'],
  [{ traitors: 'Eve' }, 'No peer is named “Eve”.'],
])('explains the mistake in %o', async (settings, message) => {
  const tour = openFigure(settings)
  await expectCaption(tour, message)
  await expect(act(tour, 'holdVote')).rejects.toThrow(message)
})
