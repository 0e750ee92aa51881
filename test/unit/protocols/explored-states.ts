// Samples states and their successors from a lab's state space, to test the assumptions that the lab declares for
// exploration.

import type { PeerId } from '../../../src/engine/core/ids.ts'
import { initialTransitions } from '../../../src/engine/simulator/exploration/breadth-first-search.ts'
import {
  type ClusterState,
  ClusterStateView,
  clusterFingerprint,
  identity,
  type Renaming,
  type StatePart,
  statePart,
} from '../../../src/engine/simulator/exploration/cluster-state.ts'
import { checkProperties } from '../../../src/engine/simulator/exploration/property-checking.ts'
import { TransitionGenerator } from '../../../src/engine/simulator/exploration/transitions.ts'
import { type Lab, protocolOf } from '../../../src/lab/define-lab.ts'
import { explorationBoundsOf, explorationPropertiesOf } from '../../../src/lab/state-space-exploration.ts'

export type State = ClusterState<any, any>

export const statesMax = 300

export const fingerprintUnder = (renaming: Renaming, state: State): string =>
  JSON.stringify(clusterFingerprint(state, renaming))

/** A step that breaks a property throws, unless it is skipped: not every lab tolerates these faults. */
export function stateSpaceOf(lab: Lab, members: readonly PeerId[], { skipsViolations = false } = {}) {
  const bounds = { ...explorationBoundsOf(lab), crashes: 1, drops: 1, duplicates: 1, byzantineNodes: 0 }
  const generator = new TransitionGenerator(protocolOf(lab, lab.defaultOptions), members, bounds)
  const properties = lab.properties.flatMap(property => explorationPropertiesOf(property, lab.defaultOptions))

  function successors(state: State): readonly State[] {
    const view = new ClusterStateView(members, state)
    return [...generator.from(state)].flatMap(transition => {
      const checked = checkProperties(properties, state, transition, view)
      if (!('property' in checked)) return [checked]
      if (skipsViolations) return []
      throw new Error(`${checked.property}: ${checked.explanation}`)
    })
  }

  const successorFingerprints = (state: State, renaming: Renaming): readonly string[] =>
    successors(state)
      .map(next => fingerprintUnder(renaming, next))
      .sort()

  function startedState(): State {
    let started = initialTransitions(members, properties, bounds)[0]!.state
    while (started.startedCount < members.length) started = successors(started)[0]!
    return started
  }

  /** The first states of a breadth-first search, without those in which some nodes have not started. */
  function firstStates(): readonly State[] {
    const started = startedState()
    const states = new Map([[fingerprintUnder(identity, started), started]])
    for (const state of states.values()) {
      for (const next of successors(state)) {
        if (states.size === statesMax) return [...states.values()]
        const key = fingerprintUnder(identity, next)
        if (!states.has(key)) states.set(key, next)
      }
    }
    return [...states.values()]
  }

  return { bounds, successors, successorFingerprints, startedState, firstStates }
}

/** The state with each of its values changed, and its nodes at other positions. */
export function mapState(state: State, change: (value: any) => any, positionOf = (index: number) => index): State {
  const changedPart = ({ content, isOrdered }: StatePart) => statePart(change(content), isOrdered)
  const hosts: State['hosts'][number][] = []
  for (const [index, host] of state.hosts.entries())
    hosts[positionOf(index)] = {
      ...changedPart(host),
      node: change(host.node),
      durable: change(host.durable),
      timers: host.timers.map(timer => ({ ...timer, ...changedPart(timer) })),
    }
  const pendingInputs = state.pendingInputs.map(pending => ({
    ...changedPart(pending),
    to: positionOf(pending.to),
    input: change(pending.input),
    cause: pending.cause,
  }))
  return { ...state, hosts, pendingInputs, propertyMemories: state.propertyMemories.map(changedPart) }
}
