// A load balancer assigns each request to one of several servers, each with its own queue. Periodic health checks find
// the requests that a server has lost or can no longer serve.

import {
  anyServer,
  freeServer,
  membersAfter,
  nextInTurn,
  pointsOf,
  positionOf,
  shorterOfTwo,
  shortestQueue,
} from '../../algorithms.ts'
import {
  assignRoles,
  type Context,
  defineProtocol,
  empty,
  enumOf,
  handlersByRole,
  intBetween,
  list,
  type PeerId,
  type ProtocolSchema,
  peer,
  peerId,
  protocolOptions,
  type Random,
  type RequestId,
  record,
  uint,
} from '../../protocol.ts'

/** The most requests that can be pending at once. */
const requestsMax = 500

const slowFactor = intBetween(1, 20)

const schema = {
  messages: {
    /** Adds a request to a server's queue. */
    enqueue: { id: uint },
    finished: { id: uint },
    requestQueue: {},
    queue: { ids: list(uint, requestsMax) },
  },
  timers: {
    /** Starts a round of health checks, which ask each server for its queue. */
    check: {},
    /** The server has finished the request at the head of its queue. */
    served: {},
  },
  requests: {
    /** A client request. The reply names the server and the latency. */
    sendRequest: { request: { client: uint }, response: record({ server: peer, spentMs: uint }) },
    /** Sets a server's slowdown factor, starting with its next request. */
    slowDown: { request: { factor: slowFactor }, response: empty },
  },
  events: {
    joined: { client: uint, server: peer },
    left: { client: uint, server: peer, spentMs: uint },
    /** Requests were reassigned because their server is unresponsive or has lost them. */
    moved: { count: uint, server: peer },
  },
  durable: empty,
} as const satisfies ProtocolSchema

export type LoadBalancing = typeof schema

interface PendingRequest {
  readonly client: number
  readonly requestId: RequestId<'sendRequest'>
  readonly arrivedMs: number
  /** Null while the request waits in the shared queue. */
  readonly server: PeerId | null
  readonly sentMs: number
}

export interface Balancer {
  readonly role: 'balancer'
  nextId: number
  /** Pending requests, by request ID. */
  readonly requests: Map<number, PendingRequest>
  /** The state of smooth weighted round robin. */
  readonly credits: Map<PeerId, number>
  /** The servers that have not answered the current health check yet. */
  readonly unanswered: Set<PeerId>
  readonly silent: Set<PeerId>
}

interface Server {
  readonly role: 'server'
  /** The request at the head is being served. */
  queue: number[]
  startedMs: number
  /** Multiplies the service time. */
  slowness: number
}

export type LoadBalancingNode = Balancer | Server
type BalancerContext = Context<LoadBalancing, LoadBalancingOptions, LoadBalancingDecisions>

export const balancer = peerId('n1')
export const slowServer = peerId('n5')
const roles = assignRoles({ balancer: 1, server: 'rest' })

const options = protocolOptions({
  strategy: [
    enumOf(
      'roundRobin',
      'weightedRoundRobin',
      'random',
      'leastConnections',
      'twoChoices',
      'sharedQueue',
      'consistentHashing',
    ),
    'twoChoices',
  ],
  /** The service time of one request. */
  serviceMs: [intBetween(1, 60_000), 1_000],
  /** Multiplies the slow server's service time. */
  slowFactor: [slowFactor, 3],
  /** The interval between health checks. */
  checkMs: [intBetween(10, 60_000), 1_000],
})
export type LoadBalancingOptions = typeof options.defaultOptions

/** The number of ring positions per server, for consistent hashing. */
const virtualNodes = 40

const loadBalancingDecisions = {
  /** The load includes the request that is being served, since a new one must wait for it too. */
  loadOf: (requests: readonly unknown[]): number => requests.length,

  /** IDs start at a random number, because servers may still hold requests from before we crashed. */
  firstId: (random: Random): number => random.between(0, 2 ** 40),

  /** Session affinity needs a hash key that stays the same across a client's requests. */
  hashedNumber: (client: number, _id: number): number => client,

  /** Weights are proportional to speed. */
  weightOf: (isSlow: boolean, slowFactor: number): number => (isSlow ? 1 : slowFactor),

  /** Each server is first come, first served. */
  withRequest: (queue: readonly number[], id: number): number[] => [...queue, id],

  isHealthy: (server: PeerId, silent: ReadonlySet<PeerId>): boolean => !silent.has(server),

  /** A request that we sent recently may still be in flight, so its absence does not mean that it was lost. */
  isForgotten: (isInQueue: boolean, sentBeforeMs: number, checkMs: number): boolean =>
    !isInQueue && sentBeforeMs >= checkMs,
}
export type LoadBalancingDecisions = typeof loadBalancingDecisions

export const loadBalancing = defineProtocol({
  name: 'load-balancing',
  schema,
  options,
  decisions: loadBalancingDecisions,
  ...handlersByRole<LoadBalancing, LoadBalancingNode, BalancerContext>(schema, roles, {
    balancer: {
      start(ctx) {
        ctx.setTimer({ type: 'check' }, ctx.options.checkMs)
        return {
          role: 'balancer',
          nextId: ctx.decisions.firstId(ctx.random),
          requests: new Map(),
          credits: new Map(),
          unanswered: new Set(),
          silent: new Set(),
        }
      },

      onRequest: {
        sendRequest(node, { client }, requestId, ctx) {
          if (node.requests.size === requestsMax) return ctx.refuse(requestId, 'all queues are full')
          send(node, node.nextId++, { client, requestId, arrivedMs: ctx.nowMs }, ctx)
        },
      },

      onMessage: {
        finished(node, { id }, from, ctx) {
          const found = node.requests.get(id)
          if (found === undefined) return // A reassigned request can be served twice.
          const { client, requestId, arrivedMs } = found
          const spentMs = ctx.nowMs - arrivedMs
          node.requests.delete(id)
          ctx.emit({ type: 'left', client, server: from, spentMs })
          ctx.respond(requestId, { server: from, spentMs })
          sendNextOfSharedQueue(node, ctx)
        },

        queue(node, { ids }, from, ctx) {
          node.unanswered.delete(from)
          node.silent.delete(from)
          const known = new Set(ids)
          reassignRequests(
            node,
            from,
            (id, sentMs) => ctx.decisions.isForgotten(known.has(id), ctx.nowMs - sentMs, ctx.options.checkMs),
            ctx,
          )
          sendNextOfSharedQueue(node, ctx)
        },
      },

      onTimer: {
        check(node, _timer, ctx) {
          ctx.setTimer({ type: 'check' }, ctx.options.checkMs)
          for (const server of node.unanswered) node.silent.add(server)
          for (const server of node.unanswered) reassignRequests(node, server, () => true, ctx)
          node.unanswered.clear()
          for (const server of ctx.peers) {
            node.unanswered.add(server)
            ctx.send(server, { type: 'requestQueue' })
          }
        },
      },

      onPeers(node, peers, ctx) {
        for (const server of new Set([...node.requests.values()].map(({ server }) => server)))
          if (server !== null && !peers.includes(server)) reassignRequests(node, server, () => true, ctx)
      },
    },

    server: {
      start: ctx => ({
        role: 'server',
        queue: [],
        startedMs: ctx.nowMs,
        slowness: ctx.self === slowServer ? ctx.options.slowFactor : 1,
      }),

      onRequest: {
        slowDown(node, { factor }, requestId, ctx) {
          node.slowness = factor
          ctx.respond(requestId, undefined)
        },
      },

      onMessage: {
        enqueue(node, { id }, _from, ctx) {
          if (node.queue.includes(id) || node.queue.length === requestsMax) return
          node.queue = ctx.decisions.withRequest(node.queue, id)
          if (node.queue.length === 1) serveFirst(node, ctx)
        },

        requestQueue: (node, _message, from, ctx) => ctx.send(from, { type: 'queue', ids: [...node.queue] }),
      },

      onTimer: {
        served(node, _timer, ctx) {
          ctx.send(balancer, { type: 'finished', id: node.queue.shift()! })
          if (node.queue.length > 0) serveFirst(node, ctx)
        },
      },
    },
  }),
})

function serveFirst(node: Server, ctx: BalancerContext): void {
  node.startedMs = ctx.nowMs
  ctx.setTimer({ type: 'served' }, node.slowness * ctx.options.serviceMs)
}

function send(node: Balancer, id: number, who: Omit<PendingRequest, 'server' | 'sentMs'>, ctx: BalancerContext): void {
  const server = chooseServer(node, ctx.decisions.hashedNumber(who.client, id), ctx)
  node.requests.set(id, { ...who, server, sentMs: ctx.nowMs })
  if (server === null) return
  ctx.emit({ type: 'joined', client: who.client, server })
  ctx.send(server, { type: 'enqueue', id })
}

function sendNextOfSharedQueue(node: Balancer, ctx: BalancerContext): void {
  const next = [...node.requests].find(([, { server }]) => server === null)
  if (next !== undefined) send(node, ...next, ctx)
}

function reassignRequests(
  node: Balancer,
  from: PeerId,
  isMoved: (id: number, sentMs: number) => boolean,
  ctx: BalancerContext,
): void {
  const moved = [...node.requests].filter(([id, { server, sentMs }]) => server === from && isMoved(id, sentMs))
  if (moved.length === 0) return
  ctx.emit({ type: 'moved', count: moved.length, server: from })
  for (const [id] of moved) node.requests.delete(id)
  for (const request of moved) send(node, ...request, ctx)
}

/** Returns null if there are no servers, or if the request must wait in the shared queue. */
function chooseServer(node: Balancer, hashed: number, ctx: BalancerContext): PeerId | null {
  const answering = [...ctx.peers].filter(peer => ctx.decisions.isHealthy(peer, node.silent))
  const servers = answering.length > 0 ? answering : [...ctx.peers]
  if (servers.length === 0) return null
  const pending = [...node.requests.values()]
  const loads = servers.map(server => ctx.decisions.loadOf(pending.filter(request => request.server === server)))
  switch (ctx.options.strategy) {
    case 'roundRobin':
      return takeTurns(node, servers, () => 1)
    case 'weightedRoundRobin':
      return takeTurns(node, servers, server => ctx.decisions.weightOf(server === slowServer, ctx.options.slowFactor))
    case 'random':
      return servers[anyServer(loads, ctx.random)]!
    case 'leastConnections':
      return servers[shortestQueue(loads)]!
    case 'twoChoices':
      return servers[shorterOfTwo(loads, ctx.random)]!
    case 'sharedQueue':
      return servers[freeServer(loads) ?? -1] ?? null
    case 'consistentHashing':
      return membersAfter(
        servers.flatMap(server => pointsOf(server, virtualNodes)),
        positionOf(`guest ${hashed}`),
      )[0]!
  }
}

function takeTurns({ credits }: Balancer, servers: readonly PeerId[], weightOf: (server: PeerId) => number): PeerId {
  const next = nextInTurn(
    servers.map(server => credits.get(server) ?? 0),
    servers.map(weightOf),
  )
  for (const [index, server] of servers.entries()) credits.set(server, next.credits[index]!)
  return servers[next.server]!
}
