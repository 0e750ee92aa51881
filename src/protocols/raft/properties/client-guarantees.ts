// Raft's guarantees to clients: linearizability, exactly-once commands and size limits (§8; thesis §6).

import { evictOldest, msg, type PeerId } from '../../../protocol.ts'
import { clientsSeeOneCopy, commandsTakeEffectOnce } from '../../shared/replicated-logs/properties.ts'
import { isSingleVoter } from '../configuration.ts'
import { findSession } from '../extensions/sessions.ts'
import type { RaftNode } from '../figure-2.ts'
import { entryAt, lastIndex } from '../log.ts'
import { type RaftOptions, options as raftOptions } from '../options.ts'
import { reachabilityAfterStep, safety, safetyAfterStep } from './constructors.ts'

const sizeLimitsOf = (options: RaftOptions) => ({
  // The log may be twice as long while a snapshot is being sent, plus the uncommitted entries and two appends.
  // Each new leader adds an uncommitted entry beyond a lower limit, and a scenario can begin with more.
  entries:
    2 * options.snapshotThreshold + raftOptions.defaultOptions.entriesUncommittedMax + 2 * options.entriesPerAppendMax,
  'committed entries': 2 * options.snapshotThreshold,
  sessions: options.sessionsMax,
  'cached answers': options.responsesPerSessionMax,
  'pending proposals': options.entriesUncommittedMax,
  'pending reads': options.pendingReadsMax,
  'entries in flight': options.entriesInFlightMax + options.entriesPerAppendMax,
})

type LimitedSize = keyof ReturnType<typeof sizeLimitsOf>

export const clientGuaranteeProperties = [
  safety({
    id: 'linearizability',
    source: '§8, thesis §6.4',
    ...clientsSeeOneCopy,
  }),

  safetyAfterStep({
    id: 'read-freshness',
    title: 'Read freshness',
    description: 'A read reflects every entry that was committed before the read arrived.',
    source: 'thesis §6.4',
    /** `expected`: the commit index of the cluster when a server received a read, by server and request ID. */
    memory: () => ({ commitIndex: 0, expected: new Map<string, number>() }),
    check(memory, { peer, node, input, effects }) {
      const { expected } = memory
      if (input.type === 'request' && input.request.type === 'read')
        expected.set(`${peer} ${input.requestId}`, memory.commitIndex)
      evictOldest(expected)
      memory.commitIndex = Math.max(memory.commitIndex, node.commitIndex)
      for (const effect of effects) {
        if (!('requestId' in effect)) continue
        const key = `${peer} ${effect.requestId}`
        const index = expected.get(key) ?? 0
        expected.delete(key)
        if (effect.type === 'respond' && node.commitIndex < index)
          return msg('{peer} answered a read at index {applied}, although index {index} was already committed', {
            peer,
            applied: node.commitIndex,
            index,
          })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'stale-responses-ignored',
    title: 'Stale replies ignored',
    description: 'A leader counts only replies to messages from its current term.',
    source: '§5.1',
    /** The latest heartbeat round that a follower answered, by leader and follower. */
    memory: () => ({ answered: new Map<string, { readonly term: number; readonly round: number }>() }),
    check({ answered }, { peer, node, input, effects }) {
      if (input.type !== 'message' || !('round' in input.message)) return true
      const { term, round } = input.message
      // The sender may be leader again in the reply's term, and would mistake the old round for a current one.
      const isOldRound = effects.some(
        effect =>
          effect.type === 'send' &&
          'round' in effect.message &&
          effect.message.term !== term &&
          effect.message.round > 0,
      )
      if (isOldRound && node.role.type !== 'leader')
        return msg('{peer} acknowledged round {round} of term {term} in a different term', { peer, round, term })
      if (node.role.type !== 'leader') return true
      const key = `${peer} ${input.from}`
      const before = answered.get(key)
      const last = before?.term === node.term ? before.round : 0
      const now = term === node.term ? Math.max(last, round) : last
      answered.set(key, { term: node.term, round: now })
      const counted = node.role.followers.get(input.from)?.answeredRound ?? 0
      return (
        counted <= now ||
        msg('{peer}, leader of term {otherTerm}, counted {server}’s reply from term {term}', {
          peer,
          otherTerm: node.term,
          server: input.from,
          term,
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'transfer-ends-lease',
    title: 'Transfer revokes the lease',
    description: 'After sending TimeoutNow, a leader no longer answers reads from its lease.',
    source: 'thesis §6.4.1',
    /** `terms`: the last term in which each server sent `timeoutNow`. */
    memory: ({ readMode }) => ({ readMode, terms: new Map<PeerId, number>() }),
    check({ readMode, terms }, { peer, node, input, effects }) {
      if (readMode !== 'lease') return true
      if (effects.some(effect => effect.type === 'send' && effect.message.type === 'timeoutNow'))
        terms.set(peer, node.term)
      // Without a lease, only a single voter answers a read in the step in which it is received.
      const isFromLease =
        node.role.type === 'leader' &&
        !isSingleVoter(node.configuration) &&
        input.type === 'request' &&
        input.request.type === 'read' &&
        effects.some(({ type }) => type === 'respond')
      const isLeaseEnded = terms.get(peer) === node.term
      return (
        !(isFromLease && isLeaseEnded) ||
        msg('{peer} answered a read from its lease in term {term}, after telling another server to start an election', {
          peer,
          term: node.term,
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'exactly-once',
    title: 'Exactly-once execution',
    source: '§8, thesis §6.3',
    ...commandsTakeEffectOnce,
  }),

  safetyAfterStep({
    id: 'bounded-state',
    title: 'Bounded state',
    description: 'Every log, queue and cache stays within its size limit.',
    memory: sizeLimitsOf,
    check(sizeLimits, { peer, node }) {
      const passed = sizesOf(node).find(([name, count]) => count > sizeLimits[name])
      return (
        passed === undefined ||
        msg('{peer} has {count} {what}, over the limit of {limit}', {
          peer,
          count: passed[1],
          what: passed[0],
          limit: sizeLimits[passed[0]],
        })
      )
    },
  }),

  reachabilityAfterStep({
    id: 'retry-deduplicated',
    title: 'Retry deduplicated',
    description: 'A client retries a command and receives the cached response.',
    memory: () => ({ commands: new Map<number, { readonly sequenceNumber: number; readonly index: number }>() }),
    before: ({ commitIndex }) => commitIndex,
    check({ commands }, { node }, _cluster, before) {
      const { log, commitIndex, sessions } = node
      for (let index = Math.max(before ?? 0, log.compactedIndex) + 1; index <= commitIndex; index++) {
        const { content } = entryAt(log, index)
        if (content.type !== 'command' || findSession(sessions, content.session) === undefined) continue
        const known = commands.get(content.session)
        if (known?.sequenceNumber === content.sequenceNumber && known.index < index) return true
        if (known === undefined || known.index < index)
          commands.set(content.session, { sequenceNumber: content.sequenceNumber, index })
      }
      return false
    },
  }),
]

function sizesOf({
  log,
  sessions,
  role,
  commitIndex,
  snapshot,
}: RaftNode): readonly (readonly [LimitedSize, number])[] {
  const measures: [LimitedSize, number][] = [
    ['entries', lastIndex(log) - log.compactedIndex],
    ['sessions', sessions.length],
  ]
  // Skip this limit until an entry commits after the snapshot, because the log may still hold entries that it covers.
  if (commitIndex > snapshot.index) measures.push(['committed entries', commitIndex - log.compactedIndex])
  for (const { responses } of sessions) measures.push(['cached answers', responses.length])
  if (role.type === 'follower') measures.push(['pending reads', role.pendingReads.length])
  if (role.type !== 'leader') return measures
  measures.push(['pending proposals', role.pendingProposals.length], ['pending reads', role.pendingReads.length])
  for (const { nextIndex, matchIndex, state } of role.followers.values())
    if (state.type === 'replicate') measures.push(['entries in flight', nextIndex - matchIndex - 1])
  return measures
}
