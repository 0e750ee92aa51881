// Checks that faults are valid data, and random ones respect their schedule. The tests use many random faults.

import { describe, expect, test } from 'vitest'
import { decode, encode } from '../../../../src/engine/core/codec.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import type { ByzantineAction } from '../../../../src/engine/faults/byzantine-action.ts'
import { type Fault, fault, faults } from '../../../../src/engine/faults/fault.ts'
import {
  churnFaultSchedule,
  defaultFaultSchedule,
  drawFault,
  recoverMajority,
} from '../../../../src/engine/faults/fault-schedule.ts'
import {
  conditionsAfterFault,
  healthyNetwork,
  linkConditionsOf,
} from '../../../../src/engine/faults/network-conditions.ts'

const members = ['n1', 'n2', 'n3', 'n4', 'n5'].map(peerId)
const [n1, n2, n3] = members as [(typeof members)[0], (typeof members)[0], (typeof members)[0]]
const n6 = peerId('n6')
const situation = { members, down: [n1], paused: [n2], newcomer: n6, disksLost: 1, failingDisks: [n3], byzantine: [] }

describe('a fault', () => {
  test('of any type survives a round trip through its encoding', () => {
    const random = new SeededRandom(1)
    for (let sample = 0; sample < 500; sample++) {
      const drawn = fault.sample(random)
      expect(decode(fault, encode(fault, drawn), 'fault')).toEqual(drawn)
    }
  })

  test('can partition thousands of nodes', () => {
    const group = Array.from({ length: 5_000 }, (_, index) => `n${index}`)
    expect(() => fault.check({ type: 'partition', groups: [group] }, 'fault')).not.toThrow()
  })

  test.each<[unknown, string]>([
    [{ type: 'crash', node: 'n1', disk: 'melted' }, 'fault.crash.disk: expected synced or unsynced or lost'],
    [{ type: 'loss', perMille: 1001, from: null, to: null }, 'fault.loss.perMille: expected 0 to 1000, got 1001'],
    [{ type: 'drift', node: 'n1', perMillion: -1_000_000 }, 'fault.drift.perMillion: expected -500000 to 500000'],
    [{ type: 'skew', node: 'n1', byMs: 2 ** 50 }, 'fault.skew.byMs: expected -31536000000 to 31536000000'],
    [{ type: 'flood' }, 'fault.type: expected partition or cut'],
  ])('%o is refused', (value, problem) => {
    expect(() => fault.check(value, 'fault')).toThrow(problem)
  })

  test('on a link overrides endpoint faults, which override the default', () => {
    const after = (...faults: readonly Fault[]) =>
      faults.reduce((now, one) => conditionsAfterFault(now, one, healthyNetwork), healthyNetwork)
    const loss = (perMille: number, from: typeof n1 | null, to: typeof n1 | null): Fault => ({
      type: 'loss',
      perMille,
      from,
      to,
    })
    const conditions = after(loss(1, null, null), loss(2, n1, null), loss(3, null, n2), loss(4, n1, n2))
    const perMille = (from: typeof n1, to: typeof n1) => linkConditionsOf(conditions, from, to).lossPerMille
    expect([perMille(n3, n1), perMille(n1, n3), perMille(n3, n2), perMille(n1, n2)]).toEqual([1, 2, 3, 4])
    expect(conditionsAfterFault(conditions, { type: 'heal' }, healthyNetwork)).toBe(healthyNetwork)
  })

  test('of an unknown type throws', () => {
    const unknown = { type: 'flood' } as unknown as Fault
    expect(() => conditionsAfterFault(healthyNetwork, unknown, healthyNetwork)).toThrow('unreachable: {"type":"flood"}')
  })

  test('on a node leaves network conditions unchanged', () => {
    expect(conditionsAfterFault(healthyNetwork, { type: 'crash', node: n1, disk: 'lost' }, healthyNetwork)).toBe(
      healthyNetwork,
    )
  })
})

describe('a fault schedule', () => {
  test('with disk loss ends by removing the nodes outside the majority', () => {
    const faults = recoverMajority({ ...churnFaultSchedule, disksLostMax: 2 }, situation, new SeededRandom(6))
    const left = faults.flatMap(one => (one.type === 'leave' ? [one.node] : []))
    expect(left.length).toBeGreaterThan(0)
    expect(left.length).toBeLessThanOrEqual(2)
    expect(faults.some(one => one.type === 'partition')).toBe(false)
  })

  test('draws faults that are possible in the current state', () => {
    const random = new SeededRandom(2)
    for (let draw = 0; draw < 2_000; draw++) {
      const drawn = drawFault(defaultFaultSchedule, situation, random)
      if (drawn === null) continue
      expect(fault.check(drawn, 'fault')).toEqual(drawn)
      if (drawn.type === 'restart') expect(drawn.node).toBe(n1)
      if (drawn.type === 'resume') expect(drawn.node).toBe(n2)
      if (drawn.type === 'crash' || drawn.type === 'pause') expect([n1, n2]).not.toContain(drawn.node)
      if (drawn.type === 'partition') expect(drawn.groups.flat().toSorted()).toEqual(members)
    }
  })

  test.each(Object.keys(faults) as Fault['type'][])('draws %s if only this type has a weight', type => {
    const limits = { membersMin: 1, membersMax: 10, byzantineNodesMax: 1 }
    const schedule = { ...defaultFaultSchedule, ...limits, weights: { [type]: 1 } }
    expect(drawFault(schedule, situation, new SeededRandom(1))?.type).toBe(type)
  })

  test.each([{}, { heal: 0 }])('with the weights %j draws no fault', weights => {
    expect(drawFault({ ...defaultFaultSchedule, weights }, situation, new SeededRandom(1))).toBeNull()
  })

  test.each(Object.keys(faults) as Fault['type'][])('draws no %s if all members have left, except a join', type => {
    const limits = { membersMin: 0, membersMax: 10, byzantineNodesMax: 1 }
    const schedule = { ...defaultFaultSchedule, ...limits, weights: { [type]: 1 } }
    const empty = { ...situation, members: [], down: [], paused: [], byzantine: [n1] }
    expect(drawFault(schedule, empty, new SeededRandom(1))?.type).toBe(type === 'join' ? 'join' : undefined)
  })

  test('respects the limit on crashed and paused nodes', () => {
    const random = new SeededRandom(3)
    for (let draw = 0; draw < 1_000; draw++) {
      expect(['crash', 'pause']).not.toContain(
        drawFault({ ...defaultFaultSchedule, downMax: 2 }, situation, random)?.type,
      )
    }
  })

  test('limits how many nodes join and leave and how many disks are lost', () => {
    const draws = (limits: Partial<typeof churnFaultSchedule>) => {
      const random = new SeededRandom(5)
      const drawn = Array.from({ length: 2_000 }, () =>
        drawFault({ ...churnFaultSchedule, ...limits }, situation, random),
      )
      const isDrawn = (isOne: (fault: Fault) => boolean) => drawn.some(fault => fault !== null && isOne(fault))
      return [
        isDrawn(fault => fault.type === 'join' && fault.node === n6),
        isDrawn(fault => fault.type === 'leave'),
        isDrawn(fault => fault.type === 'crash' && fault.disk === 'lost'),
      ]
    }
    expect(draws({ disksLostMax: 2 })).toEqual([true, true, true])
    expect(draws({ membersMin: 5, membersMax: 5, disksLostMax: 1 })).toEqual([false, false, false])
  })

  test('respects the Byzantine limit and draws actions per receiver', () => {
    const silent: ByzantineAction = { type: 'silent', message: null, to: null }
    const schedule = {
      ...defaultFaultSchedule,
      weights: { byzantine: 1 },
      byzantineNodesMax: 2,
      byzantineActions: [[silent], []],
    }
    const random = new SeededRandom(6)
    const drawn = Array.from({ length: 100 }, () =>
      drawFault(schedule, { ...situation, byzantine: [n2, n3] }, random),
    ) as Extract<Fault, { type: 'byzantine' }>[]
    expect(new Set(drawn.map(({ node }) => node))).toEqual(new Set([n2, n3]))
    for (const receiver of members) {
      const choices = drawn.map(({ actions }) => actions.filter(({ to }) => to === receiver))
      expect(choices).toContainEqual([])
      expect(choices).toContainEqual([{ ...silent, to: receiver }])
    }
  })

  test('can apply the same Byzantine actions to all receivers', () => {
    const schedule = {
      ...defaultFaultSchedule,
      weights: { byzantine: 1 },
      byzantineNodesMax: 1,
      byzantineActions: [[{ type: 'silent', message: null, to: null }], []] satisfies ByzantineAction[][],
      sameActionsPerMille: 1_000,
    }
    const random = new SeededRandom(6)
    const drawn = Array.from({ length: 20 }, () => drawFault(schedule, situation, random)) as Extract<
      Fault,
      { type: 'byzantine' }
    >[]
    expect(new Set(drawn.map(({ actions }) => actions.length))).toEqual(new Set([0, members.length]))
  })

  test.each([
    [4, 1],
    [7, 2],
  ])('ends by connecting 2f + 1 honest nodes (n = %i, f = %i)', (nodeCount, byzantineNodesMax) => {
    const random = new SeededRandom(7)
    const members = Array.from({ length: nodeCount }, (_, index) => peerId(`n${index + 1}`))
    const byzantine = members.slice(0, byzantineNodesMax)
    for (let draw = 0; draw < 200; draw++) {
      const schedule = { ...defaultFaultSchedule, byzantineNodesMax }
      const faults = recoverMajority(schedule, { ...situation, members, byzantine }, random)
      const [core] = (faults[1] as Extract<Fault, { type: 'partition' }>).groups as [readonly (typeof n1)[]]
      expect(core.filter(node => !byzantine.includes(node)).length).toBe(2 * byzantineNodesMax + 1)
    }
  })

  test('ends with a connected, running majority free of slow nodes and clock drift', () => {
    const random = new SeededRandom(4)
    const sizes = new Set<number>()
    for (let draw = 0; draw < 200; draw++) {
      const faults = recoverMajority(defaultFaultSchedule, situation, random)
      expect(faults[0]).toEqual({ type: 'heal' })
      const [core] = (faults[1] as Extract<Fault, { type: 'partition' }>).groups as [readonly (typeof n1)[]]
      sizes.add(core.length)
      const restarted = faults.flatMap(one => (one.type === 'restart' ? [one.node] : []))
      expect(restarted.toSorted()).toEqual([n1, n3].filter(node => core.includes(node)))
      expect(faults.some(one => one.type === 'resume')).toBe(core.includes(n2))
      for (const type of ['slow', 'drift']) expect(faults.filter(one => one.type === type).length).toBe(5)
    }
    expect([...sizes].toSorted()).toEqual([3, 4, 5])
  })
})
