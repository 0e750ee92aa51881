// Client requests to a node on any peer, and simulated clients that send them.

import { MalformedError } from '../../engine/core/byte-reader-writer.ts'
import { decode, encode, messageBytesMax, schemasOf, validationError } from '../../engine/core/codec.ts'
import type { PeerId, RequestId } from '../../engine/core/ids.ts'
import type { ProtocolSchema, Request } from '../../engine/core/protocol.ts'
import { answered, type Outcome, refused, unknownOutcome } from '../../engine/core/request-outcome.ts'
import { startLoad } from '../../engine/host/load-generator.ts'
import type { OnOutcome } from '../../engine/host/pending-requests.ts'
import type { Workload } from '../../engine/trace/workload.ts'
import { startTimeout } from '../../network/base/async/unthrottled-timers.ts'
import { randomId } from '../../network/base/identity/random-id.ts'
import { reasonBytesMax, truncateText } from '../../network/messaging/messages.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import { canReach, whileReachable } from '../reachability.ts'
import { hostOf } from './manifest.ts'
import type { ClusterResponse } from './messages.ts'
import type { Run } from './run.ts'

export const requestTimeoutMs = 30_000

/** The outcome is unknown if the node does not answer in time or the signal aborts. */
export function requestOutcome<V extends ProtocolSchema>(
  run: Run<V>,
  node: PeerId,
  request: Request<V>,
  signal?: AbortSignal,
): Promise<Outcome> {
  if (signal?.aborted) return Promise.resolve(refused('aborted before it was sent'))
  return new Promise(resolve => {
    const giveUp = () => run.environment.requestIds.timeOut(requestId)
    const cancelTimeout = startTimeout(requestTimeoutMs, giveUp)
    signal?.addEventListener('abort', giveUp)
    const requestId = sendRequest(run, node, request, null, outcome => {
      cancelTimeout()
      signal?.removeEventListener('abort', giveUp)
      resolve(outcome)
    })
  })
}

/** Handles a request from another peer. */
export async function answerRequest(run: Run, node: PeerId, bytes: Uint8Array, signal: AbortSignal) {
  const { schema } = run.options.protocol
  if (hostOf(run, node) !== run.options.self) throw new RequestError('refused', `this peer does not run ${node}`)
  let request: Request<any>
  try {
    request = decode(schemasOf(schema).request, bytes, 'request')
  } catch (error) {
    throw error instanceof MalformedError ? new RequestError('refused', error.message) : error
  }
  const outcome = await requestOutcome(run, node, request, signal)
  const isAnswered = outcome.type === 'answered'
  return {
    type: 'outcome',
    status: outcome.type,
    reason: isAnswered ? '' : truncateText(outcome.reason, reasonBytesMax),
    bytes: isAnswered ? encode(schema.requests[request.type].response, outcome.response) : new Uint8Array(),
  } satisfies ClusterResponse
}

/** Runs the workload's clients until the run ends or the returned function is called. */
export function startClients<V extends ProtocolSchema>(run: Run<V>, workload: Workload<V>): () => void {
  const { environment } = run
  let isStopped = false
  startLoad(
    {
      ...workload,
      // A Byzantine node's response can have a shape that the workload does not expect.
      completeOrRetry(memory, operation, outcome) {
        try {
          return workload.completeOrRetry?.(memory, operation, outcome) ?? outcome
        } catch (error) {
          if (outcome.type !== 'answered') throw error
          return unknownOutcome('the response has an unexpected shape')
        }
      },
    },
    {
      seed: environment.seed,
      get members() {
        return run.members.all
      },
      get nowMs() {
        return run.nowMs
      },
      request: (node, request, settled, cause) => sendRequest(run, node, request, cause, settled),
      timeOut: requestId => environment.requestIds.timeOut(requestId),
      callAt: (atMs, call) =>
        void startTimeout(Math.max(0, atMs - run.nowMs), () => isStopped || run.isClosed || call()),
      recordTraceEvent: event => environment.recordTraceEvent(event),
    },
    `${randomId().slice(-4)}-`, // Client names must differ between peers and between loads.
  )
  return () => void (isStopped = true)
}

function sendRequest<V extends ProtocolSchema>(
  run: Run<V>,
  node: PeerId,
  request: Request<V>,
  cause: number | null,
  settled: OnOutcome,
): RequestId {
  const { environment, options } = run
  const problem = validationError(() => schemasOf(options.protocol.schema).request.check(request, 'request'))
  if (problem === null && environment.hosts.has(node)) return environment.request(node, request, settled, cause)
  const requestId = environment.requestIds.open(settled)
  const outcome = problem === null ? askHost(run, node, request) : Promise.resolve(refused(problem))
  void outcome.then(outcome => environment.settle(requestId, outcome))
  return requestId
}

async function askHost<V extends ProtocolSchema>(run: Run<V>, node: PeerId, request: Request<V>): Promise<Outcome> {
  const { channel, protocol, self, room } = run.options
  const peer = hostOf(run, node)
  if (run.isClosed) return refused('the cluster is closed')
  if (run.nodesKeptDown.has(node)) return refused(`${node} has lost its disk`)
  if (peer === undefined || peer === self) return refused(`${node} is not a member`)
  if (!canReach(room, peer)) return refused(`${node} is unreachable`)
  const bytes = encode(schemasOf(protocol.schema).request, request)
  if (bytes.length > messageBytesMax) return refused(`request: expected at most ${messageBytesMax} bytes`)
  try {
    const question = { type: 'request', runId: run.manifest.id, node, bytes } as const
    const response = await whileReachable(room, peer, signal =>
      channel.request(peer, question, { timeoutMs: requestTimeoutMs, signal }),
    )
    if (response.type !== 'outcome') return unknownOutcome(`${peer} did not answer with an outcome`)
    if (response.status !== 'answered') return { type: response.status, reason: response.reason }
    return answered(decode(protocol.schema.requests[request.type]!.response, response.bytes, 'response'))
  } catch (error) {
    return { type: error instanceof RequestError ? error.outcome : 'unknown', reason: (error as Error).message }
  }
}
