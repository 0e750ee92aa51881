// The session of the proof-of-stake activity, whose snapshots show the validators' vote on each slot.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Outcome } from '../../../engine/core/request-outcome.ts'
import { msg, type Text } from '../../../engine/core/text.ts'
import type { RunSettings } from '../../cluster/options.ts'
import type { ChainOptions } from '../chains/chain-model.ts'
import { ChainSession } from '../chains/session.ts'
import type { Slashing, StakeReport, Voter } from '../chains/stake-report.ts'
import type { ValidatorModel } from '../chains/validator-model.ts'
import { stakeOf } from '../chains/voter-stakes.ts'
import { ActionError, type EventsOf } from '../definition.ts'
import type { Scene } from '../scene.ts'
import type { ActionHandlers, Roles } from '../session.ts'
import { stakeCaption } from './captions.ts'
import { type Consensus, consensusOf } from './consensus.ts'
import { proofOfStakeActivity } from './definition.ts'
import { ChainHistory } from './history.ts'

type Definition = typeof proofOfStakeActivity

export class ProofOfStakeSession extends ChainSession<Definition, ValidatorModel, StakeReport, Consensus | null> {
  readonly definition = proofOfStakeActivity
  readonly history = new ChainHistory()
  protected readonly actions: ActionHandlers<Definition, ValidatorModel> = {
    stake: (model, { amount }) => this.#stake(model, amount),
    unstake: model => this.#unstake(model),
    equivocate: model => this.#equivocate(model),
    ...this.chainActions,
  }

  #chainId = ''
  /** The IDs of the absent validators, as last announced. */
  #absence = ''
  /** The slot in which finality stalled, until it has resumed. */
  #stalledSlot: number | null = null
  /** The same turnout can recur within a slot, so these events are told apart by a number. */
  #changeCount = 0

  /** Roles need a picture of the chain. */
  override get isReady(): boolean {
    return super.isReady && [...this.models.values()].some(({ report }) => report.chain !== null)
  }

  protected async openChain(options: ChainOptions): Promise<ValidatorModel> {
    const { ValidatorModel } = await import('../chains/validator-model.ts')
    options.signal.throwIfAborted()
    return await ValidatorModel.open(options, () => this.#genesis(options.room.self))
  }

  protected override actorFor(action: keyof Definition['actions']): ValidatorModel {
    const isAble = (model: ValidatorModel) => {
      if (action === 'stake') return model.account?.status === 'unstaked' && !model.isChangingStake
      return (action === 'unstake' || action === 'equivocate') && model.mayLeave
    }
    return [...this.models.values()].find(isAble) ?? this.actor
  }

  protected override rolesIn(consensus: Consensus | null): Partial<Roles<Definition>> {
    if (consensus === null) return {}
    const { voters, absent, nextProposer } = consensus
    const ranking = peersOf(voters.toSorted((left, right) => right.stake - left.stake))
    return {
      proposer: nextProposer === null ? [] : [nextProposer],
      largest: ranking.slice(0, 1),
      smallest: ranking.slice(-1),
      validators: peersOf(voters),
      absent: peersOf(absent),
    }
  }

  protected advance(scene: Scene<StakeReport>): Consensus | null {
    const consensus = consensusOf(scene)
    if (consensus !== null && !isAnyoneMoving(scene)) this.history.follow(consensus)
    return consensus
  }

  protected captionOf(consensus: Consensus | null, scene: Scene<StakeReport>): string {
    return consensus === null ? scene.t('Joining the chain…') : stakeCaption(consensus, this.history, scene)
  }

  protected override announceNews(consensus: Consensus | null, scene: Scene<StakeReport>): void {
    if (consensus === null) return
    const { id, finalizedSlot, slashings } = consensus
    if (finalizedSlot > 0 && this.history.isNews(finalizedSlot))
      this.announce('finalization', `${id} ${finalizedSlot}`, { slot: finalizedSlot })
    for (const slashing of slashings.filter(({ slot }) => this.history.isNews(slot)))
      this.announce('slashing', `${id} ${slashing.peer}`, this.#describe(slashing))
    if (!isAnyoneMoving(scene)) this.#announceTurnout(consensus)
  }

  #announceTurnout({ id, slot, finalizedSlot, voters, absent, isStalled }: Consensus): void {
    if (id !== this.#chainId) {
      this.#chainId = id
      this.#absence = ''
      this.#stalledSlot = null
    }
    const key = `${this.#changeCount++}`
    const percent = Math.round(100 * (1 - stakeOf(absent) / (stakeOf(voters) || 1)))
    const absence = peersOf(absent).join()
    if (absence !== this.#absence)
      this.announce('turnout', key, { percent, absent: absent.map(({ peer }) => this.nameOf(peer)), isStalled })
    this.#absence = absence
    if (isStalled && this.#stalledSlot === null) {
      this.#stalledSlot = slot
      this.announce('stall', key, { slot, percent })
    } else if (!isStalled && this.#stalledSlot !== null && finalizedSlot >= this.#stalledSlot) {
      this.#stalledSlot = null
      this.announce('recovery', key, { slot: finalizedSlot })
    }
  }

  /** Nodes are numbered in the order of the participants, so naming those gives each peer its own stake. */
  #genesis(self: PeerId): RunSettings {
    const { stakes, pace, leak } = this.settings
    const config = JSON.stringify({ stakes, pace, leak })
    if (stakes.length === 0) return { config }
    const members = this.host.directory(this.t)?.members ?? []
    const founders = members.flatMap(({ id, isOnline }, index) =>
      isOnline || id === self ? { id, stake: stakes[index] ?? 0 } : [],
    )
    return {
      participants: founders.map(({ id }) => id),
      config: JSON.stringify({ stakes: founders.slice(0, stakes.length).map(({ stake }) => stake), pace, leak }),
    }
  }

  async #stake(model: ValidatorModel, amount: number) {
    const name = this.nameOf(model.cluster.self)
    const isStaked = model.account?.status !== 'unstaked'
    const obstacle = obstacleFor(model, name) ?? (isStaked ? msg('{name} already has a stake.', { name }) : null)
    if (obstacle !== null) throw new ActionError(obstacle)
    if (amount > model.balance)
      throw new ActionError(
        msg('{name} has only {balance, plural, one {# coin} other {# coins}} to stake.', {
          name,
          balance: model.balance,
        }),
      )
    checkOutcome(await model.stake(amount), name)
    return { validator: name, stake: amount }
  }

  async #unstake(model: ValidatorModel) {
    const name = this.nameOf(model.cluster.self)
    checkMayLeave(model, name)
    const stake = model.account?.stake ?? 0
    checkOutcome(await model.unstake(), name)
    return { validator: name, stake }
  }

  async #equivocate(model: ValidatorModel) {
    const { self, manifest } = model.cluster
    const name = this.nameOf(self)
    checkMayLeave(model, name)
    if (!model.mayEquivocate) throw new ActionError(msg('No other peer would see {name} vote twice.', { name }))
    model.equivocate()
    const slashing = () => this.snapshot?.picture?.slashings.find(({ peer }) => peer === self)
    const hasStopped = () => ![...this.models.values()].includes(model) || model.cluster.manifest.id !== manifest.id
    await this.waitFor(() => slashing() !== undefined || hasStopped())
    const result = slashing()
    if (result === undefined) throw new ActionError(msg('{name} stopped before a block could slash it.', { name }))
    return this.#describe(result)
  }

  #describe({ peer, slot, stake, penalty }: Slashing): EventsOf<Definition>['slashing'] {
    return { validator: this.nameOf(peer), slot, stake, penalty }
  }
}

const peersOf = (voters: readonly Voter[]) => voters.map(({ peer }) => peer)

/** A validator that is moving to another tab is back within a slot, so that is no outage. */
const isAnyoneMoving = ({ peers }: Scene<unknown>): boolean => peers.members.some(({ isMoving }) => isMoving)

/** Why the peer can do nothing with its stake at the moment. */
function obstacleFor(model: ValidatorModel, name: string): Text | null {
  const status = model.account?.status
  if (status === undefined) return msg('{name} has not joined the chain yet.', { name })
  if (status === 'caught' || status === 'slashed' || model.isEquivocating)
    return msg('{name} has already voted twice, and can no longer validate on this chain.', { name })
  if (model.isChangingStake) return msg('{name}’s previous request is still waiting for a block.', { name })
  return model.isHalted ? msg('{name} can reach too few validators to get a new block.', { name }) : null
}

function checkMayLeave(model: ValidatorModel, name: string): void {
  const obstacle = obstacleFor(model, name)
  if (obstacle !== null) throw new ActionError(obstacle)
  if (model.account?.status !== 'active') throw new ActionError(msg('{name} is not an active validator.', { name }))
  if (!model.mayLeave) throw new ActionError(msg('{name} is the last validator, so the chain needs it.', { name }))
}

function checkOutcome(outcome: Outcome | null, name: string): void {
  if (outcome?.type === 'refused')
    throw new ActionError(msg('{name}’s request was rejected: {reason}.', { name, reason: outcome.reason }))
  if (outcome?.type === 'unknown')
    throw new ActionError(msg('{name}’s request has timed out, but it may still go through.', { name }))
}
