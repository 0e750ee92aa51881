// The properties of load balancing: every request is served, in order, by the server that the strategy calls for.

import {
  emitted,
  expiredTimer,
  msg,
  noRequests,
  observeRequests,
  overdueRequest,
  type PeerId,
  propertiesFor,
  type RequestId,
  received,
  sent,
  timersSet,
} from '../../protocol.ts'
import {
  balancer,
  type LoadBalancing,
  type LoadBalancingNode,
  type LoadBalancingOptions,
  slowServer,
} from './protocol.ts'

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<
  LoadBalancing,
  LoadBalancingNode,
  LoadBalancingOptions
>()

/** A server's queue, or the balancer's shared queue. */
const queueOf = (node: LoadBalancingNode): readonly number[] =>
  node.role === 'server' ? node.queue : [...node.requests].flatMap(([id, { server }]) => (server === null ? id : []))

export const properties = [
  liveness({
    id: 'eventually-served',
    title: 'Eventual service',
    description:
      'Every request is eventually served, as long as the balancer stays up and a server answers its health checks in time.',
    memory: () => noRequests<LoadBalancing>(),
    observe: (requests, event) => observeRequests(requests, event),
    check(requests, cluster) {
      const request = overdueRequest(requests, cluster)?.request
      return (
        request?.type !== 'sendRequest' ||
        cluster.livenessCore.length === 1 ||
        msg('client {forgotten}’s request was never served', { forgotten: request.client })
      )
    },
  }),

  safetyAfterStep({
    id: 'fifo-queues',
    title: 'FIFO queues',
    description: 'Each queue is served in arrival order, one request at a time.',
    before: queueOf,
    check(_options, { peer, node, input, effects }, _cluster, before = []) {
      const queue = queueOf(node)
      const remaining = before.filter(id => queue.includes(id))
      const isOvertaking = (id: number) => before.indexOf(id) > before.indexOf(remaining[0]!) && remaining.length > 0
      const isInOrder =
        remaining.every((id, place) => queue[place] === id) &&
        !sent(effects, 'enqueue').some(({ message }) => isOvertaking(message.id))
      if (!isInOrder) return msg('a request jumped the queue at {peer}', { peer })
      if (node.role !== 'server') return true
      const served = expiredTimer(input, 'served') === undefined ? [] : before.slice(0, 1)
      const isReported = `${sent(effects, 'finished').map(({ message }) => message.id)}` === `${served}`
      const hasBegun = timersSet(effects, 'served').length > 0
      const isNext = queue.length > 0 && queue[0] !== before[0]
      return (isReported && hasBegun === isNext) || msg('{peer} did not serve its requests one at a time', { peer })
    },
  }),

  safetyAfterStep({
    id: 'health-checks',
    title: 'Health checks',
    description:
      'An unresponsive server gets no requests while a healthy one exists and rejoins the rotation when it responds.',
    /** The number of consecutive health checks that each server has not answered. */
    memory: () => new Map<PeerId, number>(),
    check(askedCounts, { node, input, effects }, cluster) {
      if (node.role !== 'balancer') return true
      if (input.type === 'start') askedCounts.clear()
      const response = received(input, 'queue')
      if (response !== undefined) askedCounts.delete(response.from)
      for (const { to } of sent(effects, 'requestQueue')) askedCounts.set(to, (askedCounts.get(to) ?? 0) + 1)
      const isSilent = (server: PeerId) => (askedCounts.get(server) ?? 0) > 1
      const excluded = cluster.members.find(peer => node.silent.has(peer) && !isSilent(peer))
      if (excluded !== undefined) return msg('{excluded} was healthy but stayed out of rotation', { excluded })
      const wrong = sent(effects, 'enqueue').find(({ to }) => isSilent(to))
      const others = cluster.members.filter(peer => peer !== balancer && !isSilent(peer))
      return (
        wrong === undefined ||
        others.length === 0 ||
        msg('{wrong} got a request after failing a health check', { wrong: wrong.to })
      )
    },
  }),

  safetyAfterStep({
    id: 'work-conservation',
    appliesTo: ({ strategy }) => strategy === 'leastConnections' || strategy === 'sharedQueue',
    title: 'Work conservation',
    description: 'With least connections or a shared queue, a new request is never queued while a server is idle.',
    check({ strategy }, { node, input }, cluster) {
      const isConserving = strategy === 'leastConnections' || strategy === 'sharedQueue'
      if (node.role !== 'balancer' || !isConserving) return true
      const servers = [...node.requests.values()].map(({ server }) => server)
      const free = cluster.members.find(peer => peer !== balancer && !node.silent.has(peer) && !servers.includes(peer))
      const isBehindOthers = input.type === 'request' && servers.indexOf(servers.at(-1)!) < servers.length - 1
      return (
        free === undefined ||
        !(isBehindOthers || servers.includes(null)) ||
        msg('a request was queued while {free} was idle', { free })
      )
    },
  }),

  safetyAfterStep({
    id: 'session-affinity',
    appliesTo: ({ strategy }) => strategy === 'consistentHashing',
    title: 'Session affinity',
    description: 'With consistent hashing, a client keeps its server until that server fails or another one recovers.',
    /** Each entry of `choices` is a client, its server, and a healthy server that was passed over. */
    memory: ({ strategy }: LoadBalancingOptions) => ({ strategy, choices: new Set<string>() }),
    check({ strategy, choices }, { node, effects }, cluster) {
      if (node.role !== 'balancer' || strategy !== 'consistentHashing') return true
      for (const { client, server } of emitted(effects, 'joined'))
        for (const other of cluster.members) {
          if (other === balancer || other === server || node.silent.has(other)) continue
          if (choices.has(`${client} ${other} ${server}`))
            return msg('client {client} was sent to {server} instead of its usual server', { client, server })
          choices.add(`${client} ${server} ${other}`)
        }
      return true
    },
  }),

  safetyAfterStep({
    id: 'unique-request-ids',
    title: 'Unique request IDs',
    description: 'No two requests share an ID, even across balancer restarts.',
    memory: () => new Map<number, RequestId>(),
    check(requests, { node }) {
      for (const [id, { requestId }] of node.role === 'balancer' ? node.requests : []) {
        if ((requests.get(id) ?? requestId) !== requestId) return msg('two requests had ID {id}', { id })
        requests.set(id, requestId)
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'shorter-queue-chosen',
    appliesTo: ({ strategy }) => strategy === 'leastConnections' || strategy === 'twoChoices',
    title: 'Load-aware choice',
    description:
      'Least connections picks a shortest queue, and two choices never picks a queue that is longer than all the others.',
    check({ strategy }, { node, input, effects }, cluster) {
      const [joined] = emitted(effects, 'joined')
      if (node.role !== 'balancer' || input.type !== 'request' || joined === undefined) return true
      const earlier = [...node.requests.values()].filter(({ requestId }) => requestId !== input.requestId)
      const lengthAt = (peer: PeerId) => earlier.filter(({ server }) => server === peer).length
      const others = cluster.members.filter(peer => ![balancer, joined.server].includes(peer) && !node.silent.has(peer))
      const shorter = others.filter(peer => lengthAt(peer) < lengthAt(joined.server))
      const isWrong = strategy === 'leastConnections' || (strategy === 'twoChoices' && shorter.length === others.length)
      return (
        !isWrong ||
        shorter.length === 0 ||
        msg('{server} was chosen although {shorter} had a shorter queue', {
          shorter: String(shorter[0]),
          server: joined.server,
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'fair-shares',
    appliesTo: ({ strategy }) => strategy === 'roundRobin' || strategy === 'weightedRoundRobin',
    title: 'Fair shares',
    description: 'With round robin, servers get equal shares of the requests, or shares proportional to their weights.',
    /** `turns` is each server's request count divided by its weight, since the set of healthy servers last changed. */
    memory: (options: LoadBalancingOptions) => ({ options, answering: '', turns: new Map<PeerId, number>() }),
    check(memory, { node, input, effects }, cluster) {
      const { strategy, slowFactor } = memory.options
      if (node.role !== 'balancer' || (strategy !== 'roundRobin' && strategy !== 'weightedRoundRobin')) return true
      const servers = cluster.members.filter(peer => peer !== balancer && !node.silent.has(peer))
      if (input.type === 'start' || memory.answering !== `${servers}`) memory.turns.clear()
      memory.answering = `${servers}`
      const turnsOf = (server: PeerId) => memory.turns.get(server) ?? 0
      for (const { server } of emitted(effects, 'joined')) {
        const weight = strategy === 'roundRobin' || server === slowServer ? 1 : slowFactor
        memory.turns.set(server, turnsOf(server) + 1 / weight)
        // Credits left over from an earlier set of servers run out within a few rounds.
        const behind = servers.find(other => turnsOf(server) - turnsOf(other) > cluster.members.length)
        if (behind !== undefined)
          return msg('{server} got more than its share, at the expense of {behind}', { server, behind })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'justified-reassignment',
    title: 'No needless reassignment',
    description:
      'A request is reassigned only if its server is unresponsive or still lacks the request a full check interval after it was sent.',
    /** `sentTo` is keyed by request ID, and uses the balancer's clock. */
    memory: ({ checkMs }: LoadBalancingOptions) => ({
      checkMs,
      sentTo: new Map<number, { readonly server: PeerId; readonly atMs: number }>(),
    }),
    check({ checkMs, sentTo }, { node, input, effects, clockMs }) {
      if (node.role !== 'balancer') return true
      const response = received(input, 'queue')
      const sentNow = sent(effects, 'enqueue')
      for (const [id, { server, atMs }] of sentTo) {
        const pending = node.requests.get(id)
        if (pending?.server === server && !sentNow.some(({ message }) => message.id === id)) continue
        sentTo.delete(id)
        if (pending === undefined || node.silent.has(server) || input.type === 'peers') continue
        const isUnknown = response?.from === server && !response.message.ids.includes(id)
        if (!isUnknown || clockMs - atMs < checkMs)
          return msg('client {client}’s request was needlessly moved from {server}', { client: pending.client, server })
      }
      for (const { to, message } of sentNow) sentTo.set(message.id, { server: to, atMs: clockMs })
      return true
    },
  }),

  reachabilityAfterStep({
    id: 'request-reassigned',
    title: 'Failover',
    description: 'The balancer reassigns requests from a server that has failed or lost them.',
    check: (_options, { effects }) => emitted(effects, 'moved').length > 0,
  }),
]
