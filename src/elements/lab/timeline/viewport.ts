// Visible range of the space-time diagram: its events, its lanes and their coordinates.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { TraceEvent } from '../../../engine/trace/event.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { MessageTypeMark } from '../view/role-and-message-marks.ts'
import type { HappensBefore } from './happens-before.ts'
import type { TimeScale } from './time-scale.ts'

export interface TimelineViewport {
  readonly session: LabSession
  readonly t: Translator
  readonly formatter: LocalizedFormatter
  readonly messageTypeMarks: ReadonlyMap<string, MessageTypeMark>
  readonly timeScale: TimeScale
  readonly lanes: Lanes
  readonly happensBefore: HappensBefore | null
  /** Horizontal scroll offset. */
  readonly scrollLeft: number
  readonly width: number
  /** The rendered range, including the overscan. */
  readonly top: number
  readonly bottom: number
  /** Events in that range. */
  readonly firstIndex: number
  readonly endIndex: number
  sentencesOf(event: TraceEvent): string
}

export const timeColumnWidth = 62
const laneWidthMin = 56
/** Rendered beyond the visible range, so that scrolling shows no gaps. */
const overscan = 240

/** One lane per node, in the order of joining. */
export class Lanes {
  readonly peers: readonly PeerId[]
  readonly #indices: ReadonlyMap<string, number>
  readonly width: number

  constructor({ history }: LabSession, roomWide: number) {
    this.peers = [...new Set([...history.membersAt(0), ...history.membersAt(history.length)])]
    this.#indices = new Map(this.peers.map((peer, index) => [peer, index]))
    this.width = Math.max(laneWidthMin, (roomWide - timeColumnWidth) / Math.max(1, this.peers.length))
  }

  get diagramWidth(): number {
    return timeColumnWidth + this.width * this.peers.length
  }

  /** Undefined for a peer without a lane. */
  indexOf(peer: string | null): number | undefined {
    return peer === null ? undefined : this.#indices.get(peer)
  }

  xOf(index: number): number {
    return timeColumnWidth + (index + 0.5) * this.width
  }

  visibleIn(left: number, width: number): readonly number[] {
    const first = Math.max(0, Math.floor((left - timeColumnWidth) / this.width))
    const end = Math.min(this.peers.length, Math.ceil((left + width - timeColumnWidth) / this.width) + 1)
    return Array.from({ length: Math.max(0, end - first) }, (_, step) => first + step)
  }
}

/** The node whose lane shows the event; null if none does. */
export function laneOf(event: TraceEvent): string | null {
  switch (event.type) {
    case 'step':
    case 'synced':
    case 'intervention':
      return event.node
    case 'fault':
      return 'node' in event.fault ? event.fault.node : null
    default:
      return null
  }
}

export function visibleRange(
  timeScale: TimeScale,
  scrolled: number,
  height: number,
): Pick<TimelineViewport, 'top' | 'bottom' | 'firstIndex' | 'endIndex'> {
  const from = Math.min(scrolled, timeScale.height) // the new run may be shorter than the scroll offset
  const top = Math.max(0, from - overscan)
  const bottom = Math.min(timeScale.height, from + height + overscan)
  return { top, bottom, firstIndex: timeScale.indexAt(top), endIndex: timeScale.indexAt(bottom) }
}
