// Properties of Chord: the nodes form one ring, lookups reach the key's successor, and values survive failures.

import { type ClusterView, emitted, msg, type PeerId, propertiesFor, received, sent } from '../../protocol.ts'
import { idMax, idOf } from '../shared/distributed-hash-tables/hashed-id.ts'
import {
  clientsFindNewestValues,
  findMissingCopy,
  nodesKeepNewerVersions,
} from '../shared/distributed-hash-tables/properties.ts'
import type { ChordNode, ChordOptions } from './protocol.ts'
import { distance, isBetween, successorOf } from './ring.ts'
import type { Chord } from './schemas.ts'

const { safety, safetyAfterStep, liveness } = propertiesFor<Chord, ChordNode, ChordOptions>()

export const properties = [
  liveness({
    id: 'ring-converges',
    title: 'Ring convergence',
    description:
      'Once failures stop, stabilization forms one ring with correct successor lists and predecessors (§IV-E).',
    check({ successorCount }, cluster) {
      for (const peer of cluster.livenessCore) {
        const expected = nodesFrom(idOf(peer) + 1, cluster)
          .slice(0, successorCount)
          .filter(other => other !== peer)
        const { successors, predecessor } = cluster.node(peer)!
        if (`${successors}` !== `${expected}`)
          return msg('{peer} had the successor list {successors} instead of {expected}', {
            peer,
            expected: String(expected),
            successors: String(successors),
          })
        const previous = nodesFrom(idOf(peer), cluster).at(-1)!
        if ((predecessor ?? peer) !== previous)
          return msg('{peer} had the predecessor {predecessor} instead of {previous}', {
            peer,
            previous,
            predecessor: String(predecessor),
          })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'live-successor',
    title: 'Verified successor',
    description: 'A node adopts a new successor only after hearing from it (Zave 2017).',
    before: ({ successors }) => successors,
    check(_memory, { peer, node, input }, _cluster, before = []) {
      const added = node.successors[0]
      if (added === undefined || before.includes(added) || (input.type === 'message' && input.from === added))
        return true
      return msg('{peer} adopted {added} as its successor without hearing from it', { peer, added })
    },
  }),

  safetyAfterStep({
    id: 'closest-preceding-node',
    title: 'Closest preceding node',
    description: 'A queried node suggests the node it knows that most closely precedes the target (§IV-D).',
    check(_memory, { peer, node, input, effects }) {
      const request = received(input, 'findSuccessor')?.message
      for (const { message } of request === undefined ? [] : sent(effects, 'findSuccessorReply')) {
        const [named] = message.response.nextHops
        const missed = [...node.successors, ...node.fingers].find(
          other =>
            isBetween(named === undefined ? idOf(peer) : idOf(named), idOf(other), request!.target) && other !== named,
        )
        if (missed !== undefined)
          return msg('{peer} suggested {named} even though it knew the closer node {missed}', {
            peer,
            named: named ?? 'nobody',
            missed,
          })
      }
      return true
    },
  }),

  liveness({
    id: 'fingers-converge',
    title: 'Finger convergence',
    description:
      'Once the ring is stable, each node knows the successor of every power-of-two offset from its ID (§IV-D).',
    check(_memory, cluster) {
      for (const peer of cluster.livenessCore) {
        const { successors, fingers } = cluster.node(peer)!
        for (let span = 1; span <= idMax; span *= 2) {
          const finger = successorOf(distance(0, idOf(peer) + span), cluster.livenessCore)
          if (finger !== peer && !successors.includes(finger) && !fingers.includes(finger))
            return msg('{peer} was missing {finger}, its finger at offset {span}', {
              peer,
              finger,
              span,
            })
        }
      }
      return true
    },
  }),

  liveness({
    id: 'lookup-correctness',
    title: 'Lookup correctness',
    description: 'Once the ring is stable, a lookup ends at the key’s successor.',
    memory: () => ({
      latest: new Map<PeerId, { readonly key: string; readonly end: PeerId; readonly atMs: number }>(),
    }),
    observe({ latest }, event) {
      if (event.type !== 'step') return
      const { node, input, effects, atMs } = event
      for (const { key } of emitted(effects, 'located'))
        latest.set(node, { key, end: input.type === 'message' ? input.from : node, atMs })
    },
    check({ latest }, cluster) {
      for (const [peer, { key, end, atMs }] of latest) {
        if (cluster.nowMs - atMs > recentMs || !cluster.livenessCore.includes(peer)) continue
        const expected = successorOf(idOf(key), cluster.livenessCore)
        if (end !== expected)
          return msg('{peer} ended its lookup for {key} at {end} instead of {expected}', { peer, key, end, expected })
      }
      return true
    },
  }),

  liveness({
    id: 'replication',
    title: 'Replication',
    description: 'Once the ring is stable, every value is stored on its key’s first r successors (§V).',
    check({ successorCount }, cluster) {
      return findMissingCopy(cluster, key => nodesFrom(idOf(key), cluster).slice(0, successorCount))
    },
  }),

  safety({
    id: 'durability',
    title: 'Durability',
    description: 'An acknowledged value is lost only if at least r nodes fail.',
    memory: ({ successorCount }) => ({
      successorCount,
      failureCount: 0,
      /** The `failureCount` at the start of each `put`: by request ID while it is pending, and by key afterward. */
      open: new Map<number, readonly [key: string, failureCount: number]>(),
      stored: new Map<string, number>(),
    }),
    check(memory, event, cluster) {
      const { successorCount, open, stored } = memory
      if (event.type === 'fault' && (event.fault.type === 'crash' || event.fault.type === 'leave'))
        memory.failureCount++
      if (event.type !== 'step') return true
      const { input, effects } = event
      if (input.type === 'request' && input.request.type === 'put')
        open.set(input.requestId, [input.request.key, memory.failureCount])
      for (const effect of effects) {
        const begun = effect.type === 'respond' ? open.get(effect.requestId) : undefined
        if (begun !== undefined) stored.set(...begun)
      }
      for (const [key, failureCount] of stored) {
        if (memory.failureCount - failureCount >= successorCount) stored.delete(key)
        else if (!cluster.members.some(peer => cluster.node(peer)?.values.has(key) === true))
          return msg('{key} was lost even though fewer than r nodes had failed', { key })
      }
      return true
    },
  }),

  liveness({
    id: 'values-found',
    title: 'Values found',
    description: 'Once the ring is stable, a lookup returns the newest version held by any connected node.',
    ...clientsFindNewestValues,
  }),

  safetyAfterStep({
    id: 'monotonic-versions',
    title: 'Monotonic versions',
    description: 'A node never replaces a value with an older version.',
    ...nodesKeepNewerVersions<ChordNode>(({ values }) => values),
  }),
]

/** All connected nodes, clockwise from an ID. */
const nodesFrom = (id: number, { livenessCore }: ClusterView<ChordNode>): readonly PeerId[] =>
  livenessCore.toSorted((left, right) => distance(id, idOf(left)) - distance(id, idOf(right)))

/** Only lookups this close to the end of a run are checked, because the ring has stabilized by then. */
const recentMs = 2_000
