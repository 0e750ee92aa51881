// On a phone, a lab's main buttons stick to the bottom of the screen. What they change may be behind them, or further down.

import { nextPaint } from '../shared/lazy-loading.ts'

/** Scrolls `content` into view once it is drawn, if `bar` is sticky. Its scroll margin keeps it clear of the bar. */
export async function revealAboveBar(content: Element | null, bar: Element | null): Promise<void> {
  await nextPaint()
  if (bar !== null && getComputedStyle(bar).position === 'sticky') content?.scrollIntoView({ block: 'nearest' })
}
