// Runs this member's node of a protocol that has no fixed membership, such as Kademlia or gossip. Its peers are whichever
// members are reachable, so unlike a cluster it needs no manifest, and it keeps nothing on disk.

import { MemberList } from '../../../engine/core/cluster-members.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Message, Protocol, ProtocolSchema, Request, Timer } from '../../../engine/core/protocol.ts'
import type { Outcome } from '../../../engine/core/request-outcome.ts'
import { healthyNetwork, networkLatency } from '../../../engine/faults/network-conditions.ts'
import type { StepTraceEvent } from '../../../engine/trace/event.ts'
import { randomInteger } from '../../../network/identity/random-id.ts'
import { type Membership, reachablePeers, slowestRoundTripMs, watchReachability } from '../../reachability.ts'
import { LiveHostEnvironment } from './host-environment.ts'

export interface NodeMembership extends Membership {
  onLeave(handler: () => void): void
}

export interface RoomNodeOptions<V extends ProtocolSchema, Node> {
  readonly protocol: Protocol<V, Node>
  send(to: PeerId, message: Message<V>): void
  /** Called after the node has handled an input, and before its messages are sent. */
  stepped?(step: StepTraceEvent<V>, node: Node): void
  membersChanged?(): void
}

/** The room's connections add their own delays. */
const immediateDelivery = { ...healthyNetwork, ...networkLatency(0, 0) }

export class RoomNode<V extends ProtocolSchema, Node> {
  readonly #room: NodeMembership
  readonly #environment: LiveHostEnvironment<V, Node>
  #members = new MemberList([])

  constructor(room: NodeMembership, { protocol, send, stepped, membersChanged }: RoomNodeOptions<V, Node>) {
    this.#room = room
    this.#environment = new LiveHostEnvironment(protocol, immediateDelivery, {
      nowUs: () => Math.round((performance.timeOrigin + performance.now()) * 1000),
      seed: randomInteger(32),
      firstRequestId: 1,
      members: () => this.#members,
      roundTripMs: () => slowestRoundTripMs(room),
      appendToLog: event => {
        if (event.type === 'step') stepped?.(event, this.state!)
      },
      forwardMessage: (_, to, message) => {
        send(to, message)
        return 'sent'
      },
      saveDisk: () => null,
      failed: (_, error) => {
        globalThis.reportError?.(error) // Node 20 lacks it.
        queueMicrotask(() => this.#start())
      },
      callbackFailed: error => globalThis.reportError?.(error),
    })
    this.#start()
    const stopWatching = watchReachability(room, () => {
      this.#updatePeers()
      membersChanged?.()
    })
    room.onLeave(() => {
      stopWatching()
      this.#environment.close()
    })
  }

  /** Undefined once this member has left. */
  get state(): Node | undefined {
    return this.#environment.hosts.get(this.#room.self)?.node
  }

  receive(from: PeerId, message: Message<V>): void {
    this.#environment.deliverMessage(from, this.#room.self, message, 0)
  }

  request(request: Request<V>): Promise<Outcome> {
    return new Promise(resolve => this.#environment.request(this.#room.self, request, resolve, null))
  }

  /** Runs a timer's handler ahead of time. */
  fireTimer(timer: Timer<V>): void {
    this.#environment.hosts.get(this.#room.self)?.receive({ type: 'timer', timer }, null)
  }

  /** Starts the node without peers, so that it skips any discovery of its own. */
  #start(): void {
    this.#members = new MemberList([this.#room.self])
    this.#environment.startNode(this.#room.self, undefined, null)
    this.#updatePeers()
  }

  #updatePeers(): void {
    this.#members = new MemberList([this.#room.self, ...reachablePeers(this.#room)])
    this.#environment.sendPeersToNodes(0)
  }
}
