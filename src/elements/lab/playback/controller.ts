// Drives playback by advancing the session's clock on each animation frame, pausing at each moment long enough to read
// its caption. A scenario takes about a minute. A simulation pauses when the element leaves the viewport.

import type { ReactiveController, ReactiveControllerHost } from 'lit'
import { isMotionReduced } from '../../../diagrams/message-layer.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../../lab/key-moments.ts'
import { isFullyCaptioned, momentsOf, type RunMoment } from '../../../lab/player-moments.ts'

/** Limits the jump after a tab was in the background. */
const frameMsMax = 100
/** The playback time between two key moments. */
const segmentMs = 1_500
/** The total playback time of a run without key moments. */
const runMs = 30_000
/** After the user acts, playback speeds up in proportion to the time since the last key event. */
const hurryFactor = 20
/** Time to look at the diagram, plus 200 words per minute, since many users read in a second language. */
const [lookMs, wordMs] = [1_500, 300]
/** How long playback rests at a user's action or a violation. */
const eventRestMs = 5_000
/** A live run advances on its own. Polling it on every frame would keep a core busy even when it is idle. */
const liveIntervalMs = 100

export class PlaybackController implements ReactiveController {
  readonly #host: ReactiveControllerHost
  readonly #session: () => LabSession | null
  readonly #isVisible: () => boolean
  #cancelFrame: (() => void) | null = null
  #lastMs = 0
  #restsForMs = 0
  #isWaitingToBeSeen = false

  constructor(host: ReactiveControllerHost, session: () => LabSession | null, isVisible: () => boolean) {
    this.#host = host
    this.#session = session
    this.#isVisible = isVisible
    host.addController(this)
  }

  get isPlaying(): boolean {
    return this.#cancelFrame !== null
  }

  get isWaitingToBeSeen(): boolean {
    return this.#isWaitingToBeSeen
  }

  /** True at the last key moment, or at the end of a run that is not fully captioned. */
  get isAtEnd(): boolean {
    const session = this.#session()
    if (session === null || session.isLive) return false
    const { run, position, atMs } = session
    return isFullyCaptioned(run)
      ? position >= (momentsOf(run).at(-1)?.position ?? Infinity)
      : atMs >= (run.endMs ?? run.nowMs)
  }

  hostDisconnected(): void {
    this.pause()
  }

  hostUpdated(): void {
    if (this.#isWaitingToBeSeen) this.playWhenVisible()
  }

  /** Keeps what happens next for a reader who has yet to scroll to the lab. A live run does not wait. */
  playWhenVisible(): void {
    this.#isWaitingToBeSeen = !this.#isVisible() && !this.#session()?.isLive
    if (!this.#isWaitingToBeSeen) this.play()
  }

  toggle(): void {
    if (this.isPlaying) this.pause()
    else this.play()
  }

  /** Restarts from the beginning if playback is at the end. */
  play(): void {
    const session = this.#session()
    if (this.isPlaying || session === null) return
    if (this.isAtEnd) session.goTo(0)
    this.#lastMs = performance.now()
    this.#restsForMs = 0
    this.#requestFrame(session)
    this.#host.requestUpdate()
  }

  pause(): void {
    this.#isWaitingToBeSeen = false
    if (this.#cancelFrame === null) return
    this.#cancelFrame()
    this.#cancelFrame = null
    this.#host.requestUpdate()
  }

  #onFrame(nowMs: number): void {
    const session = this.#session()
    if (session === null) return this.pause()
    // An instructor who scrolls down to the seat map must not freeze the students' screens.
    if (!this.#isVisible()) return session.isLive ? this.#requestFrame(session) : this.pause()
    const elapsedMs = Math.max(0, Math.min(frameMsMax, nowMs - this.#lastMs))
    this.#lastMs = nowMs
    this.#restsForMs -= elapsedMs
    if (this.#restsForMs <= 0) this.#advance(session, elapsedMs)
    if (this.isAtEnd || (!session.isLive && session.isAtEnd && session.run.heldInput)) return this.pause()
    this.#requestFrame(session)
  }

  #requestFrame(session: LabSession): void {
    const request = () => {
      const frame = requestAnimationFrame(nowMs => this.#onFrame(nowMs))
      this.#cancelFrame = () => cancelAnimationFrame(frame)
    }
    if (!session.isLive) return request()
    const timer = setTimeout(request, liveIntervalMs)
    this.#cancelFrame = () => clearTimeout(timer)
  }

  #advance(session: LabSession, elapsedMs: number): void {
    if (session.isLive) return void session.play(elapsedMs)
    const { run, position, atMs } = session
    const moments = momentsOf(run)
    const next = moments.find(moment => moment.position > position)
    const endMs = run.endMs ?? run.nowMs
    if (next !== undefined && (next.type === 'authored' || next.position <= keyMomentsOf(run).describedLength)) {
      const startMs = moments[moments.indexOf(next) - 1]?.atMs ?? 0
      session.play((elapsedMs * (next.atMs - startMs)) / segmentMs)
    } else session.play(Math.min((elapsedMs * (endMs + hurryFactor * quietMsOf(session))) / runMs, endMs - atMs))
    // Look again, because playing may have just revealed a violation.
    const reached = momentsOf(run).find(moment => moment.position > position)
    if (reached === undefined || (session.position < reached.position && !isMotionReduced())) return
    session.goTo(reached.position)
    this.#restsForMs = restMsAt(reached)
  }
}

function quietMsOf({ run, history, position, atMs }: LabSession): number {
  const latest = history.keyEventIndices.findLast(index => index < position)
  return run.actions.length > 0 ? atMs - history.timeAt((latest ?? 0) + 1) : 0
}

function restMsAt(moment: RunMoment): number {
  const text = moment.type === 'keyMoment' ? moment.keyMoment.caption : moment.type === 'authored' ? moment.text : null
  return text === null ? eventRestMs : lookMs + wordMs * text.split(' ').length
}
