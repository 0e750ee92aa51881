// A proposer fills its block with all the votes, evidence and transactions that are still valid on its chain.

import { blockHashBytes } from '../../algorithms.ts'
import { hashOfBlock, includeVote, revealBytes, slash } from './block-validation.ts'
import { type ConsensusParameters, enterSlot, epochOf, proposerOf } from './chain-state.ts'
import {
  type Block,
  type ChainState,
  type Evidence,
  evidencePerBlockMax,
  type Transaction,
  transactionsPerBlockMax,
  type Vote,
  votesPerBlockMax,
} from './schemas.ts'
import { applyTransaction } from './transactions.ts'

export interface PossibleContent {
  readonly votes: readonly Vote[]
  readonly evidence: readonly Evidence[]
  readonly transactions: readonly Transaction[]
}

/** `before` is the chain state at the start of the block's slot. */
export function writeBlock(
  before: ChainState,
  proposer: string,
  { isGrinding, ...possible }: PossibleContent & { readonly isGrinding: boolean },
  parameters: ConsensusParameters,
): Block {
  const { signatures } = parameters
  const epoch = epochOf(before.slot, parameters)
  let state = before
  const takeValid = <Item>(
    items: readonly Item[],
    countMax: number,
    apply: (state: ChainState, item: Item) => ChainState | null,
  ): readonly Item[] => {
    const taken: Item[] = []
    for (const item of items) {
      const next = taken.length === countMax ? null : apply(state, item)
      if (next === null) continue
      state = next
      taken.push(item)
    }
    return taken
  }
  const content = {
    parent: before.tip,
    slot: before.slot,
    proposer,
    reveal: signatures.sign(proposer, revealBytes(epoch)),
    graffiti: parameters.options.graffiti,
    votes: takeValid(possible.votes, votesPerBlockMax, (state, vote) => includeVote(state, vote, parameters)),
    evidence: takeValid(possible.evidence, evidencePerBlockMax, (state, evidence) =>
      slash(state, evidence, parameters),
    ),
    transactions: takeValid(possible.transactions, transactionsPerBlockMax, (state, transaction) =>
      applyTransaction(state, transaction, epoch, parameters),
    ),
  }
  const chosen = isGrinding ? grind(content, state, parameters) : content
  return { ...chosen, signature: signatures.sign(proposer, blockHashBytes(hashOfBlock(chosen))) }
}

const attemptsMax = 100

/** Varies the graffiti until we are also the next proposer. This works only if the block's hash is the seed. */
function grind(
  content: Omit<Block, 'signature'>,
  state: ChainState,
  parameters: ConsensusParameters,
): Omit<Block, 'signature'> {
  for (let graffiti = 0; graffiti < attemptsMax; graffiti++) {
    const attempt = { ...content, graffiti }
    const next = enterSlot({ ...state, tip: hashOfBlock(attempt) }, content.slot + 1, parameters)
    if (proposerOf(next, parameters) === content.proposer) return attempt
  }
  return content
}
