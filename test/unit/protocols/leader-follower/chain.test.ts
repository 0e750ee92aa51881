// Checks chain replication's repairs in the scripted scenarios, and its guarantees under random faults.

// @module-tag ci

import { expect, test } from 'vitest'
import type { ColumnPart } from '../../../../src/diagrams/model/parts.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { FaultSchedule } from '../../../../src/engine/faults/fault-schedule.ts'
import { worstFaultScheduleOf } from '../../../../src/lab/define-lab.ts'
import { type Experiment, prepareExperiment, runExperiment } from '../../../../src/lab/experiment.ts'
import lab from '../../../../src/protocols/leader-follower/lab.ts'
import type { LeaderFollowerNode } from '../../../../src/protocols/leader-follower/node-state.ts'
import { repetitions } from '../../../support/tiers.ts'
import { drawKeyMoment } from '../../elements/lab/diagram/draw-session.ts'

const [n1, n2, n3, n4] = [peerId('n1'), peerId('n2'), peerId('n3'), peerId('n4')]

/** The master's chain at the end of a run, with each server's committed writes. */
function finalChain(experiment: Omit<Experiment, 'lab' | 'seed'>): readonly string[] {
  const { simulator, scenario } = prepareExperiment({ lab, seed: 1, ...experiment })
  simulator.runTo(scenario.durationMs + 3_000)
  const savedOn = (peer: typeof n1) => (simulator.node(peer) as LeaderFollowerNode).saved
  return savedOn(n4).chain!.servers.map(peer => {
    const { log, confirmedCount } = savedOn(peer)
    return [peer, ...log.slice(0, confirmedCount).map(({ author }) => author)].join(' ')
  })
}

test.each([
  ['chain', ['n1', 'n2', 'n3'], 'Ana Ben Mia'],
  ['chain-head-fails', ['n2', 'n3'], 'Ana Ben Mia'],
  ['chain-middle-fails', ['n1', 'n3'], 'Ana Ben Mia Leo'],
  ['chain-tail-fails', ['n1', 'n2', 'n3'], 'Ana Ben Mia'],
])('%s ends with the chain %j and the log %s', (scenario, servers, log) => {
  expect(finalChain({ scenario })).toEqual(servers.map(server => `${server} ${log}`))
})

test('a former head discards its unpropagated write when it rejoins', () => {
  const { simulator } = prepareExperiment({ lab, seed: 1, scenario: 'chain-head-fails' })
  simulator.runTo(3_600)
  simulator.request(n2, { type: 'write', author: 'Leo', isImportant: true })
  simulator.injectFault({ type: 'heal' })
  simulator.injectFault({ type: 'restart', node: n1 })
  simulator.runTo(6_000)
  const { chain, log } = (simulator.node(n1) as LeaderFollowerNode).saved
  expect(chain).toMatchObject({ servers: [n2, n3, n1], joining: null })
  expect(log.map(({ author }) => author)).toEqual(['Ana', 'Ben', 'Leo', 'Mia'])
})

test('a removed tail refuses reads after a restart, before it hears from the master', () => {
  const { simulator } = prepareExperiment({ lab, seed: 1, scenario: 'chain-tail-fails' })
  simulator.runTo(4_300)
  const outcomes: unknown[] = []
  simulator.request(n3, { type: 'read', reader: 'Kim', atLeast: 0 }, outcome => void outcomes.push(outcome))
  simulator.runTo(4_400)
  expect(outcomes).toMatchObject([{ type: 'refused' }])
})

const seeds = Array.from({ length: repetitions(16) }, (_, index) => index + 1)

const violationsIn = (experiment: Omit<Experiment, 'lab'>) =>
  runExperiment({ lab, scenario: 'chain-workload', ...experiment }).properties.filter(
    ({ verdict }) => verdict.type === 'violated',
  )

test.each(seeds)('every safety property holds if servers fail only by crashing (seed %i)', seed => {
  const faultSchedule: FaultSchedule = {
    ...worstFaultScheduleOf(lab),
    everyMs: [100, 600],
    weights: { crash: 1, restart: 2 },
  }
  // A schedule ends by partitioning the network, so the run stops just before that.
  const violations = violationsIn({ seed, faultSchedule, durationMs: faultSchedule.untilMs - 1 })
  expect(violations.filter(({ type }) => type === 'safety')).toEqual([])
})

test.each(seeds)('partitions and pauses cause nothing worse than stale reads (seed %i)', seed => {
  const violations = violationsIn({ seed, faultSchedule: worstFaultScheduleOf(lab) })
  expect(violations.filter(({ id }) => id !== 'strong-consistency' && id !== 'monotonic-reads')).toEqual([])
})

test('the diagram crowns the head and links each server to its successor', () => {
  const { nodes, diagram } = drawKeyMoment(lab, 'chain', 'down-the-chain', 1)
  expect(nodes.filter(({ role }) => role === 'leader').map(({ id }) => id)).toEqual(['n1'])
  const messages = [
    { id: 'link', from: 'n1', to: 'n2' },
    { text: 'FORWARD', from: 'n2', to: 'n3', hue: 'vermillion' },
  ]
  expect(diagram).toMatchObject({ parts: [{ type: 'nodes' }, { messages }] })
})

test.each([
  ['chain-head-fails', 'only-at-head', ['n2 n3']],
  ['chain-middle-fails', 'chain-broken', []],
])('%s at %s draws only the working links', (scenario, moment, links) => {
  const { messages = [] } = (drawKeyMoment(lab, scenario, moment, 1).diagram as ColumnPart).parts[1]!
  expect(messages.filter(({ id }) => id === 'link').map(({ from, to }) => `${from} ${to}`)).toEqual(links)
})
