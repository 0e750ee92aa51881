// Safra's algorithm detects termination with a token on a ring (Dijkstra, "Shmuel Safra's Version of Termination
// Detection", EWD 998, 1987).

import { nextInRing } from '../../algorithms.ts'
import {
  bool,
  type Context,
  type Durable,
  defineProtocol,
  empty,
  enumOf,
  int,
  intBetween,
  type Message,
  type PeerId,
  type ProtocolSchema,
  peer,
  peerId,
  protocolOptions,
  record,
  setOf,
  uint,
} from '../../protocol.ts'

const tasksMax = 20
const tasks = intBetween(1, tasksMax)
const callsMax = 500

const schema = {
  messages: {
    /** A work message, which makes its receiver active. */
    work: { id: uint, tasks },
    /** `balance` sums the counts of the nodes visited so far. */
    token: { round: uint, balance: int, isBlack: bool },
  },
  timers: {
    taskDone: {},
    /** The initiator starts a round, either after the previous one or to replace a lost token. */
    nextRound: {},
  },
  requests: {
    /** Only an active node can send work. */
    sendWork: { request: { peer, tasks }, response: empty },
  },
  events: {
    sentWork: { peer },
    becamePassive: {},
    /** The initiator announces termination. */
    ended: { balance: int, isBlack: bool },
    notYet: { balance: int, isBlack: bool },
  },
  durable: record({
    tasks: intBetween(0, 2 * tasksMax),
    balance: int,
    isBlack: bool,
    /** The last round in which we passed the token on. */
    latestRound: uint,
    /** On the initiator, the last round whose token returned. */
    finishedRound: uint,
    receivedIds: setOf(uint, callsMax),
    hasEnded: bool,
  }),
} as const satisfies ProtocolSchema

export type Termination = typeof schema

type Token = Extract<Message<Termination>, { readonly type: 'token' }>

export interface TerminationNode {
  saved: Durable<Termination>
  /** We hold the token while we are active. */
  token: Token | null
}

type TerminationContext = Context<Termination, TerminationOptions, TerminationDecisions>

export const first = peerId('n1')

const options = protocolOptions({
  /** The naive algorithm ignores counts and colors. */
  method: [enumOf('naive', 'safra'), 'safra'],
  /** The number of tasks that each node starts with. */
  firstTasks: [intBetween(0, tasksMax), 1],
  taskMs: [intBetween(1, 60_000), 1_000],
  /** The probability that finishing a task sends work to another node. */
  sendPerMille: [intBetween(0, 1_000), 0],
  /** The pause between token rounds. */
  roundMs: [intBetween(1, 60_000), 1_500],
})
export type TerminationOptions = typeof options.defaultOptions

const terminationDecisions = {
  /** A sum of zero means that every message sent has been received. */
  areCallsReceived: (balance: number): boolean => balance === 0,

  /**
   * A receiver decrements its count and turns black. The sender may have been reactivated behind the
   * token, in which case this round's sum includes our receipt but not the send.
   */
  afterReceipt: (balance: number) => ({ balance: balance - 1, isBlack: true }),

  /** A token that seems lost may still be whitening nodes, so its replacement starts out black. */
  isTrusted: (round: number, finishedRound: number): boolean => finishedRound === round - 1,

  /** An inconclusive round proves nothing, so the initiator tries again. */
  afterFailedRound: (ctx: Context<Termination, TerminationOptions>): void =>
    ctx.setTimer({ type: 'nextRound' }, ctx.options.roundMs),
}
export type TerminationDecisions = typeof terminationDecisions

/** The initiator considers the token lost after this many round intervals. */
const lostAfterRounds = 8

export const termination = defineProtocol({
  name: 'termination',
  schema,
  options,
  decisions: terminationDecisions,

  start(ctx, durable): TerminationNode {
    const saved = durable ?? {
      tasks: ctx.initialMembers.includes(ctx.self) ? ctx.options.firstTasks : 0, // Late joiners start out passive.
      balance: 0,
      isBlack: false,
      latestRound: 0,
      finishedRound: 0,
      receivedIds: new Set(),
      hasEnded: false,
    }
    if (durable === undefined) ctx.save(saved)
    if (saved.tasks > 0) ctx.setTimer({ type: 'taskDone' }, ctx.options.taskMs)
    if (ctx.self === first && !saved.hasEnded) ctx.setTimer({ type: 'nextRound' }, ctx.options.roundMs)
    return { saved, token: null }
  },

  onRequest: {
    sendWork(node, { peer, tasks }, requestId, ctx) {
      if (node.saved.tasks === 0) return ctx.refuse(requestId, 'whoever sits calls nobody')
      if (!ctx.peers.includes(peer)) return ctx.refuse(requestId, 'there is nobody with this name')
      call(node, peer, tasks, ctx)
      ctx.respond(requestId, undefined)
    },
  },

  onMessage: {
    work(node, { id, tasks }, _from, ctx) {
      const { saved } = node
      if (saved.receivedIds.has(id) || saved.receivedIds.size === callsMax) return
      change(
        node,
        {
          tasks: Math.min(2 * tasksMax, saved.tasks + tasks),
          ...ctx.decisions.afterReceipt(saved.balance),
          receivedIds: new Set([...saved.receivedIds, id]),
        },
        ctx,
      )
      if (saved.tasks === 0) ctx.setTimer({ type: 'taskDone' }, ctx.options.taskMs)
    },

    token(node, token, _from, ctx) {
      const { latestRound, finishedRound } = node.saved
      const isNew =
        ctx.self === first ? token.round === latestRound && finishedRound < latestRound : token.round > latestRound
      if (!isNew) return
      node.token = token
      passOn(node, ctx)
    },
  },

  onTimer: {
    taskDone(node, _timer, ctx) {
      if (ctx.random.chance(ctx.options.sendPerMille / 1_000)) {
        const peers = [...ctx.peers]
        if (peers.length > 0) call(node, ctx.random.pick(peers), 1, ctx)
      }
      change(node, { tasks: node.saved.tasks - 1 }, ctx)
      if (node.saved.tasks > 0) return ctx.setTimer({ type: 'taskDone' }, ctx.options.taskMs)
      ctx.emit({ type: 'becamePassive' })
      passOn(node, ctx)
    },
    nextRound: (node, _timer, ctx) => beginRound(node, ctx),
  },
})

function beginRound(node: TerminationNode, ctx: TerminationContext): void {
  ctx.setTimer({ type: 'nextRound' }, lostAfterRounds * ctx.options.roundMs)
  const round = node.saved.latestRound + 1
  node.token = null
  const isBlack = !ctx.decisions.isTrusted(round, node.saved.finishedRound)
  change(node, { latestRound: round, isBlack: false }, ctx)
  ctx.send(nextInRing(ctx.self, ctx.peers) ?? ctx.self, { type: 'token', round, balance: 0, isBlack })
}

/** Once we are passive, we add our count and color to the token, forward it, and turn white. */
function passOn(node: TerminationNode, ctx: TerminationContext): void {
  const { token, saved } = node
  if (token === null || saved.tasks > 0) return
  const balance = token.balance + saved.balance
  const isBlack = token.isBlack || saved.isBlack
  if (ctx.self === first) return finishRound(node, balance, isBlack, ctx)
  node.token = null
  change(node, { latestRound: token.round, isBlack: false }, ctx)
  ctx.send(nextInRing(ctx.self, ctx.peers) ?? ctx.self, { ...token, balance, isBlack })
}

function finishRound(node: TerminationNode, balance: number, isBlack: boolean, ctx: TerminationContext): void {
  const { latestRound } = node.saved
  node.token = null
  const isOver = ctx.options.method === 'naive' || (ctx.decisions.areCallsReceived(balance) && !isBlack)
  change(node, { finishedRound: latestRound, hasEnded: isOver }, ctx)
  ctx.emit({ type: isOver ? 'ended' : 'notYet', balance, isBlack })
  if (isOver) ctx.cancelTimer({ type: 'nextRound' })
  else ctx.decisions.afterFailedRound(ctx)
}

function call(node: TerminationNode, peer: PeerId, tasks: number, ctx: TerminationContext): void {
  change(node, { balance: node.saved.balance + 1 }, ctx)
  ctx.send(peer, { type: 'work', id: ctx.random.between(0, 2 ** 40), tasks })
  ctx.emit({ type: 'sentWork', peer })
}

function change(node: TerminationNode, changes: Partial<Durable<Termination>>, ctx: TerminationContext): void {
  node.saved = { ...node.saved, ...changes }
  ctx.save(node.saved)
}
