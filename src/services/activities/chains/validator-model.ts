// One peer of a proof-of-stake chain runs a node, which can stake, unstake and equivocate. The genesis block gives coins and
// a stake to the first peers, and funds the faucet that pays every later one.

import { type PeerId, peerId } from '../../../engine/core/ids.ts'
import type { Request } from '../../../engine/core/protocol.ts'
import type { Outcome } from '../../../engine/core/request-outcome.ts'
import { record } from '../../../engine/core/schema.ts'
import {
  activeStakes,
  type ConsensusParameters,
  faucet,
  sumOfStakes,
} from '../../../protocols/proof-of-stake/chain-state.ts'
import { newestVote } from '../../../protocols/proof-of-stake/fork-choice.ts'
import { stateOf } from '../../../protocols/proof-of-stake/local-chain.ts'
import type { ProofOfStakeNode } from '../../../protocols/proof-of-stake/node-state.ts'
import { proofOfStake } from '../../../protocols/proof-of-stake/protocol.ts'
import type { ProofOfStake } from '../../../protocols/proof-of-stake/schemas.ts'
import { wallet } from '../../../protocols/proof-of-stake/wallet.ts'
import type { RoomCluster } from '../../cluster/cluster.ts'
import type { RunSettings } from '../../cluster/options.ts'
import { validatorOptions } from '../../node/protocol-options.ts'
import { proofOfStakeActivity } from '../proof-of-stake/definition.ts'
import { ChainModel, type ChainOptions, openChainCluster, type Spending, type Step } from './chain-model.ts'
import { type Slashing, type StakeReport, stakeReport, viewOfChain } from './stake-report.ts'
import { canAdvanceSlots } from './voter-stakes.ts'

const defaultProtocol = proofOfStake(validatorOptions)
const { settings } = proofOfStakeActivity
const chainConfig = record({ stakes: settings.stakes.schema, pace: settings.pace.schema, leak: settings.leak.schema })

/** Every node follows the settings of the peer that started the chain. Throws if they are invalid. */
function protocolFor(config: string, nodeCount: number): typeof defaultProtocol {
  if (config === '') return defaultProtocol
  const { stakes, pace, leak } = chainConfig.check(JSON.parse(config), 'config')
  const initialStakes = Array.from({ length: nodeCount }, (_, index) => stakes[index] ?? 0)
  return proofOfStake({
    ...validatorOptions,
    slotMs: pace,
    leakAfterEpochs: leak,
    ...(stakes.length > 0 && { initialStakes }),
  })
}

/** The block that an equivocating validator's second vote is for. It does not have to exist. */
const conflictingHead = 'f'.repeat(64)
/** Stands for the owner of a node that left before this peer arrived. */
const unknownPeer = peerId('unknown')
/** How long a node that has just started waits for its connections before it reports validators as absent. */
const connectingMs = 5000

export interface StakeAccount {
  readonly peer: PeerId
  readonly balance: number
  /** Zero once the stake has been returned to the balance. */
  readonly stake: number
  /** Its fraction of the active stake. */
  readonly share: number
  /** `caught` means that the evidence is known, but not yet in a block. A slashed node never validates again. */
  readonly status: 'unstaked' | 'activating' | 'active' | 'exiting' | 'caught' | 'slashed'
  /** The time until an activating stake counts, or until an exiting one is returned. Otherwise zero. */
  readonly slotsLeft: number
  readonly attestedSlot: number | null
}

export class ValidatorModel extends ChainModel<ProofOfStake, ProofOfStakeNode, StakeReport> {
  readonly reportSchema = stakeReport
  readonly wallet = wallet
  /** The validator will sign two votes in the next slot. */
  isEquivocating = false
  /** Why the latest request to stake or unstake was refused. */
  refusal: (Spending & { readonly reason: string }) | null = null
  /** The status that an unanswered request is going to change. */
  #statusBeforeRequest: StakeAccount['status'] | null = null
  /** By node. The chain forgets a slashing when it returns the rest of the stake. */
  readonly #slashings = new Map<string, Omit<Slashing, 'peer'>>()
  /** The parts of the node that were shown last. The protocol replaces them rather than changing them. */
  #shown: readonly unknown[] = []
  #report: StakeReport | null = null
  /** Null once that time has passed, or every validator has been reachable. */
  #connectingUntilMs: number | null = performance.now() + connectingMs
  readonly #genesis: () => RunSettings

  /** `genesis` describes the chain that this peer would start now. */
  static async open(options: ChainOptions, genesis = (): RunSettings => ({})): Promise<ValidatorModel> {
    const cluster = await openChainCluster(defaultProtocol, options, { protocol: protocolFor, ...genesis() })
    return new ValidatorModel(cluster, options, genesis)
  }

  private constructor(
    cluster: RoomCluster<ProofOfStake, ProofOfStakeNode>,
    options: ChainOptions,
    genesis: () => RunSettings,
  ) {
    super(cluster, options)
    this.#genesis = genesis
    cluster.on('run', () => {
      this.isEquivocating = false
      this.refusal = this.#statusBeforeRequest = this.#report = null
      this.#slashings.clear()
      this.#connectingUntilMs = performance.now() + connectingMs
    })
    cluster.on('change', () => {
      this.#report = null
      this.#checkConnections()
    })
    cluster.watch(event => {
      if (event.type !== 'step' || this.node === undefined) return
      if (this.isEquivocating && this.node.votes.evidence.has(event.node)) this.#setEquivocating(false)
      this.#checkConnections()
      this.#trustCheckpointIfBehind(event, this.node)
    })
    this.#checkConnections()
  }

  get report(): StakeReport {
    const { node, cluster } = this
    if (node === undefined || this.#connectingUntilMs !== null) return { chain: null, balance: this.balance }
    if (this.#report !== null) return this.#report
    const peerOf = (name: string) => this.peerOf(name) ?? unknownPeer
    const slashings = [...this.#slashings].map(([name, slashing]) => ({ ...slashing, peer: peerOf(name) }))
    const reachableNodes = this.#reachableNodes
    const parameters = this.#parameters
    const context = { id: cluster.manifest.id, self: cluster.ownNode!, parameters, reachableNodes, peerOf, slashings }
    return (this.#report = { chain: viewOfChain(node, context), balance: this.balance })
  }

  /** Null until this peer's node has started. */
  get account(): StakeAccount | null {
    return this.node === undefined ? null : this.#accountOf(this.node, this.cluster.ownNode!)
  }

  /** Every node's account, as this peer sees it. */
  get accounts(): StakeAccount[] {
    const { node } = this
    if (node === undefined) return []
    return [...stateOf(node).accounts.keys()].filter(name => name !== faucet).map(name => this.#accountOf(node, name))
  }

  /** Whether this peer hears from too few validators to get any new block. */
  get isHalted(): boolean {
    const { chain } = this.report
    if (chain === null) return false
    const present = chain.voters.filter(({ isSilent }) => !isSilent)
    return !canAdvanceSlots(present, chain.voters)
  }

  /** Whether a request to stake or unstake is waiting for a block. */
  get isChangingStake(): boolean {
    return this.#statusBeforeRequest === this.account?.status
  }

  /** The last validator can neither unstake nor get itself slashed, because nobody could propose another block. */
  get mayLeave(): boolean {
    const { node, isChangingStake, isEquivocating } = this
    if (this.account?.status !== 'active' || isChangingStake || isEquivocating || this.isHalted) return false
    const others = [...stateOf(node!).validators.keys()].filter(name => name !== this.cluster.ownNode)
    return others.some(name => this.#accountOf(node!, name).status === 'active')
  }

  /** A double vote has no effect unless another node sees it. */
  get mayEquivocate(): boolean {
    return this.mayLeave && this.#reachableNodes.size > 1
  }

  /** Resolves once the deposit is final or has failed. The outcome is null if no request was made. */
  stake(amount: number): Promise<Outcome | null> {
    return this.#changeStake({ type: 'deposit', amount }, amount)
  }

  /** The stake stays locked for a while, during which the validator can still be slashed. */
  async unstake(): Promise<Outcome | null> {
    return this.mayLeave ? await this.#changeStake({ type: 'exit' }, 0) : null
  }

  /** Makes the node Byzantine: it sends its next vote twice, for different blocks, and signs both copies. */
  equivocate(): void {
    if (this.mayEquivocate) this.#setEquivocating(true)
  }

  override restart(): Promise<void> {
    return this.cluster.restart(this.#genesis())
  }

  /** Blocks and votes change what is shown, even when the node saves and emits nothing. */
  protected override isVisibleStep(): boolean {
    const { node } = this
    if (node === undefined) return false
    const shown = [node.head, node.votes, node.justified.epoch]
    if (shown.every((part, index) => part === this.#shown[index])) return false
    this.#shown = shown
    this.#report = null
    this.#rememberSlashings(node)
    return true
  }

  get #parameters(): ConsensusParameters {
    return (this.cluster.protocol.options as { readonly parameters: ConsensusParameters }).parameters
  }

  get #reachableNodes(): ReadonlySet<string> {
    return new Set(this.cluster.nodes.filter(({ isReachable }) => isReachable).map(({ id }) => id))
  }

  #checkConnections(): void {
    const { node } = this
    if (node === undefined || this.#connectingUntilMs === null) return
    const reachable = this.#reachableNodes
    const isConnected = activeStakes(stateOf(node), this.#parameters).every(([name]) => reachable.has(name))
    if (!isConnected && performance.now() < this.#connectingUntilMs) return
    this.#connectingUntilMs = null
    this.options.onChange()
  }

  #rememberSlashings(node: ProofOfStakeNode): void {
    const { validators, slot } = stateOf(node)
    for (const [name, { stake, slashedStake, activeUntil }] of validators) {
      const known = this.#slashings.get(name) ?? { slot: Math.min(slot, activeUntil ?? slot) }
      if (slashedStake === null) this.#slashings.delete(name)
      else this.#slashings.set(name, { ...known, stake: slashedStake, penalty: slashedStake - stake })
    }
  }

  #accountOf(node: ProofOfStakeNode, name: string): StakeAccount {
    const state = stateOf(node)
    const validator = state.validators.get(name)
    const isCaught = node.votes.evidence.has(name)
    const parameters = this.#parameters
    const stakes = activeStakes(state, parameters)
    const account = {
      peer: this.peerOf(name) ?? unknownPeer,
      balance: state.accounts.get(name)?.balance ?? 0,
      stake: validator?.stake ?? 0,
      share: sumOfStakes(stakes.filter(([other]) => other === name)) / (sumOfStakes(stakes) || 1),
      slotsLeft: 0,
      attestedSlot: newestVote(node.votes.votes.get(name) ?? [])?.slot ?? null,
    }
    if (isCaught && validator?.slashedStake === null) return { ...account, status: 'caught' }
    if (isCaught || this.#slashings.has(name)) return { ...account, status: 'slashed' }
    if (validator === undefined) return { ...account, status: 'unstaked' }
    const { activeFrom, activeUntil } = validator
    if (activeUntil !== null)
      return { ...account, status: 'exiting', slotsLeft: activeUntil + parameters.options.lockedEpochs - state.slot }
    if (state.slot < activeFrom) return { ...account, status: 'activating', slotsLeft: activeFrom - state.slot }
    return { ...account, status: 'active' }
  }

  async #changeStake(request: Request<ProofOfStake>, amount: number): Promise<Outcome | null> {
    const { account, cluster } = this
    if (account === null || this.isChangingStake) return null
    this.#statusBeforeRequest = account.status
    this.refusal = null
    this.options.onChange()
    const outcome = await cluster.request(cluster.ownNode!, request)
    if (this.#statusBeforeRequest !== account.status) return outcome // A restart or a later request has superseded this one.
    this.#statusBeforeRequest = null
    if (outcome.type === 'refused') this.refusal = { reason: outcome.reason, amount, balance: account.balance }
    this.options.onChange()
    return outcome
  }

  #setEquivocating(isEquivocating: boolean): void {
    const votes = { message: 'votes', to: null } as const
    const actions = [
      { type: 'claim', ...votes, field: 'votes.0.head', value: conflictingHead },
      { type: 'addOriginal', ...votes },
    ] as const
    this.isEquivocating = isEquivocating
    this.cluster.injectFault({ type: 'byzantine', node: this.cluster.ownNode!, actions: isEquivocating ? actions : [] })
    this.options.onChange()
  }

  /**
   * After a long absence, the other nodes have pruned every block that this node knows, and can only offer it a
   * checkpoint. Which one to trust is the user's decision (weak subjectivity). A demo trusts any peer that is ahead.
   */
  #trustCheckpointIfBehind({ node: self, input }: Step<ProofOfStake>, node: ProofOfStakeNode): void {
    if (input.type !== 'message' || input.message.type !== 'getBlocksReply') return
    const { response } = input.message
    if (response.type !== 'checkpoint' || node.tree.has(response.state.tip)) return
    const isWaiting = node.trusted !== null && this.#reachableNodes.has(node.trusted)
    if (!isWaiting && response.state.slot > node.finalized.epoch)
      void this.cluster.request(self, { type: 'trust', peer: input.from })
  }
}
