// Checks the balances that clients see in each scenario, and that a commit survives a crash of any node at any time.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { memberIds, peerId } from '../../../../src/engine/core/ids.ts'
import { type Experiment, runExperiment } from '../../../../src/lab/experiment.ts'
import lab from '../../../../src/protocols/distributed-transactions/lab.ts'
import { drawKeyMoment } from '../../elements/lab/diagram/draw-session.ts'

/** Returns each client's responses, when it got the first one, and the violated properties. */
function run(scenario: string, changes: Partial<Experiment> = {}) {
  const responses: Record<string, unknown[]> = {}
  const answeredAtMs: Record<string, number> = {}
  const { properties } = runExperiment({
    lab,
    seed: 1,
    scenario,
    ...changes,
    onTraceEvent(event) {
      if (event.type !== 'step') return
      for (const effect of event.effects) {
        if (effect.type !== 'respond') continue
        responses[event.node] = [...(responses[event.node] ?? []), effect.response]
        answeredAtMs[event.node] ??= event.atMs
      }
    },
  })
  const violated = properties.filter(({ verdict }) => verdict.type === 'violated').map(({ id }) => id)
  return { responses, answeredAtMs, violated }
}

const committed = (x: number, y: number) => [{ x, y, isDeclined: false }]
const declined = (x: number, y: number) => [{ x, y, isDeclined: true }]
const crash = (atMs: number, node: string) =>
  ({ atMs, fault: { type: 'crash', node: peerId(node), disk: 'synced' } }) as const

test.each([
  ['transfer', { n1: committed(40, 60), n2: committed(50, 50) }, []],
  ['leader-crash', { n1: committed(40, 60) }, []],
  ['write-skew', { n1: committed(-30, 50), n2: committed(50, -30) }, ['serializability']],
  ['deadlock', {}, ['termination']],
  ['wound-wait', { n1: committed(-30, 50), n2: declined(-30, 50) }, []],
  ['no-commit-wait', { n1: committed(40, 60), n2: committed(50, 50) }, ['external-consistency']],
  ['commit-wait', { n1: committed(40, 60), n2: committed(40, 60) }, []],
])('%s ends as its captions say', (scenario, responses, violated) => {
  const result = run(scenario)
  expect([result.responses, result.violated]).toEqual([responses, violated])
})

test.each([
  ['write-skew', 'serializability'],
  ['deadlock', 'termination'],
  ['no-commit-wait', 'external-consistency'],
])('the offered fix repairs %s', (scenario, property) => {
  const { options = {} } = lab.fixes!.find(fix => fix.property === property)!
  expect(run(scenario, { options }).violated).toEqual([])
})

describe('commit wait', () => {
  test.each([
    ['waiting', ['earliest', 'commit', 'latest']],
    ['wait-over', ['commit', 'earliest', 'latest']],
  ])('the diagram at %s orders the timestamp and the clock interval as %j', (moment, order) => {
    const { diagram } = drawKeyMoment(lab, 'commit-wait', moment, 1)
    expect(JSON.stringify(diagram).match(/(?<="detail":")(earliest|commit|latest)(?=")/g)).toEqual(order)
  })

  test('does not help if the clocks are off by more than ε', () => {
    expect(run('commit-wait', { options: { uncertaintyMs: 10 } }).violated).toEqual(['external-consistency'])
  })

  test('lasts 2ε', () => {
    const [short, long] = [100, 250].map(uncertaintyMs => run('commit-wait', { options: { uncertaintyMs } }))
    // Each run has its own message delays, which vary by 2 ms per hop.
    expect(Math.abs(long!.answeredAtMs.n1! - short!.answeredAtMs.n1! - 2 * 150)).toBeLessThan(10)
  })
})

describe('a crash during the transfer', () => {
  const crashTimesMs = Array.from({ length: 12 }, (_, index) => 210 + 30 * index)
  const durationMs = 4_000

  test.each(['n3', 'n6'])('delays it but applies it exactly once if leader %s crashes', leader => {
    for (const atMs of crashTimesMs) {
      const { responses, violated } = run('commit-wait', { durationMs, faults: [crash(atMs, leader)] })
      expect([responses, violated], `at ${atMs} ms`).toEqual([{ n1: committed(40, 60), n2: committed(40, 60) }, []])
    }
  })

  test('leaves no lock behind if the client crashes', () => {
    for (const atMs of crashTimesMs)
      expect(run('transfer', { durationMs, faults: [crash(atMs, 'n1')] }).violated, `at ${atMs} ms`).toEqual([])
  })

  test('loses nothing if all replicas crash and restart', () => {
    const faults = memberIds(8)
      .slice(2)
      .flatMap(node => [crash(450, node), { atMs: 600, fault: { type: 'restart', node } } as const])
    const { responses, violated } = run('commit-wait', { durationMs, faults })
    expect([responses, violated]).toEqual([{ n1: committed(40, 60), n2: committed(40, 60) }, []])
  })

  test('blocks it if a shard loses its majority', () => {
    const { responses, violated } = run('commit-wait', { durationMs, faults: [crash(300, 'n6'), crash(300, 'n7')] })
    expect([responses, violated]).toEqual([{}, []])
  })
})
