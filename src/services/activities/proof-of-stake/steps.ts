// Tells how a block becomes final in three steps: propose, vote and finalize. The overview and the Text view share these words.
// Each headline is plain English, and its explanation introduces the terms.

import type { SlotEntry } from '../chains/stake-report.ts'
import { stakeOf } from '../chains/voter-stakes.ts'
import type { CardContext } from '../scene.ts'
import { type Consensus, isSupermajority, percentText } from './consensus.ts'

/** A slashing is mentioned for a minute. */
const slashingSlots = 30

export interface ChainStep {
  readonly headline: string
  /** A short remark next to the headline. */
  readonly aside: string
  /** The same in every slot, so that there is time to read it. */
  readonly explanation: string
  readonly isFailing: boolean
}

export function proposalStep(
  { tally, slots, nextProposer, isHalted }: Consensus,
  { t, peers }: CardContext,
): ChainStep {
  const { slot = 0, proposer = null, hash = null } = tally?.entry ?? {}
  const next = slots.find(entry => entry.slot === slot + 1)?.proposer ?? nextProposer
  const name = proposer === null ? t('Guest') : peers.nameOf(proposer)
  const turn = hash === null ? t('{name} missed its turn', { name }) : t('{name} proposed block {slot}', { name, slot })
  const running = tally === null ? t('Waiting for the first block') : turn
  return {
    headline: isHalted ? t('Nobody can propose a block') : running,
    aside: next === null || isHalted ? '' : t('Next: {name}', { name: peers.nameOf(next) }),
    explanation: t(
      'In each time slot, a lottery picks one validator. The more coins it has locked up (its stake), the better its odds.',
    ),
    isFailing: isHalted,
  }
}

export function voteStep({ tally, voters, isStalled }: Consensus, { t }: CardContext): ChainStep {
  const explanation = t('A block is agreed (justified) once validators with two thirds of the stake have voted for it.')
  if (tally === null) return { headline: t('The validators vote'), aside: '', explanation, isFailing: false }
  const { entry, voted } = tally
  const counts = { count: voted.length, total: voters.length }
  const share = percentText(stakeOf(voted) / (stakeOf(voters) || 1), t)
  const isEnough = isSupermajority(voted, voters)
  return {
    headline:
      entry.hash === null || isStalled
        ? t('{count} of {total} voted', counts)
        : t('{count} of {total} voted for it', counts),
    aside: isEnough ? t('{share} of the stake: enough', { share }) : t('{share} of the stake: too little', { share }),
    explanation,
    isFailing: !isEnough,
  }
}

export function finalityStep({ finalizedSlot: slot, isStalled }: Consensus, { t }: CardContext): ChainStep {
  return {
    headline:
      slot === 0 ? t('Every new block can still be undone') : t('Blocks up to {slot} cannot be undone', { slot }),
    aside: isStalled ? t('Stalled') : '',
    explanation: t(
      'An agreed block is a checkpoint, which becomes permanent (finalized) when the next one is agreed too. Voting against it costs stake (slashing).',
    ),
    isFailing: isStalled,
  }
}

/** Empty unless a validator was slashed recently. */
export function slashingText({ slot, slashings }: Consensus, { t, peers }: CardContext): string {
  const recent = slashings.filter(slashing => slot - slashing.slot < slashingSlots)
  if (recent.length === 0) return ''
  return t('{names} voted twice, and lost {penalty} of {stake} staked coins (slashing).', {
    names: peers.listOf(recent.map(({ peer }) => peer)),
    penalty: recent.reduce((sum, { penalty }) => sum + penalty, 0),
    stake: recent.reduce((sum, { stake }) => sum + stake, 0),
  })
}

export type Finality = 'finalized' | 'justified' | 'open'

export const finalityOf = (slot: number, { finalizedSlot, justifiedSlot }: Consensus): Finality =>
  slot <= finalizedSlot ? 'finalized' : slot <= justifiedSlot ? 'justified' : 'open'

/** The plain word, followed by the protocol's term if there is one. */
export const finalityWords = (finality: Finality, { t }: CardContext): readonly [string, string?] =>
  ({
    finalized: [t('Permanent'), t('finalized')] as const,
    justified: [t('Agreed'), t('justified')] as const,
    open: [t('Pending', {}, 'block')] as const,
  })[finality]

/** What a block holds, from the longest wording to the shortest. Empty if it holds only votes. */
export function contentTexts(
  { transfer, transactionCount, hasEvidence }: SlotEntry,
  { t, peers }: CardContext,
): string[] {
  if (hasEvidence) return [t('evidence')]
  if (transfer === null) return []
  const { type, peer, payee, amount } = transfer
  const word = { pay: t('payment'), grant: t('faucet'), deposit: t('deposit'), exit: t('exit', {}, 'validator') }[type]
  if (transactionCount > 1) return [`${word} +${transactionCount - 1}`, word]
  if (payee === null) return [`${word}: ${peers.nameOf(peer)}`, word]
  const parties = `${peers.nameOf(peer)} → ${peers.nameOf(payee)}`
  return [`${parties} ${amount}`, parties, word]
}
