// Rules of all-reduce: all add up the same, and nobody is left behind.

import { emitted } from '../../checkers/rules/completed-step.ts'
import { evictOldest } from '../../checkers/rules/evict-oldest.ts'
import { rulesFor } from '../../checkers/rules/rule.ts'
import type { PeerId } from '../../core/ids.ts'
import type { ClusterView } from '../../trace/cluster-interface.ts'
import { add, correctionsFor, idOf, recognise } from './perceptron.ts'
import type { AllReduceNode, AllReduceOptions } from './protocol.ts'
import type { AllReduce } from './schemas.ts'

const { alwaysAfterStep, eventually, sometimesAfterStep } = rulesFor<AllReduce, AllReduceNode, AllReduceOptions>()

/** Null if somebody has never run. */
const nodesOf = (cluster: ClusterView<AllReduceNode>, members: readonly PeerId[]): readonly AllReduceNode[] | null => {
  const nodes = members.flatMap(peer => cluster.node(peer) ?? [])
  return nodes.length === members.length ? nodes : null
}

export const rules = [
  alwaysAfterStep({
    id: 'R1',
    says: 'After each round everybody has learned what one laptop alone would learn from all drawings.',
    /** `saved` also has the laptops that are down, or have left. `models`: those that somebody has had. */
    memory: () => ({ saved: new Map<PeerId, AllReduceNode['saved']>(), models: new Map<string, true>() }),
    check({ saved, models }, { peer, node, effects }) {
      const before = saved.get(peer)
      saved.set(peer, node.saved)
      if (before === undefined || before === node.saved) return true
      const { weights, round } = before
      if (node.saved.drawings.length < before.drawings.length) return `${peer} has lost a drawing`
      if (node.saved.round < round) return `${peer} has forgotten what it had learned`
      const model = `${node.saved.round} ${idOf(node.saved.weights)}`
      if (emitted(effects, 'caughtUp').length > 0) return models.has(model) || `${peer} has learned something else`
      models.set(model, true)
      evictOldest(models)
      if (emitted(effects, 'learned').length === 0) return true
      const drawings = node
        .previous!.members.flatMap(member => saved.get(member)?.drawings ?? [])
        .filter(({ sinceRound }) => sinceRound <= round)
      const expected = add(weights, correctionsFor(weights, drawings))
      return `${node.saved.weights}` === `${expected}` || `${peer} has learned something else`
    },
  }),

  eventually({
    id: 'R2',
    says: 'Whoever comes late, or was away, learns with the others in the end.',
    memory: ({ pauseMs, timeoutMs }: AllReduceOptions) => ({
      pauseMs,
      timeoutMs,
      learnedMs: new Map<PeerId, number>(),
    }),
    observe({ learnedMs }, event) {
      if (event.type === 'step' && emitted(event.effects, 'learned').length > 0) learnedMs.set(event.node, event.atMs)
    },
    check({ pauseMs, timeoutMs, learnedMs }, { livenessCore, members, nowMs }) {
      if (livenessCore.length < members.length) return true // all wait for somebody
      // On a ring, a laptop receives nearly two parts from each other one, and no part takes longer than a timeout.
      const twoRoundsMs = 2 * (pauseMs + 2 * members.length * timeoutMs)
      const late = members.find(peer => nowMs - (learnedMs.get(peer) ?? 0) > twoRoundsMs)
      return late === undefined || `${late} learns nothing any more`
    },
  }),

  sometimesAfterStep({
    id: 'R3',
    says: 'Somebody recognises all digits that others have drawn.',
    check(_options, { node, effects }, cluster) {
      const drawings = (nodesOf(cluster, cluster.members) ?? []).flatMap(({ saved }) => saved.drawings)
      return (
        emitted(effects, 'learned').length > 0 &&
        drawings.length > 1 &&
        drawings.every(({ pixels, digit }) => recognise(node.saved.weights, pixels) === digit)
      )
    },
  }),
]
