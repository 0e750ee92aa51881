// The properties of the actor model: sequential processing, clean recovery from failures, and freedom from deadlock.

import {
  emitted,
  expiredTimer,
  msg,
  nodeWithFailingRequests,
  noRequests,
  observeRequests,
  overdueRequest,
  type PeerId,
  propertiesFor,
  type RequestId,
  received,
  sent,
} from '../../protocol.ts'
import { isBlocked } from './mailbox.ts'
import { type ActorNode, type Cook, supervisor } from './node-state.ts'
import type { ActorOptions } from './protocol.ts'
import type { Actors } from './schemas.ts'

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<Actors, ActorNode, ActorOptions>()

const ordersAt = ({ mailbox: { waiting, processing, asked } }: Cook): readonly string[] =>
  [...waiting, ...processing, ...asked].flatMap(({ from, work }) => (work.type === 'cook' ? `${from} ${work.id}` : []))

export const properties = [
  safetyAfterStep({
    id: 'one-message-at-a-time',
    title: 'One message at a time',
    description: 'An actor never processes two messages at once.',
    check({ whileAsking }, { peer, node }) {
      if (node.role === 'supervisor') return true
      const { processing, asked } = node.mailbox
      return (
        processing.length + (whileAsking === 'waits' ? asked.length : 0) < 2 ||
        msg('{peer} processed two messages at once', { peer })
      )
    },
  }),

  safetyAfterStep({
    id: 'correct-reply',
    title: 'Correct replies',
    description: 'A client that is served gets exactly what it ordered.',
    /** The request behind each order ID, kept even after the waiter has forgotten it. */
    memory: () => new Map<number, RequestId>(),
    check(pendingRequests, { node, effects }) {
      for (const [id, { requestId }] of node.role === 'waiter' ? node.pendingRequests : []) {
        if ((pendingRequests.get(id) ?? requestId) !== requestId) return msg('two orders got the ID {id}', { id })
        pendingRequests.set(id, requestId)
      }
      const isRight = emitted(effects, 'served').every(({ dish, plate }) => plate.length === 1 && plate[0] === dish)
      return isRight || msg('a client got something it had not ordered')
    },
  }),

  safetyAfterStep({
    id: 'poison-message-dropped',
    title: 'Poison message dropped',
    description: 'A supervisor’s directive drops the message that caused the failure, and only that message.',
    source: 'poison message',
    before: node => (node.role === 'cook' && node.status === 'failed' ? node.mailbox.processing[0]?.number : undefined),
    check(_options, { peer, node, input, effects }, _cluster, culprit) {
      if (node.role !== 'cook' || received(input, 'decide') === undefined) return true
      if (culprit === undefined)
        return (
          sent(effects, 'cannotCook').length === 0 || msg('{peer} dropped an order without having failed', { peer })
        )
      const envelopes = [...node.mailbox.processing, ...node.mailbox.waiting]
      const isAgain = node.status === 'working' && envelopes.some(({ number }) => number === culprit)
      return !isAgain || msg('{peer} retried the poison message', { peer })
    },
  }),

  liveness({
    id: 'failures-supervised',
    title: 'Failures are handled',
    description:
      'Once the network is stable, every failed actor gets a directive, every mailbox is processed, and every client gets an outcome.',
    source: 'supervision',
    /** `askedMs` is the time of each actor's latest ask. */
    memory: (options: ActorOptions) => ({
      ...options,
      orders: noRequests<Actors>(),
      askedMs: new Map<PeerId, number>(),
    }),
    observe({ orders, askedMs }, event) {
      if (event.type === 'step' && emitted(event.effects, 'asked').length > 0) askedMs.set(event.node, event.atMs)
      observeRequests(orders, event, {
        isFailure: ({ type }, { dish }) => type !== 'respond' && dish !== 'souffle',
        kindOf: ({ dish }) => dish,
      })
    },
    check({ orders, askedMs, requestTimeoutMs, replyMs, supervision, whileAsking }, cluster) {
      const { livenessCore, members } = cluster
      for (const peer of livenessCore) {
        const node = cluster.node(peer)!
        if (node.role === 'supervisor') continue
        if (node.role === 'cook' && node.status === 'failed') {
          if (livenessCore.includes(supervisor)) return msg('{peer} failed and never got a directive', { peer })
          continue
        }
        const { processing, asked, waiting } = node.mailbox
        if (processing.length + asked.length === 0 && waiting.length > 0)
          return msg('{peer} stopped processing its mailbox', { peer })
        const quietMs = cluster.nowMs - Math.max(askedMs.get(peer) ?? 0, orders.latestFaultMs)
        if (asked.length > 0 && quietMs > 2 * replyMs) return msg('{peer} never stopped waiting for a reply', { peer })
      }
      if (overdueRequest(orders, cluster, 2 * requestTimeoutMs) !== undefined)
        return msg('a client never got an outcome')
      // With other settings, a failure or a deadlock can make valid orders fail too.
      const mustServe = supervision === 'restart' && whileAsking === 'goesOn' && livenessCore.length === members.length
      const isFailing = mustServe && nodeWithFailingRequests(orders, cluster) !== undefined
      return !isFailing || msg('valid orders kept failing')
    },
  }),

  safetyAfterStep({
    id: 'no-lost-messages',
    title: 'No lost messages',
    description: 'Every order that reaches a cook is queued once, processed, or returned to its sender.',
    source: 'dead letters',
    before: node => (node.role === 'cook' ? ordersAt(node) : []),
    check(_options, { peer, node, input, effects }, _cluster, before = []) {
      if (node.role !== 'cook') return true
      const { from, message } = received(input, 'cook') ?? {}
      const orders = message === undefined ? before : [...before, `${from} ${message.id}`]
      const settled = [...sent(effects, 'ready'), ...sent(effects, 'cannotCook')].map(
        ({ to, message: { id } }) => `${to} ${id}`,
      )
      const waiting = node.status === 'stopped' ? [] : ordersAt(node)
      if (new Set(waiting).size < waiting.length) return msg('{peer} queued an order twice', { peer })
      return (
        orders.every(order => settled.includes(order) || waiting.includes(order)) ||
        msg('{peer} lost an order', { peer })
      )
    },
  }),

  safetyAfterStep({
    id: 'deadlock-freedom',
    title: 'Deadlock freedom',
    description: 'No two actors are blocked waiting for each other.',
    source: 'deadlock',
    check(_options, { peer, node }, cluster) {
      if (node.role === 'supervisor' || !isBlocked(node.mailbox)) return true
      const other = node.mailbox.asked[0]!.peer
      const otherNode = cluster.node(other)
      const isDeadlock =
        otherNode !== undefined &&
        otherNode.role !== 'supervisor' &&
        isBlocked(otherNode.mailbox) &&
        otherNode.mailbox.asked.some(asked => asked.peer === peer)
      return !isDeadlock || msg('{peer} and {other} were blocked on each other', { peer, other })
    },
  }),

  safetyAfterStep({
    id: 'fifo-mailbox',
    title: 'FIFO mailbox',
    description: 'An actor processes messages in the order in which they arrived.',
    source: 'first in, first out',
    check(_options, { peer, node }) {
      if (node.role === 'supervisor') return true
      const { waiting, processing, asked } = node.mailbox
      const latest = Math.max(0, ...[...processing, ...asked].map(({ number }) => number))
      const isOvertaken = waiting.some(({ number, isAnswered }) => !isAnswered && number < latest)
      return !isOvertaken || msg('{peer} processed a message out of order', { peer })
    },
  }),

  safetyAfterStep({
    id: 'supervision-strategy',
    title: 'Strategy is followed',
    description:
      'A failed actor resumes, restarts or stops as configured, and its siblings restart only under one-for-all.',
    source: 'supervision strategy',
    before: node => (node.role === 'cook' ? node.status : 'working'),
    check({ supervision }, { peer, node, input, effects }, { members }, before = 'working') {
      const otherCount = supervision === 'restartAll' && received(input, 'failed') ? members.length - 2 : 0
      if (sent(effects, 'restart').length !== otherCount)
        return msg('{peer} did not follow the supervision strategy', { peer })
      if (node.role !== 'cook' || before === 'working') return true
      const isDecided = before === 'failed' && received(input, 'decide') !== undefined
      const status = isDecided ? (supervision === 'stop' ? 'stopped' : 'working') : before
      const isStateKept = supervision !== 'resume' || node.privateState.includes('souffle')
      return (node.status === status && isStateKept) || msg('{peer} did not follow the supervision strategy', { peer })
    },
  }),

  safetyAfterStep({
    id: 'accurate-outcome',
    title: 'Accurate outcomes',
    description: 'A returned order is reported as failed, and a timed-out order as unknown.',
    before: node => (node.role === 'waiter' ? [...node.pendingRequests.keys()] : []),
    check(_options, { node, input, effects }, _cluster, pendingRequests = []) {
      if (node.role !== 'waiter') return true
      const isRefused = effects.some(({ type }) => type === 'refuse')
      const returned = received(input, 'cannotCook')?.message.id
      if (returned !== undefined && pendingRequests.includes(returned) && !isRefused)
        return msg('a client was not told that its order had been returned')
      const isUnknown = (expiredTimer(input, 'requestTimeout') ?? received(input, 'restart')) !== undefined
      return !(isRefused && isUnknown) || msg('an order that might still succeed was reported as failed')
    },
  }),

  reachabilityAfterStep({
    id: 'restart-keeps-mailbox',
    title: 'Mailbox survives restart',
    description: 'A restarted actor continues with the messages in its mailbox.',
    check: (_options, { node, effects }) =>
      node.role === 'cook' && emitted(effects, 'restarted').length > 0 && node.mailbox.processing.length > 0,
  }),

  reachabilityAfterStep({
    id: 'nested-request-served',
    title: 'Ask completes',
    description: 'An order is served after one actor has asked another about it.',
    check: (_options, { effects }) => emitted(effects, 'served').some(({ dish }) => dish === 'steak'),
  }),
]
