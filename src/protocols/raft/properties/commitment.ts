// Properties of commitment, the state machine and snapshots (§5.3, §5.4, §6, §7).

import { jointQuorumValue } from '../../../algorithms.ts'
import { type Digest, deepEqual, digest, emitted, evictOldest, msg, type PeerId, type Text } from '../../../protocol.ts'
import { checkSameState, type OutcomesByIndex } from '../../shared/replicated-logs/properties.ts'
import { configurationAt } from '../configuration.ts'
import type { RaftNode } from '../figure-2.ts'
import { termAt } from '../log.ts'
import type { RaftLog } from '../schemas.ts'
import { reachabilityAfterStep, safetyAfterStep } from './constructors.ts'

export const commitmentProperties = [
  safetyAfterStep({
    id: 'state-machine-safety',
    title: 'State Machine Safety',
    description: 'No two servers apply different entries at the same log index.',
    source: 'State Machine Safety, §5.4.3',
    toleratesGaps: true,
    memory: (): { outcomes: OutcomesByIndex } => ({ outcomes: new Map() }),
    before: ({ commitIndex }) => commitIndex,
    check({ outcomes }, { peer, node }, _cluster, before = 0) {
      const { commitIndex, machine, sessions } = node
      return before === commitIndex || checkSameState(outcomes, peer, commitIndex, [machine, sessions])
    },
  }),

  safetyAfterStep({
    id: 'current-term-commit',
    title: 'Current-term commit rule',
    description: 'A leader commits entries from earlier terms only by committing a later entry from its own term.',
    source: '§5.4.2',
    toleratesGaps: true,
    before: ({ commitIndex }) => commitIndex,
    check(_memory, { peer, node }, _cluster, before) {
      const { role, term, commitIndex } = node
      if (role.type !== 'leader' || before === commitIndex) return true
      const entryTerm = termAt(node.log, commitIndex)
      return (
        entryTerm === term ||
        msg('{peer}, leader of term {term}, committed entry {commitIndex} of term {entryTerm}', {
          peer,
          term,
          commitIndex,
          entryTerm: String(entryTerm),
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'majority-commit',
    title: 'Majority commit',
    description:
      'An entry is committed only once a majority stores it. Joint consensus requires both the old and the new majority.',
    source: '§5.3, §6',
    /** The last known log of each server, including servers that are down. */
    memory: () => ({ logs: new Map<PeerId, RaftLog>() }),
    before: ({ commitIndex, configuration }) => ({ commitIndex, configuration }),
    check({ logs }, { peer, node, input }, cluster, before) {
      logs.set(peer, node.log)
      const { role, commitIndex, configuration } = node
      if (input.type === 'message' && (cluster.node(input.from)?.term ?? Infinity) <= node.term) {
        const index = matchIndexOf(node, input.from)
        if (index !== null && !holdsEntry(logs.get(input.from), index, termAt(node.log, index)))
          return msg('{peer} wrongly believes that {server} stores entry {index}', {
            peer,
            server: input.from,
            index,
          })
      }
      if (role.type !== 'leader' || before === undefined || before.commitIndex === commitIndex) return true
      const entryTerm = termAt(node.log, commitIndex)
      const acknowledged = (voter: PeerId) => (holdsEntry(logs.get(voter), commitIndex, entryTerm) ? commitIndex : 0)
      // Committing the joint configuration switches to the new one, which may commit more in the same step.
      const held = Math.max(
        jointQuorumValue(before.configuration, acknowledged),
        jointQuorumValue(configuration, acknowledged),
      )
      return (
        held >= commitIndex ||
        msg('{peer} committed entry {commitIndex} before a majority stored it', { peer, commitIndex })
      )
    },
  }),

  safetyAfterStep({
    id: 'snapshot-integrity',
    title: 'Snapshot integrity',
    description: 'A snapshot contains exactly the state produced by the entries it replaces.',
    source: '§7',
    /**
     * `changing` keeps the logs of servers with an uncommitted configuration, since compaction may discard the previous
     * one.
     */
    memory: () => ({ taken: new Map<number, Digest>(), changing: new Map<PeerId, StoredEntries>() }),
    before: ({ commitIndex }) => commitIndex,
    check({ taken, changing }, { peer, node, effects }, _cluster, before = 0) {
      const { log, snapshot } = node
      const { index } = snapshot
      const previous = changing.get(peer)
      if (node.configurationIndex > node.commitIndex) changing.set(peer, { log, snapshot })
      else changing.delete(peer)
      if (emitted(effects, 'compacted').length > 0) {
        const whyNot = configurationMismatch(node, previous) ?? snapshotMismatch(node, before)
        if (whyNot !== null)
          return msg('the snapshot that {peer} took at entry {index} contains {whyNot}', { peer, index, whyNot })
        taken.set(index, digest(snapshot))
        evictOldest(taken)
      }
      if (emitted(effects, 'restored').length === 0) return true
      if (index < before)
        return msg('{peer} installed a snapshot up to entry {index} after applying entry {before}', {
          peer,
          index,
          before,
        })
      if (termAt(node.log, index) !== snapshot.term)
        return msg('{peer} installed a snapshot up to entry {index} and kept a log that conflicts with it', {
          peer,
          index,
        })
      return (
        (taken.get(index) ?? digest(snapshot)) === digest(snapshot) ||
        msg('{peer} installed a snapshot up to entry {index} that differs from the original', { peer, index })
      )
    },
  }),

  reachabilityAfterStep({
    id: 'snapshot-installed',
    title: 'Snapshot installed',
    description: 'A follower falls so far behind that the leader sends it a snapshot.',
    check: (_memory, { effects }) => emitted(effects, 'restored').length > 0,
  }),
]

/** The last index that a leader assumes to be stored by a follower; null if it has compacted that entry. */
function matchIndexOf({ role, log }: RaftNode, follower: PeerId): number | null {
  const matchIndex = (role.type === 'leader' && role.followers.get(follower)?.matchIndex) || 0
  return matchIndex > log.compactedIndex ? matchIndex : null
}

const holdsEntry = (log: RaftLog | undefined, index: number, term: number | null): boolean =>
  log !== undefined && (log.compactedIndex >= index || termAt(log, index) === term)

function snapshotMismatch(node: RaftNode, commitIndexBefore: number): Text | null {
  const { snapshot, commitIndex } = node
  // A step that commits a joint configuration may commit more entries after taking the snapshot.
  if (commitIndexBefore < snapshot.index && snapshot.index < commitIndex) return null
  if (snapshot.index !== commitIndex) return msg('unapplied entries')
  if (!deepEqual(snapshot.machine, node.machine)) return msg('a state machine that differs from the applied log')
  return deepEqual(snapshot.sessions, node.sessions) ? null : msg('sessions that differ from the applied log')
}

type StoredEntries = Pick<RaftNode, 'log' | 'snapshot'>

function configurationMismatch(node: RaftNode, previous: StoredEntries | undefined): Text | null {
  const { index, term, configuration } = node.snapshot
  let expected = node.configuration
  if (node.configurationIndex > index) {
    // Entries that arrive and are compacted in one step are never seen here.
    if (previous === undefined || previous.snapshot.index > index || termAt(previous.log, index) !== term) return null
    expected = configurationAt(previous.log, previous.snapshot, index).configuration
  }
  return deepEqual(configuration, expected) ? null : msg('a configuration that differs from the log')
}
