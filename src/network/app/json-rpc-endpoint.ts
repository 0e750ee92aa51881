// JSON-RPC 2.0 between the members of a room. Each JSON text is a request on a channel, which bounds its size,
// concurrency and duration.

import {
  errorObjectOf,
  failure,
  internalError,
  isResponse,
  JsonRpcError,
  type JsonRpcRequest,
  type JsonRpcResponse,
  methodOf,
  readRequests,
  readResponse,
  success,
  writeRequest,
  writeResponses,
} from '../../algorithms/json-rpc.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { textOf } from '../../engine/core/schema.ts'
import { parseUntrustedJson } from '../base/encoding/untrusted-json.ts'
import { FairShares } from '../base/limits/fair-share.ts'
import { RequestError, type RequestOptions } from '../messaging/request-response.ts'
import type { RequestContext } from '../messaging/typed-channel.ts'
import type { Room } from '../room/room.ts'

/**
 * The methods of a JSON-RPC endpoint, by name.
 *
 * `params` come from another member, so validate them with a schema. If a method throws, the caller sees the error's
 * message. `signal` aborts when the caller stops waiting.
 */
export type JsonRpcMethods = {
  readonly [name: string]: (params: JsonRpcRequest['params'], from: PeerId, signal: AbortSignal) => unknown
}

/** Calls JSON-RPC methods on other members. Create one with `openJsonRpc`. */
export interface JsonRpcEndpoint {
  /** Calls a method. Rejects with a `JsonRpcError` if the method fails, or with a `RequestError` if no response arrives. */
  call(to: PeerId, method: string, params?: JsonRpcRequest['params'], options?: RequestOptions): Promise<unknown>
  /** Sends the raw text of any JSON-RPC client, including batches. Resolves with null if no response is due. */
  forward(to: PeerId, text: string, options?: RequestOptions): Promise<string | null>
  /** Stops answering requests. */
  close(): void
}

const textBytesMax = 1_048_576
const jsonText = textOf(textBytesMax)
/**
 * Bounds the texts whose methods are running. The budget counts only their bytes, and parsed JSON can take 30 times as
 * much memory.
 */
const runningLengthMax = 8 * textBytesMax
/** Short requests are exempt, so large ones cannot lock them out. */
const shortLengthMax = 1024

/** Serves `methods` over JSON-RPC 2.0 on the named channel. Returns an endpoint for calling other members' methods. */
export function openJsonRpc(room: Pick<Room, 'channel'>, name: string, methods: JsonRpcMethods = {}): JsonRpcEndpoint {
  // An empty text is not valid JSON, so it can stand for "no response".
  const channel = room.channel(name, { request: jsonText, response: jsonText })
  const running = new FairShares<PeerId>(runningLengthMax)
  const close = channel.onRequest(async (text, context) => {
    if (text.length <= shortLengthMax) return await respondToRequests(text, methods, context)
    if (text.length > running.remainingOf(context.from))
      throw new RequestError('refused', 'too many large requests are running')
    running.add(context.from, text.length)
    try {
      return await respondToRequests(text, methods, context)
    } finally {
      running.add(context.from, -text.length)
    }
  })
  let latestId = 0

  const forward: JsonRpcEndpoint['forward'] = async (to, text, options) =>
    (await channel.request(to, text, options)) || null

  return {
    async call(to, method, params, options) {
      const id = ++latestId
      const text = await forward(to, writeRequest({ method, params, id }), options)
      const response = readResponse(text ?? '', parseUntrustedJson)
      if (response?.id !== id) throw new RequestError('unknown', `${to} sent no JSON-RPC response to ${method}`)
      if ('result' in response) return response.result
      const { code, message, data } = response.error
      throw new JsonRpcError(code, message, data)
    },
    forward,
    close,
  }
}

/** Runs the requests of a batch one at a time, so that batching does not multiply a peer's concurrency limit. */
async function respondToRequests(text: string, methods: JsonRpcMethods, context: RequestContext): Promise<string> {
  const { isBatch, requests } = readRequests(text, parseUntrustedJson)
  const responses: (JsonRpcResponse | null)[] = []
  let length = 0
  for (const request of requests) {
    context.signal.throwIfAborted()
    const response = isResponse(request) ? request : await respond(request, methods, context)
    length += JSON.stringify(response).length
    if (length > textBytesMax) throw new RangeError(`response: expected at most ${textBytesMax} bytes`)
    responses.push(response)
  }
  return writeResponses(isBatch, responses) ?? ''
}

async function respond(
  request: JsonRpcRequest,
  methods: JsonRpcMethods,
  { from, signal }: RequestContext,
): Promise<JsonRpcResponse | null> {
  try {
    return success(request, await methodOf(methods, request)(request.params, from, signal))
  } catch (thrown) {
    return failure(request, errorObjectOf(thrown) ?? { ...internalError, data: (thrown as Error).message })
  }
}
