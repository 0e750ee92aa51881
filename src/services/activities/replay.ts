// Real messages arrive within milliseconds, so an activity records what happened and replays it one step at a time.

export const stepDurationMs = 1100
/** When steps are appended faster than they play, the replay skips ahead so that it stays close to the present. */
const backlogMax = 6

export interface ReplayState {
  /** The step that is playing, or the number of steps once all have played. */
  readonly position: number
  /** Increases whenever a step starts. Use it as a render key, so that each step restarts the animation. */
  readonly frame: number
  readonly isPlaying: boolean
}

export class Replay<Step> implements ReplayState {
  steps: readonly Step[] = []
  position = 0
  frame = 0
  readonly #changed: () => void
  #key: string | null = null
  #isRequested = false
  #timer: ReturnType<typeof setTimeout> | undefined

  /** `changed` is called when the replay advances by itself or restarts. */
  constructor(changed: () => void) {
    this.#changed = changed
  }

  get isPlaying(): boolean {
    return this.position < this.steps.length
  }

  get state(): ReplayState {
    const { position, frame, isPlaying } = this
    return { position, frame, isPlaying }
  }

  /** Replaces the steps and plays them from the start. */
  show(steps: readonly Step[]): void {
    this.steps = steps
    this.#isRequested = false
    this.#play(0)
  }

  append(steps: readonly Step[]): void {
    const { isPlaying } = this
    this.steps = [...this.steps, ...steps]
    const position = Math.max(this.position, this.steps.length - Math.max(steps.length, backlogMax) - 1)
    if (!isPlaying || position !== this.position) this.#play(position)
  }

  /**
   * Plays the steps of a story that may still grow. Another `key` starts another story. The first `pastCount` steps happened
   * before this page was watching, so only `restart` plays them.
   */
  follow(key: string, steps: readonly Step[], pastCount = 0): void {
    if (key !== this.#key) this.show(steps)
    else if (steps.length > this.steps.length) this.append(steps.slice(this.steps.length))
    this.#key = key
    if (!this.#isRequested && this.position < pastCount) this.#play(pastCount)
  }

  restart(): void {
    this.#isRequested = true
    this.#advanceTo(0)
  }

  stop(): void {
    clearTimeout(this.#timer)
  }

  #advanceTo(position: number): void {
    this.#play(position)
    this.#changed()
  }

  #play(position: number): void {
    this.stop()
    this.position = position
    this.frame++
    if (this.isPlaying) this.#timer = setTimeout(() => this.#advanceTo(this.position + 1), stepDurationMs)
  }
}
