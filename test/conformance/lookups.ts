// Checks simulated Chord against its paper: how many nodes a lookup contacts when a fraction of the nodes has failed.

import { pathLengths } from '../../src/protocols/chord/paper-reproductions.ts'
import { mapOf, number, objectOf, parseJson } from './format.ts'
import { type CaseResult, compareWithin, defineTopic } from './topic.ts'

interface PathLengthCase {
  readonly nodes: number
  readonly successorCount: number
  readonly failed: number
  readonly contacted: number
  readonly timeouts: number
}

/** Path lengths within 3 %; timeouts within 15 %, and only where they are frequent. */
const checkPathLengths = (cases: readonly PathLengthCase[]): CaseResult[] =>
  cases.flatMap(({ nodes, successorCount, failed, contacted, timeouts }) => {
    const settings = { n: nodes, successorCount, failedPercent: 100 * failed }
    const runs = Array.from({ length: pathLengths.runs }, (_, index) => pathLengths.measure(settings, index + 1))
    const meanOf = (figure: 'contacted' | 'timeouts') => runs.reduce((sum, run) => sum + run[figure], 0) / runs.length
    return [
      compareWithin(`contacted nodes, ${failed} failed`, contacted, meanOf('contacted'), 0.03 * contacted),
      ...(failed < 0.2
        ? []
        : [compareWithin(`timeouts, ${failed} failed`, timeouts, meanOf('timeouts'), 0.15 * timeouts)]),
    ]
  })

const format = objectOf({
  nodes: number,
  'successor list': number,
  'by fraction of failed nodes': mapOf(objectOf({ simulated: objectOf({ contacted: number, timeouts: number }) })),
})

export const chordPathLengths = defineTopic<PathLengthCase>({
  files: /^dht\/chord\.json$/,
  parse(contents) {
    const facts = parseJson(contents.toString(), format)
    return [...facts['by fraction of failed nodes']].map(([failed, { simulated }]) => ({
      nodes: facts.nodes,
      successorCount: facts['successor list'],
      failed: Number(failed),
      ...simulated,
    }))
  },
  check: checkPathLengths,
})
