// An open inspector, without its DOM. It captures messages and measures links only until it is closed.

import type { PeerId } from '../../engine/core/ids.ts'
import type { SubroomFault } from '../../network/app/subroom/active-faults.ts'
import { type LinkFacts, measureLink } from './link-facts.ts'
import { type LoggedMessage, MessageLog } from './message-log.ts'
import { type InspectedRoom, type InspectorSource, pairKey } from './source.ts'

/** A burst of messages redraws the list only this often. */
const changeIntervalMs = 200
const measureIntervalMs = 2000
/** `getStats` takes a millisecond or so for each connection. */
const measuredLinksMax = 16

export interface InspectionListener {
  changed(): void
  /** Called at once for each captured message, and again if it turns out to be lost. */
  captured(message: LoggedMessage): void
}

/** The page's own end of a link, and the other one. */
export interface LocalEnd {
  readonly room: InspectedRoom
  readonly peer: PeerId
}

export class Inspection {
  readonly source: InspectorSource
  /** Whether upkeep, which includes other activities' traffic, is captured and listed. */
  showsUpkeep = false
  readonly #listener: InspectionListener
  readonly #log = new MessageLog()
  readonly #taps = new Map<InspectedRoom, () => void>()
  readonly #facts = new Map<string, LinkFacts>()
  readonly #unsubscribe: () => void
  readonly #measureTimer = setInterval(() => this.#measure(), measureIntervalMs)
  #measured = new Map<string, LocalEnd>()
  #pausedMessages: readonly LoggedMessage[] | null = null
  #changeTimer: ReturnType<typeof setTimeout> | undefined
  #isClosed = false

  constructor(source: InspectorSource, listener: InspectionListener) {
    this.source = source
    this.#listener = listener
    this.#unsubscribe = source.subscribe(() => {
      this.#followRooms()
      this.#scheduleChange()
    })
    this.#followRooms()
  }

  /** The oldest first. */
  get messages(): LoggedMessage[] {
    return (this.#pausedMessages ?? this.#log.messages).filter(({ isUpkeep }) => this.showsUpkeep || !isUpkeep)
  }

  get isPaused(): boolean {
    return this.#pausedMessages !== null
  }

  /** Holds the list and the measurements still. Messages are captured in the meantime, and appear afterward. */
  setPaused(isPaused: boolean): void {
    this.#pausedMessages = isPaused ? (this.#pausedMessages ?? [...this.#log.messages]) : null
    this.#listener.changed()
  }

  /** Null if neither peer runs on this page. If both do, the page's own peer is preferred. */
  localEndOf(a: PeerId, b: PeerId): LocalEnd | null {
    const room = this.source.rooms.find(({ self }) => self === a || self === b)
    return room === undefined ? null : { room, peer: room.self === a ? b : a }
  }

  /** As seen from `localEndOf`. Empty until the link has been measured. */
  factsOf(a: PeerId, b: PeerId): LinkFacts {
    return this.#facts.get(pairKey(a, b)) ?? {}
  }

  /** Chooses the links to keep measuring, the most important first. */
  measure(links: readonly { readonly a: PeerId; readonly b: PeerId }[]): void {
    const ends = links.flatMap(({ a, b }) => {
      const end = this.localEndOf(a, b)
      return end === null ? [] : [[pairKey(a, b), end] as const]
    })
    const before = this.#measured
    this.#measured = new Map(ends.slice(0, measuredLinksMax))
    for (const key of this.#facts.keys()) if (!this.#measured.has(key)) this.#facts.delete(key)
    for (const [key, end] of this.#measured) if (!before.has(key)) void this.#measureLink(key, end)
  }

  /** Applies a fault to both directions of a link. */
  injectOnLink(a: PeerId, b: PeerId, faultFor: (link: { from: PeerId; to: PeerId }) => SubroomFault): void {
    this.inject([faultFor({ from: a, to: b }), faultFor({ from: b, to: a })])
  }

  /** Whether a fault from this page can affect all of the peer's links, rather than only those to the page's own peers. */
  mayControl(peer: PeerId): boolean {
    return this.source.faults?.mayInject({ type: 'cut', from: peer, to: null }) ?? false
  }

  /** Separates these members from the rest. */
  partition(side: readonly PeerId[], members: readonly PeerId[]): void {
    const { rooms } = this.source
    const rest = members.filter(id => !side.includes(id))
    if (side.length === 0 || rest.length === 0) return
    // A swarm treats the second side as the one that is cut off. In a public swarm, only the page's own peers can be on it.
    const canMove = (peers: readonly PeerId[]) => peers.every(id => this.mayControl(id))
    const isOwn = (peers: readonly PeerId[]) => peers.some(id => id === rooms[0]?.self)
    const rank = (peers: readonly PeerId[]) => (canMove(peers) ? 0 : 1000) + peers.length + (isOwn(peers) ? 0.5 : 0)
    this.inject([{ type: 'partition', groups: rank(side) < rank(rest) ? [rest, side] : [side, rest] }])
  }

  /** Throws if too many links have faults. */
  inject(faults: readonly SubroomFault[]): void {
    for (const fault of faults) this.source.faults?.inject(fault)
    this.#listener.changed()
  }

  close(): void {
    this.#isClosed = true
    this.#unsubscribe()
    clearInterval(this.#measureTimer)
    clearTimeout(this.#changeTimer)
    for (const stop of this.#taps.values()) stop()
    this.#taps.clear()
  }

  #followRooms(): void {
    const { rooms } = this.source
    for (const [room, stop] of this.#taps) {
      if (rooms.includes(room)) continue
      stop()
      this.#taps.delete(room)
    }
    for (const room of rooms) if (!this.#taps.has(room)) this.#taps.set(room, this.#tap(room))
  }

  #tap(room: InspectedRoom): () => void {
    const isLocal = (peer: PeerId) => [...this.#taps.keys()].some(({ self }) => self === peer)
    const secret = room.address?.key ?? room.address?.password
    const knownSecrets = secret ? [secret] : []
    return room.tap.watch(tapped => {
      const message = this.#log.add(tapped, {
        self: room.self,
        isLocal,
        keepsUpkeep: this.showsUpkeep,
        knownSecrets,
        channelPrefixes: this.source.channelPrefixes,
      })
      if (message === null || this.isPaused) return
      this.#listener.captured(message)
      this.#scheduleChange()
    })
  }

  #measure(): void {
    if (!this.isPaused) for (const [key, end] of this.#measured) void this.#measureLink(key, end)
  }

  async #measureLink(key: string, { room, peer }: LocalEnd): Promise<void> {
    const facts = await measureLink(room, peer)
    if (this.#isClosed || !this.#measured.has(key)) return
    this.#facts.set(key, facts)
    this.#scheduleChange()
  }

  #scheduleChange(): void {
    this.#changeTimer ??= setTimeout(() => {
      this.#changeTimer = undefined
      this.#listener.changed()
    }, changeIntervalMs)
  }
}
