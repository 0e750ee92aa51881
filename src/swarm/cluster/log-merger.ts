// Log merger: orders the entries of all participants' logs by time. An entry is released once no participant can send
// an earlier one, which the watermark of each log tells.

import { MalformedError } from '../../core/byte-reader-writer.ts'
import { groupBy } from '../../core/group-by.ts'
import type { Fault } from '../../faults/fault.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { fullMeshNeighboursMax } from '../network-adapters/network-adapter.ts'
import { type ClusterLogEntry, decodeLogEntry } from './log-entry.ts'
import { type ClusterLogPosition, logEntryBytesMax, participantOfWriter, writersMax } from './messages.ts'
import { emptyWriterLog, lengthOf, type UnmergedEntry, unmergedLengthOf, type WriterLog } from './writer-log.ts'

/** How long an entry waits for its cause and for earlier entries of others, whose page may be busy or gone. */
export const mergeTimeoutMs = 3000
/** How long the restart of a node that has migrated waits for its end on the other page, and for the steps before it. */
export const restartTimeoutMs = 30_000
/** Limit of one writer's entries that wait to be merged. Later ones are asked for again. */
const unmergedEntriesMax = 20_000
/** Characters of all entries that wait: twice what a merged log holds. See `#makeRoom`. */
export const unmergedLengthMax = 4 * logEntryBytesMax

/** In a large cluster, most participants only watch: those are not waited for until they write their first entry. */
export const sendsWatermarks = (entryCount: number, otherParticipantCount: number): boolean =>
  entryCount > 0 || otherParticipantCount <= fullMeshNeighboursMax

export interface LogMergerOptions {
  /** Time of the run, by this page's clock. */
  readonly nowMs: () => number
  /** Log writers of the other participants: their watermarks are waited for. */
  readonly otherWriters: () => readonly string[]
  /** A fault of another participant, not validated yet, once all entries before it are here. It is merged later. */
  readonly faultReceived: (position: ClusterLogPosition, fault: unknown, offeredTo: string | null) => void
  /** A writer sent an invalid entry: its log is ignored from then on. */
  readonly writerRejected: (writer: string, reason: string) => void
}

/** An entry that can be merged now. */
export interface ReadyLogEntry extends ClusterLogPosition, Pick<UnmergedEntry, 'text' | 'own'> {
  readonly entry: ClusterLogEntry
}

/** The next entry to merge of one log, if it has been received. */
interface LogHead {
  readonly log: WriterLog
  readonly unmerged: UnmergedEntry
}

export class LogMerger {
  readonly #options: LogMergerOptions
  readonly #logs = new Map<string, WriterLog>()
  #unmergedLength = 0
  /** Callers of `caughtUp`, each with the time up to which entries must be merged. */
  readonly #catchUpWaiters = new Map<() => void, number>()

  constructor(options: LogMergerOptions) {
    this.#options = options
  }

  /** Adds an entry; duplicates are ignored. If it `skipsGap`, the missing entries before it are not waited for. */
  add(writer: string, index: number, text: string, own: TraceEvent<any> | null, skipsGap = false): void {
    const log = this.#logOf(writer, own !== null)
    if (log === null || log.isRejected || index < log.nextIndex || log.unmergedEntries.has(index)) return
    if (own === null && !skipsGap && index >= log.nextIndex + unmergedEntriesMax) return
    if (skipsGap) {
      this.#removeFrom(log, log.nextIndex)
      log.nextIndex = log.missingIndex = index
    }
    try {
      const entry = decodeLogEntry(text)
      const { atMs, cause, event } = entry
      const isFault = event.type === 'fault'
      const isRestart = isFault && (event.fault as Partial<Fault> | null)?.type === 'restart'
      const unmerged = { text, atMs, cause, isFault, isRestart, receivedMs: this.#options.nowMs(), own }
      log.unmergedEntries.set(index, unmerged)
      this.#unmergedLength += lengthOf(unmerged)
      if (this.#unmergedLength > unmergedLengthMax) this.#makeRoom()
      this.#advanceMissingIndex(log, index, entry)
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error
      this.rejectWriter(writer, error.message)
    }
  }

  /** The entry that was just added is at hand, and need not be parsed again. */
  #advanceMissingIndex(log: WriterLog, addedIndex: number, added: ClusterLogEntry): void {
    while (log.unmergedEntries.has(log.missingIndex)) {
      const index = log.missingIndex++
      const { isFault, own, text } = log.unmergedEntries.get(index)!
      if (!isFault || own !== null) continue
      const { event, offeredTo } = index === addedIndex ? added : decodeLogEntry(text)
      this.#options.faultReceived({ writer: log.writer, index }, event.fault, offeredTo)
    }
  }

  /**
   * Absent writers count together: a participant can leave a thousand behind, each with less than an honest one has. The longest
   * backlog can be honest, too, so its writer is not rejected: its entries are asked for again after its next status.
   */
  #makeRoom(): void {
    const absent = this.#absentLogs()
    if (unmergedLengthOf(absent) > unmergedLengthMax / 2) for (const log of absent) this.#removeFrom(log, log.nextIndex)
    else {
      const lengths = [...this.#logs.values()].map(log => ({ log, length: unmergedLengthOf([log]) }))
      const { log } = lengths.reduce((most, other) => (other.length > most.length ? other : most))
      this.#removeFrom(log, log.nextIndex)
    }
  }

  #absentLogs(): readonly WriterLog[] {
    const present = new Set(this.#options.otherWriters())
    return [...this.#logs.values()].filter(log => !log.isOwn && !present.has(log.writer))
  }

  #remove(log: WriterLog, index: number): void {
    this.#unmergedLength -= lengthOf(log.unmergedEntries.get(index)!)
    log.unmergedEntries.delete(index)
  }

  #removeFrom(log: WriterLog, first: number): void {
    for (const index of log.unmergedEntries.keys()) if (index >= first) this.#remove(log, index)
    log.missingIndex = first
  }

  /**
   * All entries of the writer before this time have an index below `beforeIndex`. The watermark counts once they have
   * been received.
   */
  advanceWatermark(writer: string, beforeIndex: number, watermarkMs: number): void {
    const log = this.#logOf(writer)
    if (log === null || watermarkMs <= log.watermarkMs || this.missingIndexOf(writer) < beforeIndex) return
    log.watermarkMs = watermarkMs
    log.awaitedSinceMs = null
  }

  /** Whether some of the writer's entries before this index have not been received. */
  isMissingEntries(writer: string, beforeIndex: number): boolean {
    return this.#logs.get(writer)?.isRejected !== true && this.missingIndexOf(writer) < beforeIndex
  }

  missingIndexOf(writer: string): number {
    return this.#logs.get(writer)?.missingIndex ?? 0
  }

  get hasUnmergedFaults(): boolean {
    for (const log of this.#logs.values())
      for (const { isFault } of log.unmergedEntries.values()) if (isFault) return true
    return false
  }

  isTaken({ writer, index }: ClusterLogPosition): boolean {
    return index < (this.#logs.get(writer)?.nextIndex ?? 0)
  }

  /** Ignores the writer's log from now on. */
  rejectWriter(writer: string, reason: string): void {
    const log = this.#logOf(writer)
    if (log !== null) {
      log.isRejected = true
      this.#removeFrom(log, log.nextIndex)
    }
    this.#options.writerRejected(writer, reason)
  }

  /**
   * Removes and returns the entries that can be merged, in order; if `isImmediate`, without waiting for earlier ones of
   * others.
   */
  *takeReady(isImmediate: boolean): Generator<ReadyLogEntry> {
    for (const log of this.#logs.values()) {
      // Only its writer can fill a gap. If it returns, it is asked for the later entries again.
      const hasGap = log.unmergedEntries.size > log.missingIndex - log.nextIndex
      if (hasGap && !this.#options.otherWriters().includes(log.writer)) this.#removeFrom(log, log.missingIndex)
    }
    const logs = isImmediate ? [] : this.#options.otherWriters().flatMap(writer => this.#logOf(writer) ?? [])
    const others = logs.filter(log => sendsWatermarks(log.nextIndex + log.unmergedEntries.size, logs.length))
    for (let head = this.#earliestHead(); head !== null; head = this.#earliestHead()) {
      if (this.#mayBePreceded(head, others) && !this.#isAnyHeadOverdue()) break
      yield this.#take(head)
    }
    this.#resolveCatchUpWaiters()
  }

  /** Removes and returns this entry if it is the next of its writer. */
  takeAt({ writer, index }: ClusterLogPosition): ReadyLogEntry | null {
    const log = this.#logs.get(writer)
    const unmerged = log?.unmergedEntries.get(index)
    return log?.nextIndex === index && unmerged !== undefined ? this.#take({ log, unmerged }) : null
  }

  /** Resolves when everything received so far is merged, except restarts whose cause is overdue: it may be invented. */
  caughtUp(): Promise<void> {
    return new Promise(resolve => {
      if (this.#heads().length === 0) resolve()
      else this.#catchUpWaiters.set(resolve, this.#options.nowMs())
    })
  }

  #resolveCatchUpWaiters(): void {
    const awaited = this.#heads().filter(({ unmerged }) => !this.#isOverdue(unmerged) || this.#isCauseMerged(unmerged))
    const oldestUnmergedMs = Math.min(...awaited.map(({ unmerged }) => unmerged.receivedMs))
    for (const [resolve, sinceMs] of this.#catchUpWaiters) {
      if (sinceMs >= oldestUnmergedMs) continue
      this.#catchUpWaiters.delete(resolve)
      resolve()
    }
  }

  /** A further writer replaces the shortest log of the participant with the most absent ones, which is merged again if it returns. */
  #logOf(writer: string, isOwn = false): WriterLog | null {
    const known = this.#logs.get(writer)
    if (known !== undefined) return known
    if (this.#logs.size >= writersMax) {
      const absent = this.#absentLogs()
      if (absent.length === 0) return null
      const groups = [...groupBy(absent, log => participantOfWriter(log.writer)).values()]
      const crowded = groups.reduce((most, group) => (group.length > most.length ? group : most))
      const left = crowded.reduce((least, log) => (log.nextIndex < least.nextIndex ? log : least))
      this.#removeFrom(left, left.nextIndex)
      this.#logs.delete(left.writer)
    }
    const log = emptyWriterLog(writer, isOwn)
    this.#logs.set(writer, log)
    return log
  }

  #take({ log, unmerged: { text, own } }: LogHead): ReadyLogEntry {
    const index = log.nextIndex++
    this.#remove(log, index)
    return { writer: log.writer, index, text, entry: decodeLogEntry(text), own }
  }

  #heads(): LogHead[] {
    const heads: LogHead[] = []
    for (const log of this.#logs.values()) {
      const unmerged = log.unmergedEntries.get(log.nextIndex)
      if (unmerged !== undefined && log.nextIndex < log.missingIndex) heads.push({ log, unmerged })
    }
    return heads
  }

  #earliestHead(): LogHead | null {
    let earliest: LogHead | null = null
    for (const head of this.#heads()) {
      if (earliest !== null && !isBefore(head, earliest)) continue
      if (this.#isCauseMerged(head.unmerged)) earliest = head
    }
    return earliest
  }

  /** The cause is merged, or will never arrive. */
  #isCauseMerged({ cause, isRestart, receivedMs }: UnmergedEntry): boolean {
    const timeoutMs = isRestart ? restartTimeoutMs : mergeTimeoutMs
    if (cause === null || this.#options.nowMs() - receivedMs > timeoutMs) return true
    const log = this.#logs.get(cause.writer)
    if (log !== undefined && cause.writtenUpTo < log.nextIndex) return true
    if (isRestart && !this.#isReplaced(cause.writer)) return false // its former page may be absent for a moment only
    return log?.unmergedEntries.has(cause.writtenUpTo) !== true && !this.#options.otherWriters().includes(cause.writer)
  }

  /** Its page has reloaded, and writes another log. */
  #isReplaced(writer: string): boolean {
    const own = [...this.#logs.values()].flatMap(log => (log.isOwn ? [log.writer] : []))
    const present = [...own, ...this.#options.otherWriters()]
    return !present.includes(writer) && present.map(participantOfWriter).includes(participantOfWriter(writer))
  }

  /** Not only the earliest: a participant could send earlier ones without end. */
  #isAnyHeadOverdue(): boolean {
    return this.#heads().some(({ unmerged }) => this.#isOverdue(unmerged) && this.#isCauseMerged(unmerged))
  }

  #isOverdue({ receivedMs }: UnmergedEntry): boolean {
    return this.#options.nowMs() - receivedMs > mergeTimeoutMs
  }

  /** Another writer may still send an earlier entry. */
  #mayBePreceded({ log, unmerged }: LogHead, others: readonly WriterLog[]): boolean {
    // Not `some`: the call updates the state of each log.
    return others.filter(other => other !== log && this.#isWatermarkAwaited(other, unmerged)).length > 0
  }

  /** A writer that exceeded the timeout is not waited for until it sends something. */
  #isWatermarkAwaited(log: WriterLog, { atMs, receivedMs }: UnmergedEntry): boolean {
    const nowMs = this.#options.nowMs()
    const isCovered = log.watermarkMs >= Math.min(atMs, receivedMs) // the writer's clock may be ahead
    if (isCovered || log.isRejected || nowMs - receivedMs > mergeTimeoutMs) return false
    log.awaitedSinceMs ??= nowMs
    return nowMs - log.awaitedSinceMs <= mergeTimeoutMs
  }
}

/** The writers break a tie, in the same way on every page. */
const isBefore = (left: LogHead, right: LogHead): boolean =>
  left.unmerged.atMs === right.unmerged.atMs
    ? left.log.writer < right.log.writer
    : left.unmerged.atMs < right.unmerged.atMs
