// These are the properties of reliable broadcast: correct nodes deliver the same alarms, and only real ones.

import {
  type ClusterView,
  completedStep,
  emitted,
  evictOldest,
  msg,
  type PeerId,
  propertiesFor,
} from '../../protocol.ts'
import { type BroadcastNode, type BroadcastOptions, type FailureModels, faultyMax } from './protocol.ts'

const { safety, safetyAfterStep, liveness } = propertiesFor<FailureModels, BroadcastNode, BroadcastOptions>()

export const properties = [
  liveness({
    id: 'agreement',
    title: 'Agreement',
    description:
      'If one correct node delivers an alarm, every correct node eventually does, provided that fewer than a third of the nodes are faulty.',
    check(_memory, cluster) {
      const nodes = workingNodes(cluster).map(peer => [peer, cluster.node(peer)!.saved.instances] as const)
      for (const [peer, instances] of nodes) {
        for (const [source, { number, delivered }] of instances) {
          // Nodes keep only each source's latest alarm, so a node that has a newer one no longer relays this one.
          const isReplaced = nodes.some(([, others]) => (others.get(source)?.number ?? 0) > number)
          if (delivered === null || isReplaced) continue
          const lacking = nodes.find(
            ([, others]) => others.get(source)?.number !== number || others.get(source)!.delivered === null,
          )
          if (lacking !== undefined)
            return msg('{peer} delivered {source}’s alarm, but {lacking} did not', {
              peer,
              source,
              lacking: lacking[0],
            })
        }
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'consistency',
    title: 'Consistency',
    description: 'No two honest nodes deliver different values for the same broadcast.',
    memory: () => new Map<string, string>(),
    check(reasons, { peer, effects }) {
      for (const { source, number, reason } of emitted(effects, 'delivers')) {
        const first = reasons.get(`${source} ${number}`) ?? reason
        if (first !== reason)
          return msg('{peer} delivered “{reason}”, but another node delivered “{first}”', { peer, reason, first })
        reasons.set(`${source} ${number}`, first)
      }
      return true
    },
  }),

  safety({
    id: 'validity',
    title: 'No creation',
    description: 'A node delivers an alarm from an honest source only if that source broadcast it.',
    /** A forged alarm can be delivered after its sender has become honest again. */
    memory: () => ({ broadcasts: new Set<string>(), byzantine: new Set<PeerId>() }),
    check({ broadcasts, byzantine }, event, cluster) {
      if (event.type === 'fault' && event.fault.type === 'byzantine') byzantine.add(event.fault.node)
      const step = completedStep(event, cluster)
      if (step === null) return true
      const { peer, effects } = step
      for (const { number, reason } of emitted(effects, 'broadcasts')) broadcasts.add(`${peer} ${number} ${reason}`)
      const wrong = emitted(effects, 'delivers').find(
        ({ source, number, reason }) => !byzantine.has(source) && !broadcasts.has(`${source} ${number} ${reason}`),
      )
      return (
        wrong === undefined ||
        msg('{peer} delivered “{wrong}” from {source}, which never broadcast it', {
          peer,
          wrong: wrong.reason,
          source: wrong.source,
        })
      )
    },
  }),

  liveness({
    id: 'termination',
    title: 'Validity',
    description:
      'If a correct node broadcasts an alarm, every correct node eventually delivers it, provided that fewer than a third of the nodes are faulty.',
    memory: () => ({ latest: new Map<PeerId, number>(), byzantine: new Set<PeerId>() }),
    observe({ latest, byzantine }, event, cluster) {
      if (event.type === 'fault' && event.fault.type === 'byzantine') byzantine.add(event.fault.node)
      const step = completedStep(event, cluster)
      if (step !== null) for (const { number } of emitted(step.effects, 'broadcasts')) latest.set(step.peer, number)
    },
    check({ latest, byzantine }, cluster) {
      const working = workingNodes(cluster)
      for (const source of working.filter(peer => latest.has(peer) && !byzantine.has(peer))) {
        const lacking = working.find(peer => {
          const instance = cluster.node(peer)!.saved.instances.get(source)
          return instance?.number !== latest.get(source) || instance?.delivered === null
        })
        if (lacking !== undefined)
          return msg('{source} broadcast an alarm that {lacking} never delivered', { source, lacking })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'ready-quorum',
    appliesTo: ({ method }) => method === 'agreed',
    title: 'READY quorum',
    description: 'In Bracha’s algorithm, a node delivers only after at least f + 1 honest nodes have sent READY.',
    source: 'Bracha 1987',
    memory: ({ method }) => ({ method, ready: new Map<string, Set<PeerId>>() }),
    check({ method, ready }, { peer, node, effects }, cluster) {
      if (method !== 'agreed') return true
      for (const [source, instance] of node.saved.instances) {
        const name = `${source} ${instance.number} ${instance.ready.get(peer)}`
        if (instance.ready.has(peer)) ready.set(name, (ready.get(name) ?? new Set()).add(peer))
      }
      evictOldest(ready)
      const early = emitted(effects, 'delivers').find(
        ({ source, number, reason }) =>
          (ready.get(`${source} ${number} ${reason}`)?.size ?? 0) <= faultyMax(cluster.members.length),
      )
      return (
        early === undefined ||
        msg('{peer} delivered {source}’s alarm before enough nodes had sent READY', { peer, source: early.source })
      )
    },
  }),
]

/** The correct nodes. Empty if more than f have failed, since nothing is guaranteed then. */
function workingNodes(cluster: ClusterView<BroadcastNode>): readonly PeerId[] {
  const working = cluster.livenessCore.filter(peer => cluster.isHonest(peer))
  const { length } = cluster.members
  return working.length < length - faultyMax(length) ? [] : working
}
