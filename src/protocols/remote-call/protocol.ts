// Remote procedure calls over a lossy network, using JSON-RPC 2.0 messages (Birrell & Nelson, "Implementing Remote
// Procedure Calls", 1984).

import {
  JsonRpcError,
  type JsonRpcRequest,
  type JsonRpcResponse,
  readResponse,
  respondToRequests,
  writeRequest,
} from '../../algorithms.ts'
import {
  accepts,
  assignRoles,
  bool,
  type Context,
  type Durable,
  defineProtocol,
  empty,
  enumOf,
  handlersByRole,
  intBetween,
  list,
  nullable,
  type PeerId,
  type ProtocolSchema,
  peer,
  peerId,
  protocolOptions,
  type Random,
  type RequestId,
  record,
  textOf,
  uint,
  variantOf,
} from '../../protocol.ts'
import { afterCall, afterResponse, afterTimeout, type CircuitBreaker, closed } from './circuit-breaker.ts'

export const price = 40
const seatsMax = 1_000
/** The buyer chooses the order number and reuses it when repeating the order. */
const orderNumber = intBetween(1, 999_999)

/** The parameters of `pay`. */
const payment = record({ amount: intBetween(price, price), key: nullable(orderNumber) })

/** A JSON-RPC 2.0 message. The messages that we send are at most 80 bytes long. */
const wireText = textOf(200)

const schema = {
  messages: {
    request: { text: wireText },
    response: { text: wireText },
  },
  timers: {
    timeout: { id: wireText },
    tryAgain: { order: orderNumber },
    /** Moves the circuit breaker from open to half-open. */
    halfOpen: {},
  },
  requests: {
    /** Returns the seat number. */
    pay: { request: { order: orderNumber }, response: uint },
    /** Falls back to the cached count if the server is unavailable. */
    seatsLeft: { request: {}, response: record({ count: uint, isCurrent: bool }) },
  },
  events: {
    /** `id` is the JSON-RPC call ID. */
    paid: { client: peer, id: wireText, seat: uint },
    recognised: { client: peer, id: wireText, seat: uint },
    timedOut: { id: wireText },
    breakerOpened: {},
    breakerClosed: {},
    /** The client has answered from its cache. */
    answeredFromMemory: { count: uint },
  },
  durable: variantOf({
    /** For each seat sold, the client, call ID and idempotency key of its payment. */
    server: { seats: list(record({ client: peer, id: wireText, key: nullable(orderNumber) }), seatsMax) },
    client: { nothing: empty },
  }),
} as const satisfies ProtocolSchema

export type RemoteCall = typeof schema

type Saved<Role> = Extract<Durable<RemoteCall>, { readonly type: Role }>
type Seat = Saved<'server'>['seats'][number]

export interface Server {
  readonly role: 'server'
  saved: Saved<'server'>
}

interface Order {
  readonly requestId: RequestId<'pay'>
  /** The latest attempt, counting from 1. */
  readonly attempt: number
}

type Attempt = { readonly type: 'pay'; readonly order: number; readonly attempt: number }
type OpenCall = Attempt | { readonly type: 'seatsLeft'; readonly requestId: RequestId<'seatsLeft'> }

export interface Client {
  readonly role: 'client'
  /** The orders that a buyer is waiting for. */
  readonly orders: Map<number, Order>
  /** Pending calls, by call ID. */
  readonly calls: Map<string, OpenCall>
  breaker: CircuitBreaker
  /** The cached result of the last successful query. */
  seatsLeft: number | null
  latestQueryId: number
}

export type RemoteCallNode = Server | Client
type RemoteCallContext = Context<RemoteCall, RemoteCallOptions, RemoteCallDecisions>

export const server = peerId('n1')
export const roles = assignRoles({ server: 1, client: 'rest' })

const options = protocolOptions({
  /**
   * `atMostOnce` never retries. `atLeastOnce` retries without an idempotency key, and `exactlyOnce` retries with one.
   */
  semantics: [enumOf('atMostOnce', 'atLeastOnce', 'exactlyOnce'), 'exactlyOnce'],
  timeoutMs: [intBetween(1, 60_000), 1_000],
  attemptsMax: [intBetween(1, 10), 4],
  /** The delay before a retry. `exponential` doubles it each time, and jitter picks a random delay up to that limit. */
  backoff: [enumOf('none', 'exponential', 'exponentialWithJitter'), 'exponentialWithJitter'],
  firstBackoffMs: [intBetween(1, 10_000), 1_000],
  hasCircuitBreaker: [bool, true],
  breakerOpenMs: [intBetween(1, 60_000), 2_000],
  seatCount: [intBetween(1, seatsMax), seatsMax],
})
export type RemoteCallOptions = typeof options.defaultOptions

const remoteCallDecisions = {
  /** Every attempt for an order must carry the same idempotency key. */
  keyOf: (order: number, _attempt: number): number => order,

  /** Keys are scoped to a client, because two clients may choose the same key. */
  isSameOrder: (seat: Seat, client: PeerId, key: number): boolean => seat.client === client && seat.key === key,

  /** A retry must get its original result, even if that was the last seat. */
  isSoldOut: (free: number, hasSeat: boolean): boolean => free === 0 && !hasSeat,

  /** IDs are random, so that a reply to a query from before a crash cannot match a new query. */
  queryId: (random: Random, _latest: number): number => random.between(0, 2 ** 32),

  /** The call may have run, so we report an unknown outcome instead of a failure. */
  reportTimeout: (ctx: Pick<Context<RemoteCall>, 'abandon' | 'refuse'>, requestId: RequestId<'pay'>): void =>
    ctx.abandon(requestId, 'no answer in time'),

  canCall: (breaker: CircuitBreaker): boolean =>
    breaker.status === 'closed' || (breaker.status === 'halfOpen' && breaker.probe === null),

  breakerAfterPause: (_breaker: CircuitBreaker): CircuitBreaker => ({ status: 'halfOpen', probe: null }),

  /** Doubling the delay reduces the load on a struggling server. */
  backoffFactor: (attempt: number): number => 1 << (attempt - 1),
}
export type RemoteCallDecisions = typeof remoteCallDecisions

const openCallsMax = 100
const soldOut = { code: 1, message: 'sold out' }

export const remoteCall = defineProtocol({
  name: 'remote-call',
  schema,
  options,
  decisions: remoteCallDecisions,
  ...handlersByRole<RemoteCall, RemoteCallNode, RemoteCallContext>(schema, roles, {
    server: {
      start: (_ctx, saved = { type: 'server', seats: [] }) => ({ role: 'server', saved }),

      onMessage: {
        request(node, { text }, from, ctx) {
          const response = respondToRequests(text, {
            pay: (params, { id }) => pay(node, from, params, wireText.check(`${id}`, 'id'), ctx),
            seatsLeft: () => ctx.options.seatCount - node.saved.seats.length,
          })
          // A batch of invalid requests can produce a response that exceeds the size limit.
          if (response !== null && accepts(wireText, response)) ctx.send(from, { type: 'response', text: response })
        },
      },
    },

    client: {
      start: () => ({
        role: 'client',
        orders: new Map(),
        calls: new Map(),
        breaker: closed,
        seatsLeft: null,
        latestQueryId: 0,
      }),

      onRequest: {
        /** Repeating a pending order sends a new attempt immediately. */
        pay(node, { order }, requestId, ctx) {
          if (node.calls.size >= openCallsMax) return ctx.refuse(requestId, 'too many are waiting')
          if (!ctx.decisions.canCall(node.breaker)) return ctx.refuse(requestId, 'come back later')
          const earlier = node.orders.get(order)
          if (earlier !== undefined) ctx.abandon(earlier.requestId, 'asked again')
          callPay(node, order, { requestId, attempt: (earlier?.attempt ?? 0) + 1 }, ctx)
        },

        seatsLeft(node, _request, requestId, ctx) {
          if (node.calls.size >= openCallsMax || !ctx.decisions.canCall(node.breaker))
            return respondWithoutServer(node, requestId, ctx)
          node.latestQueryId = ctx.decisions.queryId(ctx.random, node.latestQueryId)
          const id = `seats.${node.latestQueryId}`
          call(node, { id, method: 'seatsLeft' }, { type: 'seatsLeft', requestId }, ctx)
        },
      },

      onMessage: {
        response(node, { text }, from, ctx) {
          const response = readResponse(text)
          const id = `${response?.id}`
          const open = node.calls.get(id)
          if (response === null || open === undefined || from !== server) return // Late or unexpected.
          node.calls.delete(id)
          ctx.cancelTimer({ type: 'timeout', id })
          changeBreaker(node, afterResponse(node.breaker, id), ctx)
          if (open.type === 'pay') return endOrder(node, open, response, ctx)
          const result = 'result' in response ? response.result : null
          if (!isCount(result)) return respondWithoutServer(node, open.requestId, ctx)
          node.seatsLeft = result
          ctx.respond(open.requestId, { count: result, isCurrent: true })
        },
      },

      onTimer: {
        timeout(node, { id }, ctx) {
          const open = node.calls.get(id)!
          node.calls.delete(id)
          ctx.emit({ type: 'timedOut', id })
          if (ctx.options.hasCircuitBreaker) changeBreaker(node, afterTimeout(node.breaker, id), ctx)
          if (open.type === 'seatsLeft') return respondWithoutServer(node, open.requestId, ctx)
          const { order, attempt } = open
          if (node.orders.get(order)?.attempt !== attempt) return // The call was already answered, or a later attempt superseded it.
          if (ctx.options.semantics === 'atMostOnce' || attempt >= ctx.options.attemptsMax) giveUp(node, order, ctx)
          else ctx.setTimer({ type: 'tryAgain', order }, backoffMs(attempt, ctx))
        },

        tryAgain(node, { order }, ctx) {
          const waiting = node.orders.get(order)
          if (waiting === undefined) return
          if (!ctx.decisions.canCall(node.breaker)) return giveUp(node, order, ctx)
          callPay(node, order, { ...waiting, attempt: waiting.attempt + 1 }, ctx)
        },

        halfOpen: (node, _timer, ctx) => changeBreaker(node, ctx.decisions.breakerAfterPause(node.breaker), ctx),
      },
    },
  }),
})

/** Charges for a seat unless the key is already known and returns the seat number. */
function pay(node: Server, client: PeerId, params: JsonRpcRequest['params'], id: string, ctx: RemoteCallContext) {
  const { key } = payment.check({ key: null, ...params }, 'params')
  const { seats } = node.saved
  const known = key === null ? -1 : seats.findIndex(seat => ctx.decisions.isSameOrder(seat, client, key))
  if (ctx.decisions.isSoldOut(ctx.options.seatCount - seats.length, known >= 0))
    throw new JsonRpcError(soldOut.code, soldOut.message)
  const seat = known < 0 ? seats.length + 1 : known + 1
  if (known < 0) {
    // The payment and its key are saved atomically, so a crash cannot separate them.
    node.saved = { type: 'server', seats: [...seats, { client, id, key }] }
    ctx.save(node.saved)
  }
  ctx.emit({ type: known < 0 ? 'paid' : 'recognised', client, id, seat })
  return seat
}

function call(node: Client, request: JsonRpcRequest & { readonly id: string }, open: OpenCall, ctx: RemoteCallContext) {
  const { id } = request
  node.calls.set(id, open)
  node.breaker = afterCall(node.breaker, id)
  ctx.send(server, { type: 'request', text: writeRequest(request) })
  ctx.setTimer({ type: 'timeout', id }, ctx.options.timeoutMs)
}

function callPay(node: Client, order: number, waiting: Order, ctx: RemoteCallContext): void {
  const { attempt } = waiting
  node.orders.set(order, waiting)
  const key = ctx.options.semantics === 'atLeastOnce' ? {} : { key: ctx.decisions.keyOf(order, attempt) }
  const request = { id: `${order}.${attempt}`, method: 'pay', params: { amount: price, ...key } }
  call(node, request, { type: 'pay', order, attempt }, ctx)
}

function endOrder(node: Client, { order, attempt }: Attempt, response: JsonRpcResponse, ctx: RemoteCallContext): void {
  const waiting = node.orders.get(order)
  if (waiting === undefined) return // Another attempt has completed the order.
  if ('result' in response && isCount(response.result)) ctx.respond(waiting.requestId, response.result)
  // Without a key, an earlier attempt may have taken the last seat.
  else if (
    'result' in response ||
    response.error.code !== soldOut.code ||
    (ctx.options.semantics === 'atLeastOnce' && attempt > 1)
  )
    ctx.abandon(waiting.requestId, 'no answer in time')
  else ctx.refuse(waiting.requestId, soldOut.message)
  node.orders.delete(order)
}

function giveUp(node: Client, order: number, ctx: RemoteCallContext): void {
  const { requestId } = node.orders.get(order)!
  node.orders.delete(order)
  ctx.decisions.reportTimeout(ctx, requestId)
}

/** Graceful degradation: we return the cached count, marked as possibly stale. */
function respondWithoutServer(node: Client, requestId: RequestId<'seatsLeft'>, ctx: RemoteCallContext): void {
  const count = node.seatsLeft
  if (count === null) return ctx.refuse(requestId, 'no answer in time')
  ctx.emit({ type: 'answeredFromMemory', count })
  ctx.respond(requestId, { count, isCurrent: false })
}

function changeBreaker(node: Client, breaker: CircuitBreaker, ctx: RemoteCallContext): void {
  if (breaker.status !== node.breaker.status) {
    if (breaker.status === 'open') ctx.setTimer({ type: 'halfOpen' }, ctx.options.breakerOpenMs)
    if (breaker.status === 'open') ctx.emit({ type: 'breakerOpened' })
    if (breaker.status === 'closed') ctx.emit({ type: 'breakerClosed' })
  }
  node.breaker = breaker
}

function backoffMs(attempt: number, ctx: RemoteCallContext): number {
  if (ctx.options.backoff === 'none') return 0
  const longestMs = ctx.options.firstBackoffMs * ctx.decisions.backoffFactor(attempt)
  return ctx.options.backoff === 'exponential' ? longestMs : ctx.random.between(0, longestMs)
}

/** A call ID combines the order and the attempt, as in `7.2`. */
export const orderOf = (id: string): string => id.split('.')[0]!

const isCount = (value: unknown): value is number => accepts(uint, value)
