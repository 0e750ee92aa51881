// Checks that Paxos works with any number of acceptors, and that the lab's stepper resizes the cluster to match.

import { expect, test } from 'vitest'
import { settingsWith } from '../../../../src/elements/lab/session/run-settings.ts'
import { memberIds, peerId } from '../../../../src/engine/core/ids.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import { runExperiment } from '../../../../src/lab/experiment.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/paxos/lab.ts'
import { nodesNeeded } from '../../../../src/protocols/paxos/node-state.ts'
import { paxos } from '../../../../src/protocols/paxos/protocol.ts'
import { drawKeyMoment } from '../../elements/lab/diagram/draw-session.ts'

function isChosenDespite(crashCount: number, acceptorCount: number): boolean {
  const members = nodesNeeded(acceptorCount)
  const simulator = new Simulator({ protocol: paxos({ acceptorCount }), members, seed: 1 })
  simulator.runTo(10)
  const acceptors = memberIds(members).filter(id => simulator.node(id)!.role === 'acceptor')
  expect(acceptors).toHaveLength(acceptorCount)
  for (const node of acceptors.slice(0, crashCount)) simulator.injectFault({ type: 'crash', node, disk: 'synced' })
  let isChosen = false
  simulator.request(peerId('n4'), { type: 'propose', slot: 1, value: 'beach' }, ({ type }) => {
    isChosen = type === 'answered'
  })
  simulator.runTo(3_000)
  return isChosen
}

test.each([
  [2, 0],
  [3, 1],
  [4, 1],
  [5, 2],
  [7, 3],
])('%i acceptors tolerate %i crashes, and no more', (acceptorCount, tolerated) => {
  expect(isChosenDespite(tolerated, acceptorCount)).toBe(true)
  expect(isChosenDespite(tolerated + 1, acceptorCount)).toBe(false)
})

test.each(lab.variedScenarios!.flatMap(scenario => [4, 5].map(acceptorCount => ({ scenario, acceptorCount }))))(
  '$scenario keeps every property with $acceptorCount acceptors under random faults',
  ({ scenario, acceptorCount }) => {
    const size = { options: { acceptorCount }, nodeCount: nodesNeeded(acceptorCount) }
    const { properties } = runExperiment({ lab, seed: 1, scenario, ...size, faultSchedule: lab.faultSchedule! })
    expect(properties.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
  },
)

test('the properties count a majority of the actual acceptors', () => {
  const size = { options: { acceptorCount: 5 }, nodeCount: 7 }
  const ofThree = { ...lab.mutants[0]!, name: 'ofThree', decisions: { isQuorum: (votes: number) => votes >= 2 } }
  const faults = ['n3', 'n6', 'n7'].map(
    name => ({ atMs: 0, fault: { type: 'crash', node: peerId(name), disk: 'synced' } }) as const,
  )
  const { properties } = runExperiment({
    lab: { ...lab, mutants: [ofThree] },
    mutant: 'ofThree',
    seed: 1,
    faults,
    ...size,
  })
  const violated = properties.filter(({ verdict }) => verdict.type === 'violated').map(({ id }) => id)
  expect(violated).toEqual(expect.arrayContaining(['promise-quorum', 'only-chosen-learned']))
})

test('the diagram counts votes out of all acceptors', () => {
  const scenario = { ...lab.scenarios[0]!, nodeCount: 7, options: { acceptorCount: 5 } }
  const { diagram } = drawKeyMoment({ ...lab, scenarios: [scenario] }, scenario.name, 'beach-chosen', 1)
  expect(JSON.stringify(diagram)).toContain('"text":"4 of 5","detail":"chosen"')
})

test('changing the number of acceptors resizes the cluster, and keeps its learners', () => {
  const runOf = (scenario: string) => new SimulatedRun({ lab, seed: 1, scenario })
  expect(settingsWith('acceptorCount', 5, runOf('keep-the-beach'))).toEqual({ acceptorCount: 5, nodes: 7 })
  expect(settingsWith('acceptorCount', 2, runOf('keep-the-beach'))).toEqual({ acceptorCount: 2, nodes: 5 })
  expect(settingsWith('acceptorCount', 4, runOf('sixteen-days'))).toEqual({ acceptorCount: 4, nodes: 7 })
})
