// Shows an inspector what one peer sends and receives. Nothing is copied, decoded or kept unless somebody is watching.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Schema } from '../../engine/core/schema.ts'
import { EventEmitter } from '../base/async/event-emitter.ts'

/** What the owner of a channel knows about its traffic. */
export interface InspectionHints {
  /** Upkeep, such as heartbeats and reports, which would drown out the other messages. */
  readonly isUpkeep?: boolean
  /** The fields that can hold a secret, although their names do not say so. */
  readonly secretFields?: 'all' | readonly string[]
}

export interface TrafficFormat extends InspectionHints {
  /** Null if this peer has not opened the channel. */
  readonly schema: Schema<unknown> | null
  /** Decodes the encoded message that this one carries, either as its whole value or in its field `bytes`. */
  readonly payload?: Schema<unknown> | undefined
}

export interface TappedMessage {
  readonly direction: 'in' | 'out'
  /** The sender or the receiver. Null for an outgoing broadcast. */
  readonly peer: PeerId | null
  /** Null for the room's own messages. */
  readonly channel: string | null
  readonly kind: 'message' | 'request' | 'response'
  /** Before encryption. They are valid only during the call. */
  readonly bytes: Uint8Array
  readonly format: TrafficFormat
  /** The injected fault that kept the message from arriving. */
  readonly droppedBy?: 'cut' | 'loss' | undefined
}

export class TrafficTap {
  readonly #events = new EventEmitter<{ message: TappedMessage }>()

  /** Null unless somebody is watching, so `tap.report?.(…)` does not even evaluate its argument. */
  report: ((message: TappedMessage) => void) | null = null

  watch(listener: (message: TappedMessage) => void): () => void {
    const stop = this.#events.on('message', listener)
    this.report = message => this.#events.emit('message', message)
    return () => {
      stop()
      if (!this.#events.has('message')) this.report = null
    }
  }
}
