// These properties check that termination is never announced early, and that it is announced eventually.

import {
  type ClusterView,
  completedStep,
  emitted,
  isFullyConnected,
  msg,
  type PeerId,
  propertiesFor,
  received,
  sent,
} from '../../protocol.ts'
import { first, type Termination, type TerminationNode, type TerminationOptions } from './protocol.ts'

const { safety, safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<
  Termination,
  TerminationNode,
  TerminationOptions
>()

const statesOf = (cluster: ClusterView<TerminationNode>) =>
  cluster.members.flatMap((peer): readonly (readonly [PeerId, TerminationNode])[] => {
    const node = cluster.node(peer)
    return node === undefined ? [] : [[peer, node]]
  })

/** Lost messages count as in transit. */
const callsOnTheirWay = (cluster: ClusterView<TerminationNode>): number =>
  statesOf(cluster).reduce((sum, [, { saved }]) => sum + saved.balance, 0)

const whoWorks = (cluster: ClusterView<TerminationNode>): PeerId | undefined =>
  statesOf(cluster).find(([, { saved }]) => saved.tasks > 0)?.[0]

export const properties = [
  safety({
    id: 'no-false-detection',
    title: 'No false detection',
    description: 'Termination is announced only when every node is passive and no work is in transit.',
    /** Tracks messages by ID, independently of the nodes' counts. A crashed node keeps its tasks. */
    memory: () => ({ calls: new Set<number>(), working: new Set<PeerId>() }),
    check({ calls, working }, event, cluster) {
      if (event.type === 'step') {
        working[cluster.node(event.node)!.saved.tasks > 0 ? 'add' : 'delete'](event.node)
        const call = received(event.input, 'work')
        if (call !== undefined) calls.delete(call.message.id)
      }
      const step = completedStep(event, cluster)
      if (step === null) return true
      for (const { message } of sent(step.effects, 'work')) calls.add(message.id)
      if (emitted(step.effects, 'ended').length === 0) return true
      const worker = cluster.members.find(peer => working.has(peer))
      if (worker !== undefined)
        return msg('{peer} announced termination while {worker} was active', { peer: step.peer, worker })
      return calls.size === 0 || msg('{peer} announced termination while work was in transit', { peer: step.peer })
    },
  }),

  liveness({
    id: 'eventual-detection',
    title: 'Eventual detection',
    description:
      'If the computation ends, no work was lost, and all nodes stay connected, termination is eventually announced.',
    /** Includes messages that a crash kept from being sent, since the saved count may include them. */
    memory: () => ({ calls: new Set<number>() }),
    observe({ calls }, event) {
      if (event.type === 'step') for (const { message } of sent(event.effects, 'work')) calls.add(message.id)
    },
    check({ calls }, cluster) {
      if (!isFullyConnected(cluster) || whoWorks(cluster) !== undefined) return true
      const arrived = new Set(statesOf(cluster).flatMap(([, { saved }]) => [...saved.receivedIds]))
      if ([...calls].some(id => !arrived.has(id))) return true
      return (
        cluster.node(first)?.saved.hasEnded === true ||
        msg('the computation ended, but termination was never announced')
      )
    },
  }),

  reachabilityAfterStep({
    id: 'message-in-transit',
    title: 'Work in transit',
    description: 'Every node is passive while a work message is still in transit.',
    check: (_options, { effects }, cluster) =>
      emitted(effects, 'becamePassive').length > 0 && whoWorks(cluster) === undefined && callsOnTheirWay(cluster) > 0,
  }),

  safetyAfterStep({
    id: 'token-blackened',
    appliesTo: ({ method }) => method === 'safra',
    title: 'Black token',
    description: 'If a node receives work during a round before passing the token on, that round ends black.',
    source: 'EWD 998',
    memory: () => ({ round: 0, passed: new Set<PeerId>(), receiver: null as PeerId | null }),
    before: ({ saved }) => saved.receivedIds.size,
    check(memory, { peer, node, input, effects }, _cluster, before = 0) {
      const round = sent(effects, 'token')[0]?.message.round
      if (round !== undefined && peer === first) Object.assign(memory, { round, passed: new Set(), receiver: null })
      else if (round === memory.round) memory.passed.add(peer)
      const isCalled = received(input, 'work') !== undefined && node.saved.receivedIds.size > before
      if (isCalled && !memory.passed.has(peer)) memory.receiver = peer
      const isClean = [...emitted(effects, 'ended'), ...emitted(effects, 'notYet')].some(({ isBlack }) => !isBlack)
      return (
        !isClean ||
        memory.receiver === null ||
        msg('the round ended white, although {receiver} had received work', { receiver: memory.receiver })
      )
    },
  }),
]
