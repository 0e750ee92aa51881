// Draws the keys on the hash ring, which of them must move, and the read load on each shard.

import { compareMembers, pointsOf, positionOf, ringSize } from '../../algorithms.ts'
import {
  type DiagramNode,
  type DisplayNames,
  type Hue,
  hues,
  type NodeMoment,
  type PeerId,
  type ProtocolDiagram,
  type RingPart,
  type RowPart,
  type WeightedVotesPart,
} from '../../protocol.ts'
import { hasTables, type ShardingOptions } from './options.ts'
import { partitionerOf } from './partitioning.ts'
import type { ShardingNode } from './protocol.ts'
import type { Sharding } from './schemas.ts'
import { drawTables, observeQuery, type Query, tableNames } from './table-diagram.ts'

/** The diagram's text, including display names that other views share. */
export const names: DisplayNames = {
  addServer: 'Add a server',
  keys: 'keys',
  onePhoto: '1 key',
  photoCount: '{count} keys',
  ofMove: 'of {count} move',
  onRing: 'keys move on the ring',
  byRemainder: 'would move with hash mod N',
  photoVersion: '{key}: version {version}',
  outOfReach: 'unavailable',
  lost: 'lost',
  askedFor: 'shards queried',
  work: 'Reads served by each shard',
  ...tableNames,
}

interface Memory {
  /** In order of joining. The script may name a server that the reader has already added. */
  joined: readonly PeerId[]
  /** The keys that have moved since the last server joined. */
  moved: Set<string>
  /** The moved key that was updated most recently. */
  updated: string | null
  /** Servers that are down and have lost their disk. */
  readonly withoutDisk: Set<PeerId>
  /** Read counts, by server and key. */
  readonly shown: Map<PeerId, Map<string, number>>
  /** The servers that the latest range query contacted. */
  readonly asked: Set<PeerId>
  /** The bounds of the latest range query. */
  browsed: readonly [first: string, last: string] | null
  /** The latest request, for the diagram of the tables. */
  query: Query | null
}

/** A key gets its own bar segment if it is read this many times more often than average. */
const popularFactor = 5

/** Roughly how much of the ring a server's symbol covers. */
const signLength = ringSize / 16

export const diagram: ProtocolDiagram<Sharding, ShardingNode, Memory> = {
  memory: () => ({
    joined: [],
    moved: new Set(),
    updated: null,
    withoutDisk: new Set(),
    shown: new Map(),
    asked: new Set(),
    browsed: null,
    query: null,
  }),

  observe(memory, event) {
    if (event.type === 'fault' && event.fault.type === 'join' && !memory.joined.includes(event.fault.node))
      Object.assign(memory, { joined: [...memory.joined, event.fault.node], moved: new Set(), updated: null })
    if (event.type === 'fault' && event.fault.type === 'crash' && event.fault.disk === 'lost')
      memory.withoutDisk.add(event.fault.node)
    if (event.type !== 'step') return
    memory.query = observeQuery(memory.query, event)
    memory.withoutDisk.delete(event.node)
    const { node, input, effects } = event
    if (input.type === 'request' && input.request.type === 'rangeQuery') {
      memory.asked.clear()
      memory.browsed = [input.request.first, input.request.last]
    }
    if (input.type === 'request' && input.request.type === 'upload' && memory.moved.has(input.request.key))
      memory.updated = input.request.key
    for (const effect of effects) {
      if (effect.type !== 'send') continue
      const { message } = effect
      if (message.type === 'listPart') memory.asked.add(effect.to)
      if (input.type === 'peers' && message.type === 'store')
        for (const key of message.keys.keys()) memory.moved.add(key)
      if (input.type === 'message' && input.message.type === 'get' && message.type === 'getReply' && message.response)
        count(memory, node, input.message.key)
    }
    if (input.type === 'request' && input.request.type === 'read' && effects.some(({ type }) => type === 'respond'))
      count(memory, node, input.request.key)
  },

  draw(moment) {
    const { nodes, memory, options, text } = moment
    if (hasTables(options as ShardingOptions)) return drawTables(moment, memory.query)
    const { partitioning, virtualNodes, copies } = options as ShardingOptions
    const members = nodes.map(({ id }) => id).sort(compareMembers)
    const hueOf = (member: PeerId): Hue => hues[members.indexOf(member) % hues.length]!
    /** There are only four hues, so the next four servers reuse them as outlines. */
    const fillOf = (member: PeerId) => (Math.floor(members.indexOf(member) / hues.length) % 2 === 0 ? 'full' : 'light')
    const photosOf = ({ id, state }: NodeMoment<ShardingNode>) =>
      [...(state?.saved.keys.keys() ?? [])].map(key => [key, id] as const)
    const holders = new Map(nodes.flatMap(photosOf))
    const reachable = new Map(nodes.filter(({ status }) => status !== 'down').flatMap(photosOf))
    /** A migrating key is counted only once. */
    const photoCountOf = ({ id, state }: NodeMoment<ShardingNode>): number =>
      copies === 1 ? [...holders.values()].filter(holder => holder === id).length : (state?.saved.keys.size ?? 0)
    const latest = memory.joined.at(-1)
    const before = members.filter(member => member !== latest)
    // Servers learn of a join one by one within the same instant, so we also count the keys that are about to move.
    const unaware = nodes.filter(
      ({ status, state }) => status === 'up' && latest && state?.members.includes(latest) === false,
    )
    const moved = new Set([...memory.moved, ...withNewOwner(new Map(unaware.flatMap(photosOf)).keys(), partitioning)])
    const total = [...memory.shown.values()].flatMap(keys => [...keys.values()])
    const isWorkShown = total.length > 0 && moved.size === 0
    const isCompared = partitioning === 'ring' && moved.size > 0 && memory.updated === null

    return {
      node(moment) {
        const { updated: key } = memory
        const version = moment.state?.saved.keys.get(key ?? '')
        const look = { hue: hueOf(moment.id), fill: fillOf(moment.id) } as const
        if (key !== null && version !== undefined) return { ...look, caption: text('photoVersion', { key, version }) }
        const count = photoCountOf(moment)
        return { ...look, caption: text(count === 1 ? 'onePhoto' : 'photoCount', { count }) }
      },

      cluster: signs => ({
        type: 'column',
        ...(isWorkShown && { title: text('work') }),
        parts: [
          ...(isCompared ? [comparison()] : []),
          isWorkShown ? work() : ring(signs),
          { type: 'nodes', nodes: signs },
        ],
      }),
    }

    /** Compares the keys that the last join moved with those that hash mod N would have moved. */
    function comparison(): RowPart {
      return {
        type: 'row',
        parts: [
          { type: 'metric', value: moved.size, text: text('onRing') },
          { type: 'metric', value: withNewOwner(holders.keys(), 'remainder').length, text: text('byRemainder') },
        ],
      }
    }

    function withNewOwner(keys: Iterable<string>, partitioning: ShardingOptions['partitioning']): readonly string[] {
      const ownersOf = partitionerOf({ partitioning, virtualNodes, copies })
      return [...keys].filter(key => ownersOf(key, members).some(owner => !ownersOf(key, before).includes(owner)))
    }

    function isBrowsed(key: string): boolean {
      const [first, last] = memory.browsed ?? ['', '']
      return key >= first && key <= last
    }

    function ring(signs: readonly DiagramNode[]): RingPart {
      const places = partitioning === 'ring' ? members.flatMap(member => pointsOf(member, virtualNodes)) : []
      const isVirtual = virtualNodes > 1 || !haveRoomForSigns(places.map(({ position }) => position))
      return {
        type: 'ring',
        size: ringSize,
        nodes: places.map(({ position, member }) => ({
          ...signs.find(({ id }) => id === member)!,
          position,
          rangeHue: hueOf(member),
          rangeFill: fillOf(member),
          isVirtual,
        })),
        // Sorted independently of their holders, because the order determines each dot's distance from the ring.
        keys: [...holders]
          .sort(([left], [right]) => positionOf(left) - positionOf(right))
          .map(([key, holder]) => ({
            position: positionOf(key),
            holder,
            ...(reachable.has(key) && { hue: hueOf(holder), fill: fillOf(holder) }),
            isChanged: moved.has(key) || isBrowsed(key),
          })),
        metric: metric(),
      }
    }

    function metric(): NonNullable<RingPart['metric']> {
      const { asked, withoutDisk } = memory
      const kept = new Map(nodes.filter(({ id }) => !withoutDisk.has(id)).flatMap(photosOf))
      const lost = [...new Set([...moved, ...holders.keys()])].filter(key => !kept.has(key))
      if (lost.length > 0) return { value: `${lost.length}`, text: text('lost') }
      if (reachable.size < holders.size) return { value: `${holders.size - reachable.size}`, text: text('outOfReach') }
      if (asked.size > 0) return { value: `${asked.size}`, text: text('askedFor') }
      if (moved.size > 0 && partitioning !== 'ring')
        return { value: `${moved.size}`, text: text('ofMove', { count: holders.size }) }
      return { value: `${holders.size}`, text: text('keys') }
    }

    function work(): WeightedVotesPart {
      const mean = total.reduce((sum, times) => sum + times, 0) / holders.size
      const loadOf = (member: PeerId) => [...(memory.shown.get(member) ?? [])]
      const isPopular = (times: number) => times > popularFactor * mean
      const sum = (shown: readonly (readonly [string, number])[]) => shown.reduce((sum, [, times]) => sum + times, 0)
      return {
        type: 'weighted-votes',
        label: text('work'),
        totalWeight: Math.max(...members.map(member => sum(loadOf(member)))),
        rows: members.map(member => {
          const others = sum(loadOf(member).filter(([, times]) => !isPopular(times)))
          const popular = loadOf(member).filter(([, times]) => isPopular(times))
          return {
            header: member,
            votes: [
              { weight: others, text: `${others}`, hue: hueOf(member) },
              ...popular.map(([key, times]) => ({
                weight: times,
                text: `${key}: ${times}`,
                hue: hueOf(member),
                status: 'pending' as const,
              })),
            ],
          }
        }),
      }
    }
  },
}

function haveRoomForSigns(positions: readonly number[]): boolean {
  const inOrder = positions.toSorted((a, b) => a - b)
  return inOrder.every((position, index) => (inOrder[index + 1] ?? inOrder[0]! + ringSize) - position >= signLength)
}

function count({ shown }: Memory, node: PeerId, key: string): void {
  const keys = shown.get(node) ?? new Map<string, number>()
  shown.set(node, keys.set(key, (keys.get(key) ?? 0) + 1))
}
