// The session of the proof-of-work activity, whose snapshots show the tree of blocks.

import type { ChainOptions } from '../chains/chain-model.ts'
import type { MinerModel, MinerReport } from '../chains/miner-model.ts'
import { ChainSession } from '../chains/session.ts'
import type { Scene } from '../scene.ts'
import type { ActionHandlers } from '../session.ts'
import { type BlockTree, blockTreeOf } from './block-tree.ts'
import { captionOf } from './captions.ts'
import { proofOfWorkActivity } from './definition.ts'

type Definition = typeof proofOfWorkActivity

export class ProofOfWorkSession extends ChainSession<Definition, MinerModel, MinerReport, BlockTree | null> {
  readonly definition = proofOfWorkActivity
  protected readonly actions: ActionHandlers<Definition, MinerModel> = {
    mine: model => model.mineBlock(),
    setMining: (model, { isMining }) => model.setMining(isMining),
    ...this.chainActions,
  }

  protected async openChain(options: ChainOptions): Promise<MinerModel> {
    const { MinerModel } = await import('../chains/miner-model.ts')
    options.signal.throwIfAborted()
    return await MinerModel.open(options)
  }

  protected override hasStarted({ blocks }: MinerReport): boolean {
    return blocks.length > 0
  }

  protected advance(scene: Scene<MinerReport>): BlockTree | null {
    return blockTreeOf(scene)
  }

  protected captionOf(tree: BlockTree | null, scene: Scene<MinerReport>): string {
    return tree === null ? scene.t('Joining the chain…') : captionOf(tree, scene)
  }

  protected override announceNews(tree: BlockTree | null, { peers }: Scene<MinerReport>): void {
    if (tree === null) return
    const { newBlock, reorganization, isForked } = tree
    if (newBlock !== null) {
      const { height, hash, miner } = newBlock
      this.announce('block', hash, { height, hash, miner: peers.nameOf(miner) })
    }
    // While the tree is forked, more peers are about to switch.
    if (reorganization !== null && !isForked)
      this.announce('reorganization', reorganization.abandonedTip, {
        peers: reorganization.peers.map(id => peers.nameOf(id)),
        abandonedBlocks: reorganization.blocks,
      })
  }
}
