// One peer of a proof-of-work chain runs a full node, and a deliberately slow miner that only works on request.

import { blockHash } from '../../../algorithms/blockchain/block-hash.ts'
import { type BlockHeader, hashOfHeader } from '../../../algorithms/blockchain/block-header.ts'
import { targetOf } from '../../../algorithms/blockchain/difficulty.ts'
import { findNonce } from '../../../algorithms/blockchain/nonce-search.ts'
import { amount, type Payment, paymentId } from '../../../algorithms/blockchain/transaction.ts'
import { bool, type Infer, intBetween, list, nullable, peer, record, uint } from '../../../engine/core/schema.ts'
import { startInterval } from '../../../network/base/async/unthrottled-timers.ts'
import { branchFrom } from '../../../protocols/proof-of-work/blockchain.ts'
import type { ChainSetup } from '../../../protocols/proof-of-work/downloads.ts'
import type { FullNode } from '../../../protocols/proof-of-work/full-node.ts'
import { nextBlock, workOf } from '../../../protocols/proof-of-work/mining.ts'
import { type ProofOfWorkNode, proofOfWork } from '../../../protocols/proof-of-work/protocol.ts'
import { secondsAt } from '../../../protocols/proof-of-work/scaled-time.ts'
import type { ProofOfWork, StoredBlock } from '../../../protocols/proof-of-work/schemas.ts'
import { wallet } from '../../../protocols/proof-of-work/wallet.ts'
import type { RoomCluster } from '../../cluster/cluster.ts'
import { runIdSchema } from '../../cluster/manifest.ts'
import { minerOptions } from '../../node/protocol-options.ts'
import { ChainModel, type ChainOptions, openChainCluster, type Step } from './chain-model.ts'

const protocol = proofOfWork(minerOptions)
const { parameters } = protocol.options as ChainSetup

/** The peers that keep mining split a fixed hash rate, which finds a block this often on average. */
const blockTimeMs = 3000
const miningTickMs = 250
const reportedBlocksMax = 8

/** A report names peers instead of nodes. Null stands for an owner that is no peer's node. */
const owner = nullable(peer)
const payments = record({ count: uint, first: nullable(record({ payer: owner, payee: owner, amount })) })
const reportedBlock = record({ hash: blockHash, parent: blockHash, height: uint, miner: owner, payments })

export const minerReport = record({
  runId: runIdSchema,
  /** The end of its chain, starting with the tip. */
  blocks: list(reportedBlock, reportedBlocksMax),
  /** The recent blocks that it stores but does not follow. */
  abandoned: list(reportedBlock, reportedBlocksMax),
  /** The expected number of hashes behind its chain. */
  work: uint,
  mempool: payments,
  balance: amount,
  isMining: bool,
  /** Null unless the network is partitioned. */
  side: nullable(intBetween(0, 1)),
  /** What its latest switch of branches undid, until it learns of a block that was mined afterward. */
  reorganization: nullable(record({ blocks: uint, unconfirmedPayments: uint, droppedPayments: uint })),
})
export type MinerReport = Infer<typeof minerReport>
export type ReportedBlock = Infer<typeof reportedBlock>
export type ReportedPayments = Infer<typeof payments>

export interface MiningAttempt {
  readonly nonce: number
  readonly hash: string
  /** The height of the block, if the hash met the target. */
  readonly minedHeight: number | null
}

export class MinerModel extends ChainModel<ProofOfWork, ProofOfWorkNode, MinerReport> {
  readonly reportSchema = minerReport
  readonly wallet = wallet
  /** The last nonce that this peer tried. */
  attempt: MiningAttempt | null = null
  /** Whether each peer keeps mining. */
  readonly #miners
  #reorganization: MinerReport['reorganization'] = null
  #stopMiner: (() => void) | null = null
  #wantsToMine = false
  #isPaused = false
  #nextNonce = 0
  /** The mempool before the current step. */
  #mempool: readonly Payment[] = []

  static async open(options: ChainOptions): Promise<MinerModel> {
    return new MinerModel(await openChainCluster(protocol, options), options)
  }

  private constructor(cluster: RoomCluster<ProofOfWork, ProofOfWorkNode>, options: ChainOptions) {
    super(cluster, options)
    this.#miners = options.room.records('proof-of-work miner', bool)
    options.signal.addEventListener('abort', () => this.#stopMiner?.())
    cluster.watch(event => {
      if (event.type === 'step') this.#observe(event)
    })
    cluster.on('run', () => {
      this.attempt = this.#reorganization = null
      this.setMining(false)
    })
    const stopFollowing = options.faults?.subscribe(() => this.#followPartition())
    options.signal.addEventListener('abort', () => stopFollowing?.())
    this.setMining(false)
  }

  override get node(): FullNode | undefined {
    return super.node as FullNode | undefined // This run has no light clients.
  }

  get report(): MinerReport {
    const { node, cluster } = this
    const side = this.#side
    return {
      runId: cluster.manifest.id,
      ...this.#recentBlocks(),
      mempool: this.#summarize(node?.mempool ?? []),
      balance: this.balance,
      isMining: this.isMining,
      side: side === null ? null : Math.min(side, 1),
      reorganization: this.#reorganization,
    }
  }

  get isMining(): boolean {
    return this.#stopMiner !== null
  }

  /** The largest valid hash for the next block, in hexadecimal. */
  get target(): string | null {
    const header = this.#nextHeader()
    return header === null ? null : targetOf(header.bits)!.toString(16).padStart(64, '0')
  }

  /** Searches at full speed until it finds one block, which takes a few milliseconds. */
  async mineBlock(): Promise<void> {
    const { ownNode } = this.cluster
    if (ownNode !== null) await this.cluster.request(ownNode, { type: 'mine' })
  }

  setMining(wantsToMine: boolean): void {
    this.#wantsToMine = wantsToMine
    this.#stopMiner?.()
    this.#stopMiner = wantsToMine && !this.#isPaused ? startInterval(miningTickMs, () => this.#tryNonces()) : null
    this.#miners.publish(this.isMining)
    this.options.onChange()
  }

  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused
    if (this.#wantsToMine) this.setMining(true)
  }

  get #side(): number | null {
    return this.options.faults?.active.sideOf(this.cluster.self) ?? null
  }

  #followPartition(): void {
    if (this.#side !== null) this.#reorganization = null
    this.options.onChange()
  }

  #recentBlocks(): Pick<MinerReport, 'blocks' | 'abandoned' | 'work'> {
    const chain = this.node?.blockchain
    if (chain === undefined) return { blocks: [], abandoned: [], work: 0 }
    const summarize = ([hash, { block, height }]: readonly [string, StoredBlock]): ReportedBlock => ({
      hash,
      parent: block.header.previousHash,
      height,
      miner: this.peerOf(block.coinbase.owner) ?? null,
      payments: this.#summarize(block.payments),
    })
    const blocks: ReportedBlock[] = []
    for (const entry of branchFrom(chain, chain.tip)) if (blocks.push(summarize(entry)) === reportedBlocksMax) break
    const abandoned = [...chain.blocks]
      .filter(([hash, { height }]) => height > blocks.at(-1)!.height && !blocks.some(block => block.hash === hash))
      .slice(-reportedBlocksMax)
    return { blocks, abandoned: abandoned.map(summarize), work: chain.blocks.get(chain.tip)!.chainWork }
  }

  #summarize(all: readonly Payment[]): ReportedPayments {
    const output = all[0]?.outputs[0]
    if (output === undefined) return { count: all.length, first: null }
    const [payer = null, payee = null] = [this.peerOf(all[0]!.payer), this.peerOf(output.owner)]
    return { count: all.length, first: { payer, payee, amount: output.amount } }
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
    const minerCount = 1 + this.cluster.otherParticipants.filter(other => this.#miners.get(other)).length
    const count = Math.ceil((workOf(header) * miningTickMs) / blockTimeMs / minerCount)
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

  #observe(step: Step<ProofOfWork>): void {
    const { node } = this
    const earlier = this.#mempool
    this.#mempool = node?.mempool ?? []
    // A node neither saves nor emits anything when it hears of a payment.
    if (node === undefined || (this.#mempool.length === earlier.length && !this.isVisibleStep(step))) return
    const events = step.effects.flatMap(effect => (effect.type === 'emit' ? [effect.event] : []))
    const hasMined = events.some(({ type }) => type === 'foundBlock')
    if (hasMined || (step.input.type === 'message' && step.input.message.type === 'blocks')) {
      this.#nextNonce = 0
      this.#reorganization = null
    }
    if (hasMined) {
      const { blocks, tip } = node.blockchain
      const { block, height } = blocks.get(tip)!
      this.attempt = { nonce: block.header.nonce, hash: tip, minedHeight: height }
    }
    const reorganized = events.find(event => event.type === 'reorganised')
    if (reorganized !== undefined) {
      const waited = new Set(earlier.map(paymentId))
      this.#reorganization = {
        blocks: reorganized.undoneBlocks,
        unconfirmedPayments: node.mempool.filter(payment => !waited.has(paymentId(payment))).length,
        droppedPayments: events.filter(({ type }) => type === 'paymentUndone').length,
      }
    }
    this.options.onChange()
  }
}
