// Properties of blocks: who may propose them, which branch a node follows, and how balances change.

import { type BlockHash, blockHashBytes } from '../../../algorithms.ts'
import { emitted, expiredTimer, groupBy, msg, propertiesFor } from '../../../protocol.ts'
import { branchTo } from '../block-tree.ts'
import { hashOfBlock, isSignedVote } from '../block-validation.ts'
import { activeStakes, type ConsensusParameters, enterSlot, epochOf, proposerOf } from '../chain-state.ts'
import type { ProofOfStakeNode } from '../node-state.ts'
import type { ProofOfStakeOptions } from '../options.ts'
import type { ChainState, ProofOfStake, Transaction, Vote } from '../schemas.ts'
import { transactionBytes } from '../transactions.ts'
import { isAncestor, knownBlocks, newBlocks, parametersOf } from './known-blocks.ts'

const { safetyAfterStep, reachabilityAfterStep } = propertiesFor<ProofOfStake, ProofOfStakeNode, ProofOfStakeOptions>()

export const blockProperties = [
  safetyAfterStep({
    id: 'valid-proposer',
    title: 'Valid proposer',
    description: 'Only the validator drawn for a slot proposes its block.',
    memory: knownBlocks,
    check(memory, step) {
      const parameters = parametersOf(memory)
      for (const { block, parentState } of newBlocks(memory, step))
        if (proposerOf(enterSlot(parentState, block.slot, parameters), parameters) !== block.proposer)
          return msg('{node} proposed a block in another validator’s slot', { node: block.proposer })
      return true
    },
  }),

  safetyAfterStep({
    id: 'inactivity-leak',
    title: 'Inactivity leak',
    description: 'While finality is stalled, validators that do not attest gradually lose stake.',
    source: 'Inactivity leak, Gasper §8.5',
    memory: knownBlocks,
    check(memory, step) {
      const parameters = parametersOf(memory)
      for (const { block, parentState, state } of newBlocks(memory, step)) {
        const { finalized, previousEpoch, validators } = parentState
        const epoch = epochOf(block.slot, parameters)
        const isNextEpoch = epoch === epochOf(parentState.slot, parameters) + 1
        if (!isNextEpoch || epoch - finalized.epoch <= memory.options.leakAfterEpochs) continue
        for (const [name, stake] of activeStakes(parentState, parameters)) {
          const isNew = validators.get(name)!.activeFrom > previousEpoch.target.epoch
          const now = state.validators.get(name)?.stake ?? 0
          if (!isNew && stake > 0 && !previousEpoch.voters.has(name) && now >= stake)
            return msg('{name} was inactive but kept its full stake', { name })
        }
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'withdrawal-delay',
    title: 'Withdrawal delay',
    description: 'An exiting validator’s stake stays locked, and slashable, for the whole delay.',
    memory: knownBlocks,
    check(memory, step) {
      const parameters = parametersOf(memory)
      for (const { block, parentState, state } of newBlocks(memory, step))
        for (const [name, { activeUntil }] of parentState.validators) {
          const unlocked = (activeUntil ?? Infinity) + memory.options.lockedEpochs
          if (!state.validators.has(name) && epochOf(block.slot, parameters) < unlocked)
            return msg('{name} withdrew its stake too early', { name })
        }
      return true
    },
  }),

  safetyAfterStep({
    id: 'authenticity',
    title: 'Authenticity',
    description: 'Every block, attestation and transaction is signed by its claimed author.',
    memory: knownBlocks,
    check(memory, step) {
      const parameters = parametersOf(memory)
      const { signatures } = parameters
      for (const { block } of newBlocks(memory, step)) {
        const { proposer, signature, transactions, votes } = block
        const isSound =
          signatures.verify(proposer, blockHashBytes(hashOfBlock(block)), signature) &&
          votes.every(vote => isSignedVote(vote, parameters)) &&
          transactions.every(item => signatures.verify(item.from, transactionBytes(item), item.signature))
        if (!isSound) return msg('a block from {proposer} contained an invalid signature', { proposer })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'confirmed-when-final',
    title: 'Confirmed when finalized',
    description: 'A payment is confirmed to the client only after it is finalized.',
    memory: (options: ProofOfStakeOptions) => ({
      ...knownBlocks(options),
      payments: [] as { readonly hash: BlockHash; readonly transaction: Transaction }[],
    }),
    check(memory, step) {
      const { peer, node, effects } = step
      for (const { block, state } of newBlocks(memory, step))
        memory.payments.push(...block.transactions.map(transaction => ({ hash: state.tip, transaction })))
      const isFinal = (payer: string, payee: string) =>
        memory.payments.some(
          ({ hash, transaction: { from, action } }) =>
            from === payer &&
            action.type === 'pay' &&
            action.payee === payee &&
            isAncestor(memory, hash, node.finalized.hash),
        )
      return (
        emitted(effects, 'confirmed').every(({ payer, payee }) => isFinal(payer, payee)) ||
        msg('{peer} confirmed a payment that was not finalized', { peer })
      )
    },
  }),

  safetyAfterStep({
    id: 'fork-choice',
    title: 'Fork choice',
    description: 'A node follows the branch with the most stake behind its latest attestations.',
    source: 'LMD-GHOST, Gasper §3.2',
    memory: knownBlocks,
    check(memory, { peer, node, input }) {
      if (!expiredTimer(input, 'vote')) return true
      return (
        node.head === heaviestBranch(node, parametersOf(memory)) ||
        msg('{peer} followed a branch with less attesting stake', { peer })
      )
    },
  }),

  safetyAfterStep({
    id: 'no-grinding',
    title: 'No grinding',
    description: 'A block’s contents cannot influence who proposes the next one.',
    memory: knownBlocks,
    check(memory, step) {
      const parameters = parametersOf(memory)
      for (const { block, state } of newBlocks(memory, step)) {
        const nextAfter = (state: ChainState) => proposerOf(enterSlot(state, block.slot + 1, parameters), parameters)
        const others = [1, 2, 3].map(graffiti => nextAfter({ ...state, tip: hashOfBlock({ ...block, graffiti }) }))
        if (others.some(other => other !== nextAfter(state)))
          return msg('{node} was able to choose the next proposer', { node: block.proposer })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'no-replay',
    title: 'No replay',
    description: 'Each transaction takes effect at most once.',
    memory: knownBlocks,
    check(memory, step) {
      for (const { block, state, parentState } of newBlocks(memory, step)) {
        const counts = new Map([...parentState.accounts].map(([owner, { sequenceNumber }]) => [owner, sequenceNumber]))
        for (const { from, sequenceNumber } of block.transactions) {
          // An earlier transaction in this block may have opened the account.
          if (sequenceNumber !== (counts.get(from) ?? 0))
            return msg('a transaction from {from} was applied twice', { from })
          counts.set(from, sequenceNumber + 1)
        }
        for (const { from } of block.transactions)
          if (state.accounts.get(from)!.sequenceNumber !== counts.get(from))
            return msg('a transaction from {from} could be replayed', { from })
      }
      return true
    },
  }),

  reachabilityAfterStep({
    id: 'fork-resolved',
    title: 'Fork resolved',
    description: 'The chain forks, and a node abandons one of the branches.',
    check: (_options, { effects }) => emitted(effects, 'changedBranch').length > 0,
  }),
]

/** A slow, direct implementation of LMD-GHOST, against which the protocol's fork choice is checked. */
function heaviestBranch(
  { tree, head, justified, votes }: ProofOfStakeNode,
  parameters: ConsensusParameters,
): BlockHash {
  const possible = new Set<BlockHash>()
  for (const [tip, { state }] of tree) {
    if (state.justified.at(-1)!.epoch < justified.epoch) continue
    for (let at: BlockHash | undefined = tip; at !== undefined && !possible.has(at); at = tree.get(at)?.block?.parent)
      possible.add(at)
  }
  const children = groupBy(tree.keys(), hash => tree.get(hash)!.block?.parent)
  const stakes = activeStakes((tree.get(justified.hash) ?? tree.get(head)!).state, parameters)
  const voted = stakes.flatMap(([name, stake]) => {
    const newest = (votes.votes.get(name) ?? []).reduce<Vote | null>(
      (best, vote) => (best !== null && best.target.epoch >= vote.target.epoch ? best : vote),
      null,
    )
    if (newest === null || votes.evidence.has(name)) return []
    return [{ branch: new Set(branchTo(tree, newest.head).map(({ hash }) => hash)), stake }]
  })
  const weightOf = (hash: BlockHash) =>
    voted.reduce((sum, { branch, stake }) => sum + (branch.has(hash) ? stake : 0), 0)
  let at = tree.has(justified.hash) ? justified.hash : [...tree.keys()][0]!
  for (;;) {
    const next = (children.get(at) ?? []).filter(child => possible.has(child))
    if (next.length === 0) return at
    at = next.reduce((best, child) => {
      const difference = weightOf(child) - weightOf(best)
      return difference > 0 || (difference === 0 && child > best) ? child : best
    })
  }
}
