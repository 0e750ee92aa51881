// Log compaction (§7): one server handles one event, and the test checks its state and effects.

import { describe, expect, it } from 'vitest'
import { encode } from '../../../../../src/engine/core/codec.ts'
import type { Message } from '../../../../../src/engine/core/protocol.ts'
import { createLog } from '../../../../../src/protocols/raft/log.ts'
import { type Raft, raftSnapshot } from '../../../../../src/protocols/raft/schemas.ts'
import {
  append,
  command,
  type DurableFields,
  durable,
  entries,
  n1,
  n2,
  n3,
  n4,
  RaftServerHarness,
  withConfiguration,
} from '../node-harness.ts'

const plainly = { preVote: false, checkQuorum: false }
const small = { ...plainly, snapshotThreshold: 4, trailingEntries: 2 }

/** The answer of a follower with an empty log, which needs the snapshot up to entry 6. */
const rejected = {
  type: 'appendEntriesRejected',
  term: 3,
  round: 1,
  prevLogIndex: 6,
  conflictTerm: null,
  conflictIndex: 1,
} as const

/** A snapshot from the leader in a single chunk. */
function wholeSnapshot(term: number, remembered: DurableFields): Message<Raft> {
  const { snapshot } = durable(remembered)
  const bytes = encode(raftSnapshot, snapshot)
  return { type: 'installSnapshot', term, round: 1, lastIncludedIndex: snapshot.index, offset: 0, bytes, done: true }
}

describe('§7 log compaction', () => {
  it('[bounded-state] a log that is too long is compacted, except for some trailing entries for followers', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1, 1, 1) }, small).lead(n2).acknowledge(n2)
    expect(server.emitted('compacted')).toEqual([{ type: 'compacted', index: 5 }])
    expect(server.node.log).toEqual(createLog({ index: 3, term: 1 }, entries(1, 2)))
    expect(server.saved?.snapshot).toMatchObject({ index: 5, term: 2 })
  })

  it('a server stops instead of taking a snapshot that no follower could read', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1, 1, 1) }, small).lead(n2)
    server.node.machine = Array(70).fill('a'.repeat(1_000))
    expect(() => server.acknowledge(n2)).toThrow('state of the state machine: expected at most 65536 bytes')
  })

  it('[bounded-state] trailing entries are capped at half the compaction threshold', () => {
    const options = { ...plainly, snapshotThreshold: 4, trailingEntries: 100 }
    const server = new RaftServerHarness(n1, { log: entries(1, 1, 1, 1) }, options).lead(n2).acknowledge(n2)
    expect(server.node.log.compactedIndex).toBe(3)
  })

  it('[snapshot-installed] while a snapshot is being sent, the log may grow to twice the threshold', () => {
    const server = new RaftServerHarness(n1, { snapshot: { index: 6, term: 2 } }, small).leadWith(n2)
    server.receive(n3, rejected)
    for (let count = 0; count < 7; count++) {
      server.request({ type: 'openSession' })
      server.acknowledge(n2)
    }
    expect(server.node).toMatchObject({ commitIndex: 14, log: { compactedIndex: 6 } })
    server.request({ type: 'openSession' })
    expect(
      server.acknowledge(n2).node,
      'a follower that never replies does not prevent compaction forever',
    ).toMatchObject({
      commitIndex: 15,
      log: { compactedIndex: 13 },
    })
  })

  it('[bounded-state] uncommitted entries are never compacted', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1, 1, 1, 1, 1, 1, 1) }, small).lead(n2)
    server.acknowledge(n2, 8)
    expect(server.node.log.compactedIndex).toBe(0)
    expect(server.node.snapshot.index).toBe(0)
  })

  it('[snapshot-integrity] a snapshot contains state machine, sessions and configuration as of its index', () => {
    const joint = { incoming: [n1, n2, n4], outgoing: [n1, n2, n3], learners: [] }
    const log = [
      { term: 1, content: { type: 'openSession' } as const },
      { term: 1, content: command(1, 1, 7) },
      withConfiguration(1, joint),
      ...entries(1, 1),
      withConfiguration(1, { ...joint, outgoing: [] }),
    ]
    const server = new RaftServerHarness(n3, { log }, { ...small, snapshotThreshold: 3 })
    server.receive(n1, append({ term: 1, prevLogIndex: 5, prevLogTerm: 1, leaderCommit: 5 }))
    const { snapshot } = server.saved!
    expect(snapshot).toMatchObject({ index: 5, term: 1, machine: 7, configuration: joint })
    expect(snapshot.sessions).toEqual([
      { id: 1, lastUsedIndex: 2, lowestOutstanding: 0, responses: [{ sequenceNumber: 1, response: 7 }] },
    ])
    expect(server.node.configurationIndex, 'the later configuration stays in use').toBe(6)
  })

  it('[snapshot-integrity] a restarted server continues from its snapshot, and applies no entry twice', () => {
    const log = [
      { term: 1, content: { type: 'openSession' } as const },
      { term: 1, content: command(1, 1, 7) },
      ...entries(1, 1),
    ]
    const server = new RaftServerHarness(n1, { log }, small).lead(n2).acknowledge(n2)
    server.restart(server.saved!)
    expect(server.node).toMatchObject({ commitIndex: 5, machine: 7 })
    expect(server.node.sessions).toHaveLength(1)
    server.lead(n2).acknowledge(n2)
    expect(server.node.machine).toBe(7)
  })

  it('[snapshot-installed] a follower that needs compacted entries receives the snapshot instead', () => {
    const server = new RaftServerHarness(n1, { snapshot: { index: 6, term: 2, machine: 9 } }, plainly).lead(n2)
    server.receive(n3, rejected)
    expect(server.sent('installSnapshot', n3)).toMatchObject([{ term: 3, lastIncludedIndex: 6, offset: 0, done: true }])
    server.acknowledge(n3, 6)
    expect(server.sent('appendEntries', n3)).toMatchObject([{ prevLogIndex: 6, prevLogTerm: 2, entries: entries(3) }])
  })

  it('[snapshot-installed] a follower keeps its received chunks and requests the missing one', () => {
    const options = { ...plainly, snapshotChunkBytes: 6 }
    const sender = new RaftServerHarness(n1, { snapshot: { index: 6, term: 2, machine: 9 } }, options).lead(n2)
    const taker = new RaftServerHarness(n3, null, options)
    sender.receive(n3, rejected)
    const first = sender.sent('installSnapshot', n3)[0]!
    taker.receive(n1, first)
    taker.receive(n1, { ...first, offset: 12, done: true })
    expect(taker.sent('installSnapshotReply', n1)).toMatchObject([{ offset: 6 }])
  })

  it('[snapshot-installed] a large snapshot is sent in chunks, and continues from a lost chunk', () => {
    const options = { ...plainly, snapshotChunkBytes: 6 }
    const sender = new RaftServerHarness(n1, { snapshot: { index: 6, term: 2, machine: 9 } }, options).lead(n2)
    const taker = new RaftServerHarness(n3, null, options)
    sender.receive(n3, rejected)
    let pieces = 0
    for (let rounds = 0; rounds < 20 && taker.node.commitIndex === 0; rounds++) {
      const piece = sender.sent('installSnapshot', n3)[0]!
      pieces++
      if (pieces === 2) {
        sender.fire('heartbeat')
        expect(sender.sent('installSnapshot', n3), 'a lost chunk is sent again').toMatchObject([
          { offset: piece.offset },
        ])
        continue
      }
      taker.receive(n1, piece)
      const part = taker.sent('installSnapshotReply', n1)[0]
      if (part !== undefined) sender.receive(n3, part)
    }
    expect(pieces).toBeGreaterThan(3)
    expect(taker.node).toMatchObject({ commitIndex: 6, machine: 9, log: createLog({ index: 6, term: 2 }, []) })
    expect(taker.sent('appendEntriesAccepted', n1)).toMatchObject([{ matchIndex: 6 }])
    expect(taker.saved?.snapshot.index).toBe(6)
  })

  it('[snapshot-installed] a repeated reply to a chunk does not send the next chunk again', () => {
    const options = { ...plainly, snapshotChunkBytes: 6 }
    const server = new RaftServerHarness(n1, { snapshot: { index: 6, term: 2 } }, options).lead(n2)
    server.receive(n3, rejected)
    const reply = { type: 'installSnapshotReply', term: 3, round: 1, lastIncludedIndex: 6, offset: 6 } as const
    expect(server.receive(n3, reply).sent('installSnapshot', n3)).toMatchObject([{ offset: 6 }])
    expect(server.receive(n3, reply).sent('installSnapshot', n3)).toEqual([])
    server.fire('heartbeat')
    expect(server.sent('installSnapshot', n3), 'the next heartbeat repeats it').toMatchObject([{ offset: 6 }])
    expect(server.receive(n3, reply).sent('installSnapshot', n3)).toEqual([])
  })

  it('[bounded-state] a chunk is not sent again to a follower that answers no heartbeat', () => {
    const server = new RaftServerHarness(n1, { snapshot: { index: 6, term: 2 } }, plainly).lead(n2)
    server.receive(n3, rejected)
    server.fire('heartbeat')
    expect(server.fire('heartbeat').sent('installSnapshot', n3)).toEqual([])
    server.acknowledge(n3, 0)
    expect(server.fire('heartbeat').sent('installSnapshot', n3)).toMatchObject([{ offset: 0 }])
  })

  it('[snapshot-installed] a snapshot replaces a log that conflicts with it', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1, 1, 1), term: 3 }, plainly)
    server.receive(n2, wholeSnapshot(3, { snapshot: { index: 3, term: 2, machine: 4 }, voters: [n1, n2] }))
    expect(server.node).toMatchObject({ commitIndex: 3, machine: 4, log: createLog({ index: 3, term: 2 }, []) })
    expect(server.node.configuration.incoming).toEqual([n1, n2])
    expect(server.emitted('restored')).toEqual([{ type: 'restored', index: 3 }])
  })

  it('[truncate-only-conflicts] entries after a snapshot are kept if the log contains its last entry', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1, 2, 2) }, plainly)
    server.receive(n2, wholeSnapshot(2, { snapshot: { index: 3, term: 2, machine: 4 } }))
    expect(server.lastIndex).toBe(4)
    expect(server.node).toMatchObject({ commitIndex: 3, machine: 4 })
  })

  it('[exactly-once] a follower restores client sessions from a snapshot', () => {
    const sessions = [
      { id: 1, lastUsedIndex: 2, lowestOutstanding: 0, responses: [{ sequenceNumber: 1, response: 7 }] },
    ]
    const server = new RaftServerHarness(n1, null, plainly)
    server.receive(n2, wholeSnapshot(1, { snapshot: { index: 2, term: 1, machine: 7 }, sessions }))
    expect(server.node.sessions).toEqual(sessions)
  })

  it('[majority-commit] a follower stores the new entries of an AppendEntries that overlaps its snapshot', () => {
    const server = new RaftServerHarness(n1, { snapshot: { index: 3, term: 1 } }, plainly)
    server.receive(n2, append({ term: 3, prevLogIndex: 1, prevLogTerm: 1, entries: entries(1, 1, 2, 3) }))
    expect(server.saved?.log).toEqual(createLog({ index: 3, term: 1 }, entries(2, 3)))
    expect(server.sent('appendEntriesAccepted', n2)).toMatchObject([{ matchIndex: 5 }])
  })

  it('[state-machine-safety] a snapshot older than the commit index changes nothing', () => {
    const server = new RaftServerHarness(n1, { log: entries(1, 1, 1) }, plainly)
    server.receive(n2, append({ term: 1, prevLogIndex: 3, prevLogTerm: 1, leaderCommit: 3 }))
    server.receive(n2, wholeSnapshot(1, { snapshot: { index: 2, term: 1, machine: 99 } }))
    expect(server.node).toMatchObject({ commitIndex: 3, machine: 0 })
    expect(server.saved).toBeUndefined()
    expect(server.sent('appendEntriesAccepted', n2)).toMatchObject([{ matchIndex: 3 }])
  })

  it('[monotonic-terms] an InstallSnapshot of an earlier term is rejected with the current term', () => {
    const server = new RaftServerHarness(n1, { term: 5 }, plainly)
    server.receive(n2, wholeSnapshot(4, { snapshot: { index: 2, term: 1 } }))
    expect(server.sent('installSnapshotReply', n2)).toMatchObject([{ term: 5 }])
    expect(server.node.commitIndex).toBe(0)
  })

  it('[snapshot-integrity] an invalid snapshot is ignored', () => {
    const server = new RaftServerHarness(n1, null, plainly)
    const bytes = Uint8Array.from([255, 1, 2])
    server.receive(n2, {
      type: 'installSnapshot',
      term: 1,
      round: 1,
      lastIncludedIndex: 4,
      offset: 0,
      bytes,
      done: true,
    })
    expect(server.node).toMatchObject({ commitIndex: 0, term: 1 })
  })
})
