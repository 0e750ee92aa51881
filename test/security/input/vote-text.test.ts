// Guarantee: invalid input is rejected. Invisible characters can neither split an option's votes nor hide a voter.

import { beforeEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import { createVoter, isPossibleElection } from '../../../src/services/voting/election.ts'
import { advanceTimeUntil, advanceTimeUntilSettled } from '../../unit/network/simulated-time.ts'
import { openPage, useVotingPages, zooOrSea } from '../../unit/services/voting/in-memory-votes.ts'

useVotingPages()

const { voter } = createVoter(peerId('eve'), 'Eve')
const election = { ...zooOrSea, chair: voter.id, startedMs: 1, voters: [voter] }

beforeEach(() => void vi.useFakeTimers())

it.each([
  ['a zero-width space', 'Un ca\u200bfé'],
  ['a soft hyphen', 'Un ca\u00adfé'],
  ['a variation selector', 'Un café\ufe0f'],
  ['a Hangul filler', 'Un café\u3164'],
  ['a blank Braille pattern', 'Un\u2800café'],
  ['a second space', 'Un \u200d café'],
  ['a no-break space', 'Un\u00a0café'],
  ['a combining accent', 'Un cafe\u034f\u0301'],
])('options that differ only by %s are rejected', (_, copy) => {
  expect(isPossibleElection({ ...election, options: ['Un café', copy] })).toBe(false)
})

it('an invisible question, option or name is rejected', () => {
  const name = '\u200b \u3164'
  for (const part of [{ question: name }, { options: ['Zoo', name] }, { voters: [{ ...voter, name }] }])
    expect(isPossibleElection({ ...election, ...part })).toBe(false)
})

it('a chair deduplicates look-alike options, but keeps the joiners that emoji and Persian need', async () => {
  const { session } = openPage(new InMemoryNetwork(), 'ann')
  const options = ['Zoo', '👩\u200d🔬', 'می\u200cروم', 'x²', 'x2']
  await session.start({ ...zooOrSea, options: [...options, 'Zoo\u200b', '\u200b'] }, [])
  expect(session.vote?.election.options).toEqual(options)
})

it('members with look-alike or invisible names get an ID suffix', async () => {
  const network = new InMemoryNetwork()
  const { room, session } = openPage(network, 'ann')
  openPage(network, 'eve').room.setName('a\u200bnn')
  openPage(network, 'fay').room.setName('\u200b')
  await advanceTimeUntil(() => [...room.peers.values()].filter(({ name }) => name.includes('\u200b')).length === 2)
  await advanceTimeUntilSettled(session.start(zooOrSea, [...room.peers.keys()]))
  expect(session.vote!.voters.map(({ name }) => name)).toEqual(['ann ann', 'a\u200bnn eve', '\u200b fay'])
})

it('a chair is told that no vote has begun if only one option remains', async () => {
  const { session } = openPage(new InMemoryNetwork(), 'ann')
  expect(await session.start({ ...zooOrSea, options: ['Zoo', 'Zoo\u200b'] }, [])).toBe(false)
})
