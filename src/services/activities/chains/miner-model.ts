// One peer of a proof-of-work chain runs a full node, and a deliberately slow miner that only works on request.

import { blockHash } from '../../../algorithms/blockchain/block-hash.ts'
import { type BlockHeader, blockHeader, hashOfHeader } from '../../../algorithms/blockchain/block-header.ts'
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

/** The peers that keep mining split a fixed hash rate, which finds a block this often on average. */
const blockTimeMs = 3000
const miningTickMs = 250
const reportedBlocksMax = 8

/** A report names peers instead of nodes. Null stands for an owner that is no peer's node. */
const owner = nullable(peer)
const payments = record({ count: uint, first: nullable(record({ payer: owner, payee: owner, amount })) })
const reportedBlock = record({
  hash: blockHash,
  header: blockHeader,
  height: uint,
  miner: owner,
  reward: amount,
  payments,
})
const reorganization = record({
  /** The tip that the peer gave up. */
  abandonedTip: blockHash,
  blocks: uint,
  /** The height of the tip that it switched to. */
  height: uint,
  /** How far its own balance fell. */
  lostCoins: amount,
  unconfirmedPayments: uint,
  droppedPayments: uint,
})

export const minerReport = record({
  runId: runIdSchema,
  /** The end of its chain, starting with the tip. */
  blocks: list(reportedBlock, reportedBlocksMax),
  /** The peer that sent it its tip. Null if it mined that block itself, or if their link has been cut since. */
  sender: owner,
  /** The blocks that `reorganization` undid, or else the recent ones that it stores but does not follow. */
  abandoned: list(reportedBlock, reportedBlocksMax),
  /** The expected number of hashes behind its chain. */
  work: uint,
  mempool: payments,
  balance: amount,
  isMining: bool,
  /** Null unless the network is partitioned. */
  side: nullable(intBetween(0, 1)),
  /** Its latest switch of branches, until the visitor moves on by mining a block or partitioning the network. */
  reorganization: nullable(reorganization),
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

interface MinerSetup {
  /** The number of zero bits that a hash must start with. */
  readonly difficulty: number
  readonly blocks: number
}

export class MinerModel extends ChainModel<ProofOfWork, ProofOfWorkNode, MinerReport> {
  readonly reportSchema = minerReport
  readonly wallet = wallet
  readonly instance: string
  /** The last nonce that this peer tried. */
  attempt: MiningAttempt | null = null
  /** Whether each peer keeps mining. */
  readonly #miners
  #reorganization: MinerReport['reorganization'] = null
  #stopMiner: (() => void) | null = null
  #wantsToMine = false
  #isPaused = false
  #nextNonce = 0
  #latestMined: ReportedBlock | null = null
  #sender: MinerReport['sender'] = null
  /** The node before the current step. */
  #earlier: FullNode | undefined

  /** A chain with an author's setup has a name of its own, so that it never merges with another. */
  static async open(options: ChainOptions, setup?: MinerSetup): Promise<MinerModel> {
    const protocol = proofOfWork({ ...minerOptions, ...(setup && { initialWork: 2 ** setup.difficulty }) })
    const instance = setup ? `${protocol.name} ${setup.difficulty} ${setup.blocks}` : protocol.name
    return new MinerModel(await openChainCluster(protocol, options, { name: `widget ${instance}` }), options, instance)
  }

  private constructor(cluster: RoomCluster<ProofOfWork, ProofOfWorkNode>, options: ChainOptions, instance: string) {
    super(cluster, options)
    this.instance = instance
    this.#miners = options.room.records(`${instance} miner`, bool)
    options.signal.addEventListener('abort', () => this.#stopMiner?.())
    const rememberNode = () => {
      this.#earlier ??= this.node && { ...this.node }
    }
    rememberNode()
    cluster.on('change', rememberNode)
    cluster.watch(event => {
      if (event.type === 'step') this.#observe(event)
    })
    cluster.on('run', () => {
      this.attempt = this.#reorganization = this.#sender = null
      this.#earlier = undefined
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
      sender: this.#sender,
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

  /** Searches at full speed until it finds one block, which takes a few milliseconds. Null if the node is not running. */
  async mineBlock(): Promise<ReportedBlock | null> {
    const { ownNode } = this.cluster
    const outcome = ownNode === null ? null : await this.cluster.request(ownNode, { type: 'mine' })
    if (outcome === null || outcome.type === 'refused' || outcome.type === 'unknown') return null
    return this.#latestMined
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

  get #otherMinerCount(): number {
    return this.cluster.otherParticipants.filter(other => this.#miners.get(other)).length
  }

  #followPartition(): void {
    if (this.#side !== null) this.#reorganization = null
    if (this.#sender !== null && this.options.faults?.active.isCut(this.cluster.self, this.#sender)) this.#sender = null
    this.options.onChange()
  }

  #recentBlocks(): Pick<MinerReport, 'blocks' | 'abandoned' | 'work'> {
    const chain = this.node?.blockchain
    if (chain === undefined) return { blocks: [], abandoned: [], work: 0 }
    const summarize = ([hash, { block, height }]: readonly [string, StoredBlock]): ReportedBlock => ({
      hash,
      header: block.header,
      height,
      miner: this.peerOf(block.coinbase.owner) ?? null,
      reward: block.coinbase.amount,
      payments: this.#summarize(block.payments),
    })
    const blocks: ReportedBlock[] = []
    for (const entry of branchFrom(chain, chain.tip)) if (blocks.push(summarize(entry)) === reportedBlocksMax) break
    const undone = this.#reorganization
    const abandoned = undone
      ? [...branchFrom(chain, undone.abandonedTip)].slice(0, Math.min(undone.blocks, reportedBlocksMax)).reverse()
      : [...chain.blocks]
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
    const { parameters } = cluster.protocol.options as ChainSetup
    return nextBlock(node, { finder: cluster.ownNode!, nowSeconds }, parameters).header
  }

  #tryNonces(): void {
    const header = this.#nextHeader()
    if (header === null) return
    const minerCount = 1 + this.#otherMinerCount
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
    const earlier = this.#earlier ?? node
    this.#earlier = node && { ...node }
    if (node === undefined || earlier === undefined) return
    // A node neither saves nor emits anything when it hears of a payment.
    if (node.mempool.length === earlier.mempool.length && !this.isVisibleStep(step)) return
    const { input, effects } = step
    const events = effects.flatMap(effect => (effect.type === 'emit' ? [effect.event] : []))
    const { blocks, tip } = node.blockchain
    const { block, height } = blocks.get(tip)!
    const hasMined = events.some(({ type }) => type === 'foundBlock')
    if (hasMined) {
      this.attempt = { nonce: block.header.nonce, hash: tip, minedHeight: height }
      this.#latestMined = this.#recentBlocks().blocks[0] ?? null
    }
    if (tip !== earlier.blockchain.tip) {
      this.#nextNonce = 0
      this.#sender = input.type === 'message' ? (this.peerOf(input.from) ?? null) : null
    }
    // Continuous mining would replace a reorganization before anyone could read about it.
    const isNewBlock = hasMined || (input.type === 'message' && input.message.type === 'blocks')
    if (isNewBlock && !this.isMining && this.#otherMinerCount === 0) this.#reorganization = null
    const reorganized = events.find(event => event.type === 'reorganised')
    if (reorganized !== undefined) {
      const waited = new Set(earlier.mempool.map(paymentId))
      this.#reorganization = {
        abandonedTip: earlier.blockchain.tip,
        blocks: reorganized.undoneBlocks,
        height,
        lostCoins: Math.max(0, this.balanceIn(earlier) - this.balance),
        unconfirmedPayments: node.mempool.filter(payment => !waited.has(paymentId(payment))).length,
        droppedPayments: events.filter(({ type }) => type === 'paymentUndone').length,
      }
    }
    this.options.onChange()
  }
}
