// A bounded model checker. It explores every interleaving of deliveries, losses, timers, crashes, requests and
// Byzantine actions in a small cluster. The search is breadth-first, so the first violation found has a shortest trace.
//
// Randomness is not explored: a node draws the same numbers at every step. Unless rounds are synchronous, clocks do not
// advance and any active timer may fire at any point. States are compared by a 64-bit fingerprint.

import { memberIds, type PeerId } from '../../core/ids.ts'
import type { Protocol, ProtocolSchema } from '../../core/protocol.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { defaultExplorationBounds, type ExplorationBounds } from './bounds.ts'
import {
  type ClusterState,
  ClusterStateView,
  clusterFingerprint,
  type Fingerprint,
  identity,
  statePart,
} from './cluster-state.ts'
import {
  checkProperties,
  checkTerminalProperties,
  type ExplorationProperty,
  type PropertyViolation,
} from './property-checking.ts'
import { StepError } from './step-error.ts'
import { NodeSymmetry } from './symmetry.ts'
import { type Transition, TransitionGenerator } from './transitions.ts'

type ExplorationVerdict =
  | {
      readonly type: 'violated'
      readonly property: string
      readonly explanation: string
      readonly trace: readonly TraceEvent[]
    }
  /** A handler threw in the step that follows the trace. */
  | { readonly type: 'threw'; readonly explanation: string; readonly trace: readonly TraceEvent[] }
  /** Every state within the fault bounds was visited without finding a violation. */
  | { readonly type: 'holds' }
  /** The search reached a limit without finding a violation. */
  | { readonly type: 'unknown'; readonly reason: 'depth' | 'states' | 'time' }

export interface ExplorationProgress {
  readonly states: number
  readonly transitions: number
  /** The depth to which the search is complete. */
  readonly depth: number
}

export interface ExplorationResult extends ExplorationProgress {
  readonly verdict: ExplorationVerdict
  /** Whether symmetry reduction was used. It is turned off if options or requests distinguish the nodes. */
  readonly isSymmetric: boolean
}

export interface ExplorerOptions<V extends ProtocolSchema, Node> {
  readonly protocol: Protocol<V, Node>
  readonly nodes: number
  readonly properties: readonly ExplorationProperty<V, Node>[]
  readonly bounds: Partial<ExplorationBounds<V, Node>>
  /** Polled regularly. Return true on a timeout or when the user cancels. */
  readonly isCancelled?: (() => boolean) | undefined
  readonly onProgress?: ((progress: ExplorationProgress) => void) | undefined
}

export function exploreProtocol<V extends ProtocolSchema, Node>(options: ExplorerOptions<V, Node>): ExplorationResult {
  return new Explorer(options).run()
}

/** How many states to expand between progress reports. */
const statesPerProgress = 256

interface FrontierState<V extends ProtocolSchema, Node> {
  readonly state: ClusterState<V, Node>
  /** The state's index in discovery order. */
  readonly index: number
}

class Explorer<V extends ProtocolSchema, Node> {
  readonly #options: ExplorerOptions<V, Node>
  readonly #bounds: ExplorationBounds<V, Node>
  readonly #transitionGenerator: TransitionGenerator<V, Node>
  readonly #initialTransitions: readonly Transition<V, Node>[]
  readonly #view: ClusterStateView<V, Node>
  readonly #symmetry: NodeSymmetry | null
  readonly #visited = new Set<bigint>()
  /** Each state's parent and the transition that led to it, which is enough to reconstruct its trace. */
  readonly #parents: number[] = []
  readonly #transitionIndexes: number[] = []
  #transitionCount = 0
  #depth = 0

  constructor(options: ExplorerOptions<V, Node>) {
    const members = memberIds(options.nodes)
    this.#options = options
    this.#bounds = { ...defaultExplorationBounds, ...options.bounds }
    this.#transitionGenerator = new TransitionGenerator(options.protocol, members, this.#bounds)
    this.#initialTransitions = initialTransitions(members, options.properties, this.#bounds)
    this.#symmetry = this.#bounds.isSymmetric ? this.#symmetryOf(members) : null
    this.#view = new ClusterStateView(members, this.#initialTransitions[0]!.state)
  }

  #symmetryOf(members: readonly PeerId[]): NodeSymmetry | null {
    let { state } = this.#initialTransitions[0]!
    try {
      while (state.startedCount < members.length) state = itemAt(this.#transitionGenerator.from(state), 0).state
    } catch (error) {
      if (error instanceof StepError) return null // The search will hit the error again and report it.
      throw error
    }
    const symmetry = new NodeSymmetry(members, this.#bounds.unorderedFields)
    return symmetry.appliesTo(state, this.#bounds.requests) ? symmetry : null
  }

  run(): ExplorationResult {
    let level = this.#initialTransitions.map(({ state }, transitionIndex) =>
      this.#addToFrontier(state, -1, transitionIndex),
    )
    for (; level.length > 0; this.#depth++) {
      if (this.#depth === this.#bounds.depth + this.#options.nodes)
        return this.#conclude({ type: 'unknown', reason: 'depth' })
      const next: FrontierState<V, Node>[] = []
      for (let index = 0; index < level.length; index++) {
        if (index % statesPerProgress === 0 && this.#isCancelled())
          return this.#conclude({ type: 'unknown', reason: 'time' })
        const violated = this.#expandOrReport(level[index]!, next)
        if (violated !== null) return this.#conclude(violated)
        if (this.#visited.size > this.#bounds.statesMax) return this.#conclude({ type: 'unknown', reason: 'states' })
      }
      level = next
    }
    return this.#conclude({ type: 'holds' })
  }

  #isCancelled(): boolean {
    this.#options.onProgress?.(this.#progress)
    return this.#options.isCancelled?.() ?? false
  }

  get #progress(): ExplorationProgress {
    const depth = Math.max(0, this.#depth - this.#options.nodes)
    return { states: this.#visited.size, transitions: this.#transitionCount, depth }
  }

  #conclude(verdict: ExplorationVerdict): ExplorationResult {
    return { verdict, isSymmetric: this.#symmetry !== null, ...this.#progress }
  }

  #expandOrReport(from: FrontierState<V, Node>, next: FrontierState<V, Node>[]): ExplorationVerdict | null {
    try {
      return this.#expand(from, next)
    } catch (error) {
      if (!(error instanceof StepError)) throw error
      return { type: 'threw', explanation: error.message, trace: this.#traceTo(from.index) }
    }
  }

  /** Adds the unvisited successors of a state to the next level. */
  #expand(from: FrontierState<V, Node>, next: FrontierState<V, Node>[]): ExplorationVerdict | null {
    let transitionIndex = 0
    let isTerminal = true
    for (const transition of this.#transitionGenerator.from(from.state)) {
      this.#transitionCount++
      const checked = checkProperties(this.#options.properties, from.state, transition, this.#view)
      if ('property' in checked)
        return { type: 'violated', ...checked, trace: [...this.#traceTo(from.index), ...transition.events] }
      if (this.#visit(checked) && this.#satisfiesConstraint(checked))
        next.push(this.#addToFrontier(checked, from.index, transitionIndex))
      transitionIndex++
      isTerminal &&= isCrash(from.state, transition)
    }
    const violated = isTerminal ? this.#checkTerminalState(from.state) : null
    return violated === null ? null : { type: 'violated', ...violated, trace: this.#traceTo(from.index) }
  }

  /** Marks a state as visited. Returns false if it already was. */
  #visit(state: ClusterState<V, Node>): boolean {
    const { high, low } = this.#fingerprintOf(state)
    const sizeBefore = this.#visited.size
    return this.#visited.add((BigInt(high) << 32n) + BigInt(low)).size > sizeBefore
  }

  #satisfiesConstraint({ hosts }: ClusterState<V, Node>): boolean {
    return hosts.every(({ node }) => node === undefined || this.#bounds.stateConstraint(node))
  }

  /** Equivalent states share a fingerprint. Nodes start in a fixed order, so symmetry applies only after startup. */
  #fingerprintOf(state: ClusterState<V, Node>): Fingerprint {
    const isSymmetric = this.#symmetry !== null && state.startedCount === state.hosts.length
    return isSymmetric ? this.#symmetry.canonicalFingerprint(state) : clusterFingerprint(state, identity)
  }

  #addToFrontier(state: ClusterState<V, Node>, parent: number, transitionIndex: number): FrontierState<V, Node> {
    this.#transitionIndexes.push(transitionIndex)
    return { state, index: this.#parents.push(parent) - 1 }
  }

  /** Liveness is required only of runs with no lost messages and no crashes. */
  #checkTerminalState(state: ClusterState<V, Node>): PropertyViolation | null {
    const { drops, crashes, messagesInFlightMax } = this.#bounds
    if (messagesInFlightMax < Infinity) return null
    if (state.faultBudget.drops < drops || state.faultBudget.crashes < crashes) return null
    return checkTerminalProperties(this.#options.properties, state, this.#view)
  }

  /** Reconstructs the trace to a state by replaying its transitions. */
  #traceTo(index: number): readonly TraceEvent<V>[] {
    const transitionIndexes: number[] = []
    for (let at = index; at >= 0; at = this.#parents[at]!) transitionIndexes.unshift(this.#transitionIndexes[at]!)
    const root = this.#initialTransitions[transitionIndexes[0]!]!
    const events = [...root.events]
    let { state } = root
    for (const transitionIndex of transitionIndexes.slice(1)) {
      const transition = itemAt(this.#transitionGenerator.from(state), transitionIndex)
      events.push(...transition.events)
      state = transition.state
    }
    return events
  }
}

const isCrash = <V extends ProtocolSchema, Node>(
  from: ClusterState<V, Node>,
  { state }: Transition<V, Node>,
): boolean => state.faultBudget.crashes < from.faultBudget.crashes

/** One initial state for each choice of Byzantine nodes. */
export function initialTransitions<V extends ProtocolSchema, Node>(
  members: readonly PeerId[],
  properties: readonly ExplorationProperty<V, Node>[],
  { drops, duplicates, crashes, byzantineNodes, byzantineActions }: ExplorationBounds<V>,
): readonly Transition<V, Node>[] {
  const propertyMemories = properties.map(property => statePart(property.memory()))
  const notStarted = { node: undefined, durable: undefined, timers: [], ...statePart(null) }
  return combinations(members.length, byzantineNodes).map(byzantineIndexes => ({
    state: {
      hosts: members.map(() => notStarted),
      startedCount: 0,
      pendingInputs: [],
      propertyMemories,
      faultBudget: { drops, duplicates, crashes },
      requestedCount: 0,
      nowMs: 0,
      byzantineHosts: new Set(byzantineIndexes),
      eventCount: byzantineIndexes.length,
    },
    events: byzantineIndexes.map((nodeIndex, index) => {
      const node = members[nodeIndex]!
      return {
        type: 'fault',
        index,
        atMs: 0,
        cause: null,
        fault: { type: 'byzantine', node, actions: byzantineActions(node).flat() },
      }
    }),
  }))
}

/** Returns every way to choose `count` numbers from 0 to `among - 1`. */
function combinations(among: number, count: number): readonly (readonly number[])[] {
  if (count === 0) return [[]]
  if (among < count) return []
  return [
    ...combinations(among - 1, count),
    ...combinations(among - 1, count - 1).map(chosen => [...chosen, among - 1]),
  ]
}

function itemAt<T>(items: Iterable<T>, at: number): T {
  let index = 0
  for (const item of items) if (index++ === at) return item
  throw new RangeError(`a state has no transition ${at}`)
}
