// Pre-vote, disruptive servers, check-quorum and leadership transfer (thesis §3.10, §4.2.3, §6.2, §9.6) on one server.

import { describe, expect, it } from 'vitest'
import { append, entries, n1, n2, n3, n4, n5, RaftServerHarness, withConfiguration } from '../node-harness.ts'

const five = [n1, n2, n3, n4, n5]
const preBallot = (term: number, lastLogIndex = 0, lastLogTerm = 0) =>
  ({ type: 'requestPreVote', term, lastLogIndex, lastLogTerm }) as const
const ballot = (term: number, isLeadershipTransfer = false) =>
  ({ type: 'requestVote', term, lastLogIndex: 9, lastLogTerm: 9, isLeadershipTransfer }) as const

describe('thesis §9.6 pre-vote', () => {
  it('[leader-stickiness] requesting pre-votes changes neither term nor vote', () => {
    const server = new RaftServerHarness(n1, { term: 4, voters: five }).fire('electionTimeout')
    expect(server.node).toMatchObject({ term: 4, votedFor: null, role: { type: 'preCandidate' } })
    expect(server.saved).toBeUndefined()
    expect(server.sent('requestPreVote')).toHaveLength(4)
    expect(server.sent('requestPreVote', n2)).toMatchObject([{ term: 5 }])
  })

  it('[election-safety] a majority of pre-votes starts an election', () => {
    const server = new RaftServerHarness(n1, { term: 4, voters: five }).fire('electionTimeout')
    server.receive(n2, { type: 'preVote', term: 5, voteGranted: true })
    expect(server.node.role.type).toBe('preCandidate')
    server.receive(n3, { type: 'preVote', term: 5, voteGranted: true })
    expect(server.node).toMatchObject({ term: 5, votedFor: n1, role: { type: 'candidate' } })
    expect(server.sent('requestVote')).toHaveLength(4)
  })

  it('[leader-stickiness] granting a pre-vote changes neither term nor vote nor timer', () => {
    const server = new RaftServerHarness(n1, { term: 4 }).receive(n2, preBallot(5))
    expect(server.effects).toEqual([{ type: 'send', to: n2, message: { type: 'preVote', term: 5, voteGranted: true } }])
    server.receive(n3, preBallot(5))
    expect(server.sent('preVote', n3), 'several servers may receive a pre-vote').toMatchObject([{ voteGranted: true }])
  })

  it('[leader-stickiness] a follower that hears from its leader grants no pre-vote until the minimum election timeout', () => {
    const server = new RaftServerHarness(n1, { term: 4 }).receive(n2, append({ term: 4 })).receive(n3, preBallot(7))
    expect(server.sent('preVote', n3)).toEqual([{ type: 'preVote', term: 4, voteGranted: false }])
    server.fire('minElectionTimeout').receive(n3, preBallot(7))
    expect(server.sent('preVote', n3)).toEqual([{ type: 'preVote', term: 7, voteGranted: true }])
  })

  it('[leader-stickiness] a leader grants no pre-vote', () => {
    const server = new RaftServerHarness(n1, {}).leadWith(n2).receive(n3, preBallot(7, 9, 9))
    expect(server.sent('preVote', n3)).toEqual([{ type: 'preVote', term: 1, voteGranted: false }])
    expect(server.node.role.type).toBe('leader')
  })

  it('[leader-completeness] a server whose log is behind receives no pre-vote', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 2) }).receive(n2, preBallot(3, 5, 1))
    expect(server.sent('preVote', n2)).toMatchObject([{ voteGranted: false }])
  })

  it('[progress] a denied pre-vote contains the higher term, which the requester adopts', () => {
    const server = new RaftServerHarness(n1, { term: 4 })
      .fire('electionTimeout')
      .receive(n2, { type: 'preVote', term: 8, voteGranted: false })
    expect(server.node).toMatchObject({ term: 8, role: { type: 'follower' } })
  })

  it('[election-safety] pre-votes for an earlier term do not count', () => {
    const server = new RaftServerHarness(n1, { term: 4 })
      .fire('electionTimeout')
      .receive(n2, { type: 'preVote', term: 4, voteGranted: true })
    expect(server.node.role.type).toBe('preCandidate')
  })
})

describe('thesis §4.2.3 disruptive servers', () => {
  it('[leader-stickiness] a follower that hears from its leader ignores vote requests of a higher term', () => {
    const server = new RaftServerHarness(n1, { term: 4 }).receive(n2, append({ term: 4 })).receive(n3, ballot(9))
    expect(server.effects).toEqual([])
    expect(server.node.term).toBe(4)
  })

  it('[leader-stickiness] a late reply that raises the term of a follower does not end this protection', () => {
    const server = new RaftServerHarness(n1, { term: 4 }).receive(n2, append({ term: 4 }))
    server.receive(n3, { type: 'preVote', term: 8, voteGranted: false })
    expect(server.node.term).toBe(8)
    expect(server.receive(n3, ballot(9)).effects, 'the leader may still hold its lease').toEqual([])
    expect(server.fire('minElectionTimeout').receive(n3, ballot(9)).sent('vote', n3)).toMatchObject([
      { voteGranted: true },
    ])
  })

  it('[leader-stickiness] vote requests of a leadership transfer are not ignored', () => {
    const server = new RaftServerHarness(n1, { term: 4 }).receive(n2, append({ term: 4 })).receive(n3, ballot(9, true))
    expect(server.sent('vote', n3)).toEqual([{ type: 'vote', term: 9, voteGranted: true }])
  })

  it('[leader-stickiness] a follower that hears from its leader grants no vote in the leader’s term', () => {
    const server = new RaftServerHarness(n1, { term: 4 }).receive(n2, append({ term: 4 })).receive(n3, ballot(4))
    expect(server.effects).toEqual([])
    expect(server.node.votedFor).toBeNull()
  })
})

describe('thesis §6.2, §9.6 check-quorum, and rejoining from a higher term', () => {
  it('[check-quorum] a leader without replies from a quorum since the last check steps down', () => {
    const server = new RaftServerHarness(n1, { voters: five }).leadWith(n2, n3)
    server.fire('checkQuorum')
    expect(server.node.role.type, 'a quorum replied').toBe('leader')
    server.fire('heartbeat').acknowledge(n2)
    server.fire('checkQuorum')
    expect(server.node).toMatchObject({ term: 1, role: { type: 'follower', leader: null } })
    expect(server.emitted('steppedDown')).toEqual([{ type: 'steppedDown', term: 1 }])
    expect(server.isSet('minElectionTimeout')).toBe(true)
  })

  it('[check-quorum] in a cluster of five, replies from two followers and the leader are a quorum', () => {
    const server = new RaftServerHarness(n1, { voters: five }).leadWith(n2, n3).fire('checkQuorum')
    server.fire('heartbeat').acknowledge(n4).acknowledge(n5).fire('checkQuorum')
    expect(server.node.role.type).toBe('leader')
  })

  it('[progress] a server in a higher term makes the leader step down, and rejoins the cluster', () => {
    const stranded = new RaftServerHarness(n3, { term: 9 })
    const leader = new RaftServerHarness(n1, { term: 4 }).leadWith(n2).fire('heartbeat')
    stranded.receive(n1, leader.sent('appendEntries', n3)[0]!)
    expect(stranded.node.term).toBe(9)
    leader.receive(n3, stranded.sent('appendEntriesRejected', n1)[0]!)
    expect(leader.node).toMatchObject({ term: 9, role: { type: 'follower' } })
    leader.fire('minElectionTimeout').fire('electionTimeout')
    leader
      .receive(n2, { type: 'preVote', term: 10, voteGranted: true })
      .receive(n2, { type: 'vote', term: 10, voteGranted: true })
    stranded.receive(n1, leader.sent('appendEntries', n3)[0]!)
    expect(stranded.node).toMatchObject({ term: 10, role: { type: 'follower', leader: n1 } })
  })
})

describe('thesis §3.10 leadership transfer', () => {
  it('[transfer-target-current] a leader sends TimeoutNow once the transferee has the entire log', () => {
    const server = new RaftServerHarness(n1, {}).leadWith(n2)
    server.request({ type: 'transferLeadership', to: n3 })
    expect(server.sent('timeoutNow'), 'n3 lacks the no-op').toEqual([])
    expect(server.isSet('transferTimeout')).toBe(true)
    server.acknowledge(n3)
    expect(server.sent('timeoutNow', n3)).toEqual([{ type: 'timeoutNow', term: 1 }])
  })

  it.each([{ type: 'openSession' }, { type: 'reconfigure', voters: [n1, n2], learners: [] }] as const)(
    '[transfer-target-current] a leader refuses $type during a leadership transfer',
    request => {
      const server = new RaftServerHarness(n1, {}).leadWith(n2)
      server.request({ type: 'transferLeadership', to: n3 })
      expect(server.outcome(server.request(request))).toBe('refuse a leadership transfer is in progress')
    },
  )

  it('[leader-stickiness] the transferee starts an election immediately, without pre-vote, and marks it as a transfer', () => {
    const server = new RaftServerHarness(n2, { term: 1 })
      .receive(n1, append({ term: 1 }))
      .receive(n1, { type: 'timeoutNow', term: 1 })
    expect(server.node).toMatchObject({ term: 2, votedFor: n2, role: { type: 'candidate' } })
    expect(server.sent('requestVote', n3)).toMatchObject([{ term: 2, isLeadershipTransfer: true }])
  })

  it('[transfer-target-current] the transfer is completed once the transferee is a candidate', () => {
    const server = new RaftServerHarness(n1, {}).leadWith(n2)
    const requestId = server.request({ type: 'transferLeadership', to: n2 })
    server.receive(n2, { type: 'requestVote', term: 2, lastLogIndex: 1, lastLogTerm: 1, isLeadershipTransfer: true })
    expect(server.outcome(requestId)).toBe('answer undefined')
    expect(server.sent('vote', n2)).toEqual([{ type: 'vote', term: 2, voteGranted: true }])
  })

  it('[progress] after an election timeout the leader aborts the transfer', () => {
    const server = new RaftServerHarness(n1, {}).leadWith(n2)
    const requestId = server.request({ type: 'transferLeadership', to: n3 })
    expect(server.fire('transferTimeout').outcome(requestId), 'no TimeoutNow was sent').toBe(
      'refuse the transferee did not take over in time',
    )
    expect(server.outcome(server.request({ type: 'openSession' }))).toBeNull()
  })

  it('[transfer-target-current] after TimeoutNow was sent, the outcome of an aborted transfer is unknown', () => {
    const server = new RaftServerHarness(n1, {}).leadWith(n2)
    const requestId = server.request({ type: 'transferLeadership', to: n2 })
    expect(server.fire('transferTimeout').outcome(requestId)).toBe('abandon the transferee did not take over in time')
  })

  it('[transfer-target-current] a transfer is refused during a membership change, even one started by an earlier leader', () => {
    const changing = new RaftServerHarness(n1, {}, { preVote: false }).leadWith(n2)
    changing.request({ type: 'reconfigure', voters: [n1, n2], learners: [] })
    const joint = { incoming: [n1, n2], outgoing: [n1, n2, n3], learners: [] }
    const elected = new RaftServerHarness(n1, { log: [withConfiguration(1, joint)] }, { preVote: false }).lead(n2)
    for (const server of [changing, elected])
      expect(server.outcome(server.request({ type: 'transferLeadership', to: n3 }))).toBe(
        'refuse a membership change is in progress',
      )
  })

  it.each([n1, n4])(
    '[transfer-target-current] a transfer to the leader itself or to a non-voter is refused: %s',
    to => {
      const server = new RaftServerHarness(n1, { learners: [n4] }).leadWith(n2)
      expect(server.outcome(server.request({ type: 'transferLeadership', to }))).toBe(
        'refuse the transferee must be another voter',
      )
    },
  )

  it('[leader-stickiness] a TimeoutNow of an earlier term is ignored', () => {
    const server = new RaftServerHarness(n2, { term: 5 }).receive(n1, { type: 'timeoutNow', term: 4 })
    expect(server.node).toMatchObject({ term: 5, role: { type: 'follower' } })
    expect(server.effects).toEqual([])
  })
})
