// The other replicas of a state: finds them by their beacons, and carries messages and requests to their Raft nodes.
// The room keeps a silent peer for 45 seconds, and does not know who has the state open, so we keep our own list.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Message } from '../../engine/core/protocol.ts'
import { type Outcome, refused, unknownOutcome } from '../../engine/core/request-outcome.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import { viaOtherPeers } from '../../network/network-adapters/network-adapter.ts'
import type { Room } from '../../network/room/room.ts'
import type { Raft } from '../../protocols/raft/schemas.ts'
import {
  type Beacon,
  type Operation,
  type ReplicaChannel,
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
}

export interface MembersListener {
  /** Null while this replica has no running node. */
  ownBeacon(): Beacon | null
  onBeacon(beacon: Beacon): void
  onChange(): void
  onRaftMessage(from: PeerId, to: PeerId, message: Message<Raft>): void
  onRequest(to: PeerId, operation: Operation): Promise<Outcome>
}

export class Members {
  readonly #channel: ReplicaChannel
  readonly #listener: MembersListener
  readonly #byPeer = new Map<PeerId, RemoteMember>()
  readonly #stops: readonly (() => void)[]

  constructor(room: Room, id: string, listener: MembersListener) {
    this.#listener = listener
    this.#channel = room.channel(`replicated-state ${id}`, {
      message: replicaMessage,
      request: replicaRequest,
      response: replicaResponse,
      mayBeBroadcast: ({ type }) => type !== 'raft',
      isTransient: ({ type }) => type !== 'goodbye',
    })
    // In a room that uses gossip, greeting everyone would open a connection to everyone. The next beacon will do there.
    const greet = (peer: PeerId) => room.peers.get(peer)?.route !== viaOtherPeers && this.announce(peer)
    this.#stops = [
      this.#channel.onRequest(({ to, operation }) => listener.onRequest(to, operation) as Promise<never>),
      this.#channel.onMessage((peer, message) => {
        const member = this.#byPeer.get(peer)
        if (message.type === 'beacon') {
          const roundTrips = member?.roundTrips ?? new RoundTrips()
          roundTrips.baselineMs = room.peers.get(peer)?.roundTripMs ?? 0
          this.#byPeer.set(peer, { ...message, peer, roundTrips, heardMs: performance.now() })
          if (member?.node !== message.node) greet(peer)
          listener.onBeacon(message)
        } else if (message.type === 'goodbye') {
          if (member?.node === message.node) this.#remove(peer)
        } else if (member?.node === message.from) {
          member.heardMs = performance.now()
          member.roundTrips.record(message)
          listener.onRaftMessage(message.from, message.to, message.message)
        }
      }),
      room.on('peer-join', ({ id }) => greet(id)),
      room.on('peer-leave', ({ id }) => this.#remove(id)),
    ]
  }

  /** One per node. A node appears on two peers if it was reopened before its crashed tab was missed. */
  reachableIn(epoch: number): Member[] {
    const nodes = new Set([...this.#byPeer.values()].flatMap(member => (member.epoch === epoch ? [member.node] : [])))
    return [...nodes].flatMap(node => this.#find(node) ?? [])
  }

  /** The timeout of our link to a node, or the minimum if the node is unreachable. */
  linkTimeoutMs(node: PeerId): number {
    return this.#find(node)?.roundTrips.timeoutMs ?? timeoutMsMin
  }

  /** The timeout of the slowest reachable node among these, including the link that each of them depends on. */
  timeoutMs(isAwaited: (node: PeerId) => boolean): number {
    let timeoutMs = timeoutMsMin
    for (const member of this.#byPeer.values())
      if (isAwaited(member.node) && !this.#isSilent(member)) timeoutMs = Math.max(timeoutMs, this.#timeoutMs(member))
    return timeoutMs
  }

  /** Sends this replica's beacon to one peer, or to all. */
  announce(to?: PeerId): void {
    const beacon = this.#listener.ownBeacon()
    if (beacon === null) return
    const message = { type: 'beacon', ...beacon } as const
    ignoreFailure(to === undefined ? this.#channel.broadcast(message) : this.#channel.send(to, message))
  }

  send(from: PeerId, to: PeerId, message: Message<Raft>): void {
    const member = this.#find(to)
    if (member === undefined) return
    ignoreFailure(this.#channel.send(member.peer, { type: 'raft', from, to, ...member.roundTrips.stamp(), message }))
  }

  async request(to: PeerId, operation: Operation, signal: AbortSignal): Promise<Outcome> {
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

  close(node: PeerId): void {
    for (const stop of this.#stops) stop()
    this.#byPeer.clear()
    ignoreFailure(this.#channel.broadcast({ type: 'goodbye', node }))
  }

  #find(node: PeerId): RemoteMember | undefined {
    let latest: RemoteMember | undefined
    for (const member of this.#byPeer.values())
      if (member.node === node && member.heardMs >= (latest?.heardMs ?? 0)) latest = member
    return latest === undefined || this.#isSilent(latest) ? undefined : latest
  }

  #isSilent(member: RemoteMember): boolean {
    return performance.now() - member.heardMs > limitsFor(this.#timeoutMs(member)).silenceMs
  }

  #timeoutMs(member: RemoteMember): number {
    return Math.max(member.roundTrips.timeoutMs, member.timeoutMs)
  }

  #remove(peer: PeerId): void {
    if (this.#byPeer.delete(peer)) this.#listener.onChange()
  }
}

/** Raft and the beacons both tolerate lost messages. */
const ignoreFailure = (sending: Promise<void>): void => void sending.catch(() => {})
