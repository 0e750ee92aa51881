// A member that speaks the voting protocol under a test's control. It has no replica.

import { expect, vi } from 'vitest'
import { peerId } from '../../src/engine/core/ids.ts'
import type { InMemoryNetwork } from '../../src/network/discovery/in-memory.ts'
import { acceptElection, createVoter, type SignedElection } from '../../src/services/voting/election.ts'
import { voteChannelName, voteChannelSchemas } from '../../src/services/voting/messages.ts'
import { voteNews } from '../../src/services/voting/vote-records.ts'
import { join } from '../unit/network/room/in-memory-rooms.ts'
import { type VotingPage, zooOrSea } from '../unit/services/voting/in-memory-votes.ts'

/** Needs fake timers. */
export function joinAsChair(network: InMemoryNetwork, name: string, question = '') {
  const own = createVoter(peerId(name), name)
  const room = join(network, own.voter.id)
  const channel = room.channel(voteChannelName(question), voteChannelSchemas)
  const records = room.records(voteChannelName(question), voteNews)
  const invite = async ({ room }: VotingPage) => {
    const response = await channel.request(room.self, { type: 'invite' })
    return response.type === 'invited' ? response.voter : expect.unreachable()
  }
  const collectSignatures = async (pages: readonly VotingPage[], draft = zooOrSea): Promise<SignedElection> => {
    await vi.advanceTimersByTimeAsync(1) // gives each roll its own start time
    const voters = [own.voter, ...(await Promise.all(pages.map(invite)))]
    const election = { ...draft, chair: own.voter.id, startedMs: Date.now(), voters }
    const acceptances = [acceptElection(election, own)]
    for (const { room } of pages) {
      const response = await channel.request(room.self, { type: 'sign', election })
      acceptances.push(response.type === 'signed' ? response.acceptance : expect.unreachable())
    }
    return { election, acceptances }
  }
  const announce = async (signed: SignedElection | null) => {
    records.publish({ signed, states: [] })
    await vi.advanceTimersByTimeAsync(100)
  }
  return { own, room, channel, records, invite, collectSignatures, announce }
}
