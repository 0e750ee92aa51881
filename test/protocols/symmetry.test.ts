// Goal: in labs that declare it, nodes are interchangeable: steps and rules commute with renaming the nodes.
// Method: rename the nodes in each state of a small search, take all steps, and compare with the renamed successors.

import { describe, expect, test } from 'vitest'
import { memberIds } from '../../src/core/ids.ts'
import { type NodeRenaming, renameNodes } from '../../src/core/state-digest.ts'
import { protocolOf } from '../../src/lab/define-lab.ts'
import { explorationBoundsOf, explorationRulesOf } from '../../src/lab/state-space-exploration.ts'
import { initialTransitions } from '../../src/simulator/exploration/breadth-first-search.ts'
import {
  type ClusterState,
  ClusterStateView,
  clusterFingerprint,
  type Renaming,
  statePart,
} from '../../src/simulator/exploration/cluster-state.ts'
import { checkRules } from '../../src/simulator/exploration/rule-checking.ts'
import { NodeSymmetry } from '../../src/simulator/exploration/symmetry.ts'
import { TransitionGenerator } from '../../src/simulator/exploration/transitions.ts'
import { labFolders } from './all-labs.ts'

type State = ClusterState<any, any>

const members = memberIds(3)
const statesMax = 300

/** All permutations: the new position of each node. */
const permutations = [
  [0, 1, 2],
  [1, 0, 2],
  [1, 2, 0],
  [2, 0, 1],
  [0, 2, 1],
  [2, 1, 0],
]

const fingerprintUnder = (renaming: Renaming, state: State): string =>
  JSON.stringify(clusterFingerprint(state, renaming))

describe.each(labFolders.filter(({ lab }) => lab.explorationBounds?.isSymmetric))('$folder', ({ lab }) => {
  const bounds = { ...explorationBoundsOf(lab), crashes: 1, drops: 1, duplicates: 1 }
  const generator = new TransitionGenerator(protocolOf(lab, lab.defaultOptions), members, bounds)
  const rules = lab.rules.flatMap(rule => explorationRulesOf(rule, lab.defaultOptions))
  const renamings = permutations.map(
    (positions, index): Renaming => ({
      index: 1_000 + index,
      positions,
      nodes: {
        names: new Map(members.map((member, place) => [member, members[positions[place]!]!])),
        unorderedFields: new Set(bounds.unorderedFields),
      },
    }),
  )
  /** The other permutations are combinations of a swap and a rotation. */
  const [unchanged, swap, rotation] = renamings as [Renaming, Renaming, Renaming]

  test.each([
    ['swapping two nodes', swap],
    ['rotating all', rotation],
  ])('%s commutes with every step and rule', (_, renaming) => {
    const states = someStates()
    expect(states).toHaveLength(statesMax)
    for (const state of states)
      expect(successorFingerprints(renamed(state, renaming), unchanged)).toEqual(successorFingerprints(state, renaming))
  })

  test('two states have the same canonical fingerprint exactly if one is the other with renamed nodes', () => {
    const symmetry = new NodeSymmetry(members, bounds.unorderedFields)
    const states = someStates()
    const canonical = new Set(states.map(state => JSON.stringify(symmetry.canonicalFingerprint(state))))
    const orbits = new Set(states.map(state => renamings.map(to => fingerprintUnder(to, state)).sort()[0]))
    expect(canonical.size).toBe(orbits.size)
    for (const state of states)
      expect(symmetry.canonicalFingerprint(renamed(state, rotation))).toEqual(symmetry.canonicalFingerprint(state))
  })

  function successors(state: State): readonly State[] {
    const view = new ClusterStateView(members, state)
    return [...generator.from(state)].map(transition => {
      const checked = checkRules(rules, state, transition, view)
      if ('rule' in checked) throw new Error(`${checked.rule}: ${checked.explanation}`)
      return checked
    })
  }

  const successorFingerprints = (state: State, renaming: Renaming): readonly string[] =>
    successors(state)
      .map(next => fingerprintUnder(renaming, next))
      .sort()

  /** The first states of a breadth-first search, without those in which some nodes have not started. */
  function someStates(): readonly State[] {
    let started = initialTransitions(members, rules, bounds)[0]!.state
    while (started.startedCount < members.length) started = successors(started)[0]!
    const states = new Map([[fingerprintUnder(unchanged, started), started]])
    for (const state of states.values()) {
      for (const next of successors(state)) {
        if (states.size === statesMax) return [...states.values()]
        const key = fingerprintUnder(unchanged, next)
        if (!states.has(key)) states.set(key, next)
      }
    }
    return [...states.values()]
  }
})

/** The same state of a cluster whose nodes have other names. */
function renamed(state: State, { positions, nodes }: Renaming): State {
  const rename = <T>(value: T): T => withNames(value, nodes!) as T
  const hosts: State['hosts'][number][] = []
  for (const [index, { content, node, durable, timers }] of state.hosts.entries())
    hosts[positions[index]!] = {
      ...statePart(rename(content)),
      node: rename(node),
      durable: rename(durable),
      timers: timers.map(timer => ({ ...timer, ...statePart(rename(timer.content)) })),
    }
  return {
    ...state,
    hosts,
    pendingInputs: state.pendingInputs.map(({ content, to, input, cause }) => ({
      ...statePart(rename(content)),
      to: positions[to]!,
      input: rename(input),
      cause,
    })),
    ruleMemories: state.ruleMemories.map(({ content }) => statePart(rename(content))),
  }
}

/** Also reverses the lists that are declared to have no order: steps and rules may not depend on it. */
function withNames(value: unknown, renaming: NodeRenaming): unknown {
  const rename = (part: unknown) => withNames(part, renaming)
  if (typeof value === 'string') return renameNodes(value, renaming)
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value
  if (Array.isArray(value)) return value.map(rename)
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [rename(key), rename(item)]))
  if (value instanceof Set) return new Set([...value].map(rename))
  return Object.fromEntries(
    Object.entries(value).map(([field, part]) => {
      const isUnordered = Array.isArray(part) && renaming.unorderedFields.has(field)
      return [rename(field), rename(isUnordered ? part.toReversed() : part)]
    }),
  )
}
