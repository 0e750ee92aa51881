// The session of the proof-of-work activity, whose snapshots show the tree of blocks.

import type { PeerId } from '../../../engine/core/ids.ts'
import { msg } from '../../../engine/core/text.ts'
import { sleep } from '../../../network/base/async/sleep.ts'
import type { ChainOptions } from '../chains/chain-model.ts'
import type { MinerModel, MinerReport, ReportedBlock } from '../chains/miner-model.ts'
import { ChainSession } from '../chains/session.ts'
import { ActionError, type EventsOf } from '../definition.ts'
import { stepDurationMs } from '../replay.ts'
import type { Scene } from '../scene.ts'
import type { ActionHandlers, Roles } from '../session.ts'
import { attemptsFor, type BlockTree, blockTreeOf } from './block-tree.ts'
import { captionOf } from './captions.ts'
import { proofOfWorkActivity } from './definition.ts'

type Definition = typeof proofOfWorkActivity
type BlockDetail = EventsOf<Definition>['block']

export class ProofOfWorkSession extends ChainSession<Definition, MinerModel, MinerReport, BlockTree | null> {
  readonly definition = proofOfWorkActivity
  protected readonly actions: ActionHandlers<Definition, MinerModel> = {
    ...this.chainActions,
    mine: (model, { blocks }) => this.#mine(model, blocks),
    setMining: (model, { isMining }) => model.setMining(isMining),
    pay: async (model, parameters) => {
      const payment = await this.chainActions.pay(model, parameters)
      // Otherwise, a block that is mined next could miss the payment.
      await this.untilReached(model, ({ report }) => report.mempool.count >= model.report.mempool.count)
      return payment
    },
  }

  /** The author's blocks are mined before anything is drawn, so they are not news. */
  #startingBlocks: 'pending' | 'mining' | 'mined' = this.settings.blocks > 0 ? 'pending' : 'mined'

  /** Once a fault is removed, the peers have to catch up with each other before the next action. */
  override get isReady(): boolean {
    const works = new Map([...this.models].map(([peer, { report }]) => [peer, report.work]))
    const agree = [...works].every(([peer, work]) => this.reachableFrom(peer).every(other => works.get(other) === work))
    return this.#startingBlocks === 'mined' && super.isReady && agree
  }

  protected async openChain(options: ChainOptions): Promise<MinerModel> {
    const { MinerModel } = await import('../chains/miner-model.ts')
    options.signal.throwIfAborted()
    const { blocks, difficulty } = this.settings
    const { settings } = proofOfWorkActivity
    const isDefault = blocks === settings.blocks.default && difficulty === settings.difficulty.default
    return await MinerModel.open(options, isDefault ? undefined : { blocks, difficulty })
  }

  protected override hasStarted({ blocks }: MinerReport): boolean {
    return blocks.length > 0 && this.#startingBlocks === 'mined'
  }

  protected override rolesIn(tree: BlockTree | null): Partial<Roles<Definition>> {
    if (tree === null) return {}
    const { main, reports } = tree
    const peersWhere = (test: (report: MinerReport) => boolean) =>
      [...reports].flatMap(([id, report]) => (test(report) ? id : []))
    const highestBalance = Math.max(1, ...[...reports.values()].map(({ balance }) => balance))
    const miner = main.blocks[0]?.miner
    return {
      miner: miner ? [miner] : [],
      richest: peersWhere(({ balance }) => balance === highestBalance).slice(0, 1),
      ahead: peersWhere(({ work }) => work === main.work),
      behind: peersWhere(({ work }) => work < main.work),
    }
  }

  protected advance(scene: Scene<MinerReport>): BlockTree | null {
    if (this.#startingBlocks === 'pending' && super.isReady) {
      this.#startingBlocks = 'mining'
      void this.#mineStartingBlocks()
    }
    return this.#startingBlocks === 'mined' ? blockTreeOf(scene) : null
  }

  protected captionOf(tree: BlockTree | null, scene: Scene<MinerReport>): string {
    return tree === null ? scene.t('Joining the chain…') : captionOf(tree, scene)
  }

  protected override announceNews(tree: BlockTree | null, { peers }: Scene<MinerReport>): void {
    if (tree === null) return
    const { newBlock, reorganization, isForked } = tree
    if (newBlock !== null) this.announce('block', newBlock.hash, this.#detailOf(newBlock, newBlock.miner))
    // While the tree is forked, more peers are about to switch.
    if (reorganization !== null && !isForked)
      this.announce('reorganization', reorganization.abandonedTip, {
        peers: reorganization.peers.map(id => peers.nameOf(id)),
        abandonedBlocks: reorganization.blocks,
        undonePayments: reorganization.unconfirmedPayments + reorganization.droppedPayments,
      })
  }

  #detailOf(block: ReportedBlock, miner: PeerId): BlockDetail {
    const { height, hash, payments } = block
    return { height, hash, miner: this.nameOf(miner), attempts: attemptsFor(block), payments: payments.count }
  }

  async #mine(model: MinerModel, count: number): Promise<BlockDetail> {
    const { self } = model.cluster
    const block = await model.mineBlock()
    if (block === null) throw new ActionError(msg('{name} is not running.', { name: this.nameOf(self) }))
    if (count > 1) {
      await sleep(stepDurationMs, this.signal) // Time to see the block travel.
      this.signal.throwIfAborted()
      return await this.#mine(model, count - 1)
    }
    const { work } = model.report
    await this.untilReached(model, ({ report }) => report.work >= work)
    return this.#detailOf(block, self)
  }

  /** Only the page that has created the chain mines them. Any other page downloads them. */
  async #mineStartingBlocks(): Promise<void> {
    const models = [...this.models.values()]
    const { manifest, hasResumed } = this.actor.cluster
    const isNewHere =
      !hasResumed && manifest.generation === 0 && models.some(({ cluster }) => cluster.self === manifest.author)
    try {
      for (let turn = 0; isNewHere && turn < this.settings.blocks; turn++) {
        const miner = models[turn % models.length]!
        await miner.mineBlock()
        const { work } = miner.report
        await this.untilReached(miner, ({ report }) => report.work >= work)
      }
    } catch (error) {
      if (!this.signal.aborted) console.warn(error)
    }
    this.#startingBlocks = 'mined'
    this.refresh()
  }
}
