// Assembles Raft by routing each message, timer and client request to its handler. The algorithm itself is in
// figure-2.ts, which is the place to start reading. Everything beyond Figure 2 of the paper is in extensions/.

import { compareMembers, keyValue } from '../../algorithms.ts'
import { type Durable, defineProtocol } from '../../protocol.ts'
import { simpleConfiguration } from './configuration.ts'
import { checkQuorumDecisions, handleCheckQuorum } from './extensions/check-quorum.ts'
import { acceptAndAnnounce, proposeAndAnnounce } from './extensions/commit-announcements.ts'
import {
  handleTimeoutNow,
  handleTransferLeadership,
  handleTransferTimeout,
  transferDecisions,
} from './extensions/leadership-transfer.ts'
import { handleCatchUpTimeout, handleReconfigure, membershipDecisions } from './extensions/membership.ts'
import { handlePreVote, handleRequestPreVote } from './extensions/pre-vote.ts'
import {
  handleRead,
  handleReadIndex,
  handleReadTimeout,
  handleRequestReadIndex,
  readDecisions,
} from './extensions/reads.ts'
import { sessionDecisions } from './extensions/sessions.ts'
import { handleInstallSnapshot, handleInstallSnapshotReply, snapshotDecisions } from './extensions/snapshots.ts'
import { handleSetElectionTimeout, onStart } from './extensions/timeouts.ts'
import {
  figure2,
  figure2Decisions,
  handleAppendEntries,
  handleAppendEntriesRejected,
  handleElectionTimeout,
  handleHeartbeat,
  handleMinElectionTimeout,
  handleRequestVote,
  handleVote,
  propose,
  type RaftContext,
  type RaftInternalOptions,
  type RaftNode,
  startServer,
} from './figure-2.ts'
import { appendToLog, emptyLog } from './log.ts'
import { options } from './options.ts'
import { type Raft, schema } from './schemas.ts'

/** The rules that Raft's correctness depends on. Each mutant replaces one of them. */
export const raftDecisions = {
  ...figure2Decisions,
  ...checkQuorumDecisions,
  ...membershipDecisions,
  ...readDecisions,
  ...sessionDecisions,
  ...snapshotDecisions,
  ...transferDecisions,
}
export type RaftDecisions = typeof raftDecisions

export const raft = defineProtocol({
  name: 'raft',
  schema,
  options,
  decisions: raftDecisions,
  internalOptions: (): RaftInternalOptions => ({
    figure2,
    machine: keyValue,
    announcesCommits: false,
    staggersCandidates: false,
    electsOnlyVoterAtOnce: false,
  }),

  start(ctx, saved): RaftNode {
    const durable = saved ?? presetState(ctx)
    const node = startServer(durable ?? initialState(ctx), durable !== undefined, ctx)
    onStart(node, ctx)
    return node
  },

  onMessage: {
    requestVote: handleRequestVote,
    vote: handleVote,
    appendEntries: handleAppendEntries,
    appendEntriesAccepted: acceptAndAnnounce,
    appendEntriesRejected: handleAppendEntriesRejected,
    // Extensions.
    requestPreVote: handleRequestPreVote,
    preVote: handlePreVote,
    installSnapshot: handleInstallSnapshot,
    installSnapshotReply: handleInstallSnapshotReply,
    requestReadIndex: handleRequestReadIndex,
    readIndex: handleReadIndex,
    timeoutNow: handleTimeoutNow,
  },

  onTimer: {
    minElectionTimeout: handleMinElectionTimeout,
    electionTimeout: handleElectionTimeout,
    heartbeat: handleHeartbeat,
    // Extensions.
    checkQuorum: handleCheckQuorum,
    catchUpTimeout: handleCatchUpTimeout,
    readTimeout: handleReadTimeout,
    transferTimeout: handleTransferTimeout,
  },

  onRequest: {
    propose: (node, { session, sequenceNumber, lowestOutstanding, command }, requestId, ctx) =>
      proposeAndAnnounce(
        node,
        { type: 'command', session, sequenceNumber, lowestOutstanding, command },
        requestId,
        ctx,
      ),
    getLeader: ({ role }, _request, requestId, ctx) =>
      ctx.respond(requestId, role.type === 'leader' ? ctx.self : role.type === 'follower' ? role.leader : null),
    // Extensions.
    openSession: (node, _request, requestId, ctx) => propose(node, { type: 'openSession' }, requestId, ctx),
    read: handleRead,
    reconfigure: handleReconfigure,
    transferLeadership: handleTransferLeadership,
    setElectionTimeout: handleSetElectionTimeout,
  },
})

/** On first boot, a server has an empty log, and a snapshot at index 0 that holds the initial configuration. */
function initialState({ options, initialMembers }: RaftContext): Durable<Raft> {
  const configuration = simpleConfiguration(options.initialVoters ?? initialMembers, [])
  const snapshot = { index: 0, term: 0, configuration, sessions: [], machine: options.machine.initialState }
  return { term: 0, votedFor: null, snapshot, log: emptyLog }
}

/** The `initialLogs` option lets a scenario start from given logs of no-ops, as in Figures 7 and 8 of the paper. */
function presetState(ctx: RaftContext): Durable<Raft> | undefined {
  const preset = ctx.options.initialLogs?.[[ctx.self, ...ctx.peers].sort(compareMembers).indexOf(ctx.self)]
  if (preset === undefined) return undefined
  const entries = preset.log.map(term => ({ term, content: { type: 'noOp' } }) as const)
  return { ...initialState(ctx), term: preset.term, log: appendToLog(emptyLog, entries) }
}
