// A chain session is one peer's part in a throwaway blockchain. This base class joins the room's run and makes sure that
// the peer gets a node in it.

import type { Wallet } from '../../algorithms/blockchain/wallet.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Message, Protocol, ProtocolSchema } from '../../engine/core/protocol.ts'
import type { TraceEvent } from '../../engine/trace/event.ts'
import { startTimeout } from '../../network/async/unthrottled-timers.ts'
import type { RoomCluster } from '../cluster/cluster.ts'
import { joinOrCreateCluster } from '../cluster/open-cluster.ts'
import type { ClusterOptions, ClusterRoom } from '../cluster/options.ts'

/** Proof of stake supports no more validators. */
const nodesMax = 64
/** Peers that arrive together share one restart. */
const restartDelayMs = 500

export interface ChainSessionOptions extends Pick<ClusterOptions, 'storage'> {
  readonly room: ClusterRoom
  /** Closes the session. */
  readonly signal: AbortSignal
  /** How long to look for a run before creating one. Stagger this among peers that open at the same time. */
  readonly discoveryMs: number
  /** Whether the peer is opening this chain too. A new genesis block waits for it. */
  readonly isExpected: (peer: PeerId) => boolean
  /** Whether the peer runs on this page. */
  readonly isLocal: (peer: PeerId) => boolean
  readonly onChange: () => void
  /** This peer has sent a block that is worth animating, or received one from another page. */
  readonly onBlockMessage: (from: PeerId, to: PeerId) => void
}

/** A block of either protocol, reduced to what a drawing of the chain needs. */
export interface BlockSummary {
  readonly hash: string
  readonly parent: string
  /** Its height or its slot. */
  readonly number: number
  /** The node that mined or proposed it, or an empty string for the first block. */
  readonly producer: string
  readonly paymentCount: number
}

export function openChainCluster<V extends ProtocolSchema, Node>(
  protocol: Protocol<V, Node>,
  { room, storage, signal, discoveryMs, isExpected }: ChainSessionOptions,
): Promise<RoomCluster<V, Node>> {
  const nodes = (participantCount: number) => Math.min(participantCount, nodesMax)
  const options = { ...(storage && { storage }), signal, discoveryMs, isExpected }
  return joinOrCreateCluster(room, { ...options, name: `widget ${protocol.name}`, protocol, acceptsJoins: true, nodes })
}

export abstract class ChainSession<V extends ProtocolSchema = any, Node = any> {
  abstract readonly wallet: Wallet<Node>
  readonly cluster: RoomCluster<V, Node>
  protected readonly options: ChainSessionOptions
  #cancelRestart: (() => void) | null = null

  protected constructor(cluster: RoomCluster<V, Node>, options: ChainSessionOptions) {
    this.cluster = cluster
    this.options = options
    const update = () => {
      this.#restartForNewcomer()
      options.onChange()
    }
    cluster.on('run', update)
    cluster.on('change', update)
    cluster.watch(event => this.#reportStep(event))
    options.signal.addEventListener('abort', () => {
      this.#cancelRestart?.()
      void cluster.close()
    })
    this.#restartForNewcomer()
  }

  /** The state of this peer's node, or undefined until it has one. */
  get node(): Node | undefined {
    const { ownNode } = this.cluster
    return ownNode === null ? undefined : this.cluster.node(ownNode)
  }

  /** The peer whose arrival restarted the chain, if that is how the current run began. */
  get restartedFor(): PeerId | null {
    const { config, nodes } = this.cluster
    return nodes.find(({ peer }) => peer === config)?.peer ?? null
  }

  peerOf(node: string): PeerId | undefined {
    return this.cluster.manifest.nodes.find(({ id }) => id === node)?.peer
  }

  nodeOf(peer: PeerId): PeerId | undefined {
    return this.cluster.manifest.nodes.find(node => node.peer === peer)?.id
  }

  /** Starts over from a new genesis block, with the peers that are present. */
  restart(): Promise<void> {
    return this.cluster.restart({ config: '' })
  }

  /** Whether newcomers should get a new genesis block instead of a node in the current chain. */
  protected get needsNewGenesis(): boolean {
    return false
  }

  /**
   * The peer that this one must restart the chain for: the run's author, who admits newcomers, has left, the browser has
   * evicted the peer's disk, or the chain needs a new genesis block. The first reachable node restarts, because a newcomer
   * that is still connecting would leave peers out.
   */
  get #newcomer(): PeerId | undefined {
    const { self, manifest, nodes, waitingPeers, otherParticipants } = this.cluster
    const hosts = nodes.filter(({ isReachable }) => isReachable).map(({ peer }) => peer)
    const canJoin = hosts.includes(manifest.author)
    const hasLostDisk = (peer: PeerId) => nodes.some(node => node.peer === peer && node.hasLostDisk)
    const newcomers = [
      ...(canJoin ? [] : waitingPeers),
      ...(this.needsNewGenesis ? hosts.slice(1) : []),
      ...[self, ...otherParticipants].filter(hasLostDisk),
    ].sort()
    return hosts.length < nodesMax && (hosts[0] ?? newcomers[0]) === self ? newcomers[0] : undefined
  }

  #restartForNewcomer(delayMs = restartDelayMs): void {
    if (this.#cancelRestart !== null || this.options.signal.aborted || this.#newcomer === undefined) return
    this.#cancelRestart = startTimeout(delayMs, async () => {
      const newcomer = this.#newcomer
      if (newcomer !== undefined) await this.cluster.restart({ config: newcomer }).catch(() => {})
      this.#cancelRestart = null
      // Retry if the restart failed or left the newcomer out, but back off so that the chain stays usable.
      this.#restartForNewcomer(2 * delayMs)
    })
  }

  #reportStep(event: TraceEvent<V>): void {
    if (event.type !== 'step') return
    const { input, effects } = event
    const report = (from: PeerId, to: PeerId) => {
      const [sender, receiver] = [this.peerOf(from), this.peerOf(to)]
      if (sender === undefined || receiver === undefined) return
      // A sender on this page has already reported its whole broadcast, which a late receipt would replace in the graph.
      if (sender === this.cluster.self || !this.options.isLocal(sender)) this.options.onBlockMessage(sender, receiver)
    }
    if (input.type === 'message' && this.isShownBlock(input.message)) report(input.from, event.node)
    for (const effect of effects)
      if (effect.type === 'send' && this.isShownBlock(effect.message)) report(event.node, effect.to)
    if (this.isVisibleStep(event)) this.options.onChange()
  }

  /** Whether the message announces a block that is worth animating. */
  protected abstract isShownBlock(message: Message<V>): boolean

  /** Idle nodes keep polling each other, which must not cause redraws. */
  protected isVisibleStep({ effects }: Extract<TraceEvent<V>, { type: 'step' }>): boolean {
    return effects.some(({ type }) => type === 'emit' || type === 'save')
  }
}
