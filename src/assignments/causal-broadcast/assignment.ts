// Causal broadcast: no node delivers a value before the values that it may depend on.

import { text } from '../../engine/core/schema.ts'
import type { TimedFault } from '../../engine/faults/fault.ts'
import { networkLatency } from '../../engine/faults/network-conditions.ts'
import { defineAssignment } from '../define-assignment.ts'
import { availability } from '../shared/availability.ts'
import { type BroadcastSchema, broadcastSchema, deliveryWithin, integrity } from '../shared/broadcast-properties.ts'
import { crash, heal, partition, unreliableNetwork } from '../shared/fault-scripts.ts'
import { randomValues } from '../shared/random-values.ts'
import { requestStream } from '../shared/request-stream.ts'
import { causalOrder, fifoOrder, localDelivery, smallMessages } from './properties.ts'

/** When the requests and the faults stop. */
const busyMs = 3_000
const latencyMs = 3_000

const scenario = (faults: readonly TimedFault[]) => (seed: number) => {
  const values = randomValues(seed)
  return {
    nodeCount: 4,
    durationMs: busyMs + latencyMs,
    network: networkLatency(5, 150),
    script: faults.length === 0 ? [] : [...faults, heal(busyMs)],
    workload: requestStream<BroadcastSchema<string>>(50, [10, 60], index => ({
      type: 'broadcast',
      value: `post ${values[index]}`,
    })),
  }
}

const unordered = [availability, localDelivery, integrity, smallMessages, deliveryWithin(latencyMs)]
const ordered = [fifoOrder, causalOrder, ...unordered]

export default defineAssignment({
  name: 'causal-broadcast',
  title: 'Causal broadcast',
  description: 'Build a group chat in which no node ever sees a reply before the message that it answers.',
  schema: broadcastSchema(text),
  eventTexts: { deliver: '{node} delivers {value}.' },
  stages: [
    {
      name: 'any-order',
      title: 'Any order',
      description: 'Four nodes broadcast 50 values. Every message arrives, and nodes may deliver in any order.',
      points: 10,
      runs: 2,
      scenario: scenario([]),
      properties: unordered,
    },
    {
      name: 'fifo-order',
      title: 'FIFO order',
      description: 'Messages overtake each other, but the values from each origin must be delivered in order.',
      points: 20,
      runs: 3,
      scenario: scenario([]),
      properties: [fifoOrder, ...unordered],
    },
    {
      name: 'causal-order',
      title: 'Causal order',
      description: 'A value must also wait for the values that its origin had delivered from other nodes.',
      points: 30,
      runs: 4,
      scenario: scenario([]),
      properties: ordered,
    },
    {
      name: 'unreliable-network',
      title: 'Unreliable network',
      description: 'Messages are lost, duplicated and reordered for 3 s.',
      points: 20,
      runs: 3,
      scenario: scenario(unreliableNetwork(0)),
      properties: ordered,
    },
    {
      name: 'partition-and-crash',
      title: 'Partition and crash',
      description: 'The network is partitioned for 3 s. Meanwhile n1 crashes permanently, having reached only n2.',
      points: 20,
      runs: 3,
      scenario: scenario([partition(0, ['n1', 'n2'], ['n3', 'n4']), crash(1_200, 'n1')]),
      properties: ordered,
    },
  ],
})
