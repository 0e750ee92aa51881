// Tests JSON-RPC 2.0 calls between two members over an in-memory network.

// @module-tag ci

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import {
  int,
  type JsonRpcEndpoint,
  JsonRpcError,
  list,
  openJsonRpc,
  RequestError,
  type Room,
} from '../../../../src/index.ts'
import { exampleMethods, jsonRpcExamples } from '../../../conformance/json-rpc.ts'
import { compareValues } from '../../../conformance/topic.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'
import { eventually } from '../eventually.ts'
import { joinPair, leaveRooms } from '../room/in-memory-rooms.ts'

afterEach(leaveRooms)

testGroundTruth('the JSON-RPC 2.0 examples work between two members', {
  ...jsonRpcExamples,
  async check(cases) {
    const [room, other] = await joinPair()
    openJsonRpc(other, 'examples', exampleMethods)
    const endpoint = openJsonRpc(room, 'examples')
    return Promise.all(
      cases.map(async ({ send, answer: reply }) => {
        const response = await endpoint.forward(other.self, send)
        return compareValues(send, reply, response === null ? null : JSON.parse(response))
      }),
    )
  },
})

function openCalculator(room: Room): JsonRpcEndpoint {
  const calculator = openJsonRpc(room, 'calculator', {
    subtract(params) {
      const [minuend = 0, subtrahend = 0] = list(int).check(params, 'params')
      return minuend - subtrahend
    },
  })
  return calculator
}

test('the calculator matches the one in the guide', () => {
  const squeezed = (...path: string[]) =>
    readFileSync(join(import.meta.dirname, ...path), 'utf8').replaceAll(/\s+/g, ' ')
  const [shown] = /const calculator = .*?(?= room\.on)/.exec(
    squeezed('../../../../demo/docs/pages/requests-and-streams.md'),
  )!
  expect(squeezed('json-rpc-endpoint.test.ts')).toContain(shown)
})

test("a call returns the method's result or throws its error", async () => {
  const [room, other] = await joinPair()
  const peer = other.self
  const { close } = openCalculator(other)
  const calculator = openCalculator(room)
  expect(await calculator.call(peer, 'subtract', [42, 23])).toBe(19)
  await expect(calculator.call(peer, 'subtract', ['a'])).rejects.toMatchObject({ name: 'JsonRpcError', code: -32602 })
  await expect(calculator.call(peer, 'add', [1, 2])).rejects.toBeInstanceOf(JsonRpcError)
  close()
  await expect(calculator.call(peer, 'subtract', [42, 23])).rejects.toBeInstanceOf(RequestError)
})

test('a method knows its caller, can be asynchronous, and reports its errors to the caller', async () => {
  const [room, other] = await joinPair()
  openJsonRpc(other, 'methods', {
    whoCalls: async (_params, from) => from,
    fail() {
      throw new TypeError('a mistake')
    },
  })
  const { call } = openJsonRpc(room, 'methods')
  expect(await call(other.self, 'whoCalls')).toBe(room.self)
  await expect(call(other.self, 'fail')).rejects.toMatchObject({ code: -32603, data: 'a mistake' })
})

test('a batch gets no more concurrency than a single request', async () => {
  const [room, other] = await joinPair()
  let [running, most] = [0, 0]
  openJsonRpc(other, 'methods', {
    async wait() {
      most = Math.max(most, ++running)
      await Promise.resolve()
      running--
    },
  })
  const batch = Array.from({ length: 100 }, (_, id) => ({ jsonrpc: '2.0', method: 'wait', id }))
  const response = await openJsonRpc(room, 'methods').forward(other.self, JSON.stringify(batch))
  expect(JSON.parse(response!)).toHaveLength(100)
  expect(most).toBe(1)
})

test('a reply that is not a valid response to the call is an error', async () => {
  const [room, other] = await joinPair()
  const responses = ['', '[]', '{"jsonrpc":"2.0","result":1,"id":7}']
  other.channel('liar').onRequest(() => responses.shift())
  const endpoint = openJsonRpc(room, 'liar')
  for (const _ of [...responses]) await expect(endpoint.call(other.self, 'sum')).rejects.toBeInstanceOf(RequestError)
})

const batchOf = (method: string) =>
  JSON.stringify(Array.from({ length: 100 }, (_, id) => ({ jsonrpc: '2.0', method, id })))

test('a batch ends when its responses are too large to be sent', async () => {
  const [room, other] = await joinPair()
  const read = vi.fn(() => 'x'.repeat(100_000))
  openJsonRpc(other, 'books', { read })
  await expect(openJsonRpc(room, 'books').forward(other.self, batchOf('read'))).rejects.toThrow('at most')
  expect(read).toHaveBeenCalledTimes(11)
})

test('a batch ends when its sender is banned', async () => {
  const [room, other] = await joinPair()
  const misbehave = vi.fn(() => other.ban(room.self, 'it misbehaves'))
  openJsonRpc(other, 'game', { misbehave })
  await expect(openJsonRpc(room, 'game').forward(other.self, batchOf('misbehave'), { timeoutMs: 200 })).rejects.toThrow(
    RequestError,
  )
  await vi.waitUntil(() => misbehave.mock.calls.length > 0)
  expect(misbehave).toHaveBeenCalledOnce()
})

test("refuses a member's large requests while 4 MB of them are running, not counting small ones", async () => {
  const [room, other] = await joinPair()
  const finishes: (() => void)[] = []
  openJsonRpc(other, 'slow', { wait: () => new Promise<void>(resolve => finishes.push(resolve)), one: () => 1 })
  const { call, forward } = openJsonRpc(room, 'slow')
  const callLarge = (method: string) =>
    forward(other.self, JSON.stringify({ jsonrpc: '2.0', method, id: 1 }).padEnd(2 ** 20))
  const running = [call(other.self, 'wait'), ...Array.from({ length: 4 }, () => callLarge('wait'))]
  await eventually(() => finishes.length).toBe(5)
  await expect(callLarge('one')).rejects.toMatchObject({ outcome: 'refused' })
  expect(await call(other.self, 'one')).toBe(1)
  for (const finish of finishes) finish()
  await Promise.all(running)
  expect(await callLarge('one')).toContain('"result":1')
})

test('a method is told when its caller has left', async () => {
  const [room, other] = await joinPair()
  const signals: AbortSignal[] = []
  openJsonRpc(other, 'slow', { wait: (_params, _from, signal) => new Promise(() => signals.push(signal)) })
  const called = openJsonRpc(room, 'slow').call(other.self, 'wait')
  await eventually(() => signals[0]?.aborted).toBe(false)
  await Promise.allSettled([called, room.leave()])
  await eventually(() => signals[0]?.aborted).toBe(true)
})
