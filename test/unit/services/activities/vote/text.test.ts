// Holds votes on a page's swarm, and checks the quorum counts and the Text view that the replicas' reports produce.

// @module-tag ci

import { beforeEach, expect, it, vi } from 'vitest'
import { voteActivity } from '../../../../../src/services/activities/vote/definition.ts'
import { describeVote } from '../../../../../src/services/activities/vote/text.ts'
import { VoteTour } from '../../../../../src/services/activities/vote/tour.ts'
import { shareVerifications } from '../../voting/in-memory-votes.ts'
import { expectCaption, runExperiment, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(voteActivity, VoteTour)
beforeEach(shareVerifications)
vi.setConfig({ testTimeout: 60_000 })

const sectionsOf = (tour: VoteTour) => describeVote(tour.session.snapshot!)
const sectionOf = (tour: VoteTour, heading: string) => sectionsOf(tour).find(section => section.heading === heading)!
const countsIn = (tour: VoteTour, phase: string) => sectionOf(tour, phase).table!.rows.map(row => row[2])

it('tells who sent what to whom, and counts each replica’s quorums', async () => {
  const tour = openPage()
  await expectCaption(tour, 'with n = 4')
  expect(sectionOf(tour, 'No vote yet').table?.rows).toHaveLength(4)
  await runExperiment(tour, 'Hold a vote')
  await expectCaption(tour, 'signed the result')
  const headings = sectionsOf(tour).map(({ heading }) => heading)
  expect(headings).toEqual(['Replicas', 'PRE-PREPARE', 'PREPARE', 'COMMIT', 'Agreement holds'])
  const roles = sectionOf(tour, 'Replicas').table!.rows.map(row => row[2])
  expect(roles).toEqual(['primary, honest', ...Array(3).fill('backup, honest')])
  expect(sectionOf(tour, 'PREPARE').steps).toEqual(
    Array(3).fill(expect.stringMatching(/^\w+ sent PREPARE for “\w+: \w+” to \w+, \w+, and \w+\.$/)),
  )
  expect(countsIn(tour, 'PREPARE')).toEqual(
    Array(4).fill(expect.stringMatching(/^3 from .*; 2 needed\. Quorum reached\.$/)),
  )
  expect(countsIn(tour, 'COMMIT')).toEqual(
    Array(4).fill(expect.stringMatching(/^4 from .*; 3 needed\. Quorum reached\.$/)),
  )
  expect(sectionOf(tour, 'Agreement holds').table?.rows.map(([, result]) => result?.split('.')[0])).toEqual(
    Array(4).fill('Tabs 3–1'),
  )
})

it('counts only the messages that match a replica’s proposal when the primary equivocates', async () => {
  const tour = openPage()
  await runExperiment(tour, 'Hold a vote')
  await runExperiment(tour, 'Make Fox a traitor')
  await expectCaption(tour, 'sent conflicting proposals')
  expect(sectionOf(tour, 'Replicas').table?.rows[0]).toEqual(['Fox', 'This tab', 'primary, traitor'])
  expect(sectionOf(tour, 'PRE-PREPARE').text).toContain('It equivocated')
  const rows = sectionOf(tour, 'PREPARE').table!.rows
  const misled = rows.filter(([, proposal]) => proposal === 'Fox: Spaces')
  expect(misled).toHaveLength(1)
  expect(misled[0]![2]).toContain(`1 from ${misled[0]![0]}; 2 needed. No quorum. For another proposal:`)
  expect(rows.filter(row => row[1] === 'Fox: Tabs' && row[2]?.includes('Quorum reached.'))).toHaveLength(2)
  expect(sectionOf(tour, 'Agreement holds').text).toContain(`${misled[0]![0]} had no quorum in this round`)
})

it('says that a replica gathered its quorum although a link was cut', async () => {
  const tour = openPage()
  await until(() => tour.session.isReady && tour.session.voterCount === 4)
  // The lowest ID becomes the primary, and the visitor is the chair. Neither is cut off.
  const [primary] = tour.swarm.peers.map(({ id }) => id).sort()
  const [one, other] = tour.swarm.peers.filter(({ id, isVisitor }) => id !== primary && !isVisitor)
  tour.swarm.faults.inject({ type: 'cut', from: one!.id, to: other!.id })
  await runExperiment(tour, 'Hold a vote')
  await expectCaption(tour, /^\w+’s PREPARE never reached (\w+), but \1 still gathered a quorum from the others\.$/)
  expect(sectionOf(tour, 'PREPARE').steps).toContain(`${one!.name}’s PREPARE never reached ${other!.name}.`)
  expect(
    countsIn(tour, 'PREPARE')
      .map(count => count?.[0])
      .sort(),
  ).toEqual(['2', '2', '3', '3'])
})
