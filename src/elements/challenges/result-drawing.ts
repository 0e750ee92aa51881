// Loads the drawing of a challenge's result on first use.

import type { CSSResult, SVGTemplateResult } from 'lit'
import type { ActivityKind } from '../../services/activities/catalog.ts'
import type { Result } from '../../services/challenges/challenge.ts'
import type { Size } from '../activities/frame/content.ts'

export interface ResultDrawing<Outcome = any> {
  readonly styles: CSSResult
  /**
   * Returns the contents of an SVG of this size, which ranges from 320 × 300 on a phone to about 1050 × 340 on a projector.
   * Its text is 16 units high, which is 28 px at 1080p. Never make it smaller.
   */
  render(result: Result<Outcome>, size: Size): SVGTemplateResult
}

const loaders: Readonly<Record<ActivityKind, () => Promise<{ readonly drawing: ResultDrawing }>>> = {
  gossip: () => import('./drawings/gossip.ts'),
  dht: () => import('./drawings/dht.ts'),
  document: () => import('./drawings/document.ts'),
  'proof-of-work': () => import('./drawings/proof-of-work.ts'),
  'proof-of-stake': () => import('./drawings/proof-of-stake.ts'),
  vote: () => import('./drawings/vote.ts'),
}

export const loadDrawing = async (kind: ActivityKind): Promise<ResultDrawing> => (await loaders[kind]()).drawing
