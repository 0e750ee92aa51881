// Compares digests of whole runs to check that the seed determines a run, including faults, clients and large clusters.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { withCalls } from '../../../../src/engine/core/calls.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { Outcome } from '../../../../src/engine/core/request-outcome.ts'
import { digest, RunningDigest } from '../../../../src/engine/core/state-digest.ts'
import {
  churnFaultSchedule,
  defaultFaultSchedule,
  type FaultSchedule,
} from '../../../../src/engine/faults/fault-schedule.ts'
import { randomFaults } from '../../../../src/engine/simulator/nemesis.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import type { Workload } from '../../../../src/engine/trace/workload.ts'
import { ping } from '../../../../src/protocols/ping/protocol.ts'
import { type CountingSchema, countingProtocol } from '../core/counting-protocol.ts'
import {
  type CountingTraceEvent,
  countingCluster,
  deliveries,
  n1,
  n2,
  n3,
  quietCountingProtocol,
} from './counting-cluster.ts'

describe('a run', () => {
  const digestOf = (seed: number, watchers = 1) => {
    const simulator = new Simulator({
      protocol: countingProtocol,
      members: 4,
      seed,
      ...randomFaults(defaultFaultSchedule),
      workload: adding,
    })
    const sums = Array.from({ length: watchers }, () => new RunningDigest())
    for (const sum of sums) simulator.watch(event => sum.add(event))
    simulator.runTo(3_000)
    return sums[0]?.value ?? digest(simulator.members.map(peer => simulator.node(peer)))
  }

  test('is determined by its seed', () => {
    expect(digestOf(1)).toBe(digestOf(1))
    expect(new Set([1, 2, 3, 4].map(seed => digestOf(seed))).size).toBe(4)
    expect(digestOf(1 + 2 ** 32)).not.toBe(digestOf(1))
  })

  test('is not influenced by listeners', () => {
    const ends = [true, false].map(isWatched => {
      const simulator = new Simulator({
        protocol: countingProtocol,
        members: 4,
        seed: 5,
        ...randomFaults(defaultFaultSchedule),
        workload: adding,
      })
      if (isWatched) simulator.watch(() => {})
      simulator.runTo(3_000)
      return [simulator.eventCount, digest(simulator.members.map(peer => simulator.node(peer)))]
    })
    expect(ends[0]).toEqual(ends[1])
  })

  test('is not influenced by a listener that throws, whose error is reported after the event', () => {
    const ends = [0, 2].map(failures => {
      const { simulator, heard } = countingCluster({ protocol: countingProtocol })
      let left = failures
      simulator.watch(() => {
        if (left > 0) throw new Error(`${left--} left`)
      })
      const later: number[] = []
      simulator.watch(({ index }) => later.push(index))
      if (failures > 0) expect(() => simulator.runTo(100)).toThrow('2 left')
      if (failures > 0) expect(() => simulator.runTo(100)).toThrow('1 left')
      simulator.runTo(100)
      expect(later).toEqual(heard.map(({ index }) => index))
      return digest(heard)
    })
    expect(ends[1]).toBe(ends[0])
  })

  test('reports a listener’s error on a fault even if no event follows', () => {
    const { simulator } = countingCluster()
    simulator.runTo(1)
    simulator.watch(() => {
      throw new Error('cannot draw')
    })
    simulator.injectFault({ type: 'heal' })
    expect(() => simulator.runTo(2)).toThrow('cannot draw')
  })

  test('numbers causes before their effects', () => {
    const { heard } = stormy(1)
    for (const event of heard) {
      if (event.cause === null) continue
      expect(event.cause).toBeLessThan(event.index)
    }
    expect(heard.map(({ index }) => index)).toEqual(heard.map((_, index) => index))
    for (const step of deliveries(heard)) {
      const cause = heard[step.cause!]!
      const sent = cause.type === 'step' && cause.effects.some(({ type }) => type === 'send')
      expect(sent).toBe(true)
    }
  })

  test('does not deliver an event to a listener added during that event', () => {
    const { simulator } = countingCluster()
    const heard: number[] = []
    const stop = simulator.watch(() => {
      stop()
      simulator.watch(({ index }) => heard.push(index))
    })
    simulator.runTo(1)
    expect(heard).toEqual([1, 2])
  })

  test('does not call a listener after it unsubscribed', () => {
    const { simulator } = countingCluster()
    let count = 0
    const stop = simulator.watch(() => count++)
    simulator.runTo(1)
    stop()
    simulator.injectFault({ type: 'heal' })
    expect(count).toBe(3)
  })

  test('stops when its condition holds or time runs out', () => {
    const { simulator } = countingCluster({ protocol: countingProtocol })
    expect(simulator.runUntil(() => simulator.node(n1)?.total !== undefined, 100)).toBe(true)
    expect(simulator.nowMs).toBe(0)
    expect(simulator.runUntil(() => false, 105)).toBe(false)
    expect(simulator.nowMs).toBe(105)
  })

  test('stops on a condition that first holds in the last microsecond', () => {
    const { simulator } = countingCluster()
    let isCalled = false
    simulator.callAt(1.001, () => void (isCalled = true)) // 1.001 * 1000 is less than 1001
    expect(simulator.runUntil(() => isCalled, 1.001)).toBe(true)
  })
})

describe('a Byzantine node', () => {
  test('sends changed messages, and is not honest until its actions are removed', () => {
    const { simulator, heard } = countingCluster({ protocol: countingProtocol })
    const actions = [{ type: 'claim', message: 'add', to: n3, field: 'amount', value: 666 }] as const
    simulator.runTo(5)
    simulator.injectFault({ type: 'byzantine', node: n1, actions })
    simulator.runTo(15)
    expect([simulator.isHonest(n1), simulator.isHonest(n2)]).toEqual([false, true])
    const amounts = (node: typeof n1) =>
      deliveries(heard).flatMap(({ node: at, input }: any) =>
        at === node && input.from === n1 && input.message.type === 'add' ? [input.message.amount] : [],
      )
    expect(amounts(n3)).toEqual([666])
    expect(amounts(n2)[0]).toBeLessThanOrEqual(100_000)
    expect(amounts(n2)[0]).not.toBe(666)
    simulator.injectFault({ type: 'byzantine', node: n1, actions: [] })
    expect(simulator.isHonest(n1)).toBe(true)
  })
})

describe('clients', () => {
  test('have one operation in progress, retry as configured, and complete each operation once', () => {
    const { heard } = stormy(2)
    const open = new Map<string, unknown>()
    let ended = 0
    for (const event of heard) {
      if (event.type === 'invoked') {
        expect(open.has(event.client)).toBe(false)
        open.set(event.client, event.operation)
      } else if (event.type === 'completed') {
        expect(open.get(event.client)).toBe(event.operation)
        const cause = heard[event.cause!]!
        const invocation = cause.type === 'step' ? heard[cause.cause!] : cause // without an answer there is no step
        expect(invocation).toMatchObject({ type: 'invoked', client: event.client })
        open.delete(event.client)
        ended++
      }
    }
    expect(ended).toBeGreaterThan(50)
  })

  test('time out', () => {
    const outcomes = new Set<string>()
    const workload = {
      ...adding,
      completeOrRetry(_memory: unknown, _operation: unknown, outcome: Outcome) {
        outcomes.add(outcome.type)
        return outcome
      },
    }
    const { simulator } = countingCluster({ workload, script: [{ atMs: 50, fault: { type: 'pause', node: n1 } }] })
    simulator.runTo(1_000)
    expect([...outcomes].sort()).toEqual(['answered', 'unknown'])
  })

  test('know the members, the time and the end of the run', () => {
    const known: unknown[] = []
    const workload: Workload<CountingSchema> = {
      ...adding,
      nextOperation: (_memory, _random, { members, nowMs, endMs }) => {
        known.push([members, endMs])
        return nowMs < endMs ? { f: 'add', value: 1 } : null
      },
    }
    const { simulator, heard } = countingCluster({ workload, endMs: 300 })
    simulator.runTo(1_000)
    expect(known.at(-1)).toEqual([[n1, n2, n3], 300])
    expect(heard.findLast(({ type }) => type === 'invoked')!.atMs).toBeLessThan(300)
    expect(heard.findLast(({ type }) => type === 'invoked')!.atMs).toBeGreaterThan(200)
  })

  test('without a next operation send no requests', () => {
    const workload: Workload<CountingSchema> = { ...adding, nextOperation: () => null }
    const { simulator, heard } = countingCluster({ workload })
    simulator.runTo(1_000)
    expect(heard.filter(({ type }) => type !== 'step')).toEqual([])
  })
})

describe('a fault schedule', () => {
  test('injects exactly the types of faults that have a weight', () => {
    const struck = new Set<string>()
    for (let seed = 1; seed <= 8; seed++) {
      for (const event of stormy(seed).heard) if (event.type === 'fault') struck.add(event.fault.type)
    }
    expect([...struck].sort()).toEqual(Object.keys(defaultFaultSchedule.weights).sort())
  })

  test.each([
    ['at any time', {}],
    ['during saves', { saveMs: [5, 5], crashWhileSavingPerMille: 500 }],
    ['by failing disks', failingDisks],
  ] as const)('respects the limit on simultaneous crashes when it crashes nodes %s', (_, change) => {
    const most = (downMax: number) => {
      let down = 0
      const { simulator } = countingCluster({
        protocol: countingProtocol,
        members: 7,
        ...randomFaults({ ...defaultFaultSchedule, ...change, downMax }),
      })
      simulator.watch(() => {
        if (simulator.nowMs >= defaultFaultSchedule.untilMs) return
        const gone = simulator.members.filter(
          peer => simulator.nowMs > 0 && (simulator.node(peer) === undefined || simulator.isPaused(peer)),
        )
        down = Math.max(down, gone.length)
      })
      simulator.runTo(defaultFaultSchedule.untilMs - 1)
      return down
    }
    expect([most(2), most(4)]).toEqual([2, 4])
  })

  test('ends by permanently repairing a majority, even while saves are failing', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const { simulator, heard } = stormy(seed, { ...defaultFaultSchedule, ...failingDisks })
      const faults = heard.flatMap(event => (event.type === 'fault' ? [event.fault] : []))
      const repaired = faults.findLast(fault => fault.type === 'partition')!.groups.flat()
      simulator.runTo(simulator.nowMs + 1_000)
      expect(
        repaired.filter(peer => simulator.node(peer) === undefined),
        `seed ${seed}`,
      ).toEqual([])
    }
  })

  test('applies the Byzantine limit to the whole run', () => {
    const silent = { type: 'silent', message: null, to: null } as const
    const { heard } = stormy(1, {
      ...defaultFaultSchedule,
      weights: { byzantine: 1 },
      byzantineNodesMax: 1,
      byzantineActions: [[], [], [], [], [silent]],
    })
    const changed = heard.flatMap(event =>
      event.type === 'fault' && event.fault.type === 'byzantine' ? [event.fault] : [],
    )
    expect(changed.map(({ actions }) => actions.length > 0)).toContain(true)
    expect(new Set(changed.map(({ node }) => node)).size).toBe(1)
  })

  test('counts a Byzantine node that has left', () => {
    const { heard } = stormy(2, {
      ...churnFaultSchedule,
      weights: { byzantine: 1, join: 1, leave: 1 },
      byzantineNodesMax: 1,
      byzantineActions: [[{ type: 'silent', message: null, to: null }]],
    })
    const faults = heard.flatMap(event => (event.type === 'fault' ? [event.fault] : []))
    const [node] = faults.flatMap(fault => (fault.type === 'byzantine' ? [fault.node] : []))
    const left = faults.findIndex(fault => fault.type === 'leave' && fault.node === node)
    expect(left).toBeGreaterThan(0)
    expect(faults.slice(left).filter(({ type }) => type === 'byzantine')).toEqual([])
  })

  test('gives each new node an unused name', () => {
    const { heard } = stormy(2, { ...churnFaultSchedule, weights: { join: 1, leave: 1 } })
    const joined = heard.flatMap(event =>
      event.type === 'fault' && event.fault.type === 'join' ? [event.fault.node] : [],
    )
    expect(joined.length).toBeGreaterThan(3)
    expect(joined).toEqual(joined.map((_, index) => `n${index + 6}`))
  })

  test('never reuses the name of a scripted node that has left', () => {
    const { simulator, heard } = countingCluster({
      ...randomFaults({ ...churnFaultSchedule, weights: { join: 1 } }),
      script: [
        { atMs: 1, fault: { type: 'join', node: peerId('n4') } },
        { atMs: 2, fault: { type: 'join', node: peerId('n5') } },
        { atMs: 3, fault: { type: 'leave', node: peerId('n4') } },
      ],
    })
    simulator.runTo(churnFaultSchedule.untilMs)
    const joined = heard.flatMap(event =>
      event.type === 'fault' && event.fault.type === 'join' ? [event.fault.node] : [],
    )
    expect(joined).toEqual(['n4', 'n5', 'n6', 'n7', 'n8', 'n9', 'n10', 'n11'])
  })

  test('draws the same faults however often the nodes save', () => {
    const faultsOf = (workload: typeof adding | undefined) => {
      const faultSchedule = { ...defaultFaultSchedule, weights: { loss: 1, delay: 1 }, crashWhileSavingPerMille: 0 }
      const { simulator, heard } = countingCluster({
        ...randomFaults(faultSchedule),
        ...(workload === undefined ? {} : { workload }),
      })
      simulator.runTo(5_000)
      return heard.flatMap(event => (event.type === 'fault' ? [event.fault] : []))
    }
    expect(faultsOf(undefined).length).toBeGreaterThan(10)
    expect(faultsOf(adding)).toEqual(faultsOf(undefined))
  })

  test('can crash nodes during a save', () => {
    const aimed: FaultSchedule = {
      ...defaultFaultSchedule,
      weights: { heal: 1 },
      saveMs: [5, 5],
      crashWhileSavingPerMille: 500,
    }
    const { heard } = stormy(3, aimed)
    const crashes = heard.filter(event => event.type === 'fault' && event.fault.type === 'crash')
    expect(crashes.length).toBeGreaterThan(0)
    for (const crash of crashes) {
      const { node } = (crash as any).fault
      const before = heard.slice(0, crash.index).findLast(event => event.type === 'step' && event.node === node)!
      expect(crash.atMs - before.atMs).toBeLessThanOrEqual(5)
    }
  })

  test.each([1, 2, 3, 4, 5])('ends with a running, connected majority that makes progress: seed %i', seed => {
    const { simulator } = stormy(seed)
    const { livenessCore } = simulator
    expect(livenessCore.length).toBeGreaterThanOrEqual(3)
    const before = livenessCore.map(peer => simulator.node(peer)!.total)
    simulator.runTo(defaultFaultSchedule.untilMs + 3_000)
    expect(simulator.livenessCore).toEqual(livenessCore)
    for (const [index, peer] of livenessCore.entries())
      expect(simulator.node(peer)!.total).toBeGreaterThan(before[index]!)
  })
})

describe('large clusters and long runs', () => {
  test('300 ping nodes trust each other within 100 ms', () => {
    const simulator = new Simulator({ protocol: ping(), members: 300, seed: 1 })
    simulator.runTo(100)
    for (const peer of simulator.members) expect(simulator.node(peer)!.alive.size).toBe(299)
  })

  const { onPeers: _unused, ...withoutOnPeers } = quietCountingProtocol
  test.each([
    ['plain', withoutOnPeers],
    ['with calls', withCalls({ ...withoutOnPeers, timeoutMs: 100, onCall: {}, onReply: {} })],
  ])('a join does not notify 10,000 members if the protocol has no handler for it: %s', (_kind, protocol) => {
    const simulator = new Simulator({ protocol, members: 10_000, seed: 1 })
    simulator.runTo(1)
    const events: CountingTraceEvent[] = []
    simulator.watch(event => events.push(event))
    simulator.injectFault({ type: 'join', node: peerId('last') })
    simulator.runTo(2)
    expect(events.map(({ type }) => type)).toEqual(['fault', 'step'])
    expect(simulator.members).toHaveLength(10_001)
  })

  test('pending events and state size stay bounded over time', () => {
    const simulator = new Simulator({ protocol: ping(), members: 5, seed: 1 })
    simulator.runTo(10_000)
    const before = [simulator.pendingCount, digest(simulator.node(n1)!.alive)]
    simulator.runTo(1_000_000)
    expect(simulator.pendingCount).toBeLessThanOrEqual((before[0] as number) + 10)
    expect(digest(simulator.node(n1)!.alive)).toBe(before[1])
  })
})

const failingDisks = {
  everyMs: [5, 20],
  saveMs: [30, 30],
  weights: { disk: 2, crash: 1, restart: 4, partition: 1 },
} as const

/** Three clients, each adding one to a random node. */
const adding: Workload<CountingSchema, object> = {
  clientCount: 3,
  thinkTimeMs: [1, 20],
  attemptTimeoutMs: 100,
  initialMemory: () => ({}),
  nextOperation: () => ({ f: 'add', value: 1 }),
  requestFor: () => ({ type: 'add', amount: 1 }),
  completeOrRetry: (_memory, _operation, outcome) => (outcome.type === 'refused' ? 'again' : outcome),
}

function stormy(seed: number, faultSchedule: FaultSchedule = defaultFaultSchedule) {
  const simulator = new Simulator({
    protocol: countingProtocol,
    members: 5,
    seed,
    workload: adding,
    ...randomFaults(faultSchedule),
  })
  const heard: CountingTraceEvent[] = []
  simulator.watch(event => heard.push(event))
  simulator.runTo(defaultFaultSchedule.untilMs + 10)
  return { simulator, heard }
}
