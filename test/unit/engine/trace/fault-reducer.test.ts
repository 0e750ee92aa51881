// Checks that the fault reducer tracks which nodes are up, paused, Byzantine and members after any sequence of faults.

import { expect, test } from 'vitest'
import { memberIds, peerId } from '../../../../src/engine/core/ids.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { type Fault, fault } from '../../../../src/engine/faults/fault.ts'
import { isLinkCut } from '../../../../src/engine/faults/network-conditions.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import type { TraceEvent } from '../../../../src/engine/trace/event.ts'
import { findActiveFault, initialFaultState, reduceFaults } from '../../../../src/engine/trace/fault-reducer.ts'
import { ping } from '../../../../src/protocols/ping/protocol.ts'

const [n1, n2, n3] = memberIds(3) as [never, never, never]
const link = { from: n1, to: n2 }
const start = { type: 'step', node: n1, input: { type: 'start' } } as unknown as TraceEvent
const actions = [{ type: 'replay', message: null, to: null }] as const

const stateAfter = (...steps: readonly (Fault | 'start')[]) =>
  steps
    .map(step => (step === 'start' ? start : ({ type: 'fault', fault: step } as unknown as TraceEvent)))
    .reduce(reduceFaults, initialFaultState([n1, n2, n3]))

const crash: Fault = { type: 'crash', node: n1, disk: 'synced' }
const pause: Fault = { type: 'pause', node: n1 }
const betrayal: Fault = { type: 'byzantine', node: n1, actions }

test.each<[string, readonly (Fault | 'start')[], readonly string[]]>([
  ['a crash ends a pause', [pause, crash], ['down n1']],
  ['a node is paused once', [pause, pause], ['paused n1']],
  [
    'a link is cut once',
    [
      { type: 'cut', ...link },
      { type: 'cut', ...link },
    ],
    ['cut null'],
  ],
  ['a start ends a crash', [crash, 'start'], []],
  ['a node that is down cannot be paused', [crash, pause], ['down n1']],
  ['a byzantine node stays byzantine over a restart', [betrayal, crash, 'start'], ['byzantine n1']],
  ['a node without byzantine actions is honest', [betrayal, { ...betrayal, actions: [] }], []],
  ['a node’s faults are cleared when it leaves', [betrayal, crash, { type: 'leave', node: n1 }], []],
  [
    'a fault on a departed node has no effect, even after it rejoins',
    [{ type: 'leave', node: n1 }, betrayal, pause, crash, { type: 'join', node: n1 }],
    [],
  ],
  [
    'a partition replaces the last one',
    [
      { type: 'partition', groups: [[n1]] },
      { type: 'partition', groups: [[n2]] },
    ],
    ['partitioned null'],
  ],
  [
    'only the same link is mended',
    [
      { type: 'cut', ...link },
      { type: 'mend', from: n2, to: n1 },
    ],
    ['cut null'],
  ],
  ['healing ends faults of the network only', [crash, { type: 'cut', ...link }, { type: 'heal' }], ['down n1']],
])('%s', (_, steps, expected) => {
  expect(stateAfter(...steps).activeFaults.map(({ type, peer }) => `${type} ${peer}`)).toEqual(expected)
})

test('ignores repeated joins and leaves', () => {
  const joined = { type: 'join', node: peerId('n4') } as const
  expect(stateAfter(joined, joined, { type: 'leave', node: n2 }).members.all).toEqual(['n1', 'n3', 'n4'])
})

test('the network follows partitions and cuts', () => {
  const { network } = stateAfter({ type: 'partition', groups: [[n1, n2], [n3]] }, { type: 'cut', ...link })
  expect([isLinkCut(network, n1, n2), isLinkCut(network, n2, n1), isLinkCut(network, n2, n3)]).toEqual([
    true,
    false,
    true,
  ])
})

test('handles every known fault type and throws on an unknown one', () => {
  const random = new SeededRandom(1)
  for (let sample = 0; sample < 500; sample++) expect(() => stateAfter(fault.sample(random))).not.toThrow()
  expect(() => stateAfter({ type: 'flood' } as never)).toThrow('unreachable')
})

test('agrees with the simulator on members and faults for any fault sequence', () => {
  for (let seed = 1; seed <= 60; seed++) {
    const random = new SeededRandom(seed)
    const simulator = new Simulator({ protocol: ping(), members: 3, seed })
    let state = initialFaultState(simulator.members)
    simulator.watch(event => void (state = reduceFaults(state, event)))
    for (let count = 0; count < 60; count++) {
      simulator.injectFault(fault.sample(random))
      if (random.chance(0.5)) continue
      simulator.runTo(simulator.nowMs + 1)
      const reduced = state.members.all.map(peer => [
        peer,
        ...(['down', 'paused', 'byzantine'] as const).map(type => findActiveFault(state, peer, type) !== undefined),
      ])
      const simulated = simulator.members.map(peer => [
        peer,
        simulator.node(peer) === undefined,
        simulator.isPaused(peer),
        !simulator.isHonest(peer),
      ])
      expect(reduced, `seed ${seed}`).toEqual(simulated)
    }
  }
})

test('an event without a fault returns the same state', () => {
  const state = stateAfter(crash, 'start')
  expect(reduceFaults(state, start)).toBe(state)
})
