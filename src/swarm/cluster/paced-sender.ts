// Sends the messages of nodes and the log of this page to other participants, at rates far below the limit of a room. Others can
// make the nodes take any number of steps, and must not get this page banned that way.

import type { PeerId } from '../../core/ids.ts'
import { RateLimiter } from '../limits/rate-limiter.ts'
import { TokenBucket } from '../limits/token-bucket.ts'
import type { LocalReplica } from './local-replica.ts'
import type { ClusterMessage } from './messages.ts'

/** Limit of unsent bytes to one page; further messages are lost, as on a congested network. */
const unsentBytesMax = 4_194_304
/** Also batches of the log, which are asked for later. A page that was busy reads all at once, and counts them against this one. */
const unsentMessagesMax = 4096
/** Messages of one page to the nodes of another; more are lost, too. All pages repeat each step, in a fifth of a millisecond. */
export const nodeMessageRate = { perSecond: 1000, capacity: 5000 } as const
/** Each batch is work for all participants: the more they are, the longer entries are collected. */
const logDelayPerParticipantMs = 10

type Send = (to: PeerId, message: ClusterMessage) => Promise<void>
type LogWriter = Pick<LocalReplica<any, any>, 'options' | 'ownLog' | 'writer'>

export class PacedSender {
  readonly #send: Send
  readonly #unsent = new Map<PeerId, { count: number; bytes: number }>()
  readonly #messageRate = new RateLimiter<PeerId>(nodeMessageRate)
  readonly #earlyLogRate = new TokenBucket({ ...nodeMessageRate, nowMs: 0 })
  #logSentMs = 0

  constructor(send: Send) {
    this.#send = send
  }

  /** False if the message is lost at a limit. */
  sendMessage(participant: PeerId, message: Extract<ClusterMessage, { type: 'message' }>): boolean {
    if (!this.#messageRate.take(participant, 1, performance.now())) return false
    return this.#sendUnlessCongested(participant, message, message.bytes.length)
  }

  /** To be called periodically. */
  sendLogIfDue(replica: LogWriter, participants: readonly PeerId[]): void {
    if (performance.now() - this.#logSentMs >= logDelayPerParticipantMs * participants.length)
      this.sendLog(replica, participants)
  }

  /** Above the rate, the entries wait until they are due. */
  sendLogEarly(replica: LogWriter, participants: readonly PeerId[]): void {
    if (this.#earlyLogRate.take(1, performance.now())) this.sendLog(replica, participants)
  }

  /** Not as a broadcast of the room, which a large room signs and forwards, at ten times the cost. */
  sendLog({ options: { epoch }, ownLog, writer }: LogWriter, participants: readonly PeerId[]): void {
    for (const batch of ownLog.takeUnsentBatches(participants.length)) {
      this.#logSentMs = performance.now()
      for (const participant of participants)
        this.#sendUnlessCongested(participant, { type: 'logEntries', epoch, writer, ...batch }, 0)
    }
  }

  removeParticipant(participant: PeerId): void {
    this.#unsent.delete(participant)
  }

  /** `bytes` are those of a node's message. The size of the log has a limit of its own. */
  #sendUnlessCongested(participant: PeerId, message: ClusterMessage, bytes: number): boolean {
    const unsent = this.#unsent.get(participant) ?? { count: 0, bytes: 0 }
    if (unsent.count === unsentMessagesMax || unsent.bytes + bytes > unsentBytesMax) return false
    this.#unsent.set(participant, unsent)
    unsent.count++
    unsent.bytes += bytes
    void this.#send(participant, message).finally(() => {
      unsent.count--
      unsent.bytes -= bytes
    })
    return true
  }
}
