// Commits one peer's commands exactly once and in order, through a Raft client session (thesis §6.3). Only one batch is
// in flight at a time, because a retry of an earlier batch could otherwise land after a later one.

import { accepts } from '../../engine/core/codec.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { uint } from '../../engine/core/schema.ts'
import { failureReasons } from '../../protocols/raft/schemas.ts'
import { type BatchResponse, batchResponse, commandsPerBatchMax, jsonBytesMax, type Reply } from './machine.ts'
import { ReplicatedStateError } from './public-types.ts'
import type { Replica } from './replica.ts'
import { failsAtOnce } from './status.ts'

type Failure = Pick<ReplicatedStateError, 'code' | 'message' | 'cause'>

interface Call {
  readonly command: Uint8Array
  readonly resolve: (reply: Reply) => void
  readonly reject: (error: ReplicatedStateError) => void
  /** Whether an attempt is in flight, or has ended without a definite outcome. */
  mayBeApplied: boolean
}

/** A committed call waits until this replica has applied it, so that `state` includes it when `dispatch` resolves. */
interface Committed {
  readonly reply: Reply
  readonly node: PeerId
  readonly count: number
}

/** It is valid only in the history of the node that opened it. */
interface Session {
  readonly node: PeerId
  readonly id: number
  sequenceNumber: number
}

export class CommandQueue {
  readonly #replica: Replica
  readonly #pending = new Set<Call>()
  readonly #committed = new Map<Call, Committed>()
  #session: Session | null = null
  #isDraining = false

  constructor(replica: Replica) {
    this.#replica = replica
    replica.onUpdate(() => this.#settleCalls())
  }

  get isEmpty(): boolean {
    return this.#pending.size + this.#committed.size === 0
  }

  /** `giveUp` ends the wait. The command is then never sent, unless it already has been. */
  add(command: Uint8Array): { readonly reply: Promise<Reply>; giveUp(failure: Failure): void } {
    let call: Call
    const reply = new Promise<Reply>((resolve, reject) => {
      call = { command, resolve, reject, mayBeApplied: false }
      this.#pending.add(call)
    })
    this.#settleCalls()
    void this.#drain()
    return { reply, giveUp: failure => this.#giveUp(call, failure) }
  }

  async #drain(): Promise<void> {
    if (this.#isDraining) return
    this.#isDraining = true
    while (this.#pending.size > 0) {
      const { status, node } = this.#replica
      const session = this.#session?.node === node ? this.#session : null
      const isAnswered = status.isAvailable && (await (session === null ? this.#openSession() : this.#commit(session)))
      if (!isAnswered) await this.#replica.nextUpdate()
    }
    this.#isDraining = false
  }

  async #openSession(): Promise<boolean> {
    const { node } = this.#replica
    const outcome = await this.#replica.askLeader({ type: 'openSession' })
    if (outcome.type !== 'answered' || !accepts(uint, outcome.response)) return false
    this.#session = { node, id: outcome.response as number, sequenceNumber: 0 }
    return true
  }

  /** Once an attempt has an unknown outcome, only the very same request is safe to send, so we keep retrying it. */
  async #commit(session: Session): Promise<boolean> {
    const batch = this.#nextBatch()
    const sequenceNumber = ++session.sequenceNumber
    const { self, version } = this.#replica
    const commands = batch.map(({ command }) => command)
    const proposal = { type: 'propose', session: session.id, sequenceNumber, version, commands } as const
    for (const call of batch) call.mayBeApplied = true
    for (let isInDoubt = false; batch.some(call => this.#pending.has(call)); isInDoubt = true) {
      if (isInDoubt) await this.#replica.nextUpdate()
      if (this.#replica.node !== session.node) return this.#interrupt(batch, 'The state was recovered')
      const outcome = await this.#replica.askLeader(proposal)
      const response = outcome.type === 'answered' && isBatchResponse(outcome.response) ? outcome.response : null
      if (response?.sender === self && response.replies.length === batch.length)
        return this.#accept(batch, response, session.node)
      if (outcome.type !== 'refused' && response === null) continue
      // A cached response to somebody else means that another member has used our session.
      const hasExpired = outcome.type !== 'refused' || outcome.reason === failureReasons.unknownSession
      if (hasExpired) this.#session = null
      if (isInDoubt && hasExpired) return this.#interrupt(batch, "This peer's session expired")
      if (isInDoubt) continue
      for (const call of batch) call.mayBeApplied = false
      return false
    }
    return false
  }

  #nextBatch(): Call[] {
    const batch: Call[] = []
    let bytes = 0
    for (const call of this.#pending) {
      bytes += call.command.length
      if (batch.length === commandsPerBatchMax || bytes > jsonBytesMax.command) break
      batch.push(call)
    }
    return batch
  }

  #accept(batch: readonly Call[], { replies, count }: BatchResponse, node: PeerId): true {
    for (const [index, call] of batch.entries())
      if (this.#pending.delete(call)) this.#committed.set(call, { reply: replies[index]!, node, count })
    this.#settleCalls()
    return true
  }

  #interrupt(batch: readonly Call[], event: string): false {
    const message = `${event} before the command was confirmed.`
    for (const call of batch) this.#giveUp(call, { code: 'interrupted', message })
    return false
  }

  #settleCalls(): void {
    const { known, error, status } = this.#replica
    for (const [call, { node, count, reply }] of this.#committed) {
      const isApplied = node !== this.#replica.node || (known !== null && known.count >= count)
      if (!isApplied && error === null) continue
      this.#committed.delete(call)
      call.resolve(reply)
    }
    if (error !== null) for (const call of this.#pending) this.#giveUp(call, error)
    const { reason, message } = status
    if (!failsAtOnce(reason)) return
    // A command in doubt waits for its timeout, because the majority may return and tell us its outcome.
    for (const call of this.#pending) if (!call.mayBeApplied) this.#giveUp(call, { code: reason, message })
  }

  #giveUp(call: Call, { code, message, cause }: Failure): void {
    const committed = this.#committed.get(call)
    if (this.#committed.delete(call)) return call.resolve(committed!.reply)
    if (!this.#pending.delete(call)) return
    const outcome = call.mayBeApplied ? 'unknown' : 'refused'
    const consequence = call.mayBeApplied ? 'The command may or may not be applied.' : 'The command was not applied.'
    call.reject(new ReplicatedStateError(code, `${message} ${consequence}`, { outcome, cause }))
  }
}

const isBatchResponse = (response: unknown): response is BatchResponse => accepts(batchResponse, response)
