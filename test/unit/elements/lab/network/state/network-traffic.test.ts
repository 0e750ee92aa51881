// Network diagram: its view model and layout, checked at many positions of simulated runs.

import { describe, expect, test } from 'vitest'
import { isPointInPolygon } from '../../../../../../src/elements/lab/network/interaction/partition-fault.ts'
import {
  diagramGeometryOf,
  labelPositionOf,
} from '../../../../../../src/elements/lab/network/layout/node-and-link-geometry.ts'
import { NodeLayout } from '../../../../../../src/elements/lab/network/layout/node-layout.ts'
import { convexHullOf, cutLinksOf } from '../../../../../../src/elements/lab/network/rendering/partition-overlay.ts'
import { partitionGroupsOf } from '../../../../../../src/elements/lab/network/state/active-partitions.ts'
import { MessageArrivalTimes } from '../../../../../../src/elements/lab/network/state/message-arrival-times.ts'
import { networkTrafficAt } from '../../../../../../src/elements/lab/network/state/network-traffic.ts'
import { epochOf, nodeSnapshotAt } from '../../../../../../src/elements/lab/network/state/node-snapshot.ts'
import { peerId } from '../../../../../../src/engine/core/ids.ts'
import type { Fault } from '../../../../../../src/engine/faults/fault.ts'
import { conditionsAfterFault, healthyNetwork } from '../../../../../../src/engine/faults/network-conditions.ts'
import { LabSession } from '../../../../../../src/lab/interactive/session.ts'
import { layoutFor, ringNodesMax } from '../../../../../../src/lab/layout/ring-or-sunflower.ts'
import { SimulatedRun } from '../../../../../../src/lab/simulated-run.ts'
import pingLab from '../../../../../../src/protocols/ping/lab.ts'
import { sampleLabFolders } from '../../../../protocols/all-labs.ts'

const five = ['n1', 'n2', 'n3', 'n4', 'n5'].map(peerId)
const [n1, n2, n3] = five as [never, never, never]

const trafficOf = (session: LabSession) => {
  const arrivalTimes = new MessageArrivalTimes()
  return networkTrafficAt(session, message => arrivalTimes.arrivalMsOf(session.run, message))
}

describe.each(sampleLabFolders.map(({ lab }) => [lab.name, lab] as const))('%s', (_, lab) => {
  test('every message in flight is drawn once, with progress proportional to time', () => {
    const session = new LabSession(new SimulatedRun({ lab, seed: 11 }))
    session.play(1_000)
    const { length } = session.history
    for (let step = 0; step <= 20; step++) {
      session.goTo(Math.floor((length * step) / 20))
      const { messages, messageCount, countByMessageType } = trafficOf(session)
      const onTheWay = session.history.messagesInFlightAt(session.position)
      expect(messageCount).toBe(onTheWay.length)
      expect(messages.reduce((sum, message) => sum + message.count, 0)).toBe(messageCount)
      expect([...countByMessageType.values()].reduce((sum, one) => sum + one, 0)).toBe(messageCount)
      for (const { message, progress } of messages) {
        const { sentAtMs, end } = message
        expect(progress).toBeGreaterThanOrEqual(0)
        expect(progress).toBeLessThanOrEqual(1)
        if (end !== null && end.atMs > sentAtMs)
          expect(progress).toBeCloseTo((session.atMs - sentAtMs) / (end.atMs - sentAtMs), 9)
      }
    }
  })
})

describe('during playback', () => {
  test('messages that arrive after the end of the recorded run advance by their due time', () => {
    const session = new LabSession(new SimulatedRun({ lab: pingLab, seed: 4 }))
    while (session.history.messagesInFlightAt(session.position).length === 0) session.step()
    const before = trafficOf(session).messages.map(({ message, progress }) => [message, progress] as const)
    session.play(0.2)
    const after = new Map(trafficOf(session).messages.map(({ message, progress }) => [message, progress]))
    const moved = before.filter(([message]) => after.has(message))
    expect(moved.length).toBeGreaterThan(0)
    for (const [message, progress] of moved) expect(after.get(message)!).toBeGreaterThan(progress)
  })

  test('a crashed node is down and has neither role nor timers', () => {
    const session = new LabSession(new SimulatedRun({ lab: pingLab, seed: 4 }))
    session.play(50)
    session.perform({ type: 'fault', fault: { type: 'crash', node: n2, disk: 'synced' } })
    expect(nodeSnapshotAt(session, n2)).toMatchObject({ status: 'down', role: null, epoch: null, timers: [] })
    expect(nodeSnapshotAt(session, n1)).toMatchObject({ status: 'up' })
  })

  test('lost messages are shown for a limited time', () => {
    const session = new LabSession(new SimulatedRun({ lab: pingLab, seed: 4 }))
    session.perform({ type: 'fault', fault: { type: 'cut', from: null, to: null } })
    while (session.currentEvent?.type !== 'lost') session.step()
    const [fallen] = trafficOf(session).lost
    expect(fallen).toMatchObject({ age: 0, from: session.currentEvent.from, to: session.currentEvent.to })
    session.play(3)
    expect(trafficOf(session).lost.some(({ age }) => age > 0)).toBe(true)
    session.play(60_000)
    expect(trafficOf(session).lost.every(({ age }) => age < 1)).toBe(true)
  })

  test('node positions do not change during a run', () => {
    const session = new LabSession(new SimulatedRun({ lab: pingLab, seed: 4, nodeCount: 12 }))
    const layout = new NodeLayout(() => {})
    const before = layout.positionsOf(session)
    session.play(500)
    expect(layout.positionsOf(session)).toBe(before)
  })

  test('large clusters get a force-directed layout once the communication pattern is known', async () => {
    const session = new LabSession(new SimulatedRun({ lab: pingLab, seed: 4, nodeCount: 40 }))
    let redraw = () => {}
    const isBetter = new Promise<void>(resolve => void (redraw = resolve))
    const layout = new NodeLayout(redraw)
    const before = layout.positionsOf(session)
    session.play(2_000)
    expect(layout.positionsOf(session)).toBe(before)
    await isBetter
    const after = layout.positionsOf(session)
    expect(after).not.toBe(before)
    session.play(2_000)
    expect(layout.positionsOf(session)).toBe(after)
  })
})

describe('network conditions', () => {
  const given = (...faults: readonly Fault[]) =>
    faults.reduce((conditions, fault) => conditionsAfterFault(conditions, fault, healthyNetwork), healthyNetwork)

  test('a healthy network has neither cuts nor partition groups', () => {
    expect(cutLinksOf(healthyNetwork, five)).toEqual([])
    expect(partitionGroupsOf(healthyNetwork, five)).toEqual([])
  })

  test('a one-way cut points to the receiver', () => {
    expect(cutLinksOf(given({ type: 'cut', from: n3, to: n1 }), five)).toEqual([{ from: 2, to: 0, isBothWays: false }])
  })

  test('cuts in both directions are combined', () => {
    const both = given({ type: 'cut', from: n3, to: n1 }, { type: 'cut', from: n1, to: n3 })
    expect(cutLinksOf(both, five)).toEqual([{ from: 0, to: 2, isBothWays: true }])
  })

  test('a node in no partition group is isolated', () => {
    const parted = given({ type: 'partition', groups: [[n1, n2], [n3]] })
    expect(partitionGroupsOf(parted, five)).toEqual([[0, 1], [2], [3], [4]])
    expect(cutLinksOf(parted, five)).toHaveLength(9)
  })
})

test('the epoch text prefers a term over a sequence number, and is null if there is neither', () => {
  expect(epochOf({ sequenceNumber: 3, term: 7 })).toEqual({ field: 'term', value: 7 })
  expect(epochOf({ sequenceNumber: 3 })).toEqual({ field: 'sequenceNumber', value: 3 })
  expect(epochOf({ alive: new Set() })).toBe(null)
  expect(epochOf(undefined)).toBe(null)
})

describe('diagram geometry', () => {
  test.each([320, 360, 700, 1_400, 2_400])('at %i pixels all nodes and labels are inside the diagram', width => {
    for (const count of [1, 3, 5, 9, 12, 20, 30, 100, 1_000]) {
      const geometry = diagramGeometryOf(width, layoutFor(count))
      geometry.nodePositions.forEach(({ x, y }, index) => {
        expect(Math.min(x, geometry.width - x, y, geometry.height - y)).toBeGreaterThanOrEqual(geometry.nodeRadius)
        if (geometry.labelDetail === 'nothing') return
        const label = labelPositionOf(geometry, index, geometry.labelDetail === 'all' ? 2 : 1)
        const reach = { start: [0, 46], middle: [-23, 23], end: [-46, 0] }[label.anchor]
        expect(label.x + reach[0]!).toBeGreaterThanOrEqual(0)
        expect(label.x + reach[1]!).toBeLessThanOrEqual(geometry.width)
        expect(label.y).toBeGreaterThanOrEqual(10)
      })
    }
  })

  test.each([254, 294, 340, 420, 604, 1_340])('at %i pixels neither labels nor neighboring nodes overlap', width => {
    for (let count = 2; count <= ringNodesMax; count++) {
      const geometry = diagramGeometryOf(width, layoutFor(count))
      const lines = geometry.labelDetail === 'all' ? 2 : 1
      const boxes = geometry.nodePositions.map((_, index) => {
        const { x, y, anchor } = labelPositionOf(geometry, index, lines)
        const wide = lines === 2 ? 'term 12'.length * 6.5 : `n${index + 1}`.length * 9
        const left = { start: x, middle: x - wide / 2, end: x - wide }[anchor]
        return { left, right: left + wide, top: y - 11, bottom: y + 3 + 16 * (lines - 1) }
      })
      const pairs = boxes.flatMap((one, index) => boxes.slice(index + 1).map(other => [one, other] as const))
      const over = pairs.filter(
        ([one, other]) =>
          one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom,
      )
      if (geometry.labelDetail !== 'nothing') expect(over, `${count} nodes`).toEqual([])
      geometry.nodePositions.forEach(({ x, y }, index) => {
        const next = geometry.nodePositions[(index + 1) % count]!
        expect(Math.hypot(next.x - x, next.y - y), `${count} nodes`).toBeGreaterThanOrEqual(2 * geometry.nodeRadius)
      })
    }
  })

  test('small clusters have full labels on a phone, up to 12 nodes on a laptop', () => {
    expect([3, 5, 12].map(count => diagramGeometryOf(700, layoutFor(count)).labelDetail)).toEqual(['all', 'all', 'all'])
    expect([3, 5, 8].map(count => diagramGeometryOf(294, layoutFor(count)).labelDetail)).toEqual(['all', 'all', 'all'])
    expect(diagramGeometryOf(700, layoutFor(30)).labelDetail).toBe('name')
  })

  test('convex hull and point-in-polygon test', () => {
    const square = [
      { x: 0, y: 0 },
      { x: 4, y: 0 },
      { x: 4, y: 4 },
      { x: 0, y: 4 },
    ]
    const inside = { x: 1, y: 2 }
    expect(convexHullOf([...square, inside])).toHaveLength(4)
    expect(isPointInPolygon(inside, square)).toBe(true)
    expect(isPointInPolygon({ x: 5, y: 2 }, square)).toBe(false)
    expect(isPointInPolygon({ x: 1, y: 5 }, square)).toBe(false)
  })
})
