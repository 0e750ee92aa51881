// One game on the instructor's page, which runs the referee and the bots, and decides which students are worth waiting for.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Text } from '../../../engine/core/text.ts'
import { startInterval } from '../../../network/base/async/unthrottled-timers.ts'
import { decodeOrNull } from '../../../network/base/encoding/schema-codec.ts'
import type { Room } from '../../../network/room/room.ts'
import { ReportExchange } from '../../activities/report-exchange.ts'
import type { Challenge, Group } from '../../challenges/challenge.ts'
import { Referee } from '../../challenges/referee.ts'
import { type Step, startOf } from '../../challenges/schedule.ts'
import { seatNumbersOf } from '../../challenges/table.ts'
import { canReach } from '../../reachability.ts'
import type { ClassSession } from '../class-session.ts'
import { type ClassChallenge, setupOf } from './class-challenge.ts'
import { acknowledgmentMsMax, GameDevice } from './device.ts'
import {
  type Countdown,
  countdownOf,
  type GameClock,
  openGameClock,
  type SeatStatus,
  seatStatus,
  statusReporting,
} from './messages.ts'

/** How long a student's page may take to connect and load the game, or to reload. */
const arrivalMs = 10_000
/** A device gives up on its own batches sooner, so it has time to say so. */
const stepMsMax = acknowledgmentMsMax + 2000
/** A student who has stopped answering gets this share of a round, in which to take up the game again. */
const silentShare = 1 / 3
const clockIntervalMs = 500

/** What the projector shows during a game. */
export interface GameProgress {
  readonly step: Step
  readonly countdown: Countdown
  /** Null if the number would give something away. */
  readonly decidingCount: number | null
  readonly text: Text | null
}

export interface HostedGameOptions {
  readonly room: Room
  readonly session: Pick<ClassSession, 'lesson' | 'roster'>
  readonly challenge: Challenge
  readonly run: ClassChallenge
  readonly signal: AbortSignal
  onChange(): void
  onOutcome(outcome: unknown, isCutShort: boolean): void
  onError(error: Error): void
}

interface Student {
  status: (Omit<SeatStatus, 'report'> & { readonly report: unknown }) | null
  /** When the student could last be reached. */
  seenMs: number
}

export class HostedGame {
  readonly referee: Referee
  readonly #options: HostedGameOptions
  readonly #device: GameDevice
  readonly #record
  readonly #students: ReadonlyMap<PeerId, Student>
  readonly #openedMs = performance.now()
  #published: GameClock | null = null
  /** A student who has just opened the game cannot tell how old the clock's record is. */
  #isClockWanted = false

  /** Rejects only if the signal aborts. */
  static async open(options: HostedGameOptions): Promise<HostedGame> {
    const { challenge, run } = options
    const botsOf = (group: number) => seatNumbersOf(challenge, setupOf(run, group)).slice(run.groups[group]?.length)
    const seats = new Map(run.groups.map((_, group) => [group, botsOf(group)]))
    return new HostedGame(options, await GameDevice.open({ ...options, seats, onChange() {} }))
  }

  private constructor(options: HostedGameOptions, device: GameDevice) {
    const { room, session, challenge, run, signal, onOutcome } = options
    this.#options = options
    this.#device = device
    this.#record = openGameClock(session.roster)
    this.#students = new Map(run.groups.flat().map(id => [id, { status: null, seenMs: this.#openedMs }]))
    this.referee = new Referee({
      challenge,
      start: device.position.step < 0 ? startOf(challenge) : device.position,
      signal,
      groups: () => this.#groups,
      isComplete: elapsedMs => this.#isComplete(elapsedMs),
      isPaused: () => this.#isPaused,
      hasTimers: () => session.lesson.hasTimers && !this.#isGathering,
      onChange: () => this.#publish(),
      onOutcome,
    })
    const onReport = (id: PeerId, status: SeatStatus) => this.#receive(id, status)
    new ReportExchange(room, { reportSchema: seatStatus }, { ...statusReporting, signal, onReport }).setWatching(true)
    signal.addEventListener(
      'abort',
      startInterval(clockIntervalMs, () => this.update()),
    )
    this.#publish()
  }

  /** The students who are here and have a turn. */
  get deciding(): PeerId[] {
    return [...this.#students].flatMap(([id, { status }]) => (status?.isDeciding && this.#isPresent(id) ? id : []))
  }

  get progress(): GameProgress {
    const { challenge, session } = this.#options
    const { step } = this.referee
    const isCounted = step.type === 'choosing' && !challenge.rounds[step.round]?.isSecret
    const group = this.#groups[session.lesson.challenge?.projected ?? 0]
    return {
      step,
      countdown: countdownOf(this.#clock),
      decidingCount: isCounted ? this.deciding.length : null,
      text: (group && challenge.progressOf?.(group)) ?? null,
    }
  }

  /** Call this when the instructor may have paused the game or switched the timers. */
  update(): void {
    for (const [id, student] of this.#students) if (this.#isPresent(id)) student.seenMs = performance.now()
    if (this.#isClockWanted || this.#published?.isRunning !== this.#clock.isRunning) this.#publish()
  }

  get #isPaused(): boolean {
    return this.#options.session.lesson.challenge?.isPaused ?? false
  }

  /** The game has just started, or this page has reloaded, and some students have yet to report. */
  get #isGathering(): boolean {
    return performance.now() - this.#openedMs < arrivalMs && [...this.#students.values()].some(({ status }) => !status)
  }

  get #clock(): GameClock {
    const { position, time } = this.referee
    return {
      runId: this.#options.run.runId,
      ...position,
      remainingMs: Math.round(time.remainingMs),
      durationMs: Math.round(time.durationMs),
      isRunning: !this.#isPaused && this.#options.session.lesson.hasTimers && !this.#isGathering,
    }
  }

  get #groups(): Group<unknown>[] {
    return [...this.#device.tables].map(([index, { group }]) => ({
      ...group,
      reports: group.reports.map((botReport, seat) => {
        const id = this.#options.run.groups[index]?.[seat]
        const status = id && this.#students.get(id)?.status
        return id === undefined ? botReport : status && this.#isInPlay(id, status) ? status.report : null
      }),
    }))
  }

  #isPresent(id: PeerId): boolean {
    return canReach(this.#options.room, id)
  }

  /** A device that is reloading still counts. One that has fallen behind and stays away is a crashed node. */
  #isInPlay(id: PeerId, { step }: Pick<SeatStatus, 'step'>): boolean {
    const awayMs = performance.now() - (this.#students.get(id)?.seenMs ?? 0)
    return step >= this.referee.position.step - 1 || (!this.#isPresent(id) && awayMs < arrivalMs)
  }

  #isComplete(elapsedMs: number): boolean {
    const isOverdue = elapsedMs >= stepMsMax
    if (this.#isGathering || !(this.#device.isSettled || isOverdue)) return false
    return [...this.#students].every(([id, student]) => !this.#isAwaited(id, student, isOverdue))
  }

  #isAwaited(id: PeerId, { status, seenMs }: Student, isOverdue: boolean): boolean {
    const { step } = this.referee.position
    // A device that missed a whole step delays nobody until it has caught up.
    if (status === null || status.step < step - 1 || status.step > step) return false
    if (status.step < step || !status.isDeciding) return !isOverdue && (status.step < step || !status.isSettled)
    const { remainingMs, durationMs } = this.referee.time
    if (status.isSilent && remainingMs < (1 - silentShare) * durationMs) return false
    // A reload does not cost a student their turn.
    return this.#isPresent(id) || performance.now() - seenMs < arrivalMs
  }

  #receive(id: PeerId, status: SeatStatus): void {
    const { run, challenge, onChange } = this.#options
    const student = this.#students.get(id)
    if (student === undefined || status.runId !== run.runId) return
    const wasAway = performance.now() - student.seenMs > 2 * clockIntervalMs
    this.#isClockWanted ||= student.status === null || wasAway
    student.status = { ...status, report: decodeOrNull(challenge.schemas.report, status.report, 'report') }
    this.referee.check()
    onChange()
  }

  #publish(): void {
    this.#device.advanceTo(this.referee.position)
    this.#published = this.#clock
    this.#isClockWanted = false
    this.#record.publish(this.#published)
    this.#options.onChange()
  }
}
