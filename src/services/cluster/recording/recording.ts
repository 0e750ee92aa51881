// A recording of a run: fetches the log of every peer that runs a node, and merges them in order of time and causality.
// The run does not depend on it. Logs are pulled, so a slow recording never makes a node wait or buffer.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { ProtocolSchema } from '../../../engine/core/protocol.ts'
import type { Fault } from '../../../engine/faults/fault.ts'
import { largestConnectedGroup } from '../../../engine/faults/network-conditions.ts'
import type { ClusterView } from '../../../engine/trace/cluster-interface.ts'
import type { TraceEvent } from '../../../engine/trace/event.ts'
import { TraceEventListeners } from '../../../engine/trace/event-listeners.ts'
import { EventEmitter } from '../../../network/base/async/event-emitter.ts'
import { sleep } from '../../../network/base/async/sleep.ts'
import { timeSliceMs } from '../../../network/base/limits/time-slice.ts'
import type { LogBatch } from '../messages.ts'
import type { Run } from '../run.ts'
import { LogReader } from './log-reader.ts'
import { TraceBuilder } from './trace-builder.ts'

const busyPollMs = 50
const idlePollMs = 250
/** How long the merge waits for a silent peer. One that is still reachable is probably just busy. */
const patienceMs = { reachable: 5000, unreachable: 2000 }
/** How long an entry waits for the event that caused it. */
const causeTimeoutMs = 3000
/** Fetching from a peer pauses while this much of its log waits to be merged. */
const queuedBytesMax = 2 ** 20
export const defaultWindowEvents = 50_000

export interface RecordingOptions {
  /** How many events to keep. When the window is full, the older half is dropped. Default: 50,000. */
  readonly windowEvents?: number
  /** Records only the nodes on this peer, which costs no traffic. All other nodes appear to have no state. */
  readonly isLocal?: boolean
}

export interface RecordingEvents {
  /** `events` has been replaced by a shorter, renumbered array. */
  slide: undefined
  /** `isCaughtUp` has become true. */
  'caught-up': undefined
}

export class Recording<V extends ProtocolSchema = any, Node = any> implements ClusterView<Node> {
  readonly #run: Run<V, Node>
  readonly #isReachable: (peer: PeerId) => boolean
  readonly #trace: TraceBuilder<V, Node>
  readonly #readers = new Map<PeerId, LogReader>()
  readonly #emitter = new EventEmitter<RecordingEvents>()
  readonly #listeners: TraceEventListeners<V>
  readonly #isLocal: boolean
  readonly #startedMs: number
  readonly #unsubscribe: () => void
  #lastEntryMs: number
  #isCaughtUp = false
  #isStopped = false

  /** @internal */
  constructor(
    run: Run<V, Node>,
    isReachable: (peer: PeerId) => boolean,
    { windowEvents = defaultWindowEvents, isLocal = false }: RecordingOptions,
  ) {
    this.#run = run
    this.#isReachable = isReachable
    this.#isLocal = isLocal
    this.#startedMs = this.#lastEntryMs = run.nowMs
    this.#listeners = new TraceEventListeners(error => run.options.warn('listener', error.message))
    this.#trace = new TraceBuilder(run, windowEvents, event => this.#listeners.report(event))
    this.#unsubscribe = run.options.channel.onMessage((from, message) => {
      if (message.type === 'lastEntries' && message.runId === run.manifest.id)
        this.#readers.get(from)?.add(message, run.nowMs, true)
    })
    queueMicrotask(() => void this.#keepMerging())
  }

  /** The window. It is a self-contained trace, in which each event's index is its position. */
  get events(): readonly TraceEvent<V>[] {
    return this.#trace.window.events
  }

  /** Add this to an event's index or cause to get a number that stays the same when the window slides. */
  get offset(): number {
    return this.#trace.window.offset
  }

  /** The index, including the offset, from which events are known to be missing. Null if none are. */
  get firstGapIndex(): number | null {
    return this.#trace.firstGapIndex
  }

  /** Whether everything that reachable peers had logged when the recording began has been merged. */
  get isCaughtUp(): boolean {
    return this.#isCaughtUp
  }

  get initialMembers(): readonly PeerId[] {
    return this.#run.initialMembers
  }

  get members(): readonly PeerId[] {
    return this.#trace.window.faultState.members.all
  }

  get livenessCore(): readonly PeerId[] {
    const { window } = this.#trace
    const running = this.members.filter(id => this.node(id) !== undefined && !window.replayerOf(id).isPaused)
    return largestConnectedGroup(running, window.faultState.network)
  }

  get nowMs(): number {
    return this.#run.nowMs
  }

  /** The state of any node after the last merged event. Undefined while it is down. */
  node(id: PeerId): Node | undefined {
    return this.#trace.window.replayerOf(id).node
  }

  isHonest(id: PeerId): boolean {
    return this.#trace.window.replayerOf(id).isHonest
  }

  /** Whether a recorded fault stands for a peer that left or went silent, as opposed to being injected. @internal */
  isDeparture(fault: Fault): boolean {
    return this.#trace.departures.has(fault)
  }

  /** Reports each event as it is appended, until the returned function is called. */
  watch(listener: (event: TraceEvent<V>) => void): () => void {
    return this.#listeners.add(listener)
  }

  on<Name extends keyof RecordingEvents>(name: Name, listener: (event: RecordingEvents[Name]) => void): () => void {
    return this.#emitter.on(name, listener)
  }

  /** The events recorded so far stay available. */
  stop(): void {
    this.#isStopped = true
  }

  get #isActive(): boolean {
    return !this.#isStopped && !this.#run.isClosed
  }

  get #pollMs(): number {
    const isBusy = this.nowMs - this.#lastEntryMs < 1000
    return Math.max(isBusy ? busyPollMs : idlePollMs, 10 * this.#readers.size)
  }

  async #keepMerging(): Promise<void> {
    while (this.#isActive) {
      const hosts = this.#isLocal ? [] : this.#run.manifest.nodes.map(({ peer }) => peer)
      // This peer's own log is included for the operations of its clients.
      for (const peer of [this.#run.options.self, ...hosts]) {
        if (this.#readers.has(peer)) continue
        this.#readers.set(peer, new LogReader(peer, this.nowMs))
        void this.#keepFetching(this.#readers.get(peer)!)
      }
      await sleep(this.#merge() ? this.#pollMs / 2 : 0)
    }
    this.#unsubscribe()
  }

  async #keepFetching(reader: LogReader): Promise<void> {
    while (this.#isActive) {
      const isBacklogged = reader.queuedBytes > queuedBytesMax
      if (isBacklogged) reader.heardMs = this.nowMs
      const batch = isBacklogged ? null : await this.#fetch(reader)
      const hasNews = batch !== null && reader.add(batch, this.nowMs)
      if (hasNews) this.#lastEntryMs = this.nowMs
      if (!hasNews || batch.watermarkMs !== null) await sleep(this.#pollMs)
    }
  }

  async #fetch(reader: LogReader): Promise<LogBatch | null> {
    const { options, log, manifest } = this.#run
    const { peer, cursor } = reader
    if (peer === options.self) return log.read(cursor)
    if (!this.#isReachable(peer)) return null
    const progress = ({ direction }: { direction: string }) => {
      if (direction === 'response') reader.heardMs = this.nowMs
    }
    const request = options.channel.request(
      peer,
      { type: 'readLog', runId: manifest.id, cursor },
      { onProgress: progress },
    )
    const response = await request.catch(() => null)
    return response?.type === 'logBatch' ? response : null
  }

  /** Merges the entries that are ready. Returns false if it ran out of time first. */
  #merge(): boolean {
    const { nowMs } = this
    const untilMs = performance.now() + timeSliceMs
    const readers = [...this.#readers.values()]
    const awaited = readers.filter(reader => this.#checkLiveness(reader, nowMs))
    let isInterrupted = false
    for (let next = nextReader(readers, awaited, nowMs); next; next = nextReader(readers, awaited, nowMs)) {
      this.#trace.add(next.peer, next.take())
      if (this.#trace.slideIfFull()) this.#emitter.emit('slide', undefined)
      isInterrupted = !this.#isActive || performance.now() > untilMs
      if (isInterrupted) break
    }
    this.#checkCaughtUp(awaited)
    return !isInterrupted
  }

  #checkCaughtUp(awaited: readonly LogReader[]): void {
    if (this.#isCaughtUp) return
    this.#isCaughtUp = awaited.every(
      ({ watermarkMs, head }) => watermarkMs >= 0 && (head?.atMs ?? Infinity) >= this.#startedMs,
    )
    if (this.#isCaughtUp) this.#emitter.emit('caught-up', undefined)
  }

  /** Returns whether more entries can be expected soon. Otherwise the merge goes on without this peer. */
  #checkLiveness(reader: LogReader, nowMs: number): boolean {
    if (reader.isEnded || reader.isAway) return false
    const isReachable = this.#isReachable(reader.peer)
    if (nowMs - reader.heardMs <= patienceMs[isReachable ? 'reachable' : 'unreachable']) return true
    if (reader.cursor === null) this.#trace.markGap()
    if (!isReachable) reader.markAway(nowMs)
    return false
  }
}

/** The log with the earliest entry whose cause has been merged, unless another log may still deliver an earlier one. */
function nextReader(readers: readonly LogReader[], awaited: readonly LogReader[], nowMs: number): LogReader | null {
  const isBlocked = (reader: LogReader) => {
    const cause = reader.head!.type === 'entry' ? reader.head!.entry.cause : null
    const source = cause === null ? undefined : readers.find(other => other !== reader && other.isPending(cause))
    if (source === undefined || (source.head === undefined && !awaited.includes(source))) return false
    reader.blockedSinceMs ??= nowMs
    return nowMs - reader.blockedSinceMs < causeTimeoutMs
  }
  const next = readers
    .filter(({ head }) => head !== undefined)
    .sort((left, right) => left.head!.atMs - right.head!.atMs)
    .find(reader => !isBlocked(reader))
  if (next === undefined) return null
  return awaited.some(({ head, watermarkMs }) => head === undefined && watermarkMs < next.head!.atMs) ? null : next
}
