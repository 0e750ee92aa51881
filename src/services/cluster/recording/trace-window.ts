// The most recent events of a merged trace, and the state of every node after the last of them.
// The window is always a valid trace of its own: when it slides, checkpoints take the place of the dropped events.

import { MemberList } from '../../../engine/core/cluster-members.ts'
import { estimatedBytes } from '../../../engine/core/estimated-bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Durable, Protocol, ProtocolSchema } from '../../../engine/core/protocol.ts'
import { instantNetwork } from '../../../engine/faults/network-conditions.ts'
import type { TraceEvent, UntimedTraceEvent } from '../../../engine/trace/event.ts'
import {
  type FaultState,
  findActiveFault,
  initialFaultState,
  reduceFaults,
} from '../../../engine/trace/fault-reducer.ts'
import { NodeReplayer } from '../../../engine/trace/node-replayer.ts'
import { noFaults } from '../../shared-faults.ts'
import { checkpointOf, faultEvent } from './log-entry.ts'

/** Estimated. A short log entry can have large effects, such as saving a blockchain. */
const segmentBytesMax = 128 * 2 ** 20

export class TraceWindow<V extends ProtocolSchema, Node> {
  events: TraceEvent<V>[] = []
  /** An event's index plus this offset stays the same when the window slides. */
  offset = 0
  /** The index, including the offset, of the first event after the checkpoints. */
  firstRetained = 0
  faultState: FaultState
  conditions = noFaults
  readonly #protocol: Protocol<V, Node>
  readonly #segmentEventsMax: number
  readonly #replayers = new Map<PeerId, NodeReplayer<V, Node>>()
  readonly #disks = new Map<PeerId, Durable<V> | undefined>()
  /** The newer half of the window. Consecutive saves share most of their objects, so each is counted once. */
  #segment = { start: 0, checkpoint: [] as UntimedTraceEvent<TraceEvent<V>>[], bytes: 0, counted: new Set<object>() }

  constructor(protocol: Protocol<V, Node>, initialMembers: readonly PeerId[], eventsMax: number) {
    this.#protocol = protocol
    this.#segmentEventsMax = eventsMax / 2
    this.faultState = initialFaultState(initialMembers, instantNetwork)
  }

  get lastMs(): number {
    return this.events.at(-1)?.atMs ?? 0
  }

  replayerOf(node: PeerId, faultState = this.faultState): NodeReplayer<V, Node> {
    const replayer =
      this.#replayers.get(node) ??
      new NodeReplayer(this.#protocol, node, new MemberList([], faultState.members.initial), false)
    this.#replayers.set(node, replayer)
    replayer.faultState = faultState
    return replayer
  }

  append(event: TraceEvent<V>): void {
    this.events.push(event)
    this.faultState = reduceFaults(this.faultState, event)
    this.#segment.bytes += estimatedBytes(event, this.#segment.counted)
    if (event.type === 'fault' && 'node' in event.fault) this.replayerOf(event.fault.node)
    if (event.type !== 'step') return
    if (event.input.type === 'start') this.#disks.set(event.node, event.input.durable)
    for (const effect of event.effects) if (effect.type === 'save') this.#disks.set(event.node, effect.durable)
  }

  /** Once the newer half is full, drops the older half. Returns whether it did. */
  slideIfFull(): boolean {
    const { start, checkpoint, bytes } = this.#segment
    if (this.events.length - start < this.#segmentEventsMax && bytes < segmentBytesMax) return false
    if (start > 0) {
      const { atMs } = this.events[start - 1]!
      const shift = start - checkpoint.length
      const renumber = (event: TraceEvent<V>): TraceEvent<V> => ({
        ...event,
        index: event.index - shift,
        cause: event.cause === null || event.cause < start ? null : event.cause - shift,
      })
      const prelude = checkpoint.map((event, index) => ({ ...event, index, atMs }) as TraceEvent<V>)
      this.events = [...prelude, ...this.events.slice(start).map(renumber)]
      this.firstRetained = this.offset + start
      this.offset += shift
    }
    this.#segment = { start: this.events.length, checkpoint: this.#checkpoint(), bytes: 0, counted: new Set() }
    return start > 0
  }

  #checkpoint(): UntimedTraceEvent<TraceEvent<V>>[] {
    const { all, initial } = this.faultState.members
    const faults = [
      ...initial.filter(node => !all.includes(node)).map(node => ({ type: 'leave', node }) as const),
      ...all.filter(node => !initial.includes(node)).map(node => ({ type: 'join', node }) as const),
      ...this.conditions.network,
    ]
    const nodes = all.flatMap(node => {
      const { state, isPaused } = this.replayerOf(node)
      const fault = findActiveFault(this.faultState, node, 'byzantine')?.fault
      const byzantineActions = fault?.type === 'byzantine' ? fault.actions : []
      const durable = this.#disks.get(node)
      return checkpointOf<V>(node, { ...state, state: state.node, durable, isPaused, byzantineActions })
    })
    return [...faults.map(faultEvent), ...nodes]
  }
}
