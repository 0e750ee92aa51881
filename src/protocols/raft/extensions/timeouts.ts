// Election timeouts for networks whose delays are not known in advance. Timing affects only liveness (§5.6), so each
// server may use its own timeout and change it at any time. The exception is leases, which need the same one everywhere.

import type { IntRange, RequestId } from '../../../protocol.ts'
import { isSingleVoter, isVoter, votersOf } from '../configuration.ts'
import type { RaftContext, RaftNode } from '../figure-2.ts'
import { failureReasons } from '../schemas.ts'

/**
 * The range of this server's election timeout, from which its other timeouts are derived too. Votes split often when the
 * range spans only a few round trips. With `staggersCandidates`, each candidate therefore retries in a slot of its own.
 */
export function electionRangeMs(node: RaftNode, ctx: RaftContext): IntRange {
  const range = node.electionTimeoutMs ?? ctx.options.electionTimeoutMs
  if (!ctx.options.staggersCandidates || node.role.type !== 'candidate') return range
  const rank = [...votersOf(node.configuration)].filter(voter => voter < ctx.self).length
  const slotMs = Math.ceil(range[0] / 4)
  const startMs = range[0] + 2 * rank * slotMs
  return [startMs, startMs + slotMs]
}

/** The new range lasts until the server restarts. Running timers keep their deadlines, or frequent changes could starve them. */
export function handleSetElectionTimeout(
  node: RaftNode,
  { electionTimeoutMs }: { readonly electionTimeoutMs: IntRange },
  requestId: RequestId<'setElectionTimeout'>,
  ctx: RaftContext,
): void {
  if (ctx.options.readMode === 'lease') return ctx.refuse(requestId, failureReasons.fixedTimeout)
  node.electionTimeoutMs = electionTimeoutMs
  ctx.respond(requestId, undefined)
}

/** An only voter has no leader to wait for. */
export function onStart(node: RaftNode, ctx: RaftContext): void {
  const isOnlyVoter = isSingleVoter(node.configuration) && isVoter(node.configuration, ctx.self)
  if (ctx.options.electsOnlyVoterAtOnce && isOnlyVoter) ctx.options.figure2.handleElectionTimeout(node, null, ctx)
}
