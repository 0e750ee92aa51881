// Membership changes (§6; thesis chapter 4). Switching directly from C_old to C_new could let two disjoint majorities
// elect two leaders, so the cluster passes through a joint configuration, C_old,new, that needs a majority of each.
// New servers catch up before they get a vote. Learners receive the log but never vote.

import type { Voters } from '../../../algorithms.ts'
import { encodedLength, type PeerId, type RequestId } from '../../../protocol.ts'
import {
  areSameVoters,
  configurationAt,
  isJoint,
  isVoter,
  jointConfiguration,
  membersOf,
  simpleConfiguration,
} from '../configuration.ts'
import type { Leader, RaftContext, RaftNode } from '../figure-2.ts'
import { lastIndex } from '../log.ts'
import { failureReasons, type LogEntry, type MembershipConfiguration, membershipConfiguration } from '../schemas.ts'
import { electionRangeMs } from './timeouts.ts'

export interface Change {
  readonly requestId: RequestId<'reconfigure'>
  readonly targetConfiguration: MembershipConfiguration
  /** Null once the new servers have caught up and the configuration is in the log. */
  catchUp: CatchUp | null
}

interface CatchUp {
  readonly newServers: readonly PeerId[]
  /** The current catch-up round ends when all new servers have this entry. */
  roundEndIndex: number
  isRoundLate: boolean
  /** How many catch-up rounds took longer than an election timeout. */
  lateRounds: number
  /** How many consecutive timeouts passed without a reply from some new server. */
  silentTimeouts: number
  /** The latest heartbeat round that all new servers had answered at the last timeout. */
  answeredHeartbeatRound: number
}

export const membershipDecisions = {
  /** Any change of voters goes through C_old,new. Learners affect no majority, so they can change in one step. */
  nextConfiguration: (current: MembershipConfiguration, target: MembershipConfiguration): MembershipConfiguration =>
    areSameVoters(current.incoming, target.incoming) ? target : jointConfiguration(current, target),

  /** A change is in progress until C_new commits, even if an earlier leader started it. */
  isMembershipChanging: (node: RaftNode, role: Leader): boolean =>
    role.membershipChange !== null || node.configurationIndex > node.commitIndex || isJoint(node.configuration),

  /**
   * A configuration takes effect before it commits, so truncating its entry must restore the previous one (thesis
   * §4.1).
   */
  isConfigurationDeleted: (configurationIndex: number, truncatedFrom: number): boolean =>
    configurationIndex >= truncatedFrom,

  /**
   * A server that is being removed keeps starting elections until its removal commits, because its log may be the only
   * one that can win. Its own vote does not count (thesis §4.2.2, Figure 4.6).
   */
  mayCampaign: ({ configuration, configurationIndex, commitIndex, log, snapshot }: RaftNode, self: PeerId): boolean =>
    isVoter(configuration, self) ||
    (configurationIndex > commitIndex &&
      isVoter(configurationAt(log, snapshot, configurationIndex - 1).configuration, self)),
}

// ---- The current configuration ----

export const canStartElection = (node: RaftNode, ctx: RaftContext): boolean => ctx.decisions.mayCampaign(node, ctx.self)

/** A server always uses the latest configuration in its log, whether or not it is committed (§6). */
export function useLatestConfiguration(node: RaftNode, ctx: RaftContext): void {
  const { configuration, index } = configurationAt(node.log, node.snapshot, lastIndex(node.log))
  node.configuration = configuration
  node.configurationIndex = index
  ctx.emit({ type: 'configurationChanged', configuration })
}

export function onFollowerAppend(
  node: RaftNode,
  truncatedFrom: number | null,
  newEntries: readonly LogEntry[],
  ctx: RaftContext,
): void {
  const isDeleted =
    truncatedFrom !== null && ctx.decisions.isConfigurationDeleted(node.configurationIndex, truncatedFrom)
  if (isDeleted || newEntries.some(({ content }) => content.type === 'configuration')) useLatestConfiguration(node, ctx)
}

// ---- Step 1: the leader accepts a request ----

export function handleReconfigure(
  node: RaftNode,
  request: { readonly voters: Voters; readonly learners: readonly PeerId[] },
  requestId: RequestId<'reconfigure'>,
  ctx: RaftContext,
): void {
  const { role } = node
  if (role.type !== 'leader') return ctx.refuse(requestId, failureReasons.notLeader)
  const voters = [...new Set(request.voters)]
  const learners = [...new Set(request.learners)].filter(peer => !voters.includes(peer))
  const targetConfiguration = simpleConfiguration(voters, learners)
  const refusal = reasonToRefuse(node, role, targetConfiguration, ctx)
  if (refusal !== null) return ctx.refuse(requestId, refusal)
  const change: Change = { requestId, targetConfiguration, catchUp: null }
  role.membershipChange = change
  const newServers = voters.filter(peer => !node.configuration.incoming.includes(peer))
  if (newServers.length === 0) appendConfiguration(node, role, change, ctx)
  else startCatchUp(node, role, change, newServers, ctx)
}

function reasonToRefuse(
  node: RaftNode,
  role: Leader,
  target: MembershipConfiguration,
  ctx: RaftContext,
): string | null {
  if (role.leadershipTransfer !== null) return failureReasons.transferring
  if (target.incoming.length === 0) return failureReasons.noVoters
  const joint = jointConfiguration(node.configuration, target)
  if (encodedLength(membershipConfiguration, joint) > ctx.options.entryBytesMax) return failureReasons.tooManyMembers
  // Otherwise two leaders could start different changes from the same configuration (thesis §4.1, corrected in 2015).
  if (node.commitIndex < role.noOpIndex) return failureReasons.newTerm
  return ctx.decisions.isMembershipChanging(node, role) ? failureReasons.changeUnderWay : null
}

// ---- Step 2: new servers catch up (thesis §4.2.1) ----

/** A new voter with an empty log could stall commits, so we first replicate to it in rounds, without counting it. */
function startCatchUp(
  node: RaftNode,
  role: Leader,
  change: Change,
  newServers: readonly PeerId[],
  ctx: RaftContext,
): void {
  change.catchUp = {
    newServers,
    roundEndIndex: lastIndex(node.log),
    isRoundLate: false,
    lateRounds: 0,
    silentTimeouts: 0,
    answeredHeartbeatRound: role.round,
  }
  for (const peer of newServers) {
    const progress = role.followers.get(peer) ?? ctx.options.figure2.newProgress(peer, lastIndex(node.log) + 1)
    role.followers.set(peer, progress)
    ctx.options.figure2.sendMissingEntries(node, role, progress, ctx)
  }
  ctx.setTimer({ type: 'catchUpTimeout' }, electionRangeMs(node, ctx)[0])
}

/**
 * Appends the new configuration once a catch-up round finishes within an election timeout. By then, the new servers
 * cannot delay commits for longer than an election would.
 */
export function advanceCatchUp(node: RaftNode, role: Leader, ctx: RaftContext): void {
  const change = role.membershipChange
  if (!change?.catchUp) return
  const { catchUp } = change
  if (catchUp.newServers.some(peer => (role.followers.get(peer)?.matchIndex ?? 0) < catchUp.roundEndIndex)) return
  if (!catchUp.isRoundLate) {
    change.catchUp = null
    ctx.cancelTimer({ type: 'catchUpTimeout' })
    return appendConfiguration(node, role, change, ctx)
  }
  if (++catchUp.lateRounds >= ctx.options.catchUpRoundsMax) return abortCatchUp(node, role, change, ctx)
  catchUp.isRoundLate = false
  catchUp.roundEndIndex = lastIndex(node.log)
  ctx.setTimer({ type: 'catchUpTimeout' }, electionRangeMs(node, ctx)[0])
}

/** The round is late. We keep trying as long as the new servers respond. */
export function handleCatchUpTimeout(node: RaftNode, _timer: unknown, ctx: RaftContext): void {
  const { role } = node
  if (role.type !== 'leader' || !role.membershipChange?.catchUp) return
  const { catchUp } = role.membershipChange
  const answeredRound = Math.min(...catchUp.newServers.map(peer => role.followers.get(peer)?.answeredRound ?? 0))
  catchUp.isRoundLate = true
  catchUp.silentTimeouts = answeredRound > catchUp.answeredHeartbeatRound ? 0 : catchUp.silentTimeouts + 1
  catchUp.answeredHeartbeatRound = answeredRound
  if (catchUp.silentTimeouts >= ctx.options.catchUpRoundsMax) abortCatchUp(node, role, role.membershipChange, ctx)
  else ctx.setTimer({ type: 'catchUpTimeout' }, electionRangeMs(node, ctx)[0])
}

/** Nothing is in the log yet, so the request has definitely failed. */
function abortCatchUp(node: RaftNode, role: Leader, { requestId, catchUp }: Change, ctx: RaftContext): void {
  for (const peer of catchUp!.newServers) {
    if (!node.configuration.learners.includes(peer)) role.followers.delete(peer)
  }
  role.membershipChange = null
  ctx.refuse(requestId, failureReasons.notCaughtUp)
}

// ---- Step 3: joint consensus (§6, Figure 11) ----

function appendConfiguration(node: RaftNode, role: Leader, { targetConfiguration }: Change, ctx: RaftContext): void {
  const configuration = ctx.decisions.nextConfiguration(node.configuration, targetConfiguration)
  ctx.options.figure2.appendEntry(node, role, { type: 'configuration', configuration }, ctx)
}

/** The leader switches to a configuration as soon as it appends it, and from then on replicates to its members. */
export function onLeaderAppend(
  node: RaftNode,
  role: Leader,
  configuration: MembershipConfiguration,
  ctx: RaftContext,
): void {
  node.configuration = configuration
  node.configurationIndex = lastIndex(node.log)
  const members = membersOf(configuration)
  for (const peer of role.followers.keys()) {
    if (!members.has(peer)) role.followers.delete(peer)
  }
  for (const peer of members) {
    if (peer !== ctx.self && !role.followers.has(peer))
      role.followers.set(peer, ctx.options.figure2.newProgress(peer, lastIndex(node.log)))
  }
  ctx.emit({ type: 'configurationChanged', configuration })
}

/**
 * Once C_old,new commits, C_old can no longer decide alone, so it is safe to append C_new. That commit ends the change.
 */
export function onLeaderCommit(node: RaftNode, role: Leader, ctx: RaftContext): void {
  const { configuration } = node
  if (node.configurationIndex > node.commitIndex) return
  if (isJoint(configuration)) {
    const next = simpleConfiguration(configuration.incoming, configuration.learners)
    return ctx.options.figure2.appendEntry(node, role, { type: 'configuration', configuration: next }, ctx)
  }
  if (role.membershipChange?.catchUp === null) {
    ctx.respond(role.membershipChange.requestId, undefined)
    role.membershipChange = null
  }
  if (isVoter(configuration, ctx.self)) return
  // A leader that is not in C_new announces the commit index in one last heartbeat and steps down.
  ctx.options.figure2.broadcastHeartbeat(node, role, ctx)
  ctx.options.figure2.becomeFollower(node, node.term, null, ctx)
}

/** If the configuration is already in the log, the next leader may complete the change, so its outcome is unknown. */
export function onStepDown({ membershipChange: change }: Leader, ctx: RaftContext): void {
  if (change === null) return
  if (change.catchUp === null) ctx.abandon(change.requestId, failureReasons.leadershipLost)
  else ctx.refuse(change.requestId, failureReasons.leadershipLost)
}
