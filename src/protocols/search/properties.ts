// Properties of unstructured search: results are genuine, queries die out, and the index is complete.

import { emitted, msg, type PeerId, propertiesFor, received, sent } from '../../protocol.ts'
import { lookupsEnd } from '../shared/distributed-hash-tables/properties.ts'
import { indexServer, type Search, type SearchNode, type SearchOptions } from './protocol.ts'

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<Search, SearchNode, SearchOptions>()

/** Longer than the search timeout, even on a slow clock. */
const searchMsMax = 2_000

export const properties = [
  safetyAfterStep({
    id: 'integrity',
    title: 'Integrity',
    description: 'A search returns only values that were stored under its key.',
    memory: () => ({ stored: new Set<string>() }),
    check({ stored }, { input, effects }) {
      if (input.type === 'request' && input.request.type === 'put')
        stored.add(`${input.request.key}: ${input.request.value}`)
      const [found] = emitted(effects, 'found')
      const value = effects.flatMap(effect => (effect.type === 'respond' ? [effect.response] : []))[0]
      if (found === undefined || stored.has(`${found.key}: ${value}`)) return true
      return msg('a search for {key} returned {value}, which was never stored under that key', {
        key: found.key,
        value: String(value),
      })
    },
  }),

  safetyAfterStep({
    id: 'ttl-decreases',
    title: 'TTL decreases',
    description: 'A peer decrements the TTL of every query that it forwards.',
    check(_memory, { peer, input, effects }) {
      const query = received(input, 'query')?.message
      if (query === undefined || sent(effects, 'query').every(({ message }) => message.hopsLeft < query.hopsLeft))
        return true
      return msg('{peer} forwarded the query for {key} without decrementing its TTL', { peer, key: query.key })
    },
  }),

  safetyAfterStep({
    id: 'forward-once',
    appliesTo: ({ method }) => method !== 'random-walks',
    title: 'Forward once',
    description: 'With flooding, a peer forwards each query once, to all its other neighbors.',
    memory: ({ method }) => ({ isFlooding: method !== 'random-walks', passedOn: new Map<PeerId, Set<string>>() }),
    check({ isFlooding, passedOn }, { peer, node, input, effects }) {
      if (input.type === 'start') passedOn.set(peer, new Set()) // a restart clears the peer's memory
      const query = received(input, 'query')
      if (!isFlooding || query === undefined) return true
      const { searcher, searchId, key, hopsLeft } = query.message
      if (hopsLeft === 0 || node.values.has(key) || node.index.has(key)) return true
      const names = passedOn.get(peer)!
      const isFirst = !names.has(`${searcher} ${searchId}`)
      names.add(`${searcher} ${searchId}`)
      const others = [...node.neighbors].filter(neighbor => neighbor !== query.from && neighbor !== searcher)
      const expectedCount = isFirst && peer !== searcher ? others.length : 0
      const count = sent(effects, 'query').length
      return (
        count === expectedCount ||
        msg('{peer} forwarded the query for {key} to {count} peers instead of {expectedCount}', {
          peer,
          key,
          count,
          expectedCount,
        })
      )
    },
  }),

  liveness({
    id: 'index-complete',
    appliesTo: ({ method }) => method === 'central-index',
    title: 'Complete index',
    description: 'Once the network is stable, the index lists a connected peer for every available key.',
    memory: ({ method }) => ({ hasIndex: method === 'central-index' }),
    check({ hasIndex }, cluster) {
      const { members, livenessCore } = cluster
      const server = indexServer(members)
      if (!hasIndex || !livenessCore.includes(server)) return true
      for (const peer of livenessCore)
        for (const key of cluster.node(peer)!.values.keys()) {
          const holder = cluster.node(server)!.index.get(key)
          if (peer !== server && (holder === undefined || !livenessCore.includes(holder)))
            return msg('the index never learned that {peer} has {key}', { peer, key })
        }
      return true
    },
  }),

  reachabilityAfterStep({
    id: 'false-negative',
    title: 'False negative',
    description: 'A search fails even though a connected peer has the key.',
    check: (_memory, { effects }, cluster) =>
      emitted(effects, 'gaveUp').some(({ key }) =>
        cluster.livenessCore.some(peer => cluster.node(peer)?.values.has(key)),
      ),
  }),

  liveness({
    id: 'dead-neighbors-removed',
    title: 'Dead neighbors removed',
    description: 'A peer eventually drops neighbors that have left.',
    check(_memory, cluster) {
      const { members, livenessCore } = cluster
      for (const peer of livenessCore)
        for (const neighbor of cluster.node(peer)!.neighbors)
          if (!members.includes(neighbor))
            return msg('{peer} kept {neighbor} as a neighbor after {neighbor} had left', { peer, neighbor })
      return true
    },
  }),

  liveness({
    id: 'termination',
    title: 'Termination',
    description: 'Every search ends, even if no peer replies.',
    ...lookupsEnd<SearchNode>(({ searches }) => searches, searchMsMax),
  }),
]
