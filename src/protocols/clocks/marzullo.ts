// Marzullo's algorithm, by which NTP tells good clocks from wrong ones: Marzullo, "Maintaining the Time in a Distributed System", 1984.

export interface Interval {
  readonly low: number
  readonly high: number
}

/** That which the most sources have in common. It begins where one of them begins. */
export function agreedInterval(sources: readonly Interval[]): Interval & { readonly sourceCount: number } {
  let best = { low: 0, high: 0, sourceCount: 0 }
  for (const { low } of sources) {
    const agreeing = sources.filter(source => source.low <= low && low <= source.high)
    if (agreeing.length > best.sourceCount)
      best = { low, high: Math.min(...agreeing.map(({ high }) => high)), sourceCount: agreeing.length }
  }
  return best
}
