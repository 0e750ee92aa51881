// Client sessions make retries safe (§8; thesis §6.3). A client whose leader crashes cannot tell whether its command
// was committed, so it sends the command again. The session recognizes the sequence number and returns the cached
// response. Sessions change only when entries are applied, so they are identical on every server.

import { applyOnce, type CommandResult, findCachedResponse } from '../../shared/replicated-logs/exactly-once.ts'
import type { AppliedLog, RaftRules } from '../figure-2.ts'
import { type EntryContent, failureReasons, type RaftSession } from '../schemas.ts'

export const sessionDecisions = {
  /** A retried command can appear in the log twice. Its cached response shows that it was already applied. */
  cachedResponse: findCachedResponse,
}

/** A session's ID is the index of the entry that opened it, which is unique and the same on every server. */
export function open({ sessions }: AppliedLog, index: number, ctx: RaftRules): CommandResult {
  if (sessions.length >= ctx.options.sessionsMax) expireLeastRecentlyUsed(sessions)
  sessions.push({ id: index, lastUsedIndex: index, lowestOutstanding: 0, responses: [] })
  return { type: 'answered', response: index }
}

/** Age is measured in log indexes, not by the clock, so that every server expires the same session. */
function expireLeastRecentlyUsed(sessions: RaftSession[]): void {
  const oldestIndex = Math.min(...sessions.map(({ lastUsedIndex }) => lastUsedIndex))
  const position = sessions.findIndex(({ lastUsedIndex }) => lastUsedIndex === oldestIndex)
  sessions.splice(position, 1)
}

export const findSession = (sessions: readonly RaftSession[], id: number): RaftSession | undefined =>
  sessions.find(session => session.id === id)

export function applyCommandOnce(
  node: AppliedLog,
  command: Extract<EntryContent, { type: 'command' }>,
  index: number,
  ctx: RaftRules,
): CommandResult {
  const session = findSession(node.sessions, command.session)
  // Without its session, we cannot tell whether the command is a duplicate.
  if (session === undefined) return { type: 'refused', reason: failureReasons.unknownSession }
  const { result, applied } = applyOnce(node.machine, session, command, {
    machine: ctx.options.machine,
    responsesPerClientMax: ctx.options.responsesPerSessionMax,
    cachedResponse: ctx.decisions.cachedResponse,
  })
  if (applied === null) return result
  node.machine = applied.state
  node.sessions[node.sessions.indexOf(session)] = { id: session.id, lastUsedIndex: index, ...applied.client }
  return result
}
