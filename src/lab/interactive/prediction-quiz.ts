// A quiz that pauses just before a node emits an event and asks the user to predict which node it will be. It works
// with any protocol that emits events.

import type { PeerId } from '../../engine/core/ids.ts'
import type { LabSession } from './session.ts'

export interface PredictionQuestion {
  /** The index of the step that emits the event. The session is paused just before it. */
  readonly index: number
  readonly eventType: string
  readonly candidates: readonly PeerId[]
}

export interface PredictionAnswer {
  /** The index of the step that emitted the event. */
  readonly index: number
  readonly predicted: PeerId
  readonly actual: PeerId
}

/** Older answers are dropped. */
export const predictionAnswersMax = 100

export class PredictionQuiz {
  readonly session: LabSession
  readonly #answers: PredictionAnswer[] = []
  #question: PredictionQuestion | null = null
  /** The position from which the last search found no more events. */
  #exhaustedAt: number | null = null

  constructor(session: LabSession) {
    this.session = session
  }

  /** Null if no question has been asked, or the session has since moved. */
  get question(): PredictionQuestion | null {
    return this.#question?.index === this.session.position && this.#emittedEventAt(this.#question.index) !== null
      ? this.#question
      : null
  }

  get answers(): readonly PredictionAnswer[] {
    return this.#answers
  }

  /** Whether there are no more events to ask about after the current position. */
  get isExhausted(): boolean {
    return this.#exhaustedAt === this.session.position
  }

  get correctCount(): number {
    return this.#answers.filter(({ predicted, actual }) => predicted === actual).length
  }

  /** Moves to just before the next step that emits an event. Returns false if the scenario ends first. */
  askNext(): boolean {
    for (let index = this.session.position; ; index++) {
      if (!this.#advanceTo(index)) {
        this.#exhaustedAt = this.session.position
        return false
      }
      const next = this.#emittedEventAt(index)
      if (next === null) continue
      this.session.goTo(index)
      this.#question = { index, eventType: next.event, candidates: this.session.members }
      return true
    }
  }

  /** Records the guess and moves past the event. */
  answer(predicted: PeerId): void {
    const { question } = this
    if (question === null) return
    const { node } = this.#emittedEventAt(question.index)!
    this.#answers.push({ index: question.index, predicted, actual: node })
    if (this.#answers.length > predictionAnswersMax) this.#answers.shift()
    this.#question = null
    this.session.goTo(question.index + 1)
  }

  /** Extends the run to the given index, but not past the end of its scenario. */
  #advanceTo(index: number): boolean {
    const { run } = this.session
    while (index >= run.history.length) if (run.nowMs >= (run.endMs ?? run.nowMs) || !run.advance()) return false
    return true
  }

  #emittedEventAt(index: number): { readonly node: PeerId; readonly event: string } | null {
    const event = this.session.history.events[index]
    if (event?.type !== 'step') return null
    const emitted = event.effects.find(effect => effect.type === 'emit')
    return emitted === undefined ? null : { node: event.node, event: emitted.event.type }
  }
}
