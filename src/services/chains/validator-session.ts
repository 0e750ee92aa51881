// One peer of a proof-of-stake chain runs a node, which can stake, unstake and equivocate. The genesis block gives
// coins and a stake to the first peers. A newcomer has to be paid before it can stake.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Message, Request } from '../../engine/core/protocol.ts'
import { branchTo } from '../../protocols/proof-of-stake/block-tree.ts'
import {
  activeStakes,
  type ConsensusParameters,
  enterSlot,
  proposerOf,
  sumOfStakes,
} from '../../protocols/proof-of-stake/chain-state.ts'
import { newestVote } from '../../protocols/proof-of-stake/fork-choice.ts'
import { stateOf } from '../../protocols/proof-of-stake/local-chain.ts'
import type { ProofOfStakeNode } from '../../protocols/proof-of-stake/node-state.ts'
import { proofOfStake } from '../../protocols/proof-of-stake/protocol.ts'
import type { ProofOfStake } from '../../protocols/proof-of-stake/schemas.ts'
import { wallet } from '../../protocols/proof-of-stake/wallet.ts'
import type { RoomCluster } from '../cluster/cluster.ts'
import { validatorOptions } from '../node/protocol-options.ts'
import { type BlockSummary, ChainSession, type ChainSessionOptions, openChainCluster } from './chain-session.ts'

const protocol = proofOfStake(validatorOptions)
const { parameters } = protocol.options as { readonly parameters: ConsensusParameters }

/** The block that an equivocating validator's second vote is for. It does not have to exist. */
const conflictingHead = 'f'.repeat(64)
const recentBlocksMax = 6
/** How long a deposit is news after it has become active. */
const newValidatorSlots = 8

export interface ValidatorSummary {
  readonly node: PeerId
  readonly balance: number
  /** Zero once the stake has been returned to the balance. */
  readonly stake: number
  /** `caught` means that the evidence is known, but not yet in a block. */
  readonly status: 'unstaked' | 'activating' | 'active' | 'exiting' | 'caught' | 'slashed'
  /** Whether it has recently deposited its stake, and still has it. */
  readonly isNew: boolean
  /** The time until an activating stake counts, or until an exiting one is returned. Otherwise zero. */
  readonly slotsLeft: number
  /** Null unless the validator is slashed and its stake is still locked. */
  readonly penalty: number | null
  readonly attestedSlot: number | null
}

export interface StakeBlock extends BlockSummary {
  readonly finality: 'proposed' | 'justified' | 'finalized'
  /** The validators whose vote names this block as the head. */
  readonly attestationCount: number
}

/** The chain as one node sees it. */
export interface StakeSummary {
  readonly slot: number
  readonly proposer: string | null
  readonly finalizedSlot: number
  readonly validators: readonly ValidatorSummary[]
  readonly blocks: readonly StakeBlock[]
  /** False once every validator has exited or been slashed, after which no block can be proposed. */
  readonly hasValidators: boolean
  /** Whether the reachable validators hold enough stake to finalize blocks. */
  readonly hasQuorum: boolean
}

export class ValidatorSession extends ChainSession<ProofOfStake, ProofOfStakeNode> {
  readonly wallet = wallet
  /** The validator will sign two votes in the next slot. */
  isEquivocating = false
  /** Why the latest request to stake or unstake was refused, with the amount and the balance at that time. */
  refusal: { readonly reason: string; readonly amount: number; readonly balance: number } | null = null
  /** The status that an unanswered request is going to change. */
  #statusBeforeRequest: ValidatorSummary['status'] | null = null

  static async open(options: ChainSessionOptions): Promise<ValidatorSession> {
    return new ValidatorSession(await openChainCluster(protocol, options), options)
  }

  private constructor(cluster: RoomCluster<ProofOfStake, ProofOfStakeNode>, options: ChainSessionOptions) {
    super(cluster, options)
    cluster.on('run', () => {
      this.isEquivocating = false
      this.refusal = this.#statusBeforeRequest = null
    })
    cluster.watch(event => {
      if (event.type !== 'step' || this.node === undefined) return
      if (this.isEquivocating && this.node.votes.evidence.has(event.node)) this.#setEquivocating(false)
      if (event.input.type === 'timer') this.#trustCheckpointIfBehind(event.node, this.node)
    })
  }

  get ownValidator(): ValidatorSummary | null {
    return this.node === undefined ? null : summarizeValidator(this.node, this.cluster.ownNode!)
  }

  get summary(): StakeSummary | null {
    const { node, cluster } = this
    if (node === undefined) return null
    const head = stateOf(node)
    const branch = branchTo(node.tree, node.head)
    const state = enterSlot(head, Math.max(node.slot, head.slot), parameters)
    const stakes = activeStakes(state, parameters)
    const reachable = new Set<string>(cluster.nodes.filter(({ isReachable }) => isReachable).map(({ id }) => id))
    const reachableStake = sumOfStakes(stakes.filter(([name]) => reachable.has(name)))
    return {
      slot: state.slot,
      proposer: head.slot === state.slot ? (branch.at(-1)!.block?.proposer ?? null) : proposerOf(state, parameters),
      finalizedSlot: node.finalized.epoch,
      validators: cluster.members.map(member => summarizeValidator(node, member)),
      blocks: branch.slice(-recentBlocksMax).map(({ hash }) => summarizeBlock(node, hash)),
      hasValidators: stakes.length > 0,
      hasQuorum: reachableStake > 0 && parameters.decisions.isEnough(reachableStake, sumOfStakes(stakes)),
    }
  }

  /** Whether a request to stake or unstake is waiting for a block. */
  get isChangingStake(): boolean {
    return this.#statusBeforeRequest === this.ownValidator?.status
  }

  /** Whether this is the only validator that is staying. If it left, nobody could propose another block. */
  get isLastValidator(): boolean {
    const { node, cluster } = this
    const active = node && cluster.members.filter(id => summarizeValidator(node, id).status === 'active')
    return active?.length === 1 && active[0] === cluster.ownNode
  }

  /** Resolves once the deposit is final or has failed. */
  stake(amount: number): Promise<void> {
    return this.#changeStake({ type: 'deposit', amount }, amount)
  }

  /** The stake stays locked for a while, during which the validator can still be slashed. */
  async unstake(): Promise<void> {
    if (!this.isLastValidator) await this.#changeStake({ type: 'exit' }, 0)
  }

  /** Makes the node Byzantine: it sends its next vote twice, for different blocks, and signs both copies. */
  equivocate(): void {
    this.#setEquivocating(true)
  }

  /** A peer that started alone would own every coin. It had nobody to pay, so a restart loses nothing. */
  protected override get needsNewGenesis(): boolean {
    return this.cluster.manifest.initialCount === 1
  }

  /** Every slot has a block, so animating the empty ones would keep an idle page busy. */
  protected isShownBlock(message: Message<ProofOfStake>): boolean {
    return message.type === 'block' && message.block.transactions.length + message.block.evidence.length > 0
  }

  protected override isVisibleStep(): boolean {
    return true // Slots and votes change what is shown, even when the node saves and emits nothing.
  }

  async #changeStake(request: Request<ProofOfStake>, amount: number): Promise<void> {
    const own = this.ownValidator
    if (own === null) return
    this.#statusBeforeRequest = own.status
    this.refusal = null
    this.options.onChange()
    const outcome = await this.cluster.request(own.node, request)
    if (this.#statusBeforeRequest !== own.status) return // A restart or a later request has superseded this one.
    this.#statusBeforeRequest = null
    if (outcome.type === 'refused') this.refusal = { reason: outcome.reason, amount, balance: own.balance }
    this.options.onChange()
  }

  #setEquivocating(isEquivocating: boolean): void {
    const { ownNode } = this.cluster
    if (ownNode === null) return
    const votes = { message: 'votes', to: null } as const
    const actions = [
      { type: 'claim', ...votes, field: 'votes.0.head', value: conflictingHead },
      { type: 'addOriginal', ...votes },
    ] as const
    this.isEquivocating = isEquivocating
    this.cluster.injectFault({ type: 'byzantine', node: ownNode, actions: isEquivocating ? actions : [] })
    this.options.onChange()
  }

  /**
   * After a long absence, the other nodes have pruned every block that this node knows, and can only offer it a
   * checkpoint. Which one to trust is the user's decision (weak subjectivity). A demo trusts any peer that is ahead.
   */
  #trustCheckpointIfBehind(self: PeerId, { checkpoints, votes, justified }: ProofOfStakeNode): void {
    const isAhead = (peer: PeerId) => (newestVote(votes.votes.get(peer) ?? [])?.source.epoch ?? 0) > justified.epoch + 1
    const peer = this.cluster.nodes.find(({ id, isReachable }) => isReachable && checkpoints.has(id) && isAhead(id))?.id
    if (peer !== undefined) void this.cluster.request(self, { type: 'trust', peer })
  }
}

function summarizeValidator(node: ProofOfStakeNode, id: PeerId): ValidatorSummary {
  const { accounts, validators, slot } = stateOf(node)
  const validator = validators.get(id)
  const isCaught = node.votes.evidence.has(id)
  const attestedSlot = newestVote(node.votes.votes.get(id) ?? [])?.slot ?? null
  const balance = accounts.get(id)?.balance ?? 0
  const summary = {
    node: id,
    balance,
    stake: validator?.stake ?? 0,
    isNew: false,
    penalty: null,
    slotsLeft: 0,
    attestedSlot,
  }
  if (validator === undefined) return { ...summary, status: isCaught ? 'slashed' : 'unstaked' }
  const { stake, slashedStake, activeFrom, activeUntil } = validator
  if (slashedStake !== null) return { ...summary, status: 'slashed', penalty: slashedStake - stake }
  if (isCaught) return { ...summary, status: 'caught' }
  if (activeUntil !== null)
    return { ...summary, status: 'exiting', slotsLeft: activeUntil + parameters.options.lockedEpochs - slot }
  if (slot < activeFrom) return { ...summary, status: 'activating', isNew: true, slotsLeft: activeFrom - slot }
  return { ...summary, status: 'active', isNew: activeFrom > 0 && slot < activeFrom + newValidatorSlots }
}

function summarizeBlock({ tree, votes, justified, finalized }: ProofOfStakeNode, hash: string): StakeBlock {
  const { block, state } = tree.get(hash)!
  return {
    hash,
    parent: block?.parent ?? '',
    number: state.slot,
    producer: block?.proposer ?? '',
    paymentCount: block?.transactions.filter(({ action }) => action.type === 'pay').length ?? 0,
    finality: state.slot <= finalized.epoch ? 'finalized' : state.slot <= justified.epoch ? 'justified' : 'proposed',
    attestationCount: [...votes.votes.values()].filter(signed => signed.some(({ head }) => head === hash)).length,
  }
}
