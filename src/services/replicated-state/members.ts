// The other replicas of a state: finds them by their beacons, and carries messages and requests to their Raft nodes.
// The room keeps a silent peer for 45 seconds, and does not know who has the state open, so we keep our own list.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Message } from '../../engine/core/protocol.ts'
import { type Outcome, refused, unknownOutcome } from '../../engine/core/request-outcome.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import type { Room } from '../../network/room/room.ts'
import { ownerRole } from '../../network/room/roster/roster-state.ts'
import { fullMeshNeighborsMax, viaOtherPeers } from '../../network/transport/network-adapter.ts'
import type { Raft } from '../../protocols/raft/schemas.ts'
import {
  type Beacon,
  type Operation,
  type ReplicaChannel,
  type ReplicaMessage,
  replicaMessage,
  replicaRequest,
  replicaResponse,
} from './messages.ts'
import { limitsFor, RoundTrips, timeoutMsMin } from './timeouts.ts'

export interface Member extends Beacon {
  readonly peer: PeerId
}

interface RemoteMember extends Member {
  readonly roundTrips: RoundTrips
  heardMs: number
  /** The last that we heard was a learner's beacon, so the next one may take longer. */
  isQuiet: boolean
}

export interface LocalReplica {
  /** Null while it has no running node. */
  node(): PeerId | null
  beacon(): Beacon
  isVoter(node: PeerId): boolean
  onBeacon(member: Member): void
  onChange(): void
  onRaftMessage(from: Member, message: Message<Raft>): void
  onRequest(operation: Operation, from: PeerId): Promise<Outcome>
}

export const beaconIntervalMs = 1000
/** For all the learners of a large room together. */
const learnerBeaconsPerSecond = 4

const keyOf = (peer: PeerId, slot: number) => `${peer} ${slot}`

export class Members {
  readonly #room: Room
  readonly #voterRoles: readonly string[] | undefined
  readonly #channel: ReplicaChannel
  readonly #localBySlot = new Map<number, LocalReplica>()
  readonly #members = new Map<string, RemoteMember>()
  readonly #stops: readonly (() => void)[]

  constructor(room: Room, id: string, voterRoles: readonly string[] | undefined) {
    this.#room = room
    this.#voterRoles = voterRoles
    this.#channel = room.channel(`replicated-state ${id}`, {
      message: replicaMessage,
      request: replicaRequest,
      response: replicaResponse,
      mayBeBroadcast: ({ type }) => type !== 'raft',
      isTransient: ({ type }) => type !== 'goodbye',
      reportsUndelivered: false,
    })
    this.#stops = [
      this.#channel.onRequest(({ to, operation }, { from }) => this.#answer(to, operation, from) as Promise<never>),
      this.#channel.onMessage((peer, message) => this.#receive(peer, message)),
      room.on('peer-join', ({ id }) => this.#greet(id)),
      room.on('peer-leave', ({ id }) => this.#remove(({ peer }) => peer === id)),
    ]
  }

  add(slot: number, replica: LocalReplica): void {
    this.#localBySlot.set(slot, replica)
  }

  remove(slot: number, node: PeerId): void {
    this.#localBySlot.delete(slot)
    this.#post(null, { type: 'goodbye', slot, node })
  }

  close(): void {
    for (const stop of this.#stops) stop()
    this.#members.clear()
  }

  /** Whether we believe what a peer says about the state. Other peers can only follow it and dispatch commands. */
  mayVote(peer: PeerId): boolean {
    return this.#voterRoles?.some(role => role === roleIn(this.#room, peer)) ?? true
  }

  /** One per node, except for our replica in that slot. A node appears on two peers if it was reopened before its crashed tab was missed. */
  reachableFrom(slot: number): Member[] {
    const byNode = new Map<PeerId, RemoteMember>()
    for (const member of this.#members.values())
      if (this.#outranks(member, byNode.get(member.node))) byNode.set(member.node, member)
    return [...byNode.values()].filter(member => member.peer !== this.#room.self || member.slot !== slot)
  }

  /** The timeout of our link to a node, or the minimum if the node is unreachable. */
  linkTimeoutMs(node: PeerId): number {
    return this.#find(node)?.roundTrips.timeoutMs ?? timeoutMsMin
  }

  /** The timeout of the slowest reachable node among these, including the link that each of them depends on. */
  timeoutMs(isAwaited: (node: PeerId) => boolean): number {
    let timeoutMs = timeoutMsMin
    for (const member of this.#members.values())
      if (isAwaited(member.node) && !this.#isSilent(member)) timeoutMs = Math.max(timeoutMs, this.#timeoutMs(member))
    return timeoutMs
  }

  /**
   * Every member of a large room verifies and forwards every beacon. As in RTCP (RFC 3550 §6.2), learners share a fixed rate, so
   * that this cost does not grow with the room. The leader still hears from each of them after every heartbeat.
   */
  get learnerBeaconIntervalMs(): number {
    const { size } = this.#room.peers
    return size <= fullMeshNeighborsMax ? beaconIntervalMs : (1000 * size) / learnerBeaconsPerSecond
  }

  /** Sends a replica's beacon to one peer, or to all. */
  announce(slot: number, to: PeerId | null = null): void {
    const replica = this.#localBySlot.get(slot)
    if (replica?.node()) this.#post(to, { type: 'beacon', ...replica.beacon() })
  }

  send(slot: number, from: PeerId, to: PeerId, message: Message<Raft>, isWanted: (member: Member) => boolean): void {
    const member = this.#find(to)
    if (member !== undefined && isWanted(member))
      this.#post(member.peer, { type: 'raft', slot, from, to, ...member.roundTrips.stamp(), message })
  }

  async request(to: PeerId, operation: Operation, signal: AbortSignal): Promise<Outcome> {
    if (this.#local(to) !== undefined) return await this.#answer(to, operation, this.#room.self)
    const member = this.#find(to)
    if (member === undefined) return refused('the node is unreachable')
    const { silenceMs } = limitsFor(this.#timeoutMs(member))
    try {
      return await this.#channel.request(member.peer, { to, operation }, { signal, timeoutMs: silenceMs })
    } catch (error) {
      const isRefused = error instanceof RequestError && error.outcome === 'refused'
      return (isRefused ? refused : unknownOutcome)(`${error}`)
    }
  }

  async #answer(to: PeerId, operation: Operation, from: PeerId): Promise<Outcome> {
    return (await this.#local(to)?.onRequest(operation, from)) ?? refused('the node is gone')
  }

  /** Null sends to all. Raft and the beacons both tolerate lost messages. */
  #post(to: PeerId | null, message: ReplicaMessage): void {
    const { self } = this.#room
    if (to === self || (to === null && [...this.#localBySlot.keys()].some(slot => slot !== message.slot)))
      queueMicrotask(() => this.#receive(self, message))
    if (to !== self) (to === null ? this.#channel.broadcast(message) : this.#channel.send(to, message)).catch(() => {})
  }

  #receive(peer: PeerId, message: ReplicaMessage): void {
    const member = this.#members.get(keyOf(peer, message.slot))
    if (message.type === 'beacon') {
      const roundTrips = member?.roundTrips ?? new RoundTrips()
      roundTrips.baselineMs = this.#room.peers.get(peer)?.roundTripMs ?? 0
      const isQuiet = ![...message.voters.incoming, ...message.voters.outgoing].includes(message.node)
      const heard = { ...message, peer, roundTrips, heardMs: performance.now(), isQuiet }
      this.#members.set(keyOf(peer, message.slot), heard)
      if (member?.node !== message.node) this.#greet(peer)
      if (this.#find(message.node) === heard) for (const replica of this.#localBySlot.values()) replica.onBeacon(heard)
    } else if (message.type === 'goodbye') {
      this.#remove(other => other === member && other.node === message.node)
    } else if (member?.node === message.from) {
      member.heardMs = performance.now()
      member.isQuiet = false
      member.roundTrips.record(message)
      if (this.#find(member.node) === member) this.#local(message.to)?.onRaftMessage(member, message.message)
    }
  }

  /** In a room that uses gossip, greeting everyone would open a connection to everyone. The next beacon will do there. */
  #greet(peer: PeerId): void {
    if (this.#room.peers.get(peer)?.route === viaOtherPeers) return
    for (const slot of this.#localBySlot.keys()) this.announce(slot, peer)
  }

  #local(node: PeerId): LocalReplica | undefined {
    return [...this.#localBySlot.values()].find(replica => replica.node() === node)
  }

  #find(node: PeerId): RemoteMember | undefined {
    let found: RemoteMember | undefined
    for (const member of this.#members.values())
      if (member.node === node && this.#outranks(member, found)) found = member
    return found
  }

  /** Which of two members speaks for a node. A peer that may not vote cannot pose as a voter, or as a node that could become one. */
  #outranks(member: RemoteMember, rival: RemoteMember | undefined): boolean {
    if (this.#isSilent(member)) return false
    const mayVote = this.mayVote(member.peer)
    if (!mayVote && [...this.#localBySlot.values()].some(replica => replica.isVoter(member.node))) return false
    return rival === undefined || (mayVote === this.mayVote(rival.peer) ? member.heardMs >= rival.heardMs : mayVote)
  }

  #isSilent(member: RemoteMember): boolean {
    const quietMs = member.isQuiet ? this.learnerBeaconIntervalMs - beaconIntervalMs : 0
    return performance.now() - member.heardMs > quietMs + limitsFor(this.#timeoutMs(member)).silenceMs
  }

  #timeoutMs(member: RemoteMember): number {
    return Math.max(member.roundTrips.timeoutMs, member.timeoutMs)
  }

  #remove(isGone: (member: RemoteMember) => boolean): void {
    const gone = [...this.#members].filter(([, member]) => isGone(member))
    for (const [key] of gone) this.#members.delete(key)
    if (gone.length > 0) for (const replica of this.#localBySlot.values()) replica.onChange()
  }
}

/** The owner counts as such even before the roster lists it, and for an audience, which never sees the roster. */
export function roleIn({ roster, self }: Room, peer: PeerId): string | null {
  if (!roster) return null
  return peer === roster.owner || (peer === self && roster.isOwner) ? ownerRole : roster.roleOf(peer)
}
