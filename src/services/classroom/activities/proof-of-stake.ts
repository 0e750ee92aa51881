// Proof of stake in a class. A few students found the chain, and the others become validators by staking their first coins.

import type { ModelOptions } from '../../activities/activity-model.ts'
import type { ChainOptions } from '../../activities/chains/chain-model.ts'
import type { StakeReport } from '../../activities/chains/stake-report.ts'
import type { Consensus } from '../../activities/proof-of-stake/consensus.ts'
import { ProofOfStakeSession } from '../../activities/proof-of-stake/session.ts'
import type { Scene } from '../../activities/scene.ts'
import { groupChainOptions } from './chain-options.ts'
import { fromFirstSide } from './class-directory.ts'
import type { ClassHost } from './class-host.ts'

export class ClassProofOfStakeSession extends ProofOfStakeSession {
  static readonly loadReportSchema = async () => (await import('../../activities/chains/stake-report.ts')).stakeReport

  declare protected readonly host: ClassHost

  protected override chainOptionsFor(options: ModelOptions): Promise<ChainOptions> {
    return groupChainOptions(options, this.host.members)
  }

  protected override adapt(scene: Scene<StakeReport>): Scene<StakeReport> {
    return fromFirstSide(scene, this.host.lesson)
  }

  protected override captionOf(consensus: Consensus | null, scene: Scene<StakeReport>): string {
    return consensus === null ? scene.t('Starting the chain…') : super.captionOf(consensus, scene)
  }
}
