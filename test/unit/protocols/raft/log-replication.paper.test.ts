// Log replication (§5.3, §5.4.2): one server handles one event, and the test checks its state and effects.

import { describe, expect, it } from 'vitest'
import { encode } from '../../../../src/engine/core/codec.ts'
import { lastIndex } from '../../../../src/protocols/raft/log.ts'
import { logEntry } from '../../../../src/protocols/raft/schemas.ts'
import { append, command, entries, n1, n2, n3, n4, n5, RaftServerHarness } from './node-harness.ts'

const plainly = { preVote: false, checkQuorum: false }
const five = [n1, n2, n3, n4, n5]

describe('§5.3 log replication: the follower', () => {
  it('[log-matching] appends entries after a matching entry, saves them, and replies with its match index', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1) }, plainly)
    server.receive(n2, append({ term: 1, prevLogIndex: 2, prevLogTerm: 1, entries: entries(1, 1), round: 7 }))
    expect(server.terms).toEqual([1, 1, 1, 1])
    expect(lastIndex(server.saved!.log)).toBe(4)
    expect(server.sent('appendEntriesAccepted', n2)).toEqual([
      { type: 'appendEntriesAccepted', term: 1, round: 7, matchIndex: 4 },
    ])
  })

  it('[log-matching] rejects an append whose previous entry is missing, and reports where its log ends', () => {
    const server = new RaftServerHarness(n1, { log: entries(1) }, plainly)
    server.receive(n2, append({ term: 2, prevLogIndex: 4, prevLogTerm: 2, entries: entries(2) }))
    expect(server.terms).toEqual([1])
    expect(server.sent('appendEntriesRejected', n2)).toMatchObject([
      { prevLogIndex: 4, conflictTerm: null, conflictIndex: 2 },
    ])
  })

  it('[log-matching] rejects an append whose previous term conflicts, and reports where that term begins', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 2, 2, 2), term: 3 }, plainly)
    server.receive(n2, append({ term: 3, prevLogIndex: 4, prevLogTerm: 3, entries: entries(3) }))
    expect(server.terms).toEqual([1, 2, 2, 2])
    expect(server.sent('appendEntriesRejected', n2)).toMatchObject([
      { prevLogIndex: 4, conflictTerm: 2, conflictIndex: 2 },
    ])
  })

  it('[stale-responses-ignored] replies to a stale append with its current term, without confirming the heartbeat round', () => {
    const server = new RaftServerHarness(n1, { log: entries(1), term: 5 }, plainly)
    server.receive(n2, append({ term: 4, prevLogIndex: 1, prevLogTerm: 1, entries: [], round: 7 }))
    expect(server.sent('appendEntriesRejected', n2)).toMatchObject([{ term: 5, round: 0 }])
  })

  it('[truncate-only-conflicts] a delayed or duplicated append deletes nothing', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1, 1, 1) }, plainly)
    server.receive(n2, append({ term: 1, prevLogIndex: 1, prevLogTerm: 1, entries: entries(1) }))
    expect(server.terms).toEqual([1, 1, 1, 1])
    expect(server.saved, 'nothing changed').toBeUndefined()
    expect(server.sent('appendEntriesAccepted', n2)).toMatchObject([{ matchIndex: 2 }])
  })

  it('[truncate-only-conflicts] a conflicting entry is deleted with all entries after it', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1, 2, 2, 2) }, plainly)
    server.receive(n2, append({ term: 3, prevLogIndex: 1, prevLogTerm: 1, entries: entries(1, 3) }))
    expect(server.terms).toEqual([1, 1, 3])
    expect(server.sent('appendEntriesAccepted', n2)).toMatchObject([{ matchIndex: 3 }])
  })

  it('[state-machine-safety] committed entries are never deleted, even for a faulty leader', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1) }, plainly)
    server.receive(n2, append({ term: 1, prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 2 }))
    server.receive(n3, append({ term: 2, prevLogIndex: 0, entries: entries(2, 2) }))
    expect(server.terms).toEqual([1, 1])
    expect(server.effects.filter(({ type }) => type === 'send')).toEqual([])
  })

  it('[follower-commit] adopts the leader’s commit index up to the last verified entry', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1, 1) }, plainly)
    server.receive(n2, append({ term: 2, prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 3 }))
    expect(server.node.commitIndex).toBe(1)
    server.receive(n2, append({ term: 2, prevLogIndex: 1, prevLogTerm: 1, entries: entries(2, 2), leaderCommit: 2 }))
    expect(server.node.commitIndex).toBe(2)
  })

  it('[follower-commit] the commit index never decreases', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1) }, plainly)
    server.receive(n2, append({ term: 1, prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 2 }))
    server.receive(n2, append({ term: 1, prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 1 }))
    expect(server.node.commitIndex).toBe(2)
  })

  it('[log-matching] entries of a later term than the leader’s are ignored', () => {
    const server = new RaftServerHarness(n1, {}, plainly).receive(n2, append({ term: 1, entries: entries(5) }))
    expect(server.terms).toEqual([])
  })
})

describe('§5.3 log replication: the leader', () => {
  it('[leader-append-only] appends a command, saves it, and sends it with the index and term of the previous entry', () => {
    const server = new RaftServerHarness(n1, { term: 1 }, plainly).leadWith(n2, n3)
    server.request({
      type: 'propose',
      session: 1,
      sequenceNumber: 1,
      lowestOutstanding: 1,
      command: { type: 'add', by: 2 },
    })
    expect(server.terms).toEqual([2, 2])
    expect(lastIndex(server.saved!.log)).toBe(2)
    for (const to of [n2, n3])
      expect(server.sent('appendEntries', to)).toMatchObject([
        { prevLogIndex: 1, prevLogTerm: 2, leaderCommit: 1, term: 2 },
      ])
  })

  it('[majority-commit] commits an entry once a majority stores it, and sends the commit index with the next append', () => {
    const server = new RaftServerHarness(n1, { voters: five }, plainly).lead(n2, n3)
    server.acknowledge(n2)
    expect(server.node.commitIndex).toBe(0)
    server.acknowledge(n2)
    expect(server.node.commitIndex, 'two acknowledgements of one follower count once').toBe(0)
    server.acknowledge(n4)
    expect(server.node.commitIndex).toBe(1)
    expect(server.emitted('committed')).toEqual([{ type: 'committed', index: 1 }])
    server.fire('heartbeat')
    expect(server.sent('appendEntries', n5)).toMatchObject([{ leaderCommit: 1 }])
  })

  it('[majority-commit] a delayed acknowledgment does not decrease the match index', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    server.acknowledge(n2, 0)
    expect(server.leader.followers.get(n2)).toMatchObject({ matchIndex: 1, nextIndex: 2 })
  })

  it('[majority-commit] a delayed acknowledgment does not decrease the next index of a probe', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1) }, plainly).leadWith(n2)
    server.request({ type: 'openSession' })
    server.fire('heartbeat').acknowledge(n2, 3).fire('heartbeat')
    expect(server.leader.followers.get(n2)).toMatchObject({ state: { type: 'probe' }, matchIndex: 3, nextIndex: 4 })
    server.acknowledge(n2, 1)
    expect(server.leader.followers.get(n2)).toMatchObject({ state: { type: 'probe' }, matchIndex: 3, nextIndex: 4 })
    expect(server.fire('heartbeat').sent('appendEntries', n2)).toMatchObject([{ prevLogIndex: 3 }])
  })

  it('[majority-commit] an acknowledgment beyond the end of the log is ignored', () => {
    const server = new RaftServerHarness(n1, {}, plainly).lead(n2).acknowledge(n3, 99)
    expect(server.node.commitIndex).toBe(0)
    expect(server.leader.followers.get(n3)?.matchIndex).toBe(0)
  })

  it('[leader-append-only] a rejection makes the leader skip a whole term of the follower, and never change its own log', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1, 3, 3, 4) }, plainly).lead(n2)
    const rejected = { type: 'appendEntriesRejected', term: 5, round: 1, prevLogIndex: 5 } as const
    server.receive(n3, { ...rejected, conflictTerm: 2, conflictIndex: 3 })
    expect(server.sent('appendEntries', n3)).toMatchObject([
      { prevLogIndex: 2, prevLogTerm: 1, entries: entries(3, 3, 4, 5) },
    ])
    expect(server.terms).toEqual([1, 1, 3, 3, 4, 5])
  })

  it('[log-matching] if the leader has entries of the conflicting term, it continues after the last of them', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 2, 2, 4, 4) }, plainly).lead(n2)
    server.receive(n3, {
      type: 'appendEntriesRejected',
      term: 5,
      round: 1,
      prevLogIndex: 5,
      conflictTerm: 2,
      conflictIndex: 2,
    })
    expect(server.sent('appendEntries', n3)).toMatchObject([{ prevLogIndex: 3, prevLogTerm: 2 }])
  })

  it('[bounded-state] probes one append at a time, until the next heartbeat', () => {
    const server = new RaftServerHarness(n1, {}, plainly).lead(n2)
    server.request({ type: 'openSession' })
    expect(server.sent('appendEntries', n3)).toEqual([])
    server.fire('heartbeat')
    expect(server.sent('appendEntries', n3)).toMatchObject([{ prevLogIndex: 0, entries: [{ term: 1 }, { term: 1 }] }])
  })

  it('[bounded-state] stops probing an unresponsive follower until it answers a heartbeat', () => {
    const server = new RaftServerHarness(n1, { log: entries(1) }, plainly).lead(n2).fire('heartbeat')
    expect(server.fire('heartbeat').sent('appendEntries', n3)).toMatchObject([{ prevLogIndex: 0, entries: [] }])
    server.acknowledge(n3, 0)
    expect(server.fire('heartbeat').sent('appendEntries', n3)).toMatchObject([{ prevLogIndex: 1, entries: entries(2) }])
  })

  it('[log-matching] a heartbeat reply does not end a probe', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1, 1) }, plainly).lead(n2).fire('heartbeat')
    expect(server.acknowledge(n3, 0).sent('appendEntries', n3)).toEqual([])
    expect(server.leader.followers.get(n3)).toMatchObject({ state: { type: 'probe' }, nextIndex: 4 })
    server.acknowledge(n3, 3)
    expect(server.leader.followers.get(n3)).toMatchObject({ state: { type: 'replicate' }, matchIndex: 3 })
  })

  it('[bounded-state] does not repeat a probe with each read, which starts a heartbeat round', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    server.fire('heartbeat')
    expect(server.sent('appendEntries', n3)).toMatchObject([{ entries: [{ term: 1 }] }])
    server.acknowledge(n2)
    server.request({ type: 'read', query: { type: 'get' } })
    expect(server.sent('appendEntries', n3)).toMatchObject([{ entries: [] }])
  })

  it('[bounded-state] pipelines appends of limited size, up to the limit of entries in flight', () => {
    const limits = { ...plainly, entriesInFlightMax: 3, entriesPerAppendMax: 2 }
    const server = new RaftServerHarness(n1, {}, limits).leadWith(n2)
    for (let count = 0; count < 6; count++) server.request({ type: 'openSession' })
    expect(server.leader.followers.get(n2)).toMatchObject({ matchIndex: 1, nextIndex: 5 })
    server.acknowledge(n2, 4)
    expect(server.sent('appendEntries', n2).map(({ entries }) => entries.length)).toEqual([2, 1])
  })

  it('[progress] entries in flight are sent again if the follower answers a later heartbeat and acknowledges none', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    server.request({ type: 'openSession' })
    for (let interval = 0; interval < 3; interval++) {
      server.fire('heartbeat')
      expect(server.sent('appendEntries', n2), 'it may still arrive').toMatchObject([{ prevLogIndex: 1, entries: [] }])
    }
    server.acknowledge(n2, 1).fire('heartbeat')
    expect(server.sent('appendEntries', n2)).toMatchObject([{ prevLogIndex: 1, entries: [{ term: 1 }] }])
    server.acknowledge(n2).fire('heartbeat').fire('heartbeat')
    expect(server.sent('appendEntries', n2)).toMatchObject([{ prevLogIndex: 2, entries: [] }])
  })

  it('[progress] entries sent just before a heartbeat are not treated as lost', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2).fire('heartbeat')
    server.request({ type: 'openSession' })
    server.acknowledge(n2, 1).fire('heartbeat')
    expect(server.sent('appendEntries', n2)).toMatchObject([{ entries: [] }])
    server.acknowledge(n2, 1).fire('heartbeat')
    expect(server.sent('appendEntries', n2)).toMatchObject([{ prevLogIndex: 1, entries: [{ term: 1 }] }])
  })

  it('[log-matching] appends that arrive out of order are rejected, and sent again from where the follower’s log ends', () => {
    const leader = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    const follower = new RaftServerHarness(n2, { log: entries(1) }, plainly)
    leader.request({ type: 'openSession' })
    const [first] = leader.sent('appendEntries', n2)
    leader.request({ type: 'openSession' })
    const [second] = leader.sent('appendEntries', n2)
    const [rejection] = follower.receive(n1, second!).sent('appendEntriesRejected', n1)
    expect(follower.terms).toEqual([1])
    follower.receive(n1, first!)
    const [retry] = leader.receive(n2, rejection!).sent('appendEntries', n2)
    expect(retry).toMatchObject({ prevLogIndex: 1, entries: [{ term: 1 }, { term: 1 }] })
    expect(follower.receive(n1, retry!).terms).toEqual([1, 1, 1])
  })

  it('[bounded-state] an append contains as many entries as fit into the maximum size', () => {
    const entryBytes = encode(logEntry, entries(1)[0]!).length
    const server = new RaftServerHarness(n1, {}, { ...plainly, appendBytesMax: 5 * entryBytes }).lead(n2)
    for (let count = 0; count < 9; count++) server.request({ type: 'openSession' })
    server.fire('heartbeat')
    expect(server.sent('appendEntries', n3)[0]!.entries).toHaveLength(5)
  })

  it('[leader-append-only] a reply of an earlier term is ignored', () => {
    const server = new RaftServerHarness(n1, { term: 4 }, plainly).lead(n2)
    server.receive(n3, { type: 'appendEntriesAccepted', term: 4, round: 1, matchIndex: 1 })
    expect(server.node.commitIndex).toBe(0)
    expect(server.leader.confirmedRound).toBe(0)
  })

  it('[leader-append-only] a reply to a heartbeat round that was never started is ignored', () => {
    const server = new RaftServerHarness(n1, {}, plainly).lead(n2)
    const { round, confirmedRound } = server.leader
    const reply = { type: 'appendEntriesAccepted', term: 1, matchIndex: 1 } as const
    server.receive(n3, { ...reply, round: round + 1 })
    expect([server.node.commitIndex, server.leader.confirmedRound]).toEqual([0, confirmedRound])
    expect(server.receive(n3, { ...reply, round }).node.commitIndex).toBe(1)
  })

  it('[progress] a leader steps down on a reply of a higher term, and the outcome of pending commands is unknown', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    const requestId = server.request({ type: 'openSession' })
    server.receive(n3, {
      type: 'appendEntriesRejected',
      term: 7,
      round: 1,
      prevLogIndex: 0,
      conflictTerm: null,
      conflictIndex: 1,
    })
    expect(server.node).toMatchObject({ term: 7, role: { type: 'follower' } })
    expect(server.outcome(requestId)).toBe('abandon leadership was lost')
    expect(server.isSet('minElectionTimeout')).toBe(true)
  })
})

describe('§5.3 figure 7: a new leader of term 8 and followers with missing and extra entries', () => {
  const leaders = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]
  it.each([
    { name: 'a', terms: [1, 1, 1, 4, 4, 5, 5, 6, 6] },
    { name: 'b', terms: [1, 1, 1, 4] },
    { name: 'c', terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6] },
    { name: 'd', terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7] },
    { name: 'e', terms: [1, 1, 1, 4, 4, 4, 4] },
    { name: 'f', terms: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3] },
  ])('[log-matching] follower ($name) ends with the leader’s log', ({ terms }) => {
    const leader = new RaftServerHarness(n1, { log: entries(...leaders), term: 7 }, plainly).lead(n3)
    const follower = new RaftServerHarness(n2, { log: entries(...terms), term: 7 }, plainly)
    let message = leader.sent('appendEntries', n2)[0]
    for (let rounds = 0; message !== undefined && rounds < 10; rounds++) {
      follower.receive(n1, message)
      const reply = follower.sent('appendEntriesAccepted', n1)[0] ?? follower.sent('appendEntriesRejected', n1)[0]!
      message = leader.receive(n2, reply).sent('appendEntries', n2)[0]
    }
    expect(follower.terms).toEqual([...leaders, 8])
    expect(leader.leader.followers.get(n2)?.matchIndex).toBe(11)
  })
})

describe('§5.4.2 committing entries of earlier terms', () => {
  it('[current-term-commit] figure 8: an entry of term 2 stored by a majority is not committed in term 4', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 2), term: 3, voters: five }, plainly).lead(n2, n3)
    server.acknowledge(n2, 2).acknowledge(n3, 2)
    expect(server.node.commitIndex, 'figure 8 (c): it may still be overwritten, as in (d)').toBe(0)
    server.acknowledge(n2, 3).acknowledge(n3, 3)
    expect(server.node.commitIndex, 'figure 8 (e): with an entry of term 4 it cannot').toBe(3)
  })

  it('[state-machine-safety] committing an entry commits and applies all entries before it, in order', () => {
    const log = [
      { term: 1, content: { type: 'openSession' } as const },
      { term: 1, content: command(1, 1, 5) },
    ]
    const server = new RaftServerHarness(n1, { log }, plainly).lead(n2).acknowledge(n2)
    expect(server.node.commitIndex).toBe(3)
    expect(server.node.machine).toBe(5)
    expect(server.node.sessions).toMatchObject([
      { id: 1, lastUsedIndex: 2, responses: [{ sequenceNumber: 1, response: 5 }] },
    ])
  })
})
