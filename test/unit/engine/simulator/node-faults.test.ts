// Checks that faults have the effects on a simulated node that they have on a real machine. The tests use one fault at
// a time.

import { describe, expect, test } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import type { Outcome } from '../../../../src/engine/core/request-outcome.ts'
import type { Fault } from '../../../../src/engine/faults/fault.ts'
import { networkLatency } from '../../../../src/engine/faults/network-conditions.ts'
import { prepareExperiment } from '../../../../src/lab/experiment.ts'
import ping from '../../../../src/protocols/ping/lab.ts'
import { countingProtocol } from '../core/counting-protocol.ts'
import {
  type CountingSimulator,
  type CountingTraceEvent,
  countingCluster,
  forwardingProtocol,
  n1,
  n2,
  n3,
} from './counting-cluster.ts'

const n4 = peerId('n4')

describe('a save of 40 ms', () => {
  const saving = () => {
    const { simulator, heard } = countingCluster({ saveMs: [40, 40] })
    simulator.runTo(1)
    const outcomes: Outcome[] = []
    simulator.callAt(10, () => simulator.request(n1, { type: 'add', amount: 5 }, outcome => outcomes.push(outcome)))
    return { simulator, heard, outcomes }
  }

  test('delays the other effects of its step and all further inputs', () => {
    const { simulator, heard, outcomes } = saving()
    simulator.callAt(20, () => simulator.request(n1, { type: 'add', amount: 1 }, outcome => outcomes.push(outcome)))
    simulator.runTo(49)
    expect(outcomes).toEqual([])
    simulator.runTo(51)
    expect(outcomes).toEqual([{ type: 'answered', response: 5 }])
    simulator.runTo(91)
    expect(outcomes).toEqual([
      { type: 'answered', response: 5 },
      { type: 'answered', response: 6 },
    ])
    const step = heard.find(({ type, atMs }) => type === 'step' && atMs === 10)!
    expect(heard.find(({ type }) => type === 'synced')).toMatchObject({ node: n1, atMs: 50, cause: step.index })
  })

  test.each([
    ['synced', 30, 0, 'the previous save'],
    ['unsynced', 30, 5, 'also the save in flight'],
    ['lost', 30, 0, 'nothing'],
    ['synced', 60, 5, 'what had reached the disk'],
    ['unsynced', 60, 5, 'what had reached the disk'],
    ['lost', 60, 0, 'nothing'],
  ] as const)('with a crash (disk %s) at %i ms recovers a total of %i: %s', (disk, atMs, total, _what) => {
    const { simulator, outcomes } = saving()
    simulator.callAt(atMs, () => simulator.injectFault({ type: 'crash', node: n1, disk }))
    simulator.callAt(70, () => simulator.injectFault({ type: 'restart', node: n1 }))
    simulator.runTo(65)
    expect(simulator.node(n1)).toBeUndefined()
    simulator.runTo(80)
    expect(simulator.node(n1)!.total).toBe(total)
    expect(outcomes).toEqual([
      atMs < 50 ? { type: 'unknown', reason: 'the node crashed' } : { type: 'answered', response: 5 },
    ])
  })
})

describe('a paused node', () => {
  test('queues its inputs and handles them in order on resume', () => {
    const { simulator, heard } = countingCluster()
    simulator.runTo(1)
    simulator.injectFault({ type: 'pause', node: n1 })
    for (const amount of [1, 2, 3])
      simulator.callAt(amount * 10, () => void simulator.request(n1, { type: 'add', amount }))
    simulator.runTo(99)
    expect(simulator.node(n1)!.total).toBe(0)
    simulator.callAt(100, () => simulator.injectFault({ type: 'resume', node: n1 }))
    simulator.runTo(101)
    expect(asked(heard)).toEqual([
      [100, 1],
      [100, 2],
      [100, 3],
    ])
  })

  test.each(['synced', 'unsynced'] as const)(
    'finishes its save without responding, and keeps it after a crash (disk %s)',
    disk => {
      const { simulator, heard } = countingCluster({ saveMs: [40, 40] })
      simulator.runTo(1)
      const outcomes: Outcome[] = []
      simulator.request(n1, { type: 'add', amount: 5 }, outcome => outcomes.push(outcome))
      simulator.runTo(20)
      simulator.injectFault({ type: 'pause', node: n1 })
      simulator.runTo(100)
      expect([outcomes, heard.filter(({ type }) => type === 'synced')]).toEqual([[], []])
      simulator.injectFault({ type: 'crash', node: n1, disk })
      simulator.injectFault({ type: 'restart', node: n1 })
      expect(simulator.node(n1)!.total).toBe(5)
    },
  )

  test('must have been running, not crashed', () => {
    const { simulator } = countingCluster()
    simulator.runTo(1)
    simulator.injectFault({ type: 'crash', node: n1, disk: 'synced' })
    simulator.injectFault({ type: 'pause', node: n1 })
    simulator.injectFault({ type: 'restart', node: n1 })
    expect(simulator.isPaused(n1)).toBe(false)
  })
})

test('a slow node schedules only one wake-up despite repeated restarts', () => {
  const { simulator } = countingCluster()
  simulator.runTo(1)
  simulator.injectFault({ type: 'slow', node: n1, byMs: 25 })
  for (let count = 0; count < 10; count++) {
    simulator.injectFault({ type: 'crash', node: n1, disk: 'synced' })
    simulator.injectFault({ type: 'restart', node: n1 })
    for (let amount = 1; amount <= 5; amount++) simulator.request(n1, { type: 'add', amount })
    simulator.runTo(simulator.nowMs + 1)
  }
  simulator.runTo(simulator.nowMs + 50)
  expect(simulator.pendingCount).toBe(1)
})

test('a slow node schedules only one wake-up when messages arrive exactly as a step ends', () => {
  const { simulator } = prepareExperiment({ lab: ping, seed: 1, nodeCount: 20 })
  simulator.runTo(1)
  for (const node of simulator.members) simulator.injectFault({ type: 'slow', node, byMs: 50 })
  simulator.runTo(10_000)
  expect(simulator.pendingCount).toBeLessThanOrEqual(40) // a timer and a wake-up of each
})

test('a slow node delays each step by the configured time', () => {
  const { simulator, heard } = countingCluster()
  simulator.runTo(1)
  simulator.injectFault({ type: 'slow', node: n1, byMs: 25 })
  for (const amount of [1, 2, 3]) simulator.callAt(10, () => void simulator.request(n1, { type: 'add', amount }))
  simulator.runTo(100)
  expect(asked(heard)).toEqual([
    [35, 1],
    [60, 2],
    [85, 3],
  ])
})

test('an input that arrives as a slow step ends does not jump the queue', () => {
  const { simulator, heard } = countingCluster({
    protocol: forwardingProtocol(n2, n1),
    network: networkLatency(30, 30),
  })
  simulator.runTo(1)
  simulator.injectFault({ type: 'slow', node: n1, byMs: 25 })
  simulator.callAt(5, () => void simulator.request(n2, { type: 'add', amount: 7 })) // its message arrives at 35
  for (const amount of [1, 2]) simulator.callAt(10, () => void simulator.request(n1, { type: 'add', amount }))
  simulator.runTo(100)
  const steps = heard.flatMap(event =>
    event.type === 'step' && event.node === n1 ? [[event.atMs, event.input.type]] : [],
  )
  expect(steps).toEqual([
    [0, 'start'],
    [35, 'request'],
    [60, 'request'],
    [85, 'message'],
  ])
})

describe('a job', () => {
  const proving = (cut?: (simulator: CountingSimulator) => void) => {
    const { simulator, heard } = countingCluster()
    simulator.runTo(1)
    const outcomes: [number, Outcome][] = []
    simulator.callAt(10, () =>
      simulator.request(n1, { type: 'prove', text: 'ab' }, outcome => outcomes.push([simulator.nowMs, outcome])),
    )
    cut?.(simulator)
    simulator.runTo(200)
    return { heard, outcomes }
  }

  test('takes its declared duration and delivers its result as an input', () => {
    const { heard, outcomes } = proving()
    expect(outcomes).toMatchObject([[expect.any(Number), { type: 'answered', response: true }]])
    expect(outcomes[0]![0]).toBeGreaterThanOrEqual(30)
    expect(outcomes[0]![0]).toBeLessThanOrEqual(40)
    const done = heard.find(event => event.type === 'step' && event.input.type === 'done')!
    expect(heard[done.cause!]).toMatchObject({ type: 'step', node: n1, atMs: 10 })
  })

  test('takes the same time regardless of other nodes', () => {
    const { outcomes } = proving(simulator => void simulator.request(n2, { type: 'add', amount: 1 }))
    expect(outcomes).toEqual(proving().outcomes)
  })

  test('is dropped in a crash', () => {
    const { heard, outcomes } = proving(simulator => {
      simulator.callAt(15, () => simulator.injectFault({ type: 'crash', node: n1, disk: 'synced' }))
      simulator.callAt(16, () => simulator.injectFault({ type: 'restart', node: n1 }))
    })
    expect(outcomes).toEqual([[15, { type: 'unknown', reason: 'the node crashed' }]])
    expect(heard.some(event => event.type === 'step' && event.input.type === 'done')).toBe(false)
  })
})

describe('a request', () => {
  const outcomeOf = (
    prepare: (simulator: CountingSimulator) => void,
    then: (simulator: CountingSimulator, requestId: any) => void = () => {},
  ) => {
    const { simulator } = countingCluster()
    simulator.runTo(1)
    prepare(simulator)
    const outcomes: Outcome[] = []
    const requestId = simulator.request(n1, { type: 'prove', text: 'ab' }, outcome => outcomes.push(outcome))
    then(simulator, requestId)
    simulator.runTo(500)
    return outcomes
  }

  test('to a node that is down is refused, since it never has an effect', () => {
    expect(outcomeOf(simulator => simulator.injectFault({ type: 'crash', node: n1, disk: 'synced' }))).toEqual([
      { type: 'refused', reason: 'the node is down' },
    ])
  })

  test('to a node that is not a member is refused', () => {
    expect(outcomeOf(simulator => simulator.injectFault({ type: 'leave', node: n1 }))).toEqual([
      { type: 'refused', reason: 'the node is down' },
    ])
  })

  test('whose node crashes has an unknown outcome, even if the node never handled it', () => {
    const crash = (simulator: CountingSimulator) =>
      simulator.callAt(5, () => simulator.injectFault({ type: 'crash', node: n1, disk: 'synced' }))
    const unknown = [{ type: 'unknown', reason: 'the node crashed' }]
    expect(outcomeOf(crash)).toEqual(unknown)
    expect(outcomeOf(simulator => simulator.injectFault({ type: 'pause', node: n1 }), crash)).toEqual(unknown)
  })

  test('that times out has an unknown outcome, and a late answer is ignored', () => {
    const giveUp = (simulator: CountingSimulator, requestId: any) =>
      simulator.callAt(5, () => simulator.timeOut(requestId))
    expect(outcomeOf(() => {}, giveUp)).toEqual([{ type: 'unknown', reason: 'no answer in time' }])
  })

  test('cannot time out after it completes', () => {
    const giveUp = (simulator: CountingSimulator, requestId: any) =>
      simulator.callAt(300, () => simulator.timeOut(requestId))
    expect(outcomeOf(() => {}, giveUp)).toEqual([{ type: 'answered', response: true }])
  })

  test('that the node abandons has an unknown outcome', () => {
    const [first] = outcomeOf(
      simulator => simulator,
      simulator => void simulator.request(n1, { type: 'prove', text: 'c' }),
    )
    expect(first).toEqual({ type: 'unknown', reason: 'another came' })
  })
})

describe('membership', () => {
  test('does not change when a member joins again', () => {
    const { simulator, heard } = countingCluster()
    simulator.runTo(1)
    const length = heard.length
    simulator.injectFault({ type: 'join', node: n1 })
    simulator.runTo(100)
    expect(heard.slice(length).map(({ type }) => type)).toEqual(['fault'])
  })

  test('changes notify existing members and start new ones', () => {
    const { simulator, heard } = countingCluster()
    simulator.runTo(1)
    simulator.callAt(10, () => simulator.injectFault({ type: 'join', node: n4 }))
    simulator.callAt(20, () => simulator.injectFault({ type: 'leave', node: n3 }))
    simulator.runTo(30)
    const told = heard.flatMap(event =>
      event.type === 'step' && event.atMs >= 10
        ? [[event.atMs, event.node, event.input.type, (event.input as any).peers]]
        : [],
    )
    expect(told).toEqual([
      [10, n1, 'peers', [n2, n3, n4]],
      [10, n2, 'peers', [n1, n3, n4]],
      [10, n3, 'peers', [n1, n2, n4]],
      [10, n4, 'start', undefined],
      [20, n1, 'peers', [n2, n4]],
      [20, n2, 'peers', [n1, n4]],
      [20, n4, 'peers', [n1, n2]],
    ])
    expect(simulator.members).toEqual([n1, n2, n4])
    expect(simulator.node(n3)).toBeUndefined()
  })

  test('changes let a listener read the liveness core at any time', () => {
    const { simulator } = countingCluster()
    simulator.runTo(1)
    const groups: (readonly PeerId[])[] = []
    simulator.watch(() => groups.push(simulator.livenessCore))
    simulator.injectFault({ type: 'join', node: n4 })
    simulator.runTo(2)
    const before = [n1, n2, n3]
    expect(groups).toEqual([before, before, before, before, [n1, n2, n3, n4]])
  })

  test.each([
    ['only through the input that reports them', 'pause', 'resume', [2, 3]],
    ['at its start', 'crash', 'restart', [3]],
  ] as const)('changes reach a node %s', (_when, stop, goOn, receiversPerTick) => {
    const { simulator, heard } = countingCluster({ protocol: countingProtocol, members: 3 })
    simulator.runTo(1)
    simulator.injectFault(stop === 'crash' ? { type: 'crash', node: n1, disk: 'synced' } : { type: 'pause', node: n1 })
    simulator.runTo(15) // a timer has fired
    simulator.injectFault({ type: 'join', node: n4 })
    simulator.injectFault({ type: goOn, node: n1 })
    simulator.runTo(26)
    const ticks = heard.flatMap(event =>
      event.type === 'step' && event.node === n1 && event.input.type === 'timer' ? [event.effects] : [],
    )
    expect(ticks.map(effects => effects.filter(({ type }) => type === 'send').length)).toEqual(receiversPerTick)
  })

  test.each<Fault>([
    { type: 'leave', node: n4 },
    { type: 'crash', node: n4, disk: 'synced' },
  ])('changes do not start a joining node if %o follows immediately', fault => {
    const { simulator, heard } = countingCluster()
    simulator.runTo(1)
    simulator.injectFault({ type: 'join', node: n4 })
    simulator.injectFault(fault)
    simulator.runTo(10)
    expect(heard.filter(event => event.type === 'step' && event.node === n4)).toEqual([])
    expect(simulator.node(n4)).toBeUndefined()
  })

  test('changes give a rejoining node an empty disk', () => {
    const { simulator } = countingCluster()
    simulator.runTo(1)
    simulator.request(n1, { type: 'add', amount: 5 })
    simulator.runTo(2)
    simulator.injectFault({ type: 'leave', node: n1 })
    simulator.injectFault({ type: 'join', node: n1 })
    simulator.runTo(3)
    expect(simulator.node(n1)!.total).toBe(0)
  })
})

function asked(heard: readonly CountingTraceEvent[]): [number, number][] {
  return heard.flatMap<[number, number]>(event =>
    event.type === 'step' && event.input.type === 'request' && event.input.request.type === 'add'
      ? [[event.atMs, event.input.request.amount]]
      : [],
  )
}
