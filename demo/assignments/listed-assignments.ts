// The assignments in order. The site's build reads this list instead of the catalog, which would pull the whole engine into the
// Vite configuration.

import { msg, type Text } from '../../src/engine/core/text.ts'
import type { chapterNames } from '../course/chapters.ts'

interface ListedAssignment {
  /** The course chapter that prepares for it. */
  readonly chapter: (typeof chapterNames)[number]
  /** The lab that shows the same protocol. */
  readonly lab: string
  readonly summary: Text
}

export const listedAssignments: Readonly<Record<string, ListedAssignment>> = {
  'exactly-once-rpc': {
    chapter: 'calls-and-queues',
    lab: 'remote-call',
    summary: msg('Retry lost requests without ever executing one twice.'),
  },
  'gossip-broadcast': {
    chapter: 'failure-detection',
    lab: 'gossip',
    summary: msg('Spread an update to every node without flooding the network.'),
  },
  'causal-broadcast': {
    chapter: 'time',
    lab: 'broadcast',
    summary: msg('Never deliver an answer before its question.'),
  },
  'crdt-set': {
    chapter: 'conflicts',
    lab: 'crdt',
    summary: msg('Merge offline edits so that all replicas converge.'),
  },
  'quorum-register': {
    chapter: 'replication',
    lab: 'quorum-store',
    summary: msg('Make five replicas behave like a single copy.'),
  },
  raft: {
    chapter: 'consensus',
    lab: 'raft',
    summary: msg('Elect a leader and replicate a log through crashes and partitions.'),
  },
}
