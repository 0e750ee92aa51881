// Draws the ring with the path of the latest lookup, next to the finger table of the selected node, the lookup's origin
// or the reader's own node.

import type { CellsPart, DiagramMessage, DiagramNode, DisplayNames, PeerId, ProtocolDiagram } from '../../protocol.ts'
import { idMax, idOf } from '../shared/distributed-hash-tables/hashed-id.ts'
import type { ChordNode } from './protocol.ts'
import { distance, successorOf } from './ring.ts'
import type { Chord } from './schemas.ts'

/** Phrases of the diagram. */
export const names: DisplayNames = {
  hopCount: '{count, plural, one {hop} other {hops}}',
  replicaCount: '{count, plural, one {replica} other {replicas}}',
  fingerTableOf: 'Finger table of {node}',
  successorList: 'succ.',
  fingerAt: '+1/{parts} ring',
  noFinger: 'none',
}

/** The longest fingers, as fractions of the ring. In a small ring, shorter ones point to the successor. */
const fingerFractions = [8, 4, 2]

/** The latest key that a client has stored or looked up. */
interface Search {
  key: string | null
  /** The origin, followed by each queried node. Empty for a `put`. */
  way: readonly PeerId[]
  isOver: boolean
}

export const diagram: ProtocolDiagram<Chord, ChordNode, Search> = {
  memory: () => ({ key: null, way: [], isOver: false }),
  observe(search, event) {
    if (event.type !== 'step') return
    const { node, input, effects } = event
    if (input.type === 'request')
      Object.assign(search, { key: input.request.key, way: input.request.type === 'get' ? [node] : [], isOver: false })
    for (const effect of effects) {
      if (node !== search.way[0] || search.isOver) return
      if (effect.type === 'respond' || effect.type === 'abandon') search.isOver = true
      if (effect.type !== 'send' || effect.message.type !== 'findSuccessor' || effect.message.key !== search.key)
        continue
      const answered = input.type === 'timer' ? search.way.slice(0, -1) : search.way
      search.way = [...answered, effect.to]
    }
  },

  draw({ nodes, memory: { key, way }, selected, ownNode, text }) {
    const peers = nodes.map(({ id }) => id).toSorted((left, right) => idOf(left) - idOf(right))
    const reachable = nodes.filter(({ status }) => status === 'up').map(({ id }) => id)
    const holder = key === null || reachable.length === 0 ? null : successorOf(idOf(key), reachable)
    const centre = selected ?? way[0] ?? ownNode ?? peers[0]
    const state = nodes.find(({ id }) => id === centre)?.state
    const known = new Set(state === undefined ? [] : [...state.successors, ...state.fingers])
    const steps = way.slice(1).map((to, index): DiagramMessage => ({ from: way[index]!, to }))
    const dotted = [...known].filter(peer => centre !== way[0] || peer !== way[1])
    const replicas = nodes.filter(({ status, state }) => key !== null && status === 'up' && state?.values.has(key))
    // Hops are counted only for lookups.
    const [count, unit] =
      key !== null && way.length === 0 ? [replicas.length, 'replicaCount'] : [steps.length, 'hopCount']

    const fingerTable = (signs: readonly DiagramNode[], { successors }: ChordNode, owner: PeerId): CellsPart => {
      const nameOf = (peer: PeerId) => signs.find(({ id }) => id === peer)?.label ?? peer
      const offsetOf = (peer: PeerId) => distance(idOf(owner), idOf(peer))
      const clockwise = [...known].sort((left, right) => offsetOf(left) - offsetOf(right))
      const cellOf = (label: string | undefined) =>
        label ? { text: label } : ({ text: text('noFinger'), status: 'missing' } as const)
      const fingers = fingerFractions.map(parts => {
        const finger = clockwise.find(peer => offsetOf(peer) >= (idMax + 1) / parts)
        return { header: text('fingerAt', { parts }), cells: [cellOf(finger && nameOf(finger))] }
      })
      return {
        type: 'cells',
        rows: [{ header: text('successorList'), cells: [cellOf(successors.map(nameOf).join(' '))] }, ...fingers],
      }
    }
    return {
      node({ id, status, state }) {
        if (key !== null && state?.values.has(key)) return status === 'up' ? { hue: 'blue' } : { fill: 'absent' }
        return way.includes(id) ? { hue: 'blue', fill: 'light' } : {}
      },
      cluster: signs => ({
        type: 'row',
        parts: [
          {
            type: 'ring',
            size: peers.length,
            // Nodes are evenly spaced, because labels would overlap where IDs are close.
            nodes: signs.map(sign => ({
              ...sign,
              position: peers.indexOf(sign.id as PeerId),
              ...(sign.id === holder ? { rangeHue: 'blue' } : {}),
            })),
            keys: key === null ? [] : [{ position: peers.indexOf(successorOf(idOf(key), peers)) - 0.5, text: key }],
            messages: [...steps, ...dotted.map((to): DiagramMessage => ({ from: centre!, to, progress: 0 }))],
          },
          {
            type: 'column',
            ...(state && { title: text('fingerTableOf', { node: centre }) }),
            parts: [
              ...(state === undefined ? [] : [fingerTable(signs, state, centre!)]),
              { type: 'metric', value: count, text: text(unit, { count }) },
            ],
          },
        ],
      }),
    }
  },
}
