// Plain Raft tells followers about a commit with the next heartbeat. With `announcesCommits`, the leader tells each one as
// soon as it can apply more, as etcd does. An extra heartbeat cannot affect safety.

import type { PeerId, RequestId } from '../../../protocol.ts'
import { handleAppendEntriesAccepted, heartbeatFor, propose, type RaftContext, type RaftNode } from '../figure-2.ts'
import type { EntryContent, RaftMessage } from '../schemas.ts'

/** A reply can advance the commit index, or show that its sender now has entries that were already committed. */
export function acceptAndAnnounce(
  node: RaftNode,
  reply: RaftMessage<'appendEntriesAccepted'>,
  from: PeerId,
  ctx: RaftContext,
): void {
  const { role, commitIndex } = node
  const earlierMatchIndex = role.type === 'leader' ? (role.followers.get(from)?.matchIndex ?? 0) : 0
  handleAppendEntriesAccepted(node, reply, from, ctx)
  if (!ctx.options.announcesCommits || node.role.type !== 'leader') return
  for (const progress of node.role.followers.values()) {
    const announced = Math.min(commitIndex, progress.peer === from ? earlierMatchIndex : progress.matchIndex)
    if (progress.state.type === 'replicate' && Math.min(node.commitIndex, progress.matchIndex) > announced)
      ctx.send(progress.peer, heartbeatFor(node, node.role, progress))
  }
}

/**
 * An only voter commits right after it has sent the entry. A heartbeat behind that entry saves each learner the round
 * trip of its acknowledgment. The host holds both messages until the entry is on our disk.
 */
export function proposeAndAnnounce(
  node: RaftNode,
  content: EntryContent,
  requestId: RequestId,
  ctx: RaftContext,
): void {
  const { commitIndex } = node
  propose(node, content, requestId, ctx)
  if (!ctx.options.announcesCommits || node.role.type !== 'leader' || node.commitIndex === commitIndex) return
  for (const progress of node.role.followers.values())
    if (progress.state.type === 'replicate' && progress.nextIndex > node.commitIndex)
      ctx.send(progress.peer, heartbeatFor(node, node.role, { ...progress, matchIndex: node.commitIndex }))
}
