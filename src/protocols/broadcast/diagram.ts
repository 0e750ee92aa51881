// The diagram shows the messages in transit, next to each node's chat and hold-back queue. A message has its sender's
// color.

import {
  type CellsPart,
  type ClusterMoment,
  type DiagramCell,
  type DiagramMessage,
  type DiagramNode,
  type DisplayNames,
  hues,
  type MomentDiagram,
  type NodeMoment,
  type PeerId,
  type ProtocolDiagram,
} from '../../protocol.ts'
import { type Broadcast, type BroadcastMessage, type BroadcastNode, type BroadcastOptions, isSame } from './protocol.ts'

/** What the scenarios and main actions post. The event log looks these up under the name of their field. */
const phrases = ['Lunch?', 'Where?', 'When?', 'Yes!', 'Room 4', 'At noon', 'Pizza', 'Sushi', 'Hello', 'OK']

export const names: DisplayNames = {
  ...Object.fromEntries(phrases.flatMap(phrase => [phrase, `text.${phrase}`].map(key => [key, phrase]))),
  sequencer: 'sequencer',
  inTransit: 'Messages in transit',
  chats: 'Each node’s delivered messages and hold-back queue',
  deliveredAt: 'delivered {position}',
  holdBackQueue: 'hold-back queue',
  waitsFor: 'needs {sender} #{number}',
  waitsForPosition: 'needs position {position}',
  waitsForSequencer: 'needs a position',
  moreQueued: '{count} more',
}

/** Larger clusters show only the table. */
const networkNodesMax = 6
const [chatColumnsMin, chatColumnsMax, queueRowsMax] = [2, 3, 2]

export const diagram: ProtocolDiagram<Broadcast, BroadcastNode> = { draw }

function draw(moment: ClusterMoment<Broadcast, BroadcastNode>): MomentDiagram<BroadcastNode> {
  const { nodes, messages, partitions, text, translated } = moment
  const { guarantee } = moment.options as BroadcastOptions
  const ids = nodes.map(({ id }) => id)
  const hueOf = (id: PeerId) => hues[Math.max(0, ids.indexOf(id)) % hues.length]
  const isSequencer = (id: PeerId) => guarantee === 'total' && id === 'n1'
  const hasNetwork = nodes.length <= networkNodesMax
  const showsVectors = guarantee === 'causal' && hasNetwork
  const vectorText = (vector: BroadcastMessage['deps']) => `[${ids.map(id => vector.get(id) ?? 0).join(', ')}]`

  return {
    node: ({ id, state }) => ({
      hue: hueOf(id),
      ...(isSequencer(id) && { role: 'leader', caption: text('sequencer') }),
      ...(showsVectors && state && { caption: vectorText(state.saved.delivered) }),
    }),

    cluster(signs) {
      if (!hasNetwork) return table(signs)
      const placed = signs.map((sign, index) => ({ ...sign, isCaptionAbove: index === 0 })) // Avoids the arrows.
      const network = { type: 'network', nodes: placed, partitions, messages: arrows() } as const
      return {
        type: 'row',
        parts: [{ type: 'column', parts: [{ type: 'metric', text: text('inTransit') }, network] }, table(ids)],
      }
    },
  }

  /** We omit acknowledgments, and copies that the receiver will discard. */
  function arrows(): readonly DiagramMessage[] {
    return messages.flatMap(({ body, ...arrow }) => {
      if (body.type !== 'data') return []
      const { message } = body
      const { chat = [], queue = [] } = nodes.find(({ id }) => id === arrow.to)?.state?.saved ?? {}
      const known = [...chat, ...queue.filter(({ position }) => position === message.position)]
      if (known.some(other => isSame(other, message))) return []
      return { ...arrow, text: translated(message.text), hue: hueOf(message.sender) }
    })
  }

  function table(headers: readonly (DiagramNode | string)[]): CellsPart {
    const length = Math.max(chatColumnsMin, ...nodes.map(({ state }) => state?.saved.chat.length ?? 0))
    const indexes = Array.from({ length }, (_, index) => index).slice(-chatColumnsMax)
    return {
      type: 'cells',
      label: text('chats'),
      columns: [...indexes.map(index => text('deliveredAt', { position: index + 1 })), text('holdBackQueue')],
      rows: nodes.flatMap((node, place) => {
        const [first = { status: 'missing' }, ...others] = queueCells(node)
        return [
          { header: headers[place]!, cells: [...indexes.map(index => chatCell(node, index)), first] },
          ...others.map(cell => ({ header: null, cells: [...indexes.map(() => null), cell] })),
        ]
      }),
    }
  }

  function chatCell({ state, previousState }: NodeMoment<BroadcastNode>, index: number): DiagramCell | null {
    const message = state?.saved.chat[index]
    if (message === undefined) return null
    const isChanged = previousState !== undefined && index >= previousState.saved.chat.length
    return { ...cellOf(message), isChanged }
  }

  function queueCells({ id, state }: NodeMoment<BroadcastNode>): readonly DiagramCell[] {
    if (state === undefined) return []
    const { queue } = state.saved
    const shown = queue.slice(0, queue.length > queueRowsMax ? queueRowsMax - 1 : queueRowsMax)
    const count = queue.length - shown.length
    return [
      ...shown.map(
        (message): DiagramCell => ({ ...cellOf(message), ...obstacle(message, id, state), status: 'pending' }),
      ),
      ...(count === 0 ? [] : [{ text: text('moreQueued', { count }), status: 'pending' } as const]),
    ]
  }

  function cellOf({ text: words, sender, number, deps }: BroadcastMessage): DiagramCell {
    const detail = `${sender} #${number}${showsVectors ? ` ${vectorText(deps).replaceAll(' ', '')}` : ''}`
    return { text: translated(words), hue: hueOf(sender), detail }
  }

  /** Says what a held-back message is waiting for. */
  function obstacle(message: BroadcastMessage, id: PeerId, { saved: { chat, delivered } }: BroadcastNode): DiagramCell {
    if (guarantee === 'total' && !isSequencer(id))
      return {
        detail: text(message.position === null ? 'waitsForSequencer' : 'waitsForPosition', {
          position: chat.length + 1,
        }),
      }
    const countFrom = (sender: string) => delivered.get(sender) ?? 0
    const sender = ids.find(other => countFrom(other) < (message.deps.get(other) ?? 0)) ?? message.sender
    return { detail: text('waitsFor', { sender, number: countFrom(sender) + 1 }) }
  }
}
