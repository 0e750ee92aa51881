// Terms and elections (§5.1, §5.2, §5.4.1): one server handles one event, and the test checks its state and effects.

import { describe, expect, it } from 'vitest'
import { record } from '../../../../src/engine/core/schema.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { lastIndex } from '../../../../src/protocols/raft/log.ts'
import { schema, termMax } from '../../../../src/protocols/raft/schemas.ts'
import { append, entries, n1, n2, n3, n4, n5, RaftServerHarness } from './node-harness.ts'

const plainly = { preVote: false, checkQuorum: false }
const five = [n1, n2, n3, n4, n5]

const ballot = (term: number, lastLogIndex = 0, lastLogTerm = 0) =>
  ({ type: 'requestVote', term, lastLogIndex, lastLogTerm, isLeadershipTransfer: false }) as const

describe('§5.1 terms', () => {
  it('[monotonic-terms] a server starts as a follower in term 0 and waits for a leader', () => {
    const server = new RaftServerHarness(n1, null, plainly)
    expect(server.node.role.type).toBe('follower')
    expect(server.node.term).toBe(0)
    expect(server.isSet('minElectionTimeout')).toBe(true)
  })

  it.each(['follower', 'candidate', 'leader'] as const)('[monotonic-terms] a %s adopts a higher term', role => {
    const server = new RaftServerHarness(n1, { term: 3 }, plainly)
    if (role !== 'follower') server.fire('electionTimeout')
    if (role === 'leader') server.receive(n2, { type: 'vote', term: 4, voteGranted: true })
    expect(server.node.role.type).toBe(role)
    server.receive(n3, ballot(9))
    expect(server.node.term).toBe(9)
    expect(server.node.role.type).toBe('follower')
    expect(server.saved?.term).toBe(9)
  })

  it('[monotonic-terms] an AppendEntries of an earlier term is rejected with the current term', () => {
    const server = new RaftServerHarness(n1, { term: 5 }, plainly)
    server.receive(n2, append({ term: 4, entries: entries(4) }))
    expect(server.sent('appendEntriesRejected', n2)).toMatchObject([{ term: 5 }])
    expect(server.terms).toEqual([])
    expect(server.isSet('minElectionTimeout'), 'an earlier term does not reset the timer').toBe(false)
  })

  it('[monotonic-terms] a vote of an earlier term is not counted', () => {
    const server = new RaftServerHarness(n1, { term: 5 }, plainly).fire('electionTimeout')
    server.receive(n2, { type: 'vote', term: 5, voteGranted: true })
    expect(server.node.role.type).toBe('candidate')
  })

  it('[monotonic-terms] a candidate adopts the higher term of a denied vote', () => {
    const server = new RaftServerHarness(n1, { term: 5 }, plainly).fire('electionTimeout')
    server.receive(n2, { type: 'vote', term: 9, voteGranted: false })
    expect(server.node.role.type).toBe('follower')
    expect(server.saved).toMatchObject({ term: 9, votedFor: null })
  })

  it('[monotonic-terms] a term above the limit is ignored', () => {
    const server = new RaftServerHarness(n1, { term: 5 }, plainly)
    server.receive(n2, ballot(Number.MAX_SAFE_INTEGER)).receive(n2, append({ term: Number.MAX_SAFE_INTEGER }))
    expect(server.node.term).toBe(5)
  })
  const messagesWithTerm = Object.entries(schema.messages).filter(([, fields]) => 'term' in fields)
  it.each(messagesWithTerm)(
    '[monotonic-terms] a term above the limit in %s is ignored and wins no vote',
    (type, fields) => {
      const server = new RaftServerHarness(n1, { term: 5 }, plainly)
      const refusal = 'voteGranted' in fields ? { voteGranted: false } : {}
      server.receive(n2, {
        ...record(fields).sample(new SeededRandom(1)),
        ...refusal,
        type,
        term: termMax + 1,
      } as never)
      expect(server.node.term).toBe(5)
      expect([...server.sent('preVote'), ...server.sent('vote')].filter(({ voteGranted }) => voteGranted)).toEqual([])
    },
  )
})

describe('§5.2 leader election', () => {
  it('[one-vote-per-term] after an election timeout a server increments its term, votes for itself, saves both and requests votes', () => {
    const server = new RaftServerHarness(n1, { term: 1, voters: five }, plainly).fire('electionTimeout')
    expect(server.node).toMatchObject({ term: 2, votedFor: n1, role: { type: 'candidate' } })
    expect(server.saved).toMatchObject({ term: 2, votedFor: n1 })
    expect(server.sent('requestVote')).toHaveLength(4)
    expect(server.isSet('minElectionTimeout'), 'starting an election resets the timer').toBe(true)
  })

  it('[election-safety] three of five votes elect a leader, two do not', () => {
    const server = new RaftServerHarness(n1, { voters: five }, plainly).fire('electionTimeout')
    server.receive(n2, { type: 'vote', term: 1, voteGranted: true })
    server.receive(n2, { type: 'vote', term: 1, voteGranted: true })
    server.receive(n3, { type: 'vote', term: 1, voteGranted: false })
    expect(server.node.role.type).toBe('candidate')
    server.receive(n4, { type: 'vote', term: 1, voteGranted: true })
    expect(server.node.role.type).toBe('leader')
  })

  it('[election-safety] a new leader immediately replicates a no-op entry of its term (§8)', () => {
    const server = new RaftServerHarness(n1, { term: 4, log: entries(2, 4) }, plainly).lead(n2)
    expect(server.emitted('becameLeader')).toEqual([{ type: 'becameLeader', term: 5 }])
    expect(server.terms).toEqual([2, 4, 5])
    for (const to of [n2, n3])
      expect(server.sent('appendEntries', to)).toMatchObject([
        { term: 5, prevLogIndex: 2, prevLogTerm: 4, entries: entries(5) },
      ])
    expect(lastIndex(server.saved!.log)).toBe(3)
  })

  it('[election-safety] a single server elects itself', () => {
    const server = new RaftServerHarness(n1, { voters: [n1] }).fire('electionTimeout')
    expect(server.node.role.type).toBe('leader')
    expect(server.node.commitIndex).toBe(1)
  })

  it('[one-vote-per-term] one vote per term: a second candidate is denied, and the first may repeat its request', () => {
    const server = new RaftServerHarness(n1, { term: 1 }, plainly).receive(n2, ballot(2))
    expect(server.sent('vote', n2)).toEqual([{ type: 'vote', term: 2, voteGranted: true }])
    expect(server.saved).toMatchObject({ term: 2, votedFor: n2 })
    expect(server.isSet('minElectionTimeout'), 'granting resets the timer').toBe(true)
    server.receive(n3, ballot(2))
    expect(server.sent('vote', n3)).toEqual([{ type: 'vote', term: 2, voteGranted: false }])
    expect(server.isSet('minElectionTimeout'), 'refusing does not').toBe(false)
    server.receive(n2, ballot(2))
    expect(server.sent('vote', n2)).toEqual([{ type: 'vote', term: 2, voteGranted: true }])
  })

  it('[one-vote-per-term] a server restores its vote after a crash', () => {
    const server = new RaftServerHarness(n1, { term: 1 }, plainly).receive(n2, ballot(2))
    server.restart(server.saved!).fire('minElectionTimeout').receive(n3, ballot(2))
    expect(server.sent('vote', n3)).toEqual([{ type: 'vote', term: 2, voteGranted: false }])
  })

  it('[election-safety] a candidate becomes a follower when it hears from a leader of its term', () => {
    const server = new RaftServerHarness(n1, {}, plainly).fire('electionTimeout').receive(n2, append({ term: 1 }))
    expect(server.node).toMatchObject({ term: 1, role: { type: 'follower', leader: n2 } })
  })

  it('[election-safety] a leader ignores an AppendEntries of its own term from another server', () => {
    const server = new RaftServerHarness(n1, {}, plainly)
      .lead(n2)
      .receive(n3, append({ term: 1, entries: entries(1, 1) }))
    expect(server.node.role.type).toBe('leader')
    expect(server.effects).toEqual([])
  })

  it('[split-vote] a split vote ends with a new election in a higher term', () => {
    const server = new RaftServerHarness(n1, { voters: [n1, n2, n3, n4] }, plainly).fire('electionTimeout')
    server.receive(n2, { type: 'vote', term: 1, voteGranted: true })
    server.receive(n3, { type: 'vote', term: 1, voteGranted: false })
    server.receive(n4, { type: 'vote', term: 1, voteGranted: false })
    expect(server.node.role.type).toBe('candidate')
    server.fire('minElectionTimeout').fire('electionTimeout')
    expect(server.node).toMatchObject({ term: 2, votedFor: n1 })
  })

  it('[progress] each election timeout is a new random value from the whole range', () => {
    const server = new RaftServerHarness(n1, {}, { ...plainly, electionTimeoutMs: [300, 305] })
    const drawn = new Set<number>()
    for (let round = 0; round < 100; round++) {
      server.fire('electionTimeout')
      expect(server.effects).toContainEqual({ type: 'set', timer: { type: 'minElectionTimeout' }, delayMs: 300 })
      server.fire('minElectionTimeout')
      for (const effect of server.effects)
        if (effect.type === 'set' && effect.timer.type === 'electionTimeout') drawn.add(effect.delayMs)
    }
    expect([...drawn].sort()).toEqual([0, 1, 2, 3, 4, 5])
  })

  it('[progress] a heartbeat restarts the election timeout', () => {
    const server = new RaftServerHarness(n1, {}, plainly).receive(n2, append({ term: 1 }))
    expect(server.effects).toContainEqual({ type: 'cancel', timer: { type: 'electionTimeout' } })
    expect(server.isSet('minElectionTimeout')).toBe(true)
  })
})

describe('§5.4.1 election restriction', () => {
  it.each([
    { description: 'an earlier last term', lastLogIndex: 9, lastLogTerm: 2, voteGranted: false },
    { description: 'the same last term but a shorter log', lastLogIndex: 2, lastLogTerm: 3, voteGranted: false },
    { description: 'an equal log', lastLogIndex: 3, lastLogTerm: 3, voteGranted: true },
    { description: 'a longer log', lastLogIndex: 4, lastLogTerm: 3, voteGranted: true },
    { description: 'a later last term in a shorter log', lastLogIndex: 1, lastLogTerm: 4, voteGranted: true },
  ])(
    '[leader-completeness] a candidate with $description: granted $voteGranted',
    ({ lastLogIndex, lastLogTerm, voteGranted }) => {
      const server = new RaftServerHarness(n1, { term: 5, log: entries(1, 2, 3) }, plainly)
      server.receive(n2, ballot(6, lastLogIndex, lastLogTerm))
      expect(server.sent('vote', n2)).toEqual([{ type: 'vote', term: 6, voteGranted }])
      expect(server.node.votedFor).toBe(voteGranted ? n2 : null)
    },
  )

  it('[leader-completeness] a compacted log is compared by its snapshot’s last index and term', () => {
    const server = new RaftServerHarness(n1, { snapshot: { index: 8, term: 3 } }, plainly).receive(n2, ballot(4, 7, 3))
    expect(server.sent('vote', n2)).toEqual([{ type: 'vote', term: 4, voteGranted: false }])
  })
})
