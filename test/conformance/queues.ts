// Checks queues against the formulas for a shared queue, for joining the shortest of several queues, and for balls into
// bins.

import {
  type ChooseServer,
  type QueueMeans,
  QueueSimulation,
} from '../../src/algorithms/load-balancing/queue-simulation.ts'
import { anyServer, freeServer, nextInTurn, shorterOfTwo } from '../../src/algorithms/load-balancing/strategies.ts'
import { SeededRandom } from '../../src/engine/core/seeded-random.ts'
import { listOf, mapOf, number, objectOf, parseJson, text } from './format.ts'
import { compare, compareWithin, defineTopic } from './topic.ts'

const turnsFile = objectOf({
  cases: listOf(
    objectOf({ weights: mapOf(number), picked: listOf(text), 'current after each pick': listOf(listOf(number)) }),
  ),
})

interface TurnsCase {
  readonly weights: ReadonlyMap<string, number>
  readonly picked: readonly string[]
  readonly credits: readonly (readonly number[])[]
}

export const weightedTurns = defineTopic<TurnsCase>({
  files: /^load-balancing\/smooth-weighted-round-robin\.json$/,
  parse: contents =>
    parseJson(contents.toString(), turnsFile).cases.map(({ 'current after each pick': credits, ...item }) => ({
      ...item,
      credits,
    })),
  check: cases =>
    cases.map(({ weights, ...expected }) =>
      compare([...weights].map(([server, weight]) => `${server}: ${weight}`).join(', '), expected, () => {
        const servers = [...weights.keys()]
        const [picked, credits] = [[] as string[], [servers.map(() => 0)] as (readonly number[])[]]
        for (const _ of expected.picked) {
          const next = nextInTurn(credits.at(-1)!, [...weights.values()])
          picked.push(servers[next.server]!)
          credits.push(next.credits)
        }
        return { picked, credits: credits.slice(1) }
      }),
    ),
})

const queuesFile = objectOf({
  'one queue, c servers': mapOf(objectOf({ 'P(wait)': number, 'mean wait': number, 'mean number in system': number })),
  'mean time in system with d choices': mapOf(mapOf(number)),
  'fraction of bins with at least 1, 2, 3, 4 balls': mapOf(listOf(number)),
})

interface QueueCase {
  readonly name: string
  readonly expected: number
  readonly tolerance: number
  readonly measure: () => number
}

const byChoices: Readonly<Record<string, ChooseServer>> = { 1: anyServer, 2: shorterOfTwo }

export const queues = defineTopic<QueueCase>({
  files: /^load-balancing\/queues\.json$/,
  parse(contents) {
    const file = parseJson(contents.toString(), queuesFile)
    const shared = [...file['one queue, c servers']].flatMap(([name, expected]) => {
      const [, servers, load] = /^c = (\d+), load ([\d.]+)$/.exec(name) ?? []
      const measured = once(() => simulateQueues(Number(servers), Number(load), freeServer))
      const within = (name: string, expected: number, measure: () => number) =>
        ({ name, expected, tolerance: 0.03 * expected, measure }) as const
      return [
        within(`${name}: P(wait)`, expected['P(wait)'], () => measured().waitingShare),
        within(`${name}: mean wait`, expected['mean wait'], () => measured().wait),
        within(`${name}: mean number`, expected['mean number in system'], () => measured().number),
      ]
    })
    const chosen = [...file['mean time in system with d choices']].flatMap(([name, byCount]) => {
      const load = Number(/^load ([\d.]+)$/.exec(name)?.[1])
      return [...byCount].map(([choices, expected]) => ({
        name: `${name}, ${choices} choices`,
        expected,
        tolerance: (load < 0.95 ? 0.03 : 0.05) * expected,
        measure: () => simulateQueues(500, load, byChoices[choices]!).time,
      }))
    })
    const bins = [...file['fraction of bins with at least 1, 2, 3, 4 balls']].flatMap(([choices, fractions]) => {
      const measured = once(() => throwBalls(100_000, byChoices[choices]!))
      return fractions.map((expected, index) => ({
        name: `${choices} choices, bins with ${index + 1} balls`,
        expected,
        tolerance: 0.005,
        measure: () => measured().filter(balls => balls > index).length / measured().length,
      }))
    })
    return [...shared, ...chosen, ...bins]
  },
  check: cases =>
    cases.map(({ name, expected, tolerance, measure }) => compareWithin(name, expected, measure(), tolerance)),
})

function once<T>(compute: () => T): () => T {
  let result: { readonly value: T } | null = null
  return () => (result ??= { value: compute() }).value
}

function simulateQueues(servers: number, load: number, choose: ChooseServer): QueueMeans {
  const simulation = new QueueSimulation(servers, choose)
  simulation.run(load, servers * 2_000)
  return simulation.run(load, Math.min(10_000_000, 3_000_000 + 60_000 / (1 - load) ** 2)) // a busy queue forgets slowly
}

function throwBalls(count: number, choose: ChooseServer): readonly number[] {
  const random = new SeededRandom(1)
  const bins = Array<number>(count).fill(0)
  for (let ball = 0; ball < count; ball++) bins[choose(bins, random)!]!++
  return bins
}
