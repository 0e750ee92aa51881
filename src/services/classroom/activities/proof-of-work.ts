// Proof of work in a class, where the instructor partitions the network and the students predict how the fork ends.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { ModelOptions } from '../../activities/activity-model.ts'
import type { ChainOptions } from '../../activities/chains/chain-model.ts'
import type { MinerReport } from '../../activities/chains/miner-model.ts'
import type { BlockTree } from '../../activities/proof-of-work/block-tree.ts'
import { ProofOfWorkSession } from '../../activities/proof-of-work/session.ts'
import type { Scene } from '../../activities/scene.ts'
import { sideIndexOf } from '../lesson.ts'
import { groupChainOptions } from './chain-options.ts'
import type { ClassHost } from './class-host.ts'

/** A class never stops mining, so the projector moves on from a reorganization by itself, after about a minute. */
const reorganizationBlocks = 20

export class ClassProofOfWorkSession extends ProofOfWorkSession {
  static readonly loadReportSchema = async () => (await import('../../activities/chains/miner-model.ts')).minerReport

  declare protected readonly host: ClassHost

  protected override chainOptionsFor(options: ModelOptions): Promise<ChainOptions> {
    return groupChainOptions(options, this.host.members)
  }

  /** The nodes do not know about the partition. To them, half of the class has left. */
  protected override adapt(scene: Scene<MinerReport>): Scene<MinerReport> {
    const { lesson } = this.host
    const sideOf = (id: PeerId) => (lesson.sides.length > 0 ? sideIndexOf(lesson, id) : null)
    const adapted = (id: PeerId, report: MinerReport): MinerReport => {
      const { blocks, reorganization } = report
      const age = (blocks[0]?.height ?? 0) - (reorganization?.height ?? 0)
      return { ...report, side: sideOf(id), reorganization: age < reorganizationBlocks ? reorganization : null }
    }
    return { ...scene, reports: new Map([...scene.reports].map(([id, report]) => [id, adapted(id, report)])) }
  }

  protected override captionOf(tree: BlockTree | null, scene: Scene<MinerReport>): string {
    if (tree === null) return scene.t('Starting the chain…')
    // The usual caption says how the fork will end.
    if (this.host.lesson.sides.length === 0) return super.captionOf(tree, scene)
    return scene.t('The two sides cannot hear each other, so each one extends its own branch.')
  }
}
