// Collects the confirmations of all of a value's replicas. The protocol itself waits only for the first.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Message } from '../../engine/core/protocol.ts'
import { waitAtMost } from '../../network/async/sleep.ts'
import type { Kademlia } from '../../protocols/kademlia/schemas.ts'

export type StoreMessage = Extract<Message<Kademlia>, { type: 'store' }>

export class OpenPut {
  readonly holders = new Set<PeerId>()
  readonly #copy: { readonly key: string; readonly value: string }
  readonly #openCalls = new Map<number, PeerId>()
  #allReplied = () => {}

  constructor(copy: { readonly key: string; readonly value: string }) {
    this.#copy = copy
  }

  handleStore(to: PeerId, { key, version, callId }: StoreMessage): void {
    if (key === this.#copy.key && version.value === this.#copy.value) this.#openCalls.set(callId, to)
  }

  handleReply(from: PeerId, { callId, response }: Extract<Message<Kademlia>, { type: 'storeReply' }>): void {
    if (this.#openCalls.get(callId) !== from) return
    this.#openCalls.delete(callId)
    if (response) this.holders.add(from)
    if (this.#openCalls.size === 0) this.#allReplied()
  }

  async repliesReceived(timeoutMs: number): Promise<void> {
    if (this.#openCalls.size === 0) return
    await waitAtMost(timeoutMs, new Promise<void>(resolve => (this.#allReplied = resolve)))
  }
}
