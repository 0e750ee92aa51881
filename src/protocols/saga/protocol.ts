// A saga runs a long transaction as a series of local ones, each with a compensating transaction (Garcia-Molina &
// Salem, "Sagas", 1987).

import {
  assignRoles,
  bool,
  type CallContext,
  type Caller,
  type Durable,
  defineProtocol,
  empty,
  enumOf,
  handlersByRole,
  intBetween,
  list,
  mapOf,
  nullable,
  type PeerId,
  type ProtocolSchema,
  peer,
  peerId,
  protocolOptions,
  type RequestId,
  record,
  textOf,
  uint,
  variantOf,
} from '../../protocol.ts'

const traveler = textOf(100)
const services = list(peer, 1_000)

const schema = {
  messages: {},
  calls: {
    /**
     * One step. It is idempotent: the reply says whether this saga holds the booking. With choreography, `next` lists
     * the remaining services, and the reply covers them too.
     */
    book: { request: { sagaId: uint, traveler, next: services }, response: bool },
    /** The compensation for `book`. The reply is false if the booking is nonrefundable. */
    compensate: { request: { sagaId: uint }, response: bool },
  },
  timers: {},
  requests: {
    /** Books a whole trip at the orchestrator, or one resource at a service. The reply says whether it succeeded. */
    book: { request: { traveler }, response: bool },
    cancel: { request: { traveler }, response: empty },
  },
  events: {
    booked: { traveler },
    compensated: { traveler },
    /** A saga ends with one of these two events. */
    completed: { traveler },
    undone: { traveler },
  },
  durable: variantOf({
    orchestrator: {
      startCount: uint,
      /** The saga log, keyed by saga ID. */
      sagas: mapOf(uint, record({ traveler, remaining: services, booked: services, isUndoing: bool })),
    },
    service: {
      /** The current booking, or null if the resource is available. */
      owner: nullable(record({ traveler, sagaId: nullable(uint) })),
      latestSagaId: uint,
    },
  }),
} as const satisfies ProtocolSchema

export type Saga = typeof schema

type Saved<Role> = Extract<Durable<Saga>, { readonly type: Role }>
type SagaRecord = Saved<'orchestrator'>['sagas'] extends ReadonlyMap<number, infer J> ? J : never

interface Orchestrator {
  readonly role: 'orchestrator'
  saved: Saved<'orchestrator'>
  sagaCount: number
  /** The waiting client of each saga. */
  readonly requestIds: Map<number, RequestId<'book'>>
}

interface Service {
  readonly role: 'service'
  saved: Saved<'service'>
}

export type SagaNode = Orchestrator | Service
/**
 * The orchestrator tags each call with its attempt number, starting at 1. A service tags it with the waiting caller.
 */
type Operations = { book: number | Caller<'book'> }
type SagaContext = CallContext<Saga, SagaOptions, SagaDecisions, Operations>

export const roles = assignRoles({ orchestrator: 1, service: 'rest' })
/** The service that `finalPart` makes nonrefundable. */
const flight = peerId('n2')

const options = protocolOptions({
  timeoutMs: [intBetween(1, 60_000), 300],
  /** The orchestrator aborts the saga after a step has timed out this many times. */
  attemptsMax: [intBetween(1, 1_000), 3],
  /** Makes the flight nonrefundable and sets its position in the saga. */
  finalPart: [enumOf('none', 'first', 'last'), 'none'],
  /** With orchestration, the orchestrator calls every service. With choreography, each service calls the next. */
  coordination: [enumOf('orchestration', 'choreography'), 'orchestration'],
})
export type SagaOptions = typeof options.defaultOptions

const sagaDecisions = {
  /** There are no locks to wait for. A step succeeds or fails immediately. */
  isFree: (owner: object | null): boolean => owner === null,

  /** A duplicate step, or one that arrives after its compensation, must have no effect. */
  isNew: (sagaId: number, latestSagaId: number): boolean => sagaId > latestSagaId,

  isComplete: (remaining: readonly PeerId[]): boolean => remaining.length === 0,

  /** A step that timed out may have committed, so it needs compensation too. */
  stepsToCompensate: (booked: readonly PeerId[], silent: PeerId): readonly PeerId[] => [...booked, silent],

  /** We retry a compensation until the service replies or leaves the cluster. */
  mustRetry: (response: boolean | null, isMember: boolean): boolean => response === null && isMember,
}
export type SagaDecisions = typeof sagaDecisions

/** Each restart begins a new range of saga IDs, so they keep increasing. */
const sagasPerStartMax = 1_000_000
/** Each service has one resource, so additional sagas would only fail. */
const sagasMax = 5

export const saga = defineProtocol({
  name: 'saga',
  schema,
  options,
  decisions: sagaDecisions,
  callTimeoutMs: options => options.timeoutMs,
  ...handlersByRole<Saga, SagaNode, SagaContext>(schema, roles, {
    orchestrator: {
      start(ctx, durable = { type: 'orchestrator', startCount: 0, sagas: new Map() }) {
        const saved = { ...durable, startCount: durable.startCount + 1 }
        ctx.save(saved)
        const node: Orchestrator = { role: 'orchestrator', saved, sagaCount: 0, requestIds: new Map() }
        // Resume every unfinished saga. We sort them because a saved map does not keep its order.
        for (const [number, { remaining, isUndoing }] of [...saved.sagas].sort(([left], [right]) => left - right)) {
          if (isUndoing) compensate(node, number, ctx)
          else if (remaining.length > 0) runNextStep(node, number, ctx)
        }
        return node
      },

      onRequest: {
        book(node, { traveler }, requestId, ctx) {
          const services = inOrder(roles.in('service', ctx.peers), ctx)
          if (services.length === 0) return ctx.refuse(requestId, 'there are no companies')
          if (node.saved.sagas.size === sagasMax) return ctx.refuse(requestId, 'too many journeys')
          const sagaId = node.saved.startCount * sagasPerStartMax + node.sagaCount++
          node.requestIds.set(sagaId, requestId)
          save(node, sagaId, { traveler, remaining: services, booked: [], isUndoing: false }, ctx)
          runNextStep(node, sagaId, ctx)
        },

        cancel(node, { traveler }, requestId, ctx) {
          const own = [...node.saved.sagas].filter(([, saga]) => saga.traveler === traveler && !saga.isUndoing)
          if (own.some(([, saga]) => isPastPivot(saga, ctx)))
            return ctx.refuse(requestId, 'the flight is paid for good')
          for (const [number, saga] of own) undo(node, number, saga, ctx)
          ctx.respond(requestId, undefined)
        },
      },

      onReply: {
        book(node, isBooked, { peer, request, operation }, ctx) {
          const attempt = operation as number
          const saga = node.saved.sagas.get(request.sagaId)
          if (saga === undefined || saga.isUndoing) return // The client has canceled the saga.
          const isLeft = !ctx.peers.includes(peer)
          if (isBooked === null && !isLeft && (attempt < ctx.options.attemptsMax || isPastPivot(saga, ctx)))
            return ctx.call(peer, { ...request, type: 'book' }, attempt + 1)
          if (isBooked === null) return undo(node, request.sagaId, saga, ctx)
          if (!isBooked) return undo(node, request.sagaId, { ...saga, remaining: [] }, ctx)
          const remaining = saga.remaining.slice(1 + request.next.length)
          save(node, request.sagaId, { ...saga, remaining, booked: [...saga.booked, peer, ...request.next] }, ctx)
          runNextStep(node, request.sagaId, ctx)
        },

        compensate(node, response, { peer, request }, ctx) {
          const saga = node.saved.sagas.get(request.sagaId)
          if (saga === undefined) return
          if (ctx.decisions.mustRetry(response, ctx.peers.includes(peer)))
            return ctx.call(peer, { ...request, type: 'compensate' })
          save(node, request.sagaId, { ...saga, booked: saga.booked.filter(other => other !== peer) }, ctx)
          endIfUndone(node, request.sagaId, ctx)
        },
      },
    },

    service: {
      start: (_ctx, saved = { type: 'service', owner: null, latestSagaId: 0 }) => ({ role: 'service', saved }),

      onCall: {
        book(node, { sagaId, traveler, next }, caller, ctx) {
          if (ctx.decisions.isNew(sagaId, node.saved.latestSagaId)) {
            const isFree = ctx.decisions.isFree(node.saved.owner)
            change(node, { latestSagaId: sagaId, ...(isFree && { owner: { traveler, sagaId } }) }, ctx)
            if (isFree) ctx.emit({ type: 'booked', traveler })
          }
          const isBooked = node.saved.owner?.sagaId === sagaId
          const [service, ...others] = next
          if (!isBooked || service === undefined) ctx.reply(caller, isBooked)
          else ctx.call(service, { type: 'book', sagaId, traveler, next: others }, caller)
        },

        compensate(node, { sagaId }, caller, ctx) {
          const { owner, latestSagaId } = node.saved
          const isOwner = owner?.sagaId === sagaId
          if (isOwner && isFinal(ctx.self, ctx)) return ctx.reply(caller, false)
          change(node, { latestSagaId: Math.max(latestSagaId, sagaId), ...(isOwner && { owner: null }) }, ctx)
          if (isOwner) ctx.emit({ type: 'compensated', traveler: owner.traveler })
          ctx.reply(caller, true)
        },
      },

      onReply: {
        /** Choreography: if a later step fails, we compensate for ours and then pass the failure back. */
        book(node, isBooked, { request: { sagaId }, operation: caller }, ctx) {
          if (isBooked === null) return // The initiator will retry, or compensate everywhere.
          const { owner } = node.saved
          if (!isBooked && owner?.sagaId === sagaId) {
            change(node, { owner: null }, ctx)
            ctx.emit({ type: 'compensated', traveler: owner.traveler })
          }
          ctx.reply(caller as Caller<'book'>, isBooked)
        },
      },

      onRequest: {
        book(node, { traveler }, requestId, ctx) {
          const isFree = ctx.decisions.isFree(node.saved.owner)
          if (isFree) {
            change(node, { owner: { traveler, sagaId: null } }, ctx)
            ctx.emit({ type: 'booked', traveler })
          }
          ctx.respond(requestId, isFree)
        },

        /** Cancels a direct booking. A saga's booking must be canceled through the orchestrator. */
        cancel(node, { traveler }, requestId, ctx) {
          const { owner } = node.saved
          if (owner?.sagaId === null && owner.traveler === traveler) change(node, { owner: null }, ctx)
          ctx.respond(requestId, undefined)
        },
      },
    },
  }),
})

/** Whether this service's step is the pivot, which has no compensation. */
const isFinal = (peer: PeerId, ctx: SagaContext): boolean => ctx.options.finalPart !== 'none' && peer === flight

/** The services whose steps may be in progress. */
const askedFor = ({ remaining }: SagaRecord, ctx: SagaContext) =>
  ctx.options.coordination === 'choreography' ? remaining : remaining.slice(0, 1)

/** Once the pivot may have run, neither a timeout nor the client can abort the saga. Only a failed step can. */
const isPastPivot = (saga: SagaRecord, ctx: SagaContext): boolean =>
  [...saga.booked, ...askedFor(saga, ctx)].some(peer => isFinal(peer, ctx))

function runNextStep(node: Orchestrator, number: number, ctx: SagaContext): void {
  const { traveler, remaining } = node.saved.sagas.get(number)!
  if (!ctx.decisions.isComplete(remaining)) {
    const [service, ...others] = remaining
    const next = ctx.options.coordination === 'choreography' ? others : []
    return ctx.call(service!, { type: 'book', sagaId: number, traveler, next }, 1)
  }
  ctx.emit({ type: 'completed', traveler })
  respond(node, number, true, ctx)
}

/** Aborts the saga. The client is told right away, before the compensations finish. */
function undo(node: Orchestrator, number: number, saga: SagaRecord, ctx: SagaContext): void {
  const possiblyCommitted = askedFor(saga, ctx).reduce(ctx.decisions.stepsToCompensate, saga.booked)
  save(node, number, { ...saga, remaining: [], booked: possiblyCommitted, isUndoing: true }, ctx)
  respond(node, number, false, ctx)
  compensate(node, number, ctx)
}

/** The steps are independent, so we compensate in parallel and an unresponsive service cannot delay the others. */
function compensate(node: Orchestrator, sagaId: number, ctx: SagaContext): void {
  for (const peer of node.saved.sagas.get(sagaId)!.booked) ctx.call(peer, { type: 'compensate', sagaId })
  endIfUndone(node, sagaId, ctx)
}

function endIfUndone(node: Orchestrator, number: number, ctx: SagaContext): void {
  const { traveler, booked } = node.saved.sagas.get(number)!
  if (booked.length > 0) return
  save(node, number, null, ctx)
  ctx.emit({ type: 'undone', traveler })
}

function respond(node: Orchestrator, sagaId: number, isBooked: boolean, ctx: SagaContext): void {
  const requestId = node.requestIds.get(sagaId)
  if (requestId === undefined) return
  node.requestIds.delete(sagaId)
  ctx.respond(requestId, isBooked)
}

function save(node: Orchestrator, number: number, saga: SagaRecord | null, ctx: SagaContext): void {
  const sagas = new Map(node.saved.sagas)
  if (saga === null) sagas.delete(number)
  else sagas.set(number, saga)
  node.saved = { ...node.saved, sagas }
  ctx.save(node.saved)
}

function change(node: Service, changes: Partial<Saved<'service'>>, ctx: SagaContext): void {
  node.saved = { ...node.saved, ...changes }
  ctx.save(node.saved)
}

/** With the pivot last, every step that precedes a failure can be compensated. */
function inOrder(services: readonly PeerId[], ctx: SagaContext): readonly PeerId[] {
  if (ctx.options.finalPart !== 'last') return services
  return [...services.filter(peer => peer !== flight), ...services.filter(peer => peer === flight)]
}
