// Client interaction (§8; thesis §6): one server handles one event, and the test checks its state and effects.

import { describe, expect, it } from 'vitest'
import { durableBytesMax, encode } from '../../../../../src/engine/core/codec.ts'
import type { RequestId } from '../../../../../src/engine/core/ids.ts'
import { wireValue } from '../../../../../src/engine/core/wire-value.ts'
import { options } from '../../../../../src/protocols/raft/options.ts'
import { noSession } from '../../../../../src/protocols/raft/schemas.ts'
import { responseBytesPerClientMax } from '../../../../../src/protocols/shared/replicated-logs/exactly-once.ts'
import { append, durable, n1, n2, n3, RaftServerHarness, sumMachine } from '../node-harness.ts'

const plainly = { preVote: false, checkQuorum: false }
const add = (session: number, sequenceNumber: number, lowestOutstanding = sequenceNumber) =>
  ({ type: 'propose', session, sequenceNumber, lowestOutstanding, command: { type: 'add', by: 1 } }) as const
const get = { type: 'read', query: { type: 'get' } } as const

/** A leader of term 1 with one client session, whose id is 2. */
function leaderWithSession(options = {}): RaftServerHarness {
  const server = new RaftServerHarness(n1, {}, { ...plainly, ...options }).leadWith(n2)
  server.request({ type: 'openSession' })
  return server.acknowledge(n2)
}

/** The outcome of a request once its entry is committed. */
function committed(server: RaftServerHarness, request: () => RequestId): string | null {
  const requestId = request()
  return server.outcome(requestId) ?? server.acknowledge(n2).outcome(requestId)
}

describe('§8, thesis §6.3 client sessions', () => {
  it('[exactly-once] a session id is the index of its entry, and is returned once that entry is committed', () => {
    const server = new RaftServerHarness(n1, {}, plainly).leadWith(n2)
    const requestId = server.request({ type: 'openSession' })
    expect(server.outcome(requestId)).toBeNull()
    expect(server.acknowledge(n2).outcome(requestId)).toBe('answer 2')
  })

  it('[exactly-once] a retried command is applied once and answered twice', () => {
    const server = leaderWithSession()
    expect(committed(server, () => server.request(add(2, 1)))).toBe('answer 1')
    expect(committed(server, () => server.request(add(2, 1)))).toBe('answer 1')
    expect(committed(server, () => server.request(add(2, 2)))).toBe('answer 2')
    expect(server.node.machine).toBe(2)
  })

  it('[exactly-once] two pending commands of a session may be applied in any order', () => {
    const server = leaderWithSession()
    expect(committed(server, () => server.request(add(2, 6, 5)))).toBe('answer 1')
    expect(committed(server, () => server.request(add(2, 5, 5)))).toBe('answer 2')
    expect(committed(server, () => server.request(add(2, 6, 5)))).toBe('answer 1')
  })

  it('a command without a session is applied each time, and opens no session', () => {
    const server = leaderWithSession()
    expect(committed(server, () => server.request(add(noSession, 1)))).toBe('answer 1')
    expect(committed(server, () => server.request(add(noSession, 1)))).toBe('answer 2')
    expect(server.node.sessions.map(({ id }) => id)).toEqual([2])
  })

  it('[exactly-once] a command of an unknown session is refused, and opens no session', () => {
    const server = leaderWithSession()
    expect(committed(server, () => server.request(add(77, 1)))).toBe('refuse unknown session')
    expect(server.node.machine).toBe(0)
    expect(server.node.sessions.map(({ id }) => id)).toEqual([2])
  })

  it('[exactly-once] an answer that the client acknowledged is discarded, and a delayed copy of its command has no effect', () => {
    const server = leaderWithSession()
    committed(server, () => server.request(add(2, 1)))
    committed(server, () => server.request(add(2, 2)))
    expect(server.node.sessions).toMatchObject([{ id: 2, responses: [{ sequenceNumber: 2, response: 2 }] }])
    expect(committed(server, () => server.request(add(2, 1)))).toBe('abandon the answer is no longer cached')
    expect(server.node.machine).toBe(2)
  })

  it('[bounded-state] a client’s commands are refused once it has too many unacknowledged responses', () => {
    const server = leaderWithSession({ responsesPerSessionMax: 2 })
    committed(server, () => server.request(add(2, 1, 1)))
    committed(server, () => server.request(add(2, 2, 1)))
    expect(committed(server, () => server.request(add(2, 3, 1)))).toBe('refuse too many unacknowledged answers')
    expect(server.node.machine).toBe(2)
  })

  it('[bounded-state] a command is refused without effect if unacknowledged responses would exceed the size limit', () => {
    const apply = (state: number) => ({ state: state + 1, response: new Uint8Array(40_000) })
    const server = leaderWithSession({ machine: { ...sumMachine, apply } })
    expect(committed(server, () => server.request(add(2, 1, 1)))).toMatch('answer')
    expect(committed(server, () => server.request(add(2, 2, 1)))).toBe('refuse too many unacknowledged answers')
    expect(server.node.machine).toBe(1)
    expect(committed(server, () => server.request(add(2, 2, 2)))).toMatch('answer')
  })

  it('[bounded-state] the largest log and the largest sessions fit into the durable state', () => {
    const { sessionsMax, snapshotThreshold, entriesUncommittedMax, entryBytesMax } = options.defaultOptions
    const logBytes = (2 * snapshotThreshold + entriesUncommittedMax) * entryBytesMax
    expect(logBytes + sessionsMax * responseBytesPerClientMax).toBeLessThan(0.9 * durableBytesMax)
  })

  it('[bounded-state] above the limit the least recently used session expires', () => {
    const server = leaderWithSession({ sessionsMax: 2 })
    committed(server, () => server.request({ type: 'openSession' }))
    committed(server, () => server.request(add(2, 1)))
    committed(server, () => server.request({ type: 'openSession' }))
    expect(server.node.sessions.map(({ id }) => id)).toEqual([2, 5])
  })

  it.each([
    {
      description: 'of an unknown type',
      command: { type: 'burn' },
      outcome: /^refuse command\.type: expected add or get/,
    },
    {
      description: 'with an invalid field',
      command: { type: 'add', by: 'x' },
      outcome: /^refuse command\.add\.by: expected int/,
    },
  ])(
    '[state-machine-safety] a command $description is refused, and not appended to the log',
    ({ command, outcome }) => {
      const server = leaderWithSession()
      const requestId = server.request({
        type: 'propose',
        session: 2,
        sequenceNumber: 1,
        lowestOutstanding: 1,
        command,
      })
      expect(server.outcome(requestId)).toMatch(outcome)
      expect(server.lastIndex).toBe(2)
    },
  )

  it('[state-machine-safety] an invalid command from a faulty leader changes nothing', () => {
    const command = { type: 'command', session: 1, sequenceNumber: 1, lowestOutstanding: 0, command: null } as const
    const log = [
      { term: 1, content: { type: 'openSession' } as const },
      { term: 1, content: command },
    ]
    const server = new RaftServerHarness(n1, { log }, plainly).lead(n2).acknowledge(n2)
    expect(server.node.commitIndex).toBe(3)
    expect(server.node.machine).toBe(0)
  })

  it('an error in the code of the state machine stops the server', () => {
    const apply = (): never => {
      throw new TypeError('no such field')
    }
    const server = leaderWithSession({ machine: { ...sumMachine, apply } })
    expect(() => committed(server, () => server.request(add(2, 1)))).toThrow('no such field')
  })

  it('[bounded-state] a leader refuses commands above the limit of uncommitted entries', () => {
    const server = new RaftServerHarness(n1, {}, { ...plainly, entriesUncommittedMax: 2 }).leadWith(n2)
    server.request({ type: 'openSession' })
    server.request({ type: 'openSession' })
    expect(server.outcome(server.request({ type: 'openSession' }))).toBe('refuse too many uncommitted entries')
    server.acknowledge(n2)
    expect(server.outcome(server.request({ type: 'openSession' }))).toBeNull()
  })

  it('[bounded-state] a command is refused if its encoding is longer than the limit', () => {
    const { length } = encode(wireValue, add(2, 1).command)
    const outcomeWithLimit = (entryBytesMax: number) => {
      const server = leaderWithSession({ entryBytesMax })
      return committed(server, () => server.request(add(2, 1)))
    }
    expect(outcomeWithLimit(length)).toBe('answer 1')
    expect(outcomeWithLimit(length - 1)).toBe('refuse the command is too large')
  })

  it('[linearizability] only the leader accepts commands, and a follower reports its current leader', () => {
    const server = new RaftServerHarness(n1, {}, plainly).receive(n3, append({ term: 1 }))
    expect(server.outcome(server.request(add(2, 1)))).toBe('refuse not the leader')
    expect(server.outcome(server.request({ type: 'getLeader' }))).toBe('answer n3')
    server.fire('minElectionTimeout')
    expect(server.outcome(server.request({ type: 'getLeader' }))).toBe('answer null')
  })

  it('[exactly-once] when leadership is lost, the outcome of pending commands is unknown', () => {
    const server = leaderWithSession()
    const requestId = server.request(add(2, 1))
    expect(server.receive(n3, append({ term: 2 })).outcome(requestId)).toBe('abandon leadership was lost')
  })
})

describe('§8, thesis §6.4 linearizable reads without log entries', () => {
  it('[linearizability] a leader answers a read once a quorum replied to a heartbeat sent after the request', () => {
    const server = leaderWithSession()
    const before = server.leader.round
    const requestId = server.request(get)
    expect(server.outcome(requestId)).toBeNull()
    expect(server.sent('appendEntries', n3)).toMatchObject([{ round: before + 1 }])
    const reply = { type: 'appendEntriesAccepted', term: 1, matchIndex: 2 } as const
    expect(
      server.receive(n2, { ...reply, round: before }).outcome(requestId),
      'an older round does not confirm the read',
    ).toBeNull()
    expect(server.receive(n2, { ...reply, round: before + 1 }).outcome(requestId)).toBe('answer 0')
    expect(server.lastIndex, 'a read appends no entry').toBe(2)
  })

  it('[linearizability] a rejected AppendEntries confirms leadership like an accepted one', () => {
    const server = leaderWithSession()
    const requestId = server.request(get)
    const { round } = server.leader
    server.receive(n3, {
      type: 'appendEntriesRejected',
      term: 1,
      round,
      prevLogIndex: 2,
      conflictTerm: null,
      conflictIndex: 1,
    })
    expect(server.outcome(requestId)).toBe('answer 0')
  })

  it('[linearizability] a new leader answers no read before it has committed an entry of its term', () => {
    const server = new RaftServerHarness(n1, { term: 1 }, plainly).lead(n2)
    server.acknowledge(n2, 0)
    const requestId = server.request(get)
    server.acknowledge(n2, 0)
    expect(server.outcome(requestId)).toBeNull()
    expect(server.acknowledge(n2).outcome(requestId)).toBe('answer 0')
  })

  it('[linearizability] reads that arrive during a heartbeat round share the next one', () => {
    const server = leaderWithSession()
    const first = server.request(get)
    const second = server.request(get)
    expect(server.sent('appendEntries'), 'no separate round').toEqual([])
    server.acknowledge(n2)
    expect([server.outcome(first), server.outcome(second)]).toEqual(['answer 0', null])
    expect(server.acknowledge(n2).outcome(second)).toBe('answer 0')
  })

  it('[linearizability] a follower requests a read index from its leader, and answers once it has applied the log up to it', () => {
    const server = new RaftServerHarness(n1, {}, plainly).receive(n2, append({ term: 1 }))
    const requestId = server.request(get)
    const [asked] = server.sent('requestReadIndex', n2)
    server.receive(n2, { type: 'readIndex', requestId: asked!.requestId, index: 1 })
    expect(server.outcome(requestId)).toBeNull()
    server.receive(n2, append({ term: 1, entries: [{ term: 1, content: { type: 'noOp' } }], leaderCommit: 1 }))
    expect(server.outcome(requestId)).toBe('answer 0')
  })

  it('[linearizability] a leader sends the read index after a heartbeat round, as for its own reads', () => {
    const server = leaderWithSession().receive(n3, { type: 'requestReadIndex', requestId: 4 })
    expect(server.sent('readIndex')).toEqual([])
    server.acknowledge(n2)
    expect(server.sent('readIndex', n3)).toEqual([{ type: 'readIndex', requestId: 4, index: 2 }])
  })

  it('[linearizability] a follower without a leader refuses reads', () => {
    const server = new RaftServerHarness(n1, {}, plainly)
    expect(server.outcome(server.request(get))).toBe('refuse not the leader')
    const requestId = server.receive(n2, append({ term: 1 })).request(get)
    expect(server.fire('minElectionTimeout').outcome(requestId)).toBe('refuse leadership was lost')
  })

  it('a follower refuses a read whose read index is lost, after an election timeout', () => {
    const server = new RaftServerHarness(n1, {}, plainly).receive(n2, append({ term: 1 }))
    const requestId = server.request(get)
    const timer = { type: 'readTimeout', requestId } as const
    expect(server.effects).toContainEqual({ type: 'set', timer, delayMs: 300 })
    expect(server.fireTimer(timer).outcome(requestId)).toBe('refuse the leader did not confirm the read in time')
    expect(server.receive(n2, { type: 'readIndex', requestId, index: 0 }).effects).toEqual([])
  })

  it('[linearizability] a read index for an earlier read does not answer a later one, even after losing and finding the leader', () => {
    const server = new RaftServerHarness(n1, {}, plainly).receive(n2, append({ term: 1 }))
    server.request(get)
    const [early] = server.sent('requestReadIndex', n2)
    server.fire('minElectionTimeout').receive(n2, append({ term: 1 }))
    const requestId = server.request(get)
    server.receive(n2, { type: 'readIndex', requestId: early!.requestId, index: 0 })
    expect(server.outcome(requestId)).toBeNull()
  })

  it('[linearizability] a read index from before a crash does not answer a later read', () => {
    const server = new RaftServerHarness(n1, {}, plainly).receive(n2, append({ term: 1 }))
    server.request(get)
    const [early] = server.sent('requestReadIndex', n2)
    server.restart(durable({ term: 1 })).receive(n2, append({ term: 1 }))
    const requestId = server.request(get)
    server.receive(n2, { type: 'readIndex', requestId: early!.requestId, index: 0 })
    expect(server.outcome(requestId)).toBeNull()
  })

  it('[linearizability] a read request with a command that is not a query is refused', () => {
    const server = leaderWithSession()
    expect(server.outcome(server.request({ type: 'read', query: { type: 'add', by: 1 } }))).toBe('refuse not a query')
  })

  it('[bounded-state] pending reads are limited, at leaders and followers', () => {
    const limits = { ...plainly, pendingReadsMax: 1 }
    const follower = new RaftServerHarness(n1, {}, limits).receive(n2, append({ term: 1 }))
    for (const server of [leaderWithSession(limits), follower]) {
      server.request(get)
      expect(server.outcome(server.request(get))).toBe('refuse too many pending reads')
    }
  })
})

describe('thesis §6.4.1 leases', () => {
  const lease = {
    readMode: 'lease',
    checkQuorum: true,
    electionTimeoutMs: [100, 200],
    clockDriftPerMille: 100,
  } as const

  /** A leader whose last confirmed heartbeat was sent at 1000. */
  function leaseHolder(): RaftServerHarness {
    const server = leaderWithSession(lease)
    server.now = 1000
    server.fire('heartbeat')
    server.now = 1050
    return server.acknowledge(n2)
  }

  it('[linearizability] a lease starts when a confirmed heartbeat was sent, and is shortened by the maximum clock drift', () => {
    const server = leaseHolder()
    server.now = 1089
    expect(server.outcome(server.request(get))).toBe('answer 0')
    server.now = 1090
    const requestId = server.request(get)
    expect(server.outcome(requestId), 'a heartbeat round is needed').toBeNull()
    expect(server.acknowledge(n2).outcome(requestId)).toBe('answer 0')
  })

  it('[linearizability] a clock that is set back ends the lease', () => {
    const server = leaseHolder()
    server.now = 999
    expect(server.outcome(server.request(get))).toBeNull()
  })

  it('[linearizability] a leadership transfer ends the lease for the rest of the term', () => {
    const server = leaseHolder()
    server.request({ type: 'transferLeadership', to: n2 })
    expect(server.sent('timeoutNow', n2)).toHaveLength(1)
    expect(server.outcome(server.request(get))).toBeNull()
    server.fire('transferTimeout').fire('heartbeat').acknowledge(n2)
    expect(server.outcome(server.request(get))).toBeNull()
  })

  it('[linearizability] a restarted server ignores vote requests, since a leader may still hold a lease', () => {
    const server = new RaftServerHarness(n1, null, lease).receive(n2, append({ term: 1 }))
    server.restart(server.saved!)
    const ballot = {
      type: 'requestVote',
      term: 2,
      lastLogIndex: 9,
      lastLogTerm: 1,
      isLeadershipTransfer: false,
    } as const
    expect(server.receive(n3, ballot).effects).toEqual([])
    expect(server.fire('minElectionTimeout').receive(n3, ballot).sent('vote', n3)).toMatchObject([
      { voteGranted: true },
    ])
  })
})
