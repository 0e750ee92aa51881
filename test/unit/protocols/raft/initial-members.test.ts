// Checks that servers that join with an empty disk cannot vote until the cluster adds them.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import type { Experiment } from '../../../../src/lab/experiment.ts'
import { RecordedRun } from '../../../../src/lab/recorded-run.ts'
import type { RaftNode } from '../../../../src/protocols/raft/figure-2.ts'
import lab from '../../../../src/protocols/raft/lab.ts'
import { recordExperiment } from '../../engine/trace/record-trace.ts'
import { n1, n2, n3 } from './node-harness.ts'

const newcomers = ['n4', 'n5', 'n6', 'n7'].map(peerId)
const joins = newcomers.map(node => ({ atMs: 900, fault: { type: 'join', node } }) as const)

test('[leader-completeness] [state-machine-safety] four new servers cannot elect a rival leader to a cluster of three', () => {
  const experiment: Experiment = { lab, seed: 1, scenario: 'laggard', faults: joins }
  const { report, trace } = recordExperiment(experiment)
  expect(report.properties.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
  expect(new RecordedRun(lab, trace).divergence).toBeNull()
})

test('the initial voters default to the cluster’s initial members', () => {
  const simulator = new Simulator<any, RaftNode>({ protocol: lab.protocol({}), members: 3, seed: 1, script: joins })
  simulator.runTo(1_000)
  for (const newcomer of newcomers) expect(simulator.node(newcomer)!.configuration.incoming).toEqual([n1, n2, n3])
})

test('servers with preloaded logs use the configured initial voters', () => {
  const disk = { term: 1, log: [1] }
  const protocol = lab.protocol({ initialLogs: [disk, disk, disk], initialVoters: [n1, n2] })
  const simulator = new Simulator<any, RaftNode>({ protocol, members: 3, seed: 1 })
  simulator.runTo(1)
  for (const server of [n1, n2, n3]) expect(simulator.node(server)!.configuration.incoming).toEqual([n1, n2])
})

test('each of ten servers starts with its own log', () => {
  const terms = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]
  const protocol = lab.protocol({ initialLogs: terms.map(term => ({ term, log: [term] })) })
  const simulator = new Simulator<any, RaftNode>({ protocol, members: terms.length, seed: 1 })
  simulator.runTo(0)
  expect(terms.map(term => simulator.node(peerId(`n${term}`))!.term)).toEqual(terms)
})
