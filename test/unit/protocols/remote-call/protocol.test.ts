// Tests the client and server under each call semantics, by feeding one node its inputs step by step.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { type RemoteCallOptions, remoteCall, server } from '../../../../src/protocols/remote-call/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n2, n3] = [peerId('n2'), peerId('n3')]
const nodeOf = (self: typeof n2, options: Partial<RemoteCallOptions> = {}) =>
  new SteppedNode(
    remoteCall({ backoff: 'none', ...options }),
    self,
    [server, n2, n3].filter(peer => peer !== self),
  )
type Node = ReturnType<typeof nodeOf>

/** The text of the message that the node has just sent. */
const textOf = (node: Node): string => node.calls[0]!.message.text
const pay = (id: string, key?: number): string =>
  JSON.stringify({ jsonrpc: '2.0', method: 'pay', params: { amount: 40, key }, id })
const response = (result: number, id: string): string => JSON.stringify({ jsonrpc: '2.0', result, id })

function call(node: Node, from: typeof n2, text: string): string {
  node.receiveMessage(from, { type: 'request', text })
  return textOf(node)
}

test('the server repeats its reply to a known key without charging, even after a restart', () => {
  const bank = nodeOf(server)
  expect(call(bank, n2, pay('7.1', 7))).toBe(response(1, '7.1'))
  expect(call(bank, n3, pay('7.1', 7))).toBe(response(2, '7.1')) // a key belongs to its client
  bank.restart()
  expect(call(bank, n2, pay('7.2', 7))).toBe(response(1, '7.2'))
  expect(bank.isSaving).toBe(false)
})

test('the server charges again without a key, and rejects a wrong price', () => {
  const bank = nodeOf(server)
  expect([call(bank, n2, pay('7.1')), call(bank, n2, pay('7.2'))]).toEqual([response(1, '7.1'), response(2, '7.2')])
  expect(call(bank, n2, pay('8.1').replace('40', '4'))).toContain('Invalid params')
  expect(bank.isSaving).toBe(false)
})

test.each([
  ['invalid JSON', '{"jsonrpc"'],
  ['a batch with a long response', `[${Array(90).fill(1)}]`],
  ['an ID that is not valid Unicode', pay('7.1').replace('7.1', '\\ud800')],
  ['an unknown parameter', pay('7.1').replace('amount', '__proto__')],
  ['a response', response(1, '7.1')],
])('the server charges nothing and keeps serving after receiving %s', (_, text) => {
  const bank = nodeOf(server)
  bank.receiveMessage(n2, { type: 'request', text })
  expect(bank.isSaving).toBe(false)
  expect(call(bank, n2, pay('7.1', 7))).toBe(response(1, '7.1'))
})

test.each([
  ['atMostOnce', []],
  ['atLeastOnce', [pay('7.2'), pay('7.3')]],
  ['exactlyOnce', [pay('7.2', 7), pay('7.3', 7)]],
] as const)('%s: a client follows its retry policy until it gives up', (semantics, repeated) => {
  const client = nodeOf(n2, { semantics, attemptsMax: 3 })
  client.request({ type: 'pay', order: 7 })
  for (const [index, text] of repeated.entries()) {
    client.reachTimer({ type: 'timeout', id: `7.${index + 1}` })
    client.reachTimer({ type: 'tryAgain', order: 7 })
    expect(textOf(client)).toBe(text)
  }
  client.reachTimer({ type: 'timeout', id: `7.${repeated.length + 1}` })
  expect(client.outcome).toBe('unknown')
})

test('a late reply, or one from another node, is ignored', () => {
  const client = nodeOf(n2)
  client.request({ type: 'pay', order: 7 })
  client.receiveMessage(n3, { type: 'response', text: response(5, '7.1') })
  expect(client.outcome).toBeUndefined()
  client.reachTimer({ type: 'timeout', id: '7.1' })
  client.receiveMessage(server, { type: 'response', text: response(1, '7.1') })
  expect(client.outcome).toBeUndefined()
  client.reachTimer({ type: 'tryAgain', order: 7 })
  client.receiveMessage(server, { type: 'response', text: response(1, '7.2') })
  expect(client.outcome).toEqual({ response: 1 })
})

test('the circuit breaker opens after five failures in a row, and closes when one call is answered', () => {
  const client = nodeOf(n2, { attemptsMax: 10 })
  client.request({ type: 'pay', order: 7 })
  for (const attempt of [1, 2, 3, 4, 5]) {
    client.reachTimer({ type: 'timeout', id: `7.${attempt}` })
    if (attempt < 5) client.reachTimer({ type: 'tryAgain', order: 7 })
  }
  expect(client.events).toContainEqual({ type: 'breakerOpened' })
  client.reachTimer({ type: 'tryAgain', order: 7 })
  expect([client.calls, client.outcome]).toEqual([[], 'unknown'])
  client.request({ type: 'pay', order: 7 })
  expect(client.calls).toEqual([]) // refused at once
  client.reachTimer({ type: 'halfOpen' })
  client.request({ type: 'pay', order: 7 })
  client.receiveMessage(server, { type: 'response', text: response(1, '7.1') })
  expect(client.events).toEqual([{ type: 'breakerClosed' }])
  expect(client.outcome).toEqual({ response: 1 })
})

test('without a key, “sold out” on a retry is not a refusal, since the first attempt may have succeeded', () => {
  const client = nodeOf(n2, { semantics: 'atLeastOnce' })
  client.request({ type: 'pay', order: 7 })
  client.reachTimer({ type: 'timeout', id: '7.1' })
  client.reachTimer({ type: 'tryAgain', order: 7 })
  const text = JSON.stringify({ jsonrpc: '2.0', error: { code: 1, message: 'sold out' }, id: '7.2' })
  client.receiveMessage(server, { type: 'response', text })
  expect(client.outcome).toBe('unknown')
})
