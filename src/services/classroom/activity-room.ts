// The class's room as an activity's model sees it. Only the student's group is in it, less those whom a partition or a crash
// has cut off. A model therefore needs to know nothing about classes, and the link to the instructor stays up throughout.

import type { PeerId } from '../../engine/core/ids.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import type { Channel, ChannelOptions } from '../../network/messaging/typed-channel.ts'
import type { Room, RoomEvents, RoomPeer } from '../../network/room/room.ts'
import type { RoomWithServices } from '../join-room.ts'

const peerEvents = ['peer-join', 'peer-change', 'peer-leave'] as const
type PeerEvent = (typeof peerEvents)[number]

export interface Visibility {
  isVisible(peer: PeerId): boolean
  /** False makes a document treat this side of a partition as the one that has forked. */
  readonly isConnected: boolean
}

/** Create only one for each room, because services keep state on the room object. */
export class ActivityRoom {
  readonly view: RoomWithServices
  readonly #room: Room
  readonly #events = new EventEmitter<Pick<RoomEvents, PeerEvent>>()
  /** Each visible member, as of its latest event. */
  readonly #visible = new Map<PeerId, RoomPeer>()
  #snapshot: { readonly of: Room['peers']; readonly peers: Room['peers'] } | null = null
  #visibility: Visibility = { isVisible: () => false, isConnected: true }

  constructor(room: Room) {
    this.#room = room
    room.on('peer-join', peer => this.#visibility.isVisible(peer.id) && this.#emit('peer-join', peer))
    room.on('peer-change', peer => this.#visible.has(peer.id) && this.#emit('peer-change', peer))
    room.on('peer-leave', peer => this.#visible.has(peer.id) && this.#emit('peer-leave', peer))
    const on = (name: keyof RoomEvents, listener: (event: any) => void) =>
      peerEvents.includes(name as PeerEvent) ? this.#events.on(name as PeerEvent, listener) : room.on(name, listener)
    const channel = (name: string, options?: ChannelOptions<any, any, any>) => this.#filter(room.channel(name, options))
    const overrides = new Map<string | symbol, () => unknown>([
      ['peers', () => this.#peers],
      ['isConnected', () => this.#visibility.isConnected],
      // A protocol must store no name, or renaming a student could not clean every screen.
      ['name', () => ''],
      ['on', () => on],
      ['channel', () => channel],
    ])
    this.view = new Proxy(room as RoomWithServices, {
      get(target, key) {
        const value = overrides.has(key) ? overrides.get(key)!() : Reflect.get(target, key)
        return typeof value === 'function' ? value.bind(target) : value
      },
    })
  }

  /** Members that become hidden leave the view, and the others join it. */
  show(visibility: Visibility): void {
    this.#visibility = visibility
    for (const peer of [...this.#visible.values()]) if (!visibility.isVisible(peer.id)) this.#emit('peer-leave', peer)
    for (const peer of this.#room.peers.values())
      if (visibility.isVisible(peer.id) && !this.#visible.has(peer.id)) this.#emit('peer-join', peer)
  }

  #emit(name: PeerEvent, peer: RoomPeer): void {
    if (name === 'peer-leave') this.#visible.delete(peer.id)
    else this.#visible.set(peer.id, peer)
    this.#snapshot = null
    this.#events.emit(name, peer)
  }

  get #peers(): Room['peers'] {
    const all = this.#room.peers
    if (this.#snapshot?.of !== all)
      this.#snapshot = { of: all, peers: new Map([...this.#visible].map(([id, known]) => [id, all.get(id) ?? known])) }
    return this.#snapshot.peers
  }

  #filter(channel: Channel<any, any, any>): Pick<typeof channel, keyof typeof channel> {
    const refuse = (peer: PeerId) => new RequestError('refused', `${peer} is not in the room`)
    return {
      send: (to, message) => (this.#visible.has(to) ? channel.send(to, message) : Promise.resolve()),
      broadcast: async message =>
        void (await Promise.all([...this.#visible.keys()].map(to => channel.send(to, message)))),
      request: (to, ...rest) => (this.#visible.has(to) ? channel.request(to, ...rest) : Promise.reject(refuse(to))),
      onMessage: listener => channel.onMessage((from, message) => this.#visible.has(from) && listener(from, message)),
      onRequest: handler =>
        channel.onRequest((request, context) => {
          if (!this.#visible.has(context.from)) throw refuse(context.from)
          return handler(request, context)
        }),
    }
  }
}
