// A subroom's session with one member of the parent room. A cut ends it, although the real connection stays open.
//
// The two ends learn of a fault at different times, and one of them can miss a short cut altogether. So each numbers its
// sessions, and sends that epoch with its messages. A higher epoch reveals a cut that we missed. While we are cut off, an
// equal epoch means that the other end has healed first, and a lower one that it has not heard of the cut.
//
// A subroom that has just opened cannot know how many sessions the other end had with its predecessors. It sends
// `unknownEpoch`, which matches any epoch, and adopts the first one that it hears.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { ByteStreams } from '../../messaging/byte-streams.ts'
import type { RoomPeer } from '../../messaging/room-peer.ts'
import type { Inbox } from './inbox.ts'

export const unknownEpoch = 0
export const firstEpoch = 1

export class SubroomSession {
  readonly id: PeerId
  readonly inbox: Inbox
  readonly streams: ByteStreams
  /** As of the latest event. Null while the member is cut off, or is not in the subroom. */
  peer: RoomPeer | null = null
  epoch = unknownEpoch
  /** What injected delays add, on average. */
  addedRoundTripMs = 0
  #ended = new AbortController()

  constructor(id: PeerId, inbox: Inbox, streams: ByteStreams) {
    this.id = id
    this.inbox = inbox
    this.streams = streams
  }

  get nextEpoch(): number {
    return Math.max(this.epoch, firstEpoch) + 1
  }

  /** Services stretch their timeouts by the round trip, as they would if the delay were real. */
  withDelay(peer: RoomPeer): RoomPeer {
    return this.addedRoundTripMs === 0
      ? peer
      : { ...peer, roundTripMs: (peer.roundTripMs ?? 0) + this.addedRoundTripMs }
  }

  /** Drops what is in flight, and fails the requests and streams in progress. */
  end(): void {
    const ended = this.#ended
    this.peer = null
    this.#ended = new AbortController()
    this.inbox.reset()
    this.streams.close(`the connection to ${this.id} was lost`)
    ended.abort()
  }

  /** Gives the work a signal that aborts when this session ends, or when the caller's own signal does. */
  async run<Result>(signal: AbortSignal | undefined, work: (signal: AbortSignal) => Promise<Result>): Promise<Result> {
    const controller = new AbortController()
    const abort = () => controller.abort()
    const sources = [this.#ended.signal, signal]
    for (const source of sources) source?.addEventListener('abort', abort)
    if (signal?.aborted) abort()
    try {
      return await work(controller.signal)
    } finally {
      for (const source of sources) source?.removeEventListener('abort', abort)
    }
  }
}
