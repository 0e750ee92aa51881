// Real messages arrive within milliseconds, so widgets record them and this class replays them one step at a time.

import type { PeerId } from '../../../engine/core/ids.ts'

export interface SwarmMessage {
  readonly from: PeerId
  readonly to: PeerId
  readonly label: string
  /** How long the message really took. */
  readonly tookMs?: number | undefined
  readonly isDuplicate?: boolean | undefined
}

/** Messages that are shown at the same time, such as those of one hop. */
export type MessageStep = readonly SwarmMessage[]

export const stepDurationMs = 900
/** When steps are appended faster than they play, the replay skips ahead so that it stays close to the present. */
const backlogMax = 4
const appendedStepsMax = 8

export class MessageReplay {
  steps: readonly MessageStep[] = []
  /** The step that is playing, or `steps.length` once all have played. */
  position = 0
  /** Increases whenever a step starts. The graph uses it as a render key, so that each step restarts the animation. */
  frame = 0
  readonly #changed: () => void
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(changed: () => void) {
    this.#changed = changed
  }

  get isPlaying(): boolean {
    return this.position < this.steps.length
  }

  show(steps: readonly MessageStep[]): void {
    this.steps = steps.filter(step => step.length > 0)
    this.#play(0)
  }

  append(steps: readonly MessageStep[]): void {
    const { isPlaying } = this
    const all = [...this.steps, ...steps.filter(step => step.length > 0)]
    const added = all.length - this.steps.length
    const position = Math.max(this.position, all.length - Math.max(added, backlogMax) - 1)
    const dropped = Math.min(position, Math.max(0, all.length - appendedStepsMax))
    const isSameStep = isPlaying && position === this.position
    this.steps = all.slice(dropped)
    this.position = position - dropped
    if (!isSameStep) this.#play(this.position)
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
