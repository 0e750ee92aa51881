// Draws the IDs as the leaves of a binary tree, with the subtree that a lookup has narrowed down to and one node's
// k-buckets.

import type {
  ClusterMoment,
  Diagram,
  DiagramMessage,
  DiagramNode,
  DisplayNames,
  MomentDiagram,
  NodeMoment,
  PeerId,
  ProtocolDiagram,
  RequestId,
} from '../../protocol.ts'
import { idOf } from '../shared/distributed-hash-tables/hashed-id.ts'
import type { KademliaNode } from './protocol.ts'
import { binaryDigits, contactsOf, sharedPrefixLength, xorDistance } from './routing-table.ts'
import type { Kademlia } from './schemas.ts'

/** Phrases of the diagram, and names that all views share with it. */
export const names: DisplayNames = {
  left: 'of {count} nodes left',
  copies: '{count, plural, one {replica} other {replicas}}',
  distanceAfter: '{count, plural, one {XOR distance, # query} other {XOR distance, # queries}}',
  bucketFor: 'bucket {prefix}…',
  bucketsOf: 'k-buckets of {node}',
  contactCount: '{count} contacts',
  known: '{known}/{count}',
  findValue: 'FIND_VALUE',
  store: 'STORE',
  valueReply: 'value',
}

/** More digits would not fit above a node. */
const shownDigitsMax = 6
/** A bucket with more contacts shows only their number. */
const namedContactsMax = 3

/** How long an arrow stays after its message. */
const arrowMs = 700

/** The most recent `put` or `get`, and the progress of its lookup. */
interface Search {
  key: string | null
  /** The node that received the request. */
  origin: PeerId | null
  /** The queried node with the smallest XOR distance to the key. */
  closest: PeerId | null
  /** Null for a `put`. */
  asker: PeerId | null
  /** Distinguishes this lookup from earlier ones on the same node. */
  requestId: RequestId | null
  /** The longest prefix that a queried node shares with the key. */
  sharedDigits: number
  /** The number of FIND_VALUE calls so far. */
  queryCount: number
  isOver: boolean
  arrow: {
    readonly from: PeerId
    readonly to: PeerId
    readonly name: 'findValue' | 'store' | 'valueReply'
    readonly atMs: number
  } | null
}

export const diagram: ProtocolDiagram<Kademlia, KademliaNode, Search> = {
  memory: () => ({
    key: null,
    origin: null,
    closest: null,
    asker: null,
    requestId: null,
    sharedDigits: 0,
    queryCount: 0,
    isOver: false,
    arrow: null,
  }),
  observe(search, event) {
    if (event.type !== 'step') return
    const { node, input, effects, atMs } = event
    if (input.type === 'request' && input.request.type !== 'leave')
      Object.assign(search, {
        key: input.request.key,
        origin: node,
        closest: null,
        asker: input.request.type === 'get' ? node : null,
        requestId: input.requestId,
        sharedDigits: 0,
        queryCount: 0,
        isOver: false,
        arrow: null,
      })
    for (const effect of effects) {
      if (effect.type === 'send' && effect.message.type === 'findValue' && node === search.asker) {
        if (effect.message.key !== search.key) continue
        search.queryCount++
        const target = idOf(effect.message.key)
        const distanceOf = (peer: PeerId) => xorDistance(idOf(peer), target)
        if (search.closest === null || distanceOf(effect.to) < distanceOf(search.closest)) search.closest = effect.to
        const sharedDigits = sharedPrefixLength(idOf(effect.to), target)
        if (sharedDigits < search.sharedDigits) continue
        Object.assign(search, { sharedDigits, arrow: { from: node, to: effect.to, name: 'findValue', atMs } })
      }
      if ((effect.type === 'respond' || effect.type === 'abandon') && node === search.asker)
        search.isOver ||= effect.requestId === search.requestId
      if (effect.type !== 'emit' || effect.event.type === 'lostContact' || effect.event.key !== search.key) continue
      if (effect.event.type !== 'expired' && input.type === 'message')
        search.arrow = {
          from: input.from,
          to: node,
          name: effect.event.type === 'stored' ? 'store' : 'valueReply',
          atMs,
        }
    }
  },
  draw: moment => {
    const selected = moment.nodes.find(({ id }) => id === moment.selected)
    return selected?.state === undefined ? drawSearch(moment) : drawContacts(moment, selected.id, selected.state)
  },
}

/**
 * Highlights the nodes that match the key at least as far as the closest queried node does. Replicas are revealed once
 * the lookup ends.
 */
function drawSearch(moment: ClusterMoment<Kademlia, KademliaNode, Search>): MomentDiagram<KademliaNode> {
  const { nodes, messages, memory, atMs, text } = moment
  const { key, origin, closest, asker, sharedDigits, queryCount, isOver, arrow } = memory
  const target = key === null ? null : idOf(key)
  const isLeft = ({ id }: NodeMoment) =>
    target !== null && asker !== null && sharedPrefixLength(idOf(id), target) >= sharedDigits
  const holds = ({ isHonest, state }: NodeMoment<KademliaNode>) =>
    isHonest && key !== null && state?.values.has(key) === true
  const isKnown = isOver || asker === null
  const isShown = arrow !== null && atMs - arrow.atMs < arrowMs

  return {
    node(node) {
      const isChanged = isShown && arrow.to === node.id
      if (isKnown && holds(node)) return node.status === 'up' ? { hue: 'blue', isChanged } : { fill: 'absent' }
      if (node.id === asker) return { fill: 'full', isChanged }
      return isLeft(node) ? { hue: 'blue', fill: 'light', isChanged } : { isChanged }
    },

    cluster(signs) {
      const keyLeaf = key === null ? [] : [{ id: `key ${key}`, label: key, role: 'client', fill: 'absent' } as const]
      const ids = [...signs.map(({ id }) => idOf(id)), ...(target === null ? [] : [target])]
      const digits = distinctDigits(ids)
      const shownDigits = shownDigitsOf(digits)
      const tree: Diagram = {
        type: 'prefix-tree',
        shownDigits,
        nodes: [...signs, ...keyLeaf].map((sign, index) => ({ ...sign, key: digits[index]! })),
        ...(target === null || asker === null ? {} : { prefix: binaryDigits(target).slice(0, sharedDigits) }),
        messages: isShown ? [messageOf(arrow)] : [],
      }
      const buckets = bucketTable(moment, signs, origin ?? nodes[0]?.id, target)
      if (target === null) return { type: 'column', parts: [tree, ...buckets] }
      const metric = (value: number | string, text: string): Diagram => ({ type: 'metric', value, text })
      const replicas = nodes.filter(node => node.status === 'up' && holds(node)).length
      const metrics = [
        isKnown
          ? metric(replicas, text('copies', { count: replicas }))
          : metric(nodes.filter(isLeft).length, text('left', { count: nodes.length })),
      ]
      if (closest !== null) {
        const distance = binaryDigits(xorDistance(idOf(closest), target)).slice(0, shownDigits)
        metrics.push(metric(distance, text('distanceAfter', { count: queryCount })))
      }
      return { type: 'column', parts: [tree, ...buckets, { type: 'row', parts: metrics }] }
    },
  }

  function messageOf({ from, to, name }: NonNullable<Search['arrow']>): DiagramMessage {
    const travelling = messages.find(message => message.from === from && message.to === to)
    return { from, to, text: text(name), hue: 'blue', progress: name === 'findValue' ? (travelling?.progress ?? 1) : 1 }
  }
}

/** Shows the selected node's contacts, with a bracket under the range of each bucket. */
function drawContacts(
  moment: ClusterMoment<Kademlia, KademliaNode, Search>,
  selected: PeerId,
  state: KademliaNode,
): MomentDiagram<KademliaNode> {
  const { nodes, text } = moment
  const known = new Set(contactsOf(state).map(({ peer }) => peer))
  const inOrder = nodes.map(({ id }) => id).toSorted((left, right) => idOf(left) - idOf(right))
  const bucketOf = (peer: PeerId) => (peer === selected ? null : sharedPrefixLength(idOf(peer), state.ownId))
  const groups = [...new Set(inOrder.map(bucketOf))].map(bucket => inOrder.filter(peer => bucketOf(peer) === bucket))

  return {
    node: ({ id }) => (id === selected ? { fill: 'full' } : known.has(id) ? { hue: 'green', fill: 'light' } : {}),
    cluster(signs) {
      const digits = distinctDigits(signs.map(({ id }) => idOf(id)))
      const tree: Diagram = {
        type: 'prefix-tree',
        shownDigits: shownDigitsOf(digits),
        nodes: signs.map((sign, index) => ({ ...sign, key: digits[index]! })),
        buckets: groups.map(peers => ({
          size: peers.length,
          text:
            peers[0] === selected
              ? ''
              : text('known', { known: peers.filter(peer => known.has(peer)).length, count: peers.length }),
        })),
      }
      return { type: 'column', parts: [tree, ...bucketTable(moment, signs, selected, null)] }
    },
  }
}

/** One cell per k-bucket, with its contacts and the ID prefix that it covers. The target's bucket is highlighted. */
function bucketTable(
  { nodes, text }: ClusterMoment<Kademlia, KademliaNode, Search>,
  signs: readonly DiagramNode[],
  owner: PeerId | undefined,
  target: number | null,
): readonly Diagram[] {
  const state = nodes.find(({ id }) => id === owner)?.state
  if (state === undefined || state.buckets.size === 0) return []
  const nameOf = (peer: PeerId) => signs.find(({ id }) => id === peer)?.label ?? peer
  const cells = [...state.buckets]
    .sort(([left], [right]) => left - right)
    .map(([index, { contacts }]) => ({
      text:
        contacts.length > namedContactsMax
          ? text('contactCount', { count: contacts.length })
          : contacts.map(({ peer }) => nameOf(peer)).join(' '),
      // Bucket i covers the IDs that share our first i bits and differ in the next.
      detail: text('bucketFor', {
        prefix: binaryDigits(xorDistance(state.ownId, 0x8000_0000 >>> index)).slice(0, index + 1),
      }),
      ...(target !== null && sharedPrefixLength(target, state.ownId) === index && ({ hue: 'blue' } as const)),
    }))
  return [{ type: 'cells', label: text('bucketsOf', { node: owner }), rows: [{ header: nameOf(owner!), cells }] }]
}

const shownDigitsOf = (keys: readonly string[]): number => Math.min(shownDigitsMax, keys[0]?.length ?? 0)

/** The IDs in binary, truncated to the fewest digits that tell them apart. */
function distinctDigits(ids: readonly number[]): readonly string[] {
  const inOrder = ids.toSorted((left, right) => left - right)
  const shared = inOrder.slice(1).map((id, index) => sharedPrefixLength(id, inOrder[index]!))
  return ids.map(id => binaryDigits(id).slice(0, Math.max(0, ...shared) + 1))
}
