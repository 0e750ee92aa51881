// This is a space-time diagram with one color per node. Below it are the messages in timestamp order, or each clock's
// error.

import { dominates, type VersionVector } from '../../algorithms.ts'
import {
  type ClusterMoment,
  type Diagram,
  type DiagramCell,
  type DiagramMessage,
  type DiagramNode,
  type DisplayNames,
  type Event,
  type Hue,
  hues,
  type MessageMoment,
  type MomentDiagram,
  type PeerId,
  type ProcessEvent,
  type ProtocolDiagram,
} from '../../protocol.ts'
import type { ClocksNode, ClocksOptions } from './node-state.ts'
import { areConcurrent, isSameMessage } from './protocol.ts'
import type { Clocks, Timestamp } from './schemas.ts'

/** The diagram's text, including display names that other views share. */
export const names: DisplayNames = {
  offBy: 'clock error (s)',
  askTime: 'request',
  tellTime: 'reply',
  moveClock: 'adjust',
  order: 'timestamp order',
  ticket: 'offer',
  me: 'claim',
  nuts: 'nut cake',
  apples: 'apple cake',
  seconds: '{seconds}',
}

/** An event on one node. For a receive event, `heardFrom` is the matching send. */
interface ClockEvent {
  readonly id: string
  readonly node: PeerId
  readonly atMs: number
  readonly type: Event<Clocks>['type']
  readonly text: string
  readonly heardFrom: string | null
  readonly timestamp: Timestamp
  readonly vector: VersionVector
}

/** Older events and messages are dropped to save space. */
const [eventsMax, messagesShownMax] = [18, 6]

interface Memory {
  readonly events: ClockEvent[]
  startMs: number
}

export const diagram: ProtocolDiagram<Clocks, ClocksNode, Memory> = {
  memory: () => ({ events: [], startMs: 0 }),
  observe(memory, event) {
    if (event.type !== 'step') return
    const { atMs, node, input, effects } = event
    const heardFrom = input.type === 'message' ? eventName(input.from, input.message.vector) : null
    for (const effect of effects) {
      if (effect.type !== 'emit') continue
      const reading = 'vector' in effect.event ? effect.event : { timestamp: { time: 0, count: 0 }, vector: new Map() }
      const id = effect.event.type === 'refusedTime' ? `${heardFrom} refused ${atMs}` : eventName(node, reading.vector)
      const text = input.type === 'message' && input.message.type !== 'messages' ? input.message.type : ''
      memory.events.push({ text, ...effect.event, ...reading, id, node, atMs, heardFrom })
    }
    if (memory.events.length <= eventsMax) return
    memory.events.splice(0, memory.events.length - eventsMax)
    memory.startMs = memory.events[0]!.atMs
  },
  draw,
}

const eventName = (peer: PeerId, vector: VersionVector): string => `${peer} ${vector.get(peer) ?? 0}`

function draw(moment: ClusterMoment<Clocks, ClocksNode, Memory>): MomentDiagram<ClocksNode> {
  const { nodes, memory, atMs, endMs, text, translated } = moment
  const { clock, countMax, setBy } = moment.options as ClocksOptions
  const { events, startMs } = memory
  const hueOf = (peer: PeerId): Hue => hues[nodes.findIndex(({ id }) => id === peer) % hues.length]!
  const onTheWay = moment.messages.flatMap(arrivalOf)

  return {
    node: ({ id }) => ({ hue: hueOf(id) }),
    cluster: signs => ({
      type: 'column',
      parts: [spaceTime(signs), ...(setBy === 'nobody' ? messagesInOrder() : [clockErrors()])],
    }),
  }

  function spaceTime(signs: readonly DiagramNode[]): Diagram {
    return {
      type: 'space-time',
      end: startMs === 0 ? endMs : (atMs - startMs) * 1.2,
      processes: signs.map((node, index) => ({
        node,
        events: [
          ...events.filter(event => event.node === nodes[index]!.id).map(signOf),
          ...onTheWay.flatMap(({ event, to }) => (to === nodes[index]!.id ? [event] : [])),
        ],
      })),
      messages: [
        ...events.flatMap(event => {
          const source = events.find(({ id }) => id === event.heardFrom)
          const message = { to: event.id, isLost: event.type === 'refusedTime' }
          return source ? [messageOf(source, event.node, event.text || source.text, message)] : []
        }),
        ...onTheWay.map(({ message }) => message),
      ],
    }
  }

  function signOf(event: ClockEvent): ProcessEvent {
    const { id, type, timestamp, vector } = event
    const time = event.atMs - startMs
    if (type === 'refusedTime') return { id, time, isFuture: true }
    const isSeen = type === 'published' || (type === 'wrote' && clock !== 'interval')
    return {
      id,
      time,
      fill: isSeen ? 'full' : 'light',
      isChanged: event.atMs === atMs,
      past: events.filter(other => other !== event && dominates(vector, other.vector)).map(other => other.id),
      ...(event.text ? { caption: translated(event.text) } : {}),
      ...(clock === 'vector'
        ? { vectorClock: nodes.map(({ id }) => countOf(id, vector.get(id))) }
        : { label: clock === 'interval' && type !== 'wrote' ? '' : timeOf(timestamp) }),
    }
  }

  function countOf(peer: PeerId, count: number | undefined): DiagramCell {
    return count ? { text: `${count}`, hue: hueOf(peer) } : { text: '0', status: 'missing' }
  }

  function timeOf({ time, count }: Timestamp): string {
    if (clock === 'lamport') return `${time * (countMax + 1) + count}`
    const seconds = text('seconds', { seconds: Math.round(time / 100) / 10 })
    return count === 0 ? seconds : `${seconds}+${count}`
  }

  /** Only one arrow of a broadcast is labeled, to save space. */
  function messageOf(
    source: ClockEvent,
    receiver: PeerId,
    said: string,
    message: Pick<DiagramMessage, 'to' | 'progress' | 'isLost'>,
  ): DiagramMessage {
    const isFirst = clock !== 'vector' && nodes.find(({ id }) => id !== source.node)?.id === receiver
    return {
      ...message,
      from: source.id,
      hue: hueOf(source.node),
      ...(isFirst ? { text: translated(said) } : {}),
    }
  }

  /** For a message in flight that carries something new, returns its arrow and its future receive event. */
  function arrivalOf({ id, from, to, body, progress, isLost }: MessageMoment<Clocks>) {
    const source = events.find(event => event.id === eventName(from, body.vector))
    const known = nodes.find(node => node.id === to)?.state?.saved.messages ?? []
    const news =
      body.type === 'messages'
        ? body.messages.findLast(sent => !known.some(other => isSameMessage(sent, other)))?.text
        : body.type
    if (source === undefined || news === undefined || progress === 0) return []
    const time = source.atMs - startMs + (atMs - source.atMs) / progress
    const message = messageOf(source, to, news, { to: id, progress, isLost })
    return [{ to, message, event: { id, time, isFuture: true } }]
  }

  /** Each clock's offset from true time, as of that node's latest event. */
  function clockErrors(): Diagram {
    const cells = nodes.map(({ id }): DiagramCell => {
      const latest = events.findLast(({ node }) => node === id)
      const offsetMs = latest ? latest.timestamp.time - latest.atMs : 0
      return { text: text('seconds', { seconds: Math.round(offsetMs / 100) / 10 }), detail: id, hue: hueOf(id) }
    })
    return { type: 'cells', rows: [{ header: text('offBy'), cells }] }
  }

  function messagesInOrder(): readonly Diagram[] {
    const lists = nodes.map(({ state }) => state?.saved.messages ?? [])
    const messages = lists
      .reduce((longest, list) => (list.length > longest.length ? list : longest), [])
      .slice(-messagesShownMax)
    if (messages.length === 0) return []
    const cells = messages.map((message): DiagramCell => {
      const cell = { text: `${message.author}: ${translated(message.text)}`, hue: hueOf(message.author) }
      if (clock !== 'vector') return { ...cell, detail: timeOf(message.timestamp) }
      const detail = `[${nodes.map(({ id }) => message.vector.get(id) ?? 0).join(', ')}]`
      return { ...cell, detail, ...(messages.some(other => areConcurrent(message, other)) && { status: 'pending' }) }
    })
    return [{ type: 'cells', rows: [{ header: text('order'), cells }] }]
  }
}
