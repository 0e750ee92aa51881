// The actor model (Hewitt, Bishop & Steiger, 1973) with supervision in the style of Erlang and Akka. The application is
// a restaurant: a waiter actor takes the clients' orders and forwards them to cook actors.

import {
  type Context,
  defineProtocol,
  enumOf,
  handlersByRole,
  intBetween,
  type PeerId,
  protocolOptions,
  type Random,
  type RequestId,
} from '../../protocol.ts'
import {
  type Envelope,
  emptyMailbox,
  type Mailbox,
  putIntoMailbox,
  takeAsked,
  takeProcessing,
  type Work,
} from './mailbox.ts'
import { type ActorNode, type ActorsContext, type Cook, roles, supervisor, type Waiter } from './node-state.ts'
import { type Actors, type Directive, type Dish, plateMax, schema } from './schemas.ts'

const options = protocolOptions({
  supervision: [enumOf('resume', 'restart', 'restartAll', 'stop'), 'restart'],
  /** Whether an actor blocks until its ask is answered. */
  whileAsking: [enumOf('waits', 'goesOn'), 'goesOn'],
  workMs: [intBetween(1, 60_000), 2_000],
  /** The time it takes to process any message other than `cook`. */
  otherMessageMs: [intBetween(1, 60_000), 300],
  /** The timeout for an ask. */
  replyMs: [intBetween(1, 60_000), 10_000],
  requestTimeoutMs: [intBetween(1, 600_000), 60_000],
  /** A failed actor resends its report at this interval until it gets a directive. */
  reportMs: [intBetween(1, 60_000), 500],
})
export type ActorOptions = typeof options.defaultOptions

const actorDecisions = {
  /** An actor processes one message at a time, which is why its state needs no locks. */
  mayReadNext: (processing: number, asked: number, whileAsking: ActorOptions['whileAsking']): boolean =>
    processing === 0 && (asked === 0 || whileAsking === 'goesOn'),

  /** The mailbox is FIFO, because a sender's later message may depend on an earlier one. */
  nextEnvelope: (waiting: readonly Envelope[]): Envelope => waiting[0]!,

  /** IDs start at random, because a cook may still hold orders from before the waiter crashed. */
  firstOrderId: (random: Random): number => random.between(0, 2 ** 40),

  /** Drops the poison message, which would only make the actor fail again. */
  queueAfterFailure: (queue: readonly Envelope[], poison: Envelope): readonly Envelope[] =>
    queue.filter(envelope => envelope !== poison),

  /** A restart resets the actor's state, which the failure may have corrupted. */
  stateAfter: (directive: Directive, privateState: readonly Dish[]): readonly Dish[] =>
    directive === 'restart' ? [] : privateState,

  mustReportAgain: (status: Cook['status']): boolean => status === 'failed',

  /** A stopped actor returns every unprocessed message to its sender. */
  deadLetters: ({ asked, waiting }: Mailbox): readonly Envelope[] => [...asked, ...waiting],

  /** Under one-for-one, a failure does not affect the actor's siblings. */
  mustRestartOthers: (supervision: ActorOptions['supervision']): boolean => supervision === 'restartAll',

  /** After a timeout the outcome is unknown, because a cook may still be working on the order. */
  giveUp: (ctx: Pick<Context<Actors>, 'abandon' | 'refuse'>, requestId: RequestId<'order'>): void =>
    ctx.abandon(requestId, 'no answer in time'),
}
export type ActorDecisions = typeof actorDecisions

const pendingRequestsMax = 100

export const actors = defineProtocol({
  name: 'actors',
  schema,
  options,
  decisions: actorDecisions,
  ...handlersByRole<Actors, ActorNode, ActorsContext>(schema, roles, {
    supervisor: {
      start: () => ({ role: 'supervisor' }),
      onMessage: {
        failed(_node, _message, from, ctx) {
          ctx.send(from, {
            type: 'decide',
            directive: ctx.options.supervision === 'restartAll' ? 'restart' : ctx.options.supervision,
          })
          if (!ctx.decisions.mustRestartOthers(ctx.options.supervision)) return
          for (const peer of ctx.peers) if (peer !== from) ctx.send(peer, { type: 'restart' })
        },
      },
    },

    waiter: {
      start: ctx => ({
        role: 'waiter',
        mailbox: emptyMailbox(),
        nextId: ctx.decisions.firstOrderId(ctx.random),
        pendingRequests: new Map(),
      }),

      onRequest: {
        order(node, { dish }, requestId, ctx) {
          const id = node.nextId
          if (
            node.pendingRequests.size === pendingRequestsMax ||
            !putIntoMailbox(node.mailbox, ctx.self, { type: 'order', id, dish })
          )
            return ctx.refuse(requestId, 'the restaurant is full')
          node.nextId++
          node.pendingRequests.set(id, { dish, requestId })
          ctx.setTimer({ type: 'requestTimeout', id }, ctx.options.requestTimeoutMs)
          processMailbox(node, ctx)
        },
      },

      onMessage: {
        ready: receiveAsWaiter,
        question: receiveAsWaiter,
        reply: takeReply,
        cannotCook(node, { id }, _from, ctx) {
          endAsk(node, id, ctx)
          refuseOrder(node, id, ctx)
          processMailbox(node, ctx)
        },
        restart(node, _message, from, ctx) {
          if (from !== supervisor) return
          for (const { requestId } of node.pendingRequests.values())
            ctx.abandon(requestId, 'the waiter knows nothing any more')
          node.pendingRequests.clear()
          restart(node, ctx)
        },
      },

      onTimer: {
        handled(node, { number }, ctx) {
          const envelope = takeProcessing(node.mailbox, number)
          if (envelope !== undefined) finishAsWaiter(node, envelope, ctx)
          processMailbox(node, ctx)
        },
        noReply(node, { id }, ctx) {
          if (takeAsked(node.mailbox, id) !== undefined) refuseOrder(node, id, ctx)
          processMailbox(node, ctx)
        },
        requestTimeout(node, { id }, ctx) {
          const pending = node.pendingRequests.get(id)
          if (pending === undefined) return
          node.pendingRequests.delete(id)
          ctx.decisions.giveUp(ctx, pending.requestId)
          ctx.emit({ type: 'notServed', dish: pending.dish })
        },
      },
    },

    cook: {
      start: () => ({ role: 'cook', mailbox: emptyMailbox(), status: 'working', privateState: [] }),

      onMessage: {
        cook: receiveAsCook,
        question: receiveAsCook,
        reply: takeReply,

        decide(node, { directive }, from, ctx) {
          const [culprit] = node.mailbox.processing
          if (from !== supervisor || node.status !== 'failed' || culprit === undefined) return
          const { mailbox } = node
          returnToSender(culprit, ctx)
          mailbox.processing = []
          mailbox.waiting = ctx.decisions.queueAfterFailure([culprit, ...mailbox.waiting], culprit)
          node.status = directive === 'stop' ? 'stopped' : 'working'
          node.privateState = ctx.decisions.stateAfter(directive, node.privateState)
          if (directive === 'stop') {
            for (const envelope of ctx.decisions.deadLetters(mailbox)) returnToSender(envelope, ctx)
            Object.assign(mailbox, { waiting: [], asked: [] })
          }
          ctx.emit({ type: directive === 'stop' ? 'stopped' : directive === 'resume' ? 'resumed' : 'restarted' })
          processMailbox(node, ctx)
        },

        restart(node, _message, from, ctx) {
          if (from !== supervisor || node.status !== 'working') return
          for (const envelope of [...node.mailbox.processing, ...node.mailbox.asked]) returnToSender(envelope, ctx)
          node.privateState = []
          restart(node, ctx)
        },
      },

      onTimer: {
        handled(node, { number }, ctx) {
          const envelope = node.mailbox.processing.find(envelope => envelope.number === number)
          if (envelope?.work.type === 'cook' && envelope.work.dish === 'souffle') {
            node.status = 'failed'
            node.mailbox.processing = [envelope]
            ctx.emit({ type: 'crashed', dish: envelope.work.dish })
            return report(ctx)
          }
          if (envelope !== undefined) finishAsCook(node, takeProcessing(node.mailbox, number)!, ctx)
          processMailbox(node, ctx)
        },
        reportAgain(node, _timer, ctx) {
          if (ctx.decisions.mustReportAgain(node.status)) report(ctx)
        },
        noReply(node, { id }, ctx) {
          const envelope = takeAsked(node.mailbox, id)
          if (envelope !== undefined) returnToSender(envelope, ctx)
          processMailbox(node, ctx)
        },
      },
    },
  }),
})

function report(ctx: ActorsContext): void {
  ctx.send(supervisor, { type: 'failed' })
  ctx.setTimer({ type: 'reportAgain' }, ctx.options.reportMs)
}

function receiveAsWaiter(node: Waiter, work: Work, from: PeerId, ctx: ActorsContext): void {
  putIntoMailbox(node.mailbox, from, work)
  processMailbox(node, ctx)
}

function receiveAsCook(node: Cook, work: Work, from: PeerId, ctx: ActorsContext): void {
  if (node.status === 'stopped' || !putIntoMailbox(node.mailbox, from, work))
    return ctx.send(from, { type: 'cannotCook', id: work.id })
  processMailbox(node, ctx)
}

function processMailbox(node: Waiter | Cook, ctx: ActorsContext): void {
  const { mailbox } = node
  while (
    mailbox.waiting.length > 0 &&
    (node.role === 'waiter' || node.status === 'working') &&
    ctx.decisions.mayReadNext(mailbox.processing.length, mailbox.asked.length, ctx.options.whileAsking)
  ) {
    const envelope = ctx.decisions.nextEnvelope(mailbox.waiting)
    mailbox.waiting = mailbox.waiting.filter(other => other !== envelope)
    const peer = actorToAsk(envelope, ctx)
    if (peer !== undefined) request(node, envelope, peer, ctx)
    else beginWork(node, envelope, ctx)
  }
}

function beginWork(node: Waiter | Cook, envelope: Envelope, ctx: ActorsContext): void {
  const { work, number } = envelope
  node.mailbox.processing = [...node.mailbox.processing, envelope]
  if (node.role === 'cook' && work.type === 'cook')
    node.privateState = [...node.privateState, work.dish].slice(-plateMax)
  ctx.setTimer({ type: 'handled', number }, work.type === 'cook' ? ctx.options.workMs : ctx.options.otherMessageMs)
}

function request(node: Waiter | Cook, envelope: Envelope, peer: PeerId, ctx: ActorsContext): void {
  const { id } = envelope.work
  node.mailbox.asked = [...node.mailbox.asked, { ...envelope, peer }]
  ctx.emit({ type: 'asked', peer })
  ctx.send(peer, { type: 'question', id })
  ctx.setTimer({ type: 'noReply', id }, ctx.options.replyMs)
}

/** The message that was waiting for this reply goes to the front of the mailbox. */
function takeReply(node: Waiter | Cook, { id }: { readonly id: number }, _from: PeerId, ctx: ActorsContext): void {
  const envelope = endAsk(node, id, ctx)
  if (envelope === undefined) return
  node.mailbox.waiting = [{ ...envelope, isAnswered: true }, ...node.mailbox.waiting]
  processMailbox(node, ctx)
}

function endAsk(node: Waiter | Cook, id: number, ctx: ActorsContext): Envelope | undefined {
  const envelope = takeAsked(node.mailbox, id)
  if (envelope !== undefined) ctx.cancelTimer({ type: 'noReply', id })
  return envelope
}

/** Restarts an actor whose sibling failed. Its queued messages survive, but work in progress is lost. */
function restart(node: Waiter | Cook, ctx: ActorsContext): void {
  Object.assign(node.mailbox, { processing: [], asked: [] })
  ctx.emit({ type: 'restarted' })
  processMailbox(node, ctx)
}

// The rest of this file is the application: what the waiter and the cooks do with an order.

/** Pizza goes to the second cook, if there is one. */
function cookFor(dish: Dish, ctx: ActorsContext): PeerId | undefined {
  const [first, second] = roles.in('cook', ctx.peers)
  return dish === 'pizza' ? (second ?? first) : first
}

/**
 * Returns the actor to ask first, if any. The cook knows whether there is fish, and the waiter knows how the steak
 * should be cooked.
 */
function actorToAsk({ work, from, isAnswered }: Envelope, ctx: ActorsContext): PeerId | undefined {
  if (isAnswered) return undefined
  if (work.type === 'order' && work.dish === 'fish') return cookFor('fish', ctx)
  return work.type === 'cook' && work.dish === 'steak' ? from : undefined
}

function finishAsWaiter(node: Waiter, { work, from }: Envelope, ctx: ActorsContext): void {
  const { id } = work
  if (work.type === 'question') return ctx.send(from, { type: 'reply', id })
  const pending = node.pendingRequests.get(id)
  if (pending === undefined) return // The request timed out, or we forgot it in a restart.
  const { dish, requestId } = pending
  if (work.type === 'order') {
    const cook = cookFor(dish, ctx)
    if (cook === undefined) refuseOrder(node, id, ctx)
    else ctx.send(cook, { type: 'cook', id, dish })
  }
  if (work.type === 'ready') {
    endOrder(node, id, ctx)
    ctx.respond(requestId, work.plate)
    ctx.emit({ type: 'served', dish, plate: work.plate })
  }
}

function finishAsCook(node: Cook, { work, from }: Envelope, ctx: ActorsContext): void {
  const { id } = work
  if (work.type === 'question') return ctx.send(from, { type: 'reply', id })
  ctx.send(from, { type: 'ready', id, plate: node.privateState })
  node.privateState = []
}

function endOrder(node: Waiter, id: number, ctx: ActorsContext): void {
  node.pendingRequests.delete(id)
  ctx.cancelTimer({ type: 'requestTimeout', id })
}

function refuseOrder(node: Waiter, id: number, ctx: ActorsContext): void {
  const pending = node.pendingRequests.get(id)
  if (pending === undefined) return
  endOrder(node, id, ctx)
  ctx.refuse(pending.requestId, 'there is no such dish today')
  ctx.emit({ type: 'notServed', dish: pending.dish })
}

/** Returns a message that we will never process, whether an order or an ask, to its sender. */
function returnToSender({ work, from }: Envelope, ctx: ActorsContext): void {
  ctx.send(from, { type: 'cannotCook', id: work.id })
}
