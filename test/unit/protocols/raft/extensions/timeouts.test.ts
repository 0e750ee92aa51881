// Election timeouts that adapt to the network, staggered candidates, and an only voter's immediate election.

import { expect, test } from 'vitest'
import { append, n1, n2, n3, RaftServerHarness } from '../node-harness.ts'

const setTimeoutRequest = { type: 'setElectionTimeout', electionTimeoutMs: [2000, 4000] } as const

const delayOf = ({ effects }: RaftServerHarness, type: string) =>
  effects.flatMap(effect => (effect.type === 'set' && effect.timer.type === type ? [effect.delayMs] : [])).at(-1)

test('a new election timeout leaves running timers alone, and applies to later ones', () => {
  const server = new RaftServerHarness(n1, null)
  server.request(setTimeoutRequest)
  expect(server.effects.map(({ type }) => type)).toEqual(['respond'])
  expect(delayOf(server.receive(n2, append({ term: 1 })), 'minElectionTimeout')).toBe(2000)
  expect(delayOf(server.lead(n2), 'checkQuorum')).toBe(4000)
})

test('a server that grants leases refuses to change its election timeout', () => {
  const server = new RaftServerHarness(n1, null, { readMode: 'lease' })
  expect(server.outcome(server.request(setTimeoutRequest))).toBe('refuse leases require a fixed election timeout')
})

test.each([
  [true, [400, 600, 800]],
  [false, [400, 400, 400]],
])('with staggersCandidates: %s, three candidates retry after at least %j ms', (staggersCandidates, delaysMs) => {
  const options = { staggersCandidates, preVote: false, electionTimeoutMs: [400, 800] } as const
  const candidates = [n1, n2, n3].map(id => new RaftServerHarness(id, null, options).lead())
  expect(candidates.map(server => delayOf(server, 'minElectionTimeout'))).toEqual(delaysMs)
})

test.each([
  [true, [n1], 'leader'],
  [true, [n2], 'follower'],
  [true, [n1, n2], 'follower'],
  [false, [n1], 'follower'],
])(
  'with electsOnlyVoterAtOnce: %s and the voters %j, n1 starts as a %s',
  (electsOnlyVoterAtOnce, initialVoters, role) => {
    expect(new RaftServerHarness(n1, null, { electsOnlyVoterAtOnce, initialVoters }).node.role.type).toBe(role)
  },
)
