// The state transition function validates a block and computes the state after it. It is pure and deterministic.

import { type BlockHash, blockHashBytes, doubleSha256, sha256, toBlockHash } from '../../algorithms.ts'
import { concatBytes, encode, record, utf8Encode } from '../../protocol.ts'
import { activeStakes, type ConsensusParameters, enterSlot, epochOf, proposerOf, sumOfStakes } from './chain-state.ts'
import { justify } from './finality.ts'
import {
  type Block,
  blockFields,
  type ChainState,
  type Evidence,
  type RejectionReason,
  type Vote,
  voteFields,
} from './schemas.ts'
import { applyTransaction } from './transactions.ts'

const blockContent = record(blockFields)
const blockHashes = new WeakMap<object, BlockHash>()
/** Cached, because blocks are immutable and hashed often. */
export function hashOfBlock(block: Omit<Block, 'signature'>): BlockHash {
  const known = blockHashes.get(block)
  if (known !== undefined) return known
  const hash = toBlockHash(doubleSha256(encode(blockContent, block)))
  blockHashes.set(block, hash)
  return hash
}

const voteContent = record(voteFields)
const voteBytes = (vote: Omit<Vote, 'signature'>): Uint8Array => encode(voteContent, vote)

export const signVote = (vote: Omit<Vote, 'signature'>, { signatures }: ConsensusParameters): Vote => ({
  ...vote,
  signature: signatures.sign(vote.validator, voteBytes(vote)),
})

/** Depends only on the epoch, so the proposer cannot influence its reveal. */
export const revealBytes = (epoch: number): Uint8Array => utf8Encode(`reveal ${epoch}`)

/** Returns the state after the block, or why the block is invalid. */
export function applyBlock(
  parent: ChainState,
  block: Block,
  parameters: ConsensusParameters,
): ChainState | RejectionReason {
  const { decisions, signatures, options } = parameters
  const { slot, proposer, reveal } = block
  if (slot <= parent.slot) return 'wrong-slot'
  const before = enterSlot(parent, slot, parameters)
  if (!decisions.isProposer(proposer, proposerOf(before, parameters))) return 'wrong-proposer'
  const tip = hashOfBlock(block)
  const epoch = epochOf(slot, parameters)
  const isSigned =
    decisions.isSignedBy(signatures, proposer, blockHashBytes(tip), block.signature) &&
    decisions.isSignedBy(signatures, proposer, revealBytes(epoch), reveal)
  if (!isSigned) return 'wrong-signature'
  const randomness = toBlockHash(sha256(concatBytes(blockHashBytes(before.randomness), reveal)))
  let state: ChainState = { ...before, tip, randomness }
  const changes = [
    ...block.votes.map(vote => () => includeVote(state, vote, parameters) ?? 'wrong-vote'),
    ...block.evidence.map(evidence => () => slash(state, evidence, parameters) ?? 'wrong-evidence'),
    ...block.transactions.map(
      transaction => () => applyTransaction(state, transaction, epoch, parameters) ?? 'wrong-transaction',
    ),
  ] as const
  for (const change of changes) {
    const changed = change()
    if (typeof changed === 'string') return changed as RejectionReason
    state = changed
  }
  if (state.finalized.hash !== parent.finalized.hash) state = payRewards(state, options.finalityReward)
  if (slot % options.slotsPerEpoch !== 0) return state
  return {
    ...state,
    currentEpoch: { ...state.currentEpoch, target: { epoch, hash: tip }, source: state.justified.at(-1)! },
  }
}

/** Pays the validators that voted for the link that has just finalized its source. */
function payRewards(state: ChainState, reward: number): ChainState {
  if (reward === 0) return state
  const { previousEpoch, currentEpoch, justified } = state
  const { voters } = justified.at(-1)?.epoch === currentEpoch.target.epoch ? currentEpoch : previousEpoch
  const accounts = new Map(state.accounts)
  for (const [name, account] of state.accounts)
    if (voters.has(name)) accounts.set(name, { ...account, balance: account.balance + reward })
  return { ...state, accounts }
}

/** Returns null if the vote is invalid, for another branch, too old or already included. */
export function includeVote(state: ChainState, vote: Vote, parameters: ConsensusParameters): ChainState | null {
  const { source, target, validator } = vote
  const { decisions } = parameters
  const field = target.epoch === state.currentEpoch.target.epoch ? 'currentEpoch' : 'previousEpoch'
  const votes = state[field]
  const isForThisChain = target.epoch === votes.target.epoch && target.hash === votes.target.hash
  if (!isForThisChain || !decisions.isSource(source, votes.source)) return null
  const stakes = activeStakes(state, parameters)
  if (votes.voters.has(validator) || !stakes.some(([name]) => name === validator)) return null
  if (!isSignedVote(vote, parameters)) return null
  const voters = new Set([...votes.voters, validator])
  const next = { ...state, [field]: { ...votes, voters } }
  const voted = sumOfStakes(stakes.filter(([name]) => voters.has(name)))
  const isJustified = source.epoch < target.epoch && decisions.isEnough(voted, sumOfStakes(stakes))
  return isJustified ? { ...next, ...justify(state, vote, decisions) } : next
}

/** Records which check accepted each vote, so that properties never reuse a mutant's verdict. */
const acceptedBy = new WeakMap<Vote, unknown>()

/** Cached, because a node sees the same vote in messages, in blocks and in its own next proposal. */
export function isSignedVote(vote: Vote, { decisions: { isSignedBy }, signatures }: ConsensusParameters): boolean {
  if (acceptedBy.get(vote) === isSignedBy) return true
  const isValid = isSignedBy(signatures, vote.validator, voteBytes(vote), vote.signature)
  if (isValid) acceptedBy.set(vote, isSignedBy)
  return isValid
}

/** Returns null if the evidence is invalid, or the validator has already been slashed or has withdrawn. */
export function slash(
  state: ChainState,
  { first, second }: Evidence,
  parameters: ConsensusParameters,
): ChainState | null {
  const { decisions, options } = parameters
  if (!options.hasSlashing) return null
  const name = first.validator
  const caught = state.validators.get(name)
  if (caught === undefined || caught.slashedStake !== null || second.validator !== name) return null
  if (!decisions.isEvidence(first, second)) return null
  if (!isSignedVote(first, parameters) || !isSignedVote(second, parameters)) return null
  const activeUntil = caught.activeUntil ?? epochOf(state.slot, parameters)
  const validators = new Map(state.validators).set(name, { ...caught, activeUntil, slashedStake: caught.stake })
  const stakes = [...validators.values()].map(({ stake, slashedStake }) => slashedStake ?? stake)
  const totalStake = stakes.reduce((sum, stake) => sum + stake, 0)
  const slashedStake = [...validators.values()].reduce((sum, validator) => sum + (validator.slashedStake ?? 0), 0)
  for (const [other, validator] of validators) {
    const before = validator.slashedStake
    if (before === null) continue
    const stake = before - decisions.slashingPenalty(before, slashedStake, totalStake)
    validators.set(other, { ...validator, stake })
  }
  return { ...state, validators }
}
