// Generates a malicious participant's events by mutating simulated events and the effects of earlier steps.

import { schemasOf } from '../../../../src/engine/core/codec.ts'
import { groupBy } from '../../../../src/engine/core/group-by.ts'
import type { RequestId } from '../../../../src/engine/core/ids.ts'
import type { AnyProtocol, Effect, Input } from '../../../../src/engine/core/protocol.ts'
import { list, peer } from '../../../../src/engine/core/schema.ts'
import type { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import type { WireValue } from '../../../../src/engine/core/wire-value.ts'
import { signatureOf } from '../../../../src/engine/faults/byzantine-node.ts'
import { type Fault, fault } from '../../../../src/engine/faults/fault.ts'
import type { StepTraceEvent, TraceEvent } from '../../../../src/engine/trace/event.ts'
import { traceEventValidator } from '../../../../src/engine/trace/event-validator.ts'
import { attempt } from './attempt.ts'
import { mutated } from './value-mutator.ts'

type Step = StepTraceEvent<any>

const followingSteps = 7
/** Enough to show exponential work. */
const repetitions = 30
const attemptsPerMutation = 10

export class EventFuzzer {
  readonly #protocol: AnyProtocol
  readonly #simulated: readonly TraceEvent[]
  readonly #random: SeededRandom
  readonly #validate: (event: unknown) => TraceEvent
  /** The steps that the effects so far can lead to. */
  readonly #consequences: Step[] = []
  #nowMs = 0
  #nextRequestId = 1_000_000

  constructor(protocol: AnyProtocol, simulated: readonly TraceEvent[], random: SeededRandom) {
    this.#protocol = protocol
    this.#simulated = simulated.map(event => (event.type === 'step' ? { ...event, effects: [] } : event))
    this.#random = random
    this.#validate = traceEventValidator(protocol.schema)
  }

  /** To be called with each event of the run. */
  observe(event: TraceEvent): void {
    this.#nowMs = event.atMs
    if (event.type === 'step') this.#consequences.push(...event.effects.flatMap(effect => stepsAfter(effect, event)))
  }

  /** One changed event, and steps that may use what it has left behind. */
  *propose(): Generator<TraceEvent> {
    const random = this.#random
    if (random.chance(0.1)) yield* this.#repeatedSteps()
    const known = this.#consequences.length
    let event = this.#plausibleEvent()
    for (let count = random.pick([1, 1, 2, 4]); count > 0; count--) event = this.#mutated(event)
    yield event
    const onSameNode = this.#simulated.filter(other => nodeOf(other) === nodeOf(event))
    for (let count = 0; count < followingSteps; count++) {
      const related = random.chance(0.6) ? this.#consequences.slice(known) : onSameNode
      const following = related.filter(other => kindOf(other) !== 'start')
      if (following.length > 0) yield this.#pickOfAnyKind(following)
    }
  }

  /** A few steps of one node, again and again: properties remember what a restart makes the node forget. */
  *#repeatedSteps(): Generator<TraceEvent> {
    const picked = Array.from({ length: this.#random.between(1, 3) }, () => this.#pickOfAnyKind(this.#simulated))
    const steps = picked.filter(event => event.type === 'step')
    for (let count = 0; count < repetitions; count++)
      for (const { input, ...step } of steps) {
        const renewed = input.type === 'request' ? { ...input, requestId: this.#nextRequestId++ as RequestId } : input
        yield { ...step, node: steps[0]!.node, input: renewed }
      }
  }

  #plausibleEvent(): TraceEvent {
    const random = this.#random
    const restarts = this.#consequences.filter(({ input }) => input.type === 'start').slice(-10)
    if (restarts.length > 0 && random.chance(0.3)) return random.pick(restarts)
    const recent = this.#consequences.slice(-100)
    const event = this.#pickOfAnyKind(recent.length > 0 && random.chance(0.6) ? recent : this.#simulated)
    if (event.type !== 'step' || random.chance(0.6)) return event
    if (random.chance(0.75)) return { ...event, input: this.#randomInput() }
    return { type: 'fault', fault: this.#faultFor(event), index: 0, atMs: 0, cause: null }
  }

  /** Most events of a run are of a few kinds, such as heartbeats. */
  #pickOfAnyKind(events: readonly TraceEvent[]): TraceEvent {
    return this.#random.pick(this.#random.pick([...groupBy(events, kindOf).values()]))
  }

  #randomInput(): Input<any> {
    const random = this.#random
    const { message, timer, request, durable } = schemasOf(this.#protocol.schema)
    const samplers: (() => Input<any>)[] = [
      () => ({ type: 'start', durable: durable.sample(random), random: random.state }),
      () => ({ type: 'message', from: peer.sample(random), message: message.sample(random) }),
      () => ({ type: 'peers', peers: list(peer).sample(random) }),
      () => ({ type: 'timer', timer: timer.sample(random) }),
      () => ({ type: 'request', requestId: random.between(0, 99) as RequestId, request: request.sample(random) }),
    ]
    return attempt(random.pick(samplers)) ?? this.#randomInput() // not all protocols have timers or requests
  }

  /** Properties and diagrams also see the messages of Byzantine nodes, which need not fit their schema. */
  #faultFor({ input }: Step): Fault {
    if (input.type !== 'message' || this.#random.chance(0.3)) return fault.sample(this.#random)
    const { type: name, ...fields } = input.message
    const action = { type: 'insert', message: null, to: null, name, fields: fields as WireValue } as const
    return { type: 'byzantine', node: input.from, actions: [action] }
  }

  #mutated(event: TraceEvent): TraceEvent {
    const random = this.#random
    const { index: _, atMs: __, ...fields } = event
    const clockMs = Math.floor(this.#nowMs)
    const chosen = event.type === 'step' ? { input: event.input, clockMs: event.clockMs ?? clockMs } : fields
    for (let count = 0; count < attemptsPerMutation; count++) {
      const changed = { ...event, ...mutated(chosen, random.pick(this.#simulated), random) }
      const valid = attempt(() => this.#validate(changed))
      if (valid !== null) return this.#signed(valid)
    }
    return event
  }

  #signed(event: TraceEvent): TraceEvent {
    if (event.type !== 'step' || event.input.type !== 'message') return event
    const { from, message } = event.input
    return { ...event, input: { type: 'message', from, message: signatureOf(this.#protocol, from)(message) } }
  }
}

function stepsAfter(effect: Effect<any>, { node, index, atMs }: Step): Step[] {
  const step = { type: 'step', node, index, atMs, cause: index, effects: [] } as const
  switch (effect.type) {
    case 'send':
      return [{ ...step, node: effect.to, input: { type: 'message', from: node, message: effect.message } }]
    case 'set':
      return [{ ...step, input: { type: 'timer', timer: effect.timer } }]
    case 'save':
      return [{ ...step, input: { type: 'start', durable: effect.durable, random: [1, 2, 3, index] } }]
    default:
      return []
  }
}

const nodeOf = (event: TraceEvent): unknown => Reflect.get(event.type === 'fault' ? event.fault : event, 'node')

function kindOf(event: TraceEvent): string {
  if (event.type !== 'step') return event.type
  const { type } = event.input
  return Reflect.get(event.input, type)?.type ?? type
}
