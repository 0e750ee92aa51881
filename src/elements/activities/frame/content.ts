// The parts that an activity supplies to its frame, or to a class.

import type { nothing, TemplateResult } from 'lit'

export type Content = TemplateResult | string | typeof nothing

/** What one participant sees and does. */
export interface Card {
  /** The one obvious action. On a phone it comes before the caption, so keep it short and its height constant. */
  readonly main: Content
  readonly details: Content
}

/** The space for an overview, in pixels at normal scale. */
export interface Size {
  readonly width: number
  readonly height: number
}
