// The scale of the player: the moments of a run are equally far apart, whatever time passes between them. A run without
// them has the scale of its clock.

import type { LabSession } from '../../../lab/interactive/session.ts'
import { isOver, trackMomentsOf } from '../../../lab/player-moments.ts'
import type { Run } from '../../../lab/run-interface.ts'

/** As a part of the track. Who stops so close to a moment wants this moment. */
const snapDistance = 0.012

/** A place on the track, from 0 to 1, and its time. */
interface Stop {
  readonly fraction: number
  readonly atMs: number
}

/** Each moment is in the middle of its share of the track. */
export const fractionOfMoment = (index: number, count: number): number => (index + 0.5) / count

/** The start, all moments, and the end. */
function stopsOf(run: Run): readonly Stop[] {
  const moments = trackMomentsOf(run)
  return [
    { fraction: 0, atMs: 0 },
    ...moments.map(({ atMs }, index) => ({ fraction: fractionOfMoment(index, moments.length), atMs })),
    { fraction: 1, atMs: Math.max(run.endMs ?? 0, run.nowMs) },
  ]
}

/** Where a session is on the track. Several moments may have the same time. */
export function fractionOf({ run, position, atMs }: Pick<LabSession, 'run' | 'position' | 'atMs'>): number {
  if (isOver(run) && atMs >= run.endMs!) return 1
  const passed = trackMomentsOf(run).findLastIndex(moment => moment.position <= position) + 1
  const stops = stopsOf(run)
  return interpolate(stops[passed]!, stops[passed + 1]!, 'atMs', 'fraction', atMs)
}

export function timeAtFraction(run: Run, fraction: number): number {
  const stops = stopsOf(run)
  const next = Math.max(
    1,
    stops.findIndex(stop => stop.fraction >= fraction),
  )
  return interpolate(stops[next - 1]!, stops[next]!, 'fraction', 'atMs', fraction)
}

/** Moves to a place on the track. A simulation runs on to get there. */
export function seekToFraction(session: LabSession, fraction: number): void {
  const { run } = session
  const near = trackMomentsOf(run).find(
    (_, index, { length }) => Math.abs(fractionOfMoment(index, length) - fraction) < snapDistance,
  )
  if (near !== undefined && near.type !== 'missing') return void session.goTo(near.position)
  const atMs = timeAtFraction(run, fraction)
  if (atMs > run.nowMs) run.advanceTo(atMs)
  session.goToTime(atMs)
}

function interpolate(before: Stop, after: Stop, from: keyof Stop, to: keyof Stop, value: number): number {
  const share = after[from] > before[from] ? (value - before[from]) / (after[from] - before[from]) : 0
  return before[to] + Math.max(0, Math.min(1, share)) * (after[to] - before[to])
}
