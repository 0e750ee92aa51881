// Guarantee: verifiable vote results. One faulty primary out of four replicas cannot keep a result from being certified.

import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import { createSigner } from '../../../src/protocols/pbft/server/signatures.ts'
import { signRequest } from '../../../src/protocols/shared/byzantine-replicas/signed-requests.ts'
import { type VoteChannel, voteChannelName, voteChannelSchemas } from '../../../src/services/voting/messages.ts'
import { agreementSignatures } from '../../../src/services/voting/result-certificate.ts'
import { voteNews } from '../../../src/services/voting/vote-records.ts'
import { VoteReplica } from '../../../src/services/voting/vote-replica.ts'
import { VoteSession } from '../../../src/services/voting/vote-session.ts'
import { join } from '../../unit/network/room/in-memory-rooms.ts'
import { advanceTimeUntil } from '../../unit/network/simulated-time.ts'

useVotingPages()

import {
  countsOn,
  openPage,
  phaseOn,
  shareVerifications,
  useVotingPages,
  type VotingPage,
  zooOrSea,
} from '../../unit/services/voting/in-memory-votes.ts'

beforeEach(shareVerifications)

afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
})

it('a vote closes even if its primary drives one replica out of the view and does not sign the last state', async () => {
  vi.useFakeTimers()
  const network = new InMemoryNetwork()
  const room = join(network, peerId('a')) // the lowest id is the first primary
  const channel: VoteChannel = room.channel(voteChannelName(''), voteChannelSchemas)
  let isSigning = true
  const send = channel.send.bind(channel)
  channel.send = async (to, sent) => {
    const isOrdering = sent.type === 'agreement' && ['prePrepare', 'commit'].includes(sent.message.type)
    if (isSigning || isOrdering) await send(to, sent)
  }
  const records = room.records(voteChannelName(''), voteNews)
  records.publish = () => {} // or Eve would give away the certificate that only she can complete
  vi.spyOn(room, 'records').mockReturnValue(records as never)
  vi.spyOn(room, 'channel').mockReturnValue(channel as never)
  const eve = new VoteSession(room, { question: '', changed: () => {} })
  onTestFinished(() => eve.close())
  const pages = ['ann', 'ben', 'cleo'].map(name => openPage(network, name))
  const [ann, ben, cleo] = pages as [VotingPage, VotingPage, VotingPage]
  await vi.advanceTimersByTimeAsync(100)
  await ann.session.start(zooOrSea, [...ann.room.peers.keys()])
  await advanceTimeUntil(() => eve.vote !== null)

  // Only Cleo waits for this request, which Eve ignores when it is passed on.
  const { election, id: electionId, ownVoter } = eve.vote!
  const signer = createSigner(agreementSignatures(election, ownVoter!.secretKey))
  const command = { type: 'open', voter: room.self, opening: { choice: 0, salt: new Uint8Array() } }
  const request = signRequest(signer, room.self, { sequenceNumber: 100, lowestOutstanding: 0, command })
  const { receive } = VoteReplica.prototype
  vi.spyOn(VoteReplica.prototype, 'receive').mockImplementation(function (this: VoteReplica, from, message) {
    const isPassedOn = message.type === 'request' && message.request.sequenceNumber === 100 && from !== room.self
    if (!isPassedOn) receive.call(this, from, message)
  })
  await send(cleo.room.self, { type: 'agreement', electionId, message: { type: 'request', request } })
  await vi.advanceTimersByTimeAsync(4000)

  for (const { vote } of [eve, ben.session, cleo.session]) void vote!.vote(0)
  await advanceTimeUntil(() => countsOn(ann)?.[0] === 3)
  isSigning = false
  void ann.session.vote!.vote(1)
  await vi.advanceTimersByTimeAsync(3000)
  expect(phaseOn(ann)).toBe('voting')
  await vi.advanceTimersByTimeAsync(30_000)
  expect(pages.map(phaseOn)).toEqual(['closed', 'closed', 'closed'])
  expect(countsOn(ann)).toEqual([3, 1])
})
