// The caption of <swarm-proof-of-stake> explains a problem, or else the latest event. It is a live region, so it never
// mentions anything that changes with every slot.

import type { Transfer, Voter } from '../chains/stake-report.ts'
import { stakeOf } from '../chains/voter-stakes.ts'
import type { CardContext } from '../scene.ts'
import { type Consensus, percentText } from './consensus.ts'
import type { ChainHistory } from './history.ts'

export function stakeCaption(consensus: Consensus, history: ChainHistory, context: CardContext): string {
  const { t, peers } = context
  const { voters } = consensus
  const caught = voters.filter(({ isCaught }) => isCaught)
  if (voters.length === 0) return t('No validators are left, so nobody can propose a block. Restart the chain.')
  if (consensus.isSplit)
    return t(
      'The validators were apart for so long that each side finalized its own blocks. No protocol rule can reunite the two chains.',
    )
  if (consensus.isHalted && !consensus.isResuming) return haltText(consensus, context)
  if (caught.length > 0)
    return t(
      '{names} signed two conflicting votes, and got caught. The next block will include both votes as evidence.',
      { names: namesOf(caught, context) },
    )
  if (consensus.isStalled) return stallText(consensus, history, context)

  const slashing = consensus.slashings.findLast(({ slot }) => history.isNews(slot))
  const transfer = consensus.transfer !== null && history.isNews(consensus.transfer.slot) ? consensus.transfer : null
  const latestSlot = Math.max(...[slashing, history.outage, transfer].map(event => event?.slot ?? -1))
  if (slashing?.slot === latestSlot)
    return t(
      'A block proves that {name} voted twice. As a penalty, it loses part of its stake and can never vote again. This is called slashing.',
      { name: peers.nameOf(slashing.peer) },
    )
  if (history.outage?.slot === latestSlot) return outageText(consensus, history, context)
  if (transfer !== null) return transferText(transfer, consensus, context)
  return t(
    'Nobody mines here. Peers lock up coins to become validators, take turns proposing blocks, and vote on them. Each vote is called an attestation.',
  )
}

const namesOf = (voters: readonly Voter[], { peers }: CardContext): string =>
  peers.listOf(voters.map(({ peer }) => peer))

function absenceOf({ voters, absent }: Consensus, context: CardContext): { names: string; share: string } {
  return {
    names: namesOf(absent, context),
    share: percentText(1 - stakeOf(absent) / (stakeOf(voters) || 1), context.t),
  }
}

/** It names nobody, because a peer that arrived later does not know the names. */
function haltText({ voters, absent, canRecover }: Consensus, { t }: CardContext): string {
  const share = percentText(stakeOf(absent) / (stakeOf(voters) || 1), t)
  return canRecover
    ? t(
        'Validators with {share} of the stake are offline, so the chain has stopped. No block can be added or finalized until they are back.',
        { share },
      )
    : t(
        'Validators with {share} of the stake are gone, so no block can be added or finalized. Unless they return, the chain has to be restarted.',
        { share },
      )
}

function stallText(consensus: Consensus, history: ChainHistory, context: CardContext): string {
  const { t } = context
  if (consensus.isResuming) return outageText(consensus, history, context)
  if (consensus.isLeaking)
    return t(
      'The absent validators have missed so many votes that they are losing stake. This inactivity leak lasts until the others hold two thirds.',
    )
  return t(
    'Without {names}, only {share} of the stake votes. That is less than two thirds, so new blocks still appear, but none becomes permanent.',
    absenceOf(consensus, context),
  )
}

function outageText(consensus: Consensus, history: ChainHistory, context: CardContext): string {
  const { t } = context
  if (consensus.isStalled || history.isRecovering(consensus))
    return t(
      'Two thirds of the stake are connected again. Blocks will become permanent as soon as two votes in a row succeed.',
    )
  if (!history.outage?.isOver)
    return t(
      'Without {names}, {share} of the stake still votes. That is at least two thirds, so blocks still become permanent, although some turns are missed.',
      absenceOf(consensus, context),
    )
  if (history.outage?.hasStalled)
    return t(
      'Blocks are becoming permanent again, including those from the stall. The validators waited rather than risk two conflicting histories.',
    )
  return t('A validator is back online. It downloads the blocks that it missed, and votes again.')
}

function transferText(transfer: Transfer, { finalizedSlot }: Consensus, { t, peers }: CardContext): string {
  const { slot, amount } = transfer
  const name = peers.nameOf(transfer.peer)
  switch (transfer.type) {
    case 'grant':
      return t(
        '{name} joined the running chain and got {amount} coins from the faucet. Staking some of them will make it a validator.',
        { name, amount },
      )
    case 'deposit':
      return t(
        '{name} staked {amount, plural, one {# coin} other {# coins}}. In a few seconds it starts to vote, and to win turns as proposer in proportion to that stake.',
        { name, amount },
      )
    case 'exit':
      return t(
        '{name} is unstaking. Its coins stay locked for a while, so that it can still be slashed for its earlier votes.',
        { name },
      )
    case 'pay': {
      const values = { name, payee: peers.nameOf(transfer.payee ?? transfer.peer), slot }
      return slot <= finalizedSlot
        ? t(
            'The payment from {name} to {payee} is now permanent, or finalized. To undo it, a third of the stake would have to cheat, and would be caught.',
            values,
          )
        : t(
            'The payment from {name} to {payee} is in block {slot}, but could still be undone. It becomes permanent once two votes in a row succeed.',
            values,
          )
    }
  }
}
