// Tests JSON-RPC 2.0 handling, including cases that the specification's examples omit.

import { expect, test } from 'vitest'
import { JsonRpcError, readResponse, respondToRequests, writeRequest } from '../../../src/algorithms/json-rpc.ts'
import { MalformedError } from '../../../src/engine/core/byte-reader-writer.ts'
import { jsonRpcExamples } from '../../conformance/json-rpc.ts'
import { testGroundTruth } from '../../support/ground-truth.ts'

testGroundTruth('the examples of JSON-RPC 2.0', jsonRpcExamples)

const methods = {
  echo: (params: unknown) => params,
  sellOut() {
    throw new JsonRpcError(1, 'sold out', { seats: 0 })
  },
  check() {
    throw new MalformedError('params.0: expected int, got "a"')
  },
  fail() {
    throw new TypeError('a mistake')
  },
}
const respond = (request: object | string): unknown => {
  const text = respondToRequests(typeof request === 'string' ? request : JSON.stringify(request), methods)
  return text === null ? null : JSON.parse(text)
}
const call = (method: string, id?: unknown) => ({ jsonrpc: '2.0', method, ...(id === undefined ? {} : { id }) })

test('a batch response omits notifications, and is not sent if it would be empty', () => {
  expect(respond([call('echo', 1), call('echo'), call('nothing', 2)])).toEqual([
    { jsonrpc: '2.0', result: null, id: 1 },
    { jsonrpc: '2.0', error: { code: -32601, message: 'Method not found' }, id: 2 },
  ])
  expect(respond([call('echo'), call('nothing')])).toBeNull()
})

test('reports custom method errors and names invalid parameters', () => {
  expect(respond(call('sellOut', 1))).toMatchObject({ error: { code: 1, message: 'sold out', data: { seats: 0 } } })
  expect(respond(call('check', 1))).toMatchObject({ error: { code: -32602, data: 'params.0: expected int, got "a"' } })
  expect(() => respond(call('fail', 1))).toThrow(TypeError)
})

test.each([
  ['inherited object properties are not methods', call('constructor', 1), -32601],
  ['an unsupported version', { ...call('echo', 1), jsonrpc: '1.0' }, -32600],
  ['parameters that are neither a list nor an object', { ...call('echo', 1), params: 'a' }, -32600],
  ['an id that is an object', call('echo', {}), -32600],
  ['a batch of 101', Array.from({ length: 101 }, () => call('echo', 1)), -32600],
])('%s', (_, request, code) => {
  expect(respond(request)).toMatchObject({ error: { code } })
})

test('a response is read only if it has an id, and either a result or an error', () => {
  expect(readResponse('{"jsonrpc":"2.0","result":0,"id":"7.1"}')).toEqual({ jsonrpc: '2.0', result: 0, id: '7.1' })
  for (const text of [
    '',
    'null',
    '{"jsonrpc":"2.0","result":0}',
    '{"jsonrpc":"2.0","id":1}',
    '{"jsonrpc":"2.0","result":0,"error":{"code":1,"message":""},"id":1}',
    '{"jsonrpc":"2.0","error":{"code":"1","message":""},"id":1}',
    writeRequest({ method: 'echo', id: 1 }),
  ])
    expect(readResponse(text), text).toBeNull()
})
