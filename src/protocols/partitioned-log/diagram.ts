// Draws each partition with its consumer and committed offset. For a replicated partition, it draws each replica's log
// and high watermark, and what each producer was told.

import {
  type CellRow,
  type ClusterMoment,
  type DiagramCell,
  type DiagramNode,
  type DisplayNames,
  type Effect,
  type Hue,
  hues,
  type MomentDiagram,
  type NodeMoment,
  type PeerId,
  type ProtocolDiagram,
  type RequestId,
  rowsByPartition,
} from '../../protocol.ts'
import { controller } from './controller.ts'
import type { PartitionedLogOptions } from './options.ts'
import { type Broker, broker, type PartitionedLogNode, roles } from './protocol.ts'
import type { LogEntry, PartitionedLog } from './schemas.ts'

/** The diagram's text, including display names that other views share. */
export const names: DisplayNames = {
  broker: 'broker',
  storedAddress: 'broker ({name}’s address: {address})',
  partitionNumber: 'P{partition}',
  offsetNumber: 'offset {offset}',
  slow: '{address} (slow)',
  twice: 'duplicate',
  readCount: 'read by {count}',
  Rome: 'Rome',
  Bern: 'Bern',
  Cairo: 'Cairo',
  controller: 'controller',
  leader: 'leader',
  inSync: 'in ISR',
  outOfSync: 'not in ISR',
  ofEpoch: 'epoch {epoch}',
  networkCut: 'network partition',
  waits: 'waiting',
  isSent: 'sent',
  isConfirmed: 'acknowledged',
  isRefused: 'rejected',
  isUnknown: 'unknown',
  isLost: 'lost',
}

/** How many times each record's result was written, by partition and offset. */
type Writes = Map<string, number>

interface Memory {
  readonly writes: Writes
  latest: string | null
  /** How many times each record was read, for publish-subscribe. */
  readonly readings: Map<string, number>
  readonly senders: Senders
}

export const diagram: ProtocolDiagram<PartitionedLog, PartitionedLogNode, Memory> = {
  memory: () => ({ writes: new Map(), latest: null, readings: new Map(), senders: new Map() }),

  observe(memory, event) {
    observeSenders(memory, event)
    for (const effect of event.type === 'step' ? event.effects : []) {
      if (effect.type !== 'emit' || (effect.event.type !== 'processed' && effect.event.type !== 'wrote')) continue
      const { partition, offset } = effect.event
      if (effect.event.type === 'processed') {
        const place = `${partition} ${offset}`
        memory.readings.set(place, (memory.readings.get(place) ?? 0) + 1)
        continue
      }
      memory.latest = `${partition} ${offset}`
      memory.writes.set(memory.latest, (memory.writes.get(memory.latest) ?? 0) + 1)
    }
  },

  draw(moment) {
    const { nodes, memory, text, translated } = moment
    const { writes, latest, readings, senders } = memory
    const { brokers, readBy } = moment.options as PartitionedLogOptions
    if (brokers === 'replicated') return drawReplicas(moment, senders)
    const isReadByAll = readBy === 'everybody'
    const brokerState = nodes.find(({ id }) => id === broker)?.state as Broker | undefined
    const consumers = roles.in(
      'consumer',
      nodes.map(({ id }) => id),
    )
    const hueOf = (consumer: PeerId): Hue => hues[consumers.indexOf(consumer) % hues.length]!
    const readerOf = (partition: number) =>
      isReadByAll
        ? undefined
        : [...(brokerState?.assignment ?? [])].find(([, owned]) => owned.some(one => one.partition === partition))?.[0]

    return {
      node: ({ id }) => (id === broker ? { caption: addressShown() } : { hue: hueOf(id) }),

      cluster(signs) {
        const partitions = brokerState?.saved.partitions ?? []
        const reading = new Set(partitions.map((_, partition) => readerOf(partition)))
        const columnCount = Math.max(3, ...partitions.map(({ entries }) => entries.length))
        return {
          type: 'column',
          parts: [
            { type: 'nodes', nodes: signs.filter(({ id }) => !reading.has(id as PeerId)) },
            {
              type: 'cells',
              columns: offsetHeaders(columnCount, text),
              rows: partitions.map(({ entries, committedOffset }, partition): CellRow => {
                const consumer = readerOf(partition)
                const label = text('partitionNumber', { partition })
                // A caption such as "paused" would widen the header and shift every cell.
                const { caption: _, ...sign } = signs.find(({ id }) => id === consumer) ?? { id: '' }
                return {
                  header: sign.id === '' ? label : { ...sign, detail: label },
                  commitIndex: committedOffset,
                  cells: Array.from({ length: columnCount }, (_, offset) => {
                    const entry = entries[offset]
                    return entry === undefined ? null : cellOf(entry, `${partition} ${offset}`, consumer)
                  }),
                }
              }),
            },
          ],
        }
      },
    }

    function cellOf(
      { name, address, effort, done }: LogEntry,
      place: string,
      consumer: PeerId | undefined,
    ): DiagramCell {
      if (isReadByAll) {
        const count = readings.get(place) ?? 0
        const status = count === consumers.length ? 'committed' : 'pending'
        return { text: name, detail: text('readCount', { count }), status, ...(count > 0 && { hue: 'blue' }) }
      }
      const hue = done === null ? consumer && hueOf(consumer) : hueOf(done.consumer)
      const to = effort > 1 ? text('slow', { address: translated(address) }) : translated(address)
      return {
        text: name,
        detail: (writes.get(place) ?? 0) > 1 ? text('twice') : to,
        hue,
        status: done === null ? 'pending' : 'committed',
        isChanged: place === latest,
      }
    }

    /** The broker's caption includes the stored value of the first key that has more than one record. */
    function addressShown(): string {
      const entries = brokerState?.saved.partitions.flatMap(({ entries }) => entries) ?? []
      const name = entries.map(entry => entry.name).find((name, index, all) => all.indexOf(name) < index)
      const address = name === undefined ? undefined : brokerState?.saved.addressBook.get(name)?.address
      return address === undefined ? text('broker') : text('storedAddress', { name, address: translated(address) })
    }
  },
}

const offsetHeaders = (length: number, text: ClusterMoment['text']): readonly string[] =>
  Array.from({ length }, (_, offset) => text('offsetNumber', { offset }))

interface Sender {
  readonly name: string
  readonly told: 'waits' | 'isSent' | 'isConfirmed' | 'isRefused' | 'isUnknown'
  /** The replica that received the request. */
  readonly peer: string
}

/** The most recent producers. */
type Senders = Map<RequestId, Sender>

/** The most producers that fit in one row. */
const sendersMax = 3

const observeSenders: NonNullable<typeof diagram.observe> = ({ senders }, event) => {
  if (event.type === 'fault' && event.fault.type === 'crash')
    for (const [requestId, sender] of senders)
      if (sender.told === 'waits' && sender.peer === event.fault.node)
        senders.set(requestId, { ...sender, told: 'isUnknown' })
  if (event.type !== 'step') return
  const { input, effects } = event
  if (input.type === 'request' && input.request.type === 'append') {
    const { name } = input.request
    for (const [requestId, sender] of senders) if (sender.name === name) senders.delete(requestId)
    if (senders.size === sendersMax) senders.delete([...senders.keys()][0]!)
    senders.set(input.requestId, { name, told: 'waits', peer: event.node })
  }
  for (const effect of effects) {
    if (!('requestId' in effect) || !senders.has(effect.requestId)) continue
    senders.set(effect.requestId, { ...senders.get(effect.requestId)!, told: toldBy(effect) })
  }
}

function toldBy(effect: Effect<PartitionedLog>): Sender['told'] {
  if (effect.type === 'refuse') return 'isRefused'
  if (effect.type !== 'respond') return 'isUnknown'
  return (effect.response as { readonly offset: number | null }).offset === null ? 'isSent' : 'isConfirmed'
}

function drawReplicas(
  moment: ClusterMoment<PartitionedLog, PartitionedLogNode>,
  senders: Senders,
): MomentDiagram<PartitionedLogNode> {
  const { nodes, text } = moment
  const decided = nodes.find(({ id }) => id === controller)?.state
  const { leader, inSync = [] } = decided?.role === 'controller' ? decided.saved.state : {}
  const savedBy = (node?: NodeMoment<PartitionedLogNode>) =>
    node?.state?.role === 'replica' ? node.state.saved : undefined
  const leaderEntries = savedBy(nodes.find(({ id }) => id === leader))?.entries ?? []
  const columnCount = Math.max(3, ...nodes.map(node => savedBy(node)?.entries.length ?? 0))

  return {
    node({ id }) {
      if (id === controller) return { caption: text('controller') }
      if (id === leader) return { role: 'leader', caption: text('leader') }
      return inSync.includes(id) ? { caption: text('inSync') } : { fill: 'absent', caption: text('outOfSync') }
    },

    cluster: signs => ({
      type: 'column',
      parts: [
        {
          type: 'nodes',
          nodes: [...signs.filter(({ id }) => id === controller), ...[...senders.values()].map(signOf)],
        },
        {
          type: 'cells',
          columns: offsetHeaders(columnCount, text),
          rows: rowsByPartition(moment, text('networkCut'), (node, place) =>
            node.id === controller
              ? []
              : [{ header: signs[place]!, commitIndex: savedBy(node)?.highWatermark ?? 0, cells: cellsOf(node) }],
          ),
        },
      ],
    }),
  }

  function signOf({ name, told }: Sender): DiagramNode {
    const isLost = (told === 'isSent' || told === 'isConfirmed') && !leaderEntries.some(entry => entry.name === name)
    const sign = { id: name, role: 'client', caption: text(told) } as const
    return isLost ? { ...sign, hue: 'vermillion', detail: text('isLost') } : sign
  }

  function cellsOf(node: NodeMoment<PartitionedLogNode>): readonly (DiagramCell | null)[] {
    const { entries = [], highWatermark = 0 } = savedBy(node) ?? {}
    return Array.from({ length: columnCount }, (_, offset) => {
      const entry = entries[offset]
      if (entry === undefined) return null
      const { name, epoch } = entry
      const status = node.status === 'down' ? 'unavailable' : offset < highWatermark ? 'committed' : 'pending'
      return { text: name, detail: text('ofEpoch', { epoch }), hue: epochHues[epoch % epochHues.length], status }
    })
  }
}

/** Vermillion is reserved for lost records. */
const epochHues = hues.filter(hue => hue !== 'vermillion')
