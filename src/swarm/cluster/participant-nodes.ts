// Adds a node for each participant that hosts none. The leader of a cluster, if it has one, reserves the name first: of two pages
// that add the same node, the one that claims the earlier time would get it.

import { memberIds, type PeerId } from '../../core/ids.ts'
import type { Channel } from '../messaging/typed-channel.ts'
import type { LocalReplica } from './local-replica.ts'
import { type ClusterAnswer, type ClusterAsk, type ClusterMessage, clusterNodesMax, isWriterOf } from './messages.ts'
import type { NodePlacement } from './node-placement.ts'

/** By then, the others have said which nodes they host. The leader is asked again after the same time. */
const ownNodeDelayMs = 500

export interface ParticipantNodesOptions {
  readonly channel: Channel<ClusterAsk, ClusterAnswer, ClusterMessage>
  readonly isObserver: boolean
  readonly placement: () => NodePlacement
  readonly placementChanged: () => void
  readonly broadcastStatus: () => void
}

export class ParticipantNodes {
  readonly #options: ParticipantNodesOptions
  #waitingSinceMs = performance.now()
  /** By entries that the leader was not sent, who would therefore answer with the same name for good. */
  #isReservedNameTaken = false

  constructor(options: ParticipantNodesOptions) {
    this.#options = options
  }

  /** To be called periodically. */
  addOwnNode(replica: LocalReplica<any, any>): void {
    if (replica.hostedNodes.length > 0 || this.#options.isObserver) {
      this.#waitingSinceMs = performance.now()
      this.#isReservedNameTaken = false
    } else if (replica.members.all.length < clusterNodesMax && !replica.mergedLog.isFull) {
      const node = replica.mergedLog.reservations.nodeOf(replica.writer) ?? this.#chooseOrRequestName(replica)
      if (node === undefined) return
      replica.inject({ type: 'join', node })
      this.#options.broadcastStatus()
      this.#options.placementChanged()
    }
  }

  /** Only on the page of the leader, which is an observer. */
  reserveFor(replica: LocalReplica<any, any>, writer: string): void {
    const { channel, isObserver, placement } = this.#options
    const { epoch, permissions } = replica.options
    if (!isObserver || permissions === undefined) return
    const { reservations } = replica.mergedLog
    const known = reservations.nodeOf(writer)
    const node = known ?? freeNamesOf(replica).find(name => replica.mergedLog.holderOf(name) === undefined)
    if (node === undefined) return
    reservations.add(node, writer)
    for (const to of placement().otherParticipants)
      if (known === undefined || isWriterOf(writer, to))
        void channel.send(to, { type: 'nodeReserved', epoch, node, writer })
  }

  handleReservation(replica: LocalReplica<any, any>, node: PeerId, writer: string): void {
    if (replica.mergedLog.writerOf(node) === undefined) replica.mergedLog.reservations.add(node, writer)
    else if (writer === replica.writer) this.#isReservedNameTaken = true
  }

  #chooseOrRequestName(replica: LocalReplica<any, any>): PeerId | undefined {
    if (performance.now() < this.#waitingSinceMs + ownNodeDelayMs) return undefined
    this.#waitingSinceMs = performance.now()
    const { epoch, permissions } = replica.options
    const leader = permissions?.trustedParticipant() ?? null
    const placement = this.#options.placement()
    if (leader === null || !placement.statusOf(leader)?.isObserver || this.#isReservedNameTaken)
      return placement.nameOfNewNode(freeNamesOf(replica))
    void this.#options.channel.send(leader, { type: 'reserveNode', epoch })
    return undefined
  }
}

const freeNamesOf = ({ members, mergedLog }: LocalReplica<any, any>): readonly PeerId[] =>
  memberIds(clusterNodesMax).filter(
    node => members.indexOf(node) < 0 && mergedLog.reservations.writerOf(node) === undefined,
  )
