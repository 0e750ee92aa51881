// What <swarm-vote> offers to a user who is stuck in a vote, using pages in memory.

// @module-tag ci

import { expect, it } from 'vitest'
import {
  renderBallotStatus,
  renderCurrentVote,
  renderPreviousVote,
} from '../../../../../src/elements/activities/vote/current-vote-view.ts'
import type { PbftPhase, PbftRound } from '../../../../../src/elements/activities/vote/pbft-rounds.ts'
import { voteCaption } from '../../../../../src/elements/activities/vote/vote-caption.ts'
import type { PeerId } from '../../../../../src/engine/core/ids.ts'
import { english } from '../../../../../src/locales/translator.ts'
import { eventually } from '../../../network/eventually.ts'
import {
  countsOn,
  openPages,
  phaseOn,
  useVotingPages,
  type VotingPage,
  zooOrSea,
} from '../../../services/voting/in-memory-votes.ts'

useVotingPages()

const view = { t: english, language: 'en', join() {}, save() {}, leave() {}, isPresent: () => true }
const currentVoteOn = ({ session }: VotingPage, isPresent = view.isPresent): string =>
  JSON.stringify(
    [renderBallotStatus, renderCurrentVote].map(render =>
      render({ ...view, isPresent, vote: session.vote!, latecomers: [], isImpersonated: false }),
    ),
  )

it('a user can leave a vote that its chair never ends, and start another', async () => {
  const { pages } = await openPages('ann', 'ben', 'eve')
  const [ann, ben, eve] = pages as [VotingPage, VotingPage, VotingPage]
  await eve.session.start(zooOrSea, [ann.room.self, ben.room.self])
  await eventually(() => pages.map(phaseOn)).toEqual(['voting', 'voting', 'voting'])
  expect(await ann.session.start(zooOrSea, [ben.room.self])).toBe(false)
  expect(currentVoteOn(ann)).toContain('Leave this vote')
  for (const { session } of [ann, ben]) session.abandon()
  expect(await ann.session.start(zooOrSea, [ben.room.self])).toBe(true)
})

it('leaving a closed vote for an earlier one keeps its result and warning', async () => {
  const { pages } = await openPages('ann', 'ben', 'eve')
  const [ann, ben, eve] = pages as [VotingPage, VotingPage, VotingPage]
  await ann.session.start(zooOrSea, [])
  await eve.session.start({ ...zooOrSea, traitors: [eve.room.self] }, [ben.room.self])
  await eventually(() => ben.session.vote?.isVoter).toBe(true)
  for (const { session } of [ben, eve]) void session.vote!.vote(0).catch(() => {}) // Ben leaves it
  await eventually(() => phaseOn(ben)).toBe('closed')
  expect(currentVoteOn(ben)).toContain('Leave this vote')
  ben.session.abandon()
  await eve.room.leave()
  await eventually(() => [ben.session.vote?.election.chair, countsOn(ben)]).toEqual(['ann', [0, 0]])
  expect(JSON.stringify(renderPreviousVote({ ...view, vote: ben.session.previousVote! }))).toContain(
    english('For practice only. Traitors: {names}', { names: 'eve' }),
  )
})

it('a latecomer is told that the chair is away, and is not prompted to request admission', async () => {
  const { pages } = await openPages('ann', 'eve')
  const [ann, eve] = pages as [VotingPage, VotingPage]
  await eve.session.start(zooOrSea, [])
  await eventually(() => currentVoteOn(ann)).toContain('Ask to vote')
  const withoutChair = currentVoteOn(ann, () => false)
  expect(withoutChair).toContain(
    english('Joined after the vote started. Only {chair} can admit voters, and is not connected.', { chair: 'eve' }),
  )
  expect(withoutChair).not.toContain('Ask to vote')
})

it('a latecomer is told when no replica confirms their ballot', async () => {
  const { pages } = await openPages('ann', 'eve')
  const [ann, eve] = pages as [VotingPage, VotingPage]
  await eve.session.start(zooOrSea, [])
  await eventually(() => phaseOn(ann)).toBe('voting')
  await ann.session.join()
  await eve.session.vote!.admit(eve.session.latecomers[0]!)
  await eventually(() => ann.session.vote!.isVoter).toBe(true)
  expect(currentVoteOn(ann)).not.toContain(
    'The ballot was not confirmed. Vote again: only the first one to arrive counts.',
  )
  await eve.room.leave()
  await expect(ann.session.vote!.vote(0)).rejects.toThrow()
  expect(currentVoteOn(ann)).toContain('The ballot was not confirmed. Vote again: only the first one to arrive counts.')
})

it('a vote whose primary is a traitor counts committed ballots, and explains the view change', async () => {
  const { pages } = await openPages('ann', 'ben', 'cat', 'eve')
  const [ann, ben, cat, eve] = pages.map(({ room }) => room.self) as [PeerId, PeerId, PeerId, PeerId]
  await pages[0]!.session.start({ ...zooOrSea, traitors: [eve] }, [ben, cat, eve])
  expect(currentVoteOn(pages[0]!)).toContain('Ballots committed: 0 of 4.')
  const captionAfter = (...sent: readonly (readonly [PbftPhase, PeerId])[]) => {
    const messages = sent.map(([phase, from]) => ({ phase, from, to: cat, command: null, seenMs: 0 }))
    const rounds: PbftRound[] = [{ view: 1, primary: ann, sequenceNumber: null, messages }]
    return voteCaption(pages[0]!.session.vote!, { ...view, needsBallot: false, rounds })
  }
  expect(captionAfter(['VIEW-CHANGE', ben])).toMatch(/^The primary, eve, is a traitor/)
  expect(captionAfter(['VIEW-CHANGE', ben], ['VIEW-CHANGE', ann])).toContain('replacing the primary, eve, with ann')
  expect(captionAfter(['VIEW-CHANGE', ben], ['NEW-VIEW', ann])).toMatch(/^A view change has replaced eve with ann/)
})
