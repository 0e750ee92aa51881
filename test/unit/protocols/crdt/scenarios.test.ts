// Checks that each scenario matches its description, in all replication modes, with several seeds.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { encode, schemasOf } from '../../../../src/engine/core/codec.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { Message, ProtocolSchema } from '../../../../src/engine/core/protocol.ts'
import type { Fault } from '../../../../src/engine/faults/fault.ts'
import { worstFaultScheduleOf } from '../../../../src/lab/define-lab.ts'
import { type Experiment, prepareExperiment, runExperiment } from '../../../../src/lab/experiment.ts'
import { withFaultSchedule } from '../../../../src/lab/find-counterexample.ts'
import { challengeProgress } from '../../../../src/lab/interactive/challenge.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/crdt/lab.ts'
import type { CrdtNode } from '../../../../src/protocols/crdt/node-state.ts'
import { replicationModes } from '../../../../src/protocols/crdt/protocol.ts'
import { countTombstones } from '../../../../src/protocols/crdt/replica-state.ts'
import { type ReplicaValues, readReplicaValues } from '../../../../src/protocols/crdt/replica-values.ts'
import { schema } from '../../../../src/protocols/crdt/schemas.ts'

const seeds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]

/** The runs with random faults take some seconds on a busy machine. */
const timeoutMs = 60_000

describe.each(replicationModes)('replication by %s', { timeout: timeoutMs }, replication => {
  const options = { replication }

  test('edits on both sides of a partition survive', () => {
    for (const seed of seeds) {
      const values = finalValues({ scenario: 'edits-during-partition', seed, options })
      expect(values).toMatchObject({ gCounter: 6, sequence: 'hot tea and milk' })
      expect(new Set(values.mvRegister)).toEqual(new Set(['noon', 'evening']))
    }
  })

  test('manually synced replicas converge, even if some sync twice', () => {
    for (const seed of seeds) {
      const values = finalValues({
        scenario: 'manual-sync',
        seed,
        options: { ...options, antiEntropyIntervalMs: 60_000 },
      })
      expect(values).toMatchObject({ gCounter: 2, orSet: ['milk'], sequence: 'tea' })
    }
  })

  test('the properties do not require convergence without anti-entropy', () => {
    for (const seed of [...seeds, 12345]) {
      const { properties } = runExperiment({
        ...withFaultSchedule(lab, worstFaultScheduleOf(lab), seed),
        scenario: 'manual-sync',
        options: { ...options, antiEntropyIntervalMs: 60_000 },
      })
      expect(properties.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
    }
  })

  test('duplicated and reordered operations count once', () => {
    for (const seed of seeds) {
      expect(finalValues({ scenario: 'duplicated-and-reordered', seed, options })).toMatchObject({
        gCounter: 2,
        orSet: [],
        sequence: 'b',
      })
    }
  })

  test('an element that is removed and concurrently added again stays in the set', () => {
    for (const seed of seeds) expect(finalValues({ scenario: 'shopping-cart', seed, options }).orSet).toEqual(['milk'])
  })

  test('two words that are typed concurrently at the same position stay whole', () => {
    for (const seed of seeds) {
      expect(['leftright', 'rightleft']).toContain(
        finalValues({ scenario: 'concurrent-typing', seed, options }).sequence,
      )
    }
  })

  test('[garbage-collection] tombstones are kept while a replica is unreachable, and dropped soon after its return', () => {
    for (const seed of seeds) {
      const partitioned = nodesOf({ scenario: 'tombstones', seed, options, durationMs: 3_900 })
      expect(partitioned.map(({ replica }) => countTombstones(replica.objects))).toEqual([8, 8, 0])
      const { replica } = nodesOf({ scenario: 'tombstones', seed, options })[0]!
      expect(countTombstones(replica.objects)).toBe(0)
      expect(readReplicaValues(replica.objects).sequence).toBe(',first draft')
    }
  })

  test('[unique-dots] a replica that lost its disk gets a new actor id and the edits that others had received', () => {
    for (const seed of seeds) {
      const values = finalValues({ scenario: 'lost-disk', seed, options })
      expect(values).toMatchObject({ gCounter: 2, orSet: ['bread', 'milk', 'tea'] })
      const { replica } = nodesOf({ scenario: 'lost-disk', seed, options })[0]!
      expect([...replica.objects.gCounter.keys()].map(actor => actor.split('.')[0])).toEqual(['n1', 'n1'])
    }
  })

  test('the loss of a disk during the edits violates no property', { tags: ['full'] }, () => {
    for (const seed of seeds) {
      const node = peerId(`n${1 + (seed % 5)}`)
      const atMs = 300 * seed
      const faults = [
        { atMs, fault: { type: 'crash', node, disk: 'lost' } },
        { atMs: atMs + 40 * seed, fault: { type: 'restart', node } },
      ] as const
      const { properties } = runExperiment({ lab, seed, options, faults })
      expect(properties.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
    }
  })

  test('random faults violate no property', { tags: ['full'] }, () => {
    for (const seed of seeds) {
      const { properties } = runExperiment({ ...withFaultSchedule(lab, worstFaultScheduleOf(lab), seed), options })
      expect(properties.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
    }
  })
})

describe('the last-writer-wins register', () => {
  test('[clock-skew-loses-write] loses a later assignment if the clock of its writer is behind; the multi-value register keeps it', () => {
    for (const seed of seeds) {
      expect(finalValues({ scenario: 'clock-behind', seed })).toMatchObject({
        lwwRegister: 'noon',
        mvRegister: ['evening'],
      })
      expect(verdictOf('clock-skew-loses-write', { scenario: 'clock-behind', seed })).toBe('holds')
    }
  })

  test('keeps the later assignment with a hybrid clock', () => {
    for (const seed of seeds) {
      expect(finalValues({ scenario: 'hybrid-clock', seed }).lwwRegister).toBe('evening')
      expect(verdictOf('clock-skew-loses-write', { scenario: 'hybrid-clock', seed })).toBe('unknown')
    }
  })
})

test('the challenge is solved by two assignments at one node whose clock is set back between them', () => {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: 'siblings' }))
  const [n1] = session.members
  session.play(1_000)
  session.perform({ type: 'request', node: n1!, request: { type: 'assign', value: 'noon' } })
  session.play(10)
  session.perform({ type: 'fault', fault: { type: 'skew', node: n1!, byMs: -900 } })
  session.play(10)
  session.perform({ type: 'request', node: n1!, request: { type: 'assign', value: 'evening' } })
  session.play(100)
  const challenge = lab.challenges!.find(({ name }) => name === 'later-loses')!
  expect(challengeProgress(challenge, session)).toMatchObject({
    status: 'reached',
    actionCount: 3,
  })
})

describe('siblings', () => {
  test('[siblings] are shown by every replica until the next write replaces them', () => {
    for (const seed of seeds) {
      const both = finalValues({ scenario: 'siblings', seed, durationMs: 3_200 })
      expect(new Set(both.mvRegister)).toEqual(new Set(['noon', 'evening']))
      expect(finalValues({ scenario: 'siblings', seed }).mvRegister).toEqual(['evening, then'])
    }
  })
})

describe('the traffic', () => {
  test('is lowest with operations, and highest with states', () => {
    const sent = (replication: string): number => {
      let bytes = 0
      runExperiment({
        lab,
        seed: 1,
        scenario: 'busy',
        options: { replication },
        onTraceEvent(event) {
          if (event.type !== 'step') return
          for (const effect of event.effects) if (effect.type === 'send') bytes += size(effect.message)
        },
      })
      return bytes
    }
    expect(sent('state')).toBeGreaterThan(2 * sent('delta'))
    expect(sent('delta')).toBeGreaterThan(sent('operation'))
  })
})

describe('the properties', () => {
  const lostDisk: readonly { readonly atMs: number; readonly fault: Fault }[] = [
    { atMs: 2_000, fault: { type: 'crash', node: peerId('n1'), disk: 'lost' } },
    { atMs: 2_500, fault: { type: 'restart', node: peerId('n1') } },
  ]

  test('[durability] expect a replica to keep what is on its disk, and nothing if the disk is lost', () => {
    expect(verdictOf('durability', { seed: 1, faults: lostDisk })).toBe('holds')
    const synced = lostDisk.map(({ atMs, fault }) => ({ atMs, fault: { ...fault, disk: 'synced' } as Fault }))
    expect(verdictOf('durability', { seed: 1, faults: synced })).toBe('holds')
    expect(verdictOf('durability', { seed: 1, faults: synced, mutant: 'losesStateInCrash' })).toBe('violated')
  })
})

function nodesOf(experiment: Omit<Experiment, 'lab'>): readonly CrdtNode[] {
  const { simulator, scenario } = prepareExperiment({ lab, ...experiment })
  simulator.runTo(experiment.durationMs ?? scenario.durationMs)
  return simulator.members.map(peer => simulator.node(peer)!)
}

/** The values of all replicas at the end, which must be equal. */
function finalValues(experiment: Omit<Experiment, 'lab'>): ReplicaValues {
  const [first, ...others] = nodesOf(experiment).map(({ replica }) => readReplicaValues(replica.objects))
  for (const other of others) expect(other).toEqual(first)
  return first!
}

const verdictOf = (id: string, experiment: Omit<Experiment, 'lab'>): string | undefined =>
  runExperiment({ lab, ...experiment }).properties.find(property => property.id === id)?.verdict.type

const size = (message: Message<ProtocolSchema>): number =>
  encode(schemasOf<ProtocolSchema>(schema).message, message).length
