// What the picture of a snapshot remembers: the payments, counts, copies and rollbacks of each purse.

import type { PeerId } from '../../core/ids.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { Snapshot } from './schemas.ts'

/** So many coins, or a call. */
export type MessageContent = number | 'marker' | 'rollBack'

export interface PurseEvent {
  readonly id: string
  readonly node: PeerId
  readonly atMs: number
  /** How many coins more. */
  readonly change: number
  /** The number of counts so far, with this event. */
  readonly round: number
  /** The number of rollbacks so far, with this event. */
  readonly epoch: number
  /** If this is a rollback: the time of the copy. */
  readonly undoesFromMs: number | null
  readonly isNoted: boolean
  /** Its number, if this is a copy. */
  readonly copy: number | null
  /** What was in the purse, if this is a count. */
  readonly counted: number | null
  /** The node has crashed, and has not restarted. */
  readonly isDown: boolean
  /** The event that caused it, and its message. */
  readonly cause: { readonly id: string; readonly says: MessageContent } | null
}

const nothing = {
  change: 0,
  isNoted: false,
  copy: null,
  counted: null,
  isDown: false,
  cause: null,
  undoesFromMs: null,
} as const

/** Earlier ones have no room. */
const eventsMax = 24

export interface PurseHistory {
  readonly events: PurseEvent[]
  readonly rounds: Map<PeerId, number>
  startMs: number
  /** Payments that got lost on the way, or were not accepted before an earlier message, by id. They are sent again. */
  readonly lost: Map<string, { readonly to: PeerId; readonly atMs: number; readonly isEarly: boolean }>
  readonly epochs: Map<PeerId, number>
  /** The copies to which those must go back who have not done so yet. */
  line: Map<PeerId, number>
}

export const paymentId = (from: PeerId, to: PeerId, number: number, epoch: number): string =>
  `${from} pays ${to} ${number} ${epoch}`
export const countId = (node: PeerId, round: number, epoch: number): string => `${node} counts ${round} ${epoch}`
export const rollbackId = (node: PeerId, epoch: number): string => `${node} goes back ${epoch}`

/** Copy 0 is the beginning, or the latest rollback. */
export const timeOfCopy = ({ events, startMs }: PurseHistory, node: PeerId, copy: number): number =>
  events.findLast(event => event.node === node && (event.copy === copy || event.undoesFromMs !== null))?.atMs ?? startMs

export const emptyHistory = (): PurseHistory => ({
  events: [],
  rounds: new Map(),
  startMs: 0,
  lost: new Map(),
  epochs: new Map(),
  line: new Map(),
})

export function observe(memory: PurseHistory, event: TraceEvent<Snapshot>): void {
  if (event.type === 'lost' && event.message.type === 'payment') {
    const { from, to, message, atMs } = event
    memory.lost.set(paymentId(from, to, message.number, message.epoch), { to, atMs, isEarly: false })
  }
  if (event.type === 'fault' && (event.fault.type === 'crash' || event.fault.type === 'restart')) {
    const [{ atMs }, { node, type }] = [event, event.fault]
    const round = memory.rounds.get(node) ?? 0
    const epoch = memory.epochs.get(node) ?? 0
    memory.events.push({
      ...nothing,
      id: `${node} ${type} ${atMs}`,
      node,
      atMs,
      round,
      epoch,
      isDown: type === 'crash',
    })
  }
  if (event.type !== 'step') return
  const { node, atMs, input, effects } = event
  if (input.type === 'message' && input.message.type === 'payment' && effects.length === 0) {
    const { number, epoch } = input.message
    if (epoch === (memory.epochs.get(node) ?? 0))
      memory.lost.set(paymentId(input.from, node, number, epoch), { to: node, atMs, isEarly: true })
  }
  for (const effect of effects) {
    if (effect.type !== 'emit' || effect.event.type === 'summedUp') continue
    const { event } = effect
    if (event.type === 'foundLine') {
      memory.line = new Map(event.line)
      continue
    }
    const isRollback = event.type === 'wentBack'
    const round = isRollback ? 0 : (memory.rounds.get(node) ?? 0) + (event.type === 'counted' ? 1 : 0)
    const epoch = isRollback ? event.epoch : (memory.epochs.get(node) ?? 0)
    memory.rounds.set(node, round)
    memory.epochs.set(node, epoch)
    const common = { ...nothing, node, atMs, round, epoch }
    if (event.type === 'paid') {
      memory.events.push({ ...common, id: paymentId(node, event.to, event.number, epoch), change: -event.coins })
    } else if (event.type === 'wentBack') {
      const [change, undoesFromMs] = [event.coins - event.coinsBefore, timeOfCopy(memory, node, event.copy)]
      const cause =
        input.type === 'message' && input.message.type === 'rollBack'
          ? { id: rollbackId(input.from, epoch), says: 'rollBack' as const }
          : null
      memory.line.delete(node)
      memory.events.push({ ...common, id: rollbackId(node, epoch), change, undoesFromMs, cause })
    } else if (event.type === 'savedCopy') {
      memory.events.push({ ...common, id: `${node} copy ${event.number} ${epoch}`, copy: event.number })
    } else if (event.type === 'gotCoins') {
      const { coins, isNoted, peer, number } = event
      const cause = { id: paymentId(peer, node, number, epoch), says: coins }
      memory.lost.delete(cause.id)
      memory.events.push({ ...common, id: `${cause.id} got`, change: coins, isNoted, cause })
    } else {
      const isCalled = input.type === 'message' && input.message.type === 'marker'
      const cause = isCalled ? { id: countId(input.from, round, epoch), says: 'marker' as const } : null
      memory.events.push({ ...common, id: countId(node, round, epoch), counted: event.coins, cause })
    }
  }
  if (memory.events.length <= eventsMax) return
  memory.events.splice(0, memory.events.length - eventsMax)
  memory.startMs = memory.events[0]!.atMs
  for (const id of memory.lost.keys()) if (!memory.events.some(event => event.id === id)) memory.lost.delete(id)
}
