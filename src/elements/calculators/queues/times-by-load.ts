// Measures response time at increasing loads with a time-sliced queueing simulation.

import { type ChooseServer, QueueSimulation } from '../../../algorithms/load-balancing/queue-simulation.ts'

export const serverCount = 500
const eventsPerSlice = 20_000
/** Server utilization in percent. At 95%, a request sent to a random server takes 20 times its service time. */
const loads = [50, 60, 70, 80, 85, 90, 93, 95] as const

/** The response time, from arrival to completion, is in multiples of the mean service time. */
export type TimeAtLoad = readonly [loadPercent: number, time: number]

/** Yields a result for each load, and null after every slice in between. */
export function* measureTimesByLoad(choose: ChooseServer): Generator<TimeAtLoad | null, void> {
  const simulation = new QueueSimulation(serverCount, choose)
  for (const percent of loads) {
    const load = percent / 100
    // Busier queues take longer to reach a steady state, so they need a longer warm-up.
    const sliceCount = Math.ceil((100 + 4 / (1 - load) ** 2) * ((2 * serverCount) / eventsPerSlice))
    for (let slice = 0; slice < sliceCount; slice++) {
      simulation.run(load, eventsPerSlice)
      yield null
    }
    let sum = 0
    for (let slice = 0; slice < sliceCount; slice++) {
      sum += simulation.run(load, eventsPerSlice).time
      yield null
    }
    yield [percent, sum / sliceCount]
  }
}
