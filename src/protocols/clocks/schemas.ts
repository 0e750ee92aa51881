// This file defines the clocks lab's messages, timers, requests, events and saved state.

import { versionVector } from '../../algorithms.ts'
import {
  empty,
  type Infer,
  int,
  intBetween,
  list,
  type ProtocolSchema,
  peer,
  record,
  textOf,
  uint,
} from '../../protocol.ts'

/** As in Kulkarni et al., a 16-bit counter orders the events within one millisecond. */
export const timestampCount = intBetween(0, 2 ** 16 - 1)
/** A clock that was set back may show a time before the start. */
const timestamp = record({ time: int, count: timestampCount })
export type Timestamp = Infer<typeof timestamp>

/** An event's timestamps. The vector counts each node's events in its causal past, including the event itself. */
const reading = { timestamp, vector: versionVector }

/** A clock reading or offset in milliseconds, bounded so that thousands of them can be summed exactly. */
const clockTime = intBetween(-(2 ** 42), 2 ** 42)

export const messagesMax = 20
const messageText = textOf(40)
const message = record({ author: peer, text: messageText, ...reading })
export type StampedMessage = Infer<typeof message>
const messages = list(message, messagesMax)

export const schema = {
  messages: {
    /** Carries the sender's latest timestamps. */
    messages: { messages, ...reading },
    /** The reply echoes `sentMs`. */
    askTime: { sentMs: clockTime, ...reading },
    tellTime: { sentMs: clockTime, clockMs: clockTime, ...reading },
    /** `number` is the event at which the receiver reported its time. */
    moveClock: { byMs: clockTime, number: uint, ...reading },
  },
  timers: {
    /** Ends the commit wait for the message written at this event. */
    publish: { number: uint },
    /** Retransmits all messages, in case some were lost. */
    repeat: {},
    synchronize: {},
  },
  requests: {
    /** Completes when the message is published. */
    write: { request: { text: messageText }, response: empty },
    /** A local event, which sends no message. */
    work: { request: {}, response: empty },
  },
  events: {
    wrote: { text: messageText, ...reading },
    published: { text: messageText, ...reading },
    heard: { text: messageText, ...reading },
    worked: reading,
    refusedTime: { peer },
    comparedClocks: reading,
    setClock: { errorMaxMs: uint, ...reading },
  },
  durable: record({ messages, ...reading }),
} as const satisfies ProtocolSchema

export type Clocks = typeof schema
