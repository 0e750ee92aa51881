// Runs this peer's node of a protocol, given its members, a channel and storage.

import { MemberList } from '../../engine/core/cluster-members.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Durable, Message, Protocol, ProtocolSchema, Request } from '../../engine/core/protocol.ts'
import type { Outcome } from '../../engine/core/request-outcome.ts'
import type { StepTraceEvent } from '../../engine/trace/event.ts'
import { startTimeout } from '../../network/base/async/unthrottled-timers.ts'
import { type Membership, reachablePeers, slowestRoundTripMs, watchReachability } from '../reachability.ts'
import { NodeHost, reportError } from './node-host.ts'

/** A node that fails whenever it starts must not freeze the page. */
const restartDelayMs = 1000

export interface NodeMembers {
  readonly self: PeerId
  /** The current members, including `self`. */
  all(): readonly PeerId[]
  /** Calls the listener when the members change, and returns a function that unsubscribes. */
  watch?(listener: () => void): () => void
  /** Extends the timeout of each call. */
  roundTripMs?(): number
}

export const fixedMembers = (self: PeerId, all: readonly PeerId[] = [self]): NodeMembers => ({ self, all: () => all })

/** For a protocol without fixed membership, such as Kademlia or gossip. */
export const reachableMembers = (room: Membership): NodeMembers => ({
  self: room.self,
  all: () => [room.self, ...reachablePeers(room)],
  watch: listener => watchReachability(room, listener),
  roundTripMs: () => slowestRoundTripMs(room),
})

export interface NodeStorage<V extends ProtocolSchema> {
  /** What the node saved before this page loaded, if anything. */
  readonly durable: Durable<V> | undefined
  /** The node sends and answers nothing until this resolves. Return null if there is nothing to wait for. */
  save(durable: Durable<V>): Promise<void> | null
}

export interface NodeOptions<V extends ProtocolSchema, Node> {
  readonly protocol: Protocol<V, Node>
  readonly members: NodeMembers
  /** The message may be lost. Pass the messages that arrive to `receive`, after validating them. */
  send(to: PeerId, message: Message<V>): void
  readonly storage?: NodeStorage<V>
  /** Called after the node has handled an input, and before its messages are sent. */
  onStep?(step: StepTraceEvent<V>, node: Node): void
  /** Called after each step, once its save is durable. Until then, a crash could undo what the node shows. */
  onDurableStep?(node: Node): void
  /** A handler threw or a save failed, and the node stays down. By default, the error is reported and the node restarts. */
  onFailure?(error: Error): void
}

export interface RunningNode<V extends ProtocolSchema, Node> {
  /** Undefined while the node is down, and once it is closed. */
  readonly state: Node | undefined
  receive(from: PeerId, message: Message<V>): void
  request(request: Request<V>): Promise<Outcome>
  close(): void
}

/** The node starts synchronously, so the callbacks can run before this function returns. */
export function runNode<V extends ProtocolSchema, Node>(options: NodeOptions<V, Node>): RunningNode<V, Node> {
  const { protocol, members, storage, onStep, onDurableStep, onFailure } = options
  const { self } = members
  let memberList = new MemberList(members.all())
  let cancelRestart = () => {}
  const state = () => host.hosts.get(self)?.node
  const host: NodeHost<V, Node> = new NodeHost({
    protocol,
    members: () => memberList,
    roundTripMs: () => members.roundTripMs?.() ?? 0,
    send(_, to, message) {
      options.send(to, message)
      return 'sent'
    },
    save: (_, durable) => (storage === undefined || durable === undefined ? null : storage.save(durable)),
    onEvent(event) {
      if (event.type === 'step') onStep?.(event, state()!)
      if (event.type === 'synced' || (event.type === 'step' && !event.isSaving)) onDurableStep?.(state()!)
    },
    onFailure(_, error) {
      if (onFailure !== undefined) return onFailure(error)
      reportError(error)
      cancelRestart()
      if (host.hosts.has(self)) cancelRestart = startTimeout(restartDelayMs, restart)
    },
  })
  const restart = () => host.startNode(self, host.hosts.get(self)!.disk.durable, null)
  host.startNode(self, storage?.durable, null)
  const stopWatching = members.watch?.(() => {
    memberList = new MemberList(members.all())
    host.sendPeersToNodes(null)
  })
  return {
    get state() {
      return state()
    },
    receive: (from, message) => host.deliverMessage(from, self, message, 0),
    request: request => new Promise(resolve => host.request(self, request, resolve, null)),
    close() {
      cancelRestart()
      stopWatching?.()
      host.close()
    },
  }
}
