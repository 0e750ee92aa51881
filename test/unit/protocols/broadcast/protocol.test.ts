// Checks what each kind of broadcast delivers, and how it recovers.

import { expect, test } from 'vitest'
import type { CellsPart, RowPart } from '../../../../src/diagrams/model/parts.ts'
import { memberIds, type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import { runExperiment } from '../../../../src/lab/experiment.ts'
import lab from '../../../../src/protocols/broadcast/lab.ts'
import {
  type BroadcastOptions,
  broadcast,
  broadcastsMax,
  guarantees,
} from '../../../../src/protocols/broadcast/protocol.ts'
import { drawKeyMoment } from '../../elements/lab/diagram/draw-session.ts'

const [n1, n2, n3, n4] = [peerId('n1'), peerId('n2'), peerId('n3'), peerId('n4')]

function startChat(guarantee: BroadcastOptions['guarantee'], members = 3) {
  const simulator = new Simulator({ protocol: broadcast({ guarantee }), members, seed: 1 })
  const wait = (ms: number) => simulator.runTo(simulator.nowMs + ms)
  wait(10)
  return {
    simulator,
    wait,
    chatAt: (node: PeerId) => simulator.node(node)!.saved.chat.map(({ text }) => text),
    post(node: PeerId, text: string) {
      simulator.request(node, { type: 'post', text })
      wait(100)
    },
  }
}

test.each([
  ['best-effort', ['agreement', 'none', 'none', 'none', 'none']],
  ['reordered', ['fifo-order', 'fifo-order', 'none', 'none', 'none']],
  ['reply-overtakes', ['causal-order', 'causal-order', 'causal-order', 'none', 'none']],
  ['concurrent', ['total-order', 'total-order', 'total-order', 'total-order', 'none']],
])('the anomaly in %s disappears at the right guarantee', (scenario, expected) => {
  const firstViolations = guarantees.map(guarantee => {
    const { properties } = runExperiment({ lab, seed: 1, scenario, options: { guarantee } })
    return properties.find(({ verdict }) => verdict.type === 'violated')?.id ?? 'none'
  })
  expect(firstViolations).toEqual(expected)
})

test.each([
  ['fifo', ['Yes!', 'Lunch?']],
  ['causal', ['Lunch?', 'Yes!']],
] as const)('with %s broadcast, a node that was isolated catches up as %j', (guarantee, expected) => {
  const { simulator, post, wait, chatAt } = startChat(guarantee)
  simulator.injectFault({ type: 'order', isKept: true })
  simulator.injectFault({ type: 'cut', from: null, to: n3 })
  post(n1, 'Lunch?')
  post(n2, 'Yes!')
  simulator.injectFault({ type: 'mend', from: null, to: n3 })
  wait(2_000)
  expect(chatAt(n3)).toEqual(expected)
})

test('total order resumes when the sequencer restarts, even if the sender has restarted too', () => {
  const { simulator, post, wait, chatAt } = startChat('total')
  post(n3, 'a')
  simulator.injectFault({ type: 'crash', node: n1, disk: 'synced' })
  post(n2, 'b')
  post(n2, 'c')
  expect(chatAt(n2)).toEqual(['a'])
  simulator.injectFault({ type: 'crash', node: n2, disk: 'synced' })
  for (const node of [n1, n2]) simulator.injectFault({ type: 'restart', node })
  wait(3_000)
  for (const node of memberIds(3)) expect(chatAt(node)).toEqual(['a', 'b', 'c'])
})

test.each(guarantees)(
  'with %s broadcast, a new node gets the whole chat, and then the network goes quiet',
  guarantee => {
    const { simulator, post, wait, chatAt } = startChat(guarantee)
    for (let count = 0; count < 40; count++) post(count % 2 === 0 ? n2 : n3, `${count}`)
    simulator.injectFault({ type: 'join', node: n4 })
    wait(5_000)
    expect(chatAt(n4).toSorted()).toEqual(chatAt(n1).toSorted())
    expect(chatAt(n4)).toHaveLength(40)
    let eventCount = 0
    simulator.watch(() => void eventCount++)
    wait(5_000)
    expect(eventCount).toBe(0)
  },
)

test('a node refuses a post beyond its limit', () => {
  const { simulator, wait } = startChat('bestEffort', 1)
  const outcomes: string[] = []
  for (let count = 0; count <= broadcastsMax; count++)
    simulator.request(n1, { type: 'post', text: 'a' }, ({ type }) => void outcomes.push(type))
  wait(10_000)
  expect(outcomes).toEqual([...Array(broadcastsMax).fill('answered'), 'refused'])
})

test('the diagram shows what a held-back message is waiting for', () => {
  const lastRowAt = (moment: string) =>
    ((drawKeyMoment(lab, 'causal', moment, 1).diagram as RowPart).parts[1] as CellsPart).rows.at(-1)
  expect(lastRowAt('reply-held-back')).toMatchObject({
    cells: [null, null, { text: 'Yes!', detail: 'needs n1 #1', status: 'pending' }],
  })
  expect(lastRowAt('reply-released')).toMatchObject({
    cells: [{ text: 'Lunch?' }, { text: 'Yes!' }, { status: 'missing' }],
  })
})
