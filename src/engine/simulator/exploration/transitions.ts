// Generates a state's successors, one for each possible delivery, timer, request, crash, restart and Byzantine action.

import { assert, unreachable } from '../../core/assert.ts'
import { MemberList } from '../../core/cluster-members.ts'
import { isWellFormed } from '../../core/codec.ts'
import type { PeerId, RequestId } from '../../core/ids.ts'
import type { Effect, Input, Job, JobDefinition, Protocol, ProtocolSchema, Request } from '../../core/protocol.ts'
import { deriveSeed, type RandomState, SeededRandom } from '../../core/seeded-random.ts'
import { deepClone } from '../../core/state-value.ts'
import { StepContext, step } from '../../core/step.ts'
import type { ByzantineAction } from '../../faults/byzantine-action.ts'
import { byzantineTransform, signatureOf } from '../../faults/byzantine-node.ts'
import type { Fault } from '../../faults/fault.ts'
import type { MessageLostTraceEvent, TraceEvent } from '../../trace/event.ts'
import type { ExplorationBounds } from './bounds.ts'
import { type ClusterState, type HostState, isSamePart, type PendingInput, statePart } from './cluster-state.ts'
import { StepError } from './step-error.ts'

// Applies a step's effects to an explored state, as a host would.

class EffectPerformer<V extends ProtocolSchema, Node> {
  readonly #protocol: Protocol<V, Node>
  readonly #members: readonly PeerId[]
  readonly #bounds: ExplorationBounds<V>

  constructor(protocol: Protocol<V, Node>, members: readonly PeerId[], bounds: ExplorationBounds<V>) {
    this.#protocol = protocol
    this.#members = members
    this.#bounds = bounds
  }

  /** Returns the host's new state and the pending inputs that the effects create. */
  perform(
    state: ClusterState<V, Node>,
    nodeIndex: number,
    node: Node,
    effects: readonly Effect<V>[],
  ): { readonly host: HostState<V, Node>; readonly causedInputs: readonly PendingInput<V>[] } {
    let { durable, timers } = state.hosts[nodeIndex]!
    const causedInputs: PendingInput<V>[] = []
    const isOrdered = !this.#bounds.ignoresInsertionOrder
    const cause = state.eventCount
    for (const effect of effects) {
      switch (effect.type) {
        case 'save':
          durable = effect.durable
          break
        case 'send': {
          const { message } = effect
          const to = this.#members.indexOf(effect.to)
          const input = { type: 'message', from: this.#members[nodeIndex]!, message } as const
          if (to >= 0)
            causedInputs.push({ to, input, cause, ...statePart([effect.to, input.from, message], isOrdered) })
          break
        }
        case 'startJob': {
          const { job } = effect
          const { run } = this.#protocol.jobs![job.type] as JobDefinition<Job<V>, unknown>
          const result = run(job)
          const input = { type: 'done', job, result } as const
          causedInputs.push({
            to: nodeIndex,
            input,
            cause,
            ...statePart([this.#members[nodeIndex], job, result], isOrdered),
          })
          break
        }
        case 'set':
        case 'cancel': {
          const changed = statePart(effect.timer)
          timers = timers.filter(timer => !isSamePart(timer, changed))
          if (effect.type === 'cancel') break
          const dueMs = this.#bounds.isSynchronous ? state.nowMs + effect.delayMs : 0
          timers = [...timers, { dueMs, cause, ...changed }]
          break
        }
        case 'respond': // There are no clients to react to outcomes.
        case 'refuse':
        case 'abandon':
        case 'emit': // Properties read these from the step's trace event.
          break
        default:
          unreachable(effect)
      }
    }
    return { host: { node, durable, timers, ...statePart([durable, node], isOrdered) }, causedInputs }
  }
}

/** A successor state, before the properties have checked its events. */
export interface Transition<V extends ProtocolSchema, Node> {
  readonly state: ClusterState<V, Node>
  readonly events: readonly TraceEvent<V>[]
}

type StateChange<V extends ProtocolSchema, Node> = Partial<
  Pick<ClusterState<V, Node>, 'pendingInputs' | 'faultBudget' | 'requestedCount' | 'nowMs'>
>

export class TransitionGenerator<V extends ProtocolSchema, Node> {
  readonly #protocol: Protocol<V, Node>
  readonly #members: readonly PeerId[]
  readonly #bounds: ExplorationBounds<V>
  readonly #effects: EffectPerformer<V, Node>
  readonly #contexts: readonly StepContext<V>[]
  /** A node draws the same random numbers at every step, except when it restarts after a crash. */
  readonly #random: readonly RandomState[]

  constructor(protocol: Protocol<V, Node>, members: readonly PeerId[], bounds: ExplorationBounds<V>) {
    this.#protocol = protocol
    this.#members = members
    this.#bounds = bounds
    this.#effects = new EffectPerformer(protocol, members, bounds)
    const all = new MemberList(members)
    this.#contexts = members.map(member => new StepContext<V>(member, all))
    this.#random = members.map((_, index) => this.#drawRandom(index, 0))
  }

  /** Symmetric nodes share a seed, because different random numbers would distinguish them. */
  #drawRandom(index: number, crashCount: number): RandomState {
    const seed = deriveSeed(0, 'explore', this.#bounds.isSymmetric ? '' : this.#members[index]!, crashCount)
    return new SeededRandom(seed).state
  }

  #startNode(
    state: ClusterState<V, Node>,
    index: number,
    precedingEvents: readonly TraceEvent<V>[] = [],
  ): Generator<Transition<V, Node>> {
    const durable = deepClone(state.hosts[index]!.durable) as never
    const random = this.#drawRandom(index, this.#bounds.crashes - state.faultBudget.crashes)
    const input = { type: 'start', durable, random } as const
    return this.#stepNode(state, index, input, precedingEvents[0]?.index ?? null, {}, precedingEvents)
  }

  *from(state: ClusterState<V, Node>): Generator<Transition<V, Node>> {
    for (const transition of this.#steps(state)) yield* this.#withinCapacity(transition, 0)
  }

  /** Drops messages that exceed the network's capacity, yielding one successor for each choice of messages. */
  *#withinCapacity({ state, events }: Transition<V, Node>, from: number): Generator<Transition<V, Node>> {
    const { pendingInputs } = state
    const messageCount = pendingInputs.filter(({ input }) => input.type === 'message').length
    if (messageCount <= this.#bounds.messagesInFlightMax) return yield { state, events }
    for (let at = from; at < pendingInputs.length; at++) {
      if (pendingInputs[at]!.input.type !== 'message') continue
      const lost = this.#drop(state, pendingInputs[at]!, 'loss', { pendingInputs: pendingInputs.toSpliced(at, 1) })
      yield* this.#withinCapacity({ state: lost.state, events: [...events, ...lost.events] }, at)
    }
  }

  *#steps(state: ClusterState<V, Node>): Generator<Transition<V, Node>> {
    const { startedCount } = state
    if (startedCount < this.#members.length)
      return yield* this.#startNode({ ...state, startedCount: startedCount + 1 }, startedCount)
    yield* this.#timerFirings(state)
    if (!this.#bounds.isSynchronous || !this.#isTimerDue(state)) yield* this.#deliveries(state)
    yield* this.#requests(state)
    yield* this.#crashes(state)
    yield* this.#restarts(state)
  }

  /** Any timer may fire at any point. In synchronous mode, due timers fire before deliveries, and the rest after. */
  *#timerFirings(state: ClusterState<V, Node>): Generator<Transition<V, Node>> {
    const nextMs = this.#nextTimerMs(state)
    for (let index = 0; index < state.hosts.length; index++) {
      const host = state.hosts[index]!
      for (const timer of host.timers) {
        if (timer.dueMs > nextMs) continue
        const timers = host.timers.filter(other => other !== timer)
        const before = { ...state, nowMs: nextMs, hosts: state.hosts.with(index, { ...host, timers }) }
        yield* this.#stepNode(before, index, { type: 'timer', timer: timer.content }, timer.cause, {})
      }
    }
  }

  #nextTimerMs({ hosts, pendingInputs, nowMs }: ClusterState<V, Node>): number {
    if (pendingInputs.length > 0) return nowMs
    let nextMs = Infinity
    for (const { timers } of hosts) for (const { dueMs } of timers) nextMs = Math.min(nextMs, dueMs)
    return Math.max(nowMs, nextMs)
  }

  #isTimerDue({ hosts, nowMs }: ClusterState<V, Node>): boolean {
    return hosts.some(({ timers }) => timers.some(({ dueMs }) => dueMs <= nowMs))
  }

  *#deliveries(state: ClusterState<V, Node>): Generator<Transition<V, Node>> {
    const { pendingInputs, faultBudget, hosts } = state
    for (let at = 0; at < pendingInputs.length; at++) {
      const pendingInput = pendingInputs[at]!
      // Skip duplicates, which have the same successors.
      if (pendingInputs.findIndex(other => isSamePart(other, pendingInput)) < at) continue
      const rest = pendingInputs.filter(other => other !== pendingInput)
      const isUp = hosts[pendingInput.to]!.node !== undefined
      if (isUp) yield* this.#deliver(state, pendingInput, { pendingInputs: rest })
      if (pendingInput.input.type !== 'message') continue
      if (isUp && faultBudget.duplicates > 0)
        yield* this.#deliver(state, pendingInput, {
          faultBudget: { ...faultBudget, duplicates: faultBudget.duplicates - 1 },
        })
      if (!isUp) yield this.#drop(state, pendingInput, 'down', { pendingInputs: rest })
      else if (faultBudget.drops > 0)
        yield this.#drop(state, pendingInput, 'loss', {
          pendingInputs: rest,
          faultBudget: { ...faultBudget, drops: faultBudget.drops - 1 },
        })
    }
  }

  #deliver(
    state: ClusterState<V, Node>,
    pendingInput: PendingInput<V>,
    change: StateChange<V, Node>,
  ): Generator<Transition<V, Node>> {
    return this.#stepNode(state, pendingInput.to, pendingInput.input, pendingInput.cause, change)
  }

  #drop(
    state: ClusterState<V, Node>,
    pendingInput: PendingInput<V>,
    reason: 'down' | 'loss',
    change: StateChange<V, Node>,
  ): Transition<V, Node> {
    const { from, message } = pendingInput.input as Extract<Input<V>, { type: 'message' }>
    const { eventCount: index, nowMs: atMs } = state
    const lost: MessageLostTraceEvent<V> = {
      type: 'lost',
      index,
      atMs,
      cause: pendingInput.cause,
      from,
      to: this.#members[pendingInput.to]!,
      message,
      reason,
    }
    return { state: { ...state, ...change, eventCount: index + 1 }, events: [lost] }
  }

  *#requests(state: ClusterState<V, Node>): Generator<Transition<V, Node>> {
    const request = this.#bounds.requests[state.requestedCount] as Request<V> | undefined
    if (request === undefined) return
    const requestedCount = state.requestedCount + 1
    for (let nodeIndex = 0; nodeIndex < state.hosts.length; nodeIndex++) {
      if (state.hosts[nodeIndex]!.node === undefined) continue
      yield* this.#stepNode(
        state,
        nodeIndex,
        { type: 'request', requestId: requestedCount as RequestId, request },
        null,
        {
          requestedCount,
        },
      )
    }
  }

  /** A crash keeps the saved state. Crashing before a send is equivalent to a crash plus a lost message. */
  *#crashes(state: ClusterState<V, Node>): Generator<Transition<V, Node>> {
    const { faultBudget, hosts } = state
    if (faultBudget.crashes === 0) return
    for (let nodeIndex = 0; nodeIndex < hosts.length; nodeIndex++) {
      const host = hosts[nodeIndex]!
      if (host.node === undefined) continue
      const down = {
        ...host,
        ...statePart([host.durable], !this.#bounds.ignoresInsertionOrder),
        node: undefined,
        timers: [],
      }
      const fault: Fault = { type: 'crash', node: this.#members[nodeIndex]!, disk: 'synced' }
      yield {
        state: {
          ...state,
          hosts: hosts.with(nodeIndex, down),
          pendingInputs: state.pendingInputs.filter(({ to, input }) => to !== nodeIndex || input.type === 'message'),
          faultBudget: { ...faultBudget, crashes: faultBudget.crashes - 1 },
          eventCount: state.eventCount + 1,
        },
        events: [faultEvent(state, fault)],
      }
    }
  }

  *#restarts(state: ClusterState<V, Node>): Generator<Transition<V, Node>> {
    for (let nodeIndex = 0; nodeIndex < state.hosts.length; nodeIndex++) {
      if (state.hosts[nodeIndex]!.node !== undefined) continue
      const fault = faultEvent<V>(state, { type: 'restart', node: this.#members[nodeIndex]! })
      yield* this.#startNode({ ...state, eventCount: state.eventCount + 1 }, nodeIndex, [fault])
    }
  }

  /** Steps one node, cloning only that node. A Byzantine node yields one successor per variant of its messages. */
  *#stepNode(
    state: ClusterState<V, Node>,
    nodeIndex: number,
    input: Input<V>,
    cause: number | null,
    change: StateChange<V, Node>,
    precedingEvents: readonly TraceEvent<V>[] = [],
  ): Generator<Transition<V, Node>> {
    const context = this.#contexts[nodeIndex]!
    context.nowMs = state.nowMs
    context.random.state = this.#random[nodeIndex]!
    const before = input.type === 'start' ? undefined : deepClone(state.hosts[nodeIndex]!.node)
    const node = this.#step(before, input, context)
    const honest = context.effects
    const isByzantine = state.byzantineHosts.has(nodeIndex)
    const variants = isByzantine
      ? byzantineVariants(this.#protocol, context.self, honest, this.#bounds.byzantineActions(context.self))
      : [honest]
    for (const effects of variants) {
      const { eventCount: index, nowMs: atMs } = state
      const self = this.#members[nodeIndex]!
      const event: TraceEvent<V> = { type: 'step', index, atMs, cause, node: self, input, effects }
      const { host, causedInputs } = this.#effects.perform(state, nodeIndex, node, effects)
      const hosts = state.hosts.with(nodeIndex, host)
      const pendingInputs = [...(change.pendingInputs ?? state.pendingInputs), ...causedInputs]
      const next = { ...state, ...change, hosts, pendingInputs, eventCount: index + 1 }
      yield { state: next, events: [...precedingEvents, event] }
    }
  }

  #step(node: Node | undefined, input: Input<V>, context: StepContext<V>): Node {
    try {
      return step(this.#protocol, node, input, context)
    } catch (error) {
      throw new StepError(context.self, input, error)
    }
  }
}

const faultEvent = <V extends ProtocolSchema>(state: ClusterState<V, unknown>, fault: Fault): TraceEvent<V> => ({
  type: 'fault',
  index: state.eventCount,
  atMs: state.nowMs,
  cause: null,
  fault,
})

/** The number of variants is exponential in the number of messages that a step sends. */
const variantsMax = 65_536

/**
 * Enumerates the possible effects of a Byzantine node's step by applying each given action to each message. Malformed
 * messages are omitted, because real peers would reject them.
 */
function byzantineVariants<V extends ProtocolSchema>(
  protocol: Protocol<V, any>,
  self: PeerId,
  honest: readonly Effect<V>[],
  actions: readonly (readonly ByzantineAction[])[],
): readonly (readonly Effect<V>[])[] {
  const replays = actions.some(together => together.some(({ type }) => type === 'replay'))
  assert(!replays, 'the model checker does not support the replay action, because it does not track sent messages')
  const alphabet = actions.map(together => byzantineTransform(protocol.schema, together, signatureOf(protocol, self)))
  const isAccepted = (effect: Effect<V>) => effect.type !== 'send' || isWellFormed(protocol.schema, effect.message)
  let variants: readonly (readonly Effect<V>[])[] = [[]]
  for (const effect of honest) {
    const ways =
      effect.type === 'send' ? alphabet.map(transform => transform([effect], new Map()).filter(isAccepted)) : [[effect]]
    variants = variants.flatMap(before => ways.map(way => [...before, ...way]))
    assert(variants.length <= variantsMax, `a step can have at most ${variantsMax} variants`)
  }
  return variants
}
