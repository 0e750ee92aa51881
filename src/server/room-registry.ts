// Tracks who is in which room, and tells members when others join or leave.

import type { PeerId } from '../engine/core/ids.ts'
import type { RelayServerMessage } from '../network/discovery/relay-protocol.ts'
import type { Sender } from './fair-queue.ts'
import type { RelayLimits } from './limits.ts'

export interface RoomMember extends Sender {
  /** The member's wire version, if it is not the relay's. Such a member is only reported to the others. */
  readonly otherVersion?: number | undefined
  /** Whether it has joined in order to take its identity back. */
  readonly isReclaiming?: boolean
  /** The memory that disconnecting this member would free. */
  readonly bufferedBytes: number
  /** `from` is the member that sent the message or, for a notice, the member that it is about. */
  send(message: RelayServerMessage, from: Sender): void
  disconnect(reason: string): void
  /** Tells the member that its identity has joined again, and then disconnects it. */
  replace(isReclaim: boolean): void
}

export class RoomRegistry {
  readonly #rooms = new Map<string, Map<PeerId, RoomMember>>()
  readonly #limits: RelayLimits

  constructor(limits: RelayLimits) {
    this.#limits = limits
  }

  get roomCount(): number {
    return this.#rooms.size
  }

  get members(): RoomMember[] {
    return [...this.#rooms.values()].flatMap(members => [...members.values()])
  }

  memberOf(roomId: string, peer: PeerId): RoomMember | null {
    return this.#rooms.get(roomId)?.get(peer) ?? null
  }

  /** Returns false if there is no place for the member. A peer that reconnects replaces its previous connection. */
  join(roomId: string, member: RoomMember): boolean {
    const previous = this.memberOf(roomId, member.peer)
    if (previous !== null) {
      // A client of another version cannot be told to yield, so it would evict the member again and again.
      if (isCompatible(previous) && !isCompatible(member)) return false
      this.leave(roomId, previous)
      previous.replace(member.isReclaiming === true)
    }
    const members = this.#rooms.get(roomId) ?? new Map<PeerId, RoomMember>()
    if (members.size >= this.#limits.membersPerRoomMax) return false
    const others = [...members.values()]
    this.#rooms.set(roomId, members.set(member.peer, member))
    // These come first, so that a newcomer never takes the room for empty.
    for (const other of others) if (!isCompatible(other)) member.send(arrivalOf(other), member)
    member.send({ type: 'members', peers: others.filter(isCompatible).map(({ peer }) => peer) }, member)
    for (const other of others) other.send(arrivalOf(member), member)
    return true
  }

  /** Does nothing if the member has already left or been replaced. */
  leave(roomId: string, member: RoomMember, notice: 'left' | 'departed' = 'left'): void {
    const members = this.#rooms.get(roomId)
    if (members?.get(member.peer) !== member) return
    members.delete(member.peer)
    if (members.size === 0) this.#rooms.delete(roomId)
    for (const other of members.values()) other.send({ type: notice, peer: member.peer }, member)
  }

  /** Disconnects the members with the largest buffers until the rest fit. Call this periodically. */
  enforceMemoryLimit(): void {
    const usage = this.members.map(member => ({ member, bytes: member.bufferedBytes }))
    let keptBytes = 0
    for (const { member, bytes } of usage.sort((left, right) => left.bytes - right.bytes)) {
      keptBytes += bytes
      if (keptBytes > this.#limits.bufferedBytesMax) member.disconnect('the relay is out of memory')
    }
  }
}

const isCompatible = ({ otherVersion }: RoomMember): boolean => otherVersion === undefined

const arrivalOf = ({ peer, otherVersion }: RoomMember): RelayServerMessage =>
  otherVersion === undefined ? { type: 'joined', peer } : { type: 'incompatible', peer, version: otherVersion }
