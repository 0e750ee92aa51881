// Checks that a run with random manual actions can be reproduced from its seed and the recorded actions.

import { describe, expect, test } from 'vitest'
import { type Digest, peerId } from '../../../../src/engine/core/ids.ts'
import { type Random, SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { RunningDigest } from '../../../../src/engine/core/state-digest.ts'
import type { Fault } from '../../../../src/engine/faults/fault.ts'
import { defaultFaultSchedule } from '../../../../src/engine/faults/fault-schedule.ts'
import { randomFaults } from '../../../../src/engine/simulator/nemesis.ts'
import type { SimulatorOptions } from '../../../../src/engine/simulator/options.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import type { TraceEvent } from '../../../../src/engine/trace/event.ts'
import { fromJson, toJson } from '../../../../src/engine/trace/extended-json.ts'
import {
  actionAt,
  type ManualAction,
  manualActionsMax,
  manualActionsValidator,
  type TimedManualAction,
} from '../../../../src/engine/trace/manual-actions.ts'
import { type Ping, type PingNode, ping, schema } from '../../../../src/protocols/ping/protocol.ts'

const [n1, n2, n3] = [peerId('n1'), peerId('n2'), peerId('n3')]

function begin(options: Partial<SimulatorOptions<Ping, PingNode>> = {}) {
  const simulator = new Simulator<Ping, PingNode>({ protocol: ping(), members: 3, seed: 1, ...options })
  const heard: TraceEvent<Ping>[] = []
  simulator.watch(event => heard.push(event))
  return { simulator, heard }
}

const messageTo = (simulator: Simulator<Ping, PingNode>, node = n2) =>
  simulator.pending().find(pending => pending.type === 'message' && pending.node === node)!

const hears = (heard: readonly TraceEvent<Ping>[], cause: number, node = n2) =>
  heard.filter(
    ({ type, cause: from, ...step }) => type === 'step' && from === cause && 'node' in step && step.node === node,
  )

describe('the pending events', () => {
  test('are messages in flight and running timers, soonest first', () => {
    const { simulator } = begin()
    simulator.runTo(0)
    const pending = simulator.pending()
    expect(pending.map(({ dueMs }) => dueMs)).toEqual(pending.map(({ dueMs }) => dueMs).toSorted((a, b) => a - b))
    expect(pending.filter(({ type }) => type === 'message')).toHaveLength(6)
    expect(pending.filter(({ type }) => type === 'timer').map(({ dueMs }) => dueMs)).toContain(500)
  })

  test('list a reset timer only at its new time', () => {
    const { simulator } = begin()
    simulator.runTo(499)
    const rounds = () =>
      simulator.pending().flatMap(one => (one.type === 'timer' && one.timer.type === 'round' ? [one.dueMs] : []))
    expect(rounds()).toEqual([500, 500, 500])
    simulator.runTo(501)
    expect(rounds()).toEqual([1_000, 1_000, 1_000])
  })

  test('exclude a crashed node’s timers', () => {
    const { simulator } = begin()
    simulator.runTo(100)
    simulator.injectFault({ type: 'crash', node: n2, disk: 'synced' })
    expect(simulator.pending().some(({ type, node }) => type === 'timer' && node === n2)).toBe(false)
  })
})

describe('a message in flight', () => {
  const caught = (act: (id: number) => ManualAction<Ping>) => {
    const { simulator, heard } = begin()
    simulator.runTo(0)
    const message = messageTo(simulator)
    const isDone = simulator.perform(act(message.id))
    const wasAt = simulator.nowMs
    simulator.runTo(400)
    const cause = message.type === 'message' ? message.cause : -1
    return { isDone, heard, message, wasAt, arrivals: hears(heard, cause) }
  }

  test('can be delivered at once', () => {
    const { arrivals, wasAt } = caught(pending => ({ type: 'deliver', pendingId: pending }))
    expect(arrivals.map(({ atMs }) => atMs)).toEqual([wasAt])
  })

  test('can be dropped, and the trace has the reason', () => {
    const { arrivals, heard, message } = caught(pending => ({ type: 'drop', pendingId: pending }))
    expect(arrivals).toEqual([])
    expect(heard).toContainEqual(expect.objectContaining({ type: 'intervention', verb: 'drop', node: n2 }))
    expect(heard).toContainEqual(
      expect.objectContaining({ type: 'lost', reason: 'dropped', to: n2, cause: (message as { cause: number }).cause }),
    )
  })

  test('can be delayed', () => {
    const { arrivals, message } = caught(pending => ({ type: 'delay', byMs: 70, pendingId: pending }))
    expect(arrivals.map(({ atMs }) => atMs)).toEqual([message.dueMs + 70])
  })

  test('can be duplicated', () => {
    expect(caught(pending => ({ type: 'duplicate', pendingId: pending })).arrivals).toHaveLength(2)
  })

  test('can be replaced by another message', () => {
    const message = { type: 'ping', sequenceNumber: 77 } as const
    const { arrivals } = caught(pending => ({ type: 'corrupt', message, pendingId: pending }))
    expect(arrivals).toEqual([expect.objectContaining({ input: expect.objectContaining({ message }) })])
  })
})

describe('a manual action', () => {
  test('targets event IDs that are unaffected by other scheduled callbacks', () => {
    const idsAfter = (callCount: number) => {
      const { simulator } = begin()
      for (let call = 0; call < callCount; call++) simulator.callAt(call, () => {})
      simulator.runTo(100)
      return simulator.pending().map(({ id }) => id)
    }
    expect(idsAfter(9)).toEqual(idsAfter(0))
  })

  test('on an event that is no longer pending has no effect and no trace event', () => {
    const { simulator, heard } = begin()
    simulator.runTo(0)
    const { id } = messageTo(simulator)
    simulator.runTo(100)
    const length = heard.length
    expect(simulator.perform({ type: 'drop', pendingId: id })).toBe(false)
    expect([heard.length, simulator.manualActionCount]).toEqual([length, 0])
  })

  test('on a timer can only fire it early', () => {
    const { simulator, heard } = begin()
    simulator.runTo(100)
    const timer = simulator.pending().find(({ type }) => type === 'timer')!
    expect(simulator.perform({ type: 'drop', pendingId: timer.id })).toBe(false)
    expect(simulator.perform({ type: 'deliver', pendingId: timer.id })).toBe(true)
    simulator.runTo(100)
    expect(heard.at(-1)).toMatchObject({ type: 'step', atMs: 100, node: timer.node, input: { type: 'timer' } })
  })
})

interface Steered {
  readonly manualActions: readonly TimedManualAction<Ping>[]
  readonly durationMs: number
  readonly digest: Digest
}

/** Runs a simulation with random manual actions, and records them. */
function steer(seed: number, options: Partial<SimulatorOptions<Ping, PingNode>>): Steered {
  const random = new SeededRandom(seed)
  const { simulator, heard } = begin(options)
  const manualActions: TimedManualAction<Ping>[] = []
  for (let turn = 0; turn < 60; turn++) {
    if (random.chance(0.4)) simulator.runTo(simulator.nowMs + random.between(0, 90) / 2)
    for (let count = random.between(0, 5); count > 0; count--) simulator.advance()
    const { length } = simulator.pending()
    const act = drawAct(random, simulator.pending()[random.between(0, length)]?.id ?? -1)
    const manualAction = { afterEventCount: simulator.eventCount, atMs: simulator.nowMs, action: act }
    if (simulator.perform(act)) manualActions.push(manualAction)
  }
  const durationMs = simulator.nowMs + 200
  simulator.runTo(durationMs)
  return { manualActions, durationMs, digest: digestOf(heard) }
}

function drawAct(random: Random, pending: number): ManualAction<Ping> {
  const acts: readonly ManualAction<Ping>[] = [
    { type: 'deliver', pendingId: pending },
    { type: 'drop', pendingId: pending },
    { type: 'duplicate', pendingId: pending },
    { type: 'delay', byMs: random.between(0, 300), pendingId: pending },
    { type: 'corrupt', message: { type: 'pong', sequenceNumber: 3 }, pendingId: pending },
    { type: 'fault', fault: { type: 'crash', node: n1, disk: 'synced' } },
    { type: 'fault', fault: { type: 'restart', node: n1 } },
    { type: 'fault', fault: { type: 'pause', node: n3 } },
    { type: 'fault', fault: { type: 'resume', node: n3 } },
    { type: 'fault', fault: { type: 'partition', groups: [[n1], [n2, n3]] } },
    { type: 'fault', fault: { type: 'heal' } },
    { type: 'request', node: n2, request: { type: 'getAlivePeers' } },
  ]
  return random.pick(acts)
}

function digestOf(heard: readonly TraceEvent[]): Digest {
  const digest = new RunningDigest()
  for (const event of heard) digest.add(event)
  return digest.value
}

describe.each([
  ['a run without faults', {}],
  ['a run with random faults', randomFaults(defaultFaultSchedule)],
  ['a run with slow disks', { saveMs: [1, 40] as const }],
])('%s and manual actions', (_, options) => {
  test.each(Array.from({ length: 20 }, (_, seed) => seed))('is reproducible from seed %i and its actions', seed => {
    const steered = steer(seed, options)
    const { manualActions, durationMs } = steered
    const again = (play: (simulator: Simulator<Ping, PingNode>) => void) => {
      const { simulator, heard } = begin({ ...options, manualActions })
      play(simulator)
      simulator.runTo(durationMs)
      return { manualActionCount: simulator.manualActionCount, digest: digestOf(heard) }
    }
    const expected = { manualActionCount: manualActions.length, digest: steered.digest }
    expect(again(() => {})).toEqual(expected)
    expect(again(simulator => Array.from({ length: 100 }, () => simulator.advance()))).toEqual(expected)
    const slices = Array.from({ length: Math.ceil(durationMs / 7) }, (_, slice) => slice * 7)
    expect(again(simulator => slices.forEach(atMs => void simulator.runTo(Math.min(atMs, durationMs))))).toEqual(
      expected,
    )
  })

  test('has actions that survive a round trip through JSON', () => {
    const { manualActions } = steer(1, options)
    const read = fromJson(JSON.parse(JSON.stringify(toJson(manualActions))))
    expect(manualActionsValidator(schema).check(read, 'edits')).toEqual(manualActions)
  })
})

test('replays a trace’s maximum number of requests at a single instant', () => {
  const request = { type: 'request', node: n1, request: { type: 'getAlivePeers' } } as const
  const { simulator, heard } = begin({ manualActions: Array(manualActionsMax).fill(actionAt(10, request)) })
  simulator.runTo(10)
  expect(heard.filter(event => event.type === 'step' && event.input.type === 'request')).toHaveLength(manualActionsMax)
})

test.each([
  [[{ afterEventCount: -1, atMs: 0, action: { type: 'fault', fault: { type: 'heal' } } }], 'edits.0.afterEventCount'],
  [[{ afterEventCount: 1, atMs: 0, action: { type: 'fault', fault: { type: 'heel' } } }], 'edits.0.action.fault'],
  [
    [{ afterEventCount: 1, atMs: 0, action: { type: 'request', node: 'n1', request: { type: 'isAlive' } } }],
    'edits.0.action.request',
  ],
  [[{ afterEventCount: 1, atMs: 0, action: { type: 'delay', pendingId: 1 } }], 'edits.0.action.byMs'],
  [[{ afterEventCount: 1, atMs: 0, action: { type: 'tickle', pendingId: 1 } }], 'edits.0.action.type'],
  [
    [{ afterEventCount: 1, atMs: 0, action: { type: 'corrupt', pendingId: 1, message: { type: 'pong' } } }],
    'edits.0.action.message',
  ],
  [[{ afterEventCount: 1, atMs: 0, action: null }], 'edits.0.action'],
  [Array.from({ length: 10_001 }, () => null), 'edits'],
])('an invalid manual action is refused with its field (%#)', (manualActions, field) => {
  expect(() => manualActionsValidator(schema).check(manualActions, 'edits')).toThrow(field)
})

describe('a scenario’s script', () => {
  const cut = { type: 'cut', from: n1, to: null } as const
  const scripted = (atMs: number, fault: Fault) => ({ atMs, fault })
  const [crashOfN2, partition] = [
    { type: 'crash', node: n2, disk: 'synced' },
    { type: 'partition', groups: [[n1], [n2, n3]] },
  ] as const
  const faultsIn = (heard: readonly TraceEvent[]) =>
    heard.flatMap(event => (event.type === 'fault' ? [event.fault] : []))

  test.each<[string, Fault, readonly Fault[], readonly Fault[]]>([
    ['a crash', crashOfN2, [{ type: 'restart', node: n2 }], [crashOfN2]],
    ['a partition', partition, [{ type: 'partition', groups: [[n1, n2], [n3]] }], [partition]],
    [
      'a cut, when the network is repaired',
      cut,
      [{ type: 'cut', from: n2, to: n3 }, { type: 'heal' }],
      [cut, { type: 'cut', from: n2, to: n3 }, { type: 'heal' }, cut],
    ],
  ])('does not undo a manual fault: %s', (_, manual, script, expected) => {
    const { simulator, heard } = begin({ script: script.map((fault, index) => scripted(200 + index, fault)) })
    simulator.runTo(100)
    simulator.perform({ type: 'fault', fault: manual })
    simulator.runTo(1_000)
    expect(faultsIn(heard)).toEqual(expected)
    expect(simulator.overruledFaults.map(({ fault }) => fault)).toEqual(script.slice(-1))
  })

  test.each<[Fault, Fault]>([
    [
      { type: 'drift', node: n1, perMillion: 0 },
      { type: 'drift', node: n1, perMillion: 500 },
    ],
    [
      { type: 'slow', node: n1, byMs: 0 },
      { type: 'slow', node: n1, byMs: 5 },
    ],
    [
      { type: 'disk', node: n1, condition: 'healthy' },
      { type: 'disk', node: n1, condition: 'full' },
    ],
    [
      { type: 'skew', node: n1, byMs: 70 },
      { type: 'skew', node: n1, byMs: 5 },
    ],
  ])('still applies after the manual fault %o', (manual, scripted) => {
    const { simulator, heard } = begin({ script: [{ atMs: 200, fault: scripted }] })
    simulator.perform({ type: 'fault', fault: manual })
    simulator.runTo(200)
    expect(faultsIn(heard)).toEqual([manual, scripted])
    expect(simulator.overruledFaults).toEqual([])
  })

  test('resumes once another fault has undone the manual one', () => {
    const { simulator, heard } = begin({ script: [{ atMs: 200, fault: crashOfN2 }] })
    simulator.perform({ type: 'fault', fault: crashOfN2 })
    simulator.injectFault({ type: 'restart', node: n2 }) // as random faults do
    simulator.runTo(200)
    expect(faultsIn(heard)).toEqual([crashOfN2, { type: 'restart', node: n2 }, crashOfN2])
  })

  test('continues after a manual repair or an unrelated fault', () => {
    const script = [
      scripted(200, { type: 'heal' }),
      scripted(300, crashOfN2),
      scripted(400, { type: 'restart', node: n2 }),
    ]
    const { simulator, heard } = begin({ script })
    simulator.runTo(100)
    const manual: readonly Fault[] = [
      cut,
      { ...cut, type: 'mend' },
      crashOfN2,
      { type: 'restart', node: n2 },
      { type: 'pause', node: n3 },
    ]
    for (const fault of manual) simulator.perform({ type: 'fault', fault })
    simulator.runTo(1_000)
    expect(faultsIn(heard).slice(manual.length)).toEqual(script.map(({ fault }) => fault))
    expect(simulator.overruledFaults).toEqual([])
  })
})
