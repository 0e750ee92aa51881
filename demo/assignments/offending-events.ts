// Finds the events and messages that led to a violation. It starts from the property's evidence and follows the trace's causal
// links, so it works whatever the student's messages mean.

import type { Evidence } from '../../src/assignments/evidence.ts'
import type { Violation } from '../../src/assignments/violation.ts'
import type { Highlight } from '../../src/elements/lab/timeline/viewport.ts'
import { groupBy } from '../../src/engine/core/group-by.ts'
import type { RecordedMessage } from '../../src/lab/recording/message-history.ts'
import type { RunHistory } from '../../src/lab/recording/run-history.ts'

/** Two round trips, which is as long as any operation in the assignments should take. */
const hopsMax = 4
/** A solution that retries or floods can send thousands of similar messages. The first ones show what went wrong. */
const similarMessagesMax = 16

export function offendingEvents(history: RunHistory, violation: Violation | null): Highlight {
  const found = new OffendingEvents(history)
  if (violation === null) return found
  const { steps = [], attempt, missing } = violation.explanation.evidence ?? {}
  const violating = violation.at === null ? [] : [found.stepOf(violation.at)]
  for (const step of [...steps, ...violating, ...(attempt === undefined ? [] : [attempt])]) found.addCauses(step)
  if (attempt !== undefined) found.addConsequences(attempt)
  if (missing !== undefined) found.addMessagesWith(missing)
  found.addCrashes()
  if (found.events.size > 1) found.addNetworkFaults() // A lone event is shown with the whole run.
  return found
}

class OffendingEvents implements Highlight {
  readonly events = new Set<number>()
  readonly messages = new Set<RecordedMessage>()
  readonly #history: RunHistory
  /** By the step that sent them. */
  readonly #sent: ReadonlyMap<number, readonly RecordedMessage[]>
  /** By the step that received them. */
  readonly #received: ReadonlyMap<number, RecordedMessage>

  constructor(history: RunHistory) {
    const { messages } = history
    this.#history = history
    this.#sent = groupBy(messages, ({ cause }) => cause)
    this.#received = new Map(messages.filter(isDelivered).map(message => [message.end!.index, message]))
  }

  /** A step that saves is judged when its save completes. */
  stepOf(index: number): number {
    const event = this.#history.events[index]!
    return event.type === 'synced' ? event.cause! : index
  }

  /** Adds the chain of messages that ends at a step. A step that handles a reply may have counted the earlier replies, too. */
  addCauses(step: number, hops = hopsMax): void {
    this.events.add(step)
    const message = this.#received.get(step)
    if (message === undefined || hops === 0) return
    this.#add(message)
    const question = this.#received.get(message.cause)
    if (question?.from === message.to) this.#addReplies(question, step)
    this.addCauses(message.cause, hops - 1)
  }

  /** Adds the questions that were sent along with this one and answered before the given step, and their answers. */
  #addReplies({ cause, from: asker }: RecordedMessage, before: number): void {
    for (const question of this.#sentBy(cause).filter(isDelivered))
      for (const reply of this.#sentBy(question.end!.index))
        if (reply.to === asker && isDelivered(reply) && reply.end!.index < before) this.#add(question, reply)
  }

  /** Adds the messages that a step sent, those that they triggered, and so on. */
  addConsequences(step: number): void {
    const queue = [...this.#sentBy(step)]
    for (let next = 0; next < Math.min(queue.length, similarMessagesMax); next++) {
      const message = queue[next]!
      this.#add(message)
      if (isDelivered(message)) queue.push(...this.#sentBy(message.end!.index))
    }
  }

  addMessagesWith({ node, value }: NonNullable<Evidence['missing']>): void {
    const carriers = this.#history.messages.filter(({ to, body }) => to === node && contains(body.body, value))
    this.#add(...carriers.slice(0, similarMessagesMax))
  }

  /** A node that crashes between two of its highlighted steps may have forgotten the first one. */
  addCrashes(): void {
    const { events } = this.#history
    const steps = events.filter(event => event.type === 'step').filter(({ index }) => this.events.has(index))
    for (const [node, own] of groupBy(steps, step => step.node))
      for (const event of events.slice(own[0]!.index, own.at(-1)!.index))
        if (
          event.type === 'fault' &&
          (event.fault.type === 'crash' || event.fault.type === 'restart') &&
          event.fault.node === node
        )
          this.events.add(event.index)
  }

  /** Adds the start of each partition or cut during which a highlighted event happened. */
  addNetworkFaults(): void {
    const indexes = [...this.events]
    for (const { peer, fromIndex, toIndex } of this.#history.faultIntervals)
      if (peer === null && indexes.some(index => fromIndex < index && index < (toIndex ?? Infinity)))
        this.events.add(fromIndex)
  }

  #sentBy(step: number): readonly RecordedMessage[] {
    return this.#sent.get(step) ?? []
  }

  #add(...messages: readonly RecordedMessage[]): void {
    for (const message of messages) {
      this.messages.add(message)
      this.events.add(message.cause).add(message.sentIndex)
      if (message.end !== null) this.events.add(message.end.index)
    }
  }
}

const isDelivered = ({ end }: RecordedMessage): boolean => end?.lossReason === null

/** A solution may also use the value as a key. */
const contains = (data: unknown, value: string | number): boolean =>
  typeof data === 'object' && data !== null
    ? Object.entries(data).some(([key, part]) => key === String(value) || contains(part, value))
    : data === value
