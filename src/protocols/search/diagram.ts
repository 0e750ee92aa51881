// Draws the overlay and every message of the latest search. The index server wears a crown.

import type { DiagramMessage, DisplayNames, PeerId, ProtocolDiagram } from '../../protocol.ts'
import { indexServer, type Search, type SearchNode, type SearchOptions } from './protocol.ts'

/** Phrases of the diagram. */
export const names: DisplayNames = {
  messageCount: '{count, plural, one {message} other {messages}}',
  queryWithTtl: 'Query, TTL {ttl}',
  found: 'QueryHit',
}

interface SentMessage {
  readonly from: PeerId
  readonly to: PeerId
  /** Null for a reply. */
  readonly ttl: number | null
}

interface LatestSearch {
  key: string | null
  searcher: PeerId | null
  /** The search's queries and replies. */
  sent: readonly SentMessage[]
}

export const diagram: ProtocolDiagram<Search, SearchNode, LatestSearch> = {
  memory: () => ({ key: null, searcher: null, sent: [] }),
  observe(latest, event) {
    if (event.type !== 'step') return
    const { node, input, effects } = event
    if (input.type === 'request')
      Object.assign(latest, {
        key: input.request.key,
        searcher: input.request.type === 'get' ? node : null,
        sent: [],
      })
    for (const effect of effects) {
      if (effect.type !== 'send') continue
      const { to, message } = effect
      const isQuery = message.type === 'query' && message.searcher === latest.searcher && message.key === latest.key
      const isResponse = message.type === 'found' && to === latest.searcher
      if (isQuery || isResponse)
        latest.sent = [...latest.sent, { from: node, to, ttl: isQuery ? message.hopsLeft : null }]
    }
  },

  draw({ nodes, options, memory: { key, searcher, sent }, text }) {
    const hasIndex = (options as SearchOptions).method === 'central-index' && nodes.length > 0
    const server = hasIndex ? indexServer(nodes.map(({ id }) => id)) : null
    // Labeling every arrow would hide the network, so only the reply, or else the latest query, gets a label.
    const labeled = sent.find(({ ttl }) => ttl === null) ?? sent.at(-1)
    const arrows = sent.map((message, index): DiagramMessage => {
      const { from, to, ttl } = message
      const label = ttl === null ? text('found') : text('queryWithTtl', { ttl })
      return {
        from,
        to,
        id: `${index}`,
        ...(ttl === null && { hue: 'blue' }),
        ...(message === labeled && { text: label }),
      }
    })
    // Until a search starts, dotted lines show the overlay links.
    const links = nodes.flatMap(({ id, state }) =>
      [...(state?.neighbors ?? [])].filter(to => id < to).map((to): DiagramMessage => ({ from: id, to, progress: 0 })),
    )
    const asked = new Set(sent.map(({ to }) => to))
    return {
      node({ id, state }) {
        if (key !== null && state?.values.has(key)) return { hue: 'blue' }
        return id === searcher ? { fill: 'full' } : asked.has(id) ? { hue: 'blue', fill: 'light' } : {}
      },
      cluster: signs => ({
        type: 'column',
        parts: [
          { type: 'metric', value: sent.length, text: text('messageCount', { count: sent.length }) },
          {
            type: 'network',
            nodes: signs.map(sign =>
              sign.id === server && sign.role !== 'byzantine' ? { ...sign, role: 'leader' } : sign,
            ),
            messages: sent.length === 0 ? links : arrows,
          },
        ],
      }),
    }
  },
}
