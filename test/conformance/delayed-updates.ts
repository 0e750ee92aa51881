// Holds back a shared document's updates until the receiver should see them, and drops requests for missing updates in
// the meantime.

import { decodeOrNull } from '../../src/network/base/encoding/schema-codec.ts'
import type { RoomNetworkAdapter } from '../../src/network/connections/sessions/room-network-adapter.ts'
import { roomMessage } from '../../src/network/messaging/messages.ts'
import { compactUpdatesChannelName, documentsChannelName } from '../../src/services/documents/network/messages.ts'

interface DelayedUpdate {
  readonly transaction: number
  readonly agent: number
  send(): void
}

export class DelayedUpdates {
  isDelayed = false
  /** The index of the transaction whose updates are being sent. */
  transaction = 0
  readonly #delayed = new Map<string, readonly DelayedUpdate[]>()

  delay(adapter: RoomNetworkAdapter): RoomNetworkAdapter {
    return {
      ...adapter,
      send: (to, bytes) => {
        const frame = decodeOrNull(roomMessage, bytes, 'room')
        if (this.isDelayed && frame?.type === 'request' && frame.channel === documentsChannelName) return
        if (!this.isDelayed || frame?.type !== 'message' || frame.channel !== compactUpdatesChannelName)
          return adapter.send(to, bytes)
        const update = {
          transaction: this.transaction,
          agent: Number(adapter.self),
          send: () => void adapter.send(to, bytes),
        }
        this.#delayed.set(to, [...(this.#delayed.get(to) ?? []), update])
      },
    }
  }

  /**
   * Delivers the updates up to the given transaction of each writer. `pause` runs between updates, so that they do not arrive as a
   * flood.
   */
  async deliver(to: string, lastTransactions: readonly number[], pause: () => Promise<void>): Promise<void> {
    const updates = this.#delayed.get(to) ?? []
    const isDue = ({ transaction, agent }: DelayedUpdate) => transaction <= lastTransactions[agent]!
    this.#delayed.set(
      to,
      updates.filter(update => !isDue(update)),
    )
    for (const [index, { send }] of updates.filter(isDue).entries()) {
      if (index > 0) await pause()
      send()
    }
  }
}
