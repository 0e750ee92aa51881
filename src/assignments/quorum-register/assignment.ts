// The quorum register assignment: a linearizable register with many writers, in the style of Attiya, Bar-Noy and Dolev.

import type { ObservedEvent } from '../../engine/checkers/properties/property.ts'
import { networkLatency } from '../../engine/faults/network-conditions.ts'
import { defineAssignment, type StageScenario } from '../define-assignment.ts'
import { randomValues } from '../shared/random-values.ts'
import { timeLimit } from '../shared/time-limit.ts'
import { linearizability } from './linearizability.ts'
import { progress, responseMsMax } from './progress.ts'
import { schema } from './schema.ts'
import {
  concurrentWrites,
  fixedLatencyMs,
  partitions,
  randomClients,
  readsAndWrites,
  restarts,
  unreliableNetwork,
  writeBack,
} from './scripts.ts'

const network = networkLatency(1, 30)
const unreliable = {
  everywhere: {
    ...network.everywhere,
    lossPerMille: 150,
    duplicatePerMille: 500,
    reorderPerMille: 100,
    reorderByMs: 200,
  },
}
const saveMs = [1, 3] as const
const properties = [linearizability, progress]

const responsesIn = (event: ObservedEvent<any>): number =>
  event.type === 'step' ? event.effects.filter(({ type }) => type === 'respond').length : 0

/** `operations` is the number of responses that the script waits for. */
const scripted = (operations: number, scenario: StageScenario<typeof schema>) => ({
  scenario,
  properties: [...properties, timeLimit(scenario.durationMs, operations, responsesIn)],
})

const faultsUntilMs = 4_000
const clientsUntilMs = faultsUntilMs + 1_500

export default defineAssignment({
  name: 'quorum-register',
  title: 'Quorum register',
  description: 'Build a linearizable read/write register from majority quorums, without a leader.',
  schema,
  stages: [
    {
      name: 'reads-and-writes',
      title: 'Reads and writes',
      description: 'One client writes and reads through different nodes, starting each operation as the last one ends.',
      points: 15,
      runs: 4,
      ...scripted(26, { nodeCount: 3, durationMs: 20_000, network, adaptiveScript: readsAndWrites }),
    },
    {
      name: 'concurrent-writes',
      title: 'Concurrent writes',
      description:
        'Three writes start at once, on different nodes or on the same one. Later reads must agree on the winner.',
      points: 15,
      runs: 4,
      ...scripted(56, { nodeCount: 5, durationMs: 20_000, network, adaptiveScript: concurrentWrites }),
    },
    {
      name: 'partitions',
      title: 'Partitions',
      description: 'A changing pair of nodes is cut off from the other three, and the nodes’ clocks disagree.',
      points: 15,
      runs: 4,
      ...scripted(22, { nodeCount: 5, durationMs: 20_000, network, adaptiveScript: partitions }),
    },
    {
      name: 'unreliable-network',
      title: 'Unreliable network',
      description: 'The network loses, duplicates and delays messages. At the end, a read arrives in a minority.',
      points: 15,
      runs: 4,
      ...scripted(26, { nodeCount: 5, durationMs: 30_000, network: unreliable, adaptiveScript: unreliableNetwork }),
    },
    {
      name: 'write-back',
      title: 'Write-back',
      description:
        'A partition interrupts a write. One read finds the new value, and the next read uses another quorum.',
      points: 20,
      runs: 2,
      ...scripted(16, {
        nodeCount: 5,
        durationMs: 20_000,
        network: networkLatency(fixedLatencyMs, fixedLatencyMs),
        adaptiveScript: writeBack,
      }),
    },
    {
      name: 'restarts',
      title: 'Crashes and restarts',
      description: 'All nodes crash right after a write, and a different majority restarts.',
      points: 10,
      runs: 2,
      ...scripted(12, { nodeCount: 5, durationMs: 20_000, network, saveMs, adaptiveScript: restarts }),
    },
    {
      name: 'random-faults',
      title: 'Random faults',
      description: 'Three clients read and write while random faults strike for 4 seconds. Then a majority recovers.',
      points: 10,
      runs: 6,
      scenario: seed => ({
        nodeCount: 5,
        durationMs: clientsUntilMs + responseMsMax + 500,
        network,
        workload: randomClients(clientsUntilMs, randomValues(seed)),
      }),
      faultSchedule: {
        everyMs: [20, 200],
        untilMs: faultsUntilMs,
        weights: {
          partition: 6,
          cut: 2,
          heal: 8,
          loss: 2,
          delay: 1,
          duplicate: 2,
          reorder: 2,
          crash: 6,
          restart: 12,
          pause: 2,
          resume: 4,
          skew: 1,
        },
        crashWhileSavingPerMille: 10,
        saveMs,
        downMax: 3,
      },
      properties,
    },
  ],
})
