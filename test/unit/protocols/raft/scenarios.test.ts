// Checks that each scenario matches its description, with several seeds.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { healthyNetwork } from '../../../../src/engine/faults/network-conditions.ts'
import type { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import type { TraceEvent } from '../../../../src/engine/trace/event.ts'
import { type Experiment, prepareExperiment, runExperiment } from '../../../../src/lab/experiment.ts'
import { english } from '../../../../src/locales/translator.ts'
import type { RaftNode } from '../../../../src/protocols/raft/figure-2.ts'
import lab from '../../../../src/protocols/raft/lab.ts'
import { lastIndex, termAt } from '../../../../src/protocols/raft/log.ts'
import type { Raft } from '../../../../src/protocols/raft/schemas.ts'
import { failureReasons } from '../../../../src/protocols/raft/schemas.ts'
import { n1, n2, n3, n4, n5 } from './node-harness.ts'

type Step = Extract<TraceEvent<Raft>, { type: 'step' }>

interface Play {
  readonly simulator: Simulator<Raft, RaftNode>
  readonly steps: readonly Step[]
  /** Runs up to this time and returns the state of the server. */
  at(ms: number, peer: PeerId): RaftNode
  leaders(): readonly PeerId[]
}

const seeds = [1, 2, 3, 4, 5]

function play(scenario: string, seed: number, more: Partial<Experiment> = {}): Play {
  const { simulator } = prepareExperiment({ lab, seed, scenario, ...more })
  const steps: Step[] = []
  simulator.watch(event => {
    if (event.type === 'step') steps.push(event)
  })
  return {
    simulator,
    steps,
    at(ms, peer) {
      simulator.runTo(ms)
      return simulator.node(peer)!
    },
    leaders: () => simulator.members.filter(peer => simulator.node(peer)?.role.type === 'leader'),
  }
}

const fallen = (scenario: string, mutant: string): readonly string[] =>
  runExperiment({ lab, seed: 1, scenario, mutant })
    .properties.filter(({ verdict }) => verdict.type === 'violated')
    .map(({ id }) => id)

const electedIn = (steps: readonly Step[], fromMs: number, toMs = Infinity): readonly PeerId[] =>
  steps
    .filter(({ atMs }) => atMs >= fromMs && atMs < toMs)
    .filter(({ effects }) => effects.some(effect => effect.type === 'emit' && effect.event.type === 'becameLeader'))
    .map(({ node }) => node)

const termsOf = ({ log }: RaftNode): readonly (number | null)[] =>
  Array.from({ length: lastIndex(log) }, (_, place) => termAt(log, place + 1))

describe('elections', () => {
  test('[split-vote] nearly equal timeouts on a slow network split the vote in most runs, and all runs eventually elect a leader', () => {
    const many = Array.from({ length: 20 }, (_, place) => place + 1)
    const runs = many.map(seed => runExperiment({ lab, seed, scenario: 'split-vote' }).properties)
    const isSplit = runs.filter(properties =>
      properties.some(({ id, verdict }) => id === 'split-vote' && verdict.type === 'holds'),
    )
    expect(isSplit.length).toBeGreaterThan(10)
    for (const seed of many) {
      const split = play('split-vote', seed)
      split.simulator.runTo(10_000)
      expect(split.leaders()).toHaveLength(1)
    }
  })

  test('[check-quorum] a leader in the minority commits nothing, coexists with a newer leader for a while, and steps down', () => {
    for (const seed of seeds) {
      const cut = play('stale-leader', seed)
      const { commitIndex, term } = { ...cut.at(2_020, n1) }
      expect(cut.leaders()).toEqual([n1])
      cut.simulator.runUntil(() => cut.leaders().length > 1, 3_000)
      const [stale, fresh] = cut.leaders().map(peer => cut.simulator.node(peer)!)
      expect(fresh!.term).toBeGreaterThan(stale!.term)
      expect(stale!.term).toBe(term)
      const alone = cut.at(3_999, n1)
      expect([alone.role.type === 'leader', alone.commitIndex]).toEqual([false, commitIndex])
      const other = cut.at(3_999, cut.leaders()[0]!)
      expect(other.commitIndex).toBeGreaterThan(commitIndex)
      expect(cut.at(10_000, n1).commitIndex).toBeGreaterThan(commitIndex)
    }
  })

  test('without pre-vote a partitioned server returns with a much higher term, and deposes the leader (thesis §9.6)', () => {
    for (const seed of seeds) {
      const rejoin = play('disruptive-rejoin', seed)
      const before = rejoin.at(3_999, n1).term
      expect(rejoin.at(3_999, n3).term).toBeGreaterThan(before + 2)
      rejoin.simulator.runTo(9_000)
      expect(electedIn(rejoin.steps, 4_000).length).toBeGreaterThan(0)
    }
  })

  test('with pre-vote it returns with an unchanged term, and the leader is not deposed (thesis §9.6)', () => {
    for (const seed of seeds) {
      const rejoin = play('quiet-rejoin', seed)
      const before = rejoin.at(3_999, n1).term
      expect(rejoin.at(3_999, n3).term).toBe(before)
      expect(rejoin.at(9_000, n3).term).toBe(before)
      expect(electedIn(rejoin.steps, 2_000)).toEqual([])
    }
  })

  test('[transfer-target-current] a leadership transfer succeeds if the transferee is reachable, and is aborted otherwise (thesis §3.10)', () => {
    for (const seed of seeds) {
      const handover = play('handover', seed)
      handover.simulator.runTo(4_499)
      expect(electedIn(handover.steps, 2_000, 2_100)).toEqual([n2])
      expect(electedIn(handover.steps, 2_100)).toEqual([])
      expect(handover.leaders()).toEqual([n2])
      expect(failureReasonsOf(handover.steps)).toContain(failureReasons.notTransferred)
    }
  })
})

describe('logs', () => {
  test('[log-matching] the logs of six followers with missing or extra entries converge to the leader’s (figure 7)', () => {
    for (const seed of seeds) {
      const figure = play('figure-7', seed)
      const before = termsOf(figure.at(0, n1))
      figure.simulator.runTo(1_900)
      expect(figure.leaders()).toEqual([n1])
      const { simulator } = figure
      for (const peer of simulator.members) {
        expect(termsOf(simulator.node(peer)!).slice(0, before.length), peer).toEqual(before)
        expect(simulator.node(peer)!.commitIndex, peer).toBeGreaterThan(before.length)
      }
    }
  })

  test('[current-term-commit] an entry of an earlier term on a majority is not committed, and another leader overwrites it (figure 8)', () => {
    const figure = play('figure-8', 1)
    const leader = figure.at(279, n1)
    const { simulator } = figure
    expect([leader.role.type, leader.term, termsOf(leader)]).toEqual(['leader', 4, [1, 2, 4]])
    simulator.runTo(281) // n1 has crashed
    for (const peer of [n2, n3, n4]) {
      expect(termsOf(simulator.node(peer)!), peer).toEqual([1, 2])
      expect(simulator.node(peer)!.commitIndex, peer).toBe(0)
    }
    const next = figure.at(1_900, n5)
    expect([next.role.type, termsOf(next)]).toEqual(['leader', [1, 3, next.term]])
    simulator.runTo(7_000)
    for (const peer of simulator.members) {
      expect(termsOf(simulator.node(peer)!).slice(0, 2), peer).toEqual([1, 3])
      expect(simulator.node(peer)!.commitIndex, peer).toBeGreaterThanOrEqual(3)
    }
  })

  test('[current-term-commit] [leader-completeness] a leader that commits this entry by counting replicas loses a committed entry (figure 8)', () => {
    expect(fallen('figure-8', 'countsOldTerms')).toEqual(
      expect.arrayContaining(['leader-completeness', 'current-term-commit']),
    )
  })

  test('[snapshot-installed] a follower that lacks compacted entries receives a snapshot in chunks, and the entries after it (§7)', () => {
    for (const seed of seeds) {
      const away = play('laggard', seed)
      const before = away.at(3_999, n3).commitIndex
      expect(away.at(3_999, n1).log.compactedIndex).toBeGreaterThan(before)
      away.simulator.runTo(9_000)
      const pieces = away.steps.filter(
        ({ node, input }) => node === n3 && input.type === 'message' && input.message.type === 'installSnapshot',
      )
      expect(pieces.length).toBeGreaterThan(1)
      const [late, other] = [away.simulator.node(n3)!, away.simulator.node(n1)!]
      expect(late.commitIndex).toBeGreaterThan(before)
      expect(late.commitIndex).toBeGreaterThan(other.snapshot.index - 1)
    }
  })
})

describe('membership changes', () => {
  test('[latest-configuration] a change started by a minority is used there, and rolled back when the partition heals (§6)', () => {
    for (const seed of seeds) {
      const change = play('abandoned-change', seed)
      const alone = change.at(2_100, n1).configuration
      expect([alone.incoming, alone.outgoing.length]).toEqual([[n1, n2], 5])
      expect(change.at(3_999, n3).configuration.outgoing).toEqual([])
      change.simulator.runTo(10_000)
      for (const peer of change.simulator.members) {
        const { incoming, outgoing } = change.simulator.node(peer)!.configuration
        expect([incoming.length, outgoing.length], peer).toEqual([5, 0])
      }
    }
  })

  test('a new server that cannot catch up is not added (thesis §4.2.1)', () => {
    for (const seed of seeds) {
      const change = play('newcomers', seed)
      expect(change.at(4_000, n1).configuration.incoming).toEqual([n1, n2, n3])
      expect(failureReasonsOf(change.steps)).toContain(failureReasons.notCaughtUp)
      const { configuration, commitIndex } = change.at(10_000, n4)
      expect(configuration).toEqual({ incoming: [n1, n2, n4], outgoing: [], learners: [n5] })
      expect(change.simulator.node(n5)!.commitIndex).toBeGreaterThan(commitIndex - 20)
    }
  })
})

describe('a leader that replaces all voters and is partitioned', () => {
  /** Runs the scenario with random latencies and another start time of the partition. */
  function violatedProperties(seed: number, partitionMs: number): readonly string[] {
    const scenario = lab.scenarios.find(({ name }) => name === 'replaced-voters')!
    const script = scenario.script!.map(line =>
      'fault' in line && line.fault.type === 'partition' ? { ...line, atMs: partitionMs } : line,
    )
    const varied = { ...lab, scenarios: [{ ...scenario, script, network: healthyNetwork }] }
    const { properties } = runExperiment({ lab: varied, scenario: scenario.name, seed, isWithoutClients: true })
    return properties.flatMap(({ id, verdict }) =>
      verdict.type === 'violated' ? [`seed ${seed}, ${partitionMs} ms: [${id}] ${english(verdict.explanation)}`] : [],
    )
  }

  test('[progress] the cluster elects a leader again, whenever the partition begins', () => {
    const partitionTimesMs = [1_500, 1_505, 1_510, 1_515, 1_520, 1_525, 1_530]
    expect(partitionTimesMs.flatMap(atMs => seeds.flatMap(seed => violatedProperties(seed, atMs)))).toEqual([])
  })

  test('[progress] the removed leader is elected by the new voters, commits their configuration, and steps down', () => {
    for (const seed of seeds) {
      const change = play('replaced-voters', seed)
      const { configuration, configurationIndex, commitIndex } = change.at(2_900, n1)
      expect([configuration.incoming, configuration.outgoing]).toEqual([[n3, n4, n5], []])
      expect(configurationIndex).toBeGreaterThan(commitIndex)
      expect(change.leaders()).toEqual([])
      change.simulator.runTo(6_000)
      expect(electedIn(change.steps, 3_000)[0]).toBe(n1)
      expect([n3, n4, n5]).toContain(change.leaders()[0])
    }
  })

  test.each([true, false])(
    '[leader-stickiness] n2 deposes no leader although it never learns of its removal: pre-vote %s (thesis §4.2.3)',
    preVote => {
      for (const seed of seeds) {
        const change = play('replaced-voters', seed, { options: { preVote } })
        change.simulator.runTo(6_000)
        const [leader] = change.leaders()
        const { term } = change.simulator.node(leader!)!
        expect(change.at(9_000, leader!)).toMatchObject({ term, role: { type: 'leader' } })
        const isCampaigning = ({ atMs, node, input }: Step) =>
          atMs > 6_000 && node === n2 && input.type === 'timer' && input.timer.type === 'electionTimeout'
        expect(change.steps.some(isCampaigning)).toBe(true)
      }
    },
  )
})

describe('leases', () => {
  test('[linearizability] a leader answers reads immediately during its lease, and none after it (thesis §6.4.1)', () => {
    for (const seed of seeds) {
      const lease = play('leases', seed)
      lease.simulator.runTo(4_000)
      const answered = lease.steps.filter(
        ({ node, input, effects }) =>
          node === n1 &&
          input.type === 'request' &&
          input.request.type === 'read' &&
          effects.some(({ type }) => type === 'respond'),
      )
      expect(answered.filter(({ atMs }) => atMs > 1_100 && atMs < 2_000).length).toBeGreaterThan(20)
      expect(answered.at(-1)!.atMs).toBeLessThan(2_150)
    }
  })

  test('[linearizability] [read-freshness] with clock drift above the limit, a client reads stale data', () => {
    for (const seed of seeds) {
      const { properties } = runExperiment({ lab, seed, scenario: 'slow-clock' })
      expect(properties.filter(({ verdict }) => verdict.type === 'violated').map(({ id }) => id)).toEqual([
        'linearizability',
        'read-freshness',
      ])
    }
  })

  test('[linearizability] with ReadIndex the same clock drift causes no stale reads', () => {
    for (const seed of seeds) {
      const { properties } = runExperiment({ lab, seed, scenario: 'slow-clock', options: { readMode: 'index' } })
      expect(properties.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
    }
  })
})

function failureReasonsOf(steps: readonly Step[]): readonly string[] {
  return steps.flatMap(({ effects }) =>
    effects.flatMap(effect => (effect.type === 'refuse' || effect.type === 'abandon' ? [effect.reason] : [])),
  )
}
