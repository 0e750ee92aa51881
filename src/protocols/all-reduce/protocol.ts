// All-reduce (Patarasuk & Yuan, 2009): every worker starts with a vector and ends with the sum of all of them. Here the
// vectors are model updates, which each worker computes from its own training examples.

import { compareMembers } from '../../algorithms.ts'
import {
  type CallContext,
  type Caller,
  type Durable,
  defineProtocol,
  empty,
  enumOf,
  type Infer,
  intBetween,
  list,
  nullable,
  type PeerId,
  type ProtocolSchema,
  peer,
  protocolOptions,
  type RequestId,
  record,
  uint,
} from '../../protocol.ts'
import { bitmapOf } from './bitmap-schema.ts'
import {
  add,
  classify,
  correctionsFor,
  digitCount,
  idOf,
  modelSize,
  pixelsPerSide,
  split,
  untrained,
  weightMax,
} from './perceptron.ts'

const digit = intBetween(0, digitCount - 1)
const pixels = bitmapOf(pixelsPerSide, pixelsPerSide)
const weights = list(intBetween(-weightMax, weightMax), modelSize)

const example = record({
  pixels,
  digit,
  /**
   * The first round that uses this example. Recording the round lets a worker recompute the same update after a crash.
   */
  sinceRound: uint,
})

const model = record({ round: uint, weights })
export type Model = Infer<typeof model>

/** Identifies a round. Chunks can be combined only if all three fields match. */
const round = { round: uint, modelId: uint, members: list(peer, 100) }
const sum = record({ values: nullable(weights), newer: nullable(model) })

const schema = {
  messages: {},
  timers: { nextRound: {} },
  calls: {
    /** On a ring, a worker pulls the next chunk from its predecessor. */
    getPart: { request: { ...round, step: uint }, response: sum },
    /** In a star, a worker sends its update to the hub and gets the sum back. */
    addUp: { request: { ...round, values: weights }, response: sum },
    getModel: { request: {}, response: model },
  },
  requests: {
    draw: { request: { pixels, digit }, response: empty },
    recognise: { request: { pixels }, response: digit },
  },
  events: {
    learned: { round: uint },
    caughtUp: { round: uint },
    guessed: { digit },
  },
  durable: record({ round: uint, weights, examples: list(example, 50) }),
} as const satisfies ProtocolSchema

export type AllReduce = typeof schema

interface RoundId {
  readonly round: number
  readonly modelId: number
  readonly members: readonly PeerId[]
}

export interface Round extends RoundId {
  /** The number of chunks received so far. */
  readonly step: number
  /** The chunks of the update. A chunk is complete once every worker has added to it. */
  readonly parts: readonly (readonly number[])[]
  /** The chunk that our successor needs in each step. In a star, this holds the sum. */
  readonly outgoing: readonly (readonly number[])[]
}

export interface AllReduceNode {
  saved: Durable<AllReduce>
  current: Round
  /** We keep the previous round for workers that have not finished it. */
  previous: Round | null
  /** Our successor's requests for chunks that we do not have yet, by step. */
  readonly waiting: Map<number, Caller<'getPart'>>
  /** The updates that the hub of a star has received. */
  readonly collected: Map<PeerId, { readonly caller: Caller<'addUp'>; readonly values: readonly number[] }>
}

type AllReduceContext = CallContext<AllReduce, AllReduceOptions, AllReduceDecisions>

const options = protocolOptions({
  topology: [enumOf('ring', 'star'), 'ring'],
  /** The pause between rounds. */
  pauseMs: [intBetween(1, 60_000), 300],
  timeoutMs: [intBetween(1, 60_000), 500],
})
export type AllReduceOptions = typeof options.defaultOptions

const allReduceDecisions = {
  /** A chunk is summed for n − 1 steps (reduce-scatter) and then copied for n − 1 steps (all-gather). */
  combine: (isComplete: boolean, own: readonly number[], received: readonly number[]): readonly number[] =>
    isComplete ? received : add(own, received),

  /** The later round wins. The model ID breaks ties between workers that trained separately. */
  isNewer: (model: Model, own: Model): boolean =>
    (model.round - own.round || idOf(model.weights) - idOf(own.weights)) > 0,

  /** The membership determines both the chunk boundaries and the terms of the sum. */
  areSameMembers: (left: readonly PeerId[], right: readonly PeerId[]): boolean => `${left}` === `${right}`,

  /** We may already have sent part of this round's update, so it must not change. */
  firstRoundOfExample: (round: number): number => round + 1,
}
export type AllReduceDecisions = typeof allReduceDecisions

export const examplesMax = 50

export const allReduce = defineProtocol({
  name: 'all-reduce',
  schema,
  options,
  decisions: allReduceDecisions,
  callTimeoutMs: options => options.timeoutMs,

  start(ctx, saved = { round: 0, weights: untrained, examples: [] }): AllReduceNode {
    ctx.setTimer({ type: 'nextRound' }, ctx.options.pauseMs)
    return {
      saved,
      current: roundFor(saved, ctx),
      previous: null,
      waiting: new Map(),
      collected: new Map(),
    }
  },

  onPeers: (node, _peers, ctx) => begin(node, ctx),

  onRequest: {
    draw(node, { pixels, digit }, requestId: RequestId<'draw'>, ctx) {
      const { examples, round } = node.saved
      if (examples.length === examplesMax) return ctx.refuse(requestId, 'there is no more paper')
      node.saved = {
        ...node.saved,
        examples: [...examples, { pixels, digit, sinceRound: ctx.decisions.firstRoundOfExample(round) }],
      }
      ctx.save(node.saved)
      ctx.respond(requestId, undefined)
    },
    recognise(node, { pixels }, requestId, ctx) {
      const digit = classify(node.saved.weights, pixels)
      ctx.emit({ type: 'guessed', digit })
      ctx.respond(requestId, digit)
    },
  },

  onTimer: {
    nextRound: (node, _timer, ctx) => takePart(node, ctx),
  },

  onCall: {
    getModel: (node, _request, caller, ctx) => ctx.reply(caller, modelOf(node)),

    getPart(node, request, caller, ctx) {
      const round = [node.current, node.previous].find(round => round !== null && isSameRound(round, request, ctx))
      if (round == null) return compareModels(node, request, caller, ctx)
      const values = round.outgoing[request.step]
      if (values !== undefined) ctx.reply(caller, { values, newer: null })
      else if (round === node.current && request.step < 2 * round.members.length) node.waiting.set(request.step, caller)
    },

    addUp(node, request, caller, ctx) {
      if (node.previous !== null && isSameRound(node.previous, request, ctx))
        return ctx.reply(caller, { values: node.previous.outgoing[0] ?? null, newer: null })
      if (!isSameRound(node.current, request, ctx)) return compareModels(node, request, caller, ctx)
      if (request.values.length < modelSize) return
      node.collected.set(caller.peer, { caller, values: request.values })
      finishStar(node, ctx)
    },
  },

  onReply: {
    getModel(node, model, _call, ctx) {
      if (model !== null) catchUp(node, model, ctx)
    },

    getPart(node, response, { request }, ctx) {
      const { current } = node
      if (!isSameRound(current, request, ctx) || request.step !== current.step) return
      if (response === null) return takePart(node, ctx)
      if (response.newer !== null) return catchUp(node, response.newer, ctx)
      receivePart(node, response.values ?? [], ctx)
    },

    addUp(node, response, { request }, ctx) {
      if (!isSameRound(node.current, request, ctx)) return
      if (response === null) return takePart(node, ctx)
      if (response.newer !== null) return catchUp(node, response.newer, ctx)
      if (response.values?.length === modelSize) finish(node, response.values, [], ctx)
    },
  },
})

function isSameRound(left: RoundId, right: RoundId, ctx: AllReduceContext): boolean {
  const isSameModel = left.round === right.round && left.modelId === right.modelId
  return isSameModel && ctx.decisions.areSameMembers(left.members, right.members)
}

/** Sends the next request of the current round. */
function takePart(node: AllReduceNode, ctx: AllReduceContext): void {
  const { members, round, modelId, parts, step } = node.current
  const [first] = members
  const place = members.indexOf(ctx.self)
  if (members.length === 1) return finish(node, parts.flat(), [], ctx)
  if (ctx.options.topology === 'ring') {
    const before = members.at(place - 1)!
    return ctx.call(before, { type: 'getPart', members, round, modelId, step })
  }
  if (place === 0) finishStar(node, ctx)
  else ctx.call(first!, { type: 'addUp', members, round, modelId, values: parts.flat() })
}

function receivePart(node: AllReduceNode, values: readonly number[], ctx: AllReduceContext): void {
  const { members, step, parts, outgoing } = node.current
  const count = members.length
  const index = partAt(members.indexOf(ctx.self), step, count)
  if (values.length !== parts[index]!.length) return
  const part = ctx.decisions.combine(step >= count - 1, parts[index]!, values)
  node.current = {
    ...node.current,
    step: step + 1,
    parts: parts.with(index, part),
    outgoing: [...outgoing, part],
  }
  const caller = node.waiting.get(step + 1)
  node.waiting.delete(step + 1)
  if (caller !== undefined) ctx.reply(caller, { values: part, newer: null })
  if (step + 1 === 2 * (count - 1)) finish(node, node.current.parts.flat(), node.current.outgoing, ctx)
  else takePart(node, ctx)
}

function finishStar(node: AllReduceNode, ctx: AllReduceContext): void {
  const { members, parts } = node.current
  if (ctx.options.topology !== 'star' || node.collected.size < members.length - 1) return
  const all = [...node.collected.values()]
  const sum = all.reduce<readonly number[]>((sum, { values }) => add(sum, values), parts.flat())
  for (const { caller } of all) ctx.reply(caller, { values: sum, newer: null })
  finish(node, sum, [sum], ctx)
}

function finish(node: AllReduceNode, sum: readonly number[], outgoing: Round['outgoing'], ctx: AllReduceContext): void {
  const { round, weights } = node.saved
  node.saved = { ...node.saved, round: round + 1, weights: add(weights, sum) }
  ctx.save(node.saved)
  ctx.emit({ type: 'learned', round: round + 1 })
  const previous = { ...node.current, outgoing }
  begin(node, ctx)
  node.previous = previous
}

/** The caller is in a different round, so the worker that is behind adopts the other's model. */
function compareModels(
  node: AllReduceNode,
  asked: RoundId,
  caller: Caller<'getPart' | 'addUp'>,
  ctx: AllReduceContext,
): void {
  const difference = asked.round - node.saved.round || asked.modelId - idOf(node.saved.weights)
  if (difference < 0) ctx.reply(caller, { values: null, newer: modelOf(node) })
  else if (difference > 0) ctx.call(caller.peer, { type: 'getModel' })
}

function catchUp(node: AllReduceNode, { round, weights }: Model, ctx: AllReduceContext): void {
  if (!ctx.decisions.isNewer({ round, weights }, node.saved) || weights.length < modelSize) return
  node.saved = { ...node.saved, round, weights }
  ctx.save(node.saved)
  ctx.emit({ type: 'caughtUp', round })
  begin(node, ctx)
}

function begin(node: AllReduceNode, ctx: AllReduceContext): void {
  node.current = roundFor(node.saved, ctx)
  node.previous = null
  node.waiting.clear()
  node.collected.clear()
  ctx.setTimer({ type: 'nextRound' }, ctx.options.pauseMs)
}

function roundFor({ round, weights, examples }: Durable<AllReduce>, ctx: AllReduceContext): Round {
  const members = [ctx.self, ...ctx.peers].sort(compareMembers)
  const corrections = correctionsFor(
    weights,
    examples.filter(({ sinceRound }) => sinceRound <= round),
  )
  const parts = split(corrections, members.length)
  return { round, modelId: idOf(weights), members, step: 0, parts, outgoing: [parts[members.indexOf(ctx.self)]!] }
}

/** The index of the chunk that the worker at `place` on the ring receives in a step. */
export const partAt = (place: number, step: number, count: number): number => (place - 1 - step + 2 * count) % count

const modelOf = ({ saved: { round, weights } }: AllReduceNode): Model => ({ round, weights })
