// The texts of <swarm-proof-of-stake> describe the chain in the caption, and one peer's stake on its card.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { StakeSummary, ValidatorSession, ValidatorSummary } from '../../../services/chains/validator-session.ts'
import { refusalText } from '../wallet/refusal-text.ts'

interface CaptionContext {
  readonly t: Translator
  namesOf(validators: readonly ValidatorSummary[]): string
  isPresent(node: PeerId): boolean
}

export function stakeCaption(
  { hasValidators, hasQuorum, validators }: StakeSummary,
  { t, namesOf, isPresent }: CaptionContext,
): string {
  const caught = validators.filter(({ status }) => status === 'caught')
  const slashed = validators.filter(({ penalty }) => penalty !== null)
  const staked = validators.filter(({ isNew }) => isNew)
  const unstaked = validators.filter(({ node, status }) => status === 'unstaked' && isPresent(node))
  if (!hasValidators) return t('No validators are left, so nobody can propose a block. Restart the chain.')
  if (!hasQuorum)
    return t(
      'The quorum is lost: less than two thirds of the stake is reachable, so no block can be finalized. Reconnect the missing validators, or restart the chain.',
    )
  if (caught.length > 0)
    return t(
      'Two conflicting votes signed by {names} have been detected. The next block will include them as evidence.',
      {
        names: namesOf(caught),
      },
    )
  const news: string[] = []
  if (staked.length > 0)
    news.push(
      t(
        '{count, plural, one {{names} has staked coins, and joins the validators.} other {{names} have staked coins, and join the validators.}} An active validator attests to every block, and is drawn as proposer in proportion to its stake.',
        { count: staked.length, names: namesOf(staked) },
      ),
    )
  if (slashed.length > 0)
    news.push(
      t(
        '{count, plural, one {{names} was slashed for signing two conflicting votes.} other {{names} were slashed for signing two conflicting votes.}} A slashed validator loses stake, and can no longer propose or attest.',
        { count: slashed.length, names: namesOf(slashed) },
      ),
    )
  if (news.length > 0) return news.join(' ')
  if (unstaked.length > 0)
    return t(
      '{count, plural, one {{names} follows the chain, but has no stake.} other {{names} follow the chain, but have no stake.}} A newcomer starts with no coins. Pay it some, then press Stake on its card to make it a validator.',
      { count: unstaked.length, names: namesOf(unstaked) },
    )
  return t(
    'In each slot, a proposer is drawn by stake and the validators attest to its block. Two thirds of the stake justify a block, which is finalized when the next one is justified too. Add a peer to try staking.',
  )
}

export function stakeText(
  session: ValidatorSession,
  { balance, stake, status, penalty, slotsLeft: slots }: ValidatorSummary,
  t: Translator,
): string {
  const { refusal } = session
  if (session.isEquivocating) return t('Waiting for the next slot…')
  if (session.isChangingStake) return t('Waiting for a block to include the request…')
  switch (status) {
    case 'unstaked':
      if (refusal !== null)
        return `${t('Stake: {stake}', { stake: refusal.amount })}, ${refusalText(refusal.reason, refusal, t)}`
      if (balance === 0) return t('No coins to stake yet. Have another peer pay this one first.')
      return t('Not a validator. Stake some coins to become one.')
    case 'activating':
      return t('Stake: {stake}. It becomes active in {slots, plural, one {# slot} other {# slots}}.', {
        stake,
        slots,
      })
    case 'exiting':
      return t('Stake: {stake}. It is returned in {slots, plural, one {# slot} other {# slots}}.', { stake, slots })
    case 'slashed':
      if (penalty === null) return t('Slashed. Any remaining stake was returned.')
      return t('Slashed: lost {penalty}, {stake} left', { penalty, stake })
    default:
      if (!session.isLastValidator) return t('Stake: {stake}', { stake })
      return t('Stake: {stake}. The last validator cannot unstake, because nobody would be left to propose blocks.', {
        stake,
      })
  }
}
