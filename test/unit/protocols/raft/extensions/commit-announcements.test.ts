// A leader can tell its followers about a commit without waiting for the next heartbeat.

import { expect, test } from 'vitest'
import { noSession } from '../../../../../src/protocols/raft/schemas.ts'
import { n1, n2, n3, RaftServerHarness } from '../node-harness.ts'

const proposal = {
  type: 'propose',
  session: noSession,
  sequenceNumber: 0,
  lowestOutstanding: 0,
  command: { type: 'add', by: 1 },
} as const

const announcedTo = (leader: RaftServerHarness) =>
  [n2, n3].map(peer => leader.sent('appendEntries', peer).map(({ leaderCommit }) => leaderCommit))

test('each follower hears of a commit once, as soon as it has the entry', () => {
  const leader = new RaftServerHarness(n1, null, { announcesCommits: true }).leadWith(n2, n3)
  leader.request(proposal)
  expect(announcedTo(leader.acknowledge(n2))).toEqual([[2], []])
  expect(announcedTo(leader.acknowledge(n3))).toEqual([[], [2]])
  expect(announcedTo(leader.acknowledge(n3))).toEqual([[], []])
})

test('by default, followers wait for the next heartbeat', () => {
  const leader = new RaftServerHarness(n1, null).leadWith(n2, n3)
  leader.request(proposal)
  expect(announcedTo(leader.acknowledge(n2))).toEqual([[], []])
})

test('an only voter announces the commit right behind the entry', () => {
  const leader = new RaftServerHarness(n1, null, { announcesCommits: true, initialVoters: [n1] }).lead()
  leader.request({ type: 'reconfigure', voters: [n1], learners: [n2] })
  leader.acknowledge(n2).request(proposal)
  expect(announcedTo(leader)).toEqual([[2, 3], []])
})
