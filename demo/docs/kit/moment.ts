// A moment of a run, as the page shows it: its diagram, its time, one sentence, and the verdict where it ends.

import type { DiagramMessage, DiagramNode, Hue } from '../../../src/diagrams/model/marks.ts'
import type { Diagram } from '../../../src/diagrams/model/parts.ts'

export interface Moment {
  readonly title?: string
  readonly time?: string
  readonly sentence: string
  readonly verdicts?: readonly Verdict[]
  readonly diagram: Diagram
}

export interface Verdict {
  readonly holds: boolean
  readonly text: string
}

export interface Story {
  readonly name: string
  readonly title: string
  /** How many moments stand side by side where there is room. */
  readonly columns: 1 | 2 | 3
  readonly moments: readonly Moment[]
}

export const holds = (text: string): Verdict => ({ holds: true, text })
export const violated = (text: string): Verdict => ({ holds: false, text })

export const node = (id: string, hue?: Hue, more: Partial<DiagramNode> = {}): DiagramNode => ({
  id,
  ...(hue ? { hue } : {}),
  ...more,
})

export const message = (
  from: string,
  to: string,
  text: string,
  hue?: Hue,
  more: Partial<DiagramMessage> = {},
): DiagramMessage => ({ from, to, text, ...(hue ? { hue } : {}), ...more })
