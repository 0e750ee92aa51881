// Draws the server's counter with its version or lock, and each client's read-modify-write cycle.

import {
  type ClusterMoment,
  type DisplayNames,
  type LastReceived,
  observeLastReceived,
  type PeerId,
  type ProtocolDiagram,
  sent,
  withLastReceived,
} from '../../protocol.ts'
import type { ConcurrentUpdates, ConcurrentUpdatesNode, ConcurrentUpdatesOptions } from './protocol.ts'

/** The diagram's labels. Other views share them. */
export const names: DisplayNames = {
  counter: 'counter',
  client: 'client',
  requested: 'increments started',
  counterValue: 'counter value',
  atVersion: 'version {version}',
  lockedBy: 'locked by {peer}',
  ownCount: 'own count: {increments}',
  hasRead: 'read {count}',
  hasWritten: 'wrote {count}',
  waits: 'waiting',
  read: 'READ',
  readValue: 'value {count}',
  readVersion: 'value {count}, v{version}',
  locked: 'locked',
  write: 'WRITE {count}',
  writeIfValue: 'WRITE {count} if {expected}',
  writeIfVersion: 'WRITE {count} if v{version}',
  merge: 'MERGE {increments}',
  done: 'OK',
  outdated: 'rejected',
}

interface Memory {
  /** The value that each client read for its latest increment. */
  readonly byDoor: Map<PeerId, number>
  readonly received: LastReceived<ConcurrentUpdates>
}

export const diagram: ProtocolDiagram<ConcurrentUpdates, ConcurrentUpdatesNode, Memory> = {
  memory: () => ({ byDoor: new Map(), received: new Map() }),
  observe({ byDoor, received }, event) {
    observeLastReceived(received, event)
    if (event.type !== 'step') return
    if (event.input.type === 'request' && sent(event.effects, 'read').length > 0) byDoor.delete(event.node)
    if (event.input.type !== 'message') return
    const { message } = event.input
    if (message.type === 'readReply' && !message.response.isLockedByOther)
      byDoor.set(event.node, message.response.counter.count)
  },
  draw({ nodes, messages, memory, options, text }) {
    const { method } = options as ConcurrentUpdatesOptions
    const clients = nodes.filter(({ state }) => state?.role === 'client')
    const server = nodes.map(({ state }) => state).find(state => state?.role === 'server')
    const total = server?.role === 'server' ? server.saved.counter.count : 0
    const incrementCount = clients.reduce(
      (sum, { state }) => sum + (state?.role === 'client' ? state.saved.increments : 0),
      0,
    )
    return {
      node({ id, state, previousState }) {
        if (state?.role !== 'client') {
          const isChanged = previousState?.role === 'server' && previousState.saved.counter.count !== total
          const badge = state?.role === 'server' && state.lockHolder !== null ? ({ badge: 'locked' } as const) : {}
          return {
            role: 'leader',
            hue: 'blue',
            label: `${total}`,
            caption: text('counter'),
            detail: serverDetail(),
            isChanged,
            ...badge,
          }
        }
        const caption = text('client')
        if (method === 'crdtCounter')
          return { caption, detail: text('ownCount', { increments: state.saved.increments }) }
        const count = memory.byDoor.get(id)
        if (state.currentRequest === null)
          return { caption, ...(count === undefined ? {} : { detail: text('hasWritten', { count: count + 1 }) }) }
        const detail = count === undefined ? text('waits') : text('hasRead', { count })
        return { hue: 'vermillion', fill: 'light', caption, detail }
      },

      cluster: signs => ({
        type: 'row',
        parts: [
          {
            type: 'network',
            nodes: signs.map((sign, index) =>
              index === 0
                ? { ...sign, x: 50, y: 24, isCaptionAbove: true }
                : { ...sign, x: (100 * (index - 0.5)) / (signs.length - 1), y: 74 },
            ),
            messages: withLastReceived(messages, memory.received).map(({ body, ...message }) => ({
              ...message,
              text: textOf(body, method, text),
            })),
          },
          {
            type: 'column',
            parts: [
              {
                type: 'metric',
                value: incrementCount,
                text: text('requested'),
                hue: 'vermillion',
              },
              { type: 'metric', value: total, text: text('counterValue'), hue: 'blue' },
            ],
          },
        ],
      }),
    }

    /** The state that the method uses to prevent lost updates. */
    function serverDetail(): string {
      if (server?.role !== 'server') return ''
      const { counter, incrementsByClient } = server.saved
      if (server.lockHolder !== null) return text('lockedBy', { peer: server.lockHolder })
      if (method === 'crdtCounter') return clients.map(({ id }) => incrementsByClient.get(id) ?? 0).join(' + ')
      return method === 'versionNumber' ? text('atVersion', { version: counter.version }) : ''
    }
  },
}

type Moment = ClusterMoment<ConcurrentUpdates>

function textOf(
  body: Moment['messages'][number]['body'],
  method: ConcurrentUpdatesOptions['method'],
  text: Moment['text'],
): string {
  switch (body.type) {
    case 'readReply':
      if (body.response.isLockedByOther) return text('locked')
      return text(method === 'versionNumber' ? 'readVersion' : 'readValue', body.response.counter)
    case 'write': {
      const { count: expected, version } = body.readCounter
      const name = method === 'versionNumber' ? 'writeIfVersion' : method === 'compareAndSet' ? 'writeIfValue' : 'write'
      return text(name, { count: body.count, expected, version })
    }
    case 'writeReply':
      return text(body.response ? 'done' : 'outdated')
    case 'mergeReply':
      return text('done')
    default:
      return text(body.type, body)
  }
}
