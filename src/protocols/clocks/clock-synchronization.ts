// These functions estimate another clock's offset (Cristian, NTP), combine several estimates (Berkeley, Marzullo), and
// bound a clock's drift (TrueTime).

import { majority } from '../../algorithms.ts'

/** The four timestamps of a request and its reply. The middle two come from the other clock. */
export interface Exchange {
  readonly sentMs: number
  readonly receivedMs: number
  readonly answeredMs: number
  readonly nowMs: number
}

export interface ClockDifference {
  readonly offsetMs: number
  readonly errorMaxMs: number
}

export const synchronizationDecisions = {
  /**
   * Estimates the other clock's offset and its error bound (RFC 5905, §8). We cannot measure one-way delays, so we
   * assume that each direction took half of the round trip.
   */
  compareClocks: ({ sentMs, receivedMs, answeredMs, nowMs }: Exchange): ClockDifference => ({
    offsetMs: (receivedMs - sentMs + answeredMs - nowMs) / 2,
    errorMaxMs: (nowMs - sentMs - (answeredMs - receivedMs)) / 2,
  }),

  /** A late or duplicated answer compares readings from before and after the clock was set (RFC 5905, §8: bogus packets). */
  isAwaited: (sentMs: number, askedMs: number | null): boolean => sentMs === askedMs,

  /** A minority of servers could all be wrong, so we need a majority to agree. */
  areEnoughServers: (agreeing: number, asked: number): boolean => agreeing >= majority(asked),

  /** An adjustment is relative to one reading, so it is obsolete if we have set the clock since then. */
  isCorrectionCurrent: (readAtEvent: number, setAtEvent: number): boolean => readAtEvent > setAtEvent,

  /** How far a clock may have drifted since it was set. */
  driftMaxMs: (sinceMs: number, perMillion: number): number => Math.ceil((sinceMs * perMillion) / 1_000_000),
}

/** Berkeley: the average over all clocks, including ours, whose offset is 0. */
export function averageOffsetMs(offsets: readonly ClockDifference[]): number {
  const sum = offsets.reduce((sum, { offsetMs }) => sum + offsetMs, 0)
  return sum / (offsets.length + 1)
}

/** NTP: the offset with which the most servers agree. */
export function agreedOffset(offsets: readonly ClockDifference[]): ClockDifference & { readonly sourceCount: number } {
  const { low, high, sourceCount } = agreedInterval(
    offsets.map(({ offsetMs, errorMaxMs }) => ({ low: offsetMs - errorMaxMs, high: offsetMs + errorMaxMs })),
  )
  return { offsetMs: (low + high) / 2, errorMaxMs: (high - low) / 2, sourceCount }
}

interface Interval {
  readonly low: number
  readonly high: number
}

/**
 * Marzullo's algorithm separates accurate time sources from faulty ones ("Maintaining the Time in a Distributed System",
 * 1984). It finds the interval that the most sources overlap, which always starts at some source's lower bound.
 */
export function agreedInterval(sources: readonly Interval[]): Interval & { readonly sourceCount: number } {
  let best = { low: 0, high: 0, sourceCount: 0 }
  for (const { low } of sources) {
    const agreeing = sources.filter(source => source.low <= low && low <= source.high)
    if (agreeing.length > best.sourceCount)
      best = { low, high: Math.min(...agreeing.map(({ high }) => high)), sourceCount: agreeing.length }
  }
  return best
}
