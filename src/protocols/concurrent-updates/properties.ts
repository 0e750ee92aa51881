// The properties of the lost updates lab: every increment takes effect exactly once.

import { completedStep, emitted, msg, type PeerId, propertiesFor, withNoClientWaiting } from '../../protocol.ts'
import type { ConcurrentUpdates, ConcurrentUpdatesNode } from './protocol.ts'

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<ConcurrentUpdates, ConcurrentUpdatesNode>()

export const properties = [
  safetyAfterStep({
    id: 'no-lost-updates',
    title: 'No lost updates',
    description: 'The counter equals the number of increments that the server has accepted.',
    /** The highest number of increments that the server has recorded for each client. This survives a crash. */
    memory: () => new Map<PeerId, number>(),
    check(counted, { node }) {
      if (node.role === 'client') return true
      const { counter, incrementsByClient } = node.saved
      for (const [client, increments] of incrementsByClient)
        counted.set(client, Math.max(increments, counted.get(client) ?? 0))
      const increments = [...counted.values()].reduce((sum, increments) => sum + increments, 0)
      return (
        counter.count === increments ||
        msg('the server accepted {increments} increments, but the counter was {count}', {
          increments,
          count: counter.count,
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'counted-before-reply',
    appliesTo: ({ method }) => method !== 'crdtCounter',
    title: 'Applied before acknowledged',
    description: 'Except with the CRDT, a client reports success only after the server has applied its increment.',
    before: node => (node.role === 'client' ? node.saved.increments : 0),
    memory: () => ({ incrementsByClient: new Map() as ReadonlyMap<PeerId, number> }),
    check(memory, { peer, node, input, effects }, _cluster, sequence = 0) {
      if (node.role === 'server') memory.incrementsByClient = node.saved.incrementsByClient
      const hasWaited = input.type !== 'request' && effects.some(({ type }) => type === 'respond')
      return (
        !hasWaited ||
        memory.incrementsByClient.get(peer)! >= sequence ||
        msg('{peer} reported success for an increment that the server had not applied', { peer })
      )
    },
  }),

  withNoClientWaiting(
    liveness({
      id: 'termination',
      title: 'Termination',
      description:
        'Once faults stop and messages arrive in time, every request completes and every increment reaches the server.',
      /**
       * The increments requested and acknowledged at each client. Those interrupted by a crash may or may not count.
       */
      memory: () => ({ asked: new Map<PeerId, number>(), acknowledged: new Map<PeerId, number>() }),
      observe({ asked, acknowledged }, event, cluster) {
        if (event.type === 'step' && event.input.type === 'request') increment(asked, event.node)
        const step = completedStep(event, cluster)
        for (const { type } of step?.effects ?? []) if (type === 'respond') increment(acknowledged, step!.peer)
      },
      check({ asked, acknowledged }, cluster) {
        const nodes = cluster.livenessCore.map(peer => [peer, cluster.node(peer)] as const)
        const server = nodes.map(([, node]) => node).find(node => node?.role === 'server')
        if (server?.role !== 'server') return true
        for (const [peer, node] of nodes) {
          if (node?.role !== 'client') continue
          const counted = server.saved.incrementsByClient.get(peer) ?? 0
          if (counted > (asked.get(peer) ?? 0))
            return msg('the server applied more increments from {peer} than were requested', { peer })
          if (counted !== node.saved.increments || counted < (acknowledged.get(peer) ?? 0))
            return msg('an increment from {peer} never reached the server', { peer })
        }
        return true
      },
    }),
  ),

  reachabilityAfterStep({
    id: 'conflict-detected',
    title: 'Conflict detection',
    description: 'The server rejects a write that was based on a stale read or an expired lock.',
    check: (_memory, { effects }) => emitted(effects, 'conflict').length > 0,
  }),

  reachabilityAfterStep({
    id: 'asynchronous-update',
    title: 'Local update',
    description: 'A client completes an increment without waiting for the server.',
    check: (_memory, { input, effects }) => input.type === 'request' && effects.some(({ type }) => type === 'respond'),
  }),
]

function increment(counts: Map<PeerId, number>, client: PeerId): void {
  counts.set(client, (counts.get(client) ?? 0) + 1)
}
