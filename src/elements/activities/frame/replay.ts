// Real messages arrive within milliseconds, so an activity records what happened and replays it one step at a time.

export const stepDurationMs = 1100
/** When steps are appended faster than they play, the replay skips ahead so that it stays close to the present. */
const backlogMax = 6

export class Replay<Step> {
  steps: readonly Step[] = []
  /** The step that is playing, or `steps.length` once all have played. */
  position = 0
  /** Increases whenever a step starts. Use it as a render key, so that each step restarts the animation. */
  frame = 0
  readonly #changed: () => void
  #key: string | null = null
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(changed: () => void) {
    this.#changed = changed
  }

  get isPlaying(): boolean {
    return this.position < this.steps.length
  }

  /** Replaces the steps and plays them from the start. */
  show(steps: readonly Step[]): void {
    this.steps = steps
    this.#play(0)
  }

  append(steps: readonly Step[]): void {
    const { isPlaying } = this
    this.steps = [...this.steps, ...steps]
    const position = Math.max(this.position, this.steps.length - Math.max(steps.length, backlogMax) - 1)
    if (!isPlaying || position !== this.position) this.#play(position)
  }

  /** Plays the steps of a story that may still grow. Another `key` starts another story. */
  follow(key: string, steps: readonly Step[]): void {
    if (key !== this.#key) this.show(steps)
    else if (steps.length > this.steps.length) this.append(steps.slice(this.steps.length))
    this.#key = key
  }

  readonly restart = (): void => this.#play(0)

  #play(position: number): void {
    clearTimeout(this.#timer)
    this.position = position
    this.frame++
    if (this.isPlaying) this.#timer = setTimeout(() => this.#play(this.position + 1), stepDurationMs)
    this.#changed()
  }
}
