// An actor's mailbox, together with the messages that it is processing or has set aside.

import type { Message, PeerId } from '../../protocol.ts'
import type { Actors, Dish } from './schemas.ts'

export type Work =
  | { readonly type: 'order'; readonly id: number; readonly dish: Dish }
  | Extract<Message<Actors>, { readonly type: 'cook' | 'ready' | 'question' }>

export interface Envelope {
  /** The message's position in arrival order. */
  readonly number: number
  readonly from: PeerId
  readonly work: Work
  /** Whether the ask that this message required has been answered. */
  readonly isAnswered: boolean
}

export interface Mailbox {
  nextNumber: number
  waiting: readonly Envelope[]
  /** The message being processed. A correct actor has at most one. */
  processing: readonly Envelope[]
  /** Messages that are waiting for a reply from `peer`. */
  asked: readonly (Envelope & { readonly peer: PeerId })[]
}

export const emptyMailbox = (): Mailbox => ({ nextNumber: 1, waiting: [], processing: [], asked: [] })

const mailboxCapacity = 100

/** Returns false if the mailbox is full. A duplicate of a message that is still here is ignored. */
export function putIntoMailbox(mailbox: Mailbox, from: PeerId, work: Work): boolean {
  const isSame = (envelope: Envelope) =>
    envelope.from === from && envelope.work.type === work.type && envelope.work.id === work.id
  if ([...mailbox.waiting, ...mailbox.processing, ...mailbox.asked].some(isSame)) return true
  if (mailbox.waiting.length === mailboxCapacity) return false
  mailbox.waiting = [...mailbox.waiting, { number: mailbox.nextNumber++, from, work, isAnswered: false }]
  return true
}

/** Whether messages are queued behind an unanswered ask. */
export const isBlocked = ({ waiting, processing, asked }: Mailbox): boolean =>
  asked.length > 0 && processing.length === 0 && waiting.length > 0

export function takeProcessing(mailbox: Mailbox, number: number): Envelope | undefined {
  const envelope = mailbox.processing.find(envelope => envelope.number === number)
  mailbox.processing = mailbox.processing.filter(other => other !== envelope)
  return envelope
}

export function takeAsked(mailbox: Mailbox, id: number): Envelope | undefined {
  const found = mailbox.asked.find(({ work }) => work.id === id)
  if (found === undefined) return undefined
  mailbox.asked = mailbox.asked.filter(other => other !== found)
  const { peer: _, ...envelope } = found
  return envelope
}
