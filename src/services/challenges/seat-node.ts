// Runs a protocol's node for a seat, on the node host that all services use, but synchronously and on the seat's clock.

import { MemberList } from '../../engine/core/cluster-members.ts'
import { type PeerId, peerId } from '../../engine/core/ids.ts'
import type { Durable, Message, Protocol, ProtocolSchema, Request } from '../../engine/core/protocol.ts'
import type { Outcome } from '../../engine/core/request-outcome.ts'
import type { StepTraceEvent } from '../../engine/trace/event.ts'
import { NodeHost } from '../node/node-host.ts'
import type { SeatClock } from './seat-clock.ts'

export interface SeatNodeOptions<V extends ProtocolSchema, Node> {
  readonly protocol: Protocol<V, Node>
  readonly self: PeerId
  /** Includes `self`. */
  readonly members: readonly PeerId[]
  /** What the node finds on its disk when it starts. */
  readonly durable?: Durable<V>
  send(to: PeerId, message: Message<V>): void
  /** The player makes this decision of the protocol. `decide` gets the arguments of the decision function. */
  readonly played?: { readonly decision: string; decide(...args: any[]): unknown }
  /** Called after the node has handled an input, and before its messages are sent. */
  onStep?(step: StepTraceEvent<V>): void
}

export interface SeatNode<V extends ProtocolSchema, Node> {
  readonly state: Node
  receive(from: PeerId, message: Message<V>): void
  /** The node has handled the request when this returns, but it may respond later. */
  request(request: Request<V>, settled?: (outcome: Outcome) => void): void
  /** Cancels the node's timers. Its state can no longer be read. */
  stop(): void
}

export type RunSeatNode = <V extends ProtocolSchema, Node>(options: SeatNodeOptions<V, Node>) => SeatNode<V, Node>

/** The usual name of a seat's node. */
export const nodeOf = (seat: number): PeerId => peerId(`n${seat + 1}`)

export const seatOf = (node: string): number => Number(node.slice(1)) - 1

interface SeatEnvironment {
  readonly clock: SeatClock
  readonly seed: number
  onError(error: Error): void
}

export function runSeatNode<V extends ProtocolSchema, Node>(
  { protocol, self, members, durable, send, played, onStep }: SeatNodeOptions<V, Node>,
  { clock, seed, onError }: SeatEnvironment,
): SeatNode<V, Node> {
  const memberList = new MemberList(members)
  const host = new NodeHost<V, Node>({
    protocol,
    clock,
    seed,
    members: () => memberList,
    send(_, to, message) {
      send(to, message)
      return 'sent'
    },
    save: () => null, // The game's log takes the place of a disk.
    onEvent: event => event.type === 'step' && onStep?.(event),
    onFailure: (_, error) => onError(error),
    onCallbackFailure: onError,
  })
  if (played !== undefined) {
    const choose = (args: readonly unknown[]) => host.choose(self, { [played.decision]: played.decide(...args) })
    host.play(self, { decisions: [played.decision], onHold: args => clock.start(0, () => choose(args)) })
  }
  host.startNode(self, durable, null)
  return {
    get state() {
      return host.hosts.get(self)?.node as Node
    },
    receive(from, message) {
      host.deliverMessage(from, self, message, 0)
      clock.pass(0)
    },
    request(request, settled = () => {}) {
      host.request(self, request, settled, null)
      clock.pass(0)
    },
    stop: () => host.removeNode(self),
  }
}
