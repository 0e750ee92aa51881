// Guarantee: verifiable vote results. A chair cannot discard secret ballots after reading them, and a vote still closes
// when a voter has left. The chair is an honest page whose messages the test filters.

import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { renderResult } from '../../../src/elements/activities/vote/result-view.ts'
import { peerId } from '../../../src/engine/core/ids.ts'
import { english } from '../../../src/locales/translator.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import { BallotBox, type VoteCommand, VoterCommands } from '../../../src/services/voting/ballot-box.ts'
import { acceptElection, committeeOf, createVoter } from '../../../src/services/voting/election.ts'
import { type VoteChannel, voteChannelName, voteChannelSchemas } from '../../../src/services/voting/messages.ts'
import { openingGracePeriodMs } from '../../../src/services/voting/opening-deadline.ts'
import { VoteReplica } from '../../../src/services/voting/vote-replica.ts'
import { checkResultFile, resultFileText } from '../../../src/services/voting/vote-result.ts'
import { VoteSession } from '../../../src/services/voting/vote-session.ts'
import { join } from '../../unit/network/room/in-memory-rooms.ts'
import { advanceTimeUntil, advanceTimeUntilSettled, longSimulation } from '../../unit/network/simulated-time.ts'

useVotingPages()

import {
  countsOn,
  openPage,
  phaseOn,
  shareVerifications,
  useVotingPages,
  zooOrSea,
} from '../../unit/services/voting/in-memory-votes.ts'

vi.setConfig({ testTimeout: longSimulation.timeout })
beforeEach(shareVerifications)
beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.restoreAllMocks())

/** Three pages have chosen the sea, and only Eve, the chair, has not voted. The lowest id is the first primary. */
async function openVote(evesId: string, isIgnored = (_command: VoteCommand) => false) {
  const network = new InMemoryNetwork()
  const room = join(network, peerId(evesId))
  const channel: VoteChannel = room.channel(voteChannelName(''), voteChannelSchemas)
  const onMessage = channel.onMessage.bind(channel)
  channel.onMessage = handler =>
    onMessage((from, sent) => {
      const request = sent.type === 'agreement' && sent.message.type === 'request' ? sent.message.request : null
      if (request === null || !isIgnored(request.command as VoteCommand)) handler(from, sent)
    })
  vi.spyOn(room, 'channel').mockReturnValue(channel as never)
  const eve = new VoteSession(room, { question: '', changed: () => {} })
  onTestFinished(() => eve.close())
  const pages = ['ann', 'ben', 'cleo'].map(name => openPage(network, name))
  await advanceTimeUntil(() => room.peers.size === pages.length)
  await advanceTimeUntilSettled(eve.start({ ...zooOrSea, isSecret: true }, [...room.peers.keys()]))
  await advanceTimeUntil(() => pages.every(page => phaseOn(page) === 'voting'))
  await advanceTimeUntilSettled(Promise.all(pages.map(({ session }) => session.vote!.vote(1))))
  const vote = eve.vote!
  const voteAndEnd = () => {
    const byEve = new VoterCommands(new BallotBox(vote.signed), room.self, vote.ownVoter!.secretKey)
    const execute = vi.spyOn(VoteReplica.prototype, 'execute')
    void vote.vote(0)
    const replica = execute.mock.contexts[0] as VoteReplica
    for (const command of [byEve.open(byEve.vote(0)), byEve.end('opening')]) void replica.execute(command)
  }
  return { eve, vote, pages, voteAndEnd }
}

it.each([
  ['as the primary', 'a'],
  ['as a backup', 'zed'],
])('a chair acting %s cannot discard ballots by ignoring openings and ending the phase early', async (_, id) => {
  const { pages, voteAndEnd } = await openVote(id, ({ type }) => type === 'open')
  voteAndEnd()
  await advanceTimeUntil(() => pages.every(page => phaseOn(page) === 'closed'))
  expect(pages.map(countsOn)).toEqual(pages.map(() => [1, 3]))
})

it('an opening that the primary holds back beyond the grace period is counted', async () => {
  const { vote, pages, voteAndEnd } = await openVote(
    'a',
    command => command.type === 'open' && command.voter === 'cleo',
  )
  voteAndEnd()
  await vi.advanceTimersByTimeAsync(1500) // Cleo has sent it to all replicas
  expect(vote.result.counts).toEqual([1, 2])
  // The clock jumps and the timers do not, as if other requests had kept the primary from being replaced.
  const now = performance.now.bind(performance)
  vi.spyOn(performance, 'now').mockImplementation(() => now() + openingGracePeriodMs)
  await advanceTimeUntil(() => pages.every(page => phaseOn(page) === 'closed'))
  expect(pages.map(countsOn)).toEqual(pages.map(() => [1, 3]))
})

it('an opening is counted even if the PBFT requests of its voter are lost', async () => {
  const { vote, pages } = await openVote('a')
  const { receive } = VoteReplica.prototype
  vi.spyOn(VoteReplica.prototype, 'receive').mockImplementation(function (this: VoteReplica, from, message) {
    if (message.type !== 'request' || from !== 'cleo') receive.call(this, from, message)
  })
  void vote.vote(0)
  await advanceTimeUntil(() => vote.phase === 'closed' && phaseOn(pages[0]!) === 'closed')
  expect(countsOn(pages[0]!)).toEqual([1, 3])
})

it('a chair cannot move a voter to another vote before its secret ballot is opened, until that voter leaves', async () => {
  const { eve, vote, pages } = await openVote('a')
  const { room, session } = pages[0]!
  expect(await advanceTimeUntilSettled(eve.start(zooOrSea, [room.self]))).toBe(false)
  expect([session.vote!.id, eve.busyMembers]).toEqual([vote.id, [room.self]])
  session.abandon()
  expect(await advanceTimeUntilSettled(eve.start(zooOrSea, [room.self]))).toBe(true)
})

it('a chair cannot move a replica out of a secret vote before the first ballot', async () => {
  const network = new InMemoryNetwork()
  const [eve, ann] = [openPage(network, 'eve'), openPage(network, 'ann')]
  await advanceTimeUntil(() => eve.room.peers.size === 1)
  const start = () => advanceTimeUntilSettled(eve.session.start({ ...zooOrSea, isSecret: true }, [ann.room.self]))
  await start()
  await advanceTimeUntil(() => phaseOn(ann) === 'voting')
  expect(await start()).toBe(false)
})

it('a chair cannot move a replica out of a secret vote after its own ballot is opened', async () => {
  const { eve, vote, pages } = await openVote('a', command => command.type === 'open' && command.voter === 'cleo')
  void vote.vote(0)
  await advanceTimeUntil(() => pages[0]!.session.vote!.result.counts[1] === 2)
  expect(await advanceTimeUntilSettled(eve.start(zooOrSea, [pages[0]!.room.self]))).toBe(false)
})

it('a vote closes after the grace period without a departed voter, however often the chair ends it', async () => {
  const { vote, pages } = await openVote('a')
  const cleo = pages.pop()!
  cleo.session.close()
  await cleo.room.leave()
  await advanceTimeUntilSettled(vote.end())
  await advanceTimeUntil(() => vote.phase === 'opening')
  await advanceTimeUntilSettled(vote.end())
  await vi.advanceTimersByTimeAsync(openingGracePeriodMs - 1000)
  expect(pages.map(phaseOn)).toEqual(['opening', 'opening'])
  await vi.advanceTimersByTimeAsync(3000)
  expect(pages.map(phaseOn)).toEqual(['closed', 'closed'])
  expect(checkResultFile(resultFileText(vote.record!))).toMatchObject({ type: 'genuine', result: { counts: [0, 2] } })
  const shown = JSON.stringify(renderResult(vote, english))
  expect(shown).toContain(
    english('Ballots that were not opened in time, and do not count: {count} of {ballots}.', { count: 1, ballots: 3 }),
  )
  expect(shown).toContain(
    english('The voting was ended early. Voters without a recorded ballot: {missing} of {voters}.', {
      missing: 1,
      voters: 4,
    }),
  )
})

it('ending the opening phase takes a committee quorum, not a majority of voters', () => {
  const keys = [...'abcdefghi'].map(id => createVoter(peerId(id), id))
  const voters = keys.map(({ voter }) => voter)
  const election = { ...zooOrSea, isSecret: true, chair: peerId('a'), startedMs: 0, voters }
  const signed = { election, acceptances: keys.map(own => acceptElection(election, own)) }
  const [box, committee] = [new BallotBox(signed), committeeOf(signed)]
  const by = new Map(keys.map(({ voter: { id }, secretKey }) => [id, new VoterCommands(box, id, secretKey)]))
  const phaseAfter = (replicaCount: number) => {
    const signers = voters.filter(({ id }) => !committee.slice(replicaCount).includes(id))
    const chair = by.get(election.chair)!
    const commands = [chair.vote(0), chair.end('voting'), ...signers.map(({ id }) => by.get(id)!.end('opening'))]
    return box.phaseOf(commands.reduce((state, command) => box.apply(state, command).state, box.initialState))
  }
  expect([phaseAfter(4), phaseAfter(5)]).toEqual(['opening', 'closed'])
})
