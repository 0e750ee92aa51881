// Log compaction (§7). Each server replaces the committed part of its log with a snapshot. A follower that needs
// entries which the leader has discarded receives the leader's snapshot through InstallSnapshot (Figure 13).

import { checkSnapshotLimits } from '../../../algorithms.ts'
import { concatBytes, decode, durableBytesMax, encode, MalformedError, type PeerId } from '../../../protocol.ts'
import { configurationAt } from '../configuration.ts'
import type { FollowerProgress, Leader, RaftContext, RaftNode } from '../figure-2.ts'
import { compactTo, createLog, type LogPosition, termAt } from '../log.ts'
import type { RaftOptions } from '../options.ts'
import { type AppendEntries, type RaftLog, type RaftMessage, type RaftSnapshot, raftSnapshot } from '../schemas.ts'
import { useLatestConfiguration } from './membership.ts'
import { respondToFollowerReads } from './reads.ts'

export interface OutgoingSnapshot {
  readonly index: number
  readonly bytes: Uint8Array
  offset: number
}

export interface IncomingSnapshot {
  readonly index: number
  readonly chunks: Uint8Array[]
  receivedBytes: number
}

export const snapshotDecisions = {
  /**
   * While a leader is sending a snapshot, its log may grow to twice the threshold. Otherwise a busy leader could
   * discard the entries after that snapshot before it is installed and would have to send one snapshot after another.
   */
  isCompactionDue({ role, commitIndex, log }: RaftNode, { snapshotThreshold }: RaftOptions): boolean {
    const committedCount = commitIndex - log.compactedIndex
    if (committedCount <= snapshotThreshold) return false
    const isSending =
      role.type === 'leader' && [...role.followers.values()].some(({ state }) => state.type === 'snapshot')
    return !isSending || committedCount > 2 * snapshotThreshold
  },

  /**
   * A snapshot holds everything that the committed entries produced. Without the sessions, retried commands would be
   * applied again (thesis §6.3). The snapshot takes the committed configuration, because a later one may still be
   * truncated.
   */
  snapshotOf(node: RaftNode): RaftSnapshot {
    const { log, commitIndex: index, sessions, machine } = node
    const { configuration } = node.configurationIndex <= index ? node : configurationAt(log, node.snapshot, index)
    return { index, term: termAt(log, index)!, configuration, sessions: [...sessions], machine }
  },

  /** All chunks must come from one snapshot, so we finish sending it even if we have since taken a newer snapshot. */
  snapshotToSend: (started: OutgoingSnapshot | null, latest: RaftSnapshot): OutgoingSnapshot =>
    started ?? { index: latest.index, bytes: encode(raftSnapshot, latest), offset: 0 },

  /**
   * If the log contains the snapshot's last entry, the entries after it are still valid. Otherwise none are (Figure
   * 13).
   */
  logAfterSnapshot: (log: RaftLog, last: LogPosition): RaftLog =>
    termAt(log, last.index) === last.term ? log : createLog(last, []),
}

// ---- Compaction ----

export function compactIfDue(node: RaftNode, ctx: RaftContext): void {
  if (!ctx.decisions.isCompactionDue(node, ctx.options)) return
  checkSnapshotLimits(node.machine)
  const snapshot = ctx.decisions.snapshotOf(node)
  // Keep a few entries for followers that are only slightly behind, but not so many that we compact again right away.
  const trailingEntries = Math.min(ctx.options.trailingEntries, Math.floor(ctx.options.snapshotThreshold / 2))
  const log = compactTo(node.log, Math.max(node.log.compactedIndex, snapshot.index - trailingEntries))
  ctx.options.figure2.persist(node, { snapshot, log }, ctx)
  ctx.emit({ type: 'compacted', index: snapshot.index })
}

/** Drops the entries that a follower has already compacted. They are committed, so they must match the leader's. */
export function skipCompactedEntries(
  request: AppendEntries,
  { compactedIndex, compactedTerm }: RaftLog,
): AppendEntries {
  if (request.prevLogIndex >= compactedIndex) return request
  const entries = request.entries.slice(compactedIndex - request.prevLogIndex)
  return { ...request, prevLogIndex: compactedIndex, prevLogTerm: compactedTerm, entries }
}

// ---- InstallSnapshot on the leader ----

export const isNeeded = ({ state, nextIndex }: FollowerProgress, log: RaftLog): boolean =>
  state.type === 'snapshot' || nextIndex <= log.compactedIndex

export function sendChunk(node: RaftNode, role: Leader, progress: FollowerProgress, ctx: RaftContext): void {
  const started =
    progress.state.type === 'snapshot' ? progress.state.outgoingSnapshot : sharedSnapshot(role, node.snapshot.index)
  const outgoingSnapshot = ctx.decisions.snapshotToSend(started, node.snapshot)
  progress.state = { type: 'snapshot', isPaused: true, outgoingSnapshot }
  const { index, bytes, offset } = outgoingSnapshot
  const end = Math.min(bytes.length, offset + ctx.options.snapshotChunkBytes)
  ctx.send(progress.peer, {
    type: 'installSnapshot',
    term: node.term,
    round: role.round,
    lastIncludedIndex: index,
    offset,
    bytes: bytes.slice(offset, end),
    done: end === bytes.length,
  })
}

/** Followers that receive the same snapshot share its encoded bytes. */
function sharedSnapshot({ followers }: Leader, index: number): OutgoingSnapshot | null {
  for (const { state } of followers.values()) {
    if (state.type === 'snapshot' && state.outgoingSnapshot.index === index)
      return { ...state.outgoingSnapshot, offset: 0 }
  }
  return null
}

/** Resumes from the offset that the follower reports, which also recovers from lost chunks and follower restarts. */
export function handleInstallSnapshotReply(
  node: RaftNode,
  reply: RaftMessage<'installSnapshotReply'>,
  from: PeerId,
  ctx: RaftContext,
): void {
  ctx.options.figure2.handleFollowerReply(node, reply, from, ctx, ({ state }) => {
    if (state.type !== 'snapshot') return
    const { index, bytes, offset } = state.outgoingSnapshot
    if (reply.lastIncludedIndex !== index || reply.offset > bytes.length) return
    if (reply.offset === offset) return // If we answered duplicate replies, the chunks in flight would multiply.
    state.outgoingSnapshot.offset = reply.offset
    state.isPaused = false
  })
}

// ---- InstallSnapshot on a follower ----

type Chunk = RaftMessage<'installSnapshot'>

/** The numbers are the receiver's steps in Figure 13. */
export function handleInstallSnapshot(node: RaftNode, chunk: Chunk, from: PeerId, ctx: RaftContext): void {
  const { lastIncludedIndex } = chunk
  const round = ctx.decisions.answeredRound(chunk, Math.max(node.term, chunk.term))
  const askForChunkAt = (offset: number) =>
    ctx.send(from, { type: 'installSnapshotReply', term: node.term, round, lastIncludedIndex, offset })
  const acknowledge = (matchIndex: number) =>
    ctx.send(from, { type: 'appendEntriesAccepted', term: node.term, round, matchIndex })

  // 1. Reply immediately if term < currentTerm.
  if (chunk.term < node.term) return askForChunkAt(0)
  if (!ctx.options.figure2.recognizeLeader(node, chunk.term, from, ctx) || node.role.type !== 'follower') return
  const { role } = node
  if (lastIncludedIndex <= node.commitIndex) {
    role.incomingSnapshot = null // We have already applied everything that it covers.
    return acknowledge(node.commitIndex)
  }

  // 2 to 4. Store the chunk, and wait for more unless it completes the snapshot.
  const incoming = appendChunk(role.incomingSnapshot, chunk)
  role.incomingSnapshot = incoming
  if (incoming === null || !chunk.done || incoming.receivedBytes !== chunk.offset + chunk.bytes.length)
    return askForChunkAt(incoming?.receivedBytes ?? 0)
  role.incomingSnapshot = null
  const snapshot = decodeSnapshot(incoming, ctx)
  if (snapshot === null) return // No correct leader sends an invalid snapshot.

  // 5 to 7. Save the snapshot, and discard the log unless it agrees with the snapshot.
  ctx.options.figure2.persist(node, { snapshot, log: ctx.decisions.logAfterSnapshot(node.log, snapshot) }, ctx)

  // 8. Reset the state machine and load the configuration.
  node.commitIndex = snapshot.index
  node.machine = snapshot.machine
  node.sessions = [...snapshot.sessions]
  useLatestConfiguration(node, ctx)
  ctx.emit({ type: 'restored', index: snapshot.index })
  respondToFollowerReads(node, ctx)
  acknowledge(lastIncludedIndex)
}

/** Appends the chunk if it is the next one. Returns null if we missed the start of its snapshot. */
function appendChunk(
  incoming: IncomingSnapshot | null,
  { lastIncludedIndex, offset, bytes }: Chunk,
): IncomingSnapshot | null {
  if (incoming?.index !== lastIncludedIndex)
    return offset === 0 ? { index: lastIncludedIndex, chunks: [bytes], receivedBytes: bytes.length } : null
  if (offset !== incoming.receivedBytes || offset + bytes.length > durableBytesMax) return incoming
  incoming.chunks.push(bytes)
  incoming.receivedBytes += bytes.length
  return incoming
}

function decodeSnapshot({ index, chunks }: IncomingSnapshot, ctx: RaftContext): RaftSnapshot | null {
  try {
    const snapshot = decode(raftSnapshot, concatBytes(...chunks), 'snapshot', durableBytesMax)
    ctx.options.machine.state.check(snapshot.machine, 'snapshot.machine')
    return snapshot.index === index ? snapshot : null
  } catch (error) {
    if (error instanceof MalformedError) return null
    throw error
  }
}
