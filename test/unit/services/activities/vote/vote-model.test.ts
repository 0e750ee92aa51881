// Tests the vote's model in memory, and what the overview, the captions and the next experiment make of its reports.

// @module-tag ci

import { beforeEach, expect, it, vi } from 'vitest'
import { accepts } from '../../../../../src/engine/core/codec.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { voteCaption } from '../../../../../src/services/activities/vote/captions.ts'
import { planVote } from '../../../../../src/services/activities/vote/plan.ts'
import { broadcastsMax, VoteReporter, voteReport } from '../../../../../src/services/activities/vote/report.ts'
import { isForked, storyOf, summarize } from '../../../../../src/services/activities/vote/summary.ts'
import { shareVerifications, zooOrSea } from '../../voting/in-memory-votes.ts'
import { useVoters, type Voters } from './in-memory-voters.ts'

let voters: Voters
useVoters(fresh => (voters = fresh))
beforeEach(shareVerifications)
vi.setConfig({ testTimeout: 120_000 })

const summary = () => summarize(voters.scene)!
const caption = () => voteCaption(summary(), voters.scene, false, 'End it.')
const steps = () => storyOf(summary())!.steps.map(({ phase, messages }) => `${messages.length} ${phase}`)
const countsOf = (name: string) => voters.get(name).report.vote!.counts

it('casts preset ballots, and reports the three phases of each', async () => {
  await voters.open('ann ben cleo')
  await voters.open('dan', { presetChoice: 1 })
  await voters.hold()
  for (const name of voters.models.keys()) expect(countsOf(name)).toEqual([3, 1])
  for (const { report } of voters.models.values()) expect(accepts(voteReport, report)).toBe(true)
  expect(summary().rounds.map(({ sequenceNumber }) => sequenceNumber)).toEqual([1, 2, 3, 4])
  expect(steps()).toEqual(['3 PRE-PREPARE', '9 PREPARE', '12 COMMIT'])
  expect(summary().verdict).toEqual({ type: 'holds', count: 4 })
})

it('holds with one traitor of four, and tells the story of the round in which it equivocated', async () => {
  await voters.open('ann ben cleo dan')
  voters.get('dan').setTraitor(true)
  await vi.advanceTimersByTimeAsync(1000)
  await voters.hold()
  expect(summary().verdict).toEqual({ type: 'holds', count: 3 })
  const round = storyOf(summary())!.round!
  expect(round.primary).toBe('dan')
  expect(round.versions.map(({ proposal }) => proposal)).toEqual(
    [0, 1].map(choice => ({ type: 'vote', voter: 'dan', choice })),
  )
  expect(isForked(round)).toBe(false)
  expect(caption()).toMatch(/^The primary, dan, sent conflicting proposals/)
})

it('replaces a traitorous primary of five in a view change', async () => {
  await voters.open('ann ben cleo dan eve')
  await voters.hold(['dan'])
  expect(summary().verdict).toEqual({ type: 'holds', count: 4 })
  expect(storyOf(summary())!.steps.map(({ phase }) => phase)).toEqual([
    'PRE-PREPARE',
    'PREPARE',
    'VIEW-CHANGE',
    'NEW-VIEW',
  ])
  expect(caption()).toMatch(/^dan sent conflicting proposals.* made ann the primary/)
})

it('claims no equivocation before the traitor has voted, and names the ballot that is missing', async () => {
  await voters.open('ann ben cleo')
  await voters.open('dan', { presetChoice: null })
  await voters.hold(['dan'])
  expect(summary()).toMatchObject({ verdict: { type: 'pending' }, awaited: ['dan'] })
  expect(storyOf(summary())!.round!.versions).toHaveLength(1)
  expect(caption()).toMatch(/^The vote is waiting for dan.* End it\.$/)
  void voters.get('ann').session.vote!.end()
  await vi.advanceTimersByTimeAsync(5000)
  expect(summary().verdict.type).toBe('holds')
  expect(caption()).not.toContain('conflicting')
})

it.each([
  ['ann', 'ben'],
  ['ben', 'dan'],
  ['cleo', 'dan'],
])('violates agreement if %s and %s are traitors among four', async (...traitors) => {
  await voters.open('ann ben cleo dan')
  await voters.hold(traitors)
  const { verdict, honest } = summary()
  expect(verdict).toMatchObject({ type: 'violated', signers: expect.arrayContaining(traitors) })
  expect(honest.map(countsOf).sort()).toEqual([
    [2, 2],
    [4, 0],
  ])
  expect(isForked(storyOf(summary())!.round!)).toBe(true)
})

it('reaches no decision with two traitors of five, and lets another peer start over', async () => {
  await voters.open('ann ben cleo dan eve')
  await voters.hold(['ben', 'dan'])
  expect(summary().verdict).toEqual({ type: 'stalled', cause: 'silent' })
  expect(steps()).toEqual(['12 VIEW-CHANGE'])
  await voters.hold([], 'cleo')
  expect(countsOf('ann')).toEqual([5, 0])
  expect([...voters.models.values()].filter(model => model.isTraitor())).toEqual([])
})

it('shows the view change that replaces a primary that has left, and stalls without a quorum', async () => {
  await voters.open('ann ben cleo dan', { presetChoice: null })
  await voters.hold([], 'ben')
  await voters.leave('ann')
  void voters.get('ben').cast(1)
  await vi.advanceTimersByTimeAsync(15_000)
  expect(countsOf('cleo')).toEqual([0, 1])
  expect(storyOf(summary())).toMatchObject({ primary: 'ann', viewChange: { primary: 'ben' }, round: { view: 1 } })
  await voters.leave('dan')
  expect(summary().verdict).toEqual({ type: 'stalled', cause: 'absent' })
})

it('suggests more traitors until agreement fails, and then none', async () => {
  await voters.open('ann ben cleo dan')
  const outcomes: string[] = []
  for (let step = 0; step < 4; step++) {
    const { label, traitors } = planVote(voters.scene, summarize(voters.scene))
    await voters.hold(traitors)
    outcomes.push(`${label}: ${summary().verdict.type}`)
  }
  expect(outcomes).toEqual([
    'Hold a vote: holds',
    'Make ben a traitor: holds',
    'Add a second traitor: violated',
    'Make everyone honest: holds',
  ])
  voters.get('dan').setTraitor(true)
  expect(planVote(voters.scene, summary())).toEqual({ label: 'Vote again', traitors: ['dan'] })
})

it('lets a latecomer watch, but not replace, an open vote', async () => {
  await voters.open('ann ben', { presetChoice: null })
  await voters.hold()
  const { id } = summary().vote
  await voters.open('cleo')
  expect(voters.get('cleo')).toMatchObject({ isFree: false, canCast: false, report: { vote: { id, broadcasts: [] } } })
  expect(summary().vote.replicas).toEqual(['ann', 'ben'])
})

it('invites only the members of its group', async () => {
  await voters.open('ann ben', { group: 'left' })
  await voters.open('cleo dan', { group: 'right' })
  await voters.hold()
  expect(countsOf('ben')).toEqual([2, 0])
  expect(voters.get('cleo').report.vote).toBeNull()
})

it('refuses options that do not fit on a ballot', async () => {
  await voters.open('ann')
  const ann = voters.get('ann')
  expect(await ann.start({ ...zooOrSea, options: [...'abcdefghijk'] })).toBe(false)
  expect(ann.problem).toEqual({ type: 'tooManyOptions' })
  expect(await ann.start({ ...zooOrSea, options: ['Zoo', 'ñ'.repeat(33)] })).toBe(false)
  expect(ann.problem?.type).toBe('longOption')
  expect(await ann.start({ ...zooOrSea, options: [...'abcdefghi', 'ñ'.repeat(32)] })).toBe(true)
})

it('reports a bounded number of messages', async () => {
  await voters.open('ann ben')
  await voters.hold()
  const reporter = new VoteReporter(voters.get('ann').session.vote!, peerId('ann'))
  for (let view = 0; view <= broadcastsMax; view++)
    reporter.addSent(peerId('ben'), { type: 'commit', proposal: { view, sequenceNumber: 1, digest: '' } })
  expect(reporter.report(false).broadcasts).toHaveLength(broadcastsMax)
})
