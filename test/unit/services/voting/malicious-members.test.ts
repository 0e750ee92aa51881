// Members that break the voting protocol's rules are refused, and the others vote without them.

// @module-tag ci

import { beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { BallotBox, emptyBallotBox, VoterCommands } from '../../../../src/services/voting/ballot-box.ts'
import { acceptElection, createVoter, type Election } from '../../../../src/services/voting/election.ts'
import { createJoinRequest } from '../../../../src/services/voting/latecomers.ts'
import {
  type VoteChannel,
  type VoteRequest,
  type VoteResponseMessage,
  voteChannelName,
  voteChannelSchemas,
} from '../../../../src/services/voting/messages.ts'
import { TwoFacedReplica } from '../../../../src/services/voting/two-faced-replica.ts'
import { voteNews } from '../../../../src/services/voting/vote-records.ts'
import { VoteReplica } from '../../../../src/services/voting/vote-replica.ts'
import { eventually } from '../../network/eventually.ts'
import { join } from '../../network/room/in-memory-rooms.ts'
import {
  countsOn,
  openPage,
  openPages,
  phaseOn,
  shareVerifications,
  useVotingPages,
  zooOrSea,
} from './in-memory-votes.ts'

useVotingPages()

beforeEach(shareVerifications)

const mallory = peerId('mallory')
const hers = createVoter(mallory, 'Mallory')

function joinAsMallory(
  network: InMemoryNetwork,
  response: (question: VoteRequest) => VoteResponseMessage = () => ({ type: 'done' }),
): VoteChannel {
  const channel: VoteChannel = join(network, mallory).channel(voteChannelName(''), voteChannelSchemas)
  channel.onRequest(response)
  return channel
}

it("a member that sends another voter's key or a false signature is left off the roll", async () => {
  const { network, pages } = await openPages('ann', 'ben')
  const [ann] = pages as [(typeof pages)[0]]
  let invitations = 0
  joinAsMallory(network, question => {
    if (question.type === 'invite') return { type: 'invited', voter: ++invitations === 1 ? hers.voter : stolen() }
    const { acceptance } = { acceptance: { draw: hers.draw, signature: new Uint8Array(64) } }
    return { type: 'signed', acceptance }
  })
  const stolen = () => ({ ...hers.voter, publicKey: ann.session.vote!.voters[0]!.publicKey })
  await eventually(() => ann.room.peers.size).toBe(2)
  expect(await ann.session.start(zooOrSea, [...ann.room.peers.keys()])).toBe(true)
  expect(ann.session.vote!.voters.map(({ id }) => id)).toEqual(['ann', 'ben'])
})

it("a latecomer cannot join with a voter's key, which would let it copy that ballot", () => {
  const ann = createVoter(peerId('ann'), 'Ann')
  const election = { ...zooOrSea, chair: ann.voter.id, startedMs: 1, voters: [ann.voter] }
  const box = new BallotBox({ election, acceptances: [] })
  const chair = new VoterCommands(box, ann.voter.id, ann.secretKey)
  const latecomers = [hers.voter, { ...hers.voter, publicKey: ann.voter.publicKey }]
  expect(latecomers.map(voter => box.apply(emptyBallotBox, chair.admit(voter)).response)).toEqual([
    'accepted',
    'invalid',
  ])
})

it('a member cannot lock a latecomer out by requesting admission with its key', async () => {
  const { network, pages } = await openPages('ann')
  const { room, session } = pages[0]!
  await session.start(zooOrSea, [])
  const channel = joinAsMallory(network)
  await eventually(() => room.peers.size).toBe(1)
  const own = createJoinRequest(session.vote!.id, hers)
  const dans = createJoinRequest(session.vote!.id, createVoter(peerId('dan'), 'Dan'))
  await channel.request(room.self, own)
  const voter = { ...dans.voter, id: mallory }
  for (const question of [own, dans])
    await expect(channel.request(room.self, { ...question, voter })).rejects.toThrow('cannot admit')
  expect(session.latecomers).toEqual([hers.voter])
})

it('a page signs only a roll with the key that it has sent to this chair', async () => {
  const { network, pages } = await openPages('ann')
  const channel = joinAsMallory(network)
  await eventually(() => pages[0]!.room.peers.size).toBe(1)
  const ann = peerId('ann')
  const invited = await channel.request(ann, { type: 'invite' })
  if (invited.type !== 'invited') throw new Error('no invitation')
  const election: Election = {
    ...zooOrSea,
    chair: mallory,
    startedMs: 0,
    voters: [hers.voter, { ...invited.voter, publicKey: createVoter(ann, 'Ann').voter.publicKey }],
  }
  await expect(channel.request(ann, { type: 'sign', election })).rejects.toThrow('this is another vote')
  const genuine = { ...election, voters: [hers.voter, invited.voter] }
  expect(await channel.request(ann, { type: 'sign', election: genuine })).toMatchObject({ type: 'signed' })
})

it("a voter cannot suppress a latecomer's ballot by pretending to forward it", async () => {
  const { network, pages } = await openPages('ann', 'ben', 'cleo', 'dan')
  const [ann] = pages as [(typeof pages)[0]]
  expect(await ann.session.start(zooOrSea, [...ann.room.peers.keys()])).toBe(true)
  const eve = openPage(network, 'eve')
  await eventually(() => phaseOn(eve)).toBe('voting')
  await eve.session.join()
  await ann.session.vote!.admit(ann.session.latecomers[0]!)
  await eventually(() => eve.session.vote!.isVoter).toBe(true)
  await eventually(() => pages.map(({ session }) => session.vote?.voters.length)).toEqual([5, 5, 5, 5])
  vi.spyOn(VoteReplica.prototype, 'execute').mockResolvedValueOnce() // that of the first voter whom she asks
  await eve.session.vote!.vote(1)
  await eventually(() => pages.map(countsOn)).toEqual(pages.map(() => [0, 1]))
})

it('nobody outside the roll can end a vote, replace it, or vote in it', async () => {
  const { network, pages } = await openPages('ann', 'ben', 'cleo', 'dan')
  const [ann] = pages as [(typeof pages)[0]]
  expect(await ann.session.start(zooOrSea, [...ann.room.peers.keys()])).toBe(true)
  await eventually(() => pages.map(phaseOn)).toEqual(pages.map(() => 'voting'))
  const room = join(network, mallory)
  const channel = room.channel(voteChannelName(''), voteChannelSchemas)
  await eventually(() => ann.room.peers.size).toBe(4)
  const election = { ...zooOrSea, chair: mallory, startedMs: Date.now() + 1, voters: [hers.voter] }
  const signed = { election, acceptances: [acceptElection(election, hers)] }
  room.records(voteChannelName(''), voteNews).publish({ signed, states: [] })
  await eventually(() => ann.room.records(voteChannelName(''), voteNews).get(mallory)).toBeDefined()
  const commands = [
    { type: 'end', by: ann.room.self, phase: 'voting', signature: new Uint8Array(64) },
    { type: 'admit', voter: hers.voter, signature: new Uint8Array(64) },
  ] as const
  for (const command of commands)
    await expect(channel.request(ann.room.self, { type: 'execute', command })).rejects.toThrow('does not allow')
  await Promise.all(pages.map(({ session }) => session.vote!.vote(0)))
  await eventually(() => pages.map(countsOn)).toEqual(pages.map(() => [4, 0]))
})

it('a practice traitor does not sign a ballot when it receives one from another voter', async () => {
  const [ann, ben] = [createVoter(peerId('ann'), 'Ann'), createVoter(peerId('ben'), 'Ben')]
  const voters = [hers, ann, ben]
  const election: Election = {
    ...zooOrSea,
    traitors: [ann.voter.id],
    chair: mallory,
    startedMs: 1,
    voters: voters.map(({ voter }) => voter),
  }
  const signed = { election, acceptances: voters.map(voter => acceptElection(election, voter)) }
  const execute = vi.spyOn(VoteReplica.prototype, 'execute').mockClear().mockResolvedValue()
  onTestFinished(() => execute.mockRestore())
  const ignored = { send() {}, conspire() {}, certified() {}, save: async () => {}, durable: undefined }
  const traitor = new TwoFacedReplica({ ...ignored, signed, self: ann.voter.id, secretKey: ann.secretKey })
  onTestFinished(() => traitor.close())
  const ballot = new VoterCommands(new BallotBox(signed), mallory, hers.secretKey).vote(0)
  await traitor.execute(ballot)
  expect(execute.mock.calls).toEqual([[ballot], [ballot]])
})
