// The settings of proof of stake, with Ethereum's values for comparison.

import { amount } from '../../algorithms.ts'
import { enumOf, intBetween, list, protocolOptions } from '../../protocol.ts'

export const options = protocolOptions({
  /** 12 seconds in Ethereum. */
  slotMs: [intBetween(50, 60_000), 1_000],
  /** Ethereum uses 32. Each validator votes once in an epoch. */
  slotsPerEpoch: [intBetween(1, 32), 4],
  /** The founding members' stakes, repeated if the list is too short. A member with 0 is not a validator. */
  initialStakes: [list(amount, 64), [100]],
  /** Each founding member's spendable balance. */
  initialBalance: [amount, 100],
  /** What a faucet, funded at genesis, pays each member that joins later. With 0, there is no faucet. */
  faucetGrant: [intBetween(0, 1_000_000), 0],
  /**
   * With `reveals`, each epoch's seed comes from earlier RANDAO reveals. With `lastBlock`, it is the previous block's
   * hash, which that block's proposer can grind.
   */
  proposerSeed: [enumOf('reveals', 'lastBlock'), 'reveals'],
  /** How long a validator stays slashable after it exits. In Ethereum, this is at least 256 epochs. */
  lockedEpochs: [intBetween(1, 256), 32],
  /** The inactivity leak starts after this many epochs without finality. Ethereum uses 4. */
  leakAfterEpochs: [intBetween(1, 1_000), 4],
  /** Each epoch, an inactive validator loses stake × epochs since finality ÷ this quotient. */
  leakQuotient: [intBetween(1, 67_108_864), 1_000],
  signatureScheme: [enumOf('modelled', 'ed25519'), 'modelled'],
})
export type ProofOfStakeOptions = typeof options.defaultOptions

/** Only code can change these. The proof-of-stake challenge does. */
export const internalDefaults = {
  /** Without slashing, nodes still detect conflicting votes, but no block may include the evidence. */
  hasSlashing: true,
  /** Paid to each validator whose vote helps to finalize new blocks. */
  finalityReward: 0,
  /** The arbitrary data in this node's blocks. */
  graffiti: 0,
  /** How far a node may run ahead of the slot that a third of the stake has reached. */
  aheadEpochsMax: 4,
}
export type InternalOptions = typeof internalDefaults
