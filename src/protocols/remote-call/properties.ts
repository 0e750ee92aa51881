// The properties of remote calls: how often an order takes effect, what the caller is told, and how clients retry.

import {
  emitted,
  expiredTimer,
  msg,
  noteRequest,
  type OpenRequests,
  type PeerId,
  propertiesFor,
  takeSettled,
  timersSet,
} from '../../protocol.ts'
import { failuresMax } from './circuit-breaker.ts'
import {
  orderOf,
  type RemoteCall,
  type RemoteCallNode,
  type RemoteCallOptions,
  type Server,
  server,
} from './protocol.ts'

type Seat = Server['saved']['seats'][number]

/** A client's call outcomes, tracked independently of its circuit breaker. */
interface CallHistory {
  /** Counts consecutive failures. */
  failures: number
  isPaused: boolean
  /** The ID of the trial call. */
  probe: string | null
}

/** With real jitter, the odds of this many identical delays in a row are below one in a billion. */
const [sameWaitsMax, jitterMsMin] = [8, 16]

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<
  RemoteCall,
  RemoteCallNode,
  RemoteCallOptions
>()

const attemptOf = (id: string): number => Number(id.split('.')[1])

export const properties = [
  safetyAfterStep({
    id: 'at-most-once',
    title: 'At-most-once execution',
    description: 'The server charges for each order at most once.',
    memory: () => ({ paid: new Set<string>() }),
    check({ paid }, { node, input, effects }) {
      if (node.role === 'client') return true
      const orderPaidBy = ({ client, id }: Pick<Seat, 'client' | 'id'>) => `${client} ${orderOf(id)}`
      // A crash can leave a payment on disk that was never reported.
      if (input.type === 'start') for (const seat of node.saved.seats) paid.add(orderPaidBy(seat))
      const [payment] = emitted(effects, 'paid')
      if (payment === undefined) return true
      const order = orderPaidBy(payment)
      if (paid.has(order)) return msg('{node} was charged twice for the same order', { node: payment.client })
      paid.add(order)
      return true
    },
  }),

  safetyAfterStep({
    id: 'accurate-outcome',
    title: 'Accurate outcome',
    description: 'An order that is reported as successful was charged, and one that is reported as failed was not.',
    memory: ({ seatCount }) => ({
      seatCount,
      seats: [] as readonly Seat[],
      orders: new Map() as OpenRequests<number>,
      /** The number of free seats at the time of each query. */
      queries: new Map() as OpenRequests<number>,
    }),
    check(memory, { peer, node, input, effects }) {
      const { seatCount, seats, orders, queries } = memory
      if (node.role === 'server') {
        memory.seats = node.saved.seats
        return (
          memory.seats.length >= seats.length ||
          msg('the server lost the payment for seat {seat}', { seat: seats.length })
        )
      }
      const left = seatCount - seats.length
      noteRequest(queries, input, 'seatsLeft', () => left)
      for (const [leftBefore, outcome] of takeSettled(queries, effects)) {
        if (outcome.type !== 'respond') continue
        const { count, isCurrent } = outcome.response as { readonly count: number; readonly isCurrent: boolean }
        if (count < left) return msg('{peer} reported a seat count of {count}, which was too low', { peer, count })
        const isOld = count > leftBefore || emitted(effects, 'answeredFromMemory').length > 0
        if (isCurrent && isOld) return msg('{peer} reported a stale seat count as current', { peer })
      }
      // Without a key, a network duplicate of the only attempt can get "sold out", and the client cannot detect that.
      const isRetry = effects.some(
        effect => effect.type === 'cancel' && effect.timer.type === 'timeout' && attemptOf(effect.timer.id) > 1,
      )
      noteRequest(orders, input, 'pay', ({ order }) => order)
      for (const [order, outcome] of takeSettled(orders, effects)) {
        if (input.type === 'request') continue // An immediate refusal says nothing about earlier attempts.
        const isOwn = ({ client, id }: Seat) => client === peer && orderOf(id) === `${order}`
        if (outcome.type === 'refuse' && seats.some(seat => (seat.key !== null || isRetry) && isOwn(seat)))
          return msg('{peer} reported that order {order} failed, but it was charged', { peer, order })
        if (outcome.type === 'refuse' && left > 0)
          return msg('{peer} reported that order {order} failed, but it could still be charged', { peer, order })
        if (outcome.type !== 'respond') continue
        const number = outcome.response as number
        const seat = seats[number - 1]
        if (seat === undefined || !isOwn(seat) || number > seatCount)
          return msg('{peer} was given seat {number}, which it had not bought', { peer, number })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'circuit-breaker',
    appliesTo: ({ hasCircuitBreaker }) => hasCircuitBreaker,
    title: 'Circuit breaker',
    description:
      'If the breaker is enabled, five consecutive timeouts stop all calls for a while, and then only one trial call is sent at a time.',
    memory: (options: RemoteCallOptions) => ({ options, histories: new Map<PeerId, CallHistory>() }),
    check({ options: { hasCircuitBreaker, breakerOpenMs }, histories }, { peer, input, effects }) {
      if (input.type === 'start' || !histories.has(peer))
        histories.set(peer, { failures: 0, isPaused: false, probe: null })
      const history = histories.get(peer)!
      const isTripped = () => hasCircuitBreaker && history.failures >= failuresMax
      const counts = (id: string) => !isTripped() || id === history.probe
      const isAnswered = effects.some(
        effect => effect.type === 'cancel' && effect.timer.type === 'timeout' && counts(effect.timer.id),
      )
      const hasFailed = emitted(effects, 'timedOut').some(({ id }) => counts(id))
      if (isAnswered || hasFailed) {
        history.failures = isAnswered ? 0 : history.failures + 1
        history.isPaused = isTripped()
        history.probe = null
      }
      const mustOpen = hasFailed && isTripped()
      const [pause] = timersSet(effects, 'halfOpen')
      if (!mustOpen && pause !== undefined) return msg('{peer} opened its circuit breaker too early', { peer })
      if (mustOpen && (pause?.delayMs ?? 0) < breakerOpenMs)
        return msg('{peer} did not hold back calls after repeated timeouts', { peer })
      if (expiredTimer(input, 'halfOpen') !== undefined) history.isPaused = false
      for (const { timer } of isTripped() ? timersSet(effects, 'timeout') : []) {
        if (history.isPaused || history.probe !== null)
          return msg('{peer} did not hold back calls after repeated timeouts', { peer })
        history.probe = timer.id
      }
      const isRefused = effects.some(effect => effect.type === 'refuse' && effect.reason === 'come back later')
      return (
        !isRefused ||
        history.isPaused ||
        history.probe !== null ||
        msg('{peer} kept its circuit breaker open too long', { peer })
      )
    },
  }),

  liveness({
    id: 'termination',
    title: 'Termination',
    description:
      'Once the server is reachable and replies in time, every request ends and no circuit breaker stays open.',
    memory: () => ({ waiting: new Map<string, PeerId>() }),
    observe({ waiting }, event) {
      if (event.type === 'fault' && event.fault.type === 'crash')
        for (const [request, peer] of waiting) if (peer === event.fault.node) waiting.delete(request)
      if (event.type !== 'step') return
      const { node, input, effects } = event
      if (input.type === 'request') waiting.set(`${node} ${input.requestId}`, node)
      for (const effect of effects) if ('requestId' in effect) waiting.delete(`${node} ${effect.requestId}`)
    },
    check({ waiting }, cluster) {
      const { livenessCore } = cluster
      if (!livenessCore.includes(server)) return true
      const peer = [...waiting.values()].find(peer => livenessCore.includes(peer))
      if (peer !== undefined) return msg('a request at {peer} never completed', { peer })
      const silent = livenessCore.find(peer => {
        const node = cluster.node(peer)
        if (node?.role !== 'client') return false
        const { breaker, calls } = node
        return (
          breaker.status === 'open' || (breaker.status === 'halfOpen' && breaker.probe && !calls.has(breaker.probe))
        )
      })
      return silent === undefined || msg('{silent} never resumed calling the server', { silent })
    },
  }),

  safetyAfterStep({
    id: 'retry-policy',
    title: 'Retry policy',
    description: 'A client makes the configured number of attempts, with the configured backoff between them.',
    before: node =>
      node.role === 'client' ? [...node.orders].map(([order, { attempt }]) => `${order}.${attempt}`) : [],
    /** `sameWaits` counts consecutive delays that were the same fraction of their limit. */
    memory: (options: RemoteCallOptions) => ({ options, part: -1, sameWaits: 0 }),
    check(memory, { peer, effects }, _cluster, latestAttempts = []) {
      const { semantics, attemptsMax, backoff, firstBackoffMs } = memory.options
      const [timeout] = emitted(effects, 'timedOut')
      if (timeout === undefined) return true
      const attempt = attemptOf(timeout.id)
      const mustRetry = latestAttempts.includes(timeout.id) && semantics !== 'atMostOnce' && attempt < attemptsMax
      const [retry] = timersSet(effects, 'tryAgain')
      if (retry === undefined) return !mustRetry || msg('{peer} gave up too early', { peer })
      if (!mustRetry) return msg('{peer} retried too many times', { peer })
      const longestMs = backoff === 'none' ? 0 : firstBackoffMs * (1 << (attempt - 1))
      const hasJitter = backoff === 'exponentialWithJitter'
      if (hasJitter ? retry.delayMs > longestMs : retry.delayMs !== longestMs)
        return msg('{peer} waited {actual} ms instead of {longestMs} ms', { peer, actual: retry.delayMs, longestMs })
      if (!hasJitter || longestMs < jitterMsMin) return true
      const part = retry.delayMs / longestMs
      memory.sameWaits = part === memory.part ? memory.sameWaits + 1 : 0
      memory.part = part
      return memory.sameWaits < sameWaitsMax || msg('{peer} did not add jitter to its backoff', { peer })
    },
  }),

  reachabilityAfterStep({
    id: 'retry-deduplicated',
    appliesTo: ({ semantics }) => semantics === 'exactlyOnce',
    title: 'Deduplication',
    description: 'The server recognizes a repeated order by its idempotency key.',
    check: (_options, { effects }) => emitted(effects, 'recognised').length > 0,
  }),

  reachabilityAfterStep({
    id: 'graceful-degradation',
    title: 'Graceful degradation',
    description: 'A client answers from its cache while the server is unavailable.',
    check: (_options, { effects }) => emitted(effects, 'answeredFromMemory').length > 0,
  }),
]
