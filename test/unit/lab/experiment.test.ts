// Checks that an experiment determines its run. The tests use ping, with one field of the experiment changed at a time.

import { describe, expect, test } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { type StepFunction, step } from '../../../src/engine/core/step.ts'
import { defaultFaultSchedule } from '../../../src/engine/faults/fault-schedule.ts'
import type { TraceEvent } from '../../../src/engine/trace/event.ts'
import { baseScenarioOf, NotInLab, worstFaultScheduleOf } from '../../../src/lab/define-lab.ts'
import { type Experiment, prepareExperiment, runExperiment, withListedFaults } from '../../../src/lab/experiment.ts'
import { SimulatedRun } from '../../../src/lab/simulated-run.ts'
import { traceHeaderOf } from '../../../src/lab/trace-header-from-experiment.ts'
import ping from '../../../src/protocols/ping/lab.ts'
import raft from '../../../src/protocols/raft/lab.ts'
import { readsAs } from '../../support/reads-as.ts'

const base: Experiment = { lab: ping, seed: 1 }

describe('an experiment', () => {
  test('is reproducible, and changes if any field changes', () => {
    const others: readonly Partial<Experiment>[] = [
      {},
      { seed: 2 },
      { scenario: 'closed-lid' },
      { mutant: 'neverSuspects', scenario: 'closed-lid' },
      { nodeCount: 4 },
      { durationMs: 1_000 },
      { options: { intervalMs: 100 } },
      { faultSchedule: defaultFaultSchedule },
      { faults: [{ atMs: 700, fault: { type: 'crash', node: peerId('n1'), disk: 'lost' } }] },
      { saveMs: [1, 9] },
    ]
    const digests = others.map(other => runExperiment({ ...base, ...other }).digest)
    expect(new Set(digests).size).toBe(others.length)
    expect(others.map(other => runExperiment({ ...base, ...other }).digest)).toEqual(digests)
  })

  test('tells clients the scenario’s end time, including recovery, regardless of its own duration', () => {
    const endOf = (change: Partial<Experiment>) => prepareExperiment({ ...base, ...change }).simulator.endMs
    expect([endOf({}), endOf({ durationMs: 1_000 })]).toEqual([12_000, 12_000])
    expect(endOf({ faultSchedule: defaultFaultSchedule })).toBe(13_000)
  })

  test('includes recovery time after random faults, as the player does', () => {
    const experiment = { ...base, faultSchedule: defaultFaultSchedule }
    const report = runExperiment(experiment)
    expect(report.counts.simulatedMs).toBe(13_000)
    expect(new SimulatedRun(experiment).endMs).toBe(13_000)
    expect(traceHeaderOf(experiment).durationMs).toBe(13_000)
    expect(runExperiment(withListedFaults(experiment, report)).digest).toBe(report.digest)
  })

  test('uses the first scenario by default', () => {
    expect(runExperiment(base).digest).toBe(runExperiment({ ...base, scenario: 'calm' }).digest)
    expect(prepareExperiment(base).scenario.name).toBe('calm')
  })

  test('prefers its own options to the mutant’s, and the mutant’s to the scenario’s', () => {
    const seen: unknown[] = []
    const note = (options: object) => {
      seen.push(options)
      return ping.protocol(options)
    }
    const lab = {
      ...ping,
      protocol: note,
      scenarios: [{ ...baseScenarioOf(ping), options: { intervalMs: 1, timeoutMs: 1 } }],
      mutants: [{ name: 'slow', description: '', breaks: 'fresh-responses', options: { timeoutMs: 2 } }],
    }
    prepareExperiment({ lab, seed: 1, mutant: 'slow', options: { intervalMs: 3 } })
    expect(seen).toEqual([{ intervalMs: 3, timeoutMs: 2 }])
  })

  test.each<[Partial<Experiment>, string]>([
    [{ scenario: 'party' }, "scenario: expected one of calm, closed-lid, one-way, slow-answers, got 'party'"],
    [{ mutant: 'perfect' }, "mutant: expected one of takesOldAnswers, forgetsItsRound, neverSuspects, got 'perfect'"],
  ])('reports an unknown scenario or mutant: %o', (other, problem) => {
    expect(() => runExperiment({ ...base, ...other })).toThrow(new NotInLab(problem))
  })
})

describe('a report', () => {
  test('counts events, steps, messages, faults and operations', () => {
    const heard: TraceEvent[] = []
    const { counts } = runExperiment({ ...base, scenario: 'one-way', onTraceEvent: event => heard.push(event) })
    const kinds = (kind: string) => heard.filter(event => event.type === kind).length
    expect(counts).toMatchObject({
      events: heard.length,
      steps: kinds('step'),
      messagesLost: kinds('lost'),
      faults: 2,
      operations: 0,
    })
    expect(counts.messages).toBeGreaterThan(0)
  })

  test('detects a liveness violation in a cluster that goes idle after starting', () => {
    const stepWithoutTimers: StepFunction = (protocol, node, input, context) => {
      const next = step(protocol, node, input, context)
      context.effects = context.effects.filter(({ type }) => type !== 'set')
      return next
    }
    const stopped = { lab: raft, seed: 1, scenario: 'split-vote', durationMs: 20_000, step: stepWithoutTimers }
    const { properties, counts } = runExperiment(stopped)
    expect(counts.simulatedMs).toBe(20_000)
    expect(properties.find(({ id }) => id === 'progress')!.verdict).toMatchObject({
      type: 'violated',
      explanation: readsAs(/there is no leader/),
    })
  })

  test('lists random faults that reproduce the run without its fault schedule', () => {
    const stormy = runExperiment({ ...base, faultSchedule: defaultFaultSchedule, durationMs: 9_000 })
    expect(stormy.faults.length).toBeGreaterThan(10)
    const { saveMs } = defaultFaultSchedule
    const scripted = runExperiment({ ...base, faults: stormy.faults, saveMs, durationMs: 9_000 })
    expect(scripted).toEqual(stormy)
  })

  test('ends at the first violation if the run stops there', () => {
    const violated = { ...base, mutant: 'takesOldAnswers', scenario: 'slow-answers' }
    const [whole, stopped] = [runExperiment(violated), runExperiment({ ...violated, stopsAtFirstViolation: true })]
    const verdict = (report: typeof whole) => report.properties.find(({ id }) => id === 'fresh-responses')!.verdict
    expect(verdict(stopped)).toEqual(verdict(whole))
    expect(stopped.counts.events).toBe((verdict(stopped) as { at: number }).at + 1)
    expect(stopped.counts.events).toBeLessThan(whole.counts.events)
  })
})

describe('the fault schedule of a lab', () => {
  test('is the default schedule unless the lab declares another', () => {
    const { faultSchedule, ...lab } = ping
    expect(worstFaultScheduleOf(ping)).toBe(faultSchedule)
    expect(worstFaultScheduleOf(lab)).toBe(defaultFaultSchedule)
  })
})
