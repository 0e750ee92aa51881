// Turns merged log entries into trace events. It checks that each peer speaks only for its own nodes, replays their
// steps, and adds the faults that no log can contain, such as a peer disappearing.

import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { ProtocolSchema } from '../../../engine/core/protocol.ts'
import { digest } from '../../../engine/core/state-digest.ts'
import type { Fault } from '../../../engine/faults/fault.ts'
import { clockMsOf, type StepTraceEvent, type TraceEvent } from '../../../engine/trace/event.ts'
import { traceEventValidator } from '../../../engine/trace/event-validator.ts'
import { type ActiveFault, findActiveFault, reduceFaults } from '../../../engine/trace/fault-reducer.ts'
import { compareVersions, faultsBetween, sharedFaults } from '../../shared-faults.ts'
import { hostOf, nodesOn } from '../manifest.ts'
import { isShared } from '../messages.ts'
import type { Run } from '../run.ts'
import { faultEvent, type LogEntry } from './log-entry.ts'
import type { LogItem } from './log-reader.ts'
import { TraceWindow } from './trace-window.ts'

export class TraceBuilder<V extends ProtocolSchema, Node> {
  readonly window: TraceWindow<V, Node>
  firstGapIndex: number | null = null
  /** The crashes and pauses that nobody injected: their peer left, reloaded or went silent. */
  readonly departures = new WeakSet<Fault>()
  readonly #run: Run<V, Node>
  readonly #appended: (event: TraceEvent<V>) => void
  /** By event ID: the index plus the window's offset. */
  readonly #stableIndexes = new Map<number, number>()
  /** Nodes that are shown as paused only because their peer is unreachable. */
  readonly #awayNodes = new Set<PeerId>()
  #validate: (value: unknown) => TraceEvent<V>
  /** The time of the item that is being added. */
  #atMs = 0

  constructor(run: Run<V, Node>, eventsMax: number, appended: (event: TraceEvent<V>) => void) {
    this.#run = run
    this.#appended = appended
    this.#validate = traceEventValidator(run.options.protocol.schema)
    this.window = new TraceWindow(run.options.protocol, run.initialMembers, eventsMax)
  }

  markGap(): void {
    this.firstGapIndex ??= this.window.offset + this.window.events.length
  }

  add(peer: PeerId, item: LogItem): void {
    this.#atMs = Math.max(this.window.lastMs, item.atMs)
    try {
      if (item.type === 'entry') return this.#addEntry(peer, item.entry)
      if (item.type === 'invalid') throw new MalformedError(item.reason)
      if (item.type === 'reset' && item.isGap) this.markGap()
      for (const node of nodesOn(this.#run.manifest, peer)) this.#addPeerChange(node, item.type)
    } catch (error) {
      this.markGap()
      this.#run.options.warn(peer, `its log cannot be recorded: ${(error as Error).message}`)
    }
  }

  /** Returns whether the window has slid. */
  slideIfFull(): boolean {
    const { window } = this
    if (!window.slideIfFull()) return false
    for (const [id, index] of this.#stableIndexes) if (index < window.firstRetained) this.#stableIndexes.delete(id)
    // A validator remembers every request that it has seen.
    this.#validate = traceEventValidator(this.#run.options.protocol.schema)
    for (const event of window.events) if (event.type === 'fault') this.#validate(event)
    return true
  }

  #addPeerChange(node: PeerId, change: 'reset' | 'away' | 'back'): void {
    if (change === 'away') {
      // Silence could be a crash or a partition. Only a pause can be undone if the peer returns with its state.
      if (this.#has(node, 'down') || this.#has(node, 'paused')) return
      if (!this.#isUp(node)) return this.#addDeparture({ type: 'crash', node, disk: 'synced' })
      this.#awayNodes.add(node)
      return this.#addDeparture({ type: 'pause', node })
    }
    if (this.#awayNodes.delete(node) && change === 'back') this.#addFault({ type: 'resume', node })
    if (change === 'reset' && this.#has(node, 'byzantine')) this.#addFault({ type: 'byzantine', node, actions: [] })
  }

  #addEntry(peer: PeerId, { isDeparture, ...entry }: LogEntry): void {
    if (entry.type === 'conditions') return this.#addConditions(entry.conditions)
    const { window } = this
    const event = this.#validate(entry.type === 'step' ? { ...entry, effects: [] } : entry)
    const nodes = nodesSpokenFor(event)
    const node = nodes.find(node => hostOf(this.#run.manifest, node) === peer)
    if (nodes.length > 0 && node === undefined) throw new MalformedError(`it does not run ${nodes[0]}`)
    if (node !== undefined && window.faultState.members.indexOf(node) < 0) {
      if (window.conditions.removed.includes(node)) return
      this.#addFault({ type: 'join', node })
    }
    const stableCause = entry.cause === null ? undefined : this.#stableIndexes.get(entry.cause)
    const cause = stableCause === undefined ? null : stableCause - window.offset
    const merged = event.type === 'step' ? this.#replay(event, cause, entry.effects) : { ...event, cause }
    if (merged === null) return
    if (merged.type === 'fault' && isDeparture === true) this.departures.add(merged.fault)
    if (entry.index > 0) this.#stableIndexes.set(entry.index, window.offset + window.events.length)
    this.#append(merged)
  }

  #addConditions(value: unknown): void {
    const { window } = this
    const conditions = sharedFaults.check(value, 'conditions')
    if (compareVersions(conditions, window.conditions) <= 0) return
    for (const fault of faultsBetween(window.conditions, conditions)) this.#addFault(fault)
    window.conditions = conditions
  }

  /** Returns the step with its effects, or null if the node's state is unknown until it next starts. */
  #replay(logged: StepTraceEvent<V>, cause: number | null, effectsDigest: unknown): StepTraceEvent<V> | null {
    const { window } = this
    const { node, input } = logged
    if (input.type === 'start' && input.state === undefined && logged.cause === null) this.#addReload(node)
    if (input.type !== 'start' && !this.#isUp(node)) return null
    const { clockMs: _, ...rest } = logged
    const clockMs = clockMsOf(logged)
    const step = { ...rest, ...(clockMs === Math.floor(this.#atMs) ? {} : { clockMs }), cause, atMs: this.#atMs }
    try {
      const effects = window.replayerOf(node, reduceFaults(window.faultState, step)).computeEffects(step)
      if (digest(effects) !== effectsDigest) throw new MalformedError(`${node} behaves differently when replayed`)
      if (input.type === 'message' && cause === null) this.markGap()
      return { ...step, effects }
    } catch (error) {
      this.markGap()
      this.#addFault({ type: 'crash', node, disk: 'synced' })
      throw error
    }
  }

  /** A node that starts without a `restart` fault is starting either for the first time or after a reload. */
  #addReload(node: PeerId): void {
    if (this.#isUp(node)) this.#addDeparture({ type: 'crash', node, disk: 'synced' })
    if (this.#has(node, 'down')) this.#addFault({ type: 'restart', node })
  }

  #isUp(node: PeerId): boolean {
    return this.window.replayerOf(node).node !== undefined
  }

  #has(node: PeerId, type: ActiveFault['type']): boolean {
    return findActiveFault(this.window.faultState, node, type) !== undefined
  }

  #addDeparture(fault: Fault): void {
    this.departures.add(fault)
    this.#addFault(fault)
  }

  #addFault(fault: Fault): void {
    this.#append({ ...faultEvent(fault), index: 0, atMs: 0 })
  }

  #append(event: TraceEvent<V>): void {
    const placed = { ...event, index: this.window.events.length, atMs: this.#atMs }
    this.window.append(placed)
    this.#appended(placed)
  }
}

/** A peer may log the event only if it runs one of these nodes. Client operations belong to no node. */
function nodesSpokenFor(event: TraceEvent): readonly PeerId[] {
  if (event.type === 'step' || event.type === 'synced') return [event.node]
  if (event.type === 'lost') return [event.from, event.to]
  if (event.type === 'invoked' || event.type === 'completed') return []
  if (event.type === 'fault' && 'node' in event.fault && !isShared(event.fault)) return [event.fault.node]
  throw new MalformedError('a log cannot contain this kind of event')
}
