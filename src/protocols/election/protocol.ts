// Elects the running node with the highest ID, using the bully algorithm (Garcia-Molina, 1982) or the ring algorithm
// (Chang & Roberts, 1979). Epochs and the optional majority vote are extensions.

import { compareMembers, majority, nextInRing } from '../../algorithms.ts'
import {
  bool,
  type CallContext,
  type Context,
  type Durable,
  defineProtocol,
  empty,
  enumOf,
  type Infer,
  intBetween,
  nullable,
  type PeerId,
  type ProtocolSchema,
  peer,
  protocolOptions,
  type RequestId,
  record,
  uint,
  uintMax,
} from '../../protocol.ts'

const ringMessageFields = {
  candidate: peer,
  epoch: uint,
  /** False for an ELECTION message, and true for the winner's ELECTED message. */
  isElected: bool,
  /** A random ID for detecting duplicates. */
  messageId: uint,
  /** The number of nodes that have forwarded the message. */
  hops: uint,
}
type RingMessage = Infer<typeof ringMessageRecord>
const ringMessageRecord = record(ringMessageFields)

const schema = {
  calls: {
    /** The bully algorithm's ELECTION message. The reply is OK. */
    election: { request: { epoch: uint }, response: empty },
    /** Passes a ring message to the successor. */
    ringMessage: { request: ringMessageFields, response: empty },
    /** Requests a vote for this epoch. The reply carries the voter's latest epoch. */
    agree: { request: { epoch: uint }, response: record({ isAgreed: bool, epoch: uint }) },
  },
  messages: {
    /** Announces the leader to all lower nodes and is repeated as a heartbeat. */
    coordinator: { epoch: uint },
  },
  timers: {
    announce: {},
    leaderTimeout: {},
  },
  requests: {
    /** Starts an election and returns the winner. */
    elect: { request: {}, response: peer },
  },
  events: {
    leads: { epoch: uint },
    follows: { leader: peer },
    stepsDown: {},
  },
  /** The latest epoch, and our vote in it. */
  durable: record({ epoch: uint, agreedTo: nullable(peer) }),
} as const satisfies ProtocolSchema

export type Election = typeof schema

export const electionDecisions = {
  isHigher: (one: PeerId, other: PeerId): boolean => compareMembers(one, other) > 0,

  /** A leader with a lower ID was elected while we were away, so we challenge it. */
  mustReplace: (self: PeerId, leader: PeerId): boolean => compareMembers(self, leader) > 0,

  /** Any two majorities share a node, and that node votes only once. */
  isMajority: (agreed: number, members: number): boolean => agreed >= majority(members),

  /** We vote for at most one candidate per epoch. */
  mayAgree: (agreedTo: PeerId | null, candidate: PeerId): boolean => agreedTo === null || agreedTo === candidate,

  /** We report only an elected leader, because the candidate that we voted for may still lose. */
  answerClients({ leader, waiting }: ElectionNode, ctx: Pick<Context<Election>, 'respond'>): void {
    if (leader !== null) for (const requestId of waiting.splice(0)) ctx.respond(requestId, leader)
  },

  /**
   * Whether we are still looking for higher nodes. A newer epoch must not stop that, because ring messages raise epochs
   * as they pass.
   */
  isSearching: ({ role, agreedBy }: ElectionNode): boolean => role === 'candidate' && agreedBy.size === 0,

  /**
   * A message that has passed every other node has missed its candidate. Two such messages would defeat the duplicate check.
   */
  isMessageExpired: (hops: number, peerCount: number): boolean => hops > peerCount,
}
export type ElectionDecisions = typeof electionDecisions

export interface ElectionNode {
  saved: Durable<Election>
  role: 'leader' | 'candidate' | 'follower'
  /** Null during an election. */
  leader: PeerId | null
  /** Higher nodes that have not answered this candidate yet. */
  readonly unanswered: Set<PeerId>
  readonly agreedBy: Set<PeerId>
  /** The ID of the last message that we sent for each candidate. */
  readonly sentMessageIds: Map<PeerId, number>
  /** Requests that are waiting for the election's result. */
  readonly waiting: RequestId<'elect'>[]
}

type ElectionContext = CallContext<Election, ElectionOptions, ElectionDecisions>

export const options = protocolOptions({
  algorithm: [enumOf('bully', 'ring'), 'bully'],
  /** Whether a candidate needs votes from a majority. Neither paper requires this. */
  needsMajority: [bool, true],
  /** How long we wait for a reply before assuming that the node has crashed. */
  responseTimeoutMs: [intBetween(1, 60_000), 500],
  /** The leader's heartbeat interval. */
  announceMs: [intBetween(1, 60_000), 1_000],
  leaderTimeoutMs: [intBetween(1, 60_000), 4_000],
})
export type ElectionOptions = typeof options.defaultOptions

const waitingMax = 20
const messageIdMax = 2 ** 40

export const election = defineProtocol({
  name: 'election',
  schema,
  options,
  decisions: electionDecisions,
  callTimeoutMs: options => options.responseTimeoutMs,

  /** The highest member is the initial leader. A node that restarts calls an election. */
  start(ctx, saved): ElectionNode {
    const highest = ctx.initialMembers.reduce((one, other) => (ctx.decisions.isHigher(one, other) ? one : other))
    const node: ElectionNode = {
      saved: saved ?? { epoch: 0, agreedTo: highest },
      role: 'follower',
      leader: highest,
      unanswered: new Set(),
      agreedBy: new Set(),
      sentMessageIds: new Map(),
      waiting: [],
    }
    if (saved !== undefined) startElection(node, ctx)
    else if (highest !== ctx.self) ctx.setTimer({ type: 'leaderTimeout' }, ctx.options.leaderTimeoutMs)
    else {
      node.role = 'leader'
      ctx.setTimer({ type: 'announce' }, ctx.options.announceMs)
    }
    return node
  },

  onCall: {
    election(node, { epoch }, caller, ctx) {
      ctx.reply(caller, undefined)
      joinElection(node, epoch, ctx)
    },

    ringMessage(node, message, caller, ctx) {
      ctx.reply(caller, undefined)
      receiveRingMessage(node, message, ctx)
    },

    agree(node, { epoch }, caller, ctx) {
      learnEpoch(node, epoch, ctx)
      const isAgreed = epoch === node.saved.epoch && ctx.decisions.mayAgree(node.saved.agreedTo, caller.peer)
      if (isAgreed && node.saved.agreedTo !== caller.peer) save(node, { epoch, agreedTo: caller.peer }, ctx)
      ctx.reply(caller, { isAgreed, epoch: node.saved.epoch })
      ctx.decisions.answerClients(node, ctx)
    },
  },

  onReply: {
    election(node, response, { peer }, ctx) {
      if (node.role !== 'candidate' || !node.unanswered.delete(peer)) return
      if (response !== null)
        node.role = 'follower' // A higher node takes over.
      else if (node.unanswered.size === 0) standForEpoch(node, ctx)
    },

    ringMessage(node, response, { peer, request }, ctx) {
      if (response === null) sendRingMessage(node, request, peer, ctx) // Skip the unresponsive successor.
    },

    agree(node, response, { peer, request }, ctx) {
      if (response === null) return
      learnEpoch(node, response.epoch, ctx)
      if (node.role !== 'candidate' || request.epoch !== node.saved.epoch || !response.isAgreed) return
      if (!node.agreedBy.has(ctx.self)) return // We have since started another election.
      node.agreedBy.add(peer)
      leadIfAgreed(node, ctx)
    },
  },

  onMessage: {
    coordinator: (node, { epoch }, from, ctx) => void hearOfLeader(node, from, epoch, ctx),
  },

  onTimer: {
    announce(node, _timer, ctx) {
      if (node.role === 'leader') announce(node, ctx)
    },

    leaderTimeout: (node, _timer, ctx) => startElection(node, ctx),
  },

  onRequest: {
    elect(node, _request, requestId, ctx) {
      if (node.waiting.length === waitingMax) return ctx.refuse(requestId, 'too many are waiting')
      node.waiting.push(requestId)
      joinElection(node, node.saved.epoch, ctx)
    },
  },
})

function save(node: ElectionNode, saved: Durable<Election>, ctx: ElectionContext): void {
  node.saved = saved
  ctx.save(saved)
}

/** A newer epoch means that the current leader has been replaced, or is about to be. */
function learnEpoch(node: ElectionNode, epoch: number, ctx: ElectionContext): void {
  if (epoch <= node.saved.epoch) return
  save(node, { epoch, agreedTo: null }, ctx)
  if (!ctx.decisions.isSearching(node)) awaitLeader(node, ctx)
}

function awaitLeader(node: ElectionNode, ctx: ElectionContext): void {
  stopLeading(node, ctx)
  node.role = 'follower'
  node.leader = null
  ctx.setTimer({ type: 'leaderTimeout' }, ctx.options.leaderTimeoutMs)
}

function stopLeading(node: ElectionNode, ctx: ElectionContext): void {
  if (node.role === 'leader') ctx.emit({ type: 'stepsDown' })
}

/** Starts an election, unless we are already in one. */
function joinElection(node: ElectionNode, epoch: number, ctx: ElectionContext): void {
  const isElecting = node.leader === null
  learnEpoch(node, epoch, ctx)
  if (!isElecting) startElection(node, ctx)
}

function startElection(node: ElectionNode, ctx: ElectionContext): void {
  awaitLeader(node, ctx)
  node.role = 'candidate'
  node.agreedBy.clear()
  node.unanswered.clear()
  const { epoch } = node.saved
  if (ctx.options.algorithm === 'ring') return sendOwnRingMessage(node, false, ctx)
  for (const peer of ctx.peers) if (ctx.decisions.isHigher(peer, ctx.self)) node.unanswered.add(peer)
  for (const peer of node.unanswered) ctx.call(peer, { type: 'election', epoch })
  if (node.unanswered.size === 0) standForEpoch(node, ctx)
}

function sendOwnRingMessage(node: ElectionNode, isElected: boolean, ctx: ElectionContext): void {
  const messageId = ctx.random.between(0, messageIdMax)
  sendRingMessage(node, { candidate: ctx.self, epoch: node.saved.epoch, isElected, messageId, hops: 0 }, ctx.self, ctx)
}

/** Sends the message to the successor of `after`. If no other node is left, we receive it ourselves. */
function sendRingMessage(node: ElectionNode, message: RingMessage, after: PeerId, ctx: ElectionContext): void {
  node.sentMessageIds.set(message.candidate, message.messageId)
  const next = nextInRing(after, [...ctx.peers, ctx.self])!
  if (next === ctx.self) receiveRingMessage(node, message, ctx)
  else ctx.call(next, { ...message, type: 'ringMessage' })
}

function receiveRingMessage(node: ElectionNode, message: RingMessage, ctx: ElectionContext): void {
  const { candidate, epoch, isElected, messageId, hops } = message
  const isOwn = candidate === ctx.self
  const wasSent = node.sentMessageIds.get(candidate) === messageId
  if (isOwn !== wasSent) return // This is a duplicate.
  if (ctx.decisions.isMessageExpired(hops, ctx.peers.length)) return
  const passOn = () =>
    sendRingMessage(node, { ...message, epoch: Math.max(epoch, node.saved.epoch), hops: hops + 1 }, ctx.self, ctx)
  if (isOwn) {
    node.sentMessageIds.delete(candidate)
    learnEpoch(node, epoch, ctx)
    if (node.role === 'candidate') standForEpoch(node, ctx)
  } else if (isElected) {
    if (hearOfLeader(node, candidate, epoch, ctx)) passOn()
  } else if (ctx.decisions.isHigher(candidate, ctx.self)) {
    awaitLeader(node, ctx)
    passOn()
    // The candidate may win the next epoch and crash before we hear of it, so we must not reuse that epoch.
    learnEpoch(node, Math.min(epoch + 1, uintMax), ctx)
  } else {
    joinElection(node, epoch, ctx) // Replace the lower ID with our own.
  }
}

/** No higher node has responded, so we claim the next epoch. */
function standForEpoch(node: ElectionNode, ctx: ElectionContext): void {
  const epoch = node.saved.epoch + 1
  save(node, { epoch, agreedTo: ctx.self }, ctx)
  node.agreedBy.clear()
  node.agreedBy.add(ctx.self)
  if (ctx.options.needsMajority) for (const peer of ctx.peers) ctx.call(peer, { type: 'agree', epoch })
  ctx.setTimer({ type: 'leaderTimeout' }, 2 * ctx.options.responseTimeoutMs) // Retry before the others time out.
  leadIfAgreed(node, ctx)
}

function leadIfAgreed(node: ElectionNode, ctx: ElectionContext): void {
  if (ctx.options.needsMajority && !ctx.decisions.isMajority(node.agreedBy.size, ctx.peers.length + 1)) return
  const { epoch } = node.saved
  node.role = 'leader'
  node.leader = ctx.self
  ctx.cancelTimer({ type: 'leaderTimeout' })
  ctx.emit({ type: 'leads', epoch })
  ctx.decisions.answerClients(node, ctx)
  if (ctx.options.algorithm === 'bully') return announce(node, ctx)
  ctx.setTimer({ type: 'announce' }, ctx.options.announceMs)
  sendOwnRingMessage(node, true, ctx)
}

function announce(node: ElectionNode, ctx: ElectionContext): void {
  ctx.setTimer({ type: 'announce' }, ctx.options.announceMs)
  for (const peer of ctx.peers)
    if (ctx.decisions.isHigher(ctx.self, peer)) ctx.send(peer, { type: 'coordinator', epoch: node.saved.epoch })
}

/** Handles a leader's announcement and returns whether we now follow it. */
function hearOfLeader(node: ElectionNode, leader: PeerId, epoch: number, ctx: ElectionContext): boolean {
  const { saved } = node
  if (epoch < saved.epoch || (epoch === saved.epoch && saved.agreedTo !== null && saved.agreedTo !== leader)) {
    if (node.role === 'leader') startElection(node, ctx) // This tells the rival about our epoch.
    return false
  }
  if (ctx.decisions.mustReplace(ctx.self, leader)) {
    joinElection(node, epoch, ctx)
    return false
  }
  if (epoch > saved.epoch || saved.agreedTo === null) save(node, { epoch, agreedTo: leader }, ctx)
  if (node.leader !== leader) ctx.emit({ type: 'follows', leader })
  stopLeading(node, ctx)
  node.role = 'follower'
  node.leader = leader
  ctx.setTimer({ type: 'leaderTimeout' }, ctx.options.leaderTimeoutMs)
  ctx.decisions.answerClients(node, ctx)
  return true
}
