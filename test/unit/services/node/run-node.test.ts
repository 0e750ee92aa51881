// What `runNode` adds to the host: following the members, and the policy after a failure.

import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { memberIds, type PeerId } from '../../../../src/engine/core/ids.ts'
import { defineProtocol, uint } from '../../../../src/protocol.ts'
import { fixedMembers, runNode } from '../../../../src/services/node/run-node.ts'

const [n1, n2] = memberIds(2) as [PeerId, PeerId]

const protocol = defineProtocol({
  name: 'counter',
  schema: { messages: { add: {}, fail: {} }, timers: {}, requests: {}, events: {}, durable: uint },
  start: (ctx, count = 0) => ({ count, peers: [...ctx.peers] }),
  onPeers(node, peers) {
    node.peers = [...peers]
  },
  onMessage: {
    add(node, _message, from, ctx) {
      ctx.save(++node.count)
      ctx.send(from, { type: 'add' })
    },
    fail() {
      throw new Error('a bug')
    },
  },
})()
const base = { protocol, members: fixedMembers(n1, [n1, n2]), send() {}, onFailure() {} }

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

test('a node starts from its storage, and sends and reports nothing until its save is durable', async () => {
  const [send, onDurableStep] = [vi.fn(), vi.fn()]
  const save = () => new Promise<void>(resolve => setTimeout(resolve, 10))
  const node = runNode({ ...base, send, onDurableStep, storage: { durable: 4, save } })
  onDurableStep.mockClear()
  node.receive(n2, { type: 'add' })
  await vi.advanceTimersByTimeAsync(9)
  expect([send.mock.calls, onDurableStep.mock.calls]).toEqual([[], []])
  await vi.advanceTimersByTimeAsync(1)
  expect([send.mock.calls, onDurableStep.mock.calls]).toEqual([[[n2, { type: 'add' }]], [[{ count: 5, peers: [n2] }]]])
})

test('a failed node is reported and restarts from its last save, unless it is closed or the service handles failures', async () => {
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => logged.mockRestore())
  const { onFailure: _, ...unhandled } = base
  const storage = { durable: 4, save: () => null }
  const nodes = [runNode({ ...unhandled, storage }), runNode(unhandled), runNode({ ...base, onFailure: () => {} })]
  nodes[0]!.receive(n2, { type: 'add' })
  for (const node of nodes) node.receive(n2, { type: 'fail' })
  nodes[1]!.close()
  expect([nodes[0]!.state, logged.mock.calls.length]).toEqual([undefined, 2])
  await vi.advanceTimersByTimeAsync(1000)
  expect(nodes.map(({ state }) => state?.count)).toEqual([5, undefined, undefined])
})

test('a node learns of each change of members, and stops watching when it is closed', () => {
  const stop = vi.fn()
  const watch = vi.fn((_listener: () => void) => stop)
  const all = [n1, n2]
  const node = runNode({ ...base, members: { self: n1, all: () => all, watch } })
  expect(node.state!.peers).toEqual([n2])
  all.pop()
  watch.mock.calls[0]![0]()
  expect(node.state!.peers).toEqual([])
  node.close()
  expect(stop).toHaveBeenCalledOnce()
})
