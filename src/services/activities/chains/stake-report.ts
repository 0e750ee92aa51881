// What a proof-of-stake peer tells the overview: the end of the chain and the current vote, as its node sees them. An epoch
// has one slot here, so the two words mean the same.

import { amount } from '../../../algorithms/blockchain/transaction.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { bool, enumOf, type Infer, list, nullable, peer, record, textOf, uint } from '../../../engine/core/schema.ts'
import { branchTo, type StoredBlock } from '../../../protocols/proof-of-stake/block-tree.ts'
import {
  activeStakes,
  type ConsensusParameters,
  enterSlot,
  faucet,
  proposerOf,
} from '../../../protocols/proof-of-stake/chain-state.ts'
import { newestVote } from '../../../protocols/proof-of-stake/fork-choice.ts'
import type { ProofOfStakeNode } from '../../../protocols/proof-of-stake/node-state.ts'
import { validatorsMax } from '../../../protocols/proof-of-stake/schemas.ts'
import { newestVotes } from '../../../protocols/proof-of-stake/vote-store.ts'
import { runIdSchema } from '../../cluster/manifest.ts'

const recentSlotsMax = 6
const slashingsMax = 4
const hashLength = 8
/** The current slot's vote may be on its way, and one more may be late. */
const missedVotesMax = 2

const transfer = record({
  slot: uint,
  type: enumOf('pay', 'grant', 'deposit', 'exit'),
  /** The sender, or the newcomer that got a grant. */
  peer,
  payee: nullable(peer),
  amount,
})

const slotEntry = record({
  slot: uint,
  /** The validator that was drawn. Null for the oldest block that the node has, such as the genesis block. */
  proposer: nullable(peer),
  /** The start of the block's hash, or null if the slot has no block. */
  hash: nullable(textOf(hashLength)),
  /** The block's last transaction. */
  transfer: nullable(transfer),
  transactionCount: uint,
  hasEvidence: bool,
})

const voter = record({
  peer,
  stake: amount,
  /** The reported slots in which it attested to this chain. */
  attestedSlots: list(uint, recentSlotsMax + 2),
  /** It cannot be reached, or has missed several slots in a row. */
  isSilent: bool,
  /** The evidence against it is known, but not yet in a block. */
  isCaught: bool,
})

const slashing = record({ slot: uint, peer, stake: amount, penalty: amount })

const chainView = record({
  id: runIdSchema,
  slot: uint,
  justifiedSlot: uint,
  finalizedSlot: uint,
  isLeaking: bool,
  /** The finalized, the justified and the most recent slots, oldest first. */
  slots: list(slotEntry, recentSlotsMax + 2),
  /** The validator that is drawn for the next slot. */
  nextProposer: nullable(peer),
  /** The validators whose stake counts in the current slot. */
  voters: list(voter, validatorsMax),
  /** The latest one in the blocks that the node still has. */
  transfer: nullable(transfer),
  /** The most recent ones, oldest first. */
  slashings: list(slashing, slashingsMax),
  /** Whether the reporting peer's node is one of the voters. */
  isVoter: bool,
})

/** The chain is null until the peer's node has started, and has had time to connect to the validators. */
export const stakeReport = record({ chain: nullable(chainView), balance: amount })

export type StakeReport = Infer<typeof stakeReport>
export type ChainView = Infer<typeof chainView>
export type SlotEntry = Infer<typeof slotEntry>
export type Transfer = Infer<typeof transfer>
export type Voter = Infer<typeof voter>
export type Slashing = Infer<typeof slashing>

interface ViewContext extends Pick<ChainView, 'id' | 'slashings'> {
  readonly self: string
  readonly parameters: ConsensusParameters
  readonly reachableNodes: ReadonlySet<string>
  peerOf(node: string): PeerId
}

export function viewOfChain(node: ProofOfStakeNode, context: ViewContext): ChainView {
  const { id, self, parameters, reachableNodes, peerOf } = context
  const branch = branchTo(node.tree, node.head)
  const [root, head] = [branch[0]!.state, branch.at(-1)!.state]
  // A slot appears with its block or its first vote, so that it does not look empty while the block is on its way.
  const slot = Math.max(head.slot, ...newestVotes(node.votes).map(vote => Math.min(vote.slot, node.slot)))
  const state = enterSlot(head, slot, parameters)
  const stakes = activeStakes(state, parameters)
  const [justifiedSlot, finalizedSlot] = [node.justified.epoch, node.finalized.epoch]
  const recent = Array.from({ length: recentSlotsMax }, (_, age) => slot - age)
  const shown = [...new Set([finalizedSlot, justifiedSlot, ...recent])].filter(shown => shown >= root.slot)

  const latestAt = (slot: number) => branch.findLast(({ state }) => state.slot <= slot)!
  // A node that has just caught up knows the older votes only from the blocks.
  const includedVotes = branch.slice(-recentSlotsMax).flatMap(({ block }) => block?.votes ?? [])
  const nextProposer = proposerOf(enterSlot(state, slot + 1, parameters), parameters)

  const entryOf = (slot: number): SlotEntry => {
    const latest = latestAt(slot)
    const isEmpty = latest.state.slot < slot
    const block = isEmpty ? null : latest.block
    const proposer = isEmpty ? proposerOf(enterSlot(latest.state, slot, parameters), parameters) : block?.proposer
    return {
      slot,
      proposer: proposer == null ? null : peerOf(proposer),
      hash: isEmpty ? null : latest.hash.slice(0, hashLength),
      transfer: lastTransferIn(block, peerOf),
      transactionCount: block?.transactions.length ?? 0,
      hasEvidence: block !== null && block.evidence.length > 0,
    }
  }
  const voterOf = ([name, stake]: readonly [string, number]): Voter => {
    const votes = node.votes.votes.get(name) ?? []
    const known = [...votes, ...includedVotes.filter(({ validator }) => validator === name)]
    const lastSlot = Math.max(newestVote(votes)?.slot ?? 0, state.validators.get(name)!.activeFrom, root.slot)
    return {
      peer: peerOf(name),
      stake,
      attestedSlots: shown.filter(slot =>
        known.some(vote => vote.slot === slot && vote.target.hash === latestAt(slot).hash),
      ),
      // If every validator leaves, the slot stands still, and none of them ever misses a vote.
      isSilent: !reachableNodes.has(name) || slot - lastSlot > missedVotesMax,
      isCaught: node.votes.evidence.has(name),
    }
  }
  return {
    id,
    slot,
    justifiedSlot,
    finalizedSlot,
    isLeaking: slot - finalizedSlot > parameters.options.leakAfterEpochs,
    slots: shown.sort((left, right) => left - right).map(entryOf),
    nextProposer: nextProposer == null ? null : peerOf(nextProposer),
    voters: stakes.map(voterOf),
    transfer: lastTransferIn(branch.findLast(({ block }) => block?.transactions.length)?.block ?? null, peerOf),
    slashings: context.slashings.toSorted((left, right) => left.slot - right.slot).slice(-slashingsMax),
    isVoter: stakes.some(([name]) => name === self),
  }
}

function lastTransferIn(block: StoredBlock['block'], peerOf: ViewContext['peerOf']): Transfer | null {
  if (block === null || block.transactions.length === 0) return null
  const { from, action } = block.transactions.at(-1)!
  const common = { slot: block.slot, payee: null, amount: action.type === 'exit' ? 0 : action.amount }
  if (action.type !== 'pay') return { ...common, type: action.type, peer: peerOf(from) }
  if (from === faucet) return { ...common, type: 'grant', peer: peerOf(action.payee) }
  return { ...common, type: 'pay', peer: peerOf(from), payee: peerOf(action.payee) }
}
