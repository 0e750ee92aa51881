// Computes the availability of a service whose components each run on several machines that fail independently.

export const hoursPerYear = 365 * 24

/** The fraction of time that a machine is up: MTBF / (MTBF + MTTR). Both arguments use the same unit. */
export const machineAvailability = (betweenFailures: number, toRepair: number): number =>
  betweenFailures / (betweenFailures + toRepair)

/** The probability that at least `needed` of `count` machines are up. */
export function atLeastWorking(count: number, needed: number, availability: number): number {
  let sum = 0
  let ways = 1 // the binomial coefficient C(count, working)
  for (let working = 0; working <= count; working++) {
    if (working >= needed) sum += ways * availability ** working * (1 - availability) ** (count - working)
    ways = (ways * (count - working)) / (working + 1)
  }
  return sum
}

/** The availability of a service that needs every one of its components. */
export const inSeries = (availabilities: readonly number[]): number =>
  availabilities.reduce((product, availability) => product * availability, 1)
