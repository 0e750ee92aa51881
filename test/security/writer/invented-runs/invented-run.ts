// Builds a live run that starts like a simulation and continues with forged events, limited to those that a page would
// merge.

import { MemberList } from '../../../../src/engine/core/cluster-members.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { digest } from '../../../../src/engine/core/state-digest.ts'
import type { TraceEvent } from '../../../../src/engine/trace/event.ts'
import { traceEventValidator } from '../../../../src/engine/trace/event-validator.ts'
import { NodeReplayer } from '../../../../src/engine/trace/node-replayer.ts'
import type { Lab } from '../../../../src/lab/define-lab.ts'
import { prepareExperiment } from '../../../../src/lab/experiment.ts'
import { LiveRun } from '../../../../src/lab/live-run.ts'
import { attempt } from './attempt.ts'
import { EventFuzzer } from './event-fuzzer.ts'

const nodesMax = 20
const simulatedEventsMax = 600

export class InventedRun {
  readonly run: LiveRun
  readonly #random: SeededRandom
  readonly #fuzzer: EventFuzzer
  readonly #cluster
  #record!: (event: TraceEvent) => void

  constructor(lab: Lab, seed: number) {
    const random = new SeededRandom(seed)
    const { name: scenario, durationMs } = random.pick(lab.scenarios.filter(({ nodeCount }) => nodeCount <= nodesMax))
    const mutant = random.chance(0.2) ? { mutant: random.pick(lab.mutants).name } : {}
    const { simulator } = prepareExperiment({ lab, seed, scenario, ...mutant })
    const { protocol, members: initialMembers } = simulator
    const simulated: TraceEvent[] = []
    simulator.watch(event => simulated.push(event))
    simulator.runUntil(() => simulated.length >= simulatedEventsMax, durationMs)
    const watch = (listener: (event: TraceEvent) => void) => {
      this.#record = listener
      return () => {}
    }
    this.#random = random
    this.#fuzzer = new EventFuzzer(protocol, simulated, random)
    this.#cluster = { protocol, initialMembers, nowMs: 0, mayInject: () => true }
    this.run = new LiveRun({
      lab,
      parameters: { scenario, mutant: null, options: {}, ...mutant },
      cluster: this.#cluster as never,
      recording: { events: [], firstGapIndex: null, watch, on: () => () => {} },
      backend: () => 'laptops',
      onPropertyError: () => {},
    })
    for (const event of simulated.slice(0, random.between(nodesMax, simulatedEventsMax))) this.#append(event)
  }

  /** Appends a few events, and returns them. */
  invent(): readonly TraceEvent[] {
    const { events, length } = this.run.history
    for (const proposed of this.#fuzzer.propose()) {
      const merged = attempt(() => this.#merged(proposed))
      if (merged !== null) this.#append(merged)
    }
    return events.slice(length)
  }

  #append(event: TraceEvent): void {
    this.#cluster.nowMs = event.atMs
    this.#record(event)
    this.#fuzzer.observe(event)
  }

  /** As the next event of the run, with its effects. Null where a page skips it; throws where it rejects the log. */
  #merged(proposed: TraceEvent): TraceEvent | null {
    const { history, nowMs } = this.run
    const { length: index, protocol } = history
    const cause = proposed.cause !== null && proposed.cause < index ? proposed.cause : null
    const atMs = nowMs + this.#random.between(0, 50)
    const event = traceEventValidator(protocol.schema)({ ...proposed, index, cause, atMs })
    const members = history.membersAt(index)
    if (event.type === 'fault' && 'node' in event.fault)
      return members.includes(event.fault.node) === (event.fault.type === 'join') ? null : event
    if (event.type !== 'step') return event
    if (!members.includes(event.node)) return null
    const replayer = new NodeReplayer(protocol, event.node, new MemberList(members, history.membersAt(0)), false)
    replayer.state = history.nodeAt(event.node, index).state
    const effects = replayer.computeEffects(event)
    digest(effects)
    return { ...event, effects }
  }
}
