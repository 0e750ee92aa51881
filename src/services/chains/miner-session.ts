// One peer of a proof-of-work chain runs a full node, and a deliberately slow miner that only works on request.

import { blockHash } from '../../algorithms/blockchain/block-hash.ts'
import { type BlockHeader, hashOfHeader } from '../../algorithms/blockchain/block-header.ts'
import { targetOf } from '../../algorithms/blockchain/difficulty.ts'
import { findNonce } from '../../algorithms/blockchain/nonce-search.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Message } from '../../engine/core/protocol.ts'
import { bool, type Infer, list, nullable, record, textOf, uint } from '../../engine/core/schema.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import type { TraceEvent } from '../../engine/trace/event.ts'
import { startInterval } from '../../network/async/unthrottled-timers.ts'
import { headersTo } from '../../protocols/proof-of-work/blockchain.ts'
import type { ChainSetup } from '../../protocols/proof-of-work/downloads.ts'
import type { FullNode } from '../../protocols/proof-of-work/full-node.ts'
import { nextBlock, workOf } from '../../protocols/proof-of-work/mining.ts'
import { type ProofOfWorkNode, proofOfWork } from '../../protocols/proof-of-work/protocol.ts'
import { secondsAt } from '../../protocols/proof-of-work/scaled-time.ts'
import type { ProofOfWork, StoredBlock } from '../../protocols/proof-of-work/schemas.ts'
import { wallet } from '../../protocols/proof-of-work/wallet.ts'
import type { RoomCluster } from '../cluster/cluster.ts'
import { runIdSchema } from '../cluster/manifest.ts'
import { minerOptions } from '../node/protocol-options.ts'
import { type BlockSummary, ChainSession, type ChainSessionOptions, openChainCluster } from './chain-session.ts'

const protocol = proofOfWork(minerOptions)
const { parameters } = protocol.options as ChainSetup

/** The miners split a fixed hash rate, which finds a block this often on average. */
const meanBlockTimeMs = 3000
const miningTickMs = 250
const recentBlocksMax = 6

const minerStatus = record({
  runId: runIdSchema,
  isMining: bool,
  /** The end of its chain, oldest first. */
  blocks: list(
    record({ hash: blockHash, parent: blockHash, number: uint, producer: textOf(128), paymentCount: uint }),
    recentBlocksMax,
  ),
  /** Its latest reorganization. It stops being news once the node learns of a block that was mined afterward. */
  reorganization: nullable(record({ abandonedBlocks: uint, isNews: bool })),
})
export type MinerStatus = Infer<typeof minerStatus>

export interface MiningAttempt {
  readonly nonce: number
  readonly hash: string
  /** The height of the block, if the hash met the target. */
  readonly minedHeight: number | null
}

export class MinerSession extends ChainSession<ProofOfWork, ProofOfWorkNode> {
  readonly wallet = wallet
  /** The last nonce that this peer tried. */
  attempt: MiningAttempt | null = null
  /** Each peer publishes its status, so that a page can draw branches that none of its own nodes has seen. */
  readonly #statuses
  #reorganization: MinerStatus['reorganization'] = null
  #stopMiner: (() => void) | null = null
  #nextNonce = 0
  #reportedPaymentCount = 0

  static async open(options: ChainSessionOptions): Promise<MinerSession> {
    return new MinerSession(await openChainCluster(protocol, options), options)
  }

  private constructor(cluster: RoomCluster<ProofOfWork, ProofOfWorkNode>, options: ChainSessionOptions) {
    super(cluster, options)
    this.#statuses = options.room.records('widget proof-of-work miner', minerStatus)
    const unsubscribe = this.#statuses.subscribe(options.onChange)
    options.signal.addEventListener('abort', () => {
      unsubscribe()
      this.#stopMiner?.()
    })
    cluster.watch(event => this.#observe(event))
    cluster.on('run', () => {
      this.attempt = this.#reorganization = null
      this.setMining(false)
    })
    cluster.on('change', () => this.#update())
    this.#update()
  }

  override get node(): FullNode | undefined {
    return super.node as FullNode | undefined // This run has no light clients.
  }

  get status(): MinerStatus {
    const chain = this.node?.blockchain
    const hashes = chain === undefined ? [] : headersTo(chain, chain.tip, recentBlocksMax).map(({ hash }) => hash)
    return {
      runId: this.cluster.manifest.id,
      isMining: this.#stopMiner !== null,
      blocks: hashes.map(hash => summaryOf(hash, chain!.blocks.get(hash)!)),
      reorganization: this.#reorganization,
    }
  }

  /** The status of every reachable peer that has a node, including this one. */
  get statuses(): ReadonlyMap<PeerId, MinerStatus> {
    const { nodes, manifest } = this.cluster
    return new Map(
      nodes.flatMap(({ peer, isReachable }) => {
        const status = this.#statuses.get(peer)
        return isReachable && status?.runId === manifest.id ? [[peer, status]] : []
      }),
    )
  }

  /** The payments in this node's mempool. */
  get pendingPaymentCount(): number {
    return this.node?.mempool.length ?? 0
  }

  /** The blocks that this node stores from the given height on, including those of abandoned branches. */
  blocksFrom(height: number): BlockSummary[] {
    const blocks = [...(this.node?.blockchain.blocks ?? [])]
    return blocks.filter(([, stored]) => stored.height >= height).map(([hash, stored]) => summaryOf(hash, stored))
  }

  /** The largest valid hash for the next block, in hexadecimal. */
  get target(): string | null {
    const header = this.#nextHeader()
    return header === null ? null : targetOf(header.bits)!.toString(16).padStart(64, '0')
  }

  /** The peers on each side, or null if the network is not partitioned. */
  get sides(): readonly (readonly PeerId[])[] | null {
    return this.#groups?.map(group => group.flatMap(node => this.peerOf(node) ?? [])) ?? null
  }

  /** Searches at full speed until it finds one block, which takes a few milliseconds. */
  async mineBlock(): Promise<void> {
    const { ownNode } = this.cluster
    if (ownNode !== null) await this.cluster.request(ownNode, { type: 'mine' })
  }

  setMining(isMining: boolean): void {
    this.#stopMiner?.()
    this.#stopMiner = isMining ? startInterval(miningTickMs, () => this.#tryNonces()) : null
    this.#update()
  }

  /** Splits the reachable nodes in half, with this peer on the first side. */
  partition(): void {
    const { nodes, self } = this.cluster
    const reachable = nodes.filter(({ isReachable }) => isReachable)
    const ids = reachable.toSorted((a, b) => Number(b.peer === self) - Number(a.peer === self)).map(({ id }) => id)
    const half = Math.floor(ids.length / 2)
    if (half > 0) this.cluster.injectFault({ type: 'partition', groups: [ids.slice(0, half), ids.slice(half)] })
  }

  heal(): void {
    this.cluster.injectFault({ type: 'heal' })
  }

  protected isShownBlock({ type }: Message<ProofOfWork>): boolean {
    return type === 'blocks'
  }

  get #groups(): readonly (readonly PeerId[])[] | undefined {
    return this.cluster.networkFaults.find(fault => fault.type === 'partition')?.groups
  }

  #nextHeader(): BlockHeader | null {
    const { node, cluster } = this
    if (node === undefined) return null
    const nowSeconds = secondsAt(cluster.nowMs, minerOptions.blockIntervalMs)
    return nextBlock(node, { finder: cluster.ownNode!, nowSeconds }, parameters).header
  }

  #tryNonces(): void {
    const header = this.#nextHeader()
    if (header === null) return
    const minerCount = Math.max(1, [...this.statuses.values()].filter(({ isMining }) => isMining).length)
    const count = Math.ceil((workOf(header) * miningTickMs) / meanBlockTimeMs / minerCount)
    const found = findNonce(header, { first: this.#nextNonce, count })
    this.#nextNonce += count
    if (found !== null) {
      void this.cluster.request(this.cluster.ownNode!, { type: 'submitNonce', time: found.time, nonce: found.nonce })
      return
    }
    const nonce = this.#nextNonce - 1
    this.attempt = { nonce, hash: hashOfHeader({ ...header, nonce }), minedHeight: null }
    this.options.onChange()
  }

  #observe(event: TraceEvent<ProofOfWork>): void {
    // A node neither saves nor emits anything when it hears of a payment.
    if (this.pendingPaymentCount !== this.#reportedPaymentCount) this.options.onChange()
    this.#reportedPaymentCount = this.pendingPaymentCount
    if (event.type !== 'step' || !this.isVisibleStep(event)) return
    const events = event.effects.flatMap(effect => (effect.type === 'emit' ? [effect.event] : []))
    const hasMined = events.some(({ type }) => type === 'foundBlock')
    if (hasMined || (event.input.type === 'message' && event.input.message.type === 'blocks')) {
      this.#nextNonce = 0
      this.#reorganization &&= { ...this.#reorganization, isNews: false }
    }
    if (hasMined) {
      const { blocks, tip } = this.node!.blockchain
      const { block, height } = blocks.get(tip)!
      this.attempt = { nonce: block.header.nonce, hash: tip, minedHeight: height }
    }
    const reorganized = events.find(emitted => emitted.type === 'reorganised')
    if (reorganized !== undefined) this.#reorganization = { abandonedBlocks: reorganized.undoneBlocks, isNews: true }
    this.#update()
  }

  #update(): void {
    const { self, ownNode } = this.cluster
    const [groups, status] = [this.#groups, this.status]
    if (!deepEqual(status, this.#statuses.get(self))) this.#statuses.publish(status)
    // A node that arrives during a partition would be isolated, so it picks a side.
    if (groups !== undefined && ownNode !== null && !groups.flat().includes(ownNode))
      this.cluster.injectFault({ type: 'partition', groups: [[...(groups[0] ?? []), ownNode], ...groups.slice(1)] })
  }
}

const summaryOf = (hash: string, { block, height }: StoredBlock): BlockSummary => ({
  hash,
  parent: block.header.previousHash,
  number: height,
  producer: block.coinbase.owner,
  paymentCount: block.payments.length,
})
