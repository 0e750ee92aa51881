// Checks that a leader answers a read on its own only while a lease is valid.

import { expect, test } from 'vitest'
import { entries, n1, n2, RaftServerHarness } from '../node-harness.ts'

const read = { type: 'read', query: { type: 'get' } } as const

/** A leader whose last heartbeat was just confirmed. */
function confirmedLeader(options: ConstructorParameters<typeof RaftServerHarness>[2]): RaftServerHarness {
  const server = new RaftServerHarness(n1, {}, options).leadWith(n2)
  server.now = 100
  return server.fire('heartbeat').acknowledge(n2)
}

test('[linearizability] a confirmed heartbeat gives a lease only in lease mode, and only with check-quorum (thesis §6.4.1)', () => {
  const outcomeWith = (options: Parameters<typeof confirmedLeader>[0]) => {
    const server = confirmedLeader(options)
    return server.outcome(server.request(read))
  }
  expect(outcomeWith({ readMode: 'lease' })).toBe('answer 0')
  expect(outcomeWith({ readMode: 'lease', checkQuorum: false })).toBeNull()
  expect(outcomeWith({ readMode: 'index' })).toBeNull()
})

test('[read-freshness] a new leader with a lease answers no read before it has committed an entry of its term (thesis §6.4)', () => {
  const server = new RaftServerHarness(n1, { log: entries(1, 1) }, { readMode: 'lease' }).lead(n2)
  server.now = 100
  server.fire('heartbeat').receive(n2, {
    type: 'appendEntriesRejected',
    term: server.node.term,
    round: server.leader.round,
    prevLogIndex: 2,
    conflictTerm: null,
    conflictIndex: 1,
  })
  expect(server.leader.leaseStartMs).toBe(100)
  expect(server.outcome(server.request(read))).toBeNull()
})
