// Clients increment a counter on a server, using one of five methods. Plain read-modify-write loses updates. The
// example is a museum: each client is a door, and each visit is one increment.

import {
  assignRoles,
  bool,
  type CallContext,
  countUpTo,
  type Durable,
  defineProtocol,
  empty,
  enumOf,
  handlersByRole,
  type Infer,
  intBetween,
  mapOf,
  type PeerId,
  type ProtocolSchema,
  peer,
  protocolOptions,
  type RequestId,
  record,
  uint,
  variantOf,
} from '../../protocol.ts'

/** This limit is never reached in practice and keeps the sum over all clients from overflowing. */
const increments = countUpTo(1_000_000)

/** The version grows with every write. */
const counter = record({ count: uint, version: uint })

const schema = {
  messages: {},
  calls: {
    /** With the `lock` method, a read also acquires the lock. */
    read: { request: {}, response: record({ counter, isLockedByOther: bool }) },
    /** Returns whether the write succeeded. `sequenceNumber` identifies retries. */
    write: { request: { sequenceNumber: increments, count: uint, readCounter: counter }, response: bool },
    /** The client's own count, which is its entry in the grow-only counter. */
    merge: { request: { increments }, response: empty },
  },
  timers: {
    tryAgain: {},
    /** Releases the lock, even if its holder is still running. */
    lockExpiry: {},
  },
  requests: {
    /** Increments the counter. */
    increment: { request: {}, response: empty },
  },
  events: {
    counted: { count: uint },
    /** The server has rejected a write. */
    conflict: {},
  },
  durable: variantOf({
    server: { counter, incrementsByClient: mapOf(peer, increments) },
    client: { increments },
  }),
} as const satisfies ProtocolSchema

export type ConcurrentUpdates = typeof schema

type Saved<Role> = Extract<Durable<ConcurrentUpdates>, { readonly type: Role }>
type Counter = Infer<typeof counter>

/** @public */
export interface Server {
  readonly role: 'server'
  saved: Saved<'server'>
  lockHolder: PeerId | null
}

interface Client {
  readonly role: 'client'
  saved: Saved<'client'>
  /** Whether the server may still be missing our latest increment. */
  isCounting: boolean
  /** The request that is waiting for the current increment. */
  currentRequest: RequestId<'increment'> | null
  readonly queue: RequestId<'increment'>[]
}

export type ConcurrentUpdatesNode = Server | Client
type UpdateContext = CallContext<ConcurrentUpdates, ConcurrentUpdatesOptions, ConcurrentUpdatesDecisions>

const roles = assignRoles({ server: 1, client: 'rest' })

const methods = ['readThenWrite', 'lock', 'compareAndSet', 'versionNumber', 'crdtCounter'] as const
type Method = (typeof methods)[number]

const options = protocolOptions({
  method: [enumOf(...methods), 'versionNumber'],
  timeoutMs: [intBetween(1, 60_000), 500],
  /** How long a client may hold the lock. It should comfortably exceed one round trip. */
  lockMs: [intBetween(1, 60_000), 1_000],
})
export type ConcurrentUpdatesOptions = typeof options.defaultOptions

const concurrentUpdatesDecisions = {
  /** A write is safe only if the counter has not changed since the client read it. */
  canWrite(method: Method, current: Counter, read: Counter, hasLock: boolean): boolean {
    if (method === 'lock') return hasLock && current.version === read.version
    if (method === 'compareAndSet') return current.count === read.count
    return method === 'readThenWrite' || current.version === read.version
  },

  /** A client retries a write if the reply is lost, and the retry must not count again. */
  isRepeated: (sequence: number, latestSequence: number): boolean => sequence <= latestSequence,

  /** A timeout (null) leaves the outcome unknown, so the client must retry. */
  isCounted: (response: boolean | null): boolean => response === true,

  /** The holder may have crashed, so we release the lock without asking the holder. */
  expireLock(server: Server): void {
    server.lockHolder = null
  },

  /** We do not know whether our last increment reached the server before the crash, so we retry it. */
  isCountingAfterRestart: (increments: number): boolean => increments > 0,
}
export type ConcurrentUpdatesDecisions = typeof concurrentUpdatesDecisions

const queueMax = 20

export const concurrentUpdates = defineProtocol({
  name: 'concurrent-updates',
  schema,
  options,
  decisions: concurrentUpdatesDecisions,
  callTimeoutMs: options => options.timeoutMs,
  ...handlersByRole<ConcurrentUpdates, ConcurrentUpdatesNode, UpdateContext>(schema, roles, {
    server: {
      start(_ctx, saved = { type: 'server', counter: { count: 0, version: 0 }, incrementsByClient: new Map() }) {
        return { role: 'server', saved, lockHolder: null }
      },

      onCall: {
        read(node, _request, caller, ctx) {
          const isLockedByOther = node.lockHolder !== null && node.lockHolder !== caller.peer
          if (ctx.options.method === 'lock' && !isLockedByOther) {
            node.lockHolder = caller.peer
            ctx.setTimer({ type: 'lockExpiry' }, ctx.options.lockMs)
          }
          ctx.reply(caller, { counter: node.saved.counter, isLockedByOther })
        },

        write(node, { sequenceNumber: sequence, count, readCounter }, caller, ctx) {
          const { counter, incrementsByClient } = node.saved
          if (ctx.decisions.isRepeated(sequence, incrementsByClient.get(caller.peer) ?? 0))
            return ctx.reply(caller, true)
          const canWrite = ctx.decisions.canWrite(
            ctx.options.method,
            counter,
            readCounter,
            node.lockHolder === caller.peer,
          )
          if (canWrite) saveIncrements(node, caller.peer, sequence, count, ctx)
          else ctx.emit({ type: 'conflict' })
          if (node.lockHolder === caller.peer) node.lockHolder = null
          ctx.reply(caller, canWrite)
        },

        merge(node, { increments }, caller, ctx) {
          const known = node.saved.incrementsByClient.get(caller.peer) ?? 0
          const { count } = node.saved.counter
          if (increments > known) saveIncrements(node, caller.peer, increments, count + increments - known, ctx)
          ctx.reply(caller, undefined)
        },
      },

      onTimer: {
        lockExpiry: (node, _timer, ctx) => ctx.decisions.expireLock(node),
      },
    },

    client: {
      start(ctx, saved = { type: 'client', increments: 0 }) {
        const isCounting = ctx.decisions.isCountingAfterRestart(saved.increments)
        if (isCounting) sendIncrement(saved.increments, ctx)
        return { role: 'client', saved, isCounting, currentRequest: null, queue: [] }
      },

      onRequest: {
        increment(node, _request, requestId, ctx) {
          if (node.queue.length === queueMax) return ctx.refuse(requestId, 'too many are waiting')
          node.queue.push(requestId)
          if (isCrdt(ctx) || !node.isCounting) startNextIncrement(node, ctx)
        },
      },

      onReply: {
        read(node, response, { peer }, ctx) {
          const { increments } = node.saved
          if (response === null) return sendIncrement(increments, ctx)
          if (response.isLockedByOther) return ctx.setTimer({ type: 'tryAgain' }, ctx.random.between(10, 50))
          const { counter } = response
          ctx.call(peer, { type: 'write', sequenceNumber: increments, count: counter.count + 1, readCounter: counter })
        },

        write(node, isWritten, { peer, request }, ctx) {
          if (ctx.decisions.isCounted(isWritten)) finishIncrement(node, ctx)
          else if (isWritten === null && ctx.peers.includes(peer)) ctx.call(peer, { ...request, type: 'write' })
          else sendIncrement(node.saved.increments, ctx)
        },

        merge(node, response, { request }, ctx) {
          node.isCounting = response === null || request.increments < node.saved.increments
          if (node.isCounting) sendIncrement(node.saved.increments, ctx)
        },
      },

      onTimer: {
        tryAgain: (node, _timer, ctx) => sendIncrement(node.saved.increments, ctx),
      },
    },
  }),
})

const isCrdt = (ctx: UpdateContext) => ctx.options.method === 'crdtCounter'

function saveIncrements(node: Server, client: PeerId, increments: number, count: number, ctx: UpdateContext): void {
  const { counter, incrementsByClient } = node.saved
  node.saved = {
    ...node.saved,
    counter: { count, version: counter.version + 1 },
    incrementsByClient: new Map(incrementsByClient).set(client, increments),
  }
  ctx.save(node.saved)
  ctx.emit({ type: 'counted', count })
}

function startNextIncrement(node: Client, ctx: UpdateContext): void {
  const currentRequest = node.queue.shift()
  if (currentRequest === undefined) return
  node.saved = { ...node.saved, increments: node.saved.increments + 1 }
  ctx.save(node.saved)
  if (isCrdt(ctx)) ctx.respond(currentRequest, undefined)
  else node.currentRequest = currentRequest
  if (!node.isCounting) sendIncrement(node.saved.increments, ctx)
  node.isCounting = true
}

/** Starts or retries an update of the counter. */
function sendIncrement(increments: number, ctx: UpdateContext): void {
  const [server] = roles.in('server', ctx.peers)
  if (server === undefined) ctx.setTimer({ type: 'tryAgain' }, ctx.options.timeoutMs)
  else ctx.call(server, isCrdt(ctx) ? { type: 'merge', increments } : { type: 'read' })
}

function finishIncrement(node: Client, ctx: UpdateContext): void {
  if (node.currentRequest !== null) ctx.respond(node.currentRequest, undefined)
  node.currentRequest = null
  node.isCounting = false
  startNextIncrement(node, ctx)
}
