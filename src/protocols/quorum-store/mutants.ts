// Deliberate bugs in the quorum store, each paired with the property that must catch it.

import type { Mutant } from '../../protocol.ts'
import { type QuorumStoreDecisions, quorumStoreDecisions } from './decision-functions.ts'
import type { QuorumStoreOptions } from './options.ts'

export const mutants: readonly Mutant<QuorumStoreOptions, QuorumStoreDecisions>[] = [
  {
    name: 'asksOneFewer',
    title: 'Quorum off by one',
    description: 'The coordinator waits for one reply fewer than R or W requires.',
    breaks: 'no-stale-reads',
    scenario: 'tell-two-ask-two',
    decisions: {
      responsesNeeded: (...args) => Math.max(1, quorumStoreDecisions.responsesNeeded(...args) - 1),
    },
  },
  {
    name: 'countsHints',
    title: 'Hints count toward W',
    description: 'The coordinator counts a hinted copy toward W even though sloppy quorums are off.',
    breaks: 'no-stale-reads',
    demonstration: { scenario: 'timetable', seed: 6, hasRandomFaults: true },
    decisions: { isCopy: () => true },
  },
  {
    name: 'forgetsDeletions',
    title: 'Tombstones dropped early',
    description: 'A replica discards tombstones right away, so other replicas can restore the deleted value.',
    breaks: 'no-stale-reads',
    demonstration: { scenario: 'timetable', seed: 10, hasRandomFaults: true },
    decisions: {
      canForget: (content, nowMs, options) =>
        quorumStoreDecisions.canForget(content, nowMs, { ...options, tombstoneLifetimeMs: 0 }),
    },
  },
  {
    name: 'answersTooEarly',
    title: 'No write-back',
    description: 'A read returns a version before W replicas store it, so the next read can miss it.',
    breaks: 'no-new-old-inversion',
    scenario: 'write-back',
    decisions: { mustWriteBack: () => false },
  },
  {
    name: 'takesTheOther',
    title: 'Overwrite instead of merge',
    description: 'A replica overwrites its version with any version it receives, even an older one.',
    breaks: 'durability',
    demonstration: { scenario: 'write-back' },
    decisions: { merge: (_held, received) => received },
  },
  {
    name: 'throwsHintsAway',
    title: 'Hint dropped on timeout',
    description: 'A node deletes a hint even though the intended replica never acknowledged it.',
    breaks: 'durability',
    demonstration: { scenario: 'timetable', seed: 1, hasRandomFaults: true },
    decisions: { canDropHint: (owner, receiver) => receiver === owner },
  },
  {
    name: 'comparesOneHalf',
    title: 'Right subtree skipped',
    description: 'Anti-entropy descends only into the left half of each Merkle subtree.',
    breaks: 'convergence',
    scenario: 'one-train-differs',
    decisions: { startsOfHalves: start => [start] },
  },
  {
    name: 'comparesWithOneServer',
    title: 'Fixed anti-entropy peer',
    description: 'A replica runs anti-entropy with the same peer in every round.',
    breaks: 'convergence',
    demonstration: { scenario: 'timetable', seed: 88, hasRandomFaults: true },
    decisions: { nextPeer: peers => peers.at(0) },
  },
  {
    name: 'replacesUnread',
    title: 'Concurrent writes overwritten',
    description: 'A write supersedes every sibling, including those that its client never read.',
    breaks: 'no-stale-reads',
    options: { conflictResolution: 'siblings' },
    demonstration: { scenario: 'timetable', seed: 1, hasRandomFaults: true },
    decisions: {
      writeVersion: (held, version, _read, resolution) =>
        quorumStoreDecisions.writeVersion(held, version, held.context, resolution),
    },
  },
  {
    name: 'givesUpEarly',
    title: 'Hints expire early',
    description: 'A node discards hints after one second, ignoring the configured lifetime.',
    breaks: 'durability',
    demonstration: { scenario: 'timetable', seed: 1, hasRandomFaults: true },
    decisions: { isHintExpired: ageMs => ageMs > 1_000 },
  },
  {
    name: 'forgetsNeighbors',
    title: 'Siblings expire with a tombstone',
    description: 'When a tombstone expires, the replica also deletes its live siblings.',
    breaks: 'durability',
    options: { conflictResolution: 'siblings', tombstoneLifetimeMs: 500 },
    demonstration: { scenario: 'timetable' },
    decisions: {
      canForget: ({ siblings, context }, ...args) =>
        siblings.length === 0 ||
        siblings.some(version => quorumStoreDecisions.canForget({ siblings: [version], context }, ...args)),
    },
  },
  {
    name: 'countsOneTwice',
    title: 'Fallback node counted twice',
    description: 'The coordinator sends two hints to the same node and counts both toward W.',
    breaks: 'write-quorum',
    options: { doHintsCount: true },
    demonstration: { scenario: 'timetable', seed: 2, hasRandomFaults: true },
    decisions: { nextStandIn: standIns => standIns[0] },
  },
  {
    name: 'takesAllForQuorum',
    title: 'Consistency level ignored',
    description: 'The coordinator waits for a majority when the client asked for all replicas.',
    breaks: 'write-quorum',
    demonstration: { scenario: 'timetable', seed: 2, hasRandomFaults: true },
    decisions: {
      responsesNeeded: (consistency, ...args) =>
        quorumStoreDecisions.responsesNeeded(consistency === 'all' ? 'quorum' : consistency, ...args),
    },
  },
  {
    name: 'reusesNumbers',
    title: 'Version counter reset',
    description: 'A node restarts its version counter after a key expires, so new writes look like old ones.',
    breaks: 'unique-dots',
    options: { tombstoneLifetimeMs: 500 },
    demonstration: { scenario: 'timetable' },
    decisions: { latestNumber: (_madeByServer, knownOfKey) => knownOfKey },
  },
  {
    name: 'takesTimeoutForFailure',
    title: 'Timeout reported as failure',
    description: 'The coordinator reports that a write failed, although some replicas may have stored it.',
    breaks: 'accurate-failure',
    demonstration: { scenario: 'timetable', seed: 1, hasRandomFaults: true },
    decisions: { giveUp: (ctx, requestId) => ctx.refuse(requestId, 'too few servers answer') },
  },
]
