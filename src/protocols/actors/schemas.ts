// The messages, timers, requests and events of the actor system.

import { empty, enumOf, type Infer, list, type ProtocolSchema, peer, uint } from '../../protocol.ts'

/** The soufflé is a poison message. Steak and fish each make one actor ask another. */
const dish = enumOf('soup', 'pizza', 'steak', 'fish', 'souffle')
export type Dish = Infer<typeof dish>

export const plateMax = 8
const plate = list(dish, plateMax)

/** What a supervisor tells an actor that has failed. */
const directive = enumOf('resume', 'restart', 'stop')
export type Directive = Infer<typeof directive>

export const schema = {
  messages: {
    cook: { id: uint, dish },
    ready: { id: uint, plate },
    /** A dead letter: the order or ask with this ID will not be processed. */
    cannotCook: { id: uint },
    /** An ask, which is a message that expects a reply. */
    question: { id: uint },
    reply: { id: uint },
    /** Reports a failure to the supervisor. */
    failed: {},
    decide: { directive },
    /** Restarts a failed actor's siblings under one-for-all. */
    restart: {},
  },
  timers: {
    /** Fires when the actor has finished processing this message. */
    handled: { number: uint },
    reportAgain: {},
    noReply: { id: uint },
    /** Fires when a client's request times out. */
    requestTimeout: { id: uint },
  },
  requests: {
    /** The response lists everything on the plate. */
    order: { request: { dish }, response: plate },
  },
  events: {
    served: { dish, plate },
    notServed: { dish },
    crashed: { dish },
    restarted: {},
    resumed: {},
    stopped: {},
    asked: { peer },
  },
  durable: empty,
} as const satisfies ProtocolSchema

export type Actors = typeof schema
