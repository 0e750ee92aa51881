// Calls one handler of a protocol and collects the effects it asks for. Simulator, replayer, explorer and real peers
// all step their nodes here, so that a protocol cannot tell them apart.

import { AssertionError, assert, unreachable } from './assert.ts'
import type { MemberList, Peers } from './cluster-members.ts'
import type { PeerId, RequestId } from './ids.ts'
import type {
  Context,
  Durable,
  Effect,
  Event,
  Input,
  Job,
  Message,
  Milliseconds,
  Protocol,
  ProtocolSchema,
  Timer,
} from './protocol.ts'
import { SeededRandom } from './seeded-random.ts'
import { deepClone } from './state-value.ts'

/** The context of one node: what its handlers may read, and the effects of its latest step. */
export class StepContext<V extends ProtocolSchema> implements Context<V> {
  readonly self: PeerId
  readonly random = new SeededRandom(0)
  peers: Peers
  initialMembers: readonly PeerId[]
  nowMs: Milliseconds = 0
  options: unknown
  decisions: unknown
  /** In the order in which they were asked for. Each step begins a new array, so the last one may be kept. */
  effects: Effect<V>[] = []

  constructor(self: PeerId, members: MemberList) {
    this.self = self
    this.peers = members.peersOf(self)
    this.initialMembers = members.initial
  }

  send(to: PeerId, message: Message<V>): void {
    this.effects.push({ type: 'send', to, message })
  }

  broadcast(message: Message<V>): void {
    for (let index = 0; index < this.peers.length; index++) this.send(this.peers.at(index)!, message)
  }

  save(durable: Durable<V>): void {
    this.effects.push({ type: 'save', durable })
  }

  setTimer(timer: Timer<V>, delayMs: Milliseconds): void {
    this.effects.push({ type: 'set', timer, delayMs: wholeDelayMs(delayMs) })
  }

  cancelTimer(timer: Timer<V>): void {
    this.effects.push({ type: 'cancel', timer })
  }

  respond(requestId: RequestId, response: unknown): void {
    this.effects.push({ type: 'respond', requestId, response })
  }

  refuse(requestId: RequestId, reason: string): void {
    this.effects.push({ type: 'refuse', requestId, reason })
  }

  abandon(requestId: RequestId, reason: string): void {
    this.effects.push({ type: 'abandon', requestId, reason })
  }

  emit(event: Event<V>): void {
    this.effects.push({ type: 'emit', event })
  }

  startJob(job: Job<V>): void {
    this.effects.push({ type: 'startJob', job })
  }
}

/**
 * Gives `node` one input; `context.effects` then holds what it asked for. Returns the node: a new one on `start`, else
 * the given one, changed in place.
 */
export type StepFunction = <V extends ProtocolSchema, Node>(
  protocol: Protocol<V, Node>,
  node: Node | undefined,
  input: Input<V>,
  context: StepContext<V>,
) => Node

export const step: StepFunction = (protocol, node, input, context) => {
  context.effects = []
  context.options = protocol.options
  context.decisions = protocol.decisions
  if (input.type === 'start') {
    context.random.state = input.random
    if (input.peers !== undefined) context.peers = input.peers
    return input.state === undefined ? protocol.start(context, input.durable) : (deepClone(input.state) as never)
  }
  if (node === undefined)
    throw new AssertionError(`${protocol.name}: a node must start before it receives a ${input.type}`)
  // TypeScript cannot correlate a union's tag with the entry of the handler map that the same tag selects, so the
  // handlers are looked up untyped. Their map is typed where it is written, and inputs are checked at the border.
  const handlers = protocol as Protocol<any, any>
  switch (input.type) {
    case 'message':
      handlers.onMessage[input.message.type]!(node, input.message, input.from, context)
      break
    case 'timer':
      handlers.onTimer[input.timer.type]!(node, input.timer, context)
      break
    case 'request':
      handlers.onRequest[input.request.type]!(node, input.request, input.requestId, context)
      break
    case 'done':
      handlers.onJobDone![(input.job as { type: string }).type]!(node, input.result, context)
      break
    case 'peers':
      context.peers = input.peers
      protocol.onPeers?.(node, context.peers, context)
      break
    default:
      return unreachable(input)
  }
  return node
}

/** Of a timer or a job. Clocks and traces have whole milliseconds, and a simulated clock must not go back. */
export function wholeDelayMs(delayMs: Milliseconds): Milliseconds {
  assert(delayMs >= 0, 'a timer or job must have a delay of zero or more')
  return Math.ceil(delayMs)
}
