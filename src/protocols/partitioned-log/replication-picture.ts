// The picture of a replicated partition: the log and high watermark of each replica, and what senders were told. A colour is an epoch.

import type { Ticket } from '../../core/ids.ts'
import type { DisplayNames } from '../../lab/localized-formatter.ts'
import { type ClusterMoment, type MomentPicture, type NodeMoment, rowsByPartition } from '../../lab/protocol-picture.ts'
import { type DiagramNode, hues, type PictureCell } from '../../pictures/model/marks.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { controller } from './controller.ts'
import type { PartitionedLogNode } from './protocol.ts'
import type { PartitionedLog } from './schemas.ts'

export const replicationNames: DisplayNames = {
  controller: ['controller', 'controlador', 'controlador'],
  leader: ['leader', 'líder', 'líder'],
  inSync: ['in sync', 'al día', 'em dia'],
  outOfSync: ['not in sync', 'no está al día', 'não está em dia'],
  ofEpoch: ['epoch {epoch}', 'época {epoch}', 'época {epoch}'],
  networkCut: ['network cut', 'red cortada', 'rede cortada'],
  waits: ['waits', 'espera', 'espera'],
  isSent: ['sent', 'enviada', 'enviado'],
  isConfirmed: ['confirmed', 'confirmada', 'confirmado'],
  isRefused: ['refused', 'rechazada', 'recusado'],
  isUnknown: ['uncertain', 'incierta', 'incerto'],
  isLost: ['lost', 'perdida', 'perdido'],
}

interface Sender {
  readonly name: string
  readonly told: 'waits' | 'isSent' | 'isConfirmed' | 'isRefused' | 'isUnknown'
  /** The node that it has asked. */
  readonly peer: string
}

/** The latest ones. */
export type Senders = Map<Ticket, Sender>

/** More have no room. */
const sendersMax = 3

export function observeSenders(senders: Senders, event: TraceEvent<PartitionedLog>): void {
  if (event.type === 'fault' && event.fault.type === 'crash')
    for (const [ticket, sender] of senders)
      if (sender.told === 'waits' && sender.peer === event.fault.node)
        senders.set(ticket, { ...sender, told: 'isUnknown' })
  if (event.type !== 'step') return
  const { input, effects } = event
  if (input.type === 'request' && input.request.type === 'append') {
    const { name } = input.request
    for (const [ticket, sender] of senders) if (sender.name === name) senders.delete(ticket)
    if (senders.size === sendersMax) senders.delete([...senders.keys()][0]!)
    senders.set(input.ticket, { name, told: 'waits', peer: event.node })
  }
  for (const effect of effects) {
    if (!('ticket' in effect) || !senders.has(effect.ticket)) continue
    const told =
      effect.type === 'answer'
        ? (effect.answer as { readonly offset: number | null }).offset === null
          ? 'isSent'
          : 'isConfirmed'
        : effect.type === 'refuse'
          ? 'isRefused'
          : 'isUnknown'
    senders.set(effect.ticket, { ...senders.get(effect.ticket)!, told })
  }
}

export function drawReplicas(
  moment: ClusterMoment<PartitionedLog, PartitionedLogNode>,
  senders: Senders,
): MomentPicture<PartitionedLogNode> {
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

  function cellsOf(node: NodeMoment<PartitionedLogNode>): readonly (PictureCell | null)[] {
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

/** Vermillion is for what is lost. */
const epochHues = hues.filter(hue => hue !== 'vermillion')
