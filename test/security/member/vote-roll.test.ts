// Guarantee: a member cannot impersonate a voter or take a role in a vote. It cannot get onto the roll with another
// member's key, take a voter's key away, or rig the draw of the committee.

import { beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { sleep } from '../../../src/network/base/async/sleep.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import { acceptElection, createVoter, type SignedElection } from '../../../src/services/voting/election.ts'
import { certifiedBytesMax } from '../../../src/services/voting/result-certificate.ts'
import { invitationRate } from '../../../src/services/voting/roll-call.ts'
import { VoteReplica } from '../../../src/services/voting/vote-replica.ts'
import { VoteSession } from '../../../src/services/voting/vote-session.ts'
import { memoryStorage } from '../../../src/storage/memory.ts'
import { join } from '../../unit/network/room/in-memory-rooms.ts'
import { advanceTimeUntil, advanceTimeUntilSettled, longSimulation } from '../../unit/network/simulated-time.ts'
import {
  countsOn,
  openPage,
  phaseOn,
  shareVerifications,
  useVotingPages,
  type VotingPage,
  zooOrSea,
} from '../../unit/services/voting/in-memory-votes.ts'
import { beforeReads } from '../../unit/storage/test-storage.ts'
import { joinAsChair } from '../scripted-chair.ts'

useVotingPages()

/** Longer than a page waits for a chair. */
const pauseMs = 16_000

beforeEach(shareVerifications)
beforeEach(() => void vi.useFakeTimers())

async function openRoom() {
  const network = new InMemoryNetwork()
  const pages = ['ann', 'ben', 'cleo'].map(name => openPage(network, name))
  const [eve, fay] = [joinAsChair(network, 'eve'), joinAsChair(network, 'fay')]
  await advanceTimeUntil(() => pages.every(({ room }) => room.peers.size === 4))
  return { network, ann: pages[0]!, ben: pages[1]!, pages, cleo: pages[2]!, eve, fay }
}

const expectVoterIn = ({ session: { vote } }: VotingPage, { election }: SignedElection) =>
  expect([vote?.election, vote?.isVoter]).toEqual([election, true])

it('a secret vote closes without its chair, even if the chair has invited a signer again', longSimulation, async () => {
  const { pages, cleo, eve } = await openRoom()
  const signed = await eve.collectSignatures(pages, { ...zooOrSea, isSecret: true })
  await eve.invite(cleo)
  await eve.announce(signed)
  expectVoterIn(cleo, signed)
  for (const { session } of pages) void session.vote!.vote(1)
  await advanceTimeUntil(() => pages.every(({ session }) => session.vote!.ownChoice === 1))
  for (const { session } of pages) void session.vote!.end()
  await advanceTimeUntil(() => pages.every(page => phaseOn(page) === 'closed'))
  expect(pages.map(countsOn)).toEqual(pages.map(() => [0, 3]))
})

it.each(['eve', 'fay'] as const)('a signer keeps its key when it signs another roll for %s', async chair => {
  const { pages, cleo, ...chairs } = await openRoom()
  const signed = await chairs.eve.collectSignatures(pages)
  await vi.advanceTimersByTimeAsync(pauseMs)
  await chairs[chair].collectSignatures([cleo])
  await chairs.eve.announce(signed)
  await advanceTimeUntil(() => cleo.session.vote !== null)
  expectVoterIn(cleo, signed)
})

it("an earlier roll does not replace its chair's later vote, but a signer can still vote on it after leaving", async () => {
  const { pages, cleo, eve } = await openRoom()
  const earlier = await eve.collectSignatures(pages)
  const later = await eve.collectSignatures([cleo])
  for (const signed of [later, earlier]) await eve.announce(signed)
  expectVoterIn(cleo, later)
  cleo.session.abandon()
  await advanceTimeUntil(() => cleo.session.vote !== null)
  expectVoterIn(cleo, earlier)
})

it('a withheld roll does not pull a signer out of a vote that another chair is starting', async () => {
  const { pages, cleo, eve, fay } = await openRoom()
  const withheld = await eve.collectSignatures([cleo])
  await vi.advanceTimersByTimeAsync(pauseMs)
  const signed = await fay.collectSignatures(pages)
  await eve.announce(withheld)
  await fay.announce(signed)
  expectVoterIn(cleo, signed)
})

it('a page that returns to a vote has no key, since a new replica could contradict what it has signed', async () => {
  const { cleo, eve } = await openRoom()
  const first = await eve.collectSignatures([cleo])
  await eve.announce(first)
  await eve.announce(await eve.collectSignatures([cleo]))
  cleo.session.abandon()
  await eve.announce(first)
  expect([cleo.session.vote?.election, cleo.session.vote?.isVoter]).toEqual([first.election, false])
})

it('a chair cannot retry the draw: a voter reveals its number for one roll, and accepts few invitations', async () => {
  const { ann, eve } = await openRoom()
  const { election } = await eve.collectSignatures([ann])
  const voters = [createVoter(eve.room.self, 'Eve').voter, election.voters[1]!]
  const signing = eve.channel.request(ann.room.self, { type: 'sign', election: { ...election, voters } })
  await expect(signing).rejects.toThrow('this is another vote')
  for (let count = 1; count < invitationRate.capacity; count++) await eve.invite(ann)
  await expect(eve.invite(ann)).rejects.toThrow('too many invitations')
})

it('votes that draw no committee neither use up invitations nor earn extra ones', longSimulation, async () => {
  const { ann, eve } = await openRoom()
  for (let count = 0; count <= invitationRate.capacity; count++) {
    const signed = await eve.collectSignatures([ann])
    await eve.announce(signed)
    expectVoterIn(ann, signed)
  }
  for (let count = 0; count < invitationRate.capacity; count++) await eve.invite(ann)
  await expect(eve.invite(ann)).rejects.toThrow('too many invitations')
})

it('a member that a rival chair keeps busy is reported, and is left out only if the chair says so', async () => {
  const { ann, ben, cleo, eve } = await openRoom()
  await eve.collectSignatures([ben])
  expect(await ann.session.start(zooOrSea, [ben.room.self, cleo.room.self])).toBe(false)
  expect(ann.session.busyMembers).toEqual(['ben'])
  expect(await ann.session.start(zooOrSea, [cleo.room.self])).toBe(true)
  expect(ann.session.vote!.voters.map(({ id }) => id)).toEqual(['ann', 'cleo'])
})

it("a page warns that the roll has its ID with someone else's key, and a later vote does not hide that", async () => {
  const { pages, eve } = await openRoom()
  const forged = createVoter(peerId('ben'), 'ben')
  const election = { ...zooOrSea, chair: eve.room.self, startedMs: 1, voters: [eve.own.voter, forged.voter] }
  await eve.announce({ election, acceptances: [eve.own, forged].map(own => acceptElection(election, own)) })
  const warnings = () => pages.map(({ room, session }) => session.vote!.isImpersonated(room.self))
  expect(warnings()).toEqual([false, true, false])
  await eve.announce(await eve.collectSignatures([]))
  expect(warnings()).toEqual([false, true, false])
})

it('a page ignores an election with a forged signature or a date far in the future', async () => {
  const { ann, eve } = await openRoom()
  const { election, acceptances } = await eve.collectSignatures([])
  await eve.announce({ election: { ...election, question: 'Changed?' }, acceptances })
  const future = { ...election, startedMs: Date.now() + 3_600_000 }
  await eve.announce({ election: future, acceptances: [acceptElection(future, eve.own)] })
  expect(ann.session.vote).toBeNull()
  await eve.announce({ election, acceptances })
  expect(phaseOn(ann)).toBe('voting')
})

it('a page with a fixed question ignores votes on other questions', async () => {
  const network = new InMemoryNetwork()
  const { question } = zooOrSea
  const session = new VoteSession(join(network, peerId('ann')), { question, changed() {} })
  onTestFinished(() => session.close())
  const eve = joinAsChair(network, 'eve', question)
  await eve.announce(await eve.collectSignatures([], { ...zooOrSea, question: 'Is the exam canceled?' }))
  expect(session.vote).toBeNull()
  await eve.announce(await eve.collectSignatures([]))
  expect(session.vote?.election.question).toBe(question)
})

it('a latecomer keeps its key when a later vote is announced, or it is invited to one', async () => {
  const { ann, ben, eve } = await openRoom()
  await ann.session.start(zooOrSea, [])
  await advanceTimeUntil(() => phaseOn(ben) === 'voting')
  await ben.session.join()
  await eve.announce(await eve.collectSignatures([]))
  await expect(eve.invite(ben)).rejects.toThrow('another vote has begun')
  await advanceTimeUntilSettled(ann.session.vote!.admit(ann.session.latecomers[0]!))
  await advanceTimeUntil(() => ben.session.vote!.isVoter)
  expect(ben.session.vote!.election.chair).toBe('ann')
})

it('a latecomer that follows a forged copy of a vote cannot be admitted to the real one with that key', async () => {
  const { ann, ben, eve } = await openRoom()
  await ann.session.start(zooOrSea, [])
  const forged = createVoter(ann.room.self, 'Ann')
  const election = { ...ann.session.vote!.election, startedMs: Date.now() + 1, voters: [forged.voter] }
  await eve.announce({ election, acceptances: [acceptElection(election, forged)] })
  await expect(ben.session.join()).rejects.toThrow('another vote')
  expect(ann.session.latecomers).toEqual([])
})

it('a voter keeps its key if it is invited to another vote while it loads its saved one', async () => {
  const { network, ann, eve } = await openRoom()
  const store = memoryStorage()
  const dan = openPage(network, 'dan', store)
  await advanceTimeUntil(() => ann.room.peers.has(dan.room.self))
  await ann.session.start(zooOrSea, [dan.room.self])
  await advanceTimeUntil(() => phaseOn(dan) === 'voting')
  dan.session.close()
  await dan.room.leave()
  const reloaded = openPage(
    network,
    'dan',
    beforeReads(store, () => sleep(1000)),
  )
  await vi.advanceTimersByTimeAsync(100)
  await advanceTimeUntilSettled(expect(eve.invite(reloaded)).rejects.toThrow('another vote has begun'))
  expect(reloaded.session.vote!.isVoter).toBe(true)
})

it('a replica ignores non-voters, and states larger than its page would accept', async () => {
  const { ann, eve, fay } = await openRoom()
  await eve.announce(await eve.collectSignatures([ann]))
  const receive = vi.spyOn(VoteReplica.prototype, 'receive').mockImplementation(() => {})
  onTestFinished(() => receive.mockRestore())
  const stable = { checkpoint: { sequenceNumber: 1, digest: '' }, endorsements: [] }
  for (const { channel } of [eve, fay])
    for (const offset of [certifiedBytesMax - 1, certifiedBytesMax]) {
      const message = { type: 'state', stable, offset, bytes: Uint8Array.of(0), isLast: true } as const
      await channel.send(ann.room.self, { type: 'agreement', electionId: ann.session.vote!.id, message })
    }
  await vi.advanceTimersByTimeAsync(10)
  expect(receive.mock.calls).toMatchObject([['eve', { offset: certifiedBytesMax - 1 }]])
})
