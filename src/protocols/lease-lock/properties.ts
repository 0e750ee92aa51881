// The properties of a lease-based lock: no update is lost, and every client eventually gets its turn.

import {
  completedStep,
  emitted,
  evictOldest,
  isFullyConnected,
  msg,
  type PeerId,
  propertiesFor,
  received,
  sent,
} from '../../protocol.ts'
import { clientsSeeOneCopy } from '../shared/replicated-logs/properties.ts'
import { type LeaseLockNode, type LeaseLockOptions, storage } from './node-state.ts'
import type { LeaseLock } from './schemas.ts'

/** A lease may end slightly early, because the lock server's clock can run fast. */
const leaseShareMin = 0.9

const { safety, safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<
  LeaseLock,
  LeaseLockNode,
  LeaseLockOptions
>()

export const properties = [
  safetyAfterStep({
    id: 'no-lost-updates',
    title: 'No lost updates',
    description: 'A write never removes slides that an earlier write stored.',
    source: 'no lost updates',
    before: node => (node.role === 'server' ? node.saved.slides : ''),
    check(_options, { node, effects }, _cluster, before = '') {
      const [saved] = emitted(effects, 'saved')
      if (saved === undefined || node.role !== 'server' || node.saved.slides.startsWith(before)) return true
      return msg('{node} overwrote slides that it had not read, changing their count from {before} to {after}', {
        node: saved.peer,
        before: before.length,
        after: node.saved.slides.length,
      })
    },
  }),

  safety({ id: 'linearizability', title: 'Linearizability', source: 'linearizability', ...clientsSeeOneCopy }),

  safety({
    id: 'increasing-tokens',
    title: 'Increasing tokens',
    description: 'The lock service grants one lease at a time, each with a higher token than the last.',
    source: 'fencing tokens',
    memory: ({ leaseMs }) => ({
      leaseMs,
      holders: new Map<number, PeerId>(),
      latest: { token: 0, peer: null as PeerId | null, untilMs: 0 },
    }),
    check(memory, event, cluster) {
      const step = completedStep(event, cluster)
      if (step === null) return true
      const { holders, latest } = memory
      if (sent(step.effects, 'release').some(({ message }) => message.token === latest.token)) latest.peer = null
      for (const { peer, token } of emitted(step.effects, 'granted')) {
        const holder = holders.get(token) ?? peer
        if (holder !== peer)
          return msg('{peer} received token {token}, which had already been issued to {holder}', {
            peer,
            token,
            holder,
          })
        holders.set(token, peer)
        evictOldest(holders)
        if (token <= latest.token) continue // Another lock server already reported this lease.
        const isTooEarly = latest.peer !== null && latest.peer !== peer && event.atMs < latest.untilMs
        if (isTooEarly)
          return msg('{peer} was granted a lease while {other} still held one', { peer, other: String(latest.peer) })
        memory.latest = { token, peer, untilMs: event.atMs + leaseShareMin * memory.leaseMs }
      }
      return true
    },
  }),

  liveness({
    id: 'deadlock-freedom',
    title: 'Deadlock freedom',
    description:
      'If all nodes are responsive and a lease is long enough for the work, every client eventually completes its write.',
    source: 'no deadlock: a lease ends by itself',
    check(_options, cluster) {
      if (!isFullyConnected(cluster)) return true
      const waiting = cluster.members.find(peer => {
        const node = cluster.node(peer)
        return node?.role === 'client' && node.queue.length > 0
      })
      return waiting === undefined || msg('{waiting} never completed its write', { waiting })
    },
  }),

  reachabilityAfterStep({
    id: 'stale-holder-rejected',
    appliesTo: ({ isFenced }) => isFenced,
    title: 'Stale holder rejected',
    description: 'The storage server rejects a write from a client whose lease has been superseded.',
    check: (_options, { effects }) => emitted(effects, 'refusedToken').length > 0,
  }),

  safetyAfterStep({
    id: 'lease-expiry',
    title: 'Clients check expiry',
    description:
      'A client starts a write only while its own clock shows time left on the lease, counted from its request.',
    source: 'Gray and Cheriton, §5',
    memory: ({ leaseMs }) => ({ leaseMs, askedMs: new Map<PeerId, number>() }),
    check({ leaseMs, askedMs }, { peer, effects, clockMs }) {
      if (sent(effects, 'acquire').length > 0) askedMs.set(peer, clockMs)
      const isLate = emitted(effects, 'saves').length > 0 && clockMs >= askedMs.get(peer)! + leaseMs
      return !isLate || msg('{peer} started a write although its lease could have expired', { peer })
    },
  }),

  safetyAfterStep({
    id: 'fencing',
    appliesTo: ({ isFenced }) => isFenced,
    title: 'Token check (when enabled)',
    description:
      'With fencing on, the storage server never forgets its highest token or accepts a write with a lower one.',
    source: 'fencing',
    memory: ({ isFenced }) => ({ isFenced, highest: 0 }),
    check(memory, { peer, node, input, effects }) {
      if (!memory.isFenced || peer !== storage || node.role !== 'server') return true
      if (input.type === 'start' && node.saved.highestToken < memory.highest)
        return msg('{peer} forgot token {token}', { peer, token: memory.highest })
      const [saved] = emitted(effects, 'saved')
      if (saved !== undefined && saved.token < memory.highest)
        return msg('{node} wrote with token {token} after the storage server had seen token {highest}', {
          node: saved.peer,
          token: saved.token,
          highest: memory.highest,
        })
      memory.highest = Math.max(memory.highest, saved?.token ?? received(input, 'read')?.message.token ?? 0)
      return true
    },
  }),
]
