// Checks the example requests and responses in the JSON-RPC 2.0 specification.

import { type JsonRpcRequest, respondToRequests } from '../../src/algorithms/json-rpc.ts'
import { type Format, listOf, objectOf, parseJson, text } from './format.ts'
import { compareValues, defineTopic } from './topic.ts'

export interface JsonRpcExample {
  readonly send: string
  /** Null: none at all. */
  readonly answer: unknown
}

/** Those that the examples call. */
export const exampleMethods: Readonly<Record<string, (params: JsonRpcRequest['params']) => unknown>> = {
  subtract(params) {
    const [minuend, subtrahend] = Array.isArray(params) ? params : [Object(params).minuend, Object(params).subtrahend]
    return minuend - subtrahend
  },
  sum: params => (params as readonly number[]).reduce((sum, number) => sum + number, 0),
  get_data: () => ['hello', 5],
  update: () => {},
  notify_sum: () => {},
  notify_hello: () => {},
}

const json: Format<unknown> = value => value

export const jsonRpcExamples = defineTopic<JsonRpcExample>({
  files: /^rpc\/json-rpc.*\.json$/,
  parse: contents =>
    parseJson(contents.toString(), objectOf({ cases: listOf(objectOf({ send: text, answer: json })) })).cases,
  check: cases =>
    cases.map(({ send, answer }) => {
      const response = respondToRequests(send, exampleMethods)
      return compareValues(send, answer, response === null ? null : JSON.parse(response))
    }),
})
