// How long requests take at busier and busier servers, by a simulation in short slices.

import { type ChooseServer, QueueSimulation } from '../../algorithms/load-balancing/queue-simulation.ts'

export const serverCount = 500
const eventsPerSlice = 20_000
/** In percent of the time. At the last one a request takes 20 times as long as its service, if its server is any of them. */
const loads = [50, 60, 70, 80, 85, 90, 93, 95] as const

/** The time from the arrival until the end of the service, in units of the mean service time. */
export type TimeAtLoad = readonly [loadPercent: number, time: number]

/** Null after each slice in which it has not come to the next load. */
export function* measureTimesByLoad(choose: ChooseServer): Generator<TimeAtLoad | null, void> {
  const simulation = new QueueSimulation(serverCount, choose)
  for (const percent of loads) {
    const load = percent / 100
    // The busier a queue is, the longer it takes to forget how long it was.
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
