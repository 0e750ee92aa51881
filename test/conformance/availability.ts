// Checks availability against the standard downtime table, and for services that need k of their n machines.

import { atLeastWorking, hoursPerYear } from '../../src/elements/calculators/availability/availability.ts'
import { count, listOf, mapOf, matching, number, objectOf, parseJson } from './format.ts'
import { compareWithin, defineTopic } from './topic.ts'

const percent = matching(/^([\d.]+) %$/, '99.9 %')
const file = objectOf({
  downtime: mapOf(objectOf({ 'hours a year (365 days)': number })),
  'at least k of n independent nodes up': listOf(
    objectOf({ n: count, k: count, 'node up': number, 'service up': number }),
  ),
})

interface AvailabilityCase {
  readonly claim: string
  readonly expected: number
  readonly computed: number
}

export const availabilityTables = defineTopic<AvailabilityCase>({
  files: /^availability\/.*\.json$/,
  parse(contents) {
    const { downtime, 'at least k of n independent nodes up': services } = parseJson(contents.toString(), file)
    return [
      ...[...downtime].map(([up, { 'hours a year (365 days)': expected }]) => {
        const computed = hoursPerYear * (1 - atLeastWorking(1, 1, Number(percent(up, 'downtime')[1]) / 100))
        return { claim: `hours a year without a service that is up ${up} of the time`, expected, computed }
      }),
      ...services.map(({ n, k, 'node up': up, 'service up': expected }) => ({
        claim: `at least ${k} of ${n}`,
        expected,
        computed: atLeastWorking(n, k, up),
      })),
    ]
  },
  check: cases => cases.map(({ claim, expected, computed }) => compareWithin(claim, expected, computed, 1e-9)),
})
