// The properties of mutual exclusion: safety, fairness and freedom from starvation.

import {
  type ClusterView,
  emitted,
  isFullyConnected,
  msg,
  type PeerId,
  propertiesFor,
  received,
  sent,
} from '../../protocol.ts'
import {
  coordinator,
  type MutualExclusion,
  type MutualExclusionNode,
  type MutualExclusionOptions,
  mutualExclusionDecisions,
  type TimedRequest,
} from './protocol.ts'

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<
  MutualExclusion,
  MutualExclusionNode,
  MutualExclusionOptions
>()

export const properties = [
  safetyAfterStep({
    id: 'mutual-exclusion',
    title: 'Mutual exclusion',
    description: 'At most one node is in the critical section, and a client is admitted only while its node is there.',
    source: 'mutual exclusion',
    /** `passes` is the highest token number sent so far. */
    memory: ({ algorithm }) => ({ algorithm, passes: 0 }),
    check(memory, { peer, node, input, effects }, cluster) {
      const other = cluster.members.find(other => other !== peer && cluster.node(other)?.ownRequest?.isInside)
      const isCoordinatorBack =
        input.type === 'start' && peer === coordinator && memory.algorithm === 'centralCoordinator'
      if (isCoordinatorBack && other !== undefined && node.saved.holder?.peer !== other)
        return msg('{peer} forgot that it had granted the lock to {other}', { peer, other })
      for (const { message } of sent(effects, 'token')) memory.passes = Math.max(memory.passes, message.number)
      if (node.saved.hasToken && node.saved.tokenNumber < memory.passes)
        return msg('{peer} held a duplicate token', { peer })
      const isInside = node.ownRequest?.isInside === true
      if (!isInside)
        return (
          effects.every(({ type }) => type !== 'respond') ||
          msg('{peer} admitted a client without entering the critical section', { peer })
        )
      return other === undefined || msg('{peer} and {other} were both in the critical section', { peer, other })
    },
  }),

  safetyAfterStep({
    id: 'timestamp-order',
    appliesTo: ({ algorithm }) => algorithm === 'ricartAgrawala',
    title: 'Fairness (timestamp order)',
    description: 'In Ricart-Agrawala, a node never enters while a request with an earlier timestamp is waiting.',
    source: 'order of requests by (timestamp, id)',
    check({ algorithm }, { peer, node, effects }, cluster) {
      if (algorithm !== 'ricartAgrawala' || emitted(effects, 'entered').length === 0) return true
      const own = { peer, timestamp: node.ownRequest!.timestamp }
      const earlier = waitingRequests(cluster).find(other => mutualExclusionDecisions.isEarlier(other, own))
      return (
        earlier === undefined || msg('{peer} entered ahead of {other}’s earlier request', { peer, other: earlier.peer })
      )
    },
  }),

  liveness({
    id: 'starvation-freedom',
    title: 'Starvation freedom',
    description: 'If all nodes are running and connected, every request is eventually granted.',
    source: 'no deadlock, no starvation',
    check(_options, cluster) {
      if (!isFullyConnected(cluster)) return true
      const [forgotten] = waitingRequests(cluster)
      return forgotten === undefined || msg('{node}’s request was never granted', { node: forgotten.peer })
    },
  }),

  reachabilityAfterStep({
    id: 'tie-broken-by-id',
    appliesTo: ({ algorithm }) => algorithm === 'ricartAgrawala',
    title: 'Tie broken by ID',
    description: 'Two requests have the same timestamp, so node IDs decide their order.',
    check: (_options, { node, input }) =>
      node.ownRequest?.isInside === false &&
      received(input, 'request')?.message.timestamp === node.ownRequest.timestamp,
  }),

  safetyAfterStep({
    id: 'bounded-waiting',
    appliesTo: ({ algorithm }) => algorithm !== 'ricartAgrawala',
    title: 'Bounded waiting',
    description: 'While a node waits for the coordinator or the token, no other node enters twice.',
    source: 'bounded waiting',
    /** For each waiting node, the nodes that have entered ahead of it. */
    memory: ({ algorithm }) => ({ algorithm, ahead: new Map<PeerId, Set<PeerId>>() }),
    check({ algorithm, ahead }, { peer, input, effects }, cluster) {
      if (input.type === 'start') ahead.clear() // A crash can end a turn or erase the queue.
      if (algorithm === 'ricartAgrawala' || emitted(effects, 'entered').length === 0) return true // `timestamp-order` is stronger.
      ahead.delete(peer)
      for (const { peer: other, timestamp } of waitingRequests(cluster)) {
        const isInLine = algorithm === 'tokenRing' || cluster.node(coordinator)?.waiting.get(other) === timestamp
        if (!isInLine) continue
        if (ahead.get(other)?.has(peer)) return msg('{peer} entered twice while {other} was waiting', { peer, other })
        ahead.set(other, (ahead.get(other) ?? new Set()).add(peer))
      }
      return true
    },
  }),
]

const waitingRequests = (cluster: ClusterView<MutualExclusionNode>): readonly TimedRequest[] =>
  cluster.members.flatMap((peer: PeerId) => {
    const request = cluster.node(peer)?.ownRequest
    return request?.isInside === false ? [{ peer, timestamp: request.timestamp }] : []
  })
