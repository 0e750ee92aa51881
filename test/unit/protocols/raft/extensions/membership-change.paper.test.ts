// Membership changes (§6; thesis §4): one server handles one event, and the test checks its state and effects.

import { describe, expect, it } from 'vitest'
import { encode } from '../../../../../src/engine/core/codec.ts'
import type { PeerId } from '../../../../../src/engine/core/ids.ts'
import { entryAt } from '../../../../../src/protocols/raft/log.ts'
import { membershipConfiguration } from '../../../../../src/protocols/raft/schemas.ts'
import { append, entries, n1, n2, n3, n4, n5, n6, RaftServerHarness, withConfiguration } from '../node-harness.ts'

const plainly = { preVote: false, checkQuorum: false }

const settled = (...incoming: readonly PeerId[]) => ({ incoming, outgoing: [], learners: [] })
const reconfigure = (...voters: readonly PeerId[]) => ({ type: 'reconfigure', voters, learners: [] }) as const

describe('§6 joint consensus', () => {
  it('[joint-consensus] a change without new servers appends the joint configuration immediately', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    server.request(reconfigure(n1, n2))
    expect(server.node.configuration).toEqual({ incoming: [n1, n2], outgoing: [n1, n2, n3], learners: [] })
    expect(server.emitted('configurationChanged')).toHaveLength(1)
    expect(entryAt(server.node.log, 2).content.type).toBe('configuration')
  })

  it('[read-freshness] in a joint configuration, a read also waits for a majority of the old voters', () => {
    const server = new RaftServerHarness(n1, { voters: [n1, n2, n3, n4, n5] }, plainly).leadWith(n2, n3)
    server.request(reconfigure(n1, n2))
    const requestId = server.request({ type: 'read', query: { type: 'get' } })
    expect(server.acknowledge(n2, 1).outcome(requestId)).toBeNull()
    expect(server.acknowledge(n3, 1).outcome(requestId)).toBe('answer 0')
  })

  it('[joint-consensus] after committing C_old,new the leader appends C_new, and answers once that is committed', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    const requestId = server.request(reconfigure(n1, n2))
    server.acknowledge(n2)
    expect(server.node.configuration).toEqual(settled(n1, n2))
    expect(server.outcome(requestId)).toBeNull()
    server.acknowledge(n2)
    expect(server.outcome(requestId)).toBe('answer undefined')
  })

  it('[joint-consensus] a leader elected during a membership change completes it', () => {
    const joint = { incoming: [n1, n2], outgoing: [n1, n2, n3], learners: [] }
    const server = new RaftServerHarness(n1, { log: [withConfiguration(1, joint)] }, plainly).lead(n2)
    server.acknowledge(n2)
    expect(server.node.commitIndex).toBe(2)
    expect(server.node.configuration).toEqual(settled(n1, n2))
  })

  it('[majority-commit] in a joint configuration, elections and commits need a majority of both configurations', () => {
    const joint = { incoming: [n1, n4, n5], outgoing: [n1, n2, n3], learners: [] }
    const server = new RaftServerHarness(n1, { log: [withConfiguration(1, joint)] }, plainly).fire('electionTimeout')
    server.receive(n4, { type: 'vote', term: 2, voteGranted: true })
    expect(server.node.role.type, 'a majority of the new configuration alone elects no leader').toBe('candidate')
    server.receive(n2, { type: 'vote', term: 2, voteGranted: true })
    expect(server.node.role.type).toBe('leader')
    server.acknowledge(n4).acknowledge(n5)
    expect(server.node.commitIndex, 'a majority of the new configuration alone commits nothing').toBe(0)
    server.acknowledge(n2, 2)
    expect(server.node.commitIndex).toBe(2)
  })

  it('[latest-configuration] a server uses a configuration as soon as it is in its log', () => {
    const server = new RaftServerHarness(n1, {}, plainly)
    server.receive(n2, append({ term: 1, entries: [withConfiguration(1, settled(n1, n2, n3, n4))] }))
    expect(server.node.configuration).toEqual(settled(n1, n2, n3, n4))
    expect(server.node.commitIndex).toBe(0)
    expect(server.fire('minElectionTimeout').fire('electionTimeout').sent('requestVote', n4)).toHaveLength(1)
  })

  it('[latest-configuration] a server reverts to the previous configuration when the latest one is deleted', () => {
    const server = new RaftServerHarness(n1, { log: [withConfiguration(1, settled(n1, n2, n4))] }, plainly)
    server.receive(n3, append({ term: 2, entries: entries(2) }))
    expect(server.node.configuration).toEqual(settled(n1, n2, n3))
    expect(server.node.configurationIndex).toBe(0)
  })

  it('[latest-configuration] a restarted server uses the latest configuration in its log', () => {
    const server = new RaftServerHarness(n1, { log: [withConfiguration(1, settled(n1, n2)), ...entries(1)] }, plainly)
    expect(server.node).toMatchObject({ configuration: settled(n1, n2), configurationIndex: 1 })
  })

  it('[one-change-at-a-time] a second membership change is refused while one is in progress', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    server.request(reconfigure(n1, n2))
    expect(server.outcome(server.request(reconfigure(n1, n3)))).toBe('refuse a membership change is in progress')
  })

  it('[one-change-at-a-time] a new leader refuses a change until it has committed the one that an earlier leader started', () => {
    const joint = { incoming: [n1, n2], outgoing: [n1, n2, n3], learners: [] }
    const server = new RaftServerHarness(n1, { log: [withConfiguration(1, joint)] }, plainly).leadWith(n2)
    expect(server.node).toMatchObject({ commitIndex: 2, configurationIndex: 3 })
    expect(server.outcome(server.request(reconfigure(n1, n3)))).toBe('refuse a membership change is in progress')
    server.acknowledge(n2)
    expect(server.outcome(server.request(reconfigure(n1, n3)))).toBeNull()
    expect(server.node.configuration).toEqual(settled(n1, n2))
  })

  it('[one-change-at-a-time] a leader refuses membership changes until it has committed an entry of its term (thesis §4.1, corrected 2015)', () => {
    const server = new RaftServerHarness(n1, {}, plainly).lead(n2)
    expect(server.outcome(server.request(reconfigure(n1, n2)))).toBe('refuse no entry of this term is committed yet')
  })

  it('[joint-consensus] a configuration without voters is refused', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    expect(server.outcome(server.request(reconfigure()))).toBe('refuse a configuration needs at least one voter')
  })

  it('[bounded-state] a configuration is refused if the encoding of the joint one is longer than the limit for commands', () => {
    const { length } = encode(membershipConfiguration, { incoming: [n1, n2], outgoing: [n1, n2, n3], learners: [] })
    const outcomeWithLimit = (entryBytesMax: number) => {
      const server = new RaftServerHarness(n1, {}, { ...plainly, entryBytesMax }).leadWith(n2)
      return server.outcome(server.request(reconfigure(n1, n2)))
    }
    expect(outcomeWithLimit(length)).toBeNull()
    expect(outcomeWithLimit(length - 1)).toBe('refuse too many members')
  })

  it('[majority-commit] a leader outside the new configuration does not count itself, and steps down once it is committed', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2, n3)
    const requestId = server.request(reconfigure(n2, n3))
    server.acknowledge(n2)
    expect(server.node.commitIndex, 'n1 and n2 do not contain a majority of n2 and n3').toBe(1)
    server.acknowledge(n3)
    expect(server.node.configuration).toEqual(settled(n2, n3))
    server.acknowledge(n2)
    expect(server.node.role.type, 'it stays leader until the new configuration is committed').toBe('leader')
    server.acknowledge(n3)
    expect(server.outcome(requestId)).toBe('answer undefined')
    expect(server.node.role.type).toBe('follower')
    expect(server.sent('appendEntries', n2).at(-1), 'the last heartbeat contains the commit index').toMatchObject({
      leaderCommit: 3,
    })
  })

  it('[progress] a server that is not yet a member never starts an election', () => {
    const server = new RaftServerHarness(n6, {}, plainly)
    expect(server.isSet('electionTimeout')).toBe(false)
    server.fire('electionTimeout')
    expect(server.node).toMatchObject({ term: 0, role: { type: 'follower' } })
    expect(server.effects).toEqual([])
  })

  it('a learner starts no election after a restart, although it does not know that its configuration is committed', () => {
    const log = [withConfiguration(1, { ...settled(n1, n2, n3), learners: [n4] })]
    expect(new RaftServerHarness(n4, { log }, plainly).fire('minElectionTimeout').isSet('electionTimeout')).toBe(false)
  })

  it('[progress] a server outside its latest configuration starts elections until that is committed (thesis §4.2.2)', () => {
    const log = [withConfiguration(1, settled(n2, n3))]
    const server = new RaftServerHarness(n1, { log }, plainly).fire('electionTimeout')
    expect(server.sent('requestVote')).toHaveLength(2)
    server.receive(n2, { type: 'vote', term: 2, voteGranted: true })
    expect(server.node.role.type, 'its own vote does not count').toBe('candidate')
    server.receive(n3, { type: 'vote', term: 2, voteGranted: true })
    expect(server.node.role.type).toBe('leader')
    server.acknowledge(n2).acknowledge(n3)
    expect(server.node).toMatchObject({ commitIndex: 2, role: { type: 'follower' } })
    expect(server.fire('minElectionTimeout').isSet('electionTimeout')).toBe(false)
  })

  it('[leader-completeness] a voter grants votes to candidates outside its own configuration (thesis §4.1)', () => {
    const server = new RaftServerHarness(n1, {}, plainly)
    server.receive(n6, { type: 'requestVote', term: 1, lastLogIndex: 0, lastLogTerm: 0, isLeadershipTransfer: false })
    expect(server.sent('vote', n6)).toEqual([{ type: 'vote', term: 1, voteGranted: true }])
    server.receive(n6, { type: 'requestPreVote', term: 2, lastLogIndex: 0, lastLogTerm: 0 })
    expect(server.sent('preVote', n6)).toEqual([{ type: 'preVote', term: 2, voteGranted: true }])
  })
})

describe('thesis §4.2 learners and new servers', () => {
  it('[majority-commit] a learner receives the log and does not count for commits', () => {
    const server = new RaftServerHarness(n1, { learners: [n4, n5] }, plainly).lead(n2)
    expect(server.sent('appendEntries', n4)).toHaveLength(1)
    server.acknowledge(n4).acknowledge(n5)
    expect(server.node.commitIndex).toBe(0)
    server.acknowledge(n3)
    expect(server.node.commitIndex).toBe(1)
  })

  it('[joint-consensus] learners change without a joint configuration, since the voters stay the same', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    server.request({ type: 'reconfigure', voters: [n1, n2, n3], learners: [n4, n4, n2] })
    expect(server.node.configuration).toEqual({ incoming: [n1, n2, n3], outgoing: [], learners: [n4] })
    expect(server.sent('appendEntries', n4), 'the learner receives the log').toHaveLength(1)
  })

  it('[progress] a new server catches up before it becomes a voter (thesis §4.2.1)', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    server.request(reconfigure(n1, n2, n3, n4))
    expect(server.node.configuration).toEqual(settled(n1, n2, n3))
    expect(server.sent('appendEntries', n4)).toHaveLength(1)
    expect(server.isSet('catchUpTimeout')).toBe(true)
    server.acknowledge(n4)
    expect(server.node.configuration).toEqual({ incoming: [n1, n2, n3, n4], outgoing: [n1, n2, n3], learners: [] })
  })

  it('[progress] a catch-up round that took too long is followed by another one', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    server.request(reconfigure(n1, n2, n3, n4))
    server.request({ type: 'openSession' })
    server.fire('catchUpTimeout').acknowledge(n4, 1)
    expect(server.node.configuration).toEqual(settled(n1, n2, n3))
    server.acknowledge(n4, 2)
    expect(server.node.configuration.incoming).toEqual([n1, n2, n3, n4])
  })

  it('[progress] a new server’s first catch-up round has no time limit as long as it responds', () => {
    const server = new RaftServerHarness(n1, {}, { ...plainly, catchUpRoundsMax: 3 }).leadWith(n2)
    const requestId = server.request(reconfigure(n1, n2, n3, n4))
    for (let timeout = 0; timeout < 9; timeout++) server.fire('heartbeat').acknowledge(n4, 0).fire('catchUpTimeout')
    expect(server.outcome(requestId)).toBeNull()
    server.acknowledge(n4, 1).acknowledge(n4, 1)
    expect(server.node.configuration.incoming).toEqual([n1, n2, n3, n4])
  })

  it('[progress] a change is aborted, without any log entry, if a new server does not catch up', () => {
    const server = new RaftServerHarness(n1, {}, { ...plainly, catchUpRoundsMax: 3 }).leadWith(n2)
    const requestId = server.request(reconfigure(n1, n2, n3, n4))
    server.fire('catchUpTimeout').fire('catchUpTimeout')
    expect(server.outcome(requestId)).toBeNull()
    server.fire('catchUpTimeout')
    expect(server.outcome(requestId)).toBe('refuse the new servers did not catch up')
    expect(server.node.configuration).toEqual(settled(n1, n2, n3))
    expect(server.fire('heartbeat').sent('appendEntries', n4)).toEqual([])
    expect(server.outcome(server.request(reconfigure(n1, n2)))).toBeNull()
  })

  it('[one-change-at-a-time] when leadership is lost, a change is refused if it is not in the log yet, and unknown otherwise', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    const catching = server.request(reconfigure(n1, n2, n3, n4))
    server.receive(n3, append({ term: 9 }))
    expect(server.outcome(catching)).toBe('refuse leadership was lost')
    const other = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    const entered = other.request(reconfigure(n1, n2))
    other.receive(n3, append({ term: 9 }))
    expect(other.outcome(entered)).toBe('abandon leadership was lost')
  })
})
