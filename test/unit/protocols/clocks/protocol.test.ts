// Steps one node to check each kind of clock against its paper.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { ClocksOptions } from '../../../../src/protocols/clocks/node-state.ts'
import { areConcurrent, clocks } from '../../../../src/protocols/clocks/protocol.ts'
import type { StampedMessage } from '../../../../src/protocols/clocks/schemas.ts'
import { hybridClocks } from '../../../conformance/hybrid-clocks.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n1, n2, n3] = ['n1', 'n2', 'n3'].map(peerId) as [
  StampedMessage['author'],
  StampedMessage['author'],
  StampedMessage['author'],
]
const nodeWith = (options: Partial<ClocksOptions>) => new SteppedNode(clocks(options), n1, [n2, n3])

const noteOf = (
  author: StampedMessage['author'],
  time: number,
  count: number,
  vector: readonly [StampedMessage['author'], number][],
): StampedMessage => ({
  author,
  text: 'me',
  timestamp: { time, count },
  vector: new Map(vector),
})
const telling = (stamped: StampedMessage) =>
  ({ type: 'messages', messages: [stamped], timestamp: stamped.timestamp, vector: stamped.vector }) as const
const write = { type: 'write', text: 'me' } as const

testGroundTruth('hybrid logical clocks under backward jumps', hybridClocks)

test('Lamport: the clock counts events and advances past received timestamps, even after a restart', () => {
  const node = nodeWith({ clock: 'lamport' })
  node.request({ type: 'work' })
  node.receiveMessage(n2, telling(noteOf(n2, 0, 7, [[n2, 1]])))
  node.receiveMessage(n2, telling(noteOf(n2, 0, 7, [[n2, 1]]))) // a duplicate is no event
  node.restart()
  node.request(write)
  expect(node.state.saved.timestamp).toEqual({ time: 0, count: 9 })
})

test('vector clocks: timestamps count the causal past and identify concurrent events', () => {
  const node = nodeWith({ clock: 'vector' })
  const heard = noteOf(n2, 0, 2, [
    [n2, 2],
    [n3, 4],
  ])
  node.receiveMessage(n2, telling(heard))
  node.request(write)
  const own = node.state.saved.messages.at(-1)!
  expect([...own.vector].sort()).toEqual([
    [n1, 2],
    [n2, 2],
    [n3, 4],
  ])
  expect([areConcurrent(own, heard), areConcurrent(own, noteOf(n3, 0, 5, [[n3, 5]]))]).toEqual([false, true])
})

test('hybrid: a message from too far in the future is held back without advancing the clock', () => {
  const node = nodeWith({ clock: 'hybrid', offsetMaxMs: 500 })
  node.nowMs = 1_000
  node.receiveMessage(n2, telling(noteOf(n2, 1_501, 0, [[n2, 1]])))
  expect([node.events, node.state.saved.messages]).toEqual([[{ type: 'refusedTime', peer: n2 }], []])
  node.nowMs = 1_001
  node.receiveMessage(n2, telling(noteOf(n2, 1_501, 0, [[n2, 1]])))
  expect(node.state.saved.timestamp).toEqual({ time: 1_501, count: 1 })
})

test('hybrid: counter overflow advances the time', () => {
  const node = nodeWith({ clock: 'hybrid', countMax: 1 })
  node.nowMs = 1_000
  const readings = [1, 2, 3].map(() => {
    node.request({ type: 'work' })
    return node.state.saved.timestamp
  })
  expect(readings).toEqual([
    { time: 1_000, count: 0 },
    { time: 1_000, count: 1 },
    { time: 1_001, count: 0 },
  ])
})

test('TrueTime: a note gets the latest possible timestamp and becomes visible after commit wait', () => {
  const node = nodeWith({ clock: 'interval', uncertaintyMs: 4 })
  node.nowMs = 1_000
  node.request(write)
  expect([node.calls, node.outcome, node.state.saved.timestamp.time]).toEqual([[], undefined, 1_004])
  node.nowMs = 1_008
  node.reachTimer({ type: 'publish', number: 1 })
  expect(node.outcome).toBeUndefined()
  node.nowMs = 1_009
  node.reachTimer({ type: 'publish', number: 1 })
  expect([node.calls.map(({ to }) => to), node.outcome]).toEqual([[n2, n3], { response: undefined }])
  expect(node.state.saved.messages).toMatchObject([{ timestamp: { time: 1_004 } }])
})

test('Cristian: a node adds half the round-trip time to the server’s time and bounds the error', () => {
  const node = new SteppedNode(clocks({ clock: 'physical', setBy: 'server' }), n2, [n1, n3])
  node.nowMs = 500
  node.reachTimer({ type: 'synchronize' })
  const [{ to, message }] = node.calls as [(typeof node.calls)[number]]
  expect([to, message.sentMs]).toEqual([n1, 500])
  node.nowMs = 1_500
  const reading = { timestamp: { time: 2_500, count: 0 }, vector: new Map([[n1, 1]]) }
  node.receiveMessage(n1, { type: 'tellTime', sentMs: 500, clockMs: 2_500, ...reading })
  expect(node.events).toMatchObject([{ type: 'setClock', errorMaxMs: 500, timestamp: { time: 3_000 } }])
  node.receiveMessage(n1, { type: 'tellTime', sentMs: 500, clockMs: 2_500, ...reading }) // a duplicate
  expect(node.state.correctionMs).toBe(1_500)
})

test('Berkeley: the coordinator polls every node and sends each its offset from the average', () => {
  const node = nodeWith({ clock: 'physical', setBy: 'average' })
  node.reachTimer({ type: 'synchronize' })
  const reading = { timestamp: { time: 0, count: 0 }, vector: new Map() }
  node.receiveMessage(n2, { type: 'tellTime', sentMs: 1_000, clockMs: 1_900, ...reading })
  node.receiveMessage(n3, { type: 'tellTime', sentMs: 1_000, clockMs: 400, ...reading })
  expect(node.state.correctionMs).toBe(100)
  expect(node.calls.map(({ to, message }) => [to, message.byMs])).toEqual([
    [n2, -800],
    [n3, 700],
  ])
})

test('Marzullo: a node takes the time on which most servers agree, and ignores a wrong one', () => {
  const n4 = peerId('n4')
  const node = new SteppedNode(clocks({ clock: 'physical', setBy: 'majority' }), n1, [n2, n3, n4])
  node.reachTimer({ type: 'synchronize' })
  node.nowMs = 1_100
  const reading = { timestamp: { time: 0, count: 0 }, vector: new Map() }
  node.receiveMessage(n4, { type: 'tellTime', sentMs: 1_000, clockMs: 9_000, ...reading })
  node.receiveMessage(n2, { type: 'tellTime', sentMs: 1_000, clockMs: 1_250, ...reading }) // 150 to 250 ms ahead
  node.receiveMessage(n3, { type: 'tellTime', sentMs: 1_000, clockMs: 1_270, ...reading }) // 170 to 270 ms ahead
  expect(node.state.correctionMs).toBe(210)
  expect(node.events).toMatchObject([{ type: 'setClock', errorMaxMs: 40 }])
})

test('Berkeley: a correction that arrives twice moves the clock once', () => {
  const node = new SteppedNode(clocks({ clock: 'physical', setBy: 'average' }), n2, [n1, n3])
  const reading = { timestamp: { time: 0, count: 0 }, vector: new Map() }
  node.receiveMessage(n1, { type: 'askTime', sentMs: 0, ...reading })
  const correction = { type: 'moveClock', byMs: -800, number: 1, ...reading } as const
  node.receiveMessage(n1, correction)
  node.receiveMessage(n1, correction)
  expect(node.state.correctionMs).toBe(-800)
})
