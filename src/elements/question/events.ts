// DOM events of <swarm-question>. The course reports its exercises in the same way.

import type { Outcome } from './grading.ts'

export interface Answer {
  /** The question's `name`. */
  readonly name: string
  /** The number that the reader typed, or the choice's `value`. A choice without one gives its position, from `'1'`. */
  readonly answer: string | number
  readonly isRight: boolean
  /** What a prediction was checked against. */
  readonly outcome?: Outcome
}

export interface Progress {
  readonly type: 'answered' | 'solved'
  /** The question or exercise. */
  readonly title: string
  readonly isRight: boolean
}

export function reportProgress(source: Element, progress: Progress): void {
  source.dispatchEvent(new CustomEvent('swarm-progress', { detail: progress, bubbles: true, composed: true }))
  // To any origin: it says nothing about the reader.
  if (parent !== window) parent.postMessage({ type: 'tabswarm-progress', progress }, '*')
}

/** @public The generated types of `tabswarm/elements` import this. */
export interface QuestionEventMap {
  'swarm-answer': CustomEvent<Answer>
  'swarm-progress': CustomEvent<Progress>
}

declare global {
  interface HTMLElementEventMap extends QuestionEventMap {}
}
