// One peer's part in a throwaway blockchain. This base class joins the room's chain, and makes payments on it.

import type { BlockHash } from '../../../algorithms/blockchain/block-hash.ts'
import type { Wallet } from '../../../algorithms/blockchain/wallet.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Protocol, ProtocolSchema } from '../../../engine/core/protocol.ts'
import type { Outcome } from '../../../engine/core/request-outcome.ts'
import type { Schema } from '../../../engine/core/schema.ts'
import type { TraceEvent } from '../../../engine/trace/event.ts'
import type { RoomCluster } from '../../cluster/cluster.ts'
import { ownerOf } from '../../cluster/manifest.ts'
import { joinOrCreateCluster } from '../../cluster/open-cluster.ts'
import type { ClusterOptions, ClusterRoom, RunSettings } from '../../cluster/options.ts'
import type { ActivityModel, ModelOptions } from '../activity-model.ts'

/** Proof of stake supports no more validators. Further peers join like latecomers, whose number is not limited. */
const genesisNodesMax = 64

export interface ChainOptions extends Omit<ModelOptions, 'room'>, Pick<ClusterOptions, 'storage'> {
  readonly room: ClusterRoom
  /** How long to look for a chain before starting one. Stagger this among peers that open at the same time. */
  readonly discoveryMs: number
  /** Whether the peer is opening this chain too. A new genesis block waits for it. */
  readonly isExpected: (peer: PeerId) => boolean
  /** How many peers a new genesis block names at most. */
  readonly foundersMax?: number
}

export interface Spending {
  readonly amount: number
  /** The balance that the user saw when making the request. It does not account for pending transactions. */
  readonly balance: number
}

export type PaymentStatus =
  /** `dropped` means that its coins are not available on this node's branch. */
  | { readonly type: 'pending' | 'finalized' | 'dropped' | 'timedOut' }
  | { readonly type: 'confirmed'; readonly confirmations: number }
  | { readonly type: 'refused'; readonly reason: string }

export interface Payment extends Spending {
  /** A peer, not a node. */
  readonly recipient: PeerId
  readonly status: PaymentStatus
}

export type Step<V extends ProtocolSchema> = Extract<TraceEvent<V>, { type: 'step' }>

export function openChainCluster<V extends ProtocolSchema, Node>(
  protocol: Protocol<V, Node>,
  { room, storage, signal, discoveryMs, isExpected, foundersMax = genesisNodesMax }: ChainOptions,
  overrides: Partial<ClusterOptions<V, Node>> & RunSettings = {},
): Promise<RoomCluster<V, Node>> {
  const name = `widget ${protocol.name}`
  const nodes = (participantCount: number) => Math.min(participantCount, foundersMax)
  const options = { ...(storage && { storage }), signal, discoveryMs, isExpected }
  return joinOrCreateCluster(room, { ...options, name, protocol, isOpen: true, nodes, ...overrides })
}

/**
 * The chain knows nodes, and the page knows peers. A latecomer's node is one of `cluster.members` only while its peer is
 * around, so list accounts and validators from the chain's state, and name them with `peerOf`. Such a node's ID is not of the
 * form `n5`, and takes up to 64 bytes.
 */
export abstract class ChainModel<V extends ProtocolSchema = any, Node = any, Report = any>
  implements ActivityModel<Report>
{
  abstract readonly reportSchema: Schema<Report>
  abstract readonly report: Report
  abstract readonly wallet: Wallet<Node>
  readonly cluster: RoomCluster<V, Node>
  protected readonly options: ChainOptions
  /** The outcome is null until the node has answered. */
  #payment: (Omit<Payment, 'status'> & { outcome: Outcome | null }) | null = null

  protected constructor(cluster: RoomCluster<V, Node>, options: ChainOptions) {
    this.cluster = cluster
    this.options = options
    cluster.on('run', () => {
      this.#payment = null
      options.onChange()
    })
    cluster.on('change', options.onChange)
    cluster.watch(event => {
      if (event.type === 'step' && this.isVisibleStep(event)) options.onChange()
    })
    options.signal.addEventListener('abort', () => void cluster.close())
  }

  /** The state of this peer's node, or undefined until it has started. */
  get node(): Node | undefined {
    const { ownNode } = this.cluster
    return ownNode === null ? undefined : this.cluster.node(ownNode)
  }

  get balance(): number {
    const { node } = this
    return node === undefined ? 0 : this.balanceIn(node)
  }

  /** The other peers that have a node. */
  get recipients(): PeerId[] {
    const { nodes, self } = this.cluster
    return nodes.filter(({ peer, hasLostDisk }) => peer !== self && !hasLostDisk).map(({ peer }) => peer)
  }

  /** This peer's latest payment on this chain. */
  get payment(): Payment | null {
    if (this.#payment === null) return null
    const { outcome, ...payment } = this.#payment
    return { ...payment, status: paymentStatus(outcome, this.wallet, this.node) }
  }

  /** According to this node's chain, so it stays current after the peer has left. */
  balanceOf(peer: PeerId): number {
    const { node } = this
    const accounts = node === undefined ? [] : this.wallet.accountsIn(node)
    return accounts.findLast(({ owner }) => this.peerOf(owner) === peer)?.amount ?? 0
  }

  peerOf(node: string): PeerId | undefined {
    return ownerOf(this.cluster.manifest, node)
  }

  nodeOf(peer: PeerId): PeerId | undefined {
    return this.cluster.nodes.findLast(node => node.peer === peer)?.id
  }

  /** Resolves once the node has answered, which a chain with finality does when the payment is final. */
  async pay(recipient: PeerId, amount: number): Promise<PaymentStatus> {
    const payer = this.cluster.ownNode
    const payee = this.nodeOf(recipient)
    if (payer === null || payee === undefined) return { type: 'refused', reason: 'a peer has no node' }
    const payment = { recipient, amount, balance: this.balance, outcome: null as Outcome | null }
    this.#payment = payment
    this.options.onChange()
    payment.outcome = await this.cluster.request(payer, this.wallet.requestFor({ payer, payee, amount, fee: 0 }))
    this.options.onChange()
    return paymentStatus(payment.outcome, this.wallet, this.node)
  }

  /** Starts over from a new genesis block, with the peers that are present. */
  restart(): Promise<void> {
    return this.cluster.restart()
  }

  protected balanceIn(node: Node): number {
    return this.wallet.accountsIn(node).find(({ owner }) => owner === this.cluster.ownNode)?.amount ?? 0
  }

  /** Idle nodes keep polling each other, which must not cause redraws. */
  protected isVisibleStep({ effects }: Step<V>): boolean {
    return effects.some(({ type }) => type === 'emit' || type === 'save')
  }
}

/** What became of a payment, as this node sees it. The outcome is null until the node has answered. */
export function paymentStatus<Node>(
  outcome: Outcome | null,
  wallet: Wallet<Node>,
  node: Node | undefined,
): PaymentStatus {
  if (outcome === null || node === undefined) return { type: 'pending' }
  if (outcome.type === 'refused') return { type: 'refused', reason: outcome.reason }
  if (outcome.type === 'unknown') return { type: 'timedOut' }
  if (wallet.confirmationsOf === undefined) return { type: 'finalized' }
  const confirmations = wallet.confirmationsOf(node, outcome.response as BlockHash)
  if (confirmations === null) return { type: 'dropped' }
  return confirmations === 0 ? { type: 'pending' } : { type: 'confirmed', confirmations }
}
