// One game on a student's device. It follows the referee's clock, runs the student's seat, and reports its status.

import { encodeWithSchema } from '../../../network/base/encoding/schema-codec.ts'
import type { Room } from '../../../network/room/room.ts'
import { ReportExchange } from '../../activities/report-exchange.ts'
import { loadChallenge } from '../../challenges/catalog.ts'
import type { Challenge } from '../../challenges/challenge.ts'
import type { Table } from '../../challenges/table.ts'
import type { ClassSession } from '../class-session.ts'
import { type ClassChallenge, type Place, placeOf } from './class-challenge.ts'
import { GameDevice } from './device.ts'
import { type Countdown, countdownOf, openGameClock, type SeatStatus, seatStatus, statusReporting } from './messages.ts'

export interface StudentGameOptions {
  readonly room: Room
  readonly session: Pick<ClassSession, 'lesson' | 'roster'>
  readonly signal: AbortSignal
  onChange(): void
  onError(error: Error): void
}

export class StudentGame {
  readonly challenge: Challenge
  /** Null until the game has started. */
  countdown: Countdown | null = null
  readonly #options: StudentGameOptions
  readonly #runId: string
  readonly #clock
  #place: Place | null = null
  #device: GameDevice | null = null

  static async open(run: ClassChallenge, options: StudentGameOptions): Promise<StudentGame> {
    const challenge = await loadChallenge(run.kind)
    options.signal.throwIfAborted()
    return new StudentGame(challenge, run.runId, options)
  }

  private constructor(challenge: Challenge, runId: string, options: StudentGameOptions) {
    this.challenge = challenge
    this.#runId = runId
    this.#options = options
    this.#clock = openGameClock(options.session.roster)
    options.signal.addEventListener(
      'abort',
      this.#clock.subscribe(() => this.#followClock()),
    )
    this.#followClock()
    this.update()
  }

  /** Null until the seat has entered its first step, and for a latecomer. */
  get seat(): { readonly table: Table; readonly number: number } | null {
    const place = this.#place
    const table = place && this.#device?.tables.get(place.group)
    return place && table?.step ? { table, number: place.seat } : null
  }

  get mayMove(): boolean {
    const { seat } = this
    return this.#run?.isPaused === false && seat?.table.hasTurn(seat.number) === true
  }

  move(move: unknown): void {
    if (this.#place !== null && this.mayMove) this.#device?.move(this.#place, move)
  }

  /** Call this after every change of the lesson. */
  update(): void {
    const run = this.#run
    if (run === null || run.phase === 'rules' || this.#place !== null) return
    this.#place = placeOf(run, this.#options.room.self)
    if (this.#place !== null) this.#takeSeat(run, this.#place).catch(this.#options.onError)
  }

  get #run(): ClassChallenge | null {
    const run = this.#options.session.lesson.challenge
    return run?.runId === this.#runId ? run : null
  }

  async #takeSeat(run: ClassChallenge, { group, seat }: Place): Promise<void> {
    const { room, signal, onError } = this.#options
    let exchange: ReportExchange<SeatStatus> | undefined
    const onChange = () => {
      exchange?.reportChanged()
      this.#options.onChange()
    }
    const seats = new Map([[group, [seat]]])
    this.#device = await GameDevice.open({ room, challenge: this.challenge, run, seats, signal, onChange, onError })
    const statusOf = () => this.#status
    const reporter = {
      reportSchema: seatStatus,
      get report() {
        return statusOf() as SeatStatus
      },
    }
    exchange = new ReportExchange(room, reporter, { ...statusReporting, signal, onReport() {} })
    this.#followClock()
  }

  get #status(): SeatStatus | undefined {
    if (this.seat === null) return undefined
    const { table, number } = this.seat
    return {
      runId: this.#runId,
      step: table.position.step,
      isDeciding: table.hasTurn(number) || table.isWaiting,
      isSilent: table.isSilent(number),
      isSettled: this.#device?.isSettled ?? false,
      report: encodeWithSchema(this.challenge.schemas.report, table.seat(number)?.report),
    }
  }

  #followClock(): void {
    const clock = this.#clock.value
    if (clock?.runId !== this.#runId) return
    this.countdown = countdownOf(clock)
    this.#device?.advanceTo(clock)
    this.#options.onChange()
  }
}
