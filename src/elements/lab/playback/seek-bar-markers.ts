// Draws markers along the seek bar for emitted events, faults and violations, each with its own height and color.

import { html, svg, type TemplateResult } from 'lit'
import type { LabSession } from '../../../lab/interactive/session.ts'

export const markersMax = 240

type MarkerType = 'decision' | 'fault' | 'violation'

export interface SeekBarMarker {
  /** Position along the bar, from 0 to 1. */
  readonly fraction: number
  readonly type: MarkerType
}

/** Event types emitted more often than this are routine, and get no markers. */
const rareEventsMax = 30

/** Of several markers in one place, the most severe is kept. */
export function seekBarMarkersOf({ history, run }: Pick<LabSession, 'history' | 'run'>): readonly SeekBarMarker[] {
  const bins = new Map<number, MarkerType>()
  const put = (index: number, type: MarkerType) => {
    const bin = Math.round(((index + 1) / history.length) * markersMax)
    const before = bins.get(bin)
    if (before === undefined || severity[type] > severity[before]) bins.set(bin, type)
  }
  for (const index of rareEventIndices(history)) put(index, 'decision')
  for (const index of history.keyEventIndices) if (history.events[index]!.type === 'fault') put(index, 'fault')
  for (const { verdict } of run.propertyVerdicts.reportsAt(history.length))
    if (verdict.type === 'violated' && verdict.at !== null) put(verdict.at, 'violation')
  return [...bins].map(([bin, type]) => ({ fraction: bin / markersMax, type }))
}

function rareEventIndices({ keyEventIndices, events }: LabSession['history']): readonly number[] {
  const indicesByEventType = new Map<string, number[]>()
  for (const index of keyEventIndices) {
    const event = events[index]!
    if (event.type !== 'step') continue
    for (const effect of event.effects) {
      if (effect.type !== 'emit') continue
      const known = indicesByEventType.get(effect.event.type)
      if (known === undefined) indicesByEventType.set(effect.event.type, [index])
      else known.push(index)
    }
  }
  return [...indicesByEventType.values()].filter(({ length }) => length <= rareEventsMax).flat()
}

const severity: Readonly<Record<MarkerType, number>> = { decision: 0, fault: 1, violation: 2 }
/** Length of the marker line, as a part of the bar's height. */
const heights: Readonly<Record<MarkerType, string>> = { decision: '40%', fault: '70%', violation: '100%' }

export function renderSeekBarMarkers(session: LabSession): TemplateResult {
  const all = session.history.length === 0 ? [] : seekBarMarkersOf(session)
  return html`<svg class="ticks" aria-hidden="true">
    ${all.map(({ fraction, type }) => {
      const x = `${(fraction * 100).toFixed(2)}%`
      return svg`<line class=${type} x1=${x} x2=${x} y1="0" y2=${heights[type]} />`
    })}
  </svg>`
}
