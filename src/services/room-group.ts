// A named subset of a room: the members that currently take part in one activity. Each of them publishes a status record,
// and having one is what makes it a member. A group looks like a small room, so a protocol can run among its members alone.

import type { PeerId } from '../engine/core/ids.ts'
import { nullable, type Schema } from '../engine/core/schema.ts'
import { CleanupStack } from '../network/base/async/cleanup-stack.ts'
import { EventEmitter } from '../network/base/async/event-emitter.ts'
import { startTimeout } from '../network/base/async/unthrottled-timers.ts'
import type { Channel, ChannelOptions } from '../network/messaging/typed-channel.ts'
import type { Records } from '../network/room/records/records.ts'
import type { RoomPeer } from '../network/room/room.ts'
import type { RoomLike } from '../network/room/room-like.ts'
import { watchReachability } from './reachability.ts'

/** A status usually describes messages that are still in flight. Signing and verifying it at once would slow them down. */
const publishDelayMs = 100

interface GroupEvents {
  'peer-join': RoomPeer
  /** A member has gone silent or answers again. */
  'peer-change': RoomPeer
  'peer-leave': RoomPeer
  /** The members or one of the statuses changed. */
  change: undefined
}

export class RoomGroup<Status> {
  readonly self: PeerId
  readonly #room: RoomLike
  readonly #name: string
  /** Null if the group includes everyone. */
  readonly #records: Records<Status | null> | null
  readonly #events = new EventEmitter<GroupEvents>()
  readonly #leaveHandlers = new CleanupStack()
  /** Each member as of its latest event. */
  readonly #peers = new Map<PeerId, RoomPeer>()
  #status: Status
  #cancelPublish: (() => void) | null = null
  #hasLeft = false

  /** A group that `includesEveryone` needs no records, so its members learn no status but their own. */
  constructor(room: RoomLike, name: string, schema: Schema<Status>, status: Status, includesEveryone = false) {
    this.self = room.self
    this.#room = room
    this.#name = name
    this.#status = status
    this.#records = includesEveryone ? null : room.records(name, nullable(schema))
    this.#records?.publish(status)
    for (const id of room.peers.keys()) this.#update(id)
    this.onLeave(watchReachability(room, id => this.#update(id)))
    if (this.#records) this.onLeave(this.#records.subscribe(author => author !== this.self && this.#update(author)))
    this.onLeave(room.onLeave(() => this.leave()))
  }

  /** The other members, in the order in which they joined. */
  get peers(): ReadonlyMap<PeerId, RoomPeer> {
    const current = this.#room.peers
    return new Map([...this.#peers].map(([id, known]) => [id, current.get(id) ?? known]))
  }

  get status(): Status {
    return this.#status
  }

  /** Every known status, including this peer's and the last ones of peers that are no longer in the room. */
  get statuses(): ReadonlyMap<PeerId, Status> {
    const statuses = new Map<PeerId, Status>()
    for (const [author, status] of this.#records?.all ?? []) if (status !== null) statuses.set(author, status)
    return statuses.set(this.self, this.#status)
  }

  updateStatus(changes: Partial<Status>): void {
    if (this.#hasLeft) return
    this.#status = { ...this.#status, ...changes }
    this.#cancelPublish ??= startTimeout(publishDelayMs, () => {
      this.#cancelPublish = null
      this.#records?.publish(this.#status)
    })
    this.#events.emit('change', undefined)
  }

  /**
   * Opens a channel for a protocol that only this group runs. Messages to an unreachable member are lost. The channel's
   * listeners are removed when this peer leaves the group.
   */
  channel<Message>(
    name: string,
    options: ChannelOptions<never, never, Message>,
  ): Pick<Channel<never, never, Message>, 'send' | 'onMessage' | 'describePayload'> {
    const channel = this.#room.channel(`${this.#name}/${name}`, {
      mayBeBroadcast: () => false,
      isTransient: () => true,
      reportsUndelivered: false,
      ...options,
    })
    return {
      send: (to, message) => channel.send(to, message),
      describePayload: schema => channel.describePayload(schema),
      onMessage: listener => {
        const stop = channel.onMessage(listener)
        const forget = this.#leaveHandlers.add(stop)
        return () => {
          stop()
          forget()
        }
      },
    }
  }

  on<Name extends keyof GroupEvents>(name: Name, listener: (event: GroupEvents[Name]) => void): () => void {
    return this.#events.on(name, listener)
  }

  onLeave(handler: () => void): void {
    this.#leaveHandlers.add(handler)
  }

  async leave(): Promise<void> {
    if (this.#hasLeft) return
    this.#hasLeft = true
    this.#cancelPublish?.()
    this.#events.clear()
    if (!this.#room.signal.aborted) this.#records?.publish(null)
    await this.#leaveHandlers.run()
  }

  #update(id: PeerId): void {
    const known = this.#peers.get(id)
    const peer = this.#records && this.#records.get(id) == null ? undefined : this.#room.peerOf(id)
    if (known === undefined && peer !== undefined) {
      this.#peers.set(id, peer)
      this.#events.emit('peer-join', peer)
    } else if (known !== undefined && peer === undefined) {
      this.#peers.delete(id)
      this.#events.emit('peer-leave', known)
    } else if (peer !== undefined && peer.isReachable !== known?.isReachable) {
      this.#peers.set(id, peer)
      this.#events.emit('peer-change', peer)
    }
    this.#events.emit('change', undefined)
  }
}
