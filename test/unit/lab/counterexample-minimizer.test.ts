// Checks that a failing run with random faults is reduced to a few events that break the same property. The tests use
// mutants, mostly of ping.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { defaultFaultSchedule } from '../../../src/engine/faults/fault-schedule.ts'
import { minimizeList } from '../../../src/engine/simulator/delta-debugging.ts'
import type { TimedManualAction } from '../../../src/engine/trace/manual-actions.ts'
import { minimizeCounterexample, NotViolated } from '../../../src/lab/counterexample-minimizer.ts'
import { type Experiment, prepareExperiment, runExperiment } from '../../../src/lab/experiment.ts'
import masterWorker from '../../../src/protocols/master-worker/lab.ts'
import lab from '../../../src/protocols/ping/lab.ts'

const stormy: Experiment = { lab, seed: 8, faultSchedule: defaultFaultSchedule, durationMs: 13_000 }
const failing: Experiment = { ...stormy, mutant: 'takesOldAnswers' }
const never = () => false

test.each(lab.scenarios.map(({ name }) => name))(
  'replaying the random faults in %s from a list reproduces the run',
  scenario => {
    for (let seed = 1; seed <= 5; seed++) {
      const { digest, faults } = runExperiment({ ...stormy, scenario, seed })
      expect(
        runExperiment({ ...stormy, scenario, seed, faultSchedule: null, saveMs: defaultFaultSchedule.saveMs, faults })
          .digest,
      ).toBe(digest)
    }
  },
)

describe('minimizing a ping mutant’s fault schedule', () => {
  test.each([
    ['takesOldAnswers', 'fresh-responses', ['pause', 'resume']],
    ['forgetsItsRound', 'unique-rounds', ['crash', 'restart']],
  ])('%s violates %s with two of 37 faults, two nodes and a tenth of the events', (mutant, property, kinds) => {
    const before = runExperiment({ ...stormy, mutant })
    const { experiment, report } = minimizeCounterexample({ ...stormy, mutant }, property)
    expect(before.counts.faults).toBe(37)
    expect(experiment).toMatchObject({ faultSchedule: null, nodeCount: 2, mutant })
    expect(experiment.faults!.map(({ fault }) => fault.type)).toEqual(kinds)
    expect(report!.counts.events).toBeLessThan(before.counts.events / 5)
    expect(report!.properties.find(({ id }) => id === property)!.verdict.type).toBe('violated')
  })

  test('both the result and the search are reproducible', () => {
    const { experiment, report, runs } = minimizeCounterexample(failing, 'fresh-responses')
    expect(runExperiment(experiment)).toEqual(report)
    expect(minimizeCounterexample(failing, 'fresh-responses')).toEqual({ experiment, report, runs })
  })

  test('a liveness property keeps the whole duration', () => {
    const { experiment } = minimizeCounterexample(
      { ...stormy, seed: 23, mutant: 'neverSuspects' },
      'eventually-perfect',
    )
    expect(experiment).toMatchObject({ durationMs: 13_000, faults: [{ fault: { type: 'crash' } }] })
  })

  test('an aborted search returns its best result', () => {
    const { experiment, report, runs } = minimizeCounterexample(failing, 'fresh-responses', { isCancelled: () => true })
    expect({ experiment, report, runs }).toEqual({ experiment: failing, report: null, runs: 0 })
  })

  test.each([300, 1_000, 1_700, 2_200])('a search stops mid-run to meet a time limit of %i ms', limitMs => {
    let nowMs = 0
    // Each event takes a millisecond, by this clock.
    const slow: Experiment = { ...failing, onTraceEvent: () => void nowMs++ }
    const { experiment, runs } = minimizeCounterexample(slow, 'fresh-responses', {
      isCancelled: () => nowMs >= limitMs,
    })
    expect(nowMs).toBe(limitMs)
    expect(runs).toBeGreaterThan(0)
    expect(runExperiment(experiment).properties.find(({ id }) => id === 'fresh-responses')!.verdict.type).toBe(
      'violated',
    )
  })

  test('progress is reported after each run', () => {
    const told: number[] = []
    const { runs, experiment } = minimizeCounterexample(failing, 'fresh-responses', {
      onProgress: ({ faults }) => told.push(faults),
    })
    expect(told.length).toBeLessThan(runs)
    expect([told[0], told.at(-1)]).toEqual([37, experiment.faults!.length])
  })
})

test('keeps the final repair for a liveness property, so the property holds without the bug', () => {
  const faultSchedule = { ...defaultFaultSchedule, weights: { delay: 1 }, untilMs: 1_000 }
  const correct: Experiment = { lab: masterWorker, seed: 5, faultSchedule }
  const { experiment } = minimizeCounterexample({ ...correct, mutant: 'deliversOnce' }, 'workers-progress')
  expect(experiment.faults!.map(({ fault }) => fault.type)).toEqual(['delay', 'heal'])
  const { mutant: _, ...withoutMutant } = experiment
  expect(runExperiment(withoutMutant).properties.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
})

test('removes unneeded members even when a joining node is needed', () => {
  const node = peerId('n9')
  const faults: Experiment['faults'] = [
    { atMs: 1, fault: { type: 'join', node } },
    { atMs: 4_884, fault: { type: 'pause', node } },
    { atMs: 5_590, fault: { type: 'resume', node } },
  ]
  const { experiment } = minimizeCounterexample({ lab, seed: 3, mutant: 'takesOldAnswers', faults }, 'fresh-responses')
  expect(experiment).toMatchObject({ nodeCount: 2, faults })
})

test('only the manual actions that violate the property remain', () => {
  const { experiment } = minimizeCounterexample(failing, 'fresh-responses')
  const steered = { ...experiment, faults: [], manualActions: byHand(experiment) }
  expect(runExperiment(steered).faults).toEqual([])
  expect(steered.manualActions.length).toBeGreaterThan(10)
  const smallest = minimizeCounterexample(steered, 'fresh-responses').experiment
  expect(
    smallest.manualActions!.map(({ action }) => (action.type === 'fault' ? action.fault.type : action.type)),
  ).toEqual(['pause', 'resume'])
  expect(smallest.faults).toEqual([])
})

/** The faults of an experiment as manual actions, with a request every 100 ms. */
function byHand(experiment: Experiment): readonly TimedManualAction[] {
  const { simulator } = prepareExperiment({ ...experiment, faults: [] })
  const manualActions: TimedManualAction[] = []
  const act = (atMs: number, act: TimedManualAction['action']) => {
    simulator.runTo(atMs)
    manualActions.push({ afterEventCount: simulator.eventCount, atMs, action: act })
    expect(simulator.perform(act)).toBe(true)
  }
  const asks = Array.from({ length: Math.floor(experiment.durationMs! / 100) }, (_, number) => ({
    atMs: 100 * number + 50,
    fault: null,
  }))
  const moments = [...asks, ...experiment.faults!].sort((left, right) => left.atMs - right.atMs)
  for (const { atMs, fault } of moments) {
    if (fault === null) act(atMs, { type: 'request', node: peerId('n1'), request: { type: 'getAlivePeers' } })
    else act(atMs, { type: 'fault', fault })
  }
  return manualActions
}

test('a property that holds cannot be minimized', () => {
  expect(() => minimizeCounterexample(stormy, 'fresh-responses')).toThrow(NotViolated)
})

describe('list minimization', () => {
  const needs =
    (...items: readonly number[]) =>
    (rest: readonly number[]) =>
      items.every(item => rest.includes(item))
  const hundred = Array.from({ length: 100 }, (_, index) => index)

  test('removes unneeded items at any position', () => {
    expect(minimizeList(hundred, needs(0, 50, 99), never)).toEqual([0, 50, 99])
    expect(minimizeList(hundred, () => true, never)).toEqual([])
  })

  test('removes items that become unneeded once a later one is removed', () => {
    const fourHoldsNine = (rest: readonly number[]) => rest.includes(3) && (!rest.includes(9) || rest.includes(4))
    expect(minimizeList([4, 3, 9], fourHoldsNine, never)).toEqual([3])
  })

  test('returns the list unchanged if aborted', () => {
    expect(
      minimizeList(
        hundred,
        () => true,
        () => true,
      ),
    ).toEqual(hundred)
  })
})
