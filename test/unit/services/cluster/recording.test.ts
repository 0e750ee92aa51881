// Recording a live cluster: merging the peers' logs, and sliding the windows over them.

// @module-tag ci

import { describe, expect, it, vi } from 'vitest'
import { memberIds, type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import type { AnyProtocol } from '../../../../src/engine/core/protocol.ts'
import type { Fault } from '../../../../src/engine/faults/fault.ts'
import { ClusterReplayer } from '../../../../src/engine/trace/cluster-replayer.ts'
import { traceEventValidator } from '../../../../src/engine/trace/event-validator.ts'
import { createCluster } from '../../../../src/services/cluster/open-cluster.ts'
import { segmentEntriesMax } from '../../../../src/services/cluster/recording/event-log.ts'
import type { Recording } from '../../../../src/services/cluster/recording/recording.ts'
import { countingProtocol } from '../../engine/core/counting-protocol.ts'
import { effectsProtocol } from '../../engine/host/effects-on-request-protocol.ts'
import { longSimulation, advanceTimeUntilSettled as settle } from '../../network/simulated-time.ts'
import { type ClusterPage, pagesWithFakeTimers, slowDisk } from './in-memory-pages.ts'

const pages = pagesWithFakeTimers()
const [n1, n2, n3] = memberIds(3) as [PeerId, PeerId, PeerId]
const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)
const silence: Fault = { type: 'byzantine', node: n1, actions: [{ type: 'silent', message: null, to: null }] }

async function start(protocol: AnyProtocol, settings: object = {}) {
  const all = await settle(pages.start(['ann', 'bob', 'cyd'], { protocol, ...settings }))
  return all as [ClusterPage, ClusterPage, ClusterPage]
}

const faultsIn = ({ events }: Recording) =>
  events.flatMap(event =>
    event.type !== 'fault' ? [] : `${event.fault.type} ${(event.fault as any).node ?? ''}`.trim(),
  )

/** The window must be valid, in order of time and causality, and replayable without the events before it. */
function expectSelfContained(recording: Recording, protocol: AnyProtocol): void {
  const { events, initialMembers } = recording
  const validate = traceEventValidator(protocol.schema)
  const replayer = new ClusterReplayer(protocol, { nodes: initialMembers, backend: 'tabs' })
  const isMisplaced = ({ index, cause, atMs }: (typeof events)[number], position: number) =>
    index !== position || (cause ?? -1) >= index || atMs < (events[position - 1]?.atMs ?? 0)
  expect(events.find(isMisplaced)).toBe(undefined)
  expect(events.find(event => replayer.replay(validate(event)) !== null)).toBe(undefined)
  expect(replayer.members).toEqual(recording.members)
  for (const node of recording.members) expect(replayer.node(node)).toEqual(recording.node(node))
}

it('puts faults between the steps that they separate, and messages after the saves that they wait for', async () => {
  const options = { protocol: countingProtocol, participants: ['ann', 'bob', 'cyd'].map(peerId) }
  const all = await settle(
    Promise.all([
      pages.open('ann', options, createCluster),
      ...['bob', 'cyd'].map(name => pages.open(name, { ...options, storage: slowDisk(2) })),
    ]),
  )
  const recordings = all.map(({ cluster }) => cluster.record())
  const faults: Fault[] = [
    silence,
    { type: 'crash', node: n1, disk: 'synced' },
    { type: 'restart', node: n1 },
    { type: 'byzantine', node: n1, actions: [] },
    { type: 'partition', groups: [[n1], [n2, n3]] },
    { type: 'heal' },
    { type: 'leave', node: n3 },
    { type: 'join', node: n3 },
  ]
  for (const fault of faults) {
    all[1]!.cluster.injectFault(fault)
    await wait(105)
  }
  await wait(200)
  for (const recording of recordings) {
    expectSelfContained(recording, countingProtocol)
    const { events, firstGapIndex } = recording
    expect(events.flatMap(event => (event.type === 'fault' ? [event.fault] : []))).toEqual(faults)
    expect(firstGapIndex).toBe(null)
    const syncedAt = new Map(events.filter(({ type }) => type === 'synced').map(({ cause, index }) => [cause, index]))
    expect(syncedAt.size).toBeGreaterThan(100)
    expect(events.find(({ cause, index }) => index < (syncedAt.get(cause) ?? 0))).toBe(undefined)
  }
  expect(all.flatMap(({ warnings }) => warnings)).toEqual([])
})

it('gives a client that arrives later the whole history, including faults that are over', async () => {
  const [ann] = await start(effectsProtocol, { acceptsJoins: true })
  await settle(ann.cluster.request(n2, { type: 'keep', amount: 4 }))
  ann.cluster.injectFault({ type: 'cut', from: n1, to: n2 })
  await settle(pages.open('dan', { protocol: effectsProtocol }))
  await wait(1000)
  ann.cluster.injectFault({ type: 'heal' })
  await wait(1000)
  const { cluster } = await settle(pages.open('eve', { protocol: effectsProtocol, isClient: true }))
  const recording = cluster.record()
  expect(recording.isCaughtUp).toBe(false)
  await wait(500)
  expect(faultsIn(recording).sort()).toEqual(['cut', 'heal', 'join n4'])
  expect([recording.isCaughtUp, recording.firstGapIndex, recording.node(n2)!.total]).toEqual([true, null, 4])
})

describe('a peer', () => {
  it('that closes the cluster and returns has crashed and restarted, with no events missing', async () => {
    const [ann, bob] = await start(countingProtocol)
    const recording = ann.cluster.record()
    await wait(333)
    await bob.cluster.close()
    await wait(200)
    expect(faultsIn(recording)).toEqual(['crash n2'])
    await settle(bob.room.leave())
    await settle(pages.open('bob', { protocol: countingProtocol, storage: bob.storage }))
    await wait(500)
    expect([faultsIn(recording), recording.firstGapIndex]).toEqual([['crash n2', 'restart n2'], null])
    expectSelfContained(recording, countingProtocol)
  })

  it('that is cut off is paused until it is back, and its events arrive late', async () => {
    const [ann, bob] = await start(effectsProtocol)
    const recording = ann.cluster.record()
    await wait(500)
    pages.cut('bob')
    await settle(bob.cluster.request(n2, { type: 'keep', amount: 4 }))
    await wait(15_000)
    expect(recording.livenessCore).toEqual([n1, n3])
    pages.cut()
    await wait(2000)
    expect([faultsIn(recording), recording.node(n2).total]).toEqual([['pause n2', 'resume n2'], 4])
  })

  it('that reloads without warning leaves a gap, and is honest again', async () => {
    const [ann, bob] = await start(effectsProtocol)
    const recording = bob.cluster.record()
    bob.cluster.injectFault(silence)
    await wait(500)
    await settle(ann.room.leave())
    await settle(pages.open('ann', { protocol: effectsProtocol, storage: ann.storage }))
    await wait(1000)
    expect(faultsIn(recording)).toEqual(['byzantine n1', 'byzantine n1', 'crash n1', 'restart n1'])
    expect([recording.firstGapIndex, recording.isHonest(n1)]).toEqual([4, true])
  })

  it('that left before the recording began is down, and its history is missing', async () => {
    const [ann, bob] = await start(effectsProtocol)
    await settle(bob.room.leave())
    await wait(10_000)
    const recording = ann.cluster.record()
    await wait(3000)
    expect([faultsIn(recording), recording.firstGapIndex]).toEqual([['crash n2'], 0])
  })

  it('that runs different code is reported', async () => {
    const [ann] = await start(effectsProtocol)
    const onRequest = { ...effectsProtocol.onRequest, keep() {} }
    const dan = await settle(pages.open('dan', { protocol: { ...effectsProtocol, onRequest } }))
    const recording = dan.cluster.record()
    await settle(ann.cluster.request(n1, { type: 'keep', amount: 1 }))
    await wait(1000)
    expect(dan.warnings).toEqual(['ann: its log cannot be recorded: n1 behaves differently when replayed'])
    expect(recording.firstGapIndex).toBe(3)
  })
})

it('keeps a self-contained window as it slides, with stable indexes and no gap', async () => {
  const [ann] = await start(countingProtocol)
  const recording = ann.cluster.record({ windowEvents: 400 })
  const stableIndexes: number[] = []
  let slideCount = 0
  recording.watch(({ index }) => stableIndexes.push(index + recording.offset))
  recording.on('slide', () => {
    slideCount++
    expect(recording.events.length).toBeLessThan(220)
    expectSelfContained(recording, countingProtocol)
  })
  const faults: Fault[] = [silence, { type: 'cut', from: n2, to: n1 }, { type: 'leave', node: n3 }]
  for (const fault of faults) ann.cluster.injectFault(fault)
  await wait(4000)
  expect(slideCount).toBeGreaterThan(3)
  expect(faultsIn(recording)).toEqual(['leave n3', 'cut', 'byzantine n1'])
  expect(stableIndexes).toEqual([...stableIndexes.keys()])
  expect(recording.firstGapIndex).toBe(null)
})

it(
  'gives a newcomer a node and the current state after the logs have dropped their start',
  longSimulation,
  async () => {
    const [ann] = await start(countingProtocol, { acceptsJoins: true })
    // Each node takes 500 steps a second.
    await wait(3 * 2 * segmentEntriesMax)
    for (const node of [n1, n2, n3]) ann.cluster.injectFault({ type: 'pause', node })
    const dan = await settle(pages.open('dan', { protocol: countingProtocol }))
    const recording = dan.cluster.record()
    await wait(2000)
    expect([dan.cluster.ownNode, recording.isCaughtUp, recording.firstGapIndex]).toEqual(['n4', true, 0])
    expect(recording.node(n1)).toEqual(ann.cluster.node(n1))
    expect(recording.events[0]!.atMs).toBeGreaterThan(0)
    expectSelfContained(recording, countingProtocol)
    expect(dan.warnings).toEqual([])
  },
)

it('stops when it is told to, or when the run is replaced', async () => {
  const [ann] = await start(countingProtocol)
  const [stopped, replaced] = [ann.cluster.record(), ann.cluster.record()]
  await wait(300)
  stopped.stop()
  const stoppedLength = stopped.events.length
  await wait(300)
  await settle(ann.cluster.restart())
  const replacedLength = replaced.events.length
  await wait(300)
  expect(replacedLength).toBeGreaterThan(stoppedLength)
  expect([stopped.events.length, replaced.events.length]).toEqual([stoppedLength, replacedLength])
})
