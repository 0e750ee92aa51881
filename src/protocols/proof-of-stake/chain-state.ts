// The chain state records stakes and balances, determines proposers and committees, and changes at each epoch boundary.

import {
  blockHashBytes,
  compareMembers,
  noBlockHash,
  type SignatureScheme,
  sha256,
  signatureSchemes,
  toBlockHash,
} from '../../algorithms.ts'
import { concatBytes, utf8Encode } from '../../protocol.ts'
import { type ProofOfStakeDecisions, proofOfStakeDecisions } from './decision-functions.ts'
import { type InternalOptions, internalDefaults, type ProofOfStakeOptions } from './options.ts'
import { accountsMax, type ChainState, type Validator } from './schemas.ts'
import { drawByStake, littleEndian, shuffledIndexes } from './validator-selection.ts'

export interface ConsensusParameters {
  readonly options: ProofOfStakeOptions & InternalOptions
  readonly decisions: ProofOfStakeDecisions
  readonly signatures: SignatureScheme
}

export const consensusParameters = (
  options: ProofOfStakeOptions & Partial<InternalOptions>,
  decisions: ProofOfStakeDecisions = proofOfStakeDecisions,
): ConsensusParameters => ({
  options: { ...internalDefaults, ...options },
  decisions,
  signatures: signatureSchemes[options.signatureScheme],
})

/** The account that pays newcomers. */
export const faucet = 'faucet'

/** The genesis state, which all nodes share. */
export function initialState(members: readonly string[], { options }: ConsensusParameters): ChainState {
  const { initialStakes, initialBalance, faucetGrant } = options
  const sorted = [...members].sort(compareMembers)
  const stakes = sorted.map((name, index) => [name, initialStakes[index % initialStakes.length] ?? 0] as const)
  const [seed, nextSeed] = ['chain 1', 'chain 2'].map(text => toBlockHash(sha256(utf8Encode(text))))
  const first = { epoch: 0, hash: noBlockHash }
  const epochVotes = { target: first, source: first, voters: new Set<string>() }
  const accounts = new Map(sorted.map(name => [name, { balance: initialBalance, sequenceNumber: 0 }]))
  if (faucetGrant > 0) accounts.set(faucet, { balance: faucetGrant * accountsMax, sequenceNumber: 0 })
  return {
    tip: noBlockHash,
    slot: 0,
    validators: new Map(
      stakes
        .filter(([, stake]) => stake > 0)
        .map(([name, stake]) => [name, { stake, activeFrom: 0, activeUntil: null, slashedStake: null }]),
    ),
    accounts,
    randomness: nextSeed!,
    seed: seed!,
    nextSeed: nextSeed!,
    previousEpoch: epochVotes,
    currentEpoch: epochVotes,
    justified: [first],
    finalized: first,
  }
}

export const epochOf = (slot: number, { options }: ConsensusParameters): number =>
  Math.floor(slot / options.slotsPerEpoch)

const isActive = ({ activeFrom, activeUntil, slashedStake }: Validator, epoch: number): boolean =>
  activeFrom <= epoch && (activeUntil === null || epoch < activeUntil) && slashedStake === null

/** Sorted by name. */
export const activeStakes = (
  { validators, slot }: ChainState,
  parameters: ConsensusParameters,
): readonly (readonly [name: string, stake: number])[] =>
  [...validators]
    .filter(([, validator]) => isActive(validator, epochOf(slot, parameters)))
    .map(([name, { stake }]) => [name, stake] as const)
    .sort(([left], [right]) => (left < right ? -1 : 1))

export const sumOfStakes = (stakes: readonly (readonly [name: string, stake: number])[]): number =>
  stakes.reduce((sum, [, stake]) => sum + stake, 0)

/** The proposer for the state's slot. */
export function proposerOf(state: ChainState, parameters: ConsensusParameters): string | null {
  const seed = parameters.options.proposerSeed === 'reveals' ? state.seed : state.tip
  return drawByStake(
    activeStakes(state, parameters),
    concatBytes(utf8Encode('proposer'), blockHashBytes(seed), littleEndian(state.slot)),
  )
}

/** Ethereum uses 90 rounds, and 10 in its minimal test configuration. */
const shuffleRounds = 10

/** The validators that vote in this slot. Each one votes once per epoch. */
export function committeeOf(state: ChainState, parameters: ConsensusParameters): readonly string[] {
  const { slotsPerEpoch } = parameters.options
  const names = activeStakes(state, parameters).map(([name]) => name)
  if (slotsPerEpoch === 1) return names
  const indexes = shuffledIndexes(names.length, blockHashBytes(state.seed), shuffleRounds)
  const [start, end] = [0, 1].map(more =>
    Math.floor((names.length * ((state.slot % slotsPerEpoch) + more)) / slotsPerEpoch),
  )
  return indexes.slice(start, end).map(index => names[index]!)
}

/** Bounds the work that a block claiming a far-future slot can cause. */
export const emptyEpochsMax = 100

/** The state when this slot begins, before its block. */
export function enterSlot(state: ChainState, slot: number, parameters: ConsensusParameters): ChainState {
  const epoch = epochOf(slot, parameters)
  const begun = Math.min(epoch - epochOf(state.slot, parameters), emptyEpochsMax)
  let next = state
  for (let left = begun - 1; left >= 0; left--) next = enterEpoch(next, epoch - left, parameters)
  return { ...next, slot }
}

function enterEpoch(state: ChainState, epoch: number, { options, decisions }: ConsensusParameters): ChainState {
  const { tip, randomness, nextSeed, previousEpoch, currentEpoch, justified, finalized } = state
  const epochsSinceFinal = epoch - finalized.epoch
  const validators = new Map(state.validators)
  const accounts = new Map(state.accounts)
  for (const [name, validator] of state.validators) {
    const { stake, activeUntil } = validator
    if (activeUntil !== null && decisions.isUnlocked(epoch, activeUntil, options.lockedEpochs)) {
      validators.delete(name)
      const account = accounts.get(name)!
      accounts.set(name, { ...account, balance: account.balance + stake })
    } else if (
      epochsSinceFinal > options.leakAfterEpochs &&
      isActive(validator, previousEpoch.target.epoch) &&
      !previousEpoch.voters.has(name)
    ) {
      const leaked = decisions.leakedStake(stake, epochsSinceFinal, options.leakQuotient)
      validators.set(name, { ...validator, stake: stake - leaked })
    }
  }
  return {
    ...state,
    validators,
    accounts,
    seed: nextSeed,
    nextSeed: toBlockHash(sha256(blockHashBytes(randomness))),
    previousEpoch: currentEpoch,
    currentEpoch: { target: { epoch, hash: tip }, source: justified.at(-1)!, voters: new Set() },
  }
}
