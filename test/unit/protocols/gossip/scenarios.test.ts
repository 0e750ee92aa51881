// Checks that each scenario shows what it describes, with several seeds.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import type { ReachabilityProperty } from '../../../../src/engine/checkers/properties/property.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import type { ClusterView } from '../../../../src/engine/trace/cluster-interface.ts'
import { type Experiment, prepareExperiment, runExperiment } from '../../../../src/lab/experiment.ts'
import lab from '../../../../src/protocols/gossip/lab.ts'
import { properties } from '../../../../src/protocols/gossip/properties.ts'
import { type GossipNode, gossip } from '../../../../src/protocols/gossip/protocol.ts'
import type { Gossip } from '../../../../src/protocols/gossip/schemas.ts'

const seeds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]

describe('a rumor without faults', () => {
  test('reaches nearly every node by push with k = 4, and then dies (§1.4)', () => {
    for (const seed of seeds) {
      const { shares } = play({ scenario: 'fifty-people', seed })
      expect(shares.get('exam')).toBeGreaterThan(0.9)
    }
  })

  test('leaves a residue at k = 1, about one in five (table 1)', () => {
    const reached = seeds.map(seed => play({ scenario: 'residue', seed }).shares.get('exam')!)
    const mean = reached.reduce((sum, share) => sum + share, 0) / reached.length
    expect(mean).toBeGreaterThan(0.7)
    expect(mean).toBeLessThan(0.9)
  })

  test('reaches every node with pull, in fewer cycles than by push (§1.4)', () => {
    for (const seed of seeds) {
      expect(play({ scenario: 'push-and-pull', seed, durationMs: 1_500 }).shares.get('exam')).toBe(1)
    }
    const byPush = seeds.map(seed => play({ scenario: 'fifty-people', seed, durationMs: 1_500 }).shares.get('exam')!)
    expect(Math.min(...byPush)).toBeLessThan(1)
  })

  test('spreads and dies without feedback', () => {
    for (const seed of seeds) expect(play({ scenario: 'blind-coin', seed }).shares.get('exam')).toBeGreaterThan(0.5)
  })
})

describe('a rumor under faults', () => {
  test('[eventual-delivery] reaches every node although a third of all messages is lost', () => {
    for (const seed of seeds) {
      const { shares } = play({ scenario: 'lossy-network', seed })
      expect([shares.get('exam'), shares.get('lunch')]).toEqual([1, 1])
    }
  })

  test('[eventual-delivery] [convergence] reaches crashed nodes after their restart, in its newest version', () => {
    for (const seed of seeds) {
      const { simulator } = play({ scenario: 'crashed-nodes', seed })
      expect(valueAt(simulator, 2, 'exam')).toBe('moved to Monday')
      expect(valueAt(simulator, 3, 'exam')).toBe('moved to Monday')
      expect(simulator.node(peerId('n4'))).toBeUndefined()
    }
  })

  test('[convergence] dies in each half of a partition, and anti-entropy makes the halves agree after it heals (§1.3)', () => {
    for (const seed of seeds) {
      const { simulator: partitioned } = play({ scenario: 'partition', seed, durationMs: 4_900 })
      expect([valueAt(partitioned, 2, 'exam'), valueAt(partitioned, 19, 'exam')]).toEqual([
        'moved to Friday',
        'moved to Monday',
      ])
      const { simulator: healed, shares } = play({ scenario: 'partition', seed })
      const values = new Set(healed.members.map(peer => healed.node(peer)!.rumors.get('exam')!.update.value))
      expect(values.size).toBe(1)
      expect(shares.get('lunch')).toBe(1)
    }
  })

  test('[convergence] keeps two values without anti-entropy, as dead rumors are not spread again', () => {
    const { simulator } = play({ scenario: 'partition', seed: 1, options: { antiEntropyIntervalMs: 0 } })
    expect(valueAt(simulator, 2, 'exam')).not.toBe(valueAt(simulator, 19, 'exam'))
  })
})

describe('the properties', () => {
  const crashOfN1 = (disk: 'synced' | 'lost'): Partial<Experiment> => ({
    scenario: 'fifty-people',
    seed: 1,
    faults: [
      { atMs: 2_000, fault: { type: 'crash', node: peerId('n1'), disk } },
      { atMs: 2_500, fault: { type: 'restart', node: peerId('n1') } },
    ],
  })

  test('[monotonic-versions] expects a node to keep what is on its disk, and nothing if the disk is lost', () => {
    expect(verdictOf('monotonic-versions', crashOfN1('synced'))).toBe('holds')
    expect(verdictOf('monotonic-versions', crashOfN1('lost'))).toBe('holds')
    expect(verdictOf('monotonic-versions', { ...crashOfN1('synced'), mutant: 'losesUpdatesInCrash' })).toBe('violated')
  })

  test('[eventual-delivery] expects nothing without anti-entropy, where a residue remains', () => {
    const residue = seeds.find(seed => play({ scenario: 'residue', seed }).shares.get('exam')! < 1)!
    expect(verdictOf('eventual-delivery', { scenario: 'residue', seed: residue })).toBe('holds')
    expect(verdictOf('residue', { scenario: 'residue', seed: residue })).toBe('holds')
  })

  test('[residue] a rumor dies if its only holder fails', () => {
    const crash = { type: 'crash', node: peerId('n1'), disk: 'synced' } as const
    const spreading = { scenario: 'push-and-pull', durationMs: 400 }
    expect(verdictOf('residue', spreading)).toBe('unknown')
    expect(verdictOf('residue', { ...spreading, faults: [{ atMs: 20, fault: crash }] })).toBe('holds')
  })
})

function play(experiment: Omit<Experiment, 'lab'>): {
  readonly simulator: Simulator<any, GossipNode>
  /** By key: the share of running nodes that know it. */
  readonly shares: ReadonlyMap<string, number>
} {
  const { simulator, scenario } = prepareExperiment({ lab, ...experiment })
  simulator.runTo(experiment.durationMs ?? scenario.durationMs)
  const running = simulator.members.flatMap(peer => simulator.node(peer) ?? [])
  const keys = new Set(running.flatMap(({ rumors }) => [...rumors.keys()]))
  const share = (key: string): number => running.filter(({ rumors }) => rumors.has(key)).length / running.length
  return { simulator, shares: new Map([...keys].map(key => [key, share(key)])) }
}

function valueAt(simulator: Simulator<any, GossipNode>, number: number, key: string): string | undefined {
  return simulator.node(peerId(`n${number}`))?.rumors.get(key)?.update.value
}

function verdictOf(id: string, experiment: Partial<Experiment>): string | undefined {
  return runExperiment({ lab, seed: 1, ...experiment }).properties.find(property => property.id === id)?.verdict.type
}

test('[residue] does not scan every node on each event', () => {
  const simulator = new Simulator({ protocol: gossip({ variant: 'push-feedback-counter' }), members: 2_000, seed: 1 })
  const property = properties.find(({ id }) => id === 'residue') as ReachabilityProperty<Gossip, GossipNode>
  const memory = property.memory({})
  let lookupCount = 0
  let stepCount = 0
  let lostInterest = 0
  const view: ClusterView<GossipNode> = {
    members: simulator.members,
    livenessCore: simulator.members,
    nowMs: 0,
    isHonest: () => true,
    node(peer) {
      lookupCount++
      return simulator.node(peer)
    },
  }
  simulator.watch(event => {
    if (event.type !== 'step') return
    stepCount++
    property.check(memory, event, view)
    lostInterest += event.effects.filter(({ type }) => type === 'emit').length
  })
  simulator.request(peerId('n1'), { type: 'write', key: 'exam', value: 'moved' })
  simulator.runTo(4_000)
  expect(lostInterest).toBeGreaterThan(1_900)
  expect(lookupCount / stepCount).toBeLessThan(10) // of 2,000 nodes
})
