// Compares the time series for ping and Raft with counts taken from their histories.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import type { Experiment } from '../../../../src/lab/experiment.ts'
import {
  computeTimeSeries,
  type MetricsTimeSeries,
  measuredNodesMax,
  numericFieldsMax,
  numericFieldsOf,
  timeBucketsMax,
} from '../../../../src/lab/interactive/metrics-time-series.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import ping from '../../../../src/protocols/ping/lab.ts'
import raft from '../../../../src/protocols/raft/lab.ts'

function played(experiment: Partial<Experiment>, durationMs: number): LabSession {
  const session = new LabSession(new SimulatedRun({ lab: ping, seed: 2, ...experiment }))
  session.play(durationMs)
  return session
}

function measured(session: LabSession, number: string | null = null): MetricsTimeSeries {
  const stretches = computeTimeSeries(session, number)
  for (;;) {
    const stretch = stretches.next()
    if (stretch.done === true) return stretch.value
  }
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0)

describe('the time series', () => {
  test('counts every message once, in the bucket in which it was sent', () => {
    const session = played({}, 3_000)
    const { messagesSent, bucketEndsMs } = measured(session)
    expect(sum(messagesSent)).toBe(session.history.messages.length)
    messagesSent.forEach((count, span) => {
      const [from, to] = [bucketEndsMs[span - 1] ?? 0, bucketEndsMs[span]!]
      const inside = session.history.messages.filter(({ sentAtMs }) => sentAtMs >= from && sentAtMs < to)
      if (span < timeBucketsMax - 1) expect(count).toBe(inside.length)
    })
  })

  test('ends at the current position, even if the run is longer', () => {
    const session = played({}, 3_000)
    session.goToTime(1_000)
    const { messagesSent, bucketEndsMs, messagesInFlight } = measured(session)
    expect(bucketEndsMs.at(-1)).toBeCloseTo(1_000)
    expect(sum(messagesSent)).toBe(
      session.history.messages.filter(({ sentIndex }) => sentIndex < session.position).length,
    )
    expect(messagesInFlight.at(-1)).toBe(session.history.messagesInFlightAt(session.position).length)
  })

  test('counts losses, and bytes as encoded on the wire', () => {
    const session = played({}, 500)
    session.perform({ type: 'fault', fault: { type: 'loss', perMille: 1_000, from: null, to: null } })
    session.play(2_000)
    const { messagesLost, bytesSent, messagesSent } = measured(session)
    expect(sum(messagesLost)).toBe(session.history.events.filter(({ type }) => type === 'lost').length)
    expect(sum(messagesLost)).toBeGreaterThan(0)
    bytesSent.forEach((count, span) => void expect(count >= messagesSent[span]!).toBe(true))
  })
})

describe('numeric state fields', () => {
  test('include nested fields and the sizes of collections', () => {
    const node = {
      term: 3,
      role: { type: 'leader', since: 9 },
      log: { entries: [1, 2], at: { deep: 1 } },
      seen: new Set([1]),
    }
    expect([...numericFieldsOf(node)]).toEqual([
      ['term', 3],
      ['role.since', 9],
      ['log.entries: count', 2],
      ['seen: count', 1],
    ])
    expect(
      numericFieldsOf(Object.fromEntries(Array.from({ length: 99 }, (_, index) => [`n${index}`, index]))).size,
    ).toBe(numericFieldsMax)
    for (const nothing of [undefined, null, 'text', 7n, [1, 2]]) expect(numericFieldsOf(nothing).size).toBe(0)
  })

  test('are sampled at the end of each bucket, and null while the node is down', () => {
    const session = played({ lab: raft }, 1_500)
    session.perform({ type: 'fault', fault: { type: 'crash', node: session.members[1]!, disk: 'synced' } })
    session.play(1_500)
    const { fieldValues, bucketEndsMs } = measured(session, 'term')
    expect([...fieldValues.keys()]).toEqual(session.members)
    for (const [peer, values] of fieldValues)
      for (const span of [0, 20, 39, 60, timeBucketsMax - 1]) {
        const node = session.history.nodeAt(peer, session.history.positionAt(bucketEndsMs[span]!)).node
        expect(values[span]).toBe(node?.term ?? null)
      }
    expect(fieldValues.get(session.members[1]!)!.at(-1)).toBeNull()
  })

  test('are sampled for a limited number of nodes', () => {
    expect(
      measured(played({ nodeCount: measuredNodesMax + 5, isWithoutClients: true }, 1), 'sequenceNumber').fieldValues
        .size,
    ).toBe(measuredNodesMax)
  })
})
