// The session of the proof-of-stake activity, whose snapshots show the validators' vote on each slot.

import type { ChainOptions } from '../chains/chain-model.ts'
import { ChainSession } from '../chains/session.ts'
import type { StakeReport } from '../chains/stake-report.ts'
import type { ValidatorModel } from '../chains/validator-model.ts'
import type { Scene } from '../scene.ts'
import type { ActionHandlers } from '../session.ts'
import { stakeCaption } from './captions.ts'
import { type Consensus, consensusOf } from './consensus.ts'
import { proofOfStakeActivity } from './definition.ts'
import { ChainHistory } from './history.ts'

type Definition = typeof proofOfStakeActivity

export class ProofOfStakeSession extends ChainSession<Definition, ValidatorModel, StakeReport, Consensus | null> {
  readonly definition = proofOfStakeActivity
  readonly history = new ChainHistory()
  protected readonly actions: ActionHandlers<Definition, ValidatorModel> = {
    stake: (model, { amount }) => changeStake(model, () => model.stake(amount)),
    unstake(model) {
      if (!model.mayLeave) throw new Error('Only an active validator can unstake, and not if it is the last one.')
      return changeStake(model, () => model.unstake())
    },
    equivocate(model) {
      if (!model.mayEquivocate) throw new Error('A double vote takes an active validator, and another one to see it.')
      model.equivocate()
    },
    ...this.chainActions,
  }

  protected async openChain(options: ChainOptions): Promise<ValidatorModel> {
    const { ValidatorModel } = await import('../chains/validator-model.ts')
    options.signal.throwIfAborted()
    return await ValidatorModel.open(options)
  }

  protected advance(scene: Scene<StakeReport>): Consensus | null {
    const consensus = consensusOf(scene)
    // A validator that is moving to another tab is back within a slot, so that is no outage.
    const isMoving = scene.peers.members.some(member => member.isMoving)
    if (consensus !== null && !isMoving) this.history.follow(consensus)
    return consensus
  }

  protected captionOf(consensus: Consensus | null, scene: Scene<StakeReport>): string {
    return consensus === null ? scene.t('Joining the chain…') : stakeCaption(consensus, this.history, scene)
  }

  protected override announceNews(consensus: Consensus | null, { peers }: Scene<StakeReport>): void {
    if (consensus === null) return
    const { id, finalizedSlot, slashings } = consensus
    if (finalizedSlot > 0 && this.history.isNews(finalizedSlot))
      this.announce('finalization', `${id} ${finalizedSlot}`, { slot: finalizedSlot })
    for (const { peer, slot } of slashings)
      if (this.history.isNews(slot)) this.announce('slashing', `${id} ${peer}`, { validator: peers.nameOf(peer), slot })
  }
}

async function changeStake(model: ValidatorModel, request: () => Promise<void>): Promise<void> {
  if (model.isChangingStake) throw new Error('The peer’s previous request is still waiting for a block.')
  await request()
  if (model.refusal !== null) throw new Error(`The request was rejected: ${model.refusal.reason}.`)
}
