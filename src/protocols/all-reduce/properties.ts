// The properties of all-reduce: every worker gets the same correct sum, and none is left behind.

import {
  type ClusterView,
  emitted,
  evictOldest,
  msg,
  type PeerId,
  propertiesFor,
  received,
  sent,
} from '../../protocol.ts'
import { add, classify, correctionsFor, idOf } from './perceptron.ts'
import type { AllReduce, AllReduceNode, AllReduceOptions, Round } from './protocol.ts'

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<AllReduce, AllReduceNode, AllReduceOptions>()

/** Returns null if a member has no state. */
const nodesOf = (cluster: ClusterView<AllReduceNode>, members: readonly PeerId[]): readonly AllReduceNode[] | null => {
  const nodes = members.flatMap(peer => cluster.node(peer) ?? [])
  return nodes.length === members.length ? nodes : null
}

const nameOf = ({ round, modelId, members }: Pick<Round, 'round' | 'modelId' | 'members'>): string =>
  `${round} ${modelId} ${members}`

export const properties = [
  safetyAfterStep({
    id: 'sequential-equivalence',
    title: 'Sequential equivalence',
    description:
      'After each round, every worker has the model that a single machine would compute from all the examples.',
    /** `saved` includes workers that are down or have left. `models` lists the models that workers have computed. */
    memory: () => ({ saved: new Map<PeerId, AllReduceNode['saved']>(), models: new Map<string, true>() }),
    check({ saved, models }, { peer, node, effects }) {
      const before = saved.get(peer)
      saved.set(peer, node.saved)
      if (before === undefined || before === node.saved) return true
      const { weights, round } = before
      if (node.saved.examples.length < before.examples.length) return msg('{peer} lost a training example', { peer })
      if (node.saved.round < round) return msg('{peer} went back to an earlier round', { peer })
      const model = `${node.saved.round} ${idOf(node.saved.weights)}`
      if (emitted(effects, 'caughtUp').length > 0)
        return models.has(model) || msg('{peer} ended up with the wrong model', { peer })
      models.set(model, true)
      evictOldest(models)
      if (emitted(effects, 'learned').length === 0) return true
      const examples = node
        .previous!.members.flatMap(member => saved.get(member)?.examples ?? [])
        .filter(({ sinceRound }) => sinceRound <= round)
      const expected = add(weights, correctionsFor(weights, examples))
      return `${node.saved.weights}` === `${expected}` || msg('{peer} ended up with the wrong model', { peer })
    },
  }),

  liveness({
    id: 'workers-catch-up',
    title: 'Training continues',
    description:
      'Once all workers are up and the network is stable, every worker keeps completing rounds, even if it joined late.',
    memory: ({ pauseMs, timeoutMs }: AllReduceOptions) => ({
      pauseMs,
      timeoutMs,
      learnedMs: new Map<PeerId, number>(),
    }),
    observe({ learnedMs }, event) {
      if (event.type === 'step' && emitted(event.effects, 'learned').length > 0) learnedMs.set(event.node, event.atMs)
    },
    check({ pauseMs, timeoutMs, learnedMs }, { livenessCore, members, nowMs }) {
      if (livenessCore.length < members.length) return true // A round needs every member.
      // A round on a ring has fewer than 2n steps, and each takes at most one timeout.
      const twoRoundsMs = 2 * (pauseMs + 2 * members.length * timeoutMs)
      const late = members.find(peer => nowMs - (learnedMs.get(peer) ?? 0) > twoRoundsMs)
      return late === undefined || msg('{late} stopped completing rounds', { late })
    },
  }),

  safetyAfterStep({
    id: 'consistent-rounds',
    title: 'Consistent rounds',
    description: 'Workers combine chunks only if they agree on the round, the model and the membership.',
    before: ({ current, previous }) => [nameOf(current), previous && nameOf(previous)],
    check(_options, { peer, node, input, effects }, _cluster, rounds = []) {
      const call = received(input, 'getPart') ?? received(input, 'addUp')
      if (call === undefined || rounds.includes(nameOf(call.message))) return true
      const callers = [...node.waiting.values(), ...[...node.collected.values()].map(({ caller }) => caller)]
      const isAccepted =
        callers.some(caller => caller.peer === call.from && caller.callId === call.message.callId) ||
        [...sent(effects, 'getPartReply'), ...sent(effects, 'addUpReply')].some(
          ({ message }) => message.response.values,
        )
      return !isAccepted || msg('{peer} and {other} combined chunks from different rounds', { peer, other: call.from })
    },
  }),

  safetyAfterStep({
    id: 'latest-model',
    title: 'Latest model',
    description: 'A new example counts from the next round on, and a worker classifies with its latest model.',
    check(_options, { peer, node, input, effects }) {
      if (input.type !== 'request' || !effects.some(({ type }) => type === 'respond')) return true
      const { request } = input
      const { examples, round, weights } = node.saved
      if (request.type === 'recognise') {
        const isRight = emitted(effects, 'guessed')[0]?.digit === classify(weights, request.pixels)
        return isRight || msg('{peer} did not use its latest model', { peer })
      }
      const { pixels, digit, sinceRound } = examples.at(-1) ?? {}
      if (pixels !== request.pixels || digit !== request.digit) return msg('{peer} lost a training example', { peer })
      return sinceRound === round + 1 || msg('{peer} assigned a new example to the wrong round', { peer })
    },
  }),

  reachabilityAfterStep({
    id: 'model-learns',
    title: 'Model learns',
    description: 'A worker classifies every worker’s examples correctly.',
    check(_options, { node, effects }, cluster) {
      const examples = (nodesOf(cluster, cluster.members) ?? []).flatMap(({ saved }) => saved.examples)
      return (
        emitted(effects, 'learned').length > 0 &&
        examples.length > 1 &&
        examples.every(({ pixels, digit }) => classify(node.saved.weights, pixels) === digit)
      )
    },
  }),
]
