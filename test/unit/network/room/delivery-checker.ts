// Sends numbered messages between rooms, and checks the delivery guarantee: between a `peer-join` and its `peer-leave`,
// messages arrive once and in order at one page, and any that do not are reported as undelivered.

import type { PeerId } from '../../../../src/engine/core/ids.ts'
import type { Room } from '../../../../src/network/room/room.ts'

/** The messages from one room to one peer, until that peer leaves. */
interface Flow {
  readonly id: number
  readonly sender: Room
  readonly label: string
  receiver: Room | null
  sentCount: number
  receivedCount: number
  undeliveredCount: number
}

const channelName = 'numbers'

export class DeliveryChecker {
  readonly #flows: Flow[] = []
  readonly #current = new Map<Room, Map<PeerId, Flow>>()
  readonly #violations: string[] = []

  get receivedCount(): number {
    return this.#flows.reduce((sum, flow) => sum + flow.receivedCount, 0)
  }

  watch(room: Room): void {
    const current = new Map<PeerId, Flow>()
    this.#current.set(room, current)
    room.on('undelivered', ({ peer, channel, count }) => {
      if (channel === channelName) current.get(peer)!.undeliveredCount = count
    })
    room.on('peer-leave', ({ id }) => current.delete(id))
    room.channel<never, never, [number, number]>(channelName).onMessage((_, [id, number]) => {
      const flow = this.#flows[id]!
      flow.receiver ??= room
      if (flow.receiver !== room) this.#violations.push(`${flow.label}: ${number} reached ${room.name}`)
      if (number !== flow.receivedCount)
        this.#violations.push(`${flow.label}: got ${number}, expected ${flow.receivedCount}`)
      flow.receivedCount = number + 1
    })
  }

  send(sender: Room, to: PeerId, paddingBytes: number): void {
    const current = this.#current.get(sender)!
    if (!current.has(to)) {
      const label = `${sender.name} to ${sender.peers.get(to)!.name} since ${performance.now()} ms`
      this.#flows.push({
        id: this.#flows.length,
        sender,
        label,
        receiver: null,
        sentCount: 0,
        receivedCount: 0,
        undeliveredCount: 0,
      })
      current.set(to, this.#flows.at(-1)!)
    }
    const flow = current.get(to)!
    void sender.channel(channelName).send(to, [flow.id, flow.sentCount++, ' '.repeat(paddingBytes)])
  }

  /** Call this once the network has been quiet for a while. A sender that has left gets no reports. */
  violations(): string[] {
    const losses = this.#flows
      .filter(flow => !flow.sender.signal.aborted && flow.receivedCount + flow.undeliveredCount < flow.sentCount)
      .map(
        flow =>
          `${flow.label}: ${flow.sentCount} sent, ${flow.receivedCount} received, ${flow.undeliveredCount} reported`,
      )
    return [...this.#violations, ...losses]
  }
}
